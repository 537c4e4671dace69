// SPDX-License-Identifier: MIT
//
// hold_ns3 NODES SCHEDULER
#include <ns3/object-factory.h>
#include <ns3/simulator.h>
#include <string>
#include <vector>

#include "hold.hh"

using namespace ns3;

static void handle(Token *token)
{
    Simulator::Schedule(TimeStep(token->step()), handle, token);
    if (!meter_count())
        Simulator::Stop();
}

int main(int argc, char **argv)
{
    if (argc != 3)
        return 2;
    Token::nodes = std::stoul(argv[1]);
    Simulator::SetScheduler(ObjectFactory(std::string("ns3::") + argv[2] + "Scheduler"));
    std::vector<Token> tokens(Token::nodes);
    for (Token &token : tokens)
        Simulator::Schedule(TimeStep(Token::draw_wait()), handle, &token);
    Simulator::Run();
    meter_print(Simulator::Now().GetNanoSeconds());
    Simulator::Destroy();
}
