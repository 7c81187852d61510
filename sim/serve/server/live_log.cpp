#include "sim/serve/server/live_log.hpp"

#include <ostream>

#include "sim/common/text/number_format.hpp"
#include "sim/run/history/outside_history.hpp"

namespace kafkasim::sim::wire {

void LiveLog::print(Instant at, const Message& message) {
  if (out_ != nullptr) *out_ << "  " << clock_text(at) << "  " << printable_line(message.text()) << std::endl;
}

Message LiveLog::entry_message(const World& world, std::size_t entry) {
  const EntryState& state = world.timeline.entries[entry];
  std::vector<std::string> hosts;
  const Entry& written = world.scenario().timeline[entry];
  if (written.verb().name != "partition")  // one list would not show its sides
    for (const HostIndex host : state.hosts) hosts.push_back(world.hosts[host].name);
  if (state.hosts.empty() && !written.targets.empty()) hosts.push_back(say("serve.no-target"));
  const Message message{"serve.entry", {{"verb", written.verb().name}, {"hosts", hosts}}};
  // Other entries can still get an effect later.
  const bool is_idle = state.idle_runs > 0 && !written.verb().undoable && !state.miss.activity &&
                       state.miss.obstacle != EntryObstacle::no_target && state.idle_runs == state.runs;
  return is_idle ? Message{"serve.no-effect", {{"entry", message}}} : message;
}

void LiveLog::follow_timeline(const World& world) {
  entries_.resize(world.timeline.entries.size());
  for (std::size_t i = 0; i < entries_.size() && world.phase == Phase::traffic; ++i) {
    const EntryState& state = world.timeline.entries[i];
    if (world.scenario().timeline[i].verb().only_observes) continue;
    if (state.applied_at != kNever && !std::exchange(entries_[i].applied, true))
      print(state.applied_at, entry_message(world, i));
    if (state.status != EntryStatus::started && !state.got.empty() && !std::exchange(entries_[i].answered, true))
      print(world.now(), {state.status == EntryStatus::failed ? "serve.failed" : "serve.result",
                          {{"entry", entry_message(world, i)}, {"result", state.got}}});
    if (state.ended == kNever || std::exchange(entries_[i].ended, true)) continue;
    if (world.scenario().timeline[i].verb().stops_process)
      starting_.insert_range(state.hosts);
    else
      print(state.ended, {"serve.entry-ends", {{"entry", entry_message(world, i)}}});
  }
  std::erase_if(starting_, [&](HostIndex index) {
    const Host& host = world.hosts[index];
    if (host.up() && world.phase == Phase::traffic) print(world.now(), {"serve.runs-again", {{"host", host.name}}});
    return host.up();
  });
}

void LiveLog::executing(const World& world, std::uint64_t, const Event&) {
  if ((world.touched & domain::timeline) != 0 || !starting_.empty()) follow_timeline(world);
}

void LiveLog::noted(const World& world, HostIndex, const Note& note) {
  if (world.outside_history->ended) return;
  const Catalogue& names = *world.plan->names;
  if (const auto* fencing = get_if<BrokerFencing>(&note)) {
    print(world.now(), {fencing->fenced ? "serve.fenced" : "serve.unfenced", {{"broker", fencing->broker.value()}}});
  } else if (const auto* change = get_if<PartitionChanged>(&note)) {
    constexpr std::int32_t kShownPartitions = 8;  // of each topic
    const TopicPartition tp = change->partition;
    if (names.is_internal(tp.topic) || tp.partition >= kShownPartitions ||
        change->before.leader == change->after.leader)
      return;
    const char* id = change->before.replicas.empty() ? "serve.created"
                     : change->after.leader.known()  ? "serve.leader"
                                                     : "serve.no-leader";
    print(world.now(), {id, {{"partition", names.name(tp)}, {"broker", change->after.leader.value()}}});
  } else if (const auto* group = get_if<GroupStateChanged>(&note)) {
    if (group->state == GroupStateChanged::State::stable || group->state == GroupStateChanged::State::empty)
      print(world.now(), {"serve.group", {{"group", names.group(group->group)}, {"members", group->members}}});
  }
}

}  // namespace kafkasim::sim::wire
