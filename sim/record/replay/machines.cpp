#include "sim/record/replay/machines.hpp"

#include <algorithm>

#include "sim/record/replay/write.hpp"
#include "sim/run/world/world.hpp"
#include "sim/scenario/verbs/verbs.hpp"

namespace kafkasim::sim::page {
namespace {

constexpr std::string_view kStopping = "stopping", kStopped = "stopped", kNotStarted = "not started";

bool is_server(const Host& host) { return host.role == Role::broker || host.role == Role::controller; }

std::string_view state_of_process(const Host& host, std::string_view before) {
  if (!host.powered) return "without power";
  if (host.state == ProcessState::down) {
    if (before.empty() || before == kNotStarted) return kNotStarted;
    return before == kStopping || before == kStopped ? kStopped : "crashed";
  }
  if (host.state == ProcessState::starting) return "starting";
  if (host.frozen) return "frozen";
  if (host.state == ProcessState::stopping || host.stop_begun) return kStopping;
  const core::Broker* broker = host.broker();
  return broker != nullptr && !broker->accepts_clients() ? "starting" : "running";
}

// What a fault in force does to a machine whose process runs.
std::string_view burden(const World& world, const Host& host) {
  for (std::size_t i = 0; i < world.timeline.entries.size(); ++i) {
    const EntryState& state = world.timeline.entries[i];
    if (!state.active || std::find(state.hosts.begin(), state.hosts.end(), host.index) == state.hosts.end()) continue;
    switch (world.scenario().timeline[i].verb) {
      case Verb::slow:
        return "slow";
      case Verb::slow_disk:
        return "slow disk";
      case Verb::fill_disk:
        return "full disk";
      case Verb::fail_disk:
        return "failed disk";
      case Verb::degrade:
        return "bad link";
      case Verb::clock:
        return "wrong clock";
      case Verb::isolate:
      case Verb::cut:
      case Verb::partition:
        if (!state.cuts.empty()) return "partly cut off";
        break;
      default:
        break;
    }
  }
  return "running";
}

bool alone(const World& world, const Host& host) {
  const Topology& topology = world.network.topology();
  return std::all_of(world.hosts.begin(), world.hosts.end(), [&](const Host& other) {
    return !is_server(other) || other.index == host.index || !topology.reachable(host.index, other.index) ||
           !topology.reachable(other.index, host.index);
  });
}

}  // namespace

Machines::Machines(const World& world) : machines_(world.hosts.size()), strikes_(world.scenario().timeline.size()) {
  const BrokerConfig& broker = world.scenario().cluster.config;
  for (const Host& host : world.hosts)
    if (host.role == Role::broker) {
      Machine& machine = machines_[host.index];
      machine.patience = broker.broker_session_timeout;
      machine.usual = broker.broker_heartbeat_interval * 5 / 4;
      machine.last = kStart;
    }
  for (const ConsumerDriver& driver : world.consumers) {
    if (!world.scenario().consumers[driver.group].assign.empty()) continue;  // no group that would miss it
    machines_[driver.host].patience = driver.member.config.session_timeout;
    machines_[driver.host].usual = driver.member.config.heartbeat_interval * 4 / 3;
  }
  look(world, kStart);
}

void Machines::heard(HostIndex who, Instant at) {
  Machine& machine = machines_[who];
  if (machine.last != kNever && machine.usual > Duration{} && at - machine.last > machine.usual)
    machine.silences.emplace_back(machine.last, at);
  machine.last = at;
}

void Machines::look(const World& world, Instant at) {
  bool any_cut = false;
  for (std::size_t i = 0; i < world.timeline.entries.size(); ++i) {
    const EntryState& state = world.timeline.entries[i];
    any_cut = any_cut || !state.cuts.empty();
    const bool open = !strikes_[i].empty() && strikes_[i].back().to == kNever;
    if (state.active && !open) strikes_[i].push_back({at, kNever, state.hosts});
    if (!state.active && open) strikes_[i].back().to = at;
    if (state.struck != kNever && row_of(world.scenario().timeline[i].verb).fault) calm_ = false;
  }
  for (const Host& host : world.hosts) {
    auto& states = machines_[host.index].states;
    std::string_view now = state_of_process(host, states.empty() ? "" : states.back().second);
    if (now == "running") now = any_cut && alone(world, host) ? "cut off" : burden(world, host);
    if (states.empty() || states.back().second != now) states.emplace_back(at, now);
  }
  Ways ways;
  if (any_cut)
    for (const Host& from : world.hosts)
      for (const Host& to : world.hosts)
        if ((is_server(from) || is_server(to)) && !world.network.topology().reachable(from.index, to.index))
          ways.emplace_back(from.index, to.index);
  if (cuts_.empty() ? !ways.empty() : cuts_.back().second != ways) cuts_.emplace_back(at, std::move(ways));
}

void Machines::write(JsonWriter& json, const World& world, Instant end) const {
  json.key("machines").begin_object();
  for (const Host& host : world.hosts) {
    if (host.role == Role::admin) continue;
    json.key(host.name).begin_array();
    for (const auto& [at, state] : machines_[host.index].states) {
      json.begin_array();
      write_time(json, at);
      json.string(state);
      json.end_array();
    }
    json.end_array();
  }
  json.end_object();

  json.key("silences").begin_object();
  for (const Host& host : world.hosts) {
    const Machine& machine = machines_[host.index];
    const bool ends_silent = machine.last != kNever && machine.usual > Duration{} && end - machine.last > machine.usual;
    if (machine.silences.empty() && !ends_silent) continue;
    json.key(host.name).begin_array();
    const auto silence = [&](Instant from, Instant to) {
      json.begin_array();
      write_time(json, from);
      write_time(json, to);
      json.end_array();
    };
    for (const auto& [from, to] : machine.silences) silence(from, to);
    if (ends_silent) silence(machine.last, kNever);
    json.end_array();
  }
  json.end_object();

  json.key("patience").begin_object();
  for (const Host& host : world.hosts)
    if (machines_[host.index].patience > Duration{}) json.key(host.name).raw(seconds(machines_[host.index].patience));
  json.end_object();

  json.key("fenced").begin_array();
  for (const Fenced& one : fenced_) {
    json.begin_array();
    write_time(json, one.at);
    json.integer(one.broker.value());
    json.boolean(one.yes);
    json.end_array();
  }
  json.end_array();

  json.key("cuts").begin_array();
  for (const auto& [at, ways] : cuts_) {
    json.begin_array();
    write_time(json, at);
    json.begin_array();
    for (const auto& [from, to] : ways) {
      json.begin_array();
      json.string(world.hosts[from].name);
      json.string(world.hosts[to].name);
      json.end_array();
    }
    json.end_array();
    json.end_array();
  }
  json.end_array();
}

}  // namespace kafkasim::sim::page
