// Clients as Spring Boot configures them.
#include <algorithm>
#include <filesystem>
#include <set>

#include "sim/scenario/import/foreign.hpp"
#include "sim/scenario/import/profiles.hpp"
#include "sim/scenario/import/spring_names.hpp"
#include "sim/scenario/literals/properties.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::string_view kKafka = "spring.kafka.";
constexpr std::size_t kMostProfiles = 50;

// Keys may be nested, dotted, or both. A list is one value for Kafka.
void flatten(const Node& node, const std::string& path, Variables& flat) {
  std::string list;
  for (const Node& item : node.items) list += (list.empty() ? "" : ",") + item.text;
  if (node.is_text() || !list.empty()) flat.insert_or_assign(path, node.is_text() ? node.text : list);
  for (const Field& field : node.fields) flatten(field.value, (path.empty() ? "" : path + ".") + field.key, flat);
}

// application-prod.yml belongs to application.yml beside it.
SpringDocument document_of(const std::string& path, const std::string& place, Variables properties) {
  const std::filesystem::path file{path};
  const std::string stem = file.stem().string();
  constexpr std::string_view kName = "application";
  const bool profile = stem.starts_with(kName) && stem.size() > kName.size() + 1 && stem[kName.size()] == '-';
  return {(file.parent_path() / (profile ? std::string{kName} : stem)).string(), place,
          profile ? stem.substr(kName.size() + 1) : "", std::move(properties)};
}

bool speaks_of_spring(const Variables& properties) {
  return std::any_of(properties.begin(), properties.end(),
                     [](const auto& property) { return property.first.starts_with("spring."); });
}

struct Clients {
  ForeignClient producer, consumer;
  bool produces = false, consumes = false;
};

// What an application's documents say together, with one profile active.
class Application {
 public:
  Application(const std::vector<const SpringDocument*>& documents, std::string_view active, Foreign& found)
      : found_{found} {
    for (const bool of_profiles : {false, true})  // files of profiles have the last word
      for (const SpringDocument* document : documents)
        if (document->file_profile.empty() != of_profiles) overlay(*document, active);
  }

  Clients clients() {
    // Spring lays the settings of one client over those of all, and Kafka's own names over its own.
    for (const int rank : {0, 1, 2})
      for (const auto& [path, property] : properties_)
        if (rank == 0 && path.starts_with("spring.cloud.stream.kafka."))
          found_.leave("spring.cloud.stream", "its bindings are not read");
        else if (path.starts_with(kKafka) && rank_of(path) == rank)
          read(std::string_view{path}.substr(kKafka.size()), property.written, fill_placeholders(property.value, raw_));
    if (const auto name = raw_.find("spring.application.name"); name != raw_.end())
      clients_.producer.name = fill_placeholders(name->second, raw_).value_or("");
    if (common_ && !clients_.produces && !clients_.consumes) clients_.produces = clients_.consumes = true;
    const auto automatic = clients_.consumer.config.find("enable.auto.commit");
    // Spring commits by itself, unless Kafka's client is told to.
    if (automatic == clients_.consumer.config.end() || !read_truth(automatic->second))
      clients_.consumer.commit = commit_;
    return std::move(clients_);
  }

 private:
  struct Written {
    std::string written, value;
  };

  static bool read_truth(const std::string& value) { return value.starts_with('t') || value.starts_with('T'); }

  static int rank_of(std::string_view path) {
    const std::size_t own = path.find(".properties.");
    return own == std::string_view::npos ? 1 : own + 1 == kKafka.size() ? 0 : 2;
  }

  void overlay(const SpringDocument& document, std::string_view active) {
    if (!document.file_profile.empty() && document.file_profile != active) return;
    std::map<std::string, Written> properties;
    for (const auto& [written, value] : document.properties) {
      const auto [known, fresh] = properties.try_emplace(spring_path(written), Written{written, value});
      if (!fresh) known->second.value += "," + value;  // strategy[0], strategy[1]
    }
    for (const char* key : {"spring.config.activate.onprofile", "spring.profiles"})
      if (const auto when = properties.find(key); when != properties.end())
        if (!profile_holds(when->second.value, active)) return;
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
    ForeignClient& client = produces ? clients_.producer : clients_.consumer;
    if (const auto accepted = found_.accept(section, name, value, written))
      client.config.insert_or_assign(std::string{name}, *accepted);
  }

