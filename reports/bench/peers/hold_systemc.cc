// SPDX-License-Identifier: MIT
//
// hold_systemc NODES. Each token is a method with static sensitivity, so SystemC switches no stacks.
#include <deque>
#include <string>
#include <systemc>

#include "hold.hh"

using namespace sc_core;

SC_MODULE(Carrier)
{
    Token token;
    sc_event due;

    void handle()
    {
        due.notify(sc_time::from_value(token.step()));
        if (!meter_count())
            sc_stop();
    }

    SC_CTOR(Carrier)
    {
        SC_METHOD(handle);
        sensitive << due;
        dont_initialize();
        due.notify(sc_time::from_value(Token::draw_wait()));
    }
};

int sc_main(int argc, char **argv)
{
    if (argc != 2)
        return 2;
    Token::nodes = std::stoul(argv[1]);
    sc_report_handler::set_actions(SC_INFO, SC_DO_NOTHING);
    sc_set_time_resolution(1, SC_NS);
    sc_set_stop_mode(SC_STOP_IMMEDIATE);
    std::deque<Carrier> carriers;
    while (carriers.size() < Token::nodes)
        carriers.emplace_back(sc_gen_unique_name("token"));
    sc_start();
    meter_print(sc_time_stamp().value());
    return 0;
}
