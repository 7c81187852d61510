// Explains wrong counts in a state store with the earlier findings that can change a count. Each record of such a
// finding changes a count by at most 1.
#include "sim/analysis/causes/operations/store_counts.hpp"

#include <algorithm>
#include <vector>

#include "sim/analysis/causes/analyzer.hpp"
#include "sim/run/metrics/metric_table.hpp"
#include "sim/run/world/state_stores.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

// An earlier finding that may have changed the counts.
struct CountSuspect {
  const Finding* finding = nullptr;
  Cause cause = Cause::unknown;
  std::string_view clause;  // tells how such a finding changes a count
};

class CountAnalysis {
 public:
  CountAnalysis(const Analyzer& analyzer, const GroupSpec& group, const MemberSpec& member, SymptomKind kind)
      : analyzer_{analyzer}, view_{analyzer.index.view}, group_{group}, pipeline_{member.pipeline}, kind_{kind} {
    for (const TopicPartition tp : view_.partitions(view_.topic(member.topics.front())))
      if (wrong_counts(view_, pipeline_.name, kind, tp.partition).value_or(0) > 0) inputs_.push_back(tp);
  }

  Finding find() const {
    Finding finding{.kind = kind_,
                    .client = pipeline_.name,
                    .symptom = {kind_ == SymptomKind::duplicated ? FindingType::overcounted : FindingType::undercounted,
                                {{"pipeline", pipeline_.name}}},
                    .amount = wrong_counts(view_, pipeline_.name, kind_).value_or(0),
                    .stamp = {analyzer_.facts.end.at, 0},
                    .partitions = inputs_,
                    .weight = 96,
                    .scope = Finding::Scope::end_of_run};
    std::vector<CountSuspect> suspects;
    for (const Finding& earlier : analyzer_.findings)
      if (const CountSuspect suspect = kind_ == SymptomKind::duplicated ? raising(earlier) : lowering(earlier);
          suspect.finding != nullptr)
        suspects.push_back(suspect);
    finding.explanation = explain(suspects, finding.amount);
    return finding;
  }

 private:
  // A finding without partitions can concern any partition.
  bool concerns_input(const Finding& finding) const {
    return finding.partitions.empty() ||
           std::ranges::find_first_of(finding.partitions, inputs_) != finding.partitions.end();
  }

  // Whether a store with wrong counts was restored from one of the finding's partitions after the finding began.
  bool precedes_restore(const Finding& finding) const {
    const StateStores& stores = *view_.state_stores();
    return std::ranges::any_of(stores.restores, [&](const StoreRestore& restore) {
      const StoreInstance& instance = stores.instances.at(restore.member);
      const TopicPartition input{instance.input, restore.changelog.partition};
      return instance.pipeline == pipeline_.name && restore.completed && restore.end >= finding.from &&
             std::ranges::contains(inputs_, input) && std::ranges::contains(finding.partitions, restore.changelog);
    });
  }

  CountSuspect raising(const Finding& finding) const {
    if (finding.kind != SymptomKind::duplicated || finding.client != group_.name || !concerns_input(finding)) return {};
    const Cause cause = finding.explanation.cause;
    const bool moved = has_property(cause, CauseProperty::moves_position);
    // An abort undoes the updates of the records that are then redelivered, also if the instance seeks back to them.
    const bool own_seek =
        cause == Cause::told_to_read_again && finding.explanation.find(StepKind::admin_reset) == nullptr;
    if (pipeline_.transactional() && (!moved || own_seek)) return {};
    if (moved || pipeline_.mode != DeliveryMode::at_least_once) return {&finding, cause, "store.counted-again"};
    return {&finding, Cause::output_before_offsets, "store.changelog-first"};
  }

  CountSuspect lowering(const Finding& finding) const {
    const Cause cause = finding.explanation.cause;
    if (finding.kind == SymptomKind::skipped && finding.client == pipeline_.name && concerns_input(finding) &&
        (cause == Cause::offsets_before_output || cause == Cause::went_on_after_an_abort))
      return {&finding, cause, "store.never-counted"};
    // Compaction keeps the latest count of each key.
    const bool gone =
        finding.kind == SymptomKind::lost || (finding.kind == SymptomKind::removed && cause != Cause::compacted);
    if (!gone || !matches_client(finding.client, pipeline_.name) || !precedes_restore(finding)) return {};
    return {&finding, cause, finding.kind == SymptomKind::lost ? "store.changelog-lost" : "store.changelog-deleted"};
  }

  // The cause is known if the suspects agree on it and have enough records. A suspect's own reasons are cited only if
  // the other suspects have too few records.
  static Explanation explain(const std::vector<CountSuspect>& suspects, std::int64_t amount) {
    std::int64_t records = 0;
    for (const CountSuspect& suspect : suspects) records += suspect.finding->amount;
    const auto differs = [&](const CountSuspect& suspect) { return suspect.cause != suspects.front().cause; };
    if (records < amount || suspects.empty() || std::ranges::any_of(suspects, differs)) return {};
    Explanation explanation{.cause = suspects.front().cause, .steps = {{suspects.front().clause}}};
    for (const CountSuspect& suspect : suspects)
      if (records - suspect.finding->amount < amount) explanation.append(suspect.finding->explanation);
    explanation.cause = suspects.front().cause;
    return explanation;
  }

  const Analyzer& analyzer_;
  const View& view_;
  const GroupSpec& group_;
  const PipelineSpec& pipeline_;
  SymptomKind kind_;
  std::vector<TopicPartition> inputs_;  // the partitions whose stores have wrong counts
};

}  // namespace

std::optional<std::int64_t> wrong_counts(const View& view, const std::string& pipeline, SymptomKind kind,
                                         int partition) {
  BoundName metric{find_names(wrong_count_metric(kind)).front(), {}};
  metric.subject.process = pipeline;
  metric.subject.partition = partition;
  const Value value = metric.evaluate(view, nullptr);
  return value.is_none() ? std::nullopt : std::optional<std::int64_t>{value.number};
}

void find_wrong_counts(Analyzer& analyzer) {
  for (const auto& [pipeline, figures] : analyzer.result.effects)
    for (const GroupSpec& group : analyzer.index.view.scenario().consumers) {
      const auto member = std::ranges::find_if(
          group.members, [&name = pipeline](const MemberSpec& spec) { return spec.pipeline.name == name; });
      if (member == group.members.end() || !member->pipeline.stateful()) continue;
      for (const SymptomKind kind : kWrongCountKinds)
        analyzer.add(CountAnalysis{analyzer, group, *member, kind}.find());
    }
}

}  // namespace kafkasim::sim
