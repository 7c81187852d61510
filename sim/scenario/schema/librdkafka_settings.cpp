#include "sim/scenario/schema/librdkafka_settings.hpp"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <utility>

#include "sim/common/util/strings.hpp"
#include "sim/scenario/literals/java_double.hpp"
#include "sim/scenario/literals/number_parser.hpp"

namespace kafkasim::sim {
namespace {

enum class Users : std::uint8_t { both, producer, consumer };

bool includes(Users users, Section role) {
  return users == Users::both || (users == Users::producer) == (role == Section::producer);
}

struct LibrdkafkaProperty {
  Users users;
  std::string_view name;
  SettingType type;
  std::string_view fallback, valid;
};

constexpr LibrdkafkaProperty kProperties[] = {
#include "sim/scenario/schema/librdkafka_settings.inc"
};

// Each alias with the name that kafkasim uses.
constexpr std::pair<std::string_view, std::string_view> kSettingAliases[] = {
    {"max.in.flight", "max.in.flight.requests.per.connection"},
    {"queue.buffering.max.ms", "linger.ms"},
    {"message.send.max.retries", "retries"},
    {"request.required.acks", "acks"},
    {"compression.codec", "compression.type"},
    {"delivery.timeout.ms", "message.timeout.ms"},
    {"fetch.message.max.bytes", "max.partition.fetch.bytes"},
};

enum class Shares : bool { nothing, member };

struct ModelledProperty {
  Users users;
  std::string_view name, java;
  Shares shares;
  std::string_view doc;
};

constexpr ModelledProperty kModelledProperties[] = {
#include "sim/scenario/schema/librdkafka_bindings.inc"
};

// Java's settings whose equivalent is not modelled, or is the equivalent of several.
constexpr std::pair<std::string_view, std::string_view> kOtherEquivalents[] = {
    {"partitioner.ignore.keys", "partitioner"},
    {"receive.buffer.bytes", "socket.receive.buffer.bytes"},
    {"socket.connection.setup.timeout.max.ms", "socket.connection.setup.timeout.ms"},
};

// In the order of Partitioner.
constexpr std::string_view kPartitioners[] = {"consistent_random", "consistent", "murmur2_random", "murmur2",
                                              "fnv1a_random",      "fnv1a",      "random"};

// The settings that have a bit in ClientConfig::written.
constexpr std::string_view kDependentSettings[] = {"enable.idempotence",
                                                   "socket.timeout.ms",
                                                   "max.in.flight.requests.per.connection",
                                                   "sticky.partitioning.linger.ms",
                                                   "linger.ms",
                                                   "message.timeout.ms",
                                                   "fetch.max.bytes"};

std::uint32_t written_bit(std::string_view name) {
  const auto* found = std::ranges::find(kDependentSettings, name);
  return found == std::end(kDependentSettings) ? 0 : 1U << (found - std::begin(kDependentSettings));
}

const ModelledProperty* find_modelled(Section role, std::string_view name) {
  for (const ModelledProperty& property : kModelledProperties)
    if (includes(property.users, role) && property.name == canonical_name(name)) return &property;
  return nullptr;
}

// The value of a setting that check_setting() has accepted.
class SettingValue {
 public:
  SettingValue(Section role, std::string_view name, std::string_view text)
      : name_{name},
        text_{text},
        number_{setting_number(*find_setting(section_of(role, ClientKind::librdkafka), name), text)} {}

  std::optional<std::int64_t> number() const { return number_; }
  void store(std::string_view name, bool& member) const {
    if (name == name_) member = lower_case(text_) == "true";
  }
  void store(std::string_view name, std::int32_t& member) const {
    if (name == name_) member = static_cast<std::int32_t>(number_.value_or(0));
  }
  void store(std::string_view name, Duration& member) const {
    if (name == name_) member = std::chrono::milliseconds{number_.value_or(0)};
  }

