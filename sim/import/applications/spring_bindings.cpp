// Imports the bindings of Spring Cloud Stream's Kafka binder. Each binding is one client.
#include "sim/common/util/strings.hpp"
#include "sim/import/applications/clients.hpp"
#include "sim/import/applications/spring_listeners.hpp"

namespace kafkasim::sim {
namespace {

constexpr const char* kBinder = "spring.cloud.stream.kafka.binder.";

struct StreamBinding {
  std::string name;  // normalized
  AppProperties& properties;
  ImportedConfig& imported;

  // A property of all binders.
  AppProperty* common(const std::string& key) const {
    AppProperty* own = properties.find("spring.cloud.stream.bindings." + name + "." + key);
    return own != nullptr ? own : properties.find("spring.cloud.stream.default." + key);
  }

  // A property of the Kafka binder.
  AppProperty* extended(const std::string& key) const {
    AppProperty* own = properties.find("spring.cloud.stream.kafka.bindings." + name + "." + key);
    return own != nullptr ? own : properties.find("spring.cloud.stream.kafka.default." + key);
  }

  bool has(const std::string& side) const {
    return !properties.below("spring.cloud.stream.bindings." + name + "." + side).empty() ||
           !properties.below("spring.cloud.stream.kafka.bindings." + name + "." + side).empty();
  }

  // Functions have bindings such as process-in-0. The direction of other bindings follows from their properties.
  bool is_named(const std::string& direction) const {
    return name.substr(0, name.find_last_not_of("0123456789") + 1).ends_with(direction) ||
           name.contains(direction + "put");
  }

  AppProperty* binder_name() const {
    AppProperty* own = common("binder");
    return own != nullptr ? own : properties.find("spring.cloud.stream.defaultbinder");
  }

  std::string bootstrap() const {
    const std::string environment =
        "spring.cloud.stream.binders." + letters_of(properties.take_text(binder_name(), imported)) + ".environment.";
    const std::string brokers = std::string{kBinder} + "brokers";
    for (const std::string& path : {environment + brokers, brokers, environment + "spring.kafka.bootstrapservers"})
      if (const AppProperty* servers = properties.find(path)) return properties.expand(servers->value).value_or("");
    return "";
  }

  bool uses_kafka() const {
    AppProperty* binder = binder_name();
    if (binder == nullptr) return properties.mentions_kafka() && !has_streams_binder();
    const std::string chosen = letters_of(properties.take_text(binder, imported));
    AppProperty* type = properties.find("spring.cloud.stream.binders." + chosen + ".type");
    return (type != nullptr ? properties.take_text(type, imported) : chosen) == "kafka";
  }

  bool has_streams_binder() const {
    return !properties.below("spring.cloud.stream.kafka.streams.").empty() && properties.below(kBinder).empty();
  }

  // The binder then invents a group id at each start.
  bool is_anonymous() const {
    const AppProperty* group = common("group");
    return group == nullptr || properties.expand(group->value) == "";
  }

  void configure(ClientDraft& draft) const {
    const std::string side{section_name(draft.section())};
    draft.set_below(std::string{kBinder} + "configuration.", true);
    draft.set_below(kBinder + side + "properties.", false);
    if (draft.section() == Section::consumer && is_anonymous())
      draft.ignore("group.id", "the binder ignores it; a binding needs its own `group`");
    draft.set_below("spring.cloud.stream.kafka.default." + side + ".configuration.", false);
    draft.set_below("spring.cloud.stream.kafka.bindings." + name + "." + side + ".configuration.", false);
  }

  std::vector<std::string> topics() const { return list_items(properties.take_text(common("destination"), imported)); }

  ImportedClient producer(ClientDraft draft) const {
    configure(draft);
    const auto fall_back = [&](const char* setting, AppProperty* property) {
      if (draft.source(setting) == nullptr)
        draft.set(setting, property, true);
      else if (property != nullptr)
        omit_property(*property, "overridden by " + draft.source(setting)->written, imported, OmissionKind::unused);
    };
    fall_back("acks", properties.find(std::string{kBinder} + "requiredacks"));
    fall_back("batch.size", extended("producer.buffersize"));
    fall_back("linger.ms", extended("producer.batchtimeout"));
    fall_back("compression.type", extended("producer.compressiontype"));
    draft.set_default("acks", "1");
    draft.set_default("linger.ms", "0");
    ImportedClient client = draft.finish();
    client.name = name;
    client.topics = topics();
    client.cluster.bootstrap = bootstrap();
    return client;
  }

