// Selects and orders the documents of a Spring Boot application: profiles, profile groups and spring.config.import.
#include <algorithm>
#include <filesystem>

#include "sim/common/util/output_error.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/import/applications/clients.hpp"
#include "sim/import/applications/spring_names.hpp"
#include "sim/import/applications/spring_profiles.hpp"
#include "sim/scenario/literals/text_file.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMaxProfiles = 50;
constexpr int kMaxImports = 20;

// Returns the values of a normalized path as a comma-separated list.
std::string list_at(const Variables& properties, std::string_view path) {
  std::vector<std::string> items;
  for (auto at = properties.lower_bound("spring."); at != properties.end() && at->first.starts_with("spring."); ++at)
    if (spring_path(at->first) == path) items.push_back(at->second);
  return joined(items, ",");
}

// The key spring.profiles is the form of Spring Boot 2.3 and older.
std::string condition_of(const Variables& properties) {
  const std::string condition = list_at(properties, "spring.config.activate.onprofile");
  return condition.empty() ? list_at(properties, "spring.profiles") : condition;
}

bool applies(const Variables& properties, const std::vector<std::string>& profiles) {
  return list_at(properties, "spring.config.activate.oncloudplatform").empty() &&
         profile_matches(condition_of(properties), profiles);
}

// The properties that Spring reads before it knows the profiles.
AppProperties unconditional_properties(const Application& application) {
  AppProperties properties{true};
  for (const AppDocument& document : application.documents)
    if (document.profile.empty() && condition_of(document.properties).empty())
      properties.overlay(document.properties, document.path);
  properties.overlay(application.environment);
  return properties;
}

std::vector<std::string> profiles_at(AppProperties& properties, const std::string& path) {
  AppProperty* property = properties.find(spring_path(path));
  const std::string list = property == nullptr ? "" : properties.take(*property).value_or("");
  return list_items(list.starts_with('@') ? "" : list);  // Maven replaces @name@ during the build
}

bool add_profile(std::vector<std::string>& profiles, const std::string& name) {
  if (profiles.size() >= kMaxProfiles || std::ranges::contains(profiles, name)) return false;
  profiles.push_back(name);
  return true;
}

void add_with_group(const std::string& name, const Application& application, AppProperties& properties,
                    std::vector<std::string>& profiles) {
  if (!add_profile(profiles, name)) return;
  std::vector<std::string> members = profiles_at(properties, "spring.profiles.group." + name);
  for (const AppDocument& document : application.documents)  // before Spring Boot 2.4, a profile could include others
    if (document.profile == name || condition_of(document.properties) == name)
      for (const std::string& member : list_items(list_at(document.properties, "spring.profiles.include")))
        members.push_back(member);
  for (const std::string& member : members) add_with_group(member, application, properties, profiles);
}

// An active profile without a document probably has a file that the user has not passed.
void list_missing_profiles(const Application& application, AppProperties& properties, ImportedConfig& imported) {
  const std::vector<std::string> known = named_spring_profiles(application);
  for (const char* path : {"spring.profiles.active", "spring.profiles.include"}) {
    AppProperty* property = properties.find(path);
    if (property == nullptr || !imported.options.profiles.empty()) continue;
    const std::vector<std::string> names = profiles_at(properties, path);
    if (names.empty() && contains_any(property->value, {"${", "@"}))
      omit_property(*property, "its value comes from a variable; select profiles with --profile", imported);
    for (const std::string& name : names)
      if (name != "default" && !std::ranges::contains(known, name))
        omit_property(*property, "no imported file has the profile " + name + "; pass its file if there is one",
                      imported);
  }
}

// Names a location of spring.config.import. Of an address, it names only the scheme, as the rest may have a password.
std::string why_not_imported(std::string location) {
  for (const std::string_view prefix : {"optional:", "classpath:", "file:"})
    if (location.starts_with(prefix)) location.erase(0, prefix.size());
  if (location.find("${") < location.find(':')) return "a location with a placeholder names no readable file";
  const std::size_t end = location.find_first_of(":@?");
  if (end == std::string::npos) return location + " is not a readable file next to this one";
  return "the import reads only files, and not the location " + location.substr(0, end + 1);
}

// Overlays documents. An imported file overrides the document that imports it.
struct SpringMerger {
  const std::vector<std::string>& profiles;
  SpringUsage& usage;
  ImportedConfig& imported;
  AppProperties properties{true};
  std::set<std::string> loaded;

