// Builds the clients of an application from its properties, and has the reader of each framework.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/import/applications/properties.hpp"

namespace kafkasim::sim {

/// The clients of an application with one set of active profiles. The key, such as a channel's name, identifies a
/// client across profiles.
struct AppClients {
  std::map<std::string, ImportedClient> producers, consumers;
};

/// Collects the settings of one client. A later value overrides an earlier one.
class ClientDraft {
 public:
  ClientDraft(Section section, AppProperties& properties, ImportedConfig& imported)
      : section_{section}, properties_{&properties}, imported_{&imported} {}

  /// Sets a default of the framework, unless the setting has a value.
  void set_default(const std::string& name, const std::string& value);
  /// Does nothing if `property` is null. With `converts`, the value may have Spring's units and spellings.
  void set(const std::string& name, AppProperty* property, bool converts = false);
  /// Sets the Kafka settings below `prefix`. With `shared`, it skips the names that this kind of client lacks.
  void set_below(std::string_view prefix, bool shared);
  /// Removes the value of a property, and lists the property with this reason.
  void ignore(const std::string& name, const std::string& reason);
  /// Returns the property that has set `name`, or null.
  AppProperty* source(const std::string& name) const;
  Section section() const { return section_; }

  /// Checks the settings. group.id becomes the name, and group.instance.id becomes the key `static`.
  ImportedClient finish() const;

 private:
  struct Value {
    std::optional<std::string> text;
    AppProperty* source = nullptr;  // null for a default
  };
  Section section_;
  AppProperties* properties_;
  ImportedConfig* imported_;
  std::map<std::string, Value> values_;
};

/// Returns the value of a setting in lower case, or "".
std::string setting_of(const ImportedClient& client, const std::string& name);
/// Returns the number of threads that `property` sets. It is 1 if `property` is null, or invalid and therefore listed.
int take_concurrency(AppProperty* property, AppProperties& properties, ImportedConfig& imported);

/// The profiles that the files activate.
std::vector<std::string> active_spring_profiles(const Application& application);
/// Adds the included profiles and the members of groups. Later profiles override earlier ones.
std::vector<std::string> expand_spring_profiles(const Application& application, const std::vector<std::string>& active);
/// The profiles that the files mention.
std::vector<std::string> named_spring_profiles(const Application& application);
/// Records the documents that were used, and the paths of the files that spring.config.import has loaded.
struct SpringUsage {
  std::set<const AppDocument*> documents;
  std::set<std::string> imports;
};
AppProperties merge_spring(const Application& application, const std::vector<std::string>& active, SpringUsage& usage,
                           ImportedConfig& imported);
AppClients read_spring_clients(AppProperties& properties, ImportedConfig& imported);
/// Sets the commits of a listener container. `ack_mode` may be null. A batch listener gets all records of a poll.
void apply_container(ImportedClient& consumer, AppProperty* ack_mode, bool takes_batches, AppProperties& properties,
                     ImportedConfig& imported);
/// Reads the bindings of Spring Cloud Stream. The drafts have the settings of spring.kafka.
void read_bindings(const ClientDraft& producer, const ClientDraft& consumer, AppProperties& properties,
                   AppClients& clients, ImportedConfig& imported);

/// Reads the Kafka Streams settings below `prefix` into drafts that may have settings already, and adds the pipeline
/// `streams` to the consumers.
void read_streams(const std::string& prefix, AppProperty* application_id, ClientDraft producer, ClientDraft consumer,
                  AppProperties& properties, AppClients& clients, ImportedConfig& imported);

std::vector<std::string> active_quarkus_profiles(const Application& application);
std::vector<std::string> named_quarkus_profiles(const Application& application);
AppProperties merge_quarkus(const Application& application, const std::vector<std::string>& active);
AppClients read_quarkus_clients(AppProperties& properties, ImportedConfig& imported);

}  // namespace kafkasim::sim
