#include "sim/scenario/sections/client_library.hpp"

#include <algorithm>
#include <cctype>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/scenario/schema/librdkafka_settings.hpp"
#include "sim/scenario/schema/option_table.hpp"
#include "sim/scenario/schema/share_settings.hpp"

namespace kafkasim::sim {
namespace {

void report_conflicts(Context& context, const UserSettings& user, const Place& place,
                      const std::vector<SettingConflict>& conflicts) {
  for (const SettingConflict& conflict : conflicts) {
    const auto written =
        std::ranges::find_if(conflict.names, [&user](std::string_view name) { return user.has(name); });
    // A conflict among inherited settings has been reported where they were written.
    if (written != conflict.names.end())
      context.error(user.place(*written, place), conflict.text + ": librdkafka refuses to create the client");
  }
}

std::string advice_for_librdkafka(Section role, std::string_view java_setting) {
  if (java_setting == "max.block.ms") return "; its produce() never blocks: see the key 'on.queue.full'";
  const std::string_view equivalent = librdkafka_equivalent(role, java_setting);
  return equivalent.empty() ? ", and librdkafka has no equivalent"
                            : "; librdkafka's equivalent is " + in_quotes(equivalent);
}

std::string advice_for_java(const Context& context, std::string_view equivalent) {
  if (!context.of_share_consumer)
    return "; write 'client: librdkafka'" +
           (equivalent.empty() ? "" : ", or Java's equivalent " + in_quotes(equivalent));
  const bool usable = !equivalent.empty() && !is_refused_by_share_consumers(equivalent);
  return ", and a share group has Java clients; " + (usable ? "write " + in_quotes(equivalent) : "remove it");
}

// The libraries that have no model, and how their defaults differ from those of the Java clients.
constexpr std::pair<std::string_view, std::string_view> kOtherLibraries[] = {
    {"kafkajs",
     "enable.idempotence: false, linger.ms: 0 and retries: 5 for a producer. A consumer needs 'heartbeats: "
     "between_records', 'commit: sync', session.timeout.ms: 30000, max.poll.interval.ms: 60000 (its rebalanceTimeout), "
     "isolation.level: read_committed and the RoundRobinAssignor. Unlike the model, KafkaJS still sends heartbeats "
     "during a slow handler if a broker has no records for the member. "
     "Its producer also uses a retry for a refused connection, so it fails a send after about 9 s without a leader"},
    {"sarama",
     "'on.refused: use_retry', acks: 1, enable.idempotence: false, linger.ms: 0, retries: 3 and "
     "max.in.flight.requests.per.connection: 1 for a producer, and 'partition: round_robin' for records without keys. "
     "A consumer needs session.timeout.ms: 10000 and auto.commit.interval.ms: 1000. Unlike the model, sarama has no "
     "delivery.timeout.ms and no max.poll.interval.ms, and hashes keys with FNV-1a"},
    {"kafka-python",
     "acks: 1, enable.idempotence: false, linger.ms: 0 and retries: 0 for a producer of version 2.0, and "
     "session.timeout.ms: 10000 for its consumer. Version 3 is closer to Java's defaults"},
    {"aiokafka",
     "acks: 1, enable.idempotence: false and linger.ms: 0 for a producer, and session.timeout.ms: 10000 and the "
     "RoundRobinAssignor for a consumer. If its handler blocks the event loop, also set 'heartbeats: between_records'. "
     "Unlike the model, aiokafka then sends a heartbeat only if the application awaits something between two records"},
    {"franz-go",
     "the CooperativeStickyAssignor and auto.offset.reset: earliest for a consumer. franz-go has no "
     "max.poll.interval.ms, and retries records without a time limit"},
    {"kafka-go",
     "acks: 0, enable.idempotence: false and linger.ms: 1000 for a producer. A consumer needs session.timeout.ms: "
     "30000, auto.offset.reset: earliest and 'commit: before' for ReadMessage. kafka-go has no max.poll.interval.ms "
     "and no transactions"}};

// Returns "" for a library that has a model, and for an unknown word.
std::string advice_for_library(std::string word) {
  for (char& letter : word)
    letter = letter == '_' ? '-' : static_cast<char>(std::tolower(static_cast<unsigned char>(letter)));
  if (word.starts_with("confluent") || word == "node-rdkafka" || word == "rdkafka" || word == "kcat")
    return " is built on librdkafka; write 'client: librdkafka'";
  for (const auto& [library, differences] : kOtherLibraries)
    if (word == library)
      return " has no model. The nearest one is 'client: java'. For the defaults of this library, set " +
             std::string{differences} + ". `kafkasim test` runs the real library";
  return "";
}

}  // namespace

ClientKind read_client(Context& context, const SectionReader& section, const std::string& name) {
  const Node* given = section.text("client");
  if (given == nullptr) return ClientKind::java;
  if (const std::string advice = advice_for_library(given->text); !advice.empty()) {
    context.error(given->place, in_quotes(given->text) + advice);
    return ClientKind::java;
  }
  if (section.get<std::string>("client") != "librdkafka") return ClientKind::java;
  context.librdkafka_clients.insert(name);
  return ClientKind::librdkafka;
}

bool report_foreign_setting(Context& context, const Field& field, Section section) {
  const Section role = role_of(section);
  if (role != Section::producer && role != Section::consumer) return false;
  const std::string name = in_quotes(field.key);
  if (!is_librdkafka(section)) {
    if (find_setting(section_of(role, ClientKind::librdkafka), field.key) == nullptr) return false;
    const std::string_view equivalent = java_equivalent(role, field.key);
    if (equivalent.empty() && other_section(section, field.key)) return false;  // more likely in the wrong section
    const std::string text = name + " is a setting of librdkafka" + advice_for_java(context, equivalent);
    // Java ignores unknown names in a properties file. Its values are quoted, or omitted in a saved scenario.
    if (field.value.quoted || field.value.kind == Node::Kind::nothing)
      context.warning(field.place, text + "; the Java client ignores it");
    else
      context.error(field.place, text);
    return true;
  }
  const Section other_role = role == Section::producer ? Section::consumer : Section::producer;
  const bool of_java = find_setting(role, field.key) != nullptr;
  if (find_setting(section_of(other_role, ClientKind::librdkafka), field.key) != nullptr) {
    context.warning(field.place, fmt::format("{} is a {} setting in librdkafka, so this {} ignores it{}", name,
                                             section_name(other_role), section_name(role),
                                             of_java ? advice_for_librdkafka(role, field.key) : ""));
    return true;
  }
  if (of_java)
    context.error(field.place, name + " is a setting of the Java client" + advice_for_librdkafka(role, field.key));
  return of_java;
}

void finish_librdkafka(Context& context, const UserSettings& user, const Place& place, ProducerConfig& config) {
  report_conflicts(context, user, place, finalize_librdkafka(config));
}

void finish_librdkafka(Context& context, const UserSettings& user, const Place& place, ConsumerConfig& config) {
  report_conflicts(context, user, place, finalize_librdkafka(config));
  if (config.group_protocol == GroupProtocol::consumer && user.has("group.protocol.type"))
    context.error(
        user.place("group.protocol.type", place),
        "'group.protocol.type' cannot be set with group.protocol: consumer: librdkafka refuses to create the client");
}

void check_refusals(Context& context, const UserSettings& user, const ProducerConfig& config) {
  if (!config.refusals_use_retries) return;
  for (const std::string_view name : {"retry.backoff.max.ms", "reconnect.backoff.ms", "reconnect.backoff.max.ms"})
    if (user.has(name))
      context.error(user.place(name, {}),
                    "with 'on.refused: use_retry', retry.backoff.ms is the only backoff; remove " + in_quotes(name));
  if (user.has("metadata.recovery.strategy"))
    context.error(user.place("metadata.recovery.strategy", {}),
                  "with 'on.refused: use_retry', the producer keeps its metadata; remove 'metadata.recovery.strategy'");
  if (user.has("transactional.id"))
    context.error(user.place("transactional.id", {}),
                  not_modelled("'on.refused: use_retry' for a transactional producer") + "; remove one of the two");
}

void check_heartbeats(Context& context, const UserSettings& user, const ConsumerConfig& config) {
  if (!config.heartbeats_between_records) return;
  const auto reject = [&](std::string_view name, const std::string& what, std::string_view value) {
    if (user.has(name))  // an inherited setting has been reported where it was written
      context.error(user.place(name, {}), not_modelled("'heartbeats: between_records' with " + what) + "; write " +
                                              std::string{name} + ": " + std::string{value});
  };
  const std::vector<std::string>& assignors = config.partition_assignment_strategy;
  if (config.group_protocol == GroupProtocol::consumer)
    reject("group.protocol", "the consumer protocol", "classic");
  else if (std::ranges::count(assignors, "cooperative-sticky") == std::ssize(assignors))
    reject("partition.assignment.strategy", "cooperative rebalancing", "roundrobin");
}

}  // namespace kafkasim::sim
