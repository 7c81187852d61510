// Finds keys that have records in several partitions.
#include <ranges>

#include "core/client/librdkafka_producer/partitioner.hpp"
#include "sim/analysis/causes/analyzer.hpp"
#include "sim/run/world/producer_driver.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

std::string_view key_hash_name(const ProducerSpec& producer) {
  constexpr std::string_view kNames[] = {"", "murmur2", "CRC32", "FNV-1a"};
  return kNames[static_cast<std::size_t>(core::key_hash_of(producer.config))];
}

// The cause is unknown unless the producer ignores or spreads its keys, or hashes them while their topic grows.
Explanation explain_own_split(const Analyzer& analyzer, HostIndex host, const ProducerVerdict& verdict) {
  const ProducerSpec& producer = analyzer.index.producer_spec(host);
  const bool uses_partitioner = producer.partition.kind == PartitionChoice::Kind::partitioner;
  Explanation explanation{.host = host};
  if (producer.partition.kind == PartitionChoice::Kind::round_robin ||
      (uses_partitioner && core::key_hash_of(producer.config) == core::KeyHash::none)) {
    explanation.cause = Cause::key_salted;
    Analyzer::cite(explanation, {"reason.keys-ignored", {{"host", analyzer.index.name(host)}}});
    return explanation;
  }
  blame_spread_keys(analyzer, host, explanation);
  for (const auto& [tp, records] : verdict.by_partition) {
    const PartitionFact* added = partition_addition(analyzer, tp, verdict.split_dates.dates().begin()->first);
    if (added == nullptr || !uses_partitioner) continue;
    explanation.partition = tp;
    blame_added_partition(analyzer, *added, explanation);
    break;
  }
  return explanation;
}

void find_own_split(Analyzer& analyzer, HostIndex host, const ProducerVerdict& verdict) {
  Finding finding{.kind = SymptomKind::split,
                  .client = analyzer.index.producer_spec(host).name,
                  .symptom = {FindingType::spread_keys, {{"client", analyzer.index.name(host)}}},
                  .amount = verdict.split_keys,
                  .stamp = {verdict.split_dates.dates().begin()->first, 0},
                  .to = verdict.split_dates.dates().rbegin()->first,
                  .explanation = explain_own_split(analyzer, host, verdict),
                  .weight = 0};
  if (finding.explanation.cause != Cause::unknown) analyzer.add(std::move(finding));
}

}  // namespace

void blame_spread_keys(const Analyzer& analyzer, HostIndex host, Explanation& explanation) {
  const PartitionChoice& table = analyzer.index.producer_spec(host).partition;
  for (const auto& [key, records] : analyzer.index.view.producer_driver(host)->turns) {
    const std::vector<int>& row = key == "others" ? table.others : table.by_key.at(key);
    const std::set<int> partitions(std::from_range, row);
    if (partitions.size() < 2 || records < 2) continue;
    explanation.cause = Cause::key_salted;
    explanation.host = host;
    Analyzer::cite(explanation, {key == "others" ? "reason.other-keys-spread" : "reason.key-salted",
                                 {{"host", analyzer.index.name(host)}, {"key", key}, {"count", partitions.size()}}});
  }
}

const PartitionFact* partition_addition(const Analyzer& analyzer, TopicPartition tp, Instant before) {
  const std::vector<PartitionFact>& changes = analyzer.index.partition_facts(tp).changes;
  if (changes.empty() || !changes.front().change.before.replicas.empty() || changes.front().stamp.at > before)
    return nullptr;
  return analyzer.index.registration({tp.topic, 0}, changes.front().stamp.at - 1ns) == nullptr ? nullptr
                                                                                               : &changes.front();
}

void blame_added_partition(const Analyzer& analyzer, const PartitionFact& added, Explanation& explanation) {
  const std::string& topic = analyzer.index.view.names().topic(added.change.partition.topic);
  explanation.cause = Cause::key_moved_by_new_partitions;
  Analyzer::cite(explanation, {"reason.partitions-added", {{"topic", topic}, {"at", added.stamp.at}}}, added.stamp);
}

// The finding belongs to the producer that does not hash as Java does, because its setting is the one to change.
void find_split_keys(Analyzer& analyzer) {
  for (const auto& [host, verdict] : analyzer.index.verdict.producers) {
    const DatedCount& keys = verdict.split_by_partitioner;
    if (keys.total() == 0 && verdict.split_keys > 0) find_own_split(analyzer, host, verdict);
    if (keys.total() == 0) continue;
    const ProducerSpec& producer = analyzer.index.producer_spec(host);
    if (core::key_hash_of(producer.config) == core::KeyHash::murmur2) continue;
    const ProducerSpec& other = *other_partitioner(analyzer.index.view.scenario(), producer);
    Finding finding{
        .kind = SymptomKind::split,
        .client = producer.name,
        .symptom = {FindingType::split_keys, {{"client", analyzer.index.name(host)}, {"other", other.name}}},
        .amount = keys.total(),
        .stamp = {keys.dates().begin()->first, 0},
        .to = keys.dates().rbegin()->first,
        .weight = 91};
    finding.explanation.cause = Cause::partitioners_differ;
    finding.explanation.host = host;
    Analyzer::cite(finding.explanation, {"reason.partitioners-differ",
                                         {{"client", producer.name},
                                          {"hash", key_hash_name(producer)},
                                          {"other", other.name},
                                          {"other_hash", key_hash_name(other)}}});
    analyzer.add(std::move(finding));
  }
}

}  // namespace kafkasim::sim
