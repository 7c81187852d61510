// Finds keys that producers with different partitioners have put into different partitions.
#include "core/client/librdkafka_producer/partitioner.hpp"
#include "sim/analysis/causes/analyzer.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

std::string_view key_hash_name(const ProducerSpec& producer) {
  constexpr std::string_view kNames[] = {"", "murmur2", "CRC32", "FNV-1a"};
  return kNames[static_cast<std::size_t>(core::key_hash_of(producer.config))];
}

}  // namespace

// The finding belongs to the producer that does not hash as Java does, because its setting is the one to change.
void find_split_keys(Analyzer& analyzer) {
  for (const auto& [host, verdict] : analyzer.index.verdict.producers) {
    const DatedCount& keys = verdict.split_by_partitioner;
    if (keys.total() == 0) continue;
    const ProducerSpec& producer = analyzer.index.producer_spec(host);
    if (core::key_hash_of(producer.config) == core::KeyHash::murmur2) continue;
    const ProducerSpec& other = *other_partitioner(analyzer.index.view.scenario(), producer);
    Finding finding{.kind = SymptomKind::split,
                    .client = producer.name,
                    .symptom = {"finding.split-keys", {{"client", analyzer.index.name(host)}, {"other", other.name}}},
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
