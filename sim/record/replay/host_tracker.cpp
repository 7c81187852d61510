#include "sim/record/replay/host_tracker.hpp"

#include <algorithm>

#include "core/group/consumer/consumer_group.hpp"
#include "sim/record/control/control_plane.hpp"
#include "sim/record/replay/json_helpers.hpp"
#include "sim/run/host/settings.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim::page {
namespace {

constexpr std::string_view kStopping = "stopping", kStopped = "stopped", kNotStarted = "not started";

bool is_server(const Host& host) {
  return host.role == Role::broker || host.role == Role::controller || host.role == Role::zookeeper;
}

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

// Returns the state of a host whose process is running: the name of an active fault, or "running".
std::string_view impairment_of(const World& world, const Host& host) {
  for (std::size_t i = 0; i < world.timeline.entries.size(); ++i) {
    const EntryState& state = world.timeline.entries[i];
    if (!state.active || std::find(state.hosts.begin(), state.hosts.end(), host.index) == state.hosts.end()) continue;
    const Verb& verb = world.scenario().timeline[i].verb();
    if (!verb.machine_state.empty() && !(verb.blocks_links && state.cuts.empty())) return verb.machine_state;
  }
  return "running";
}

bool is_isolated(const World& world, const Host& host) {
  const Topology& topology = world.network.topology();
  return std::all_of(world.hosts.begin(), world.hosts.end(), [&](const Host& other) {
    return !is_server(other) || other.index == host.index || !topology.reachable(host.index, other.index) ||
           !topology.reachable(other.index, host.index);
  });
}

}  // namespace

HostTracker::HostTracker(const World& world) : hosts_(world.hosts.size()) {
  const BrokerConfig& broker = world.scenario().cluster.config;
  const ControlPlane plane{View{world}};
  for (const Host& host : world.hosts)
    if (host.role == Role::broker) {
      HostRecord& record = hosts_[host.index];
      record.session_timeout = plane.zookeeper() ? plane.session_timeout(host) : broker.broker_session_timeout;
      const Duration interval = plane.zookeeper() ? record.session_timeout / 3 : broker.broker_heartbeat_interval;
      record.max_interval = interval * 5 / 4;
      if (host.in_cluster) record.last_heartbeat = kStart;
    }
  for (const ConsumerDriver& driver : world.consumers) {
    if (!world.scenario().consumers[driver.group].assign.empty()) continue;  // a manual assignment has no session
    hosts_[driver.host].session_timeout = driver.member.config.session_timeout;
    hosts_[driver.host].max_interval = driver.member.config.heartbeat_interval * 4 / 3;
    if (!driver.member.share) continue;
    const ShareBrokerConfig& defaults = world.scenario().cluster.config.share;
    hosts_[driver.host].session_timeout = driver.member.share_group.session_timeout.value_or(defaults.session_timeout);
    hosts_[driver.host].max_interval =
        driver.member.share_group.heartbeat_interval.value_or(defaults.heartbeat_interval) * 4 / 3;
  }
  update(world, kStart);
}

// A restart can change the protocol of a member. The coordinator sets the session of the consumer protocol.
void HostTracker::follow_protocol(const World& world, const Host& host) {
  HostRecord& record = hosts_[host.index];
  const core::Consumer* consumer = host.consumer();
  if (consumer == nullptr || record.session_timeout == Duration{}) return;
  const bool consumer_protocol = consumer->protocol() == GroupProtocol::consumer;
  if (std::exchange(record.consumer_protocol, consumer_protocol) == consumer_protocol) return;
  const auto group = core::effective_config(broker_settings(world, world.hosts.front()), consumer->group());
  record.session_timeout = consumer_protocol ? group.session_timeout : consumer->config().session_timeout;
  record.max_interval = (consumer_protocol ? group.heartbeat_interval : consumer->config().heartbeat_interval) * 4 / 3;
}

