#include <algorithm>

#include "sim/common/util/strings.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/schema/releases.hpp"
#include "sim/scenario/sections/check_limits.hpp"
#include "sim/scenario/sections/client_library.hpp"
#include "sim/scenario/sections/config_rules.hpp"
#include "sim/scenario/sections/operations/read_compression.hpp"
#include "sim/scenario/sections/operations/read_registry.hpp"
#include "sim/scenario/sections/read_racks.hpp"
#include "sim/scenario/sections/section_readers.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"

namespace kafkasim::sim {

std::vector<int> read_bootstrap(Context& context, const SectionReader& section) {
  std::vector<int> brokers;
  for (const Node* item : section.items("bootstrap")) {
    const auto target = read_target(context, *item);
    if (!target) continue;
    if (target->kind == TargetKind::all_brokers)
      for (int id = context.first_broker; id <= context.last_broker(); ++id) brokers.push_back(id);
    else if (target->kind == TargetKind::broker)
      brokers.push_back(target->number);
    else
      context.error(item->place, "'bootstrap' must name brokers, such as [broker 2]");
  }
  return brokers;
}

std::optional<DurationRange> read_start(Context& context, const SectionReader& section, bool& manual) {
  const Node* node = section.text("start");
  if (node == nullptr) return std::nullopt;
  manual = node->text == "manual";
  if (manual) return std::nullopt;
  const auto value = read_draw(node->text);
  if (value) return *value;
  context.error(node->place, value.error() + "; write manual to start the client from the timeline");
  return std::nullopt;
}

namespace {

/// P-43: a producer that asks for idempotence or transactions gets the values that they need as its defaults. This
/// matters only in the releases whose defaults differ from those values.
void raise_defaults_for_idempotence(ProducerSpec& producer, const UserSettings& user) {
  ProducerConfig& config = producer.config;
  const bool on_by_default = producer_defaults(ClientKind::java, config.client.rules).enable_idempotence;
  if (!user.has("enable.idempotence") && config.transactional_id.known()) config.enable_idempotence = true;
  if (user.has("enable.idempotence") || !on_by_default) producer.idempotence = config.enable_idempotence;
  if (!config.enable_idempotence) return;
  if (!user.has("acks")) config.acks = Acks::all;
  if (!user.has("retries")) config.retries = ProducerConfig{}.retries;
  if (!user.has("max.in.flight.requests.per.connection"))
    config.max_in_flight = most_in_flight_with_idempotence(config);
}

/// P-43: which combinations switch idempotence off, and which are errors.
void settle_idempotence(Context& context, ProducerConfig& config, const UserSettings& user, const Place& place) {
  if (!config.enable_idempotence) return;
  const bool wanted = user.has("enable.idempotence");
  const std::string because = "; with enable.idempotence: true the client refuses to start";
  if (config.acks != Acks::all) {
    if (wanted) context.error(user.place("acks", place), "the idempotent producer needs acks: all" + because);
    config.enable_idempotence = false;
  }
  if (config.retries == 0) {
    if (wanted) context.error(user.place("retries", place), "the idempotent producer needs retries above 0" + because);
    config.enable_idempotence = false;
  }
  if (config.max_in_flight <= most_in_flight_with_idempotence(config)) return;
  if (wanted || config.client.rules.in_flight_limit_is_an_error)
    context.error(user.place("max.in.flight.requests.per.connection", place),
                  in_flight_problem(config) + "; set enable.idempotence: false for more");
  else
    config.enable_idempotence = false;
}

}  // namespace

void read_transaction_end(Context& context, const SectionReader& section, TransactionSpec& transaction) {
  const Node* node = section.text("every");
  if (node == nullptr) {
    if (!section.wrote("every")) section.error("every", section.shown() + " needs 'every': when a transaction ends");
    return;
  }
  const std::string_view text = trimmed(node->text);
  const std::size_t blank = text.find(' ');
  const std::string_view unit = blank == std::string_view::npos ? "" : trimmed(text.substr(blank));
  if (unit == "records" || unit == "record") {
    const auto count = read_integer(text.substr(0, blank));
    if (count && *count > 0) {
      transaction.records = *count;
      return;
    }
  } else if (const auto span = read_duration(text); span && *span > Duration{}) {
    transaction.span = *span;
    return;
  }
  context.error(node->place, "'every' must be a number of records or a duration, such as 100 records or 500ms");
}

namespace {

/// P-60: a setting without which there is no idempotence, where the user wrote it.
void refuse_transactions(Context& context, const ProducerConfig& config, const UserSettings& user, const Place& place) {
  std::string_view key = "enable.idempotence";
  std::string wanted = "enable.idempotence=true";
  if (user.has("acks") && config.acks != Acks::all)
    key = "acks", wanted = "acks=all";
  else if (user.has("retries") && config.retries == 0)
    key = "retries", wanted = "retries above 0";
  else if (config.max_in_flight > most_in_flight_with_idempotence(config))
    key = "max.in.flight.requests.per.connection",
    wanted = "max.in.flight.requests.per.connection up to " + std::to_string(most_in_flight_with_idempotence(config));
  context.error(user.place(key, place), "a transactional.id needs " + wanted + ": the client refuses to start");
}

/// P-60: what a transactional producer needs, and what its application's loop does.
void read_transaction(Context& context, const SectionReader& section, const UserSettings& user,
                      ProducerSpec& producer) {
  const Place place = user.place("transactional.id", section.place());
  const bool transactional = producer.config.transactional_id.known();
  if (transactional) {
    const Node* id = section.map("config")->find("transactional.id");
    producer.transactional_id = id == nullptr ? "" : id->text;
    if (producer.transactional_id.empty())
      context.error(place, "a transactional.id must not be empty: the client refuses to start");
    if (!producer.config.enable_idempotence) refuse_transactions(context, producer.config, user, place);
    context.transactional.insert(producer.name);
  }
  if (const Node* node = section.map("transaction")) {
    const SectionReader inner(context, *node, "producers/*/transaction", section.shown() + ".transaction");
    TransactionSpec transaction;
    read_transaction_end(context, inner, transaction);
    inner.read("abort", transaction.aborted);
    inner.read("hang", transaction.hung);
    producer.transaction = transaction;
    if (const Field* every = inner.field("every"); every != nullptr && transactional)
      warn_of_long_transactions(context, every->place, transaction.span, producer.config);
    if (!transactional)
      section.error("transaction", "'transaction' needs a transactional.id in the producer's 'config'");
  }
  if (!transactional) return;
  if (producer.rate.kind != RateSpec::Kind::none && !section.wrote("transaction"))
    section.error("rate",
                  "a transactional producer can send only inside transactions; add 'transaction', such as "
                  "{ every: 100 records }");
  if (producer.on_failure == OnSendFailure::resend)
    section.error("on.failure", not_modelled("'on.failure: resend' for a transactional producer"));
  if (producer.resend_after) section.error("resend.after", not_modelled("'resend.after' for a transactional producer"));
}

/// P-31: only defaults that clash are put right.
void settle_delivery_timeout(Context& context, ProducerConfig& config, const UserSettings& user, const Place& place) {
  const Duration sum = least_delivery_timeout(config);
  if (config.delivery_timeout >= sum) return;
  if (user.has("delivery.timeout.ms"))
    context.error(user.place("delivery.timeout.ms", place),
                  "delivery.timeout.ms must be at least linger.ms + request.timeout.ms = " +
                      std::to_string(sum / std::chrono::milliseconds{1}) + " ms: the client refuses to start");
  config.delivery_timeout = sum;
}

void read_topics_of(Context& context, const SectionReader& section, ProducerSpec& producer) {
  std::vector<const Node*> names;
  if (section.has("topic") && section.has("topics"))
    section.error("topics", "a producer cannot have both 'topic' and 'topics'");
  const std::string_view key = section.has("topic") ? "topic" : "topics";
  if (key == "topic") {
    const Node* one = section.text("topic");
    if (one != nullptr) names.push_back(one);
  } else if (names = section.items("topics"); names.empty() && !section.wrote("topics") && !section.wrote("topic")) {
    section.error("topic", section.shown() + " needs 'topic': the topic to send to");
  }
  for (const Node* name : names) {
    const bool known = context.topics.contains(name->text);
    if (!known && context.queues.contains(name->text))
      context.error(name->place, "'" + name->text + "' is not a topic; write queue: " + name->text);
    else
      use_topic(context, *name);
    producer.topics.push_back(name->text);
  }
}

void read_library(Context& context, const SectionReader& section, ProducerSpec& producer) {
  producer.config = producer_defaults(read_client(context, section, producer.name), context.rules);
  producer.config.refusals_use_retries = section.get<std::string>("on.refused") == "use_retry";
  if (producer.config.refusals_use_retries && producer.config.client.is_librdkafka())
    section.error("on.refused", not_modelled("'on.refused: use_retry' for librdkafka") + "; write 'client: java'");
  const auto reaction = section.get<std::string>("on.queue.full");
  if (!reaction) return;
  producer.config.librdkafka.waits_for_space = reaction == "wait";
  if (!producer.config.client.is_librdkafka())  // only a warning, so that variants can change the client
    context.no_effect(section.field("on.queue.full")->place,
                      "'on.queue.full' has no effect on the Java client, whose send() blocks for up to max.block.ms");
}

void check_partition(Context& context, const SectionReader& section, const ProducerSpec& producer) {
  if (producer.partition.kind != PartitionChoice::Kind::fixed) return;
  for (const std::string& topic : producer.topics) {
    const auto found = context.topics.find(topic);
    if (found != context.topics.end() && producer.partition.partition >= found->second)
      section.error("partition", "'" + topic + "' has no partition " + std::to_string(producer.partition.partition) +
                                     "; the last partition is " + std::to_string(found->second - 1));
  }
}

}  // namespace

void read_producer(Context& context, const SectionReader& section, ProducerSpec& producer) {
  read_topics_of(context, section, producer);
  section.read("rate", producer.rate);
  if (const auto failure = section.get<std::string>("on.failure"))
    producer.on_failure = failure == "resend" ? OnSendFailure::resend
                          : failure == "stop" ? OnSendFailure::stop
                                              : OnSendFailure::ignore;
  section.read("resend.after", producer.resend_after);
  section.read("burst", producer.burst);
  section.read("phase", producer.phase);
  section.read("count", producer.count);
  producer.start = read_start(context, section, producer.manual_start).value_or(producer.start);
  producer.has_start = producer.has_start || section.has("start");
  if (section.read("stop", producer.stop) && *producer.stop <= producer.start.high && !producer.manual_start)
    section.error("stop", section.shown() + " stops before it starts");
  section.read("value.size", producer.value_size);
  section.read("key.size", producer.key_size);
  section.read("key", producer.key);
  producer.schema = read_schema_version(context, section, 1);
  if (!read_partition_table(context, section, producer)) section.read("partition", producer.partition);
  check_partition(context, section, producer);
  section.read("timestamps", producer.timestamp_offset);
  read_library(context, section, producer);
  producer.bootstrap = read_bootstrap(context, section);
  const bool paced = producer.rate.kind == RateSpec::Kind::even || producer.rate.kind == RateSpec::Kind::poisson ||
                     producer.rate.kind == RateSpec::Kind::on_off || producer.rate.kind == RateSpec::Kind::steps;
  if (section.has("burst") && !paced)
    section.error("burst", "'burst' needs a 'rate' other than max or await, such as 200/s");
  const UserSettings user = read_config(context, section.map("config"), Section::producer, producer.config);
  read_record_contents(context, section, producer);
  if (producer.config.client.is_librdkafka()) {
    const bool has_key_size =
        producer.key.kind != KeySpec::Kind::none && producer.key_size.kind == DistributionSpec::Kind::constant;
    producer.config.librdkafka.key_and_header_bytes =
        producer.header_bytes +
        (has_key_size ? std::max<std::int64_t>(producer.key_size.first, std::ssize(producer.key.constant)) : 0);
    finish_librdkafka(context, user, section.place(), producer.config);
    return read_transaction(context, section, user, producer);
  }
  if (producer.partition.kind == PartitionChoice::Kind::table) producer.config.partitioner_adaptive = false;
  if (user.has("partitioner.class") && !section.has("partition"))
    producer.partition = {.kind = PartitionChoice::Kind::round_robin, .is_partitioner_class = true};
  if (user.has("reconnect.backoff.ms") && !user.has("reconnect.backoff.max.ms"))  // then the back-off does not grow
    producer.config.client.reconnect_backoff_max = producer.config.client.reconnect_backoff;
  check_refusals(context, user, producer.config);
  follow_rules(producer.config);
  raise_defaults_for_idempotence(producer, user);
  settle_idempotence(context, producer.config, user, section.place());
  read_transaction(context, section, user, producer);
  settle_delivery_timeout(context, producer.config, user, section.place());
}

void read_producers(Context& context, const Node* node, std::vector<ProducerSpec>& producers) {
  if (node == nullptr) return;
  for (const Field& field : node->fields) {
    if (uses_queue(field.value)) continue;
    declare_name(context, field.key, "producer", field.place);
    const SectionReader section(context, field.value, "producers/*", "producers." + field.key);
    ProducerSpec producer;
    producer.name = field.key;
    producer.place = field.place;
    const int instances = section.get<int>("instances").value_or(0);
    producer.principal = read_principal(section, field.key);
    read_producer(context, section, producer);
    const std::vector<std::string> racks = read_client_racks(context, section);
    producer.rack = only_rack(racks);
    count_producer_copies(context, producer, std::max(1, instances), field.place);
    context.producers[field.key] = instances;
    if (instances > 1 && !producer.transactional_id.empty())
      context.warning(section.field("instances")->value.place,
                      "all instances have the transactional.id " + in_quotes(producer.transactional_id) +
                          ", so each instance fences the others when it starts");
    for (int number = 1; number <= std::max(1, instances); ++number) {
      if (instances > 0) producer.name = field.key + "/" + std::to_string(number);
      producer.rack = rack_in_turn(racks, number);
      producers.push_back(producer);
    }
  }
}

}  // namespace kafkasim::sim