 private:
  std::string_view name_, text_;
  std::optional<std::int64_t> number_;
};

// Calls visit(name, member) for the settings with a member of their own.
template <class Config, class Visit>
void each_producer_member(Config& config, Visit&& visit) {
  visit("request.timeout.ms", config.ack_timeout);
  visit("queue.buffering.max.messages", config.queue_max_messages);
  visit("queue.buffering.max.kbytes", config.queue_max_kbytes);
  visit("queue.buffering.backpressure.threshold", config.backpressure_threshold);
  visit("batch.num.messages", config.batch_num_messages);
  visit("sticky.partitioning.linger.ms", config.sticky_linger);
  visit("topic.metadata.propagation.max.ms", config.metadata_propagation_max);
  visit("enable.gapless.guarantee", config.gapless_guarantee);
}

template <class Config, class Visit>
void each_consumer_member(Config& config, Visit&& visit) {
  visit("message.max.bytes", config.message_max_bytes);
  visit("enable.auto.offset.store", config.enable_auto_offset_store);
  visit("queued.min.messages", config.queued_min_messages);
  visit("queued.max.messages.kbytes", config.queued_max_messages_kbytes);
  visit("fetch.queue.backoff.ms", config.fetch_queue_backoff);
  visit("fetch.error.backoff.ms", config.fetch_error_backoff);
}

std::string member_text(bool value) { return value ? "true" : "false"; }
std::string member_text(std::int32_t value) { return std::to_string(value); }
std::string member_text(Duration value) { return std::to_string(value / 1ms); }

// librdkafka writes 0 for these settings where kafkasim's values of Java's have -1.
bool zero_is_unlimited(std::string_view name) {
  return name == "connections.max.idle.ms" || name == "socket.send.buffer.bytes" || name == "message.timeout.ms";
}

// Stores a setting in the member of its Java equivalent.
template <class Config>
std::string apply_shared(Config& config, const ModelledProperty& property, const SettingValue& value,
                         std::string_view text) {
  ClientConfig& client = config.client;
  client.written |= written_bit(property.name);
  if (property.shares == Shares::nothing) return {};
  const bool unlimited = zero_is_unlimited(property.name) && value.number() == 0;
  std::string problem = apply_java_setting(config, property.java, unlimited ? "-1" : text);
  if (client.metadata_max_age <= Duration{}) client.metadata_max_age = kNever.time_since_epoch();
  client.socket_connection_setup_timeout_max = client.socket_connection_setup_timeout;
  return problem;
}

SettingValues renamed(Section role, const SettingValues& java_values) {
  SettingValues values;
  for (const auto& [java, value] : java_values) {
    if (find_setting(role, java) == nullptr) values.emplace_back(java, value);  // a setting of the group
    for (const ModelledProperty& property : kModelledProperties)
      if (includes(property.users, role) && property.java == java && property.shares == Shares::member)
        values.emplace_back(property.name, value == "-1" && zero_is_unlimited(property.name) ? "0" : value);
  }
  return values;
}

std::string check_assignors(std::string_view text) {
  for (const std::string_view item : split_at(text, ",")) {
    const std::string_view name = trimmed(item);
    if (name != "range" && name != "roundrobin" && name != "cooperative-sticky")
      return "librdkafka has no assignor '" + std::string{name} +
             "'; its assignors are range, roundrobin and cooperative-sticky";
  }
  return {};
}

std::string_view java_offset_reset(const std::string& word) {
  if (word == "error") return "none";
  return word == "smallest" || word == "earliest" || word == "beginning" ? "earliest" : "latest";
}

std::vector<SettingConflict> client_conflicts(const ClientConfig& config) {
  if (config.reconnect_backoff_max >= config.reconnect_backoff) return {};
  return {{{"reconnect.backoff.max.ms", "reconnect.backoff.ms"},
           "reconnect.backoff.max.ms must be at least reconnect.backoff.ms"}};
}

bool is_written(const ClientConfig& config, std::string_view name) { return (config.written & written_bit(name)) != 0; }

void finalize_transactions(ProducerConfig& config, std::vector<SettingConflict>& conflicts) {
  ClientConfig& client = config.client;
  if (!config.enable_idempotence && is_written(client, "enable.idempotence"))
    conflicts.push_back({{"enable.idempotence"}, "a transactional.id needs enable.idempotence: true"});
  config.enable_idempotence = true;
  if (!is_written(client, "socket.timeout.ms")) client.request_timeout = config.transaction_timeout - 100ms;
  if (client.request_timeout > config.transaction_timeout + 100ms)
    conflicts.push_back({{"socket.timeout.ms", "transaction.timeout.ms"},
                         "socket.timeout.ms must not be above transaction.timeout.ms + 100"});
  if (!is_written(client, "message.timeout.ms")) config.delivery_timeout = config.transaction_timeout;
  if (config.delivery_timeout > config.transaction_timeout && config.delivery_timeout != kNever.time_since_epoch())
    conflicts.push_back({{"message.timeout.ms", "transaction.timeout.ms"},
                         "message.timeout.ms must not be above transaction.timeout.ms"});
}

void check_idempotence(const ProducerConfig& config, std::vector<SettingConflict>& conflicts) {
  const auto require = [&](bool holds, std::string_view name, std::string_view value) {
    if (!holds)
      conflicts.push_back({{name, "enable.idempotence", "transactional.id"},
                           "the idempotent producer needs " + std::string{name} + std::string{value}});
  };
  require(config.acks == Acks::all, "acks", ": all");
  require(config.retries > 0, "retries", " above 0");
  require(config.max_in_flight <= 5, "max.in.flight.requests.per.connection", " of at most 5");
  require(config.librdkafka.backpressure_threshold == 1, "queue.buffering.backpressure.threshold", ": 1");
}

}  // namespace

std::span<const KafkaSetting> librdkafka_settings() {
  static const std::vector<KafkaSetting> kAll = [] {
    std::vector<KafkaSetting> settings;
    for (const Section role : {Section::producer, Section::consumer})
      for (const LibrdkafkaProperty& property : kProperties)
        if (includes(property.users, role))
          settings.push_back({section_of(role, ClientKind::librdkafka), property.name, property.type, property.fallback,
                              property.valid});
    return settings;
  }();
  return kAll;
}

Section section_of(Section role, ClientKind kind) {
  if (kind == ClientKind::java) return role;
  return role == Section::producer ? Section::librdkafka_producer : Section::librdkafka_consumer;
}

bool is_librdkafka(Section section) { return role_of(section) != section; }

Section role_of(Section section) {
  if (section == Section::librdkafka_producer) return Section::producer;
  return section == Section::librdkafka_consumer ? Section::consumer : section;
}

std::string_view canonical_name(std::string_view librdkafka_setting) {
  for (const auto& [alias, name] : kSettingAliases)
    if (alias == librdkafka_setting) return name;
  return librdkafka_setting;
}

bool has_derived_default(std::string_view librdkafka_setting) {
  const std::string_view name = canonical_name(librdkafka_setting);
  return written_bit(name) != 0 && name != "enable.idempotence" && name != "linger.ms";
}

std::string_view librdkafka_equivalent(Section role, std::string_view java_setting) {
  for (const ModelledProperty& property : kModelledProperties)
    if (includes(property.users, role) && property.java == java_setting) return property.name;
  for (const auto& [java, name] : kOtherEquivalents)
    if (java == java_setting) return name;
  return {};
}

std::string_view java_equivalent(Section role, std::string_view librdkafka_setting) {
  if (const ModelledProperty* property = find_modelled(role, librdkafka_setting)) return property->java;
  for (const auto& [java, name] : kOtherEquivalents)
    if (name == librdkafka_setting) return java;
  return {};
}

bool has_same_value_in_librdkafka(Section role, std::string_view java_setting) {
  const ModelledProperty* property = find_modelled(role, librdkafka_equivalent(role, java_setting));
  return property != nullptr && property->shares == Shares::member && property->java == java_setting;
}

std::string_view librdkafka_setting_doc(Section role, std::string_view name) {
  const ModelledProperty* property = find_modelled(role, name);
  if (property == nullptr) return {};
  return property->doc.empty() ? setting_doc(role, property->java) : property->doc;
}

std::string apply_librdkafka_setting(ProducerConfig& config, std::string_view name, std::string_view text) {
  const ModelledProperty* property = find_modelled(Section::producer, name);
  if (property == nullptr) return {};
  name = property->name;
  if (name == "acks" && text != "all" && text != "-1" && text != "0" && text != "1")
    return "'acks' must be all, -1, 0 or 1: brokers reject other values with INVALID_REQUIRED_ACKS";
  const SettingValue value{Section::producer, name, text};
  std::string problem = apply_shared(config, *property, value, text);
  each_producer_member(config.librdkafka, [&](std::string_view own, auto& member) { value.store(own, member); });
  if (name == "message.timeout.ms" && value.number() == 0) config.delivery_timeout = kNever.time_since_epoch();
  if (name == "linger.ms" && !value.number())  // a fraction of a millisecond
    config.linger = std::chrono::microseconds{std::llround(read_java_double(text).value_or(0) * 1000)};
  for (std::size_t i = 0; name == "partitioner" && i < std::size(kPartitioners); ++i)
    if (text == kPartitioners[i]) config.librdkafka.partitioner = static_cast<Partitioner>(i);
  return problem;
}

std::string apply_librdkafka_setting(ConsumerConfig& config, std::string_view name, std::string_view text) {
  if (find_setting(Section::group, name) != nullptr) return apply_java_setting(config, name, text);
  const ModelledProperty* property = find_modelled(Section::consumer, name);
  if (property == nullptr) return {};
  name = property->name;
  if (name == "partition.assignment.strategy")
    if (std::string problem = check_assignors(text); !problem.empty()) return problem;
  const SettingValue value{Section::consumer, name, text};
  each_consumer_member(config.librdkafka, [&](std::string_view own, auto& member) { value.store(own, member); });
  const std::string word = lower_case(text);
  if (name == "auto.offset.reset") text = java_offset_reset(word);
  if (name == "isolation.level") text = word;
  return apply_shared(config, *property, value, text);
}

SettingValues librdkafka_setting_values(const ProducerConfig& config) {
  SettingValues values = renamed(Section::producer, java_setting_values(config));
  values.emplace_back("partitioner", kPartitioners[static_cast<std::size_t>(config.librdkafka.partitioner)]);
  each_producer_member(config.librdkafka,
                       [&](std::string_view name, auto member) { values.emplace_back(name, member_text(member)); });
  return values;
}

SettingValues librdkafka_setting_values(const ConsumerConfig& config) {
  SettingValues values = renamed(Section::consumer, java_setting_values(config));
  for (auto& [name, value] : values)
    if (name == "auto.offset.reset" && value == "none") value = "error";
  each_consumer_member(config.librdkafka,
                       [&](std::string_view name, auto member) { values.emplace_back(name, member_text(member)); });
  return values;
}

std::vector<SettingConflict> finalize_librdkafka(ProducerConfig& config) {
  std::vector<SettingConflict> conflicts = client_conflicts(config.client);
  const ProducerConfig defaults = default_producer_config(ClientKind::librdkafka);
  if (config.transactional_id.known()) finalize_transactions(config, conflicts);
  if (!is_written(config.client, "max.in.flight.requests.per.connection"))
    config.max_in_flight = config.enable_idempotence ? 5 : defaults.max_in_flight;
  if (config.enable_idempotence)
    check_idempotence(config, conflicts);
  else if (config.librdkafka.gapless_guarantee)
    conflicts.push_back({{"enable.gapless.guarantee", "enable.idempotence"},
                         "enable.gapless.guarantee needs enable.idempotence: true"});
  const bool linger_written = is_written(config.client, "linger.ms");
  if (!linger_written) config.linger = defaults.linger;
  if (!is_written(config.client, "sticky.partitioning.linger.ms"))
    config.librdkafka.sticky_linger = std::min<Duration>(2 * config.linger / 1ms * 1ms, 900s);
  if (config.delivery_timeout <= config.linger && linger_written)
    conflicts.push_back({{"message.timeout.ms", "linger.ms"}, "message.timeout.ms must be above linger.ms"});
  else if (config.delivery_timeout <= config.linger)
    config.linger = config.delivery_timeout - 100us;
  return conflicts;
}

std::vector<SettingConflict> finalize_librdkafka(ConsumerConfig& config) {
  std::vector<SettingConflict> conflicts = client_conflicts(config.client);
  const LibrdkafkaConsumerConfig& own = config.librdkafka;
  if (!is_written(config.client, "fetch.max.bytes"))
    config.fetch_max_bytes = std::max(std::min(ConsumerConfig{}.fetch_max_bytes, own.queued_max_messages_kbytes * 1024),
                                      own.message_max_bytes);
  if (config.fetch_max_bytes < own.message_max_bytes)
    conflicts.push_back(
        {{"fetch.max.bytes", "message.max.bytes"}, "fetch.max.bytes must be at least message.max.bytes"});
  if (config.group_protocol != GroupProtocol::classic) return conflicts;
  if (config.max_poll_interval < config.session_timeout)
    conflicts.push_back(
        {{"max.poll.interval.ms", "session.timeout.ms"}, "max.poll.interval.ms must be at least session.timeout.ms"});
  const std::vector<std::string>& assignors = config.partition_assignment_strategy;
  const auto cooperative = std::ranges::count(assignors, "cooperative-sticky");
  if (cooperative > 0 && cooperative < std::ssize(assignors))
    conflicts.push_back({{"partition.assignment.strategy"},
                         "partition.assignment.strategy cannot mix cooperative-sticky with eager assignors"});
  return conflicts;
}

}  // namespace kafkasim::sim