  void overlay(const Variables& document, const std::string& path) {
    properties.overlay(document, path);
    for (const std::string& location : list_items(list_at(document, "spring.config.import"))) {
      if (load(properties.expand(location).value_or(""), path)) continue;
      imported.place = path;
      imported.omit("spring.config.import", why_not_imported(location));
    }
  }

  bool load(std::string location, const std::string& importer) {
    for (const std::string_view prefix : {"optional:", "classpath:/", "classpath:", "file:"})
      if (location.starts_with(prefix)) location.erase(0, prefix.size());
    const std::size_t hint = location.ends_with(']') ? location.rfind('[') : std::string::npos;  // .env[.properties]
    const std::filesystem::path name{location.substr(0, hint)};
    if (name.empty() || name.is_absolute() || std::ssize(loaded) >= kMaxImports) return false;
    InputFile file;
    file.path = (std::filesystem::path{importer}.parent_path() / name).lexically_normal().string();
    file.extension =
        hint == std::string::npos ? name.extension().string() : location.substr(hint + 1, location.size() - hint - 2);
    const bool yaml = file.extension == ".yml" || file.extension == ".yaml";
    if (!yaml && file.extension != ".properties") return false;
    const TextFile content = read_text_file(file.path, yaml ? TextEncoding::utf8 : TextEncoding::latin1);
    if (content.problem) throw OutputError{problem_text(file.path, *content.problem)};
    if (!content.text) return false;
    file.text = *content.text;
    if (yaml) {
      ForeignYaml parsed = parse_foreign_yaml(file.text);
      if (parsed.broken_line > 0) return false;
      file.documents = std::move(parsed.documents);
    }
    if (!loaded.insert(file.path).second) return true;
    usage.imports.insert(file.path);
    for (const Variables& document : documents_in(file)) {
      if (applies(document, profiles)) {
        overlay(document, file.path);
      } else {
        imported.place = file.path;
        imported.omit("spring.config.activate", "a document of this imported file is inactive with some profiles");
      }
    }
    return true;
  }
};

}  // namespace

std::vector<std::string> active_spring_profiles(const Application& application) {
  AppProperties properties = unconditional_properties(application);
  return profiles_at(properties, "spring.profiles.active");
}

std::vector<std::string> expand_spring_profiles(const Application& application,
                                                const std::vector<std::string>& active) {
  AppProperties properties = unconditional_properties(application);
  std::vector<std::string> named;
  for (const AppDocument& document : application.documents)  // the includes of all sources add up
    if (document.profile.empty() && condition_of(document.properties).empty())
      for (const std::string& name :
           list_items(properties.expand(list_at(document.properties, "spring.profiles.include")).value_or("")))
        named.push_back(name);
  for (const std::string& name : profiles_at(properties, "spring.profiles.include")) named.push_back(name);
  named.append_range(active);
  if (named.empty()) named = profiles_at(properties, "spring.profiles.default");
  if (named.empty()) named = {"default"};
  std::vector<std::string> profiles;
  for (const std::string& name : named) add_with_group(name, application, properties, profiles);
  return profiles;
}

std::vector<std::string> named_spring_profiles(const Application& application) {
  constexpr std::string_view kGroup = "spring.profiles.group.";
  std::vector<std::string> profiles;
  for (const AppDocument& document : application.documents) {
    if (!document.profile.empty()) add_profile(profiles, document.profile);
    for (const std::string& name : profiles_in(condition_of(document.properties))) add_profile(profiles, name);
    for (const auto& [written, value] : document.properties)
      if (written.starts_with(kGroup))
        add_profile(profiles, written.substr(kGroup.size(), written.find('[') - kGroup.size()));
  }
  return profiles;
}

AppProperties merge_spring(const Application& application, const std::vector<std::string>& active, SpringUsage& usage,
                           ImportedConfig& imported) {
  const std::vector<std::string> profiles = expand_spring_profiles(application, active);
  SpringMerger merger{profiles, usage, imported, AppProperties{true}, {}};
  std::vector<std::string> file_profiles{""};
  file_profiles.append_range(profiles);
  for (const std::string& profile : file_profiles)
    for (const AppDocument& document : application.documents)
      if (document.profile == profile && applies(document.properties, profiles)) {
        usage.documents.insert(&document);
        merger.overlay(document.properties, document.path);
      }
  merger.properties.overlay(application.environment);
  list_missing_profiles(application, merger.properties, imported);
  for (const auto& [name, property] : merger.properties.below("spring.config."))
    if (name == "location" || name.starts_with("additional") || property->written == "SPRING_CONFIG_IMPORT")
      omit_property(*property, "these files are not read", imported);
  return std::move(merger.properties);
}

}  // namespace kafkasim::sim
