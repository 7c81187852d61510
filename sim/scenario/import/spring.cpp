// Imports producers and consumers from the configuration of a Spring Boot application.
#include <algorithm>
#include <filesystem>
#include <set>

#include "sim/scenario/import/imported_config.hpp"
#include "sim/scenario/import/spring_names.hpp"
#include "sim/scenario/import/spring_profiles.hpp"
#include "sim/scenario/literals/properties.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::string_view kSpringKafka = "spring.kafka.";
constexpr std::size_t kMaxProfiles = 50;

// Converts a tree to dotted keys. Keys may be nested, dotted or both. A list becomes one comma-separated value.
void flatten(const Node& node, const std::string& path, Variables& flat) {
  std::string list;
  for (const Node& item : node.items) list += (list.empty() ? "" : ",") + item.text;
  if (node.is_text() || !list.empty()) flat.insert_or_assign(path, node.is_text() ? node.text : list);
  for (const Field& field : node.fields) flatten(field.value, (path.empty() ? "" : path + ".") + field.key, flat);
}

// application-prod.yml belongs to the same application as the application.yml in its folder.
SpringDocument document_of(const std::string& path, const std::string& place, Variables properties) {
  const std::filesystem::path file{path};
  const std::string stem = file.stem().string();
  constexpr std::string_view kName = "application";
  const bool profile = stem.starts_with(kName) && stem.size() > kName.size() + 1 && stem[kName.size()] == '-';
  return {(file.parent_path() / (profile ? std::string{kName} : stem)).string(), place,
          profile ? stem.substr(kName.size() + 1) : "", std::move(properties)};
}

bool has_spring_property(const Variables& properties) {
  return std::any_of(properties.begin(), properties.end(),
                     [](const auto& property) { return property.first.starts_with("spring."); });
}

struct Clients {
  ImportedClient producer, consumer;
  bool produces = false, consumes = false;
};

// Merges the documents of an application for one active profile.
class Application {
 public:
  Application(const std::vector<const SpringDocument*>& documents, std::string_view active, ImportedConfig& imported)
      : imported_{imported} {
    for (const bool profile_files : {false, true})  // profile-specific files override the others
      for (const SpringDocument* document : documents)
        if (document->file_profile.empty() != profile_files) overlay(*document, active);
  }

  Clients clients() {
    // Later rounds override earlier ones: spring.kafka.properties, then Spring's own property names, then the
    // `properties` of one client.
    for (const int precedence : {0, 1, 2})
      for (const auto& [path, property] : properties_)
        if (precedence == 0 && path.starts_with("spring.cloud.stream.kafka."))
          imported_.omit("spring.cloud.stream", "its bindings are not read");
        else if (path.starts_with(kSpringKafka) && precedence_of(path) == precedence)
          read(std::string_view{path}.substr(kSpringKafka.size()), property.written,
               expand_placeholders(property.value, raw_));
    if (const auto name = raw_.find("spring.application.name"); name != raw_.end())
      clients_.producer.name = expand_placeholders(name->second, raw_).value_or("");
    if (has_common_settings_ && !clients_.produces && !clients_.consumes) clients_.produces = clients_.consumes = true;
    const auto auto_commit = clients_.consumer.config.find("enable.auto.commit");
    // Spring commits the offsets itself unless enable.auto.commit is true.
    if (auto_commit == clients_.consumer.config.end() || !is_true(auto_commit->second))
      clients_.consumer.commit = commit_;
    return std::move(clients_);
  }

 private:
  struct SourceProperty {
    std::string written, value;
  };

  static bool is_true(const std::string& value) { return value.starts_with('t') || value.starts_with('T'); }

  static int precedence_of(std::string_view path) {
    const std::size_t position = path.find(".properties.");
    return position == std::string_view::npos ? 1 : position + 1 == kSpringKafka.size() ? 0 : 2;
  }

  void overlay(const SpringDocument& document, std::string_view active) {
    if (!document.file_profile.empty() && document.file_profile != active) return;
    std::map<std::string, SourceProperty> properties;
    for (const auto& [written, value] : document.properties) {
      const auto [known, fresh] = properties.try_emplace(spring_path(written), SourceProperty{written, value});
      if (!fresh) known->second.value += "," + value;  // strategy[0], strategy[1]
    }
    for (const char* key : {"spring.config.activate.onprofile", "spring.profiles"})
      if (const auto when = properties.find(key); when != properties.end())
        if (!profile_matches(when->second.value, active)) return;
    for (auto& [path, property] : properties) properties_.insert_or_assign(path, std::move(property));
    for (const auto& [written, value] : document.properties) raw_.insert_or_assign(written, value);
  }

