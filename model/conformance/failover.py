# SPDX-License-Identifier: MIT
"""Plays the stories of failovers on real replicas and on the model."""
import argparse
import re
from contextlib import ExitStack
from pathlib import Path

from failover_postgres import Postgres, make_template
from failover_redis import Redis, TooSlow
from failover_scenario import Writer
from failover_stories import STORIES, generate
from failover_story import Story, Turn
from failover_verdict import verdict
from manual import manual_has_count
from model import Model
from server import private_folder

BRIEF_SECONDS_MAX = 64
RANDOM_RECORDED = 4
RANDOM_IN_MANUAL = 30

HEAD = """\
# Failovers as Redis and PostgreSQL played them. They are replayed on the model, without a server.
# `make conformance RECORD=yes` writes this file.
"""


def play(story: Story, options: argparse.Namespace, template: Path, brief_seconds: int = 1) -> tuple[str, list[Turn]]:
    """Gives the server's version too. A busy machine gets more time, and so the same result."""
    try:
        with ExitStack() as stack:
            cluster = (Redis(story, stack, options.redis, brief_seconds) if story.system == "Redis"
                       else Postgres(story, stack, options.postgres, template))
            turns = cluster.play()
            version = cluster.version()
        return version, turns
    except TooSlow:
        if brief_seconds >= BRIEF_SECONDS_MAX:
            raise
        return play(story, options, template, 2 * brief_seconds)


def compare_failovers(model: Model, options: argparse.Namespace) -> tuple[int, int]:
    """How many agree, and how many do not."""
    stories = STORIES + [generate(seed) for seed in range(options.seed, options.seed + options.failovers)]
    agreed: list[str] = []
    with private_folder() as template:
        make_template(options.postgres, template)
        for story in stories:
            version, turns = play(story, options, template)
            text = Writer(story, turns).text()
            if model.agrees([text])[0]:
                agreed.append(text)
                if story in STORIES:
                    print(f"{story.system} {version}: {story.name}: {verdict(story, turns)}", flush=True)
            else:
                file = options.out / f"story-{re.sub('[^a-z0-9]+', '-', story.name.lower())}.fence"
                file.write_text(text)
                print(f"differs: {file}", flush=True)
    if options.record:
        (options.record / "failover.stories").write_text("\n".join([HEAD, *agreed[:len(STORIES) + RANDOM_RECORDED]]))
    print(f"{len(agreed)} of {len(stories)} failovers agree")
    failed = len(stories) - len(agreed)
    if not manual_has_count("failovers", len(STORIES) + RANDOM_IN_MANUAL, known=0):
        failed += 1
    return len(agreed), failed
