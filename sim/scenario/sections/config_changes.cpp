// Checks the settings of `start` and `restart` entries together with the settings that the process already has.
#include <algorithm>
#include <chrono>
#include <cstdint>
#include <initializer_list>
#include <limits>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/stable_order.hpp"
#include "sim/scenario/schema/kafka_settings.hpp"
#include "sim/scenario/sections/client_library.hpp"
#include "sim/scenario/sections/config_rules.hpp"
#include "sim/scenario/sections/group_protocol.hpp"

namespace kafkasim::sim {
namespace {

class SettingChanges {
 public:
  SettingChanges(Context& context, const Scenario& scenario) : context_{context}, brokers_{context.broker_settings} {
    for (const ProducerSpec& spec : scenario.producers) {
      // A delivery.timeout.ms that differs from the client's derived default must have been written in the file.
      const Duration derived = std::max(ProducerConfig{}.delivery_timeout, least_delivery_timeout(spec.config));
      ChangedProducer producer{spec.config, spec.idempotence.has_value(), spec.config.delivery_timeout != derived};
      if (!spec.config.client.is_librdkafka()) producer.config.enable_idempotence = spec.idempotence.value_or(true);
      producers_.emplace(spec.name, producer);
    }
    for (const GroupSpec& group : scenario.consumers)
      for (const MemberSpec& member : group.members)
        members_.emplace(group.name + "/" + std::to_string(member.number), member.config);
  }

  /// A target that is resolved during the run, such as a leader, may be any broker.
  void change(const std::vector<Target>& targets, const UserSettings& user, std::set<std::string>& seen) {
    for (const Target& target : targets) {
      if (target.kind == TargetKind::entry) {
        const auto named = context_.entry_targets.find(target.name);
        if (named != context_.entry_targets.end() && seen.insert(target.name).second) change(named->second, user, seen);
      } else if (target.kind == TargetKind::client) {
        change_clients(producers_, target.name, user);
        change_clients(members_, target.name, user);
      } else if (target.kind == TargetKind::zookeeper) {
        if (!user.places.empty())
          context_.error(user.places.begin()->second, "a ZooKeeper server has no Kafka settings");
      } else if (!context_.dedicated_controllers || !target.names_controllers()) {
        change_brokers(target, user);
      }
    }
  }

 private:
  struct ChangedProducer {
    ProducerConfig config;
    bool idempotence_written = false;
    bool delivery_timeout_written = false;
  };

  void reject(const UserSettings& user, std::initializer_list<std::string_view> names, const std::string& text) {
    for (const std::string_view name : names)
      if (user.has(name)) return context_.error(user.place(name, {}), text + ": the client refuses to start");
  }

  void change_brokers(const Target& target, const UserSettings& user) {
    warn_of_cluster_settings(context_, user);
    for (const std::string_view name : {"offsets.topic.replication.factor", "transaction.state.log.replication.factor"})
      if (user.has(name))
        context_.no_effect(user.place(name, {}),
                           in_quotes(name) + " has no effect here: internal topics are created only at the start");
    for (auto& [id, texts] : brokers_)
      if (target.kind != TargetKind::broker || target.number == id) start_broker(context_, texts, user);
  }

  template <class Client>
  void change_clients(std::map<std::string, Client>& clients, const std::string& name, const UserSettings& user) {
    if (const auto found = clients.find(name); found != clients.end()) change_client(found->second, user);
    const std::string prefix = name + "/";
    for (auto it = clients.lower_bound(prefix); it != clients.end() && it->first.starts_with(prefix); ++it)
      change_client(it->second, user);
  }

