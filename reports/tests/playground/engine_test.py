# SPDX-License-Identifier: MIT
"""The WebAssembly build agrees with the native program, and bad input gives a message."""
import json

from tab import ROOT, leader_without_fault

PAUSED = leader_without_fault() + "param nap = 12s\nbefore w1 writes ledger: pause w1 for nap\n"
ENDLESS = 'fencepost 1\nscenario "Endless"\ncase spin holds\nuntil 10h\nnode a\na:\n  repeat:\n    work 1ms\n'


def test_the_page_has_at_most_1700_kilobytes(tab):
    assert tab.path.stat().st_size <= 1_700_000, tab.path.stat().st_size


def test_every_case_of_the_library_has_the_native_verdict_and_digest(tab):
    files = [json.loads(line) for line in tab.native("run", "--json", ROOT / "scenarios").splitlines()]
    golden = (ROOT / "scenarios/golden.digests").read_text("utf-8").splitlines()
    assert sum(len(file["cases"]) for file in files) == len(golden)
    for file in files:
        runs = tab.js("async text => (await engine.play(text)).page?.cases.map(each => each.run)",
                      (ROOT / file["file"]).read_text("utf-8"))
        for run in runs + file["cases"]:
            del run["reason"]  # the native one names the file
        assert runs == file["cases"], file["file"]


def test_the_policy_forbids_even_a_request_for_data(tab):
    assert tab.js("fetch('data:,x').then(() => 'allowed', () => 'refused')") == "refused"
    assert any("default-src 'none'" in each for each in tab.take_complaints())


def test_a_problem_has_its_place_in_characters(tab):
    line = 'scenario "Größe" wrong'
    problem = tab.js("engine.play", ENDLESS.replace('scenario "Endless"', line))["problems"][0]
    assert (problem["line"], problem["column"], problem["length"]) == (2, line.index("wrong") + 1, 5), problem


def test_what_is_no_scenario_gives_a_problem(tab):
    for text in ("", "\0", "fencepost 3\n", "x" * 2_000_000, PAUSED + 'use "other.fence"\n'):
        result = tab.js("engine.play", text)
        assert result["page"] is None and result["problems"][0]["message"], text[:20]


def test_a_fault_that_never_strikes_gives_a_warning(tab):
    result = tab.js("engine.play", PAUSED.replace("writes ledger:", "writes ledger #9:"))
    assert any(each["severity"] == "warning" and each["line"] == PAUSED.count("\n") for each in result["problems"])


def test_a_param_changes_the_verdict(tab):
    verdicts = tab.js("engine.verdicts", PAUSED, "checked", "nap", ["10s", "10.01s", "?"])
    assert [each["verdict"] for each in verdicts] == ["holds", "violates", "error"], verdicts
    result = tab.js("engine.play", PAUSED, {"caseName": "checked", "set": {"nap": "1s"}})
    assert result["cases"][1]["verdict"] == "holds"
    assert [(each["name"], each["text"], each["value"]) for each in result["params"]] == [("nap", "12s", 12e9)]
    assert [each["name"] for each in result["safeguards"] if not each["on"]] == ["store-token"]


def test_a_million_events_end_with_a_message(tab):
    tab.show(ENDLESS)
    assert "limit" in tab.text("#results"), tab.text("#results")
    tab.show(PAUSED)


def test_a_command_that_takes_too_long_is_stopped_and_the_next_one_runs(tab):
    message, version = tab.js("""async text => {
      const thread = new EngineThread(0.01);
      const message = await thread.run(["fuzz", "-j1", "-n", "1000000000", "-"], text).catch(error => error.message);
      thread.seconds = 30;
      return [message, await thread.run(["--version"], "")];
    }""", PAUSED)
    assert "the page stopped it" in message and version == tab.native("--version"), message


def test_too_little_memory_gives_a_message_and_the_next_text_runs(tab):
    # A browser that refuses to grow the memory looks to the program like this: no room is left.
    tab.js("""loadedProgram.then(program => {
      const fill = `{ const run = WasiProgram.prototype.run;
        WasiProgram.prototype.run = function (words, text, progress) {
          if (text.includes("# full") && this.exports.malloc(1))
            this.exports.memory.grow((2 ** 30 - this.bytes().length) / 65536 - 4);
          return run.call(this, words, text, progress); }; }`;
      program.script = URL.createObjectURL(new Blob([byId("worker-script").textContent, fill]));
      engine.threads.play = new EngineThread(30);
    })""")
    tab.show(PAUSED + "# full\n")
    assert "too little memory" in tab.text("body"), tab.text("body")
    tab.show(PAUSED)
    assert not tab.js("app.old")


def test_without_webassembly_the_page_says_so_and_keeps_its_editor(tab):
    tab.load(before="delete globalThis.WebAssembly")
    assert "needs WebAssembly" in tab.text("body"), tab.text("body")
    assert tab.js("byId('text').value") == tab.js("app.text")
    tab.load()
