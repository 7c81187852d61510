// Groups configuration files and containers into applications, and turns their profiles into variants.
#include <algorithm>
#include <filesystem>
#include <tuple>

#include "core/base/stable_order.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/import/applications/clients.hpp"
#include "sim/scenario/schema/releases.hpp"

namespace kafkasim::sim {
namespace {

bool is_quarkus_name(std::string_view name) {
  const std::string letters = letters_of(name);
  return name.starts_with('%') || letters.starts_with("quarkus") || letters.starts_with("mpmessaging");
}

bool is_spring_name(std::string_view name) {
  const std::string start = lower_case(name.substr(0, 7));
  return start == "spring." || start == "spring_";
}

bool has_name(const Variables& variables, bool (*matches)(std::string_view)) {
  return std::ranges::any_of(variables, [&](const auto& entry) { return matches(entry.first); });
}

// Where a file stands among the files of its application. A higher rank overrides a lower one.
struct FilePosition {
  std::string folder, stem, profile;  // `stem` is empty for the standard names
  int rank = 0;
};

FilePosition file_position(const InputFile& file) {
  const std::filesystem::path path = std::filesystem::path{file.path}.lexically_normal();
  FilePosition position{path.parent_path().string(), path.stem().string(), "", 0};
  for (const std::string name : {"bootstrap", "application"}) {
    if (position.stem != name && !position.stem.starts_with(name + "-")) continue;
    position.profile = position.stem.substr(std::min(name.size() + 1, position.stem.size()));
    position.stem.clear();
    const bool in_config = path.parent_path().filename() == "config";
    if (in_config) position.folder = path.parent_path().parent_path().string();
    position.rank = (name == "application" ? 8 : 0) + (in_config ? 4 : 0) +
                    (file.extension == ".properties" ? 2
                     : file.extension == ".yml"      ? 1
                                                     : 0);
  }
  return position;
}

// Files with standard names come first, so that the files which they import are known when their turn comes.
std::vector<Application> group_files(InputFiles files) {
  const auto order = [](const InputFile* file) {
    const FilePosition position = file_position(*file);
    return std::tuple{position.stem, position.folder, position.rank};
  };
  stable_order(files, [&](auto* a, auto* b) { return order(a) < order(b); });
  std::vector<Application> applications;
  FilePosition last;
  for (const InputFile* file : files) {
    const FilePosition position = file_position(*file);
    if (applications.empty() || position.folder != last.folder || position.stem != last.stem)
      applications.push_back({position.folder, false, {}, nullptr});
    last = position;
    for (Variables& properties : documents_in(*file)) {
      applications.back().quarkus = applications.back().quarkus || has_name(properties, is_quarkus_name);
      applications.back().documents.push_back({file->path, position.profile, std::move(properties)});
    }
  }
  std::erase_if(applications, [](const Application& application) { return application.documents.empty(); });
  return applications;
}

// Whether the container sets a variable of the application's framework, or one that a placeholder names.
bool may_run(const ApplicationEnvironment& environment, const Application& application) {
  if (has_name(environment.variables, application.quarkus ? is_quarkus_name : is_spring_name)) return true;
  for (const AppDocument& document : application.documents)
    for (const auto& [key, value] : document.properties)
      for (const auto& [name, ignored] : environment.variables)
        if (letters_of(key) == letters_of(name) || contains_any(value, {"${" + name + "}", "${" + name + ":"}))
          return true;
  return false;
}

// Whether the container sets a variable that a placeholder in a property of a Kafka client names.
bool fills_client_property(const ApplicationEnvironment& environment, const Application& application) {
  for (const AppDocument& document : application.documents)
    for (const auto& [key, value] : document.properties) {
      if (!contains_any(letters_of(key), {"kafka", "mpmessaging", "cloudstream", "producer", "consumer"})) continue;
      for (const auto& [name, ignored] : environment.variables)
        if (contains_any(value, {"${" + name + "}", "${" + name + ":"})) return true;
    }
  return false;
}

// Whether the service has the name of the application or of one of its folders.
bool is_named_after(const ApplicationEnvironment& environment, const Application& application) {
  const std::string service = letters_of(environment.place.substr(environment.place.find_last_of(" /") + 1));
  if (service.empty()) return false;
  for (const std::string& folder : list_items(application.folder, "/"))
    if (letters_of(folder) == service) return true;
  for (const AppDocument& document : application.documents)
    for (const char* key : {"spring.application.name", "quarkus.application.name"})
      if (const auto name = document.properties.find(key);
          name != document.properties.end() && letters_of(name->second) == service)
        return true;
  return false;
}

// A container runs the application that has its name. Without such a name, only an unambiguous pair is combined.
void assign_containers(std::vector<Application>& applications, ImportedConfig& imported) {
  const std::size_t from_files = applications.size();
  const auto& environments = imported.environments;
  for (Application& application : applications) {
    std::vector<const ApplicationEnvironment*> named, possible;
    for (const ApplicationEnvironment& environment : environments) {
      if (is_named_after(environment, application)) named.push_back(&environment);
      if (may_run(environment, application)) possible.push_back(&environment);
    }
    const bool has_named_client = !named.empty();
    for (const ApplicationEnvironment& environment : imported.other_environments) {
      if (!has_named_client && is_named_after(environment, application) && may_run(environment, application))
        named.push_back(&environment);
      if (fills_client_property(environment, application)) possible.push_back(&environment);
    }
    if (named.size() == 1 || (from_files == 1 && possible.size() == 1)) {
      application.environment = named.size() == 1 ? named.front() : possible.front();
      std::erase_if(imported.omissions, [&](const auto& entry) {  // the container is imported after all
        return entry.first.first == application.environment->label &&
               (entry.second.kind == OmissionKind::possible_client || entry.first.second.starts_with("it mentions"));
      });
      imported.remark("The variables of " + std::filesystem::path{application.environment->place}.filename().string() +
                      " are assumed to override the application's files.");
    } else if (!possible.empty()) {
      imported.place = application.documents.front().path;
      imported.omit("the variables of its container", "no service has the name of this application or of its folder");
    }
  }
  for (const ApplicationEnvironment& environment : environments)
    if (std::ranges::none_of(applications,
                             [&](const Application& application) { return application.environment == &environment; }))
      applications.push_back({"", has_name(environment.variables, is_quarkus_name), {}, &environment});
}

// The keys of `on.failure`.
ScenarioKeys error_handling(ScenarioKeys keys) {
  std::erase_if(keys, [](const auto& entry) { return !entry.first.starts_with("on.failure/"); });
  return keys;
}

// Returns the changes that a profile makes. A setting or key that the profile lacks returns to its default.
ImportedProfile profile_difference(const ImportedClient& base, const ImportedClient& other, Section section,
                                   Release release) {
  ImportedProfile profile;
  for (const auto& [name, value] : other.config)
    if (const auto before = base.config.find(name); before == base.config.end() || before->second != value)
      profile.config[name] = value;
  for (const auto& [name, value] : base.config)
    if (!other.config.contains(name))
      profile.config[name] = name == "enable.auto.commit" && !other.commit.empty()
                                 ? "false"
                                 : std::string{setting_in(release, *find_setting(section, name)).fallback};
  for (const auto& [key, value] : other.keys)
    if (!base.keys.contains(key) || base.keys.at(key) != value) profile.keys[key] = value;
  for (const auto& [key, value] : base.keys)
    if (!other.keys.contains(key)) profile.keys[key] = key == "static" ? "false" : "0s";
  if (other.output_config != base.output_config) {
    ImportedClient base_output, other_output;
    base_output.config = base.output_config;
    other_output.config = other.output_config;
    profile.output_config = profile_difference(base_output, other_output, Section::producer, release).config;
  }
  if (other.commit != base.commit) profile.keys["commit"] = other.commit.empty() ? "auto" : other.commit;
  if (other.instances != base.instances) profile.instances = other.instances;
  return profile;
}

class ApplicationReader {
 public:
  ApplicationReader(const Application& application, SpringUsage& usage, ImportedConfig& imported)
      : application_{application}, usage_{usage}, imported_{imported} {}

