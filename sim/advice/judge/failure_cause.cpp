// The source of the cause depends on the metric of the expectation:
// - A count of events, such as `rebalances`, is explained by the first such event in the run's story.
// - `committed_time_lag` is explained by a long wait, by a lag, or by the commit interval.
// - Any other metric is explained by the problem of the summary that it measures.
#include "sim/advice/judge/failure_cause.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "sim/advice/judge/measured_text.hpp"
#include "sim/advice/symptoms/expectation_symptom.hpp"
#include "sim/advice/symptoms/finding_choice.hpp"
#include "sim/advice/symptoms/symptom_choice.hpp"
#include "sim/advice/why/answer.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/record/result/reasons.hpp"
#include "sim/record/result/table/measurements.hpp"

namespace kafkasim::sim {
namespace {

struct CountedEvent {
  std::string_view metric;
  ClauseType type;
};

// The metrics that count events of the story. Such a metric has no finding, so the reason of an event explains it.
constexpr CountedEvent kCountedEvents[] = {
    {"rebalances", ClauseType::rebalance_begin}, {"rebalances", ClauseType::rebalance_end},
    {"rebalances", ClauseType::group_empty},     {"isr_shrinks", ClauseType::isr_shrink},
    {"dead_lettered", ClauseType::dead_letters},
};

// Whether the message of an event is about this group or partition. An empty subject matches any event.
bool names_subject(const Message& message, const std::string& subject) {
  if (subject.empty()) return true;
  for (const char* key : {"group", "partition", "partitions"})
    if (const MessageArgument* argument = message.find(key)) return std::ranges::contains(argument->names, subject);
  return false;
}

bool is_counted_by_metric(const StoryLine& line, const Expression& metric) {
  const bool has_counted_type = std::ranges::any_of(kCountedEvents, [&](const CountedEvent& counted) {
    return counted.metric == metric.text && counted.type == line.type();
  });
  return has_counted_type && names_subject(line.events.front().message, metric_subject(metric));
}

// The time, the text and the reason of an event.
std::string counted_event_cause(const StoryLine& line) {
  const std::string event = fmt::format("At {}, {}.", short_duration(line.at - kStart), line.message().text());
  return line.reason() ? event + " " + reason_sentences({line.reason()}) : event;
}

// The problem that `why` would explain, or else the first problem with the symptom's kind and client.
std::optional<Problem> problem_behind_symptom(const Result& result, const Symptom& symptom) {
  if (std::optional<Problem> explained = explain(result, symptom).problem) return explained;
  for (const Problem& problem : result.problems)
    if (problem.kind == symptom.kind && problem.client == symptom.client) return problem;
  return std::nullopt;
}

// The cause of the largest part of the symptom's problem.
std::string symptom_cause(const Result& result, const Symptom& symptom) {
  if (symptom.unrelated || symptom.expects_more) return "";
  const std::optional<Problem> problem = problem_behind_symptom(result, symptom);
  if (!problem || problem->parts.empty()) return "";
  const ProblemPart& largest = problem->parts.front();
  const std::string cause = reason_sentences(largest.sentences());
  if (!problem->is_sum || largest.amount == problem->total) return cause;
  const bool is_majority = 2 * largest.amount > problem->total;
  return cause + (is_majority ? " This explains most of them." : " This explains some of them.");
}

// The first problem that is a single wait of the group of at least `limit`, or null.
const Problem* wait_reaching_limit(const Result& result, const std::string& group, Duration limit) {
  for (const Problem& problem : result.problems) {
    const bool is_single_wait = is_time(problem.kind) && !problem.is_sum;
    if (problem.client == group && is_single_wait && Duration{problem.total} >= limit) return &problem;
  }
  return nullptr;
}

// Whether a finding on lag explains why the oldest uncommitted record is old. A peak of the lag does not explain it.
// The lag must come from a record that has stopped the consumer, or it must remain at the end of the run for another
// reason than a commit that is not due yet.
bool explains_record_age(const Finding& lag) {
  const Cause cause = lag.explanation.cause;
  const bool remains_at_end = lag.scope == Finding::Scope::end_of_run && cause != Cause::not_yet_committed;
  return remains_at_end || cause == Cause::ended_by_a_record;
}

// Names auto.commit.interval.ms as the cause, if the group processes each record in time in a run without faults.
std::string commit_interval_cause(const Scenario& scenario, const Result& result, const std::string& group,
                                  Duration limit) {
  if (result.has_fault || !result.pending.empty()) return "";
  std::optional<Duration> time_to_processed;
  for (const FigureValue& value : figure_values(result))
    if (value.client == group && value.figure == Figure::max_time_to_processed)
      time_to_processed = Duration{value.amount};
  if (!time_to_processed || *time_to_processed >= limit) return "";
  for (const GroupSpec& spec : scenario.consumers)
    if (spec.name == group && spec.prototype.commit == CommitMode::automatic)
      return fmt::format(
          "Group {} processed each record within {}, but it commits only every {} (auto.commit.interval.ms).", group,
          short_duration(*time_to_processed), short_duration(spec.prototype.config.auto_commit_interval));
  return "";
}

// Says why the oldest uncommitted record of the group has reached the age `limit`. A record waits first to be
// processed, and then for its commit.
std::string time_lag_cause(const Scenario& scenario, const Result& result, const std::string& group, Duration limit) {
  if (const Problem* wait = wait_reaching_limit(result, group, limit))
    return symptom_cause(result, problem_symptom(result, *wait));
  const Symptom lag{.kind = SymptomKind::lag, .client = group};
  const Finding* const finding = select(result, lag).finding;
  if (finding != nullptr && explains_record_age(*finding)) return symptom_cause(result, lag);
  return commit_interval_cause(scenario, result, group, limit);
}

}  // namespace

std::string failure_cause(const Scenario& scenario, const Result& result, std::size_t expectation) {
  const Symptom symptom = expectation_symptom(result, expectation);
  const std::shared_ptr<const Line>& condition = result.expectations[expectation].condition;
  if (!condition) return symptom_cause(result, symptom);

  const Expression& metric = leftmost_operand(condition->comparison.left);
  for (const StoryLine& line : result.story)
    if (is_counted_by_metric(line, metric)) return counted_event_cause(line);
  if (metric.text == "committed_time_lag") {
    const Value& limit = condition->comparison.right.value;
    if (symptom.expects_more || limit.kind != Value::Kind::duration) return "";
    return time_lag_cause(scenario, result, metric_subject(metric), Duration{limit.number});
  }
  return symptom_cause(result, symptom);
}

}  // namespace kafkasim::sim
