// What retention and compaction removed, and what they have not removed yet.
#include "core/protocol/catalogue.hpp"
#include "sim/analysis/causes/analyzer.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

// A log is cleaned again and again, so all deletions for one producer, topic and cause are one finding.
void find_deletions(Analyzer& run) {
  std::map<std::tuple<HostIndex, TopicId, Cause, Decision>, Finding> deleted;
  for (const auto& [tp, partition] : run.facts.partitions)
    for (const DeletionFact& deletion : partition.deletions) {
      const Explanation why = explain_deletion(run, deletion);
      const Decision decision =
          deletion.decision ? run.facts.decisions[*deletion.decision].decided.decision : Decision::none;
      for (const auto& [producer, records] : deletion.records) {
        Finding& finding = deleted[{producer, tp.topic, why.cause, decision}];
        if (deletion.stamp < finding.stamp)
          finding = {.harm = Harm::removed,
                     .of = run.index.node(producer).name,
                     .symptom = {decision == Decision::deleted_by_request ? "finding.deleted" : "finding.removed",
                                 {{"client", run.index.name(producer)}}},
                     .amount = finding.amount,
                     .stamp = deletion.stamp,
                     .to = finding.to,
                     .partitions = finding.partitions,
                     .why = why,
                     .weight = std::max(finding.weight, why.cause == Cause::wrong_clock ? 92 : 60)};
        finding.why.partition = tp;
        finding.amount += records;
        finding.to = finding.to == kNever ? deletion.stamp.at : std::max(finding.to, deletion.stamp.at);
        if (finding.partitions.empty() || finding.partitions.back() != tp) finding.partitions.push_back(tp);
        for (const auto& [group, unread] : deletion.unread)
          if (unread > 0) finding.weight = 90;
      }
    }
  for (auto& [key, finding] : deleted) run.add(std::move(finding));
}

void find_compaction(Analyzer& run, TopicPartition tp, const CompactionFact& compaction) {
  for (const auto& [producer, records] : compaction.records) {
    Finding finding{.harm = Harm::removed,
                    .of = run.index.node(producer).name,
                    .symptom = {"finding.compacted", {{"client", run.index.name(producer)}}},
                    .amount = records,
                    .stamp = compaction.stamp,
                    .to = compaction.last,
                    .partitions = {tp},
                    .why = {.cause = Cause::compacted, .partition = tp}};
    if (compaction.superseded > 0) Analyzer::cite(finding.why, {"reason.superseded"});
    if (compaction.keyless > 0) Analyzer::cite(finding.why, {"decision.compacted_keyless"});
    if (compaction.aborted > 0) Analyzer::cite(finding.why, {"reason.aborted-records"});
    if (compaction.tombstones > 0) Analyzer::cite(finding.why, {"reason.old-tombstones"});
    run.add(std::move(finding));
  }
}

void find_uncleaned(Analyzer& run, TopicPartition tp, const UncleanedFact& uncleaned) {
  static constexpr std::string_view kReasons[] = {"uncleaned.active-segment",     "uncleaned.newer-in-segment",
                                                  "uncleaned.check-interval",     "uncleaned.dirty-ratio",
                                                  "uncleaned.min-compaction-lag", "uncleaned.open-transaction",
                                                  "uncleaned.high-watermark",     "uncleaned.cleaner-disabled"};
  static_assert(std::size(kReasons) == static_cast<std::size_t>(UncleanedFact::Reason::cleaner_disabled) + 1);
  Finding finding{.harm = Harm::retained,
                  .of = run.index.view.names().topic(tp.topic),
                  .symptom = {uncleaned.compaction ? "finding.not-compacted" : "finding.not-deleted"},
                  .amount = uncleaned.records,
                  .stamp = {run.facts.end.at, 0},
                  .partitions = {tp},
                  .why = {.cause = Cause::not_yet_cleaned, .partition = tp},
                  .weight = uncleaned.reason == UncleanedFact::Reason::check_interval ? 0 : 40};
  if (uncleaned.estimated || uncleaned.total != uncleaned.records)
    finding.symptom.set({"about", Message{uncleaned.estimated ? "finding.about" : "finding.at-least"}});
  const std::string_view interval = uncleaned.compaction ? "log.cleaner.backoff.ms" : "log.retention.check.interval.ms";
  Analyzer::cite(finding.why,
                 {kReasons[static_cast<std::size_t>(uncleaned.reason)],
                  {{"time", Duration{uncleaned.limit}}, {"percent", uncleaned.limit / 10}, {"setting", interval}}});
  run.add(std::move(finding));
}

}  // namespace

Explanation explain_deletion(const Analyzer& run, const DeletionFact& deletion) {
  Explanation why;
  if (!deletion.decision) return why;
  const Decided& decided = run.facts.decisions[*deletion.decision].decided;
  why.cause = decided.decision == Decision::deleted_by_request ? Cause::deleted_by_an_operator
                                                               : Cause::retention_by_size_or_age;
  run.cite_decision(why, deletion.decision);
  if (decided.decision != Decision::deleted_by_age) return why;
  const Duration retention{decided.limit};
  if (deletion.stored_for >= Duration{} && deletion.stored_for < retention - retention / 10) {
    why.cause = Cause::wrong_clock;
    Analyzer::cite(why,
                   {"reason.old-timestamps", {{"stored", deletion.stored_for}, {"age", Duration{decided.observed}}}});
    run.cite(why, deletion.clock);
  } else if (deletion.oldest_stored_for / 2 > retention) {
    run.cite_decision(why, deletion.roll);
  }
  return why;
}

void find_cleanup(Analyzer& run) {
  find_deletions(run);
  for (const auto& [tp, partition] : run.facts.partitions) {
    if (partition.compaction) find_compaction(run, tp, *partition.compaction);
    if (partition.uncleaned) find_uncleaned(run, tp, *partition.uncleaned);
  }
}

}  // namespace kafkasim::sim
