// Lines about the control plane: changes of the active controller, lost majorities, and the events of ZooKeeper mode.

#include <algorithm>
#include <map>

#include "core/zookeeper/channels.hpp"
#include "sim/analysis/causes/operations/quotas.hpp"
#include "sim/analysis/story/narration.hpp"
#include "sim/run/world/timeline.hpp"
#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/model/network_verbs.hpp"
#include "sim/scenario/model/process_verbs.hpp"

namespace kafkasim::sim {
namespace {

bool lacks_majority(const ControlOutage::Phase& phase) {
  return phase.block.wait.kind == WaitKind::no_majority || phase.block.wait.kind == WaitKind::zookeeper_down;
}

// The time at which the last lack of a majority in the outage ended. It is kNever if there was none.
Instant majority_regained(const ControlOutage* outage) {
  if (outage == nullptr) return kNever;
  const auto last = std::find_if(outage->phases.rbegin(), outage->phases.rend(), lacks_majority);
  if (last == outage->phases.rend()) return kNever;
  return last.base() == outage->phases.end() ? outage->end.at : last.base()->begin.at;
}

// The fault of a controller that was in force between the start of its term and `at`.
ImpairmentId fault_in_term(const FactIndex& index, const ControllerFact& controller, Instant at) {
  const ImpairmentId fault = index.control_fault(controller.host, at);
  const ControlOutage* outage = index.control_outage_before(at);
  const Instant since = outage == nullptr ? at : outage->begin().at;
  return fault && index.facts.impairments[*fault].end.at > std::max(since, controller.stamp.at) ? fault : std::nullopt;
}

// Why the node /controller became free.
Message session_end(const FactIndex& index, const ControllerFact& previous, Stamp before) {
  Message reason;
  for (const auto& [stamp, broker, event] : index.control().zookeeper_events) {
    if (broker != previous.host || stamp < previous.stamp || stamp > before || reason) continue;
    if (event.kind == ZooKeeperEvent::Kind::session_expired)
      reason = {"story.controller.session-expired", {{"host", index.name(broker)}}};
    if (event.kind == ZooKeeperEvent::Kind::session_closed)
      reason = {"story.controller.session-closed", {{"host", index.name(broker)}}};
  }
  return reason;
}

void narrate_takeover(Narration& story, const ControllerFact& previous, const ControllerFact& next) {
  const FactIndex& index = story.index;
  const MessageArgument former{"host", index.name(previous.host)};
  const Instant regained = majority_regained(index.control_outage_before(next.stamp.at));
  const ImpairmentId fault = takeover_fault(index, previous, next);
  Message reason;
  if (index.control().zookeeper) {
    reason = session_end(index, previous, next.stamp);
  } else if (regained != kNever) {
    reason = {"story.controller.majority-back", {{"at", regained}}};
  } else if (next.trigger == QuorumReason::higher_epoch) {
    reason = {"story.controller.deposed-without-pre-vote", {former}};
  } else if (next.trigger == QuorumReason::fetch_timeout) {
    reason = {"story.controller.fetch-timeout",
              {former, {"time", index.view.scenario().cluster.config.quorum_fetch_timeout}}};
  } else if (next.trigger == QuorumReason::leader_resigned) {
    reason = {"story.controller.handed-over", {former}};
  }
  std::vector<StoryClause> reasons = story_clauses(reason);
  append_clauses(reasons, story.fault_clauses(fault));
  if (const ControlOutage* outage = index.control_outage_before(next.stamp.at))
    for (const std::size_t disk :
         index.slow_voter_disks(regained == kNever ? outage->begin().at : regained, next.stamp.at))
      append_clauses(reasons, story.fault_clauses(disk));
  if (next.split_votes > 0) reasons.push_back({Message{"reason.split-votes", {{"count", next.split_votes}}}});
  StoryLine& line =
      story.add(next.stamp, StoryKind::election, {next.host},
                {index.mode_id("story.controller.active"), {{"host", index.name(next.host)}, {"epoch", next.epoch}}});
  line.reasons = merged_clauses(reasons);
  line.cause = story.event_of(fault);
  if (!previous.stale_until.known() || previous.stale_until.at - next.stamp.at < 100ms) return;
  const Instant until = previous.stale_until.event == 0 ? kNever : previous.stale_until.at;
  story.add(next.stamp, StoryKind::election, {previous.host}, {"story.controller.zombie", {former, {"until", until}}},
            {index.mode_id("story.controller.stale-epoch"), {{"epoch", previous.epoch}}});
}

void narrate_resignation(Narration& story, const ControllerFact& controller) {
  const FactIndex& index = story.index;
  Message reason = session_end(index, controller, controller.resigned);
  if (controller.lost_majority)
    reason = {"story.controller.no-fetches",
              {{"time", index.view.scenario().cluster.config.quorum_fetch_timeout * 3 / 2}}};
  StoryLine& line = story.add(controller.resigned, StoryKind::election, {controller.host},
                              {"story.controller.resigns", {{"host", index.name(controller.host)}}}, reason);
  if (!reason) line.reasons = story.fault_clauses(fault_in_term(index, controller, controller.resigned.at + 1ns));
}

void narrate_lost_majorities(Narration& story, const ControlOutage& outage) {
  const FactIndex& index = story.index;
  const std::int64_t servers = std::ssize(index.control().servers);
  for (auto first = outage.phases.begin();
       (first = std::find_if(first, outage.phases.end(), lacks_majority)) != outage.phases.end();) {
    const auto next = std::find_if_not(first, outage.phases.end(), lacks_majority);
    const Instant until = next == outage.phases.end() ? outage.end.at : next->begin.at;
    Message line{index.mode_id("story.controller.no-majority"), {{"until", until}}};
    Message reason{index.mode_id("story.controller.needed"), {{"needed", servers / 2 + 1}, {"count", servers}}};
    if (index.control().zookeeper && servers == 1) {
      line = {"story.zookeeper.unavailable", {{"until", until}}};
      reason = {"story.zookeeper.no-changes"};
    }
    story.add(first->begin, StoryKind::bad, first->block.missing, std::move(line), reason).is_reaction = true;
    first = next;
  }
}

// ZK-2. Whether the only ZooKeeper server resumed from a pause at that time, and so renewed no session.
bool only_server_resumed(const FactIndex& index, Instant at) {
  const std::vector<HostIndex>& servers = index.control().servers;
  const auto ends_pause = [&](const Impairment& fault) {
    return fault.kind == ImpairmentKind::frozen && fault.host == servers.front() && fault.end.at == at;
  };
  return servers.size() == 1 && std::ranges::any_of(index.facts.impairments, ends_pause);
}

void narrate_zookeeper_event(Narration& story, const ZooKeeperFact& fact) {
  using enum ZooKeeperEvent::Kind;
  const auto add = [&](std::string_view id, const Message& reason = {}) {
    story.add(
        fact.stamp, StoryKind::election, {fact.broker},
        {id, {{"broker", story.index.name(fact.broker)}, {"count", fact.event.count}, {"time", fact.event.duration}}},
        reason);
  };
  switch (fact.event.kind) {
    case expiry_noticed:
      return add("story.zookeeper.expiry-noticed");
    case controller_loaded:
      return add("story.zookeeper.loaded");
    case zombie_write:
      return add("story.zookeeper.zombie-write");
    case stale_controller_epoch:
      return add("story.zookeeper.stale-controller", {"story.result", {{"result", "STALE_CONTROLLER_EPOCH"}}});
    case stale_broker_epoch:
      return add("story.zookeeper.stale-broker", {"story.result", {{"result", "STALE_BROKER_EPOCH"}}});
    case controlled_shutdown_failed:
      return add("story.zookeeper.shutdown-failed");
    default:
      return;
  }
}

Message shutdown_delay(const FactIndex& index, std::size_t entry, const ControlOutage& outage) {
  const Scenario& scenario = index.view.scenario();
  const EntryState& state = index.view.timeline().entries[entry];
  const bool stops_broker = scenario.timeline[entry].is<verbs::Shutdown, verbs::Restart>() &&
                            std::ranges::any_of(state.hosts, [&](HostIndex host) {
                              return index.host_fact(host).kind == HostFact::Kind::broker;
                            });
  if (!stops_broker || !scenario.cluster.config.controlled_shutdown_enable || outage.end.at < state.applied_at + 1s)
    return {};
  return clauses({{"story.controller.shutdown-waits"}, {"story.controller.request-waits", {{"until", outage.end.at}}}});
}

// Names the active controller if the fault of an entry affects it.
Message controller_in_fault(const FactIndex& index, std::size_t entry) {
  const ControlFacts& control = index.control();
  const EntryState& state = index.view.timeline().entries[entry];
  const auto next = std::ranges::partition_point(control.controllers, [&](const ControllerFact& fact) {
    return fact.stamp.event == 0 || fact.stamp.at < state.applied_at;
  });
  if (const ControlOutage* outage = index.control_outage_before(state.applied_at))
    return shutdown_delay(index, entry, *outage);
  if (next == control.controllers.begin()) return {};
  const HostIndex active = std::prev(next)->host;
  const std::vector<Target> peers = verbs::from_targets(index.view.scenario().timeline[entry]);
  const bool is_peer = std::ranges::any_of(
      peers, [](const Target& peer) { return peer.kind == TargetKind::controller && peer.number == 0; });
  if (!is_peer && !std::ranges::contains(state.hosts, active)) return {};
  const bool only_host = state.hosts.size() == 1 && peers.empty();
  return {index.mode_id(only_host ? "story.controller.is-active" : "story.controller.host-is-active"),
          {{"host", index.name(active)}}};
}

// A broker can still forward a request after the call has timed out.
Message late_creation(const FactIndex& index, std::size_t entry, Instant returned) {
  const Entry& spec = index.view.scenario().timeline[entry];
  if (!spec.is<verbs::CreateTopic>() || index.view.timeline().entries[entry].got != "REQUEST_TIMED_OUT") return {};
  const auto partition = index.facts.partitions.find({index.view.topic(spec.get<verbs::TopicRequest>().topic.name), 0});
  if (partition == index.facts.partitions.end()) return {};
  for (const PartitionFact& fact : partition->second.changes)
    if (fact.change.before.replicas.empty() && fact.stamp.at >= returned)
      return {"story.controller.topic-exists", {{"at", fact.stamp.at}}};
  return {};
}

// A call can outlast the outage, because its broker finds the new controller only after a request has failed.
std::vector<StoryClause> admin_call_delay(const FactIndex& index, std::size_t entry) {
  const ControlFacts& control = index.control();
  const Entry& spec = index.view.scenario().timeline[entry];
  // In ZooKeeper mode, any broker writes a configuration to ZooKeeper.
  const bool needs_controller =
      spec.is<verbs::CreateTopic, verbs::DeleteTopic, verbs::AddPartitions, verbs::Reassign, verbs::Elect>() ||
      (spec.is<verbs::AlterConfig>() && !control.zookeeper);
  if (!needs_controller) return {};
  const Instant begin = index.view.timeline().entries[entry].applied_at;
  std::vector<StoryClause> parts;
  if (const ControlOutage* outage = index.control_outage_before(begin + 1ns))
    parts.push_back(
        {Message{"story.controller.request-waits", {{"until", outage->end.at}}}, ClauseType::no_controller});
  const auto returned = control.admin_returns.find(entry);
  if (returned == control.admin_returns.end() || returned->second < begin + 1s) return parts;
  const Instant end = returned->second;
  parts.push_back({Message{"story.controller.call-returns", {{"at", end}}}});
  for (const ControllerFact& former : control.controllers)
    if (former.stale_until.at <= end && former.stale_until.at > end - 1s && former.stale_until.event != 0)
      parts.push_back(
          {.message = {"story.controller.former-ends", {{"host", index.name(former.host)}}}, .hosts = {former.host}});
  append_clauses(parts, story_clauses(late_creation(index, entry, end)));
  return parts;
}

// The broker stopped while the only controller was frozen, and yet its session lasted for a full timeout after that
// freeze. With a freeze that is shorter than the interval of the session check, this shows nothing.
Message queued_heartbeat(const FactIndex& index, const FencingFact& fencing, Duration timeout) {
  const Instant latest = fencing.stamp.at - timeout, earliest = latest - timeout / 8 - 500ms;
  const ImpairmentId of_controller = index.outage_of(index.control().servers.front(), earliest, latest);
  const ImpairmentId of_broker = index.outage_of(fencing.broker, latest, latest);
  if (!of_controller || !of_broker) return {};
  const Impairment &freeze = index.facts.impairments[*of_controller], &stop = index.facts.impairments[*of_broker];
  const bool is_silent =
      stop.kind == ImpairmentKind::frozen || (ends_process(stop.kind) && stop.kind != ImpairmentKind::shut_down);
  if (freeze.kind != ImpairmentKind::frozen || freeze.begin.at > earliest || freeze.end.at > latest || !is_silent ||
      stop.begin.at < freeze.begin.at || stop.begin.at > freeze.end.at)
    return {};
  return {"story.queued-heartbeat", {{"since", freeze.end.at}, {"time", timeout}}};
}

// Whether the fault that silenced the broker began before `since`, and the session expired one timeout after `since`.
// The controller checks the sessions eight times for each timeout.
bool expires_after(const FactIndex& index, const FencingFact& fencing, Instant since) {
  const DecisionFact& decision = index.facts.decisions[*fencing.decision];
  const Duration timeout{decision.decided.limit}, lasted = fencing.stamp.at - since;
  return decision.impairment && index.facts.impairments[*decision.impairment].begin.at <= since && lasted >= timeout &&
         lasted <= timeout + timeout / 8 + 500ms;
}

}  // namespace

void narrate_controllers(Narration& story) {
  const ControlFacts& control = story.index.control();
  if (control.single) return;
  for (std::size_t i = 0; i < control.controllers.size(); ++i) {
    if (i > 0) narrate_takeover(story, control.controllers[i - 1], control.controllers[i]);
    if (control.controllers[i].resigned.known()) narrate_resignation(story, control.controllers[i]);
  }
  for (const ControlOutage& outage : control.outages) narrate_lost_majorities(story, outage);
  std::map<std::int32_t, ZooKeeperFact> rejections;  // the first one for each controller epoch, with their number
  for (const ZooKeeperFact& fact : control.zookeeper_events) {
    if (fact.event.kind == ZooKeeperEvent::Kind::stale_controller_epoch)
      ++rejections.try_emplace(fact.event.epoch, fact).first->second.event.count;
    else
      narrate_zookeeper_event(story, fact);
  }
  for (const auto& [epoch, fact] : rejections) narrate_zookeeper_event(story, fact);
}

ImpairmentId takeover_fault(const FactIndex& index, const ControllerFact& previous, const ControllerFact& next) {
  // A quorum without a majority had no controller to replace.
  if (!index.control().zookeeper && majority_regained(index.control_outage_before(next.stamp.at)) != kNever) return {};
  const ImpairmentId fault = fault_in_term(index, previous, next.stamp.at);
  // An entry that waits for the election injects its fault at the same instant.
  return fault && index.facts.impairments[*fault].begin <= next.stamp ? fault : std::nullopt;
}

std::vector<StoryClause> control_remarks(const FactIndex& index, std::size_t entry) {
  const Entry& spec = index.view.scenario().timeline[entry];
  if (index.control().single || spec.when.kind == When::Kind::every) return {};
  return spec.verb().fault ? story_clauses(controller_in_fault(index, entry)) : admin_call_delay(index, entry);
}

Message session_restart(const FactIndex& index, const FencingFact& fencing) {
  const ControlFacts& control = index.control();
  if (!fencing.decision) return {};
  const Decided& decided = index.facts.decisions[*fencing.decision].decided;
  if (decided.decision != Decision::broker_session_expired) return {};
  if (control.single) {
    for (const StartFact& start : index.facts.starts)
      if (start.host == control.servers.front() && expires_after(index, fencing, start.stamp.at))
        return {"story.controller-restarted", {{"since", start.stamp.at}}};
    return queued_heartbeat(index, fencing, Duration{decided.limit});
  }
  const Instant at = fencing.stamp.at;
  const auto next =
      std::ranges::partition_point(control.controllers, [&](const ControllerFact& fact) { return fact.stamp.at < at; });
  if (next == control.controllers.begin()) return {};
  Instant since = control.zookeeper ? kStart : std::prev(next)->stamp.at;
  if (control.zookeeper)
    for (const ControlOutage& outage : control.outages)
      if (const Instant regained = majority_regained(&outage); regained < at && !only_server_resumed(index, regained))
        since = regained;
  // A session that lasted longer has been renewed since then.
  const Duration longest = Duration{decided.limit} + (control.zookeeper ? core::kZooKeeperTick : Duration{500ms});
  if (since == kStart || (at - since > longest && !expires_after(index, fencing, since))) return {};
  return {index.mode_id("story.new-sessions"), {{"peer", index.name(std::prev(next)->host)}, {"since", since}}};
}

bool runs_unregistered(const FactIndex& index, HostIndex broker, Stamp at) {
  if (index.control().single || index.control().zookeeper) return false;
  Stamp start;
  for (const StartFact& fact : index.facts.starts)
    if (fact.host == broker && fact.stamp < at) start = fact.stamp;
  return start.known() && !index.outage_of(broker, at.at, at.at) &&
         std::ranges::none_of(index.facts.fencings, [&](const FencingFact& fencing) {
           return fencing.broker == broker && !fencing.fenced && start < fencing.stamp && fencing.stamp <= at;
         });
}

Message missed_heartbeats(const FactIndex& index, const FencingFact& fencing) {
  if (!fencing.decision ||
      index.facts.decisions[*fencing.decision].decided.decision != Decision::broker_session_expired)
    return {};
  if (runs_unregistered(index, fencing.broker, fencing.stamp))
    return {"story.controller.previous-process", {{"brokers", index.name(fencing.broker)}}};
  if (index.facts.decisions[*fencing.decision].impairment) return {};
  for (const MisdirectedBroker& fact : index.control().misdirected)
    if (fact.fenced == fencing.stamp.at && fact.broker == fencing.broker)
      return {"wait.former_controller", {{"host", index.name(fact.broker)}, {"peer", index.name(fact.controller)}}};
  return {};
}

Message registration_failure(const FactIndex& index, const Impairment& halt) {
  if (const DecisionId too_old = too_old_at(index, halt.host, halt.begin.at)) return index.describe_decision(too_old);
  for (const auto& [stamp, broker, event] : index.control().zookeeper_events) {
    if (broker != halt.host || stamp.at != halt.begin.at) continue;
    if (event.kind == ZooKeeperEvent::Kind::node_exists) return {"story.zookeeper.node-exists"};
    if (event.kind == ZooKeeperEvent::Kind::connection_timed_out)
      return {"story.zookeeper.no-connection", {{"time", event.duration}}};
  }
  return {index.mode_id("story.not-registered")};
}

}  // namespace kafkasim::sim
