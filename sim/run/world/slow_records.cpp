#include "sim/run/world/slow_records.hpp"

#include <algorithm>
#include <utility>

#include "sim/run/world/traffic.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {
namespace {

// A random word that depends only on the record, so it is the same for every member and every attempt.
std::uint64_t word_of(const World& world, const RecordIdentity& record, const std::string& stream_name) {
  return index_word(stream(world.scenario().seed, stream_name + "/" + record.source).word(), record.number);
}

bool is_listed(const World& world, const RecordSelection& selection, const RecordIdentity& record) {
  if (record.key && std::find(selection.keys.begin(), selection.keys.end(), *record.key) != selection.keys.end())
    return true;
  return std::any_of(selection.places.begin(), selection.places.end(), [&](const RecordPosition& listed) {
    return listed.offset == record.offset.value() && listed.partition == record.partition.partition &&
           listed.topic == world.plan->names->topic(record.partition.topic);
  });
}

}  // namespace

bool selects(const World& world, const RecordSelection& selection, const RecordIdentity& record,
             const std::string& stream_name) {
  const Duration now = world.now() - kStart;
  if (selection.during && (now < selection.during->low || now >= selection.during->high)) return false;
  if (!selection.names_records() || is_listed(world, selection, record)) return true;
  const Ratio& share = selection.share;
  return share.numerator > 0 && word_of(world, record, stream_name) % static_cast<std::uint64_t>(share.denominator) <
                                    static_cast<std::uint64_t>(share.numerator);
}

std::optional<Duration> begin_slow_attempt(World& world, const SlowRecordSpec& slow, const std::string& group,
                                           HostIndex consumer, RecordIdentity record) {
  if (!slow.given || !selects(world, slow.records, record, "consumer/" + group + "/slow")) return std::nullopt;
  SlowRecords& state = world.slow_records;
  if (slow.records.times > 0 && ++state.counts[{group, record.source, record.number}] > slow.records.times)
    return std::nullopt;
  const auto [entry, first] = state.times.try_emplace(group);
  if (first) entry->second = distribution_of(slow.process);
  const Duration time = entry->second.draw_duration(word_of(world, record, "consumer/" + group + "/slow-time"));
  state.attempts[consumer].push_back({std::move(record), world.now(), time, world.scheduler.executing()});
  return time;
}

}  // namespace kafkasim::sim