  void change_client(ChangedProducer& producer, const UserSettings& user) {
    ProducerConfig& config = producer.config;
    for (const auto& [name, text] : user.texts) apply_setting(config, name, text);
    if (config.client.is_librdkafka()) return finish_librdkafka(context_, user, {}, config);
    check_refusals(context_, user, config);
    producer.idempotence_written = producer.idempotence_written || user.has("enable.idempotence");
    producer.delivery_timeout_written = producer.delivery_timeout_written || user.has("delivery.timeout.ms");
    if (config.enable_idempotence && producer.idempotence_written && config.acks != Acks::all)
      reject(user, {"acks", "enable.idempotence"}, "enable.idempotence: true needs acks: all");
    if (config.enable_idempotence && producer.idempotence_written && config.retries == 0)
      reject(user, {"retries", "enable.idempotence"}, "enable.idempotence: true needs retries above 0");
    if (config.enable_idempotence && config.max_in_flight > most_in_flight_with_idempotence(config) &&
        (producer.idempotence_written || config.client.rules.in_flight_limit_is_an_error))
      reject(user, {"max.in.flight.requests.per.connection", "enable.idempotence"}, in_flight_problem(config));
    if (producer.delivery_timeout_written && config.delivery_timeout < least_delivery_timeout(config))
      reject(user, {"delivery.timeout.ms", "linger.ms", "request.timeout.ms"},
             "delivery.timeout.ms must be at least linger.ms + request.timeout.ms");
  }

  void change_client(ConsumerConfig& config, const UserSettings& user) {
    for (const auto& [name, text] : user.texts) apply_setting(config, name, text);
    check_group_protocol(context_, user, config);
    reject_group_settings(context_, user);
    check_heartbeats(context_, user, config);
    if (config.client.is_librdkafka()) return finish_librdkafka(context_, user, {}, config);
    if (config.group_protocol == GroupProtocol::classic && config.heartbeat_interval >= config.session_timeout)
      reject(user, {"session.timeout.ms", "heartbeat.interval.ms"},
             "heartbeat.interval.ms must be below session.timeout.ms");
    if (!user.places.empty()) check_consumer_request_timeout(context_, user, config, user.places.begin()->second);
  }

  Context& context_;
  std::map<int, SettingTexts> brokers_;
  std::map<std::string, ChangedProducer> producers_;
  std::map<std::string, ConsumerConfig> members_;
};

}  // namespace

Duration least_delivery_timeout(const ProducerConfig& config) {
  constexpr Duration kLargest = std::chrono::milliseconds{std::numeric_limits<std::int32_t>::max()};
  return std::min(std::min(config.linger, kLargest) + config.client.request_timeout, kLargest);
}

int most_in_flight_with_idempotence(const ProducerConfig& config) {
  return config.client.rules.idempotence_allows_five_in_flight ? 5 : 1;
}

std::string in_flight_problem(const ProducerConfig& config) {
  return config.client.rules.idempotence_allows_five_in_flight
             ? "the idempotent producer allows at most 5 requests in flight"
             : "before Kafka 1.0, the idempotent producer allows only 1 request in flight";
}

void check_consumer_request_timeout(Context& context, const UserSettings& user, const ConsumerConfig& config,
                                    const Place& place) {
  const bool too_short = config.client.request_timeout <= std::max(config.session_timeout, config.fetch_max_wait);
  if (!too_short || config.client.is_librdkafka() || context.release >= Release{2, 0}) return;
  context.error(user.place("request.timeout.ms", user.place("session.timeout.ms", place)),
                "before Kafka 2.0, request.timeout.ms must be above session.timeout.ms and fetch.max.wait.ms: the "
                "client refuses to start");
}

void check_changed_settings(Context& context, const Scenario& scenario) {
  if (context.changed_settings.empty()) return;
  std::vector<const Entry*> entries;
  for (const Entry& entry : scenario.timeline)
    if (context.changed_settings.contains({entry.place.line, entry.place.column})) entries.push_back(&entry);
  // The entries are sorted by time only if all have a fixed time. Otherwise the order of the file is used.
  if (std::ranges::all_of(entries, [](const Entry* entry) { return entry->when.kind == When::Kind::at; }))
    stable_order(entries, [](const Entry* a, const Entry* b) { return a->when.at.low < b->when.at.low; });
  SettingChanges changes{context, scenario};
  for (const Entry* entry : entries) {
    std::set<std::string> seen;
    changes.change(entry->targets, context.changed_settings.at({entry->place.line, entry->place.column}), seen);
  }
}

}  // namespace kafkasim::sim