  // `key`: behind "spring.kafka."
  void read(std::string_view key, const std::string& written, const std::optional<std::string>& value) {
    constexpr std::string_view kOwn = "properties.";
    if (key.starts_with(kOwn)) return read_common(key.substr(kOwn.size()), written, value);
    for (const Section section : {Section::producer, Section::consumer}) {
      const std::string client = std::string{section_name(section)} + ".";
      if (!key.starts_with(client)) continue;
      (section == Section::producer ? clients_.produces : clients_.consumes) = true;
      key.remove_prefix(client.size());
      if (key.starts_with(kOwn)) return set(section, key.substr(kOwn.size()), value, written);
      const std::string_view name = kafka_name(section, key);
      if (!name.empty()) return set(section, name, value ? std::optional{kafka_value(name, *value)} : value, written);
      if (is_about_connections(key)) return found_.leave(written, "", LeftOut::surroundings);
      return found_.leave(
          written, "Spring has no such property; Kafka settings belong under spring.kafka." + client + "properties");
    }
    if (key == "listener.concurrency") {
      clients_.consumes = true;
      clients_.consumer.instances = std::max(count_of(value.value_or(""), 1'000), 1);
    } else if (key == "listener.ackmode") {
      clients_.consumes = true;
      read_ack_mode(value.value_or(""), written);
    } else if (key == "template.defaulttopic") {
      clients_.produces = true;
      clients_.producer.topic = value.value_or("");
    } else {
      found_.leave(written, is_about_connections(key) ? "" : "not modelled",
                   is_about_connections(key) ? LeftOut::surroundings : LeftOut::matters);
    }
  }

  // For producers and consumers alike; what one of them alone knows says that there is one.
  void read_common(std::string_view name, const std::string& written, const std::optional<std::string>& value) {
    const bool producer = find_setting(Section::producer, name) != nullptr;
    const bool consumer = find_setting(Section::consumer, name) != nullptr;
    common_ = true;
    if (producer || !consumer) set(Section::producer, name, value, written);
    if (consumer) set(Section::consumer, name, value, written);
    if (producer && !consumer) clients_.produces = true;
    if (consumer && !producer) clients_.consumes = true;
  }

  void read_ack_mode(std::string mode, const std::string& written) {
    for (char& c : mode) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c + ('a' - 'A')) : c;
    commit_ = mode == "record" ? "sync.record" : "sync";
    if (mode != "record" && mode != "batch")
      found_.leave(written, "not modelled; offsets are committed after each poll");
  }

  Foreign& found_;
  std::map<std::string, Written> properties_;  // by path as Spring compares them
  Variables raw_;                              // as written, for placeholders
  Clients clients_;
  std::string commit_ = "sync";
  bool common_ = false;  // there are settings for all clients
};

// What a profile changes; where it takes a setting away, Kafka's default counts.
ForeignProfile difference(const ForeignClient& base, const ForeignClient& other, Section section) {
  ForeignProfile profile;
  for (const auto& [name, value] : other.config)
    if (const auto before = base.config.find(name); before == base.config.end() || before->second != value)
      profile.config[name] = value;
  for (const auto& [name, value] : base.config)
    if (!other.config.contains(name)) profile.config[name] = std::string{find_setting(section, name)->fallback};
  if (other.instances != base.instances) profile.instances = other.instances;
  return profile;
}

std::vector<std::string> profiles_of(const std::vector<const SpringDocument*>& documents) {
  std::vector<std::string> all;
  const auto add = [&](const std::string& name) {
    if (name != "default" && all.size() < kMostProfiles && std::find(all.begin(), all.end(), name) == all.end())
      all.push_back(name);
  };
  for (const SpringDocument* document : documents) {
    if (!document->file_profile.empty()) add(document->file_profile);
    for (const auto& [written, value] : document->properties)
      if (const std::string path = spring_path(written);
          path == "spring.config.activate.onprofile" || path == "spring.profiles")
        for (const std::string& name : profiles_in(value)) add(name);
  }
  return all;
}

// The profile that counts unless another one is asked for.
std::string active_profile(const std::vector<const SpringDocument*>& documents) {
  for (const SpringDocument* document : documents)
    for (const auto& [written, value] : document->properties)
      if (spring_path(written) == "spring.profiles.active")
        if (const auto named = fill_placeholders(value, {}); named && !profiles_in(*named).empty())
          return profiles_in(*named).front();
  return "default";
}

void read_application(const std::vector<const SpringDocument*>& documents, Foreign& found) {
  found.place = documents.front()->place;
  const std::vector<std::string> profiles = profiles_of(documents);
  std::string active = active_profile(documents);
  Clients base = Application{documents, active, found}.clients();
  if (!base.produces && !base.consumes && !profiles.empty()) {
    active = profiles.front();
    base = Application{documents, active, found}.clients();
  }
  for (const std::string& profile : profiles) {
    if (profile == active) continue;
    const Clients other = Application{documents, profile, found}.clients();
    // A client that only a profile has is there in all variants: none can take it away.
    if (!base.produces && other.produces) base.producer = other.producer;
    if (!base.consumes && other.consumes) base.consumer = other.consumer;
    base.produces = base.produces || other.produces;
    base.consumes = base.consumes || other.consumes;
    const ForeignProfile producer = difference(base.producer, other.producer, Section::producer);
    const ForeignProfile consumer = difference(base.consumer, other.consumer, Section::consumer);
    const bool produces = other.produces && !producer.config.empty();
    const bool consumes = other.consumes && (!consumer.config.empty() || consumer.instances > 0);
    if (!produces && !consumes) continue;
    if (produces) base.producer.profiles[profile] = producer;
    if (consumes) base.consumer.profiles[profile] = consumer;
    if (std::find(found.profiles.begin(), found.profiles.end(), profile) == found.profiles.end())
      found.profiles.push_back(profile);
    found.base_profile = active;
  }
  if (base.produces) found.producers.push_back(std::move(base.producer));
  if (base.consumes) found.consumers.push_back(std::move(base.consumer));
}

// Where the next document begins: at a line "#---" or "!---".
std::size_t end_of_document(std::string_view text, std::size_t begin) {
  for (std::size_t end = text.find('\n', begin); end != std::string_view::npos; end = text.find('\n', end + 1)) {
    const std::string_view line = text.substr(end + 1, text.find_first_of("\r\n", end + 1) - end - 1);
    if (line == "#---" || line == "!---") return end;
  }
  return text.size();
}

}  // namespace

