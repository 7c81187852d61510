"""The state of each record in one group, by the section "The ledger" of docs/reference/measurements.md."""

from collections import Counter, defaultdict
from dataclasses import dataclass, field

# The first one that applies to a copy of a record decides.
BY_COPY = [
    "waiting", "dropped", "skipped", "deleted", "before_start", "compacted", "lost_commit", "aborted", "not_meant"
]
STATE = dict.fromkeys(["compacted", "aborted"], "not_meant") | dict.fromkeys(
    ["dropped", "skipped", "deleted", "before_start", "lost_commit"], "missing"
)


@dataclass
class Group:
    """What the members of a group did with each record. A copy in a retry topic stands for its original."""

    name: str
    starts_at_beginning: bool = False
    dead_letter_topics: set = field(default_factory=set)
    delivered: set = field(default_factory=set)
    processed: Counter = field(default_factory=Counter)
    finished_as: dict = field(default_factory=lambda: defaultdict(set))  # by kind of detail, such as given_up
    finished_copies: set = field(default_factory=set)
    final: dict = field(default_factory=dict)  # the position and the committed offset, by partition

    def owns(self, trace, record):
        """Whether the group itself has sent this record to a retry or dead letter topic."""
        return record[0] in trace.forwarders and record[0].split("/")[0] == self.name


def copy_fate(trace, group, partition, offset, entry):
    """Returns what one copy means for a record that the group has not finished, and whether `skipped` counts it."""
    reading = trace.readings[group.name, partition]
    position, committed = group.final[partition]
    deleted = offset < trace.leader_log(partition).start
    compacted = (offset, entry.record) in trace.compacted
    if entry.record in group.delivered:
        resumes = min(position, committed) if committed >= 0 else position
        if compacted and (offset >= resumes or offset in reading.due_again):
            return "compacted", False
        return "dropped" if deleted or offset < resumes else "waiting", False
    if reading.start is None:
        early = deleted or not group.starts_at_beginning
    else:
        early = offset < reading.start and (deleted or offset < position) and entry.appended <= reading.started
    if early:
        fate = "before_start" if entry.batch or (deleted and group.starts_at_beginning) else "not_meant"
    else:
        fate = "skipped" if offset < position else "deleted" if deleted else "waiting"
    if entry.outcome == "abort" or trace.leader_log(partition).has_abort_marker(entry):
        is_skipped = fate == "skipped" and not compacted and not reading.passed_with_read_committed(offset, entry)
        return "aborted" if entry.outcome == "abort" else "lost_commit", is_skipped
    return "compacted" if compacted else fate, fate == "skipped" and not compacted


def fates_of_copies(trace, group):
    fates = defaultdict(list)
    for partition in group.final.keys() & trace.leaders.keys():
        for offset, entry in sorted(trace.leader_log(partition).history().items()):
            if not entry.record:
                continue
            fate = copy_fate(trace, group, partition, offset, entry)
            if not group.owns(trace, entry.record):
                fates[entry.record].append(fate)
            elif fate[0] == "waiting" and entry.record not in group.finished_copies:
                fates[trace.originals[entry.record]].append(fate)
    return fates


def kept_dead_letters(trace, group):
    """Returns the originals of the group's dead letters that are stored, removed on purpose, or processed."""
    stored = {entry.record for partition in trace.leaders for entry in trace.leader_log(partition).history().values()}
    processed = {record for reader in trace.groups.values() for record in reader.processed}
    return {
        trace.originals[copy]
        for copy in trace.originals.keys() & (stored | trace.removed | processed)
        if group.owns(trace, copy) and trace.topics[copy] & group.dead_letter_topics
    }


def times_processed(trace, group):
    """Of the copies that another group has sent to one topic for one record, the first processed one stands for all."""
    times, first_copies = Counter(), {}
    for record, number in group.processed.items():
        if record in trace.originals:
            lineage = trace.originals[record], record[0].split("/")[0], *trace.topics[record]
            record = first_copies.setdefault(lineage, record)
        times[record] += number
    return times


def state_of(trace, group, record, fate, is_aborted, times, kept):
    if group.processed[record]:
        return {0: "not_meant", 1: "once"}.get(times[record], "twice")
    is_dead_lettered = record in group.finished_as["dead_lettered"]
    if is_dead_lettered and record in kept:
        return "missing"
    if any(record in group.finished_as[kind] for kind in ("given_up", "deduplicated")):
        return "missing"
    topics = {partition.rsplit("-", 1)[0] for partition in group.final}
    if group.owns(trace, record) or not topics & trace.topics[record]:
        return "not_meant"
    if record in group.finished_as["held"] or fate == "waiting" or (fate is None and record in trace.buffered):
        return "waiting"
    if is_dead_lettered:
        return "missing_dead_letter_lost"
    if record in group.finished_as["sent_on"]:
        return "missing"
    if fate is not None:
        return STATE.get(fate, fate)
    if record[0] in trace.preloads:
        return "not_meant" if record[1] < (trace.readings[group.name, record[0]].start or 0) else "missing"
    is_replaced = record[0] in trace.forwarders and record not in trace.acked
    return "not_meant" if is_replaced or is_aborted else "missing"


def count(trace, group):
    """Returns the records by state, and the figure `skipped`."""
    copies, counts = fates_of_copies(trace, group), Counter()
    aborted = trace.aborted_unsent | {entry.record for entry in trace.aborted}
    times, kept = times_processed(trace, group), kept_dead_letters(trace, group)
    for record in trace.topics:
        fate, is_skipped = min(copies[record], key=lambda copy: BY_COPY.index(copy[0]), default=(None, False))
        counts[state_of(trace, group, record, fate, record in aborted, times, kept)] += 1
        counts["skipped"] += is_skipped and record not in group.finished_as["sent_on"]
    counts["missing"] += counts["missing_dead_letter_lost"]
    return counts