void HostTracker::on_skip(Instant from, Instant to) {
  for (auto& record : hosts_)
    if (record.last_heartbeat != kNever && from - record.last_heartbeat <= record.max_interval)
      record.last_heartbeat += to - from;
}

void HostTracker::on_heartbeat(HostIndex host, Instant at) {
  HostRecord& record = hosts_[host];
  if (record.last_heartbeat != kNever && record.max_interval > Duration{} &&
      at - record.last_heartbeat > record.max_interval)
    record.heartbeat_gaps.emplace_back(record.last_heartbeat, at);
  record.last_heartbeat = at;
}

void HostTracker::update(const World& world, Instant at) {
  bool any_cut = false;
  for (std::size_t i = 0; i < world.timeline.entries.size(); ++i) {
    const EntryState& state = world.timeline.entries[i];
    any_cut = any_cut || !state.cuts.empty();
    if (state.applied_at != kNever && world.scenario().timeline[i].verb().fault) fault_free_ = false;
  }
  for (const Host& host : world.hosts) {
    follow_protocol(world, host);
    auto& states = hosts_[host.index].states;
    std::string_view state = state_of_process(host, states.empty() ? "" : states.back().second);
    if (state == "running") state = any_cut && is_isolated(world, host) ? "cut off" : impairment_of(world, host);
    if (states.empty() || states.back().second != state) states.emplace_back(at, state);
  }
  BlockedLinks links;
  if (any_cut)
    for (const Host& from : world.hosts)
      for (const Host& to : world.hosts)
        if ((is_server(from) || is_server(to)) && !world.network.topology().reachable(from.index, to.index))
          links.emplace_back(from.index, to.index);
  if (blocked_links_.empty() ? !links.empty() : blocked_links_.back().second != links)
    blocked_links_.emplace_back(at, std::move(links));
}

void HostTracker::write(JsonWriter& json, const World& world, Instant end) const {
  json.key("machines").begin_object();
  for (const Host& host : world.hosts) {
    if (host.role == Role::admin || host.role == Role::restorer) continue;
    json.key(host.name).begin_array();
    for (const auto& [at, state] : hosts_[host.index].states) json.row({time_json(at), state});
    json.end_array();
  }
  json.end_object();

  json.key("silences").begin_object();
  for (const Host& host : world.hosts) {
    const HostRecord& record = hosts_[host.index];
    const bool ends_in_gap = record.last_heartbeat != kNever && record.max_interval > Duration{} &&
                             end - record.last_heartbeat > record.max_interval;
    if (record.heartbeat_gaps.empty() && !ends_in_gap) continue;
    json.key(host.name).begin_array();
    for (const auto& [from, to] : record.heartbeat_gaps) json.row({time_json(from), time_json(to)});
    if (ends_in_gap) json.row({time_json(record.last_heartbeat), nullptr});
    json.end_array();
  }
  json.end_object();

  json.key("patience").begin_object();
  for (const Host& host : world.hosts)
    if (hosts_[host.index].session_timeout > Duration{})
      json.key(host.name).raw(seconds(hosts_[host.index].session_timeout));
  json.end_object();

  if (std::any_of(hosts_.begin(), hosts_.end(), [](const HostRecord& record) { return record.consumer_protocol; })) {
    json.key("consumer_protocol").begin_array();
    for (const Host& host : world.hosts)
      if (hosts_[host.index].consumer_protocol) json.string(host.name);
    json.end_array();
  }

  json.key("fenced").begin_array();
  for (const Fencing& fencing : fencings_) json.row({time_json(fencing.at), fencing.broker.value(), fencing.fenced});
  json.end_array();

  json.key("cuts").begin_array();
  for (const auto& [at, links] : blocked_links_) {
    json.begin_array();
    json.value(time_json(at));
    json.begin_array();
    for (const auto& [from, to] : links) json.row({world.hosts[from].name, world.hosts[to].name});
    json.end_array();
    json.end_array();
  }
  json.end_array();
}

}  // namespace kafkasim::sim::page