  void read() {
    constexpr std::size_t kMaxVariants = 50;
    const bool quarkus = application_.quarkus;
    std::vector<std::string> active = imported_.options.profiles;
    if (active.empty()) active = quarkus ? active_quarkus_profiles(application_) : active_spring_profiles(application_);
    const auto covered = quarkus ? active : expand_spring_profiles(application_, active);
    auto others = quarkus ? named_quarkus_profiles(application_) : named_spring_profiles(application_);
    std::erase_if(others, [&](const auto& name) { return std::ranges::contains(covered, name); });
    others.resize(std::min(others.size(), kMaxVariants));
    AppClients base = clients_with(active);
    base_name_ = joined(active, "-");
    if (base_name_.empty()) base_name_ = "default";
    for (const std::string& profile : others) {
      AppClients other = clients_with({profile});
      if (base.producers.empty() && base.consumers.empty()) {
        base = std::move(other);
        base_name_ = profile;
        continue;
      }
      add_variant(profile, base.producers, other.producers, Section::producer);
      add_variant(profile, base.consumers, other.consumers, Section::consumer);
    }
    list_unused_documents();
    if (base.producers.empty() && base.consumers.empty()) list_container();
    std::set<std::string> groups;
    for (auto& [key, client] : base.producers) imported_.producers.push_back(std::move(client));
    for (auto& [key, client] : base.consumers) {
      if (!client.name.empty() && !groups.insert(client.name).second)
        imported_.remark(
            "Several consumers of an application share a group.id. In the scenario, each has its own group.");
      imported_.consumers.push_back(std::move(client));
    }
  }

