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

// The metrics that count events of the timeline. The reason of such an event explains them, and no finding does.
constexpr std::pair<std::string_view, ClauseType> kCountedEvents[] = {
    {"rebalances", ClauseType::rebalance_begin}, {"rebalances", ClauseType::rebalance_end},
    {"rebalances", ClauseType::group_empty},     {"isr_shrinks", ClauseType::isr_shrink},
    {"dead_lettered", ClauseType::dead_letters},
};

bool names_subject(const Message& message, const std::string& subject) {
  if (subject.empty()) return true;
  for (const char* key : {"group", "partition", "partitions"})
    if (const MessageArgument* argument = message.find(key)) return std::ranges::contains(argument->names, subject);
  return false;
}

const StoryLine* first_counted_event(const Result& result, const Expression& metric) {
  for (const StoryLine& line : result.story)
    for (const auto& [name, type] : kCountedEvents)
      if (metric.text == name && line.type() == type &&
          names_subject(line.events.front().message, metric_subject(metric)))
        return &line;
  return nullptr;
}

std::string symptom_cause(const Result& result, const Symptom& symptom) {
  if (symptom.unrelated || symptom.expects_more) return "";
  std::optional<Problem> explained = explain(result, symptom).problem;
  for (const Problem& problem : result.problems)
    if (!explained && problem.kind == symptom.kind && problem.client == symptom.client) explained = problem;
  if (!explained || explained->parts.empty()) return "";
  const ProblemPart& largest = explained->parts.front();
  const std::string cause = reason_sentences(largest.sentences());
  if (!explained->is_sum || largest.amount == explained->total) return cause;
  return cause +
         (2 * largest.amount > explained->total ? " This explains most of them." : " This explains some of them.");
}

// The peak of the lag does not explain the age of an uncommitted record. The record waits to be processed, and then
// for its commit.
std::string time_lag_cause(const Scenario& scenario, const Result& result, const std::string& group, Duration limit) {
  for (const Problem& problem : result.problems)
    if (problem.client == group && is_time(problem.kind) && !problem.is_sum && Duration{problem.total} >= limit)
      return symptom_cause(result, problem_symptom(result, problem));
  const Symptom lag{.kind = SymptomKind::lag, .client = group};
  if (const Finding* finding = select(result, lag).finding) {
    const Cause cause = finding->explanation.cause;
    const bool is_left = finding->scope == Finding::Scope::end_of_run && cause != Cause::not_yet_committed;
    if (is_left || cause == Cause::ended_by_a_record) return symptom_cause(result, lag);
  }
  std::optional<Duration> processed;
  for (const FigureValue& value : figure_values(result))
    if (value.client == group && value.figure == Figure::max_time_to_processed) processed = Duration{value.amount};
  if (!processed || *processed >= limit || result.has_fault || !result.pending.empty()) return "";
  for (const GroupSpec& spec : scenario.consumers)
    if (spec.name == group && spec.prototype.commit == CommitMode::automatic)
      return fmt::format(
          "Group {} processed each record within {}, but it commits only every {} (auto.commit.interval.ms).", group,
          short_duration(*processed), short_duration(spec.prototype.config.auto_commit_interval));
  return "";
}

}  // namespace

std::string failure_cause(const Scenario& scenario, const Result& result, std::size_t expectation) {
  const Symptom symptom = expectation_symptom(result, expectation);
  const std::shared_ptr<const Line>& parsed = result.expectations[expectation].condition;
  if (!parsed) return symptom_cause(result, symptom);
  const Expression& metric = first_metric(parsed->comparison.left);
  if (const StoryLine* line = first_counted_event(result, metric))
    return fmt::format("At {}, {}.{}", short_duration(line->at - kStart), line->message().text(),
                       line->reason() ? " " + reason_sentences({line->reason()}) : "");
  if (metric.text != "committed_time_lag") return symptom_cause(result, symptom);
  const Value& limit = parsed->comparison.right.value;
  if (symptom.expects_more || limit.kind != Value::Kind::duration) return "";
  return time_lag_cause(scenario, result, metric_subject(metric), Duration{limit.number});
}

}  // namespace kafkasim::sim