  void set(Section section, std::string_view name, const std::optional<std::string>& value,
           const std::string& written) {
    const bool produces = section == Section::producer;
    if (!produces && name == "group.id") {
      clients_.consumer.name = value.value_or("");
      return;
    }
    ImportedClient& client = produces ? clients_.producer : clients_.consumer;
    if (const auto accepted = imported_.checked_value(section, name, value, written))
      client.config.insert_or_assign(std::string{name}, *accepted);
  }

  // `key` is the part of the path after "spring.kafka.".
  void read(std::string_view key, const std::string& written, const std::optional<std::string>& value) {
    constexpr std::string_view kProperties = "properties.";
    if (key.starts_with(kProperties)) return read_common(key.substr(kProperties.size()), written, value);
    for (const Section section : {Section::producer, Section::consumer}) {
      const std::string client = std::string{section_name(section)} + ".";
      if (!key.starts_with(client)) continue;
      (section == Section::producer ? clients_.produces : clients_.consumes) = true;
      key.remove_prefix(client.size());
      if (key.starts_with(kProperties)) return set(section, key.substr(kProperties.size()), value, written);
      const std::string_view name = kafka_name(section, key);
      if (!name.empty()) return set(section, name, value ? std::optional{kafka_value(name, *value)} : value, written);
      if (is_deployment_property(key)) return imported_.omit(written, "", OmissionKind::deployment);
      return imported_.omit(
          written, "Spring has no such property; Kafka settings belong under spring.kafka." + client + "properties");
    }
    if (key == "listener.concurrency") {
      clients_.consumes = true;
      clients_.consumer.instances = std::max(parse_count(value.value_or(""), 1'000), 1);
    } else if (key == "listener.ackmode") {
      clients_.consumes = true;
      read_ack_mode(value.value_or(""), written);
    } else if (key == "template.defaulttopic") {
      clients_.produces = true;
      clients_.producer.topic = value.value_or("");
    } else {
      imported_.omit(written, is_deployment_property(key) ? "" : "not modelled",
                     is_deployment_property(key) ? OmissionKind::deployment : OmissionKind::may_affect_result);
    }
  }

  // Reads a setting under spring.kafka.properties. A setting that only one kind of client has implies that client.
  void read_common(std::string_view name, const std::string& written, const std::optional<std::string>& value) {
    const bool producer = find_setting(Section::producer, name) != nullptr;
    const bool consumer = find_setting(Section::consumer, name) != nullptr;
    has_common_settings_ = true;
    if (producer || !consumer) set(Section::producer, name, value, written);
    if (consumer) set(Section::consumer, name, value, written);
    if (producer && !consumer) clients_.produces = true;
    if (consumer && !producer) clients_.consumes = true;
  }

  void read_ack_mode(std::string mode, const std::string& written) {
    for (char& c : mode) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c + ('a' - 'A')) : c;
    commit_ = mode == "record" ? "sync.record" : "sync";
    if (mode != "record" && mode != "batch")
      imported_.omit(written, "not modelled; offsets are committed after each poll");
  }

  ImportedConfig& imported_;
  std::map<std::string, SourceProperty> properties_;  // by normalized path
  Variables raw_;                                     // by the path as written, to resolve placeholders
  Clients clients_;
  std::string commit_ = "sync";
  bool has_common_settings_ = false;  // spring.kafka.properties is present
};

// Returns the changes that a profile makes. A setting that the profile lacks returns to Kafka's default.
ImportedProfile difference(const ImportedClient& base, const ImportedClient& other, Section section) {
  ImportedProfile profile;
  for (const auto& [name, value] : other.config)
    if (const auto before = base.config.find(name); before == base.config.end() || before->second != value)
      profile.config[name] = value;
  for (const auto& [name, value] : base.config)
    if (!other.config.contains(name)) profile.config[name] = std::string{find_setting(section, name)->fallback};
  if (other.instances != base.instances) profile.instances = other.instances;
  return profile;
}

std::vector<std::string> profiles_of(const std::vector<const SpringDocument*>& documents) {
  std::vector<std::string> profiles;
  const auto add = [&](const std::string& name) {
    if (name != "default" && profiles.size() < kMaxProfiles &&
        std::find(profiles.begin(), profiles.end(), name) == profiles.end())
      profiles.push_back(name);
  };
  for (const SpringDocument* document : documents) {
    if (!document->file_profile.empty()) add(document->file_profile);
    for (const auto& [written, value] : document->properties)
      if (const std::string path = spring_path(written);
          path == "spring.config.activate.onprofile" || path == "spring.profiles")
        for (const std::string& name : profiles_in(value)) add(name);
  }
  return profiles;
}

// Returns the first profile in spring.profiles.active, or "default".
std::string active_profile(const std::vector<const SpringDocument*>& documents) {
  for (const SpringDocument* document : documents)
    for (const auto& [written, value] : document->properties)
      if (spring_path(written) == "spring.profiles.active")
        if (const auto named = expand_placeholders(value, {}); named && !profiles_in(*named).empty())
          return profiles_in(*named).front();
  return "default";
}

void read_application(const std::vector<const SpringDocument*>& documents, ImportedConfig& imported) {
  imported.place = documents.front()->place;
  const std::vector<std::string> profiles = profiles_of(documents);
  std::string active = active_profile(documents);
  Clients base = Application{documents, active, imported}.clients();
  if (!base.produces && !base.consumes && !profiles.empty()) {
    active = profiles.front();
    base = Application{documents, active, imported}.clients();
  }
  for (const std::string& profile : profiles) {
    if (profile == active) continue;
    const Clients other = Application{documents, profile, imported}.clients();
    // A variant cannot remove a client, so a client that only one profile has exists in all variants.
    if (!base.produces && other.produces) base.producer = other.producer;
    if (!base.consumes && other.consumes) base.consumer = other.consumer;
    base.produces = base.produces || other.produces;
    base.consumes = base.consumes || other.consumes;
    const ImportedProfile producer = difference(base.producer, other.producer, Section::producer);
    const ImportedProfile consumer = difference(base.consumer, other.consumer, Section::consumer);
    const bool produces = other.produces && !producer.config.empty();
    const bool consumes = other.consumes && (!consumer.config.empty() || consumer.instances > 0);
    if (!produces && !consumes) continue;
    if (produces) base.producer.profiles[profile] = producer;
    if (consumes) base.consumer.profiles[profile] = consumer;
    if (std::find(imported.profiles.begin(), imported.profiles.end(), profile) == imported.profiles.end())
      imported.profiles.push_back(profile);
    imported.base_profile = active;
  }
  if (base.produces) imported.producers.push_back(std::move(base.producer));
  if (base.consumes) imported.consumers.push_back(std::move(base.consumer));
}

// Returns the end of the document that starts at `begin`. A line "#---" or "!---" separates documents.
std::size_t end_of_document(std::string_view text, std::size_t begin) {
  for (std::size_t end = text.find('\n', begin); end != std::string_view::npos; end = text.find('\n', end + 1)) {
    const std::string_view line = text.substr(end + 1, text.find_first_of("\r\n", end + 1) - end - 1);
    if (line == "#---" || line == "!---") return end;
  }
  return text.size();
}

}  // namespace

