#include "sim/record/control/control_recorder.hpp"

#include <algorithm>
#include <utility>

#include "sim/record/control/control_plane.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {

ControlRecorder::ControlRecorder(const World& world) : now_{world.now(), 0} {
  const ControlPlane plane{View{world}};
  facts_.single = plane.single();
  facts_.zookeeper = plane.zookeeper();
  for (const Host* server : plane.servers()) facts_.servers.push_back(server->index);
  if (const ControllerTerm* term = plane.last_term())
    facts_.controllers.push_back({.stamp = {term->begin, 0}, .host = term->host, .epoch = term->epoch});
  inspect(world);
}

bool ControlRecorder::watches(std::size_t note_kind) const {
  return note_kind == kNoteKind<ControllerChanged> || note_kind == kNoteKind<QuorumRoleChanged> ||
         note_kind == kNoteKind<ZooKeeperEvent> || note_kind == kNoteKind<BrokerFencing>;
}

void ControlRecorder::executing(const World& world, std::uint64_t number, const Event& event) {
  // A single controller changes only with its process. Brokers in ZooKeeper mode also change without a note.
  const bool unsettled = !zombies_.empty() || (blocked_ && facts_.zookeeper);
  if (changed_ || unsettled || (world.touched & (domain::hosts | domain::timeline)) != 0) inspect(world);
  if ((world.touched & domain::timeline) != 0) inspect_admin_calls(world);
  now_ = {event.at, number};
}

void ControlRecorder::noted(const World& world, HostIndex origin, const Note& note) {
  if (!watches(note.index())) return;
  changed_ = true;
  if (const auto* change = get_if<ControllerChanged>(&note)) add_controller(world, *change);
  if (const auto* role = get_if<QuorumRoleChanged>(&note)) follow_voter(origin, *role);
  if (const auto* fencing = get_if<BrokerFencing>(&note)) follow_fencing(world, *fencing);
  if (const auto* event = get_if<ZooKeeperEvent>(&note)) follow_zookeeper(world, origin, *event);
}

ControlFacts ControlRecorder::finish(const World& world) {
  inspect(world);
  inspect_admin_calls(world);
  for (const std::size_t zombie : zombies_) facts_.controllers[zombie].stale_until = {world.now(), 0};
  return std::move(facts_);
}

// Records the state after the event `now_`.
void ControlRecorder::inspect(const World& world) {
  changed_ = false;
  std::erase_if(zombies_, [&](std::size_t zombie) {
    ControllerFact& fact = facts_.controllers[zombie];
    fact.stale_until = now_;
    return ControlPlane::claimed_epoch(world.hosts[fact.host]) != fact.epoch;
  });
  std::optional<ControlBlock> block = control_block(world);
  const bool was_blocked = std::exchange(blocked_, block.has_value());
  if (!block) {
    if (was_blocked) facts_.outages.back().end = now_;
    return;
  }
  if (!was_blocked) facts_.outages.emplace_back();
  std::vector<ControlOutage::Phase>& phases = facts_.outages.back().phases;
  if (phases.empty() || phases.back().block != *block) phases.push_back({now_, std::move(*block)});
}

void ControlRecorder::inspect_admin_calls(const World& world) {
  for (std::size_t entry = 0; !facts_.single && entry < world.timeline.entries.size(); ++entry) {
    const EntryState& state = world.timeline.entries[entry];
    if (!state.got.empty() && state.unanswered == 0 && world.scenario().timeline[entry].verb().admin_request)
      facts_.admin_returns.try_emplace(entry, now_.at);
  }
}

