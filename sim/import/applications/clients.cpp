#include "sim/import/applications/clients.hpp"

#include "sim/common/util/strings.hpp"
#include "sim/import/applications/spring_names.hpp"

namespace kafkasim::sim {

void ClientDraft::set_default(const std::string& name, const std::string& value) {
  values_.try_emplace(name, Value{value, nullptr});
}

void ClientDraft::set(const std::string& name, AppProperty* property, bool converts) {
  if (property == nullptr) return;
  std::optional<std::string> text = properties_->take(*property);
  if (text && converts) text = kafka_value(name, *text);
  if (AppProperty* earlier = source(name); earlier != nullptr && values_[name].text != text)
    omit_property(*earlier, "overridden by " + property->written, *imported_, OmissionKind::unused);
  values_[name] = {std::move(text), property};
}

void ClientDraft::set_below(std::string_view prefix, bool shared) {
  for (const auto& [name, property] : properties_->below(prefix))
    if (!shared || find_visible_setting(kDefaultRelease, section_, name) != nullptr) set(name, property);
}

void ClientDraft::ignore(const std::string& name, const std::string& reason) {
  if (AppProperty* property = source(name)) omit_property(*property, reason, *imported_, OmissionKind::unused);
  values_.erase(name);
}

AppProperty* ClientDraft::source(const std::string& name) const {
  const auto found = values_.find(name);
  return found == values_.end() ? nullptr : found->second.source;
}

ImportedClient ClientDraft::finish() const {
  ImportedClient client;
  const bool consumes = section_ == Section::consumer;
  std::vector<std::string> defaulted;
  for (const auto& [name, value] : values_) {
    if (value.source == nullptr) {
      client.config[name] = value.text.value_or("");
    } else if (consumes && name == "group.id") {
      client.name = properties_->take_text(value.source, *imported_);
      if (value.source->has_default && !client.name.empty()) defaulted.push_back(name);
    } else if (consumes && name == "group.instance.id") {  // the frameworks give each thread its own suffix
      if (value.text != "") client.keys["static"] = "true";
    } else {
      imported_->place = value.source->place;
      note_unset_placeholders(*value.source, *imported_);
      if (const auto accepted = imported_->checked_value(section_, name, value.text, value.source->written))
        client.config[name] = *accepted;
      if (value.source->has_default && client.config.contains(name)) defaulted.push_back(name);
    }
  }
  if (!defaulted.empty())
    imported_->remark(std::string{"Check whether your deployment overrides the placeholder defaults of these "} +
                      (consumes ? "consumer" : "producer") + " settings: " + joined(defaulted, ", ") + ".");
  if (setting_of(client, "transactional.id").empty()) client.config.erase("transactional.id");
  return client;
}

std::string setting_of(const ImportedClient& client, const std::string& name) {
  const auto found = client.config.find(name);
  return found == client.config.end() ? "" : lower_case(found->second);
}

int take_concurrency(AppProperty* property, AppProperties& properties, ImportedConfig& imported) {
  if (property == nullptr) return 1;
  const auto text = properties.take(*property);
  const int count = parse_count(text.value_or(""), 1'000);
  if (count > 0) return count;
  if (text)
    omit_property(*property, "not a number from 1 to 1,000", imported);
  else
    omit_undetermined_property(*property, imported);
  return 1;
}

void read_streams(const std::string& prefix, AppProperty* application_id, ClientDraft producer, ClientDraft consumer,
                  AppProperties& properties, AppClients& clients, ImportedConfig& imported) {
  producer.set_default("linger.ms", "100");
  consumer.set_default("auto.offset.reset", "earliest");
  consumer.set_default("max.poll.records", "1000");
  producer.set_below(prefix, true);
  producer.set_below(prefix + "producer.", false);
  consumer.set_below(prefix, true);
  consumer.set_below(prefix + "consumer.", false);
  consumer.set_below(prefix + "main.consumer.", false);
  consumer.set("group.id", application_id);
  consumer.set("group.id", properties.find(prefix + "application.id"));
  const bool exactly_once = lower_case(properties.take_text(properties.find(prefix + "processing.guarantee"), imported))
                                .starts_with("exactly_once");
  if (exactly_once) {
    producer.set_default("delivery.timeout.ms", "2147483647");
    producer.set_default("transaction.timeout.ms", "10000");
  }
  AppProperty* const commit_interval = properties.find(prefix + "commit.interval.ms");
  if (exactly_once)
    consumer.set("auto.commit.interval.ms", commit_interval);  // it has the same range
  else if (commit_interval != nullptr)
    omit_property(*commit_interval, "the pipeline commits after each poll", imported);
  ImportedClient& pipeline = clients.consumers["streams"] = consumer.finish();
  const int interval = parse_count(setting_of(pipeline, "auto.commit.interval.ms"), 2'000'000'000);
  pipeline.instances = take_concurrency(properties.find(prefix + "num.stream.threads"), properties, imported);
  pipeline.output_config = producer.finish().config;
  pipeline.keys["delivery"] = exactly_once ? "transactional" : "at_least_once";
  // Kafka Streams ignores or overrides these settings.
  for (const char* name : {"enable.auto.commit", "auto.commit.interval.ms"}) pipeline.config.erase(name);
  pipeline.output_config.erase("transactional.id");
  imported.remark(
      "Kafka Streams is imported as a pipeline with one output for each input, and one instance for each thread. Its "
      "topology and its state stores are not imported.");
  if (!exactly_once)
    return imported.remark(
        "The pipeline commits after each poll. Kafka Streams commits every commit.interval.ms, by default 30 s, so it "
        "repeats more records after a crash.");
  pipeline.config["isolation.level"] = "read_committed";
  pipeline.output_config["enable.idempotence"] = "true";
  const bool has_interval = commit_interval != nullptr && interval > 0;
  if (commit_interval != nullptr && !has_interval)
    imported.remark("The pipeline has Kafka Streams' default commit.interval.ms of 100 ms.");
  pipeline.keys["transaction/every"] = std::to_string(has_interval ? interval : 100) + "ms";
}

}  // namespace kafkasim::sim
