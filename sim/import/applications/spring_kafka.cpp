// Imports the clients that Spring Boot configures from spring.kafka.*, with the behaviour of the listener container.
#include "sim/common/util/strings.hpp"
#include "sim/import/applications/clients.hpp"
#include "sim/import/applications/spring_listeners.hpp"
#include "sim/import/applications/spring_names.hpp"

namespace kafkasim::sim {
namespace {

// Later sources override earlier ones: spring.kafka.properties, Spring's own names, the client's `properties`.
ClientDraft boot_client(Section section, AppProperties& properties, ImportedConfig& imported) {
  const std::string prefix = "spring.kafka." + std::string{section_name(section)} + ".";
  ClientDraft draft{section, properties, imported};
  draft.set("security.protocol", properties.find("spring.kafka.security.protocol"));
  for (const auto& [name, property] : properties.below("spring.kafka.properties."))
    if (section == Section::consumer && name == "isolation.level")
      omit_property(*property, "Spring Boot overrides it with consumer.isolation-level, by default read_uncommitted",
                    imported);
    else if (find_visible_setting(kDefaultRelease, section, name) != nullptr)
      draft.set(name, property);
  for (const auto& [key, property] : properties.below(prefix)) {
    const std::string name{kafka_name(section, key)};
    if (!name.empty())
      draft.set(name, property, true);
    else if (key == "autostartup")
      omit_property(*property, "Spring has no such property; it has spring.kafka.listener.auto-startup", imported);
    else if (!key.starts_with("properties.") && !is_deployment_property(key))
      omit_property(*property, "Spring has no such property; Kafka settings belong under " + prefix + "properties",
                    imported);
  }
  draft.set_below(prefix + "properties.", false);
  return draft;
}

// Whether spring.kafka.properties has a setting that only this kind of client knows.
bool has_common_setting(Section section, AppProperties& properties) {
  const Section other = section == Section::producer ? Section::consumer : Section::producer;
  for (const auto& [name, property] : properties.below("spring.kafka.properties."))
    if (find_visible_setting(kDefaultRelease, section, name) != nullptr &&
        find_visible_setting(kDefaultRelease, other, name) == nullptr)
      return true;
  return false;
}

ImportedClient template_producer(const ClientDraft& draft, AppProperties& properties, ImportedConfig& imported) {
  ImportedClient producer = draft.finish();
  if (AppProperty* name = properties.find("spring.application.name"))
    producer.name = properties.take(*name).value_or("");
  producer.topics = list_items(properties.take_text(properties.find("spring.kafka.template.defaulttopic"), imported));
  if (const auto id = producer.config.find("transactional.id"); id != producer.config.end())
    id->second += "0";  // the producer factory numbers its producers
  return producer;
}

ImportedClient listener_group(const ClientDraft& draft, AppProperties& properties, ImportedConfig& imported) {
  ImportedClient consumer = draft.finish();
  consumer.instances = take_concurrency(properties.find("spring.kafka.listener.concurrency"), properties, imported);
  const bool takes_batches =
      letters_of(properties.take_text(properties.find("spring.kafka.listener.type"), imported)) == "batch";
  apply_container(consumer, properties.find("spring.kafka.listener.ackmode"), takes_batches, properties, imported);
  add_default_error_handler(consumer, takes_batches, imported);
  for (const auto& [key, property] : properties.below("spring.kafka.listener."))
    if (contains_any(key, {"missingtopicsfatal", "monitorinterval", "nopollthreshold", "eventinterval", "threadname"}))
      omit_property(*property, "", imported, OmissionKind::deployment);
  if (properties.find("spring.kafka.producer.transactionidprefix") != nullptr)
    imported.remark(
        "In the scenario, the group commits its offsets outside the producer's transactions. To include them, use a "
        "pipeline with 'delivery: transactional'.");
  return consumer;
}

}  // namespace

void apply_container(ImportedClient& consumer, AppProperty* ack_mode, bool takes_batches, AppProperties& properties,
                     ImportedConfig& imported) {
  if (setting_of(consumer, "enable.auto.commit") == "true") {
    if (ack_mode != nullptr) omit_property(*ack_mode, "it needs enable.auto.commit=false", imported);
    return;
  }
  const std::string mode = letters_of(properties.take_text(ack_mode, imported));
  const bool each_record = !takes_batches && (mode == "record" || mode == "manualimmediate");
  consumer.commit = each_record ? "sync.record" : "sync";
  if (takes_batches && mode == "record")
    omit_property(*ack_mode, "Spring refuses it for a batch listener; offsets are committed after each poll", imported);
  if (!mode.empty() && mode != "record" && mode != "batch")
    omit_property(*ack_mode,
                  std::string{mode.starts_with("manual") ? "the listener's code decides" : "not modelled"} +
                      "; offsets are committed after each " + (each_record ? "record" : "poll"),
                  imported);
  add_start_commit(consumer);
}

AppClients read_spring_clients(AppProperties& properties, ImportedConfig& imported) {
  const auto has = [&](const char* group) { return !properties.below(std::string{"spring.kafka."} + group).empty(); };
  AppClients clients;
  const ClientDraft producer = boot_client(Section::producer, properties, imported);
  const ClientDraft consumer = boot_client(Section::consumer, properties, imported);
  read_bindings(producer, consumer, properties, clients, imported);
  bool produces = has("template.") || (clients.producers.empty() &&
                                       (has("producer.") || has_common_setting(Section::producer, properties)));
  bool consumes = has("listener.") || (clients.consumers.empty() &&
                                       (has("consumer.") || has_common_setting(Section::consumer, properties)));
  if (has("streams.")) {
    ClientDraft output{Section::producer, properties, imported}, input{Section::consumer, properties, imported};
    for (ClientDraft* draft : {&output, &input})
      draft->set("security.protocol", properties.find("spring.kafka.security.protocol"));
    output.set_below("spring.kafka.properties.", true);
    input.set_below("spring.kafka.properties.", true);
    AppProperty* id = properties.find("spring.kafka.streams.applicationid");
    read_streams("spring.kafka.streams.properties.", id != nullptr ? id : properties.find("spring.application.name"),
                 output, input, properties, clients, imported);
  }
  if (!produces && !consumes && clients.producers.empty() && clients.consumers.empty() && properties.mentions_kafka()) {
    produces = consumes = true;
    imported.remark(
        "An application without spring.kafka.producer or spring.kafka.consumer properties is assumed to have a "
        "producer and a consumer with Spring's defaults.");
  }
  if (produces) clients.producers[""] = template_producer(producer, properties, imported);
  if (consumes) clients.consumers[""] = listener_group(consumer, properties, imported);
  return clients;
}

}  // namespace kafkasim::sim