void ControlRecorder::add_controller(const World& world, const ControllerChanged& note) {
  if (!facts_.controllers.empty()) {
    const ControllerFact& previous = facts_.controllers.back();
    if (note.epoch <= previous.epoch) return;
    if (ControlPlane::claimed_epoch(world.hosts[previous.host]) == previous.epoch)
      zombies_.push_back(facts_.controllers.size() - 1);
  }
  ControllerFact fact{.stamp = now_, .host = View{world}.node_host(note.controller)->index, .epoch = note.epoch};
  fact.split_votes =
      static_cast<std::int32_t>(std::distance(split_epochs_.begin(), split_epochs_.lower_bound(note.epoch)));
  if (const auto trigger = triggers_.find(fact.host); trigger != triggers_.end()) fact.trigger = trigger->second;
  // With pre-vote, a majority had a fetch timeout first, which is the better reason.
  if (deposed_ && !world.scenario().rules.quorum_pre_vote) fact.trigger = QuorumReason::higher_epoch;
  if (const auto timeout = unexplained_timeouts_.find(fact.host);
      timeout != unexplained_timeouts_.end() && fact.trigger == QuorumReason::fetch_timeout)
    add_unnoticed_outage(world, timeout->second);
  unexplained_timeouts_.clear();
  deposed_ = false;
  facts_.controllers.push_back(fact);
  triggers_.clear();
  split_epochs_.clear();
}

// The previous controller ran and was connected, but it did not respond, for example because of a slow disk. The outage
// began when the response to the winner's fetch was due at the latest.
void ControlRecorder::add_unnoticed_outage(const World& world, Instant fetch_timed_out) {
  constexpr Duration kMaxFetchWait = 500ms;
  const Duration timeout = world.scenario().cluster.config.quorum_fetch_timeout;
  const HostIndex previous = facts_.controllers.back().host;
  Stamp begin{fetch_timed_out - timeout + std::min(kMaxFetchWait, timeout / 2), 0};
  if (!std::exchange(blocked_, true)) facts_.outages.emplace_back();
  if (facts_.outages.size() > 1) begin = std::max(begin, facts_.outages[facts_.outages.size() - 2].end);
  std::vector<ControlOutage::Phase>& phases = facts_.outages.back().phases;
  phases.insert(phases.begin(), {begin, {{.kind = WaitKind::controller_election, .host = previous}}});
}

void ControlRecorder::follow_fencing(const World& world, const BrokerFencing& note) {
  const View view{world};
  const Host* broker = view.broker_host(note.broker);
  if (facts_.zookeeper || !note.fenced || broker == nullptr || broker->frozen) return;
  const ControlPlane plane{view};
  const Host* believed = plane.believed_controller(*broker);
  if (believed != nullptr && believed != &plane.controller())
    facts_.misdirected.push_back({now_.at, broker->index, believed->index});
}

void ControlRecorder::follow_voter(HostIndex origin, const QuorumRoleChanged& note) {
  if (note.role == QuorumRole::resigned && note.reason != QuorumReason::started)
    resign(origin, note.reason == QuorumReason::check_quorum);
  // Without pre-vote, the voter is already a candidate of the next epoch.
  if (note.reason == QuorumReason::split_vote)
    split_epochs_.insert(note.role == QuorumRole::candidate ? note.epoch - 1 : note.epoch);
  if (note.reason == QuorumReason::higher_epoch && !blocked_ && !facts_.controllers.empty())
    deposed_ = deposed_ || origin == facts_.controllers.back().host;
  if (note.reason == QuorumReason::fetch_timeout || note.reason == QuorumReason::leader_resigned)
    triggers_[origin] = note.reason;
  if (note.reason == QuorumReason::fetch_timeout && blocked_) unexplained_timeouts_.erase(origin);
  if (note.reason == QuorumReason::fetch_timeout && !blocked_) unexplained_timeouts_[origin] = now_.at;
}

void ControlRecorder::follow_zookeeper(const World& world, HostIndex origin, const ZooKeeperEvent& note) {
  using enum ZooKeeperEvent::Kind;
  if (note.kind == majority_formed) facts_.zookeeper_recovered = now_.at;
  if (note.kind == controller_resigned) return resign(origin, false);
  const Host* broker = note.broker.known() ? View{world}.broker_host(note.broker) : nullptr;
  if (broker != nullptr && note.kind != disconnected && note.kind != reconnected)
    facts_.zookeeper_events.push_back({now_, broker->index, note});
}

void ControlRecorder::resign(HostIndex host, bool lost_majority) {
  const auto term = std::find_if(facts_.controllers.rbegin(), facts_.controllers.rend(),
                                 [&](const ControllerFact& fact) { return fact.host == host; });
  if (term == facts_.controllers.rend() || term->resigned.known()) return;
  term->resigned = now_;
  term->lost_majority = lost_majority;
}

}  // namespace kafkasim::sim
