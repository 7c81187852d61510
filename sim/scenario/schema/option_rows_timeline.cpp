// clang-format off
#include "sim/scenario/schema/option_rows.hpp"

#include <iterator>
#include <vector>

#include "sim/scenario/model/all_verbs.hpp"

namespace kafkasim::sim {

namespace {

using K = ValueKind;

constexpr std::string_view kCommon = "common";

constexpr Option kTimelineRows[] = {
    {"timeline", K::entries, "", "The faults and actions of the scenario."},
    {"timeline/*/id", K::name, "",
     "A name for the entry. Other entries, variants, expectations and `--set` refer to it.",
     "kill", kCommon},
    {"timeline/*/at", K::draw, "",
     "Runs the entry at this time, counted from the start of the run.",
     "10s", kCommon},
    {"timeline/*/when", K::condition, "",
     "Runs the entry once, as soon as this condition is true. A scenario without a `duration` waits one hour for each "
     "such condition, beyond the times that its timeline names. Then it ends without the entry.", "lag(billing) > 1000", kCommon},
    {"timeline/*/lasting", K::duration, "0s",
     "With `when`. The condition must stay true for this long before the entry runs.", "5s", kCommon},
    {"timeline/*/every", K::free_form, "",
     "Repeats the entry. The form is `PERIOD from TIME until TIME`. Without `from`, the entry first runs at 0s. "
     "Without `until`, it repeats until the traffic ends.", "20s from 10s until 50s", kCommon},
    {"timeline/*/after", K::name, "",
     "Runs the entry when the entry with this id takes effect, plus `delay`. It does not wait for the end of that "
     "entry's `for`.", "kill", kCommon},
    {"timeline/*/delay", K::draw, "0s", "With `after`. The time between the other entry and this one.", "5s", kCommon},
};

constexpr Option kRowsAfterVerbs[] = {
    {"variants", K::named, "",
     "Runs the scenario several times with different settings. It maps each variant's name to its overrides, which "
     "are a map from path to value."},
    {"sweep", K::section, "",
     "The settings and random seeds that `kafkasim sweep` combines. `kafkasim check` validates this key, and the "
     "other commands ignore it."},
    {"sweep/vary", K::free_form, "",
     "The axes of the sweep. It maps a path, as for `--set`, to a list of values or to a range such as "
     "`1..8`.", "{ cluster.brokers: [3, 5] }", "{ cluster.brokers: [3, 5] }"},
    {"sweep/seeds", K::free_form, "10", "The random seeds of each cell: a count or a range.", "1..30", "30 or 1..30"},
    {"sweep/baseline", K::free_form, "the first value of the first axis that is not numeric",
     "The cell with which the others are compared. It maps the path of an axis, or `variant`, to one of its values.",
     "{ cluster.brokers: 3 }", "{ cluster.brokers: 3 }"},
    {"expect", K::lines, "",
     "The conditions that the run must meet. If one is false, the run is reported as failed. An item is a condition, "
     "`any:` with a list of alternatives, or `VARIANT:` with conditions for that variant only.",
     "[lost(checkout) == 0, duplicated(checkout) == 0]"},
    {"show", K::lines, "",
     "Additional metrics for the run summary. An item is a metric, or `LABEL: METRIC`.",
     "[lag(billing), { elections: elections() }]"},
    {"plots", K::lines, "",
     "Up to four plots that `kafkasim plot -o` and the overview show, with the names of `--plot`. `values` draws "
     "those of `show`. An item can also be a metric, or `LABEL: METRIC`, which is drawn over time.",
     "[lag, end-to-end]"},
    {"labels", K::free_form, "", "Says in a few words what a client is. The summary and the plots show these words.",
     "{ p: producer with acks=1 }", "a map from the name of a client to a text"},
    {"ask", K::entries, "",
     "A list of multiple-choice questions about the run. `kafkasim drill` and the HTML report ask them before they "
     "show the result."},
    {"ask/*/question", K::text, "", "The text of the question. It is required.", "Are acknowledged records lost?"},
    {"ask/*/until", K::name, "",
     "The id of a timeline entry. The timeline up to this entry is shown before the question.", "kill"},
    {"ask/*/variant", K::name, "all variants together",
     "The variant whose run determines the correct answer.", "acks-1"},
    {"ask/*/answers", K::lines, "",
     "A list of 2 to 9 answers, which is required. Each is written as `TEXT: CONDITION`, or with a list of "
     "conditions. The correct answer is the one whose conditions are true in the run.",
     "[{ none: lost() == 0 }, { some: lost() > 0 }]"},
    {"ask/*/overlooked", K::text, "",
     "One sentence that explains what a wrong answer overlooks.",
     "With acks=1 the leader does not wait for its followers."},
    {"ask/*/next", K::text, "", "A follow-up question that an interviewer might ask.", "What does acks=all cost?"},
    {"ask/*/next.answer", K::text, "", "The answer to the follow-up question. No run checks it.", "It waits for the slowest in-sync replica."},
    {"step", K::section, "", "The texts of a step of `kafkasim learn`. They do not change the run."},
    {"step/idea", K::text, "", "The idea that the step states before its question.", "A consumer commits an offset."},
    {"step/interview", K::text, "", "The answer to give in an interview.", "A consumer resumes at its committed offset."},
    {"step/try", K::text, "", "What the second variant changes.", "with a commit after each record"},
    {"step/tried", K::text, "", "What happens in the second variant.", "No record is delivered twice."},
    {"challenge", K::section, "",
     "Makes the scenario a challenge for `kafkasim playground`. The name is its question, the first variant shows the "
     "harm, and the other variants are repairs. It does not change the run."},
    {"challenge/measure", K::words, "", "Selects the picture and the figure of the harm. It is required.",
     "durability", "durability order rebalances lag"},
    {"challenge/setup", K::text, "", "The sentence beside the question. It is required.",
     "The producer writes to broker 1."},
    {"challenge/button", K::text, "", "The label of the button that plays the timeline. It is required.",
     "Crash broker 1"},
    {"challenge/causes", K::free_form, "",
     "Up to three causes of the harm. A cause whose time does not occur in the run is not shown.",
     "{ The leader changes.: time(elections() > 0) }",
     "a map from a sentence to the id of a timeline entry, `time(CONDITION)`, `first(METRIC)` or `last(METRIC)`"},
    {"challenge/goal", K::lines, "", "The conditions that a repair must meet. It is required.", "lost() == 0"},
    {"challenge/rule", K::text, "", "The rule that the verdict of a working repair states. It is required.",
     "Only a replicated record survives a failover."},
    {"challenge/repairs", K::named, "",
     "Maps the name of a variant to its texts, in the order of the buttons. It is required.",
     "{ acks-all: { button: Use acks=all, explanation: The leader waits. } }"},
    {"challenge/repairs/*", K::section, "", "One repair to try. The run decides whether it works."},
    {"challenge/repairs/*/button", K::text, "", "The label of its button. It is required.", "Use acks=all"},
    {"challenge/repairs/*/explanation", K::text, "", "Why it works, or why it does not. It is required.",
     "The leader waits for its followers."},
    {"challenge/repairs/*/cost", K::text, "", "What it costs, if it works.", "Writes wait during a failover."},
    {"review", K::section, "", "Adds goals and faults to those of `kafkasim review`. It does not change the run."},
    {"review/goals", K::free_form, "",
     "Goals by their label. They are merged with the default goals `missing`, `duplicates`, `order` and `recovery`, "
     "and `null` removes a goal.",
     "{ recovery: recovery(billing) < 30s }",
     "a map from a label to conditions, or to a map from the name of a fault to conditions"},
    {"review/faults", K::free_form, "",
     "Faults by their label. They are merged with the standard faults, and `null` removes a fault.",
     "{ The database stalls: [{ slow: billing, process: 1s, for: 10s }] }",
     "a map from a label to a list of timeline entries"},
    {"exercise", K::section, "",
     "Makes the scenario an exercise for `kafkasim exercise`. The variants are its faults, and each item of `expect` "
     "is a goal of the form `LABEL: CONDITIONS`. It does not change the run."},
    {"exercise/change", K::free_form, "", "The settings that the student may change. It is required.",
     "{ producers.checkout.config.acks: [1, all] }",
     "a map from a path to a list of values, to a map from names to values, or to a range `LOW..HIGH`"},
    {"exercise/solution", K::free_form, "", "Changes with which all goals hold. It is required.", "{ acks: all }",
     "a map from the name of a setting to its value"},
    {"exercise/tempting", K::free_form, "", "Changes that look right and fail. The student does not see them.",
     "{ acks: 1 }", "a map from the name of a setting to its value"},
    {"exercise/setup", K::text, "", "What the student must know about the fixed parts of the scenario.",
     "The topic has three replicas."},
    {"exercise/faults", K::free_form, "the variant's settings", "Describes each fault.",
     "{ leader-crash: The leader crashes. }", "a map from the name of a variant to a text"},
    {"exercise/notes", K::free_form, "a general definition", "Defines a setting or its choices for this exercise.",
     "{ acks: What checkout waits for. }", "a map from the name of a setting to a text"},
    {"exercise/budget", K::free_form, "", "Limits the sum of each setting's value times its price.",
     "{ limit: 14, prices: { brokers: 3 } }", "`limit`, and a map `prices` from the name of a setting to a number"},
    {"exercise/hints", K::free_form, "", "The hints, the weakest one first.",
     "[Count the brokers that have the record.]",
     "a list of texts"},
    {"exercise/explanation", K::text, "", "Why the solution works.", "Two brokers have each acknowledged record."},
    {"exercise/interview", K::text, "", "The answer to give in an interview.", "I use acks=all."},
    {"exercise/chapter", K::text, "", "The title of the chapter of the course that offers a shipped exercise.",
     "Durability"},
};

void append(std::vector<Option>& rows, std::span<const Option> more) {
  rows.insert(rows.end(), more.begin(), more.end());
}

template <class... Verbs>
void append_keys(std::vector<Option>& rows, VerbList<Verbs...> /*list*/) {
  (append(rows, {std::data(Verbs::kKeys), std::size(Verbs::kKeys)}), ...);
}

}  // namespace

std::span<const Option> timeline_options() {
  static const std::vector<Option> kRows = [] {
    std::vector<Option> rows;
    append(rows, kTimelineRows);
    append_keys(rows, kDocumentedVerbs);
    append(rows, kRowsAfterVerbs);
    return rows;
  }();
  return kRows;
}

}  // namespace kafkasim::sim
