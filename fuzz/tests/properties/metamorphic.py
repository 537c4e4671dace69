# SPDX-License-Identifier: MIT
"""The verdict of `check` depends neither on a name, nor on the order of the declarations.

It takes COUNT generated designs of each kind in order_designs.py, and up to COUNT files of the library. It reorders
their declarations, and renames their nodes, keys and variables, also to the words that the protocols use. A large COUNT
gives each protocol every one of its words.

A verdict may become undecided in 2 % of the comparisons. The same allowance covers a difference that only a sample of
several faults shows, and a verdict beside which the answer names an order that it has not tried.

One difference is known. A node with the name of a protocol's default server, such as `etcd`, is that server's machine,
as in released files. Such a file must get a warning.
"""
import random
import re

from common import COUNT, SEED, TREE, ask, conclude, execute, expect, seen, worst_found
from order_designs import KINDS, WITH_PROTOCOL

NAME = r"(?<!\w)[A-Za-z][\w-]*"
PROTOCOLS = {f.stem: re.sub(r"#.*", "", f.read_text()) for f in sorted((TREE / "scenarios/protocols").glob("*.fence"))}
DECLARATIONS = ("node", "group", "lock", "store", "table", "queue", "server", "start", "net", "may")
OPTIONS = ("", " replicas 3", " replicas 2", " servers r1..r3", " permits 2", " ttl 10s",
           " replicas 3 sentinels s1..s3")  # that a protocol may need
WORDS_OF_A_COUNT = 3  # each protocol has under 400


def words_of(text):
    return set(re.findall(NAME, text))


def protocol_words(text):
    return sorted(words_of(re.sub(r'"[^"\n]*"', lambda text: " " if " " in text[0] else text[0], text)))


ALL_WORDS = protocol_words("\n".join(PROTOCOLS.values()))
LANGUAGE = words_of(" ".join(re.findall(r"^\| `(.*?)` \|", (TREE / "scenarios/manual/reference.md").read_text(), re.M)))


# --- the verdict ---

def verdicts(text, work):
    """For each design: its verdict, the verdict of single faults alone, and whether it names an untried order."""
    answer = ask("check", text, "--no-fix", "--work", work, "-j", "1")[0]
    return [(worst_found(d) + (", if" if d["safe_if"] else ""),
             any(c["result"] == "harm" and c["row"] not in ("several", "own-faults") for c in d["cells"]),
             any(c["kind"].startswith("order-") for c in d["caveats"])) for d in answer.get("designs", [])]


def kind_of(verdict):
    """Two holders that do no harm are SAFE."""
    return verdict.replace("two-holders", "safe")


def compare(cause, what, before, text, work, may_be_refused=False):
    after = verdicts(text, work)
    if may_be_refused and after == []:
        seen["refused"] += 1
        return
    if after != before and "calls its server" in execute("run", text).stderr:
        seen["warned of a server with a node's name"] += 1
        return
    if not expect(len(after) == len(before), f"{cause}: {what} is refused, or has other designs", text):
        return
    for (old, old_single, old_open), (new, new_single, new_open) in zip(before, after):
        seen["compared"] += 1
        only_sampled = "harm" in (old, new) and not old_single and not new_single
        if kind_of(old) == kind_of(new):
            seen["unsafe" if old == "harm" else "not unsafe"] += 1
        elif "undecided" in (old, new) or old_open or new_open or only_sampled:
            seen["undecided"] += 1
            print(f"note  {cause}: {what} turns {old} into {new}")
        else:
            seen[f"wrong for the cause '{cause}'"] += 1
            expect(False, f"{cause}: {what} turns {old} into {new}", text)


# --- another order ---

def blocks_of(text):
    """Each line of the top level, with the lines below it."""
    lines = [re.sub(r"\s*#(?!\d).*", "", line) for line in text.splitlines()]
    return re.findall(r"^\S.*\n(?:[ \t].*\n)*", "".join(line + "\n" for line in lines if line.strip()), re.M)


def reordered(text, shuffle):
    """A file may compare its nodes by their order, and a `for` goes through a group in its order. Both mean it."""
    def names(match):
        listed = match[2].split()
        shuffle(listed)
        return match[1] + " ".join(listed)
    blocks = blocks_of(text)
    places = [i for i, block in enumerate(blocks) if block.split()[0] in DECLARATIONS or block.split()[0][-1] in ":,"
              and not block.startswith(("always", "test"))]
    moved = [blocks[i] for i in places]
    shuffle(moved)
    for i, block in zip(places, moved):
        blocks[i] = block
    nodes = rf"^(node )((?: ?(?!wall |drift |identity |restart ){NAME}(?= |$))+)"
    text = re.sub(nodes, names, "".join(blocks), flags=re.M)
    return text if re.search(r"\bfor \S+ in (?!others)", text) else re.sub(
        rf"^(group \S+ = )((?: ?{NAME})+)$", names, text, flags=re.M)


def can_be_reordered(text):
    return not re.search(r"[<>]=? me\b|\bme [<>]|\.from [<>]", text)


