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
  if (record.key && std::ranges::contains(selection.keys, *record.key)) return true;
  return std::ranges::any_of(selection.places, [&](const RecordPosition& listed) {
    return listed.offset == record.offset.value() && listed.partition == record.partition.partition &&
           listed.topic == world.plan->names->topic(record.partition.topic);
  });
}

}  // namespace

bool selects(const World& world, const RecordSelection& selection, const RecordIdentity& record,
             const std::string& stream_name) {
  if (selection.is_empty) return false;
  const Duration now = world.now() - kStart;
  if (selection.during && (now < selection.during->low || now >= selection.during->high)) return false;
  if (!selection.names_records() || is_listed(world, selection, record)) return true;
  const Ratio& share = selection.share;
  return share.numerator > 0 && word_of(world, record, stream_name) % static_cast<std::uint64_t>(share.denominator) <
                                    static_cast<std::uint64_t>(share.numerator);
}

Duration attempt_time(World& world, const SlowRecordSpec& slow, const std::string& group, HostIndex consumer,
                      RecordIdentity record, Duration usual) {
  if (!slow.given || !selects(world, slow.records, record, "consumer/" + group + "/slow")) return usual;
  const auto [entry, is_new] = world.slow_records.groups.try_emplace(group);
  SlowRecords::Group& state = entry->second;
  if (is_new) state.process = distribution_of(slow.process);
  if (slow.records.times > 0 && ++state.attempts[{record.source, record.number}] > slow.records.times) return usual;
  const Duration time = state.process.draw_duration(word_of(world, record, "consumer/" + group + "/slow-time"));
  if (time <= usual) return time;
  SlowRecords::Consumer& member = world.slow_records.consumers[consumer];
  if (member.attempts.empty()) state.consumers.push_back(consumer);
  member.attempts.push_back({std::move(record), world.now(), time, usual, world.scheduler.executing()});
  member.longest = std::max(member.longest, time);
  return time;
}

}  // namespace kafkasim::sim
