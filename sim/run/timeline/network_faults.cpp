#include "sim/run/timeline/network_faults.hpp"

#include <algorithm>
#include <set>

#include "sim/run/host/member_work.hpp"
#include "sim/run/kernel/event_kind.hpp"
#include "sim/run/timeline/timeline_runner.hpp"
#include "sim/run/timeline/verb_actions.hpp"
#include "sim/run/world/traffic.hpp"
#include "sim/run/world/view.hpp"
#include "sim/scenario/model/network_verbs.hpp"

namespace kafkasim::sim {
namespace {

using Machines = std::vector<HostIndex>;

bool is_application(const Host& host) {
  return host.role == Role::producer || host.role == Role::consumer || host.role == Role::restorer ||
         host.role == Role::outside;
}

/// The lists of targets of one entry; those that say `others` last, when it is known what the rest are.
std::vector<Machines> resolve_lists(World& world, std::size_t entry,
                                    const std::vector<const std::vector<Target>*>& lists) {
  const auto says_others = [](const std::vector<Target>& list) {
    return std::any_of(list.begin(), list.end(),
                       [](const Target& target) { return target.kind == TargetKind::others; });
  };
  std::vector<Machines> found(lists.size());
  Machines named;
  for (const bool last : {false, true})
    for (std::size_t i = 0; i < lists.size(); ++i) {
      if (says_others(*lists[i]) != last) continue;
      found[i] = resolve(world, *lists[i], entry, named);
      named.insert(named.end(), found[i].begin(), found[i].end());
    }
  return found;
}

struct Found {
  Machines targets, from, to;
};

Found resolve_targets(World& world, std::size_t index, const std::vector<Target>& from, const std::vector<Target>& to) {
  const Entry& entry = world.scenario().timeline[index];
  std::vector<Machines> found = resolve_lists(world, index, {&entry.targets, &from, &to});
  world.timeline.entries[index].hosts = found[0];
  world.touched |= domain::hosts;
  return {std::move(found[0]), std::move(found[1]), std::move(found[2])};
}

void cut_way(World& world, EntryState& state, HostIndex from, HostIndex to) {
  if (from == to) return;
  world.network.topology().cut(from, to);
  state.cuts.emplace_back(from, to);
}

void cut_from_all(World& world, bool except_clients, EntryState& state) {
  for (const HostIndex inside : state.hosts)
    for (const Host& other : world.hosts) {
      if (std::ranges::contains(state.hosts, other.index) || (except_clients && is_application(other))) continue;
      cut_way(world, state, inside, other.index);
      cut_way(world, state, other.index, inside);
    }
}

// Every direction between x and y that the entry affects, each once: `visit(sender, receiver, x is the sender)`.
template <class Visitor>
void each_way(verbs::Direction direction, const Machines& machines, const Machines& peers, Visitor&& visit) {
  std::vector<std::pair<HostIndex, HostIndex>> done;
  const auto once = [&](HostIndex from, HostIndex to, bool outwards) {
    if (from == to || std::find(done.begin(), done.end(), std::pair{from, to}) != done.end()) return;
    done.emplace_back(from, to);
    visit(from, to, outwards);
  };
  for (const HostIndex x : machines)
    for (const HostIndex y : peers) {
      if (direction != verbs::Direction::in) once(x, y, true);
      if (direction != verbs::Direction::out) once(y, x, false);
    }
}

bool wants(const verbs::MessageFault& fault, const EntryState& state, const Envelope& envelope, const Connection& on) {
  const bool response = envelope.kind == Envelope::Kind::response;
  if (response != fault.responses) return false;
  const std::size_t kind = response ? get<Response>(envelope.body).index() : get<Request>(envelope.body).index();
  const auto& kinds = fault.kinds;
  if (std::find(kinds.begin(), kinds.end(), kind) == kinds.end()) return false;
  const HostIndex from = envelope.to_server ? on.client : on.server;
  const HostIndex to = envelope.to_server ? on.server : on.client;
  return (fault.from.empty() || std::ranges::contains(state.senders, from)) &&
         (fault.to.empty() || std::ranges::contains(state.receivers, to));
}

bool has_answer(const Envelope& envelope) {
  if (envelope.kind == Envelope::Kind::response) return true;
  const auto* produce = get_if<ProduceRequest>(&get<Request>(envelope.body));
  return produce == nullptr || produce->acks != Acks::none;
}

void stop_catching(World& world, EntryState& state) {
  if (!state.catching) return;
  state.catching = false;
  INVARIANT(world.timeline.catching > 0, "a hold or drop in force is counted");
  --world.timeline.catching;
}

void keep_back(World& world, EntryState& state, std::uint32_t handle) {
  const Envelope& envelope = world.network.envelopes().at(handle);
  auto& overtaken = world.network.connection(envelope.connection).overtaken;
  const auto place = std::lower_bound(overtaken.begin(), overtaken.end(), envelope.correlation);
  const bool known = place != overtaken.end() && *place == envelope.correlation;
  if (has_answer(envelope) && !known) overtaken.insert(place, envelope.correlation);
  state.held.push_back(handle);
}

// The message vanishes with its connection: both ends see a reset, and whatever else is on it does not arrive.
void vanish(World& world, std::uint32_t handle) {
  const ConnectionId id = world.network.envelopes().take(handle).connection;
  world.network.connection(id).severed = true;
  for (const bool to_server : {true, false}) {
    Envelope reset{.kind = Envelope::Kind::reset, .to_server = to_server, .connection = id, .released = true};
    world.scheduler.schedule(world.now(), 0, event_kind::packet, world.network.envelopes().put(std::move(reset)));
  }
}

void bandwidth_changed(World& world) {
  if (!world.scenario().rules.simplified.transfers_keep_bandwidth)
    world.network.reschedule_transfers(world.scheduler, world.rng);
}

}  // namespace

// Groups that cannot reach each other; a machine named in two groups reaches both.
bool verbs::Partition::apply(World& world, std::size_t index) const {
  world.touched |= domain::hosts;
  EntryState& state = world.timeline.entries[index];
  const std::vector<Machines> groups = resolve_lists(world, index, other_targets());
  const auto together = [&](HostIndex a, HostIndex b) {
    return std::any_of(groups.begin(), groups.end(), [&](const Machines& side) {
      return std::ranges::contains(side, a) && std::ranges::contains(side, b);
    });
  };
  Machines all;
  for (const Machines& side : groups)
    for (const HostIndex host : side)
      if (!std::ranges::contains(all, host)) all.push_back(host);
  state.hosts = all;
  for (const HostIndex a : all)
    for (const HostIndex b : all)
      if (!together(a, b)) cut_way(world, state, a, b);
  return true;
}

bool verbs::Isolate::apply(World& world, std::size_t index) const {
  resolve_targets(world, index, {}, {});
  cut_from_all(world, except_clients, world.timeline.entries[index]);
  return true;
}

bool verbs::Cut::apply(World& world, std::size_t index) const {
  const Found found = resolve_targets(world, index, from, {});
  each_way(direction, found.targets, found.from, [&](HostIndex sender, HostIndex receiver, bool) {
    cut_way(world, world.timeline.entries[index], sender, receiver);
  });
  return true;
}

// Without `to` it is the machine's own link: whoever it talks to, the bytes share the bandwidth that is left.
bool verbs::Degrade::apply(World& world, std::size_t index) const {
  world.network.restore(index);  // a repetition replaces the entry's previous effect
  Machines peers = resolve_targets(world, index, {}, to).to;
  const bool own_link = to.empty();
  EntryState& state = world.timeline.entries[index];
  state.receivers.clear();
  if (own_link)
    for (const Host& host : world.hosts) peers.push_back(host.index);
  LinkQuality quality;
  quality.latency = distribution_of(latency);
  if (!jitter.is_zero()) quality.jitter = jitter_of(jitter);
  quality.loss = loss;
  quality.bandwidth_bits = bandwidth_bits;
  std::map<std::pair<HostIndex, bool>, std::uint32_t> own;
  each_way(direction, state.hosts, peers, [&](HostIndex sender, HostIndex receiver, bool outwards) {
    state.receivers.push_back(receiver);
    std::uint32_t queue = 0;
    if (quality.bandwidth_bits > 0 && own_link) {
      std::uint32_t& shared = own[{outwards ? sender : receiver, outwards}];
      queue = shared != 0 ? shared : (shared = world.network.add_queue());
    } else if (quality.bandwidth_bits > 0) {
      queue = world.network.add_queue();
    }
    world.network.degrade(sender, receiver, {.fault = index, .queue = queue, .quality = quality});
  });
  if (bandwidth_bits > 0) bandwidth_changed(world);
  return true;
}

bool verbs::MessageFault::apply(World& world, std::size_t index) const {
  EntryState& state = world.timeline.entries[index];
  Found found = resolve_targets(world, index, from, to);
  state.senders = std::move(found.from);
  state.receivers = std::move(found.to);
  for (const Machines* machines : {&state.senders, &state.receivers})
    for (const HostIndex host : *machines)
      if (!std::ranges::contains(state.hosts, host)) state.hosts.push_back(host);
  if (!state.catching) ++world.timeline.catching;
  state.catching = true;
  return true;
}

void verbs::NetworkFault::revert(World& world, std::size_t index, const std::vector<FaultOn>& /*ended*/) {
  EntryState& state = world.timeline.entries[index];
  for (const ConsumerDriver& member : world.consumers) report_unreachable(world, member.host, state);
  for (const auto& [from, to] : state.cuts) world.network.topology().mend(from, to);
  state.cuts.clear();
  if (world.network.restore(index)) bandwidth_changed(world);
  stop_catching(world, state);
  for (const std::uint32_t handle : std::exchange(state.held, {})) {
    world.network.envelopes().at(handle).released = true;
    world.scheduler.schedule(world.now(), 0, event_kind::packet, handle);
  }
  world.touched |= domain::hosts | domain::timeline;
}

bool caught(World& world, std::uint32_t handle) {
  const Envelope& envelope = world.network.envelopes().at(handle);
  if (envelope.released || (envelope.kind != Envelope::Kind::request && envelope.kind != Envelope::Kind::response))
    return false;
  const Connection& on = world.network.connection(envelope.connection);
  for (std::size_t i = 0; i < world.timeline.entries.size(); ++i) {
    const Entry& entry = world.scenario().timeline[i];
    EntryState& state = world.timeline.entries[i];
    if (!state.catching) continue;
    const auto& fault = entry.get<verbs::MessageFault>();
    if (!wants(fault, state, envelope, on)) continue;
    ++state.caught;
    world.touched |= domain::timeline;
    if (entry.is<verbs::Hold>())
      keep_back(world, state, handle);
    else
      vanish(world, handle);
    if (fault.count && state.caught >= *fault.count) stop_catching(world, state);
    return true;
  }
  return false;
}

Distribution jitter_of(const DistributionSpec& spec) {
  return spec.kind == DistributionSpec::Kind::constant ? Distribution::uniform(0, spec.first) : distribution_of(spec);
}

}  // namespace kafkasim::sim