  void read_number(const std::string& key, int& number) const {
    constexpr int kLargest = 1'000'000;
    AppProperty* const property = common(key);
    if (property == nullptr) return;
    const auto text = properties.take(*property);
    if (!text) return omit_undetermined_property(*property, imported);
    if (const int parsed = parse_count(*text, kLargest); parsed > 0)
      number = parsed;
    else
      omit_property(*property, "not a number from 1 to 1,000,000", imported);
  }

  // Returns "" if the binding has none. Its properties stay unread, and so are listed, if the name is not certain.
  std::string dead_letter_topic(const ImportedClient& client) const {
    AppProperty* const own_name = extended("consumer.dlqname");
    if (is_anonymous() || client.topics.empty() || (own_name == nullptr && client.topics.size() > 1))
      return "";
    if (letters_of(properties.take_text(extended("consumer.enabledlq"), imported)) != "true") return "";
    const std::string topic = properties.take_text(own_name, imported);
    return topic.empty() ? "error." + client.topics.front() + "." + client.name : topic;
  }

  BindingRetries retries(const ImportedClient& client) const {
    BindingRetries found;
    read_number("consumer.maxattempts", found.attempts);
    read_number("consumer.backoffinitialinterval", found.first_backoff_ms);
    read_number("consumer.backoffmaxinterval", found.longest_backoff_ms);
    found.takes_batches = letters_of(properties.take_text(common("consumer.batchmode"), imported)) == "true";
    found.dead_letter_topic = dead_letter_topic(client);
    return found;
  }

  ImportedClient consumer(ClientDraft draft) const {
    configure(draft);
    if (!is_anonymous() || draft.source("group.id") == nullptr) draft.set("group.id", common("group"));
    draft.set("auto.offset.reset", extended("consumer.startoffset"), true);
    draft.set_default("auto.offset.reset", is_anonymous() ? "latest" : "earliest");
    ImportedClient client = draft.finish();
    if (setting_of(client, "enable.auto.commit") == "true") client.config.try_emplace("auto.commit.interval.ms", "100");
    if (client.name.empty() && is_anonymous()) client.keys["group"] = "random";
    if (client.name.empty()) client.name = name;
    client.topics = topics();
    client.cluster.bootstrap = bootstrap();
    client.instances = take_concurrency(common("consumer.concurrency"), properties, imported);
    const BindingRetries handling = retries(client);
    apply_container(client, extended("consumer.ackmode"), handling.takes_batches, properties, imported);
    add_binding_retries(client, handling, imported);
    client.dead_letter_topic = handling.dead_letter_topic;
    return client;
  }
};

}  // namespace

void read_bindings(const ClientDraft& producer, const ClientDraft& consumer, AppProperties& properties,
                   AppClients& clients, ImportedConfig& imported) {
  constexpr std::size_t kMaxBindings = 100;  // the properties of further bindings are listed
  std::set<std::string> names;
  for (const char* prefix : {"spring.cloud.stream.bindings.", "spring.cloud.stream.kafka.bindings."})
    for (const auto& [key, property] : properties.below(prefix))
      if (names.size() < kMaxBindings) names.insert(key.substr(0, key.find('.')));
  for (const std::string& name : names) {
    const StreamBinding binding{name, properties, imported};
    if (!binding.uses_kafka()) continue;
    if (binding.is_named("out") || (binding.has("producer.") && !binding.is_named("in")))
      clients.producers[name] = binding.producer(producer);
    else if (binding.is_named("in") || binding.has("consumer.") || binding.has("group"))
      clients.consumers[name] = binding.consumer(consumer);
  }
}

}  // namespace kafkasim::sim
