# SPDX-License-Identifier: MIT
"""A step in both languages. This file says which SQL each statement of a scenario stands for."""
from story import Columns, Step, Term

FENCE, SQL = 0, 1
TURN_SECONDS = 10  # The 1s of a deadlock check fits in several times.

# In SQL a stamp is in microseconds, and lockstep.py turns it into a turn. Each turn has one step, so both sort alike.
FORMS = {
    "number": ("{number}", "{number}"),
    "id": ("id", "t.id"),
    "v": ("v", "t.v"),
    "stamp": ("stamp", "t.stamp"),
    "now": (f"(now - 12h) / {TURN_SECONDS}s", "micros(now())"),  # A wall clock begins at 12h.
    "next": ("next", "nextval('numbers')"),
    "cell": ("t/{number}.v", "(SELECT v FROM t WHERE id = {number})"),
    "count": ("(count t where {0})", "(SELECT count(*) FROM t WHERE {0})"),
    "some": ("(some t where {0})", "EXISTS (SELECT FROM t WHERE {0})"),
    "no": ("(no t where {0})", "NOT EXISTS (SELECT FROM t WHERE {0})"),
    "and": ("{0} and {1}", "{0} AND {1}"),
    "or": ("({0} or {1})", "({0} OR {1})"),
}

ADVISORY_CALLS = {
    "lock": ("acquire l{}", "SELECT pg_advisory_lock({})"),
    "try": ("acquire l{} try", "SELECT pg_try_advisory_lock({})"),
    "unlock": ("release l{}", "SELECT pg_advisory_unlock({})"),
}


def spell(term: Term, language: int) -> str:
    form = FORMS[term.form][language] if term.form in FORMS else "{0} " + term.form + " {1}"
    return form.format(*(spell(part, language) for part in term.parts), number=term.number)


def conditions(step: Step, language: int) -> list[str]:
    """Its `where`. A cell that is added must exist, or else the column would become NULL."""
    terms = [step.where] if step.where else []
    terms += [Term(">=", (part, Term("number"))) for _, term in step.sets for part in term.walk()
              if part.form == "cell"]
    return [spell(term, language) for term in terms]


def clause(word: str, joint: str, parts: list[str]) -> str:
    return f"{word} {joint.join(parts)}" if parts else ""


def words(*parts: str) -> str:
    return " ".join(part for part in parts if part)


def new_row(step: Step) -> Columns:
    return (("id", Term("number", number=step.key)),) + step.values


def as_fence(step: Step) -> str:
    """For `count`, an expression. The steps that begin and end a transaction are scenario.py's."""
    if step.verb in ADVISORY_CALLS:
        return ADVISORY_CALLS[step.verb][FENCE].format(step.key)
    where = clause("where", " and ", conditions(step, FENCE))
    sets = clause("set", " ", [f"{name} {spell(term, FENCE)}" for name, term in step.sets])
    if step.verb == "count":
        return words("count t", where)
    if step.values:
        values = [f"{name} {spell(term, FENCE)}" for name, term in new_row(step)]
        return words(f"insert t/{step.key}", *values, sets and "or update", sets, where)
    target = f"{step.rows} t" if step.rows else f"t/{step.key}"
    order = step.order and f"by {step.order}"
    return words(step.verb, target, order, sets, where) if sets else words(step.verb, target, where, order, step.mode)


def as_sql(step: Step) -> str:
    if step.verb in ADVISORY_CALLS:
        return ADVISORY_CALLS[step.verb][SQL].format(step.key)
    if step.verb in ("begin", "commit", "rollback"):
        return words(step.verb.upper(), step.mode and "ISOLATION LEVEL REPEATABLE READ")
    wanted = conditions(step, SQL)
    sets = clause("SET", ", ", [f"{name} = {spell(term, SQL)}" for name, term in step.sets])
    if step.values:
        values = ", ".join(spell(term, SQL) for _, term in new_row(step))
        action = words("UPDATE", sets, clause("WHERE", " AND ", wanted)) if sets else "NOTHING"
        return f"INSERT INTO t VALUES ({values}) ON CONFLICT (id) DO {action} RETURNING *"
    if step.key:
        wanted.insert(0, f"id = {step.key}")
    elif step.rows == "all":
        wanted.insert(0, "id > 0")  # It makes the server walk the index, in the order of the keys.
    where = clause("WHERE", " AND ", wanted)
    if step.rows == "first":
        order = [step.order.replace("down", "DESC")] if step.order else []
        where = words(where, clause("ORDER BY", ", ", order + ["id"]), "LIMIT 1")
    if step.verb in ("read", "count"):
        return words("SELECT", "*" if step.verb == "read" else "count(*)", "FROM t", where, step.mode.upper())
    if step.rows == "first":
        where = f"WHERE id = (SELECT id FROM t {where} FOR UPDATE SKIP LOCKED)"
    return words("UPDATE t" if sets else "DELETE FROM t", sets, where, "RETURNING *")