bool add_spring_document(const Node& document, const std::string& path, Foreign& found) {
  Variables flat;
  flatten(document, "", flat);
  if (!speaks_of_spring(flat)) return false;
  found.spring.push_back(document_of(path, found.place, std::move(flat)));
  return true;
}

bool add_spring_properties(std::string_view text, const std::string& path, Foreign& found) {
  std::vector<Variables> documents(1);
  for (std::size_t begin = 0; begin < text.size();) {
    const std::size_t end = end_of_document(text, begin);
    for (Property& one : parse_properties(text.substr(begin, end - begin)))
      documents.back().insert_or_assign(std::move(one.key), std::move(one.value));
    documents.emplace_back();
    begin = end + 1;
  }
  if (std::none_of(documents.begin(), documents.end(), speaks_of_spring)) return false;
  for (Variables& document : documents)
    if (!document.empty()) found.spring.push_back(document_of(path, found.place, std::move(document)));
  return true;
}

void read_spring(Foreign& found) {
  const std::vector<SpringDocument> documents = std::move(found.spring);
  found.spring.clear();
  std::set<std::string> read;
  for (const SpringDocument& first : documents) {
    if (!read.insert(first.application).second) continue;
    std::vector<const SpringDocument*> same;
    for (const SpringDocument& one : documents)
      if (one.application == first.application) same.push_back(&one);
    read_application(same, found);
  }
}

}  // namespace kafkasim::sim
