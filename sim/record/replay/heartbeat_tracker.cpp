#include "sim/record/replay/heartbeat_tracker.hpp"

#include <algorithm>

#include "core/group/consumer/consumer_group.hpp"
#include "sim/record/control/control_plane.hpp"
#include "sim/record/replay/json_helpers.hpp"
#include "sim/run/host/settings.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim::page {

HeartbeatTracker::HeartbeatTracker(const World& world) : hosts_(world.hosts.size()) {
  const BrokerConfig& broker = world.scenario().cluster.config;
  for (const Host& host : world.hosts)
    if (host.role == Role::broker) {
      HostRecord& record = hosts_[host.index];
      record.session_timeout = broker.broker_session_timeout;
      record.max_interval = broker.broker_heartbeat_interval * 5 / 4;
      record.is_broker = true;
      if (host.in_cluster) record.last_heartbeat = kStart;
    }
  for (const ConsumerDriver& driver : world.consumers) {
    if (!world.scenario().consumers[driver.group].assign.empty()) continue;  // a manual assignment has no session
    hosts_[driver.host].session_timeout = driver.member.config.session_timeout;
    hosts_[driver.host].max_interval = driver.member.config.heartbeat_interval * 4 / 3;
    if (world.hosts[driver.host].up()) hosts_[driver.host].last_heartbeat = kStart;
    if (!driver.member.share) continue;
    const ShareBrokerConfig& defaults = world.scenario().cluster.config.share;
    hosts_[driver.host].session_timeout = driver.member.share_group.session_timeout.value_or(defaults.session_timeout);
    hosts_[driver.host].max_interval =
        driver.member.share_group.heartbeat_interval.value_or(defaults.heartbeat_interval) * 4 / 3;
  }
  update(world);
}

// A restart can change the protocol of a member. The coordinator sets the session of the consumer protocol.
void HeartbeatTracker::follow_protocol(const World& world, const Host& host) {
  HostRecord& record = hosts_[host.index];
  const core::Consumer* consumer = host.consumer();
  if (consumer == nullptr || record.session_timeout == Duration{}) return;
  const bool consumer_protocol = consumer->protocol() == GroupProtocol::consumer;
  if (std::exchange(record.consumer_protocol, consumer_protocol) == consumer_protocol) return;
  const auto group = core::effective_config(broker_settings(world, world.hosts.front()), consumer->group());
  record.session_timeout = consumer_protocol ? group.session_timeout : consumer->config().session_timeout;
  record.max_interval = (consumer_protocol ? group.heartbeat_interval : consumer->config().heartbeat_interval) * 4 / 3;
}

void HeartbeatTracker::on_skip(Instant from, Instant to) {
  for (auto& record : hosts_)
    if (record.last_heartbeat != kNever && from - record.last_heartbeat <= record.max_interval)
      record.last_heartbeat += to - from;
}

void HeartbeatTracker::on_heartbeat(HostIndex host, Instant at) {
  HostRecord& record = hosts_[host];
  if (record.last_heartbeat != kNever && record.max_interval > Duration{} &&
      at - record.last_heartbeat > record.max_interval)
    record.heartbeat_gaps.emplace_back(record.last_heartbeat, at);
  record.last_heartbeat = at;
}

Duration HeartbeatTracker::silence(HostIndex host, Instant session_start, Instant at) const {
  const HostRecord& record = hosts_[host];
  const Duration since =
      record.last_heartbeat == kNever ? Duration{} : at - std::max(record.last_heartbeat, session_start);
  if (since <= record.max_interval || (since > record.session_timeout && !record.is_broker)) return {};
  return std::min(since, record.session_timeout);  // a broker stays until the next check of the sessions
}

void HeartbeatTracker::update(const World& world) {
  for (const Host& host : world.hosts) {
    follow_protocol(world, host);
    if (!world.zookeeper || host.role != Role::broker) continue;
    HostRecord& record = hosts_[host.index];
    record.session_timeout = zookeeper_session_timeout(world, host);
    record.max_interval = record.session_timeout / 3 * 5 / 4;
  }
}

void HeartbeatTracker::write(JsonWriter& json, const World& world, Instant end) const {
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

  if (std::ranges::any_of(hosts_, [](const HostRecord& record) { return record.consumer_protocol; })) {
    json.key("consumer_protocol").begin_array();
    for (const Host& host : world.hosts)
      if (hosts_[host.index].consumer_protocol) json.string(host.name);
    json.end_array();
  }
}

}  // namespace kafkasim::sim::page