bool add_spring_document(const Node& document, const std::string& path, ImportedConfig& imported) {
  Variables flat;
  flatten(document, "", flat);
  if (!has_spring_property(flat)) return false;
  imported.spring.push_back(document_of(path, imported.place, std::move(flat)));
  return true;
}

bool add_spring_properties(std::string_view text, const std::string& path, ImportedConfig& imported) {
  std::vector<Variables> documents(1);
  for (std::size_t begin = 0; begin < text.size();) {
    const std::size_t end = end_of_document(text, begin);
    for (Property& property : parse_properties(text.substr(begin, end - begin)))
      documents.back().insert_or_assign(std::move(property.key), std::move(property.value));
    documents.emplace_back();
    begin = end + 1;
  }
  if (std::none_of(documents.begin(), documents.end(), has_spring_property)) return false;
  for (Variables& document : documents)
    if (!document.empty()) imported.spring.push_back(document_of(path, imported.place, std::move(document)));
  return true;
}

void read_spring(ImportedConfig& imported) {
  const std::vector<SpringDocument> documents = std::move(imported.spring);
  imported.spring.clear();
  std::set<std::string> seen;
  for (const SpringDocument& first : documents) {
    if (!seen.insert(first.application).second) continue;
    std::vector<const SpringDocument*> parts;
    for (const SpringDocument& document : documents)
      if (document.application == first.application) parts.push_back(&document);
    read_application(parts, imported);
  }
}

}  // namespace kafkasim::sim