# --- other names ---

def own_names(text):
    """Its nodes, keys and variables. A word that the language or a protocol also has may mean that in some line."""
    code = "".join(blocks_of(text))
    nodes = words_of(" ".join(re.findall(r"^node (.*)", code, re.M)))
    found = nodes | set(re.findall(rf"(?:\blet (?:my\.)?|\bas |/)({NAME})", code))
    used = " ".join(source for name, source in PROTOCOLS.items() if name in words_of(code))
    ends_of_ranges = words_of(" ".join(re.findall(rf"{NAME}\.\.{NAME}", code)))  # such as w1..w4
    return sorted(found - LANGUAGE - words_of(used) - ends_of_ranges)


def renamed(text, new):
    return re.sub(NAME, lambda match: new.get(match[0], match[0]), text)


IS_FREE = {}


def is_free(word):
    """Whether a file without any lock or protocol can use it as a node, and as a key and a variable."""
    if word not in IS_FREE:
        files = (f"store zz\nnode {word} zy\n{word}, zy: write zz/k me\n{word}.zx: wait 1s\nmay crash {word}\n",
                 f"store zz {word} 0\nnode zy\nzy:\n  read zz/{word} as {word}\n  write zz/{word} {word} + 1\n")
        IS_FREE[word] = all(execute("run", "fencepost 2\n" + file).returncode == 0 for file in files)
    return IS_FREE[word]


def are_keywords(new):
    """In some lines such a word is read as the language's own, and the file is refused."""
    return bool(set(new.values()) & LANGUAGE - {"key"})


def with_words(text, names, words):
    """The file in which the first names are replaced, and those replacements."""
    taken = words_of("".join(blocks_of(text)))
    new = dict(zip(names, (word for word in dict.fromkeys(words) if word not in taken and is_free(word))))
    return renamed(text, new), new


def try_other_forms(cause, title, text, r, work):
    before = verdicts(text, work)
    if not expect(before != [], f"{cause}: {title} is refused", text):
        return
    seen[cause] += 1
    for how, shuffle in (("reversed", list.reverse), ("shuffled", r.shuffle)) if can_be_reordered(text) else ():
        compare(cause, f"{title}, {how},", before, reordered(text, shuffle), work)
    names = own_names(text)
    r.shuffle(names)
    names.sort(key=lambda name: name != "slot")
    other, new = with_words(text, names, ["key", *r.sample(ALL_WORDS, 2 * len(names))])
    compare(cause, f"{title}, with {new},", before, other, work, are_keywords(new))


def as_file(lines):
    return "\n".join(["fencepost 2", *lines, ""])


def try_words_of(protocol, r):
    """Each round moves the words on by one, so a long test gives every word to a variable, a node and a key."""
    designs = (as_file(make(r, protocol + more)) for make in WITH_PROTOCOL for more in OPTIONS)
    text = next((design for design in designs if execute("run", design).returncode in (0, 1)), None)
    if not expect(text is not None, f"no design can use the protocol {protocol}"):
        return
    before = verdicts(text, "1%")
    taken = words_of(text)
    words = [word for word in protocol_words(PROTOCOLS[protocol]) if word not in taken and is_free(word)]
    r.shuffle(words)
    names = [name for name in ("slot", "sum", "bob", "total") if name in taken]
    for first in range(min(len(words), max(1, WORDS_OF_A_COUNT * COUNT - 20))):
        other, new = with_words(text, names, (words + words)[first:first + len(names)])
        compare("name", f"a design with {protocol}, with {new},", before, other, "1%", are_keywords(new))
    seen["protocol"] += 1


def library():
    """Random lines draw by the names of their nodes and links, so another name is another run."""
    folders = ("scenarios/seeds", "scenarios/lessons", "scenarios/traps", "reports/tests/check/verdicts")
    texts = {f.stem: f.read_text() for folder in folders for f in sorted((TREE / folder).glob("*.fence"))}
    return [(name, text) for name, text in texts.items()
            if not re.search(r"^# slow$|^every |^seed |^use |\bone of\b|\bloss \d", text, re.M)]


for cause, kinds in KINDS.items():
    for make in kinds:
        for number in range(COUNT * (2 if len(kinds) == 1 else 1)):
            lot = random.Random(f"{SEED} {make.__name__} {number}")
            try_other_forms(cause, f"{make.__name__} {number}", as_file(make(lot)), lot, "5%")
lot = random.Random(SEED)
for protocol in lot.sample(sorted(PROTOCOLS), min(COUNT, len(PROTOCOLS))):
    try_words_of(protocol, random.Random(f"{SEED} {protocol}"))
for name, source in lot.sample(library(), min(COUNT, len(library()))):
    try_other_forms("library", name, source, random.Random(f"{SEED} {name}"), "5%")
expect(50 * seen["undecided"] <= seen["compared"], f"{seen['undecided']} of {seen['compared']} became undecided")
conclude(*KINDS, "protocol", "library", "unsafe", "not unsafe")