 private:
  AppClients clients_with(const std::vector<std::string>& active) {
    const bool quarkus = application_.quarkus;
    AppProperties properties =
        quarkus ? merge_quarkus(application_, active) : merge_spring(application_, active, usage_, imported_);
    // Without files or variables of Spring, a container can run any program.
    const bool is_known = quarkus || !application_.documents.empty() || !properties.below("spring.").empty();
    AppClients clients = quarkus    ? read_quarkus_clients(properties, imported_)
                         : is_known ? read_spring_clients(properties, imported_)
                                    : AppClients{};
    properties.list_rest(imported_);
    const int containers = application_.environment != nullptr ? application_.environment->instances : 1;
    for (auto* kind : {&clients.producers, &clients.consumers})
      for (auto& [key, client] : *kind) {
        client.instances = std::min(client.instances * std::clamp(containers, 1, 1'000), 1'000);
        client.has_counted_instances = application_.environment != nullptr;
        if (client.cluster.bootstrap.empty())
          client.cluster.bootstrap = bootstrap_of(key, kind == &clients.producers, properties);
        if (containers > 1 && client.keys.contains("static"))
          imported_.remark("Each container is assumed to have its own group.instance.id.");
      }
    return clients;
  }

  // The address of a channel or of one kind of client overrides that of the application.
  std::string bootstrap_of(const std::string& channel, bool is_producer, AppProperties& properties) const {
    const std::string direction = is_producer ? "outgoing." : "incoming.";
    const std::string side = is_producer ? "producer" : "consumer";
    const std::vector<std::string> spring{"spring.kafka." + side + ".bootstrapservers",
                                          "spring.kafka.bootstrapservers"};
    const std::vector<std::string> quarkus{"mp.messaging." + direction + channel + ".bootstrap.servers",
                                           "mp.messaging.connector.smallrye-kafka.bootstrap.servers",
                                           "kafka.bootstrap.servers"};
    for (const std::string& path : application_.quarkus ? quarkus : spring)
      if (AppProperty* servers = properties.find(path)) return properties.take(*servers).value_or("");
    return "";
  }

  // A variant cannot remove a client, change its topics or end its transactions.
  void add_variant(const std::string& profile, std::map<std::string, ImportedClient>& base,
                   const std::map<std::string, ImportedClient>& others, Section section) {
    imported_.place = application_.documents.front().path;
    const auto omit = [&](const char* what) {
      imported_.omit("profile " + profile, "compared with " + base_name_ + ", " + what);
    };
    for (const auto& [key, client] : base)
      if (!others.contains(key)) omit("it lacks a client, but all variants have the same clients");
    for (const auto& [key, other] : others) {
      const auto [entry, added] = base.try_emplace(key, other);
      ImportedClient& client = entry->second;
      if (added) omit("it adds a client, which all variants have");
      if (client.topics != other.topics) omit("it changes a topic, but all variants have the same topics");
      if (client.config.contains("transactional.id") != other.config.contains("transactional.id")) {
        omit("it turns a producer's transactions on or off; import it with --profile");
        continue;
      }
      if (client.is_pipeline() && other.is_pipeline() && client.keys.at("delivery") != other.keys.at("delivery")) {
        omit("it changes processing.guarantee; import it with --profile");
        continue;
      }
      if (client.has_random_group() != other.has_random_group()) {
        omit("it adds or removes the group of a binding; import it with --profile");
        continue;
      }
      if (error_handling(client.keys) != error_handling(other.keys)) {
        omit("it changes the retries or the dead letter topic of a binding; import it with --profile");
        continue;
      }
      ImportedProfile changes = profile_difference(client, other, section, imported_.release.number);
      if (changes.config.empty() && changes.output_config.empty() && changes.keys.empty() && changes.instances == 0)
        continue;
      client.profiles[profile] = std::move(changes);
      if (!std::ranges::contains(imported_.profiles, profile)) imported_.profiles.push_back(profile);
      imported_.base_profile = base_name_;
    }
  }

  // Names the container of an application for which no client was found, unless it is listed already.
  void list_container() {
    const ApplicationEnvironment* environment = application_.environment;
    if (environment == nullptr || environment->label.empty()) return;
    for (const auto& entry : imported_.omissions)
      if (entry.first.first == environment->label) return;
    imported_.place = environment->place;
    imported_.omit(environment->label, "no client settings were found; if it is a client, import its configuration");
  }

  void list_unused_documents() {
    if (application_.quarkus) return;
    for (const AppDocument& document : application_.documents) {
      if (usage_.documents.contains(&document)) continue;
      AppProperties properties{true};
      properties.overlay(document.properties, document.path);
      properties.list_rest(imported_, "its document is active in no variant; select profiles with --profile");
    }
  }

  const Application& application_;
  SpringUsage& usage_;
  ImportedConfig& imported_;
  std::string base_name_;
};

}  // namespace

bool is_application_file(const InputFile& file) {
  if (file.extension == ".env" || file.extension == ".sh") return false;
  bool has_kafka_setting = false;
  for (const Variables& document : documents_in(file))
    for (const auto& [name, value] : document) {
      if (name.contains('.') && name.find_first_of(" \t") == std::string::npos &&
          (name.starts_with("spring.") || is_quarkus_name(name)))
        return true;
      has_kafka_setting = has_kafka_setting || name == "bootstrap.servers" || name.starts_with("services.");
    }
  return !has_kafka_setting && file_position(file).stem.empty();
}

void read_application_files(const InputFiles& files, ImportedConfig& imported) {
  std::vector<Application> applications = group_files(files);
  assign_containers(applications, imported);
  SpringUsage usage;
  for (const Application& application : applications)
    if (application.documents.empty() ||
        !usage.imports.contains(std::filesystem::path{application.documents.front().path}.lexically_normal().string()))
      ApplicationReader{application, usage, imported}.read();
}

}  // namespace kafkasim::sim
