// The properties of a Spring Boot or Quarkus application, after its files and variables have been merged.
#pragma once

#include <initializer_list>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/import/readers.hpp"

namespace kafkasim::sim {

/// One document of a configuration file, with dotted keys.
struct AppDocument {
  std::string path;
  std::string profile;  // the PROFILE of application-PROFILE.yml
  Variables properties;
};

/// The documents of an application in ascending precedence, and the container that runs it.
struct Application {
  std::string folder;
  bool quarkus = false;
  std::vector<AppDocument> documents;
  const ApplicationEnvironment* environment = nullptr;
};

struct AppProperty {
  std::string written, value, place;
  bool taken = false;                             // a reader has used or listed it
  bool has_default = false;                       // its value contains the default of a placeholder
  std::vector<std::string> unset_variables = {};  // the placeholder for which take() found no value
};

/// Remembers which properties were taken, so that list_rest() can report all others.
class AppProperties {
 public:
  /// With `relaxed`, paths are normalized by spring_path(). Otherwise they are the names as written.
  explicit AppProperties(bool relaxed) : relaxed_{relaxed} {}

  /// Each call overrides the earlier ones.
  void overlay(const Variables& properties, const std::string& place);
  /// Overlays the variables, then the -D options of the JVM, then SPRING_APPLICATION_JSON. `environment` may be null.
  void overlay(const ApplicationEnvironment* environment);

  /// Returns null if the property is not set.
  AppProperty* find(std::string_view path);
  /// Returns the properties whose paths start with `prefix`, each with the rest of its path.
  std::vector<std::pair<std::string, AppProperty*>> below(std::string_view prefix);
  /// Returns the value with its placeholders replaced, or nullopt if one of them has no value.
  std::optional<std::string> take(AppProperty& property);
  /// Like take(), but returns "" if `property` is null. It lists a property whose value is unknown.
  std::string take_text(AppProperty* property, ImportedConfig& imported);
  /// Replaces each ${name} and ${name:default}.
  std::optional<std::string> expand(std::string_view text);

  /// Lists the properties that concern Kafka and were not taken. A `reason` replaces the usual ones.
  void list_rest(ImportedConfig& imported, const std::string& reason = "");
  /// Whether a property concerns Kafka.
  bool mentions_kafka() const;

 private:
  std::optional<std::string> expand(std::string_view text, int depth, int& budget);
  AppProperty* find_placeholder(const std::string& name);

  bool relaxed_;
  int defaults_used_ = 0;
  std::vector<std::string> unset_;                              // for AppProperty::unset_variables
  std::map<std::string, AppProperty, std::less<>> properties_;  // by path
  std::map<std::string, std::string> variables_;                // the path of each variable, by its letters_of()
};

/// Lists the property as omitted and marks it as taken.
void omit_property(AppProperty& property, const std::string& reason, ImportedConfig& imported,
                   OmissionKind kind = OmissionKind::may_affect_result);

/// Passes the placeholders without a value to ImportedConfig::note_unset_variables().
void note_unset_placeholders(const AppProperty& property, ImportedConfig& imported);

/// Lists a property for which take() returned nullopt.
void omit_undetermined_property(const AppProperty& property, ImportedConfig& imported);

/// Returns only the letters and digits, in lower case. A variable and the property that it sets have the same result.
std::string letters_of(std::string_view name);

bool contains_any(std::string_view text, std::initializer_list<std::string_view> words);

/// Returns the documents of a YAML or properties file.
std::vector<Variables> documents_in(const InputFile& file);

}  // namespace kafkasim::sim
