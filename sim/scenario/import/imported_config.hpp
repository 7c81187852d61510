// The cluster and the clients that `kafkasim import` finds in the files of other tools, and the reader of each format.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/release.hpp"
#include "sim/scenario/import/variables.hpp"
#include "sim/scenario/schema/kafka_settings.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

/// Holds only modelled settings, because the values of other settings may be passwords.
using ImportedSettings = std::map<std::string, std::string>;

/// One broker, or `count` brokers with the same configuration.
struct ImportedBroker {
  int count = 1;
  ImportedSettings config;
  bool combined = false;  // it is also a controller
};

struct ImportedTopic {
  std::string name;
  std::string partitions, replicas;  // empty if not specified
  ImportedSettings config;
};

/// The differences of a client when a Spring profile is active.
struct ImportedProfile {
  ImportedSettings config;
  int instances = 0;  // 0 if the profile does not change it
};

struct ImportedClient {
  std::string name, topic;  // empty if not specified
  std::string commit;       // the value of the scenario key `commit`; empty if not specified
  int instances = 1;
  ImportedSettings config;
  std::map<std::string, ImportedProfile> profiles;
};

/// The properties of a Spring application from one document of a file, or from one container's environment.
struct SpringDocument {
  std::string application;   // identifies the documents that belong together
  std::string place;         // the file or service, for messages
  std::string file_profile;  // the PROFILE of application-PROFILE.yml
  Variables properties;
};

/// The reason why a setting is omitted from the scenario.
enum class OmissionKind : std::uint8_t {
  may_affect_result,  // the real system may behave differently without it
  deployment,         // connections, security, directories or metrics
  removed,            // only other releases than that of the scenario have it
  unknown,            // unknown to Kafka
};

/// The release and the mode of the scenario.
struct ImportedRelease {
  std::string name;  // the value of the key `kafka`; empty for the newest release
  Release number = kNewestRelease;
  int zookeeper_servers = 0;  // 0 in KRaft mode
};

/// An omitted setting, with the files or services that contain it.
struct Omission {
  OmissionKind kind = OmissionKind::may_affect_result;
  std::vector<std::string> places;
};

/// Collects the content of all imported files.
class ImportedConfig {
 public:
  ImportedRelease release;         // it decides which settings are valid
  std::set<std::string> releases;  // the versions that the files name for the brokers
  int zookeeper_servers = 0;       // the number that the files name
  bool has_kraft_roles = false;    // a node has process.roles, or a Strimzi node pool has controllers
  std::vector<ImportedBroker> brokers;
  int controllers = 0;                 // nodes that are only controllers
  ImportedSettings controller_config;  // the settings of those nodes
  int pool_brokers = 0;                // brokers in Strimzi node pools; if not 0, it replaces the counts in `brokers`
  int pool_combined = 0;               // those of them that are also controllers
  std::vector<ImportedTopic> topics;
  std::vector<ImportedClient> producers, consumers;
  std::vector<SpringDocument> spring;  // consumed by read_spring()
  std::vector<std::string> profiles;   // the Spring profiles that change a client
  std::string base_profile;            // the profile that `producers` and `consumers` describe
  std::map<std::pair<std::string, std::string>, Omission> omissions;  // by the name in the file and the reason
  std::vector<std::string> remarks;                                   // comments for the top of the scenario
  std::string place;                                                  // the file or service that is being read

  /// Whether the files contain nothing that a scenario can describe.
  bool empty() const {
    return brokers.empty() && controllers + pool_brokers == 0 && topics.empty() && producers.empty() &&
           consumers.empty();
  }

  /// Returns the value for the scenario, or records an omission and returns nullopt. `written` is the name that the
  /// file uses. `value` is nullopt if it comes from an unknown variable.
  std::optional<std::string> checked_value(Section section, std::string_view name,
                                           const std::optional<std::string>& value, const std::string& written);
  /// Checks a setting and adds it to `settings`. If it is set twice, the first value is used.
  void add_setting(Section section, std::string_view name, const std::optional<std::string>& value,
                   const std::string& written, ImportedSettings& settings);
  /// Calls add_setting() for each entry of a map from Kafka's names to values. `map` may be null.
  void add_settings(Section section, const Node* map, ImportedSettings& settings);
  /// Records the Kafka version at the start of `text`, if there is one.
  void add_release(std::string_view text);
  /// Records the Kafka version of an image, if its publisher is known.
  void add_broker_image(std::string_view image);
  /// Records that a setting is omitted, so that the command can report it.
  void omit(const std::string& written, const std::string& reason, OmissionKind kind = OmissionKind::may_affect_result);
};

/// Reads files in any supported format. Throws OutputError if a file is unreadable or its format is not recognized.
ImportedConfig import_files(const std::vector<std::string>& paths);

/// Chooses the release and the mode that the files describe. `remarks` gets the assumptions behind the choice.
ImportedRelease choose_release(const ImportedConfig& imported, std::vector<std::string>& remarks);

/// Returns false if the properties are not Kafka settings. If they fit a producer and a consumer equally well, the file
/// name in `path` decides.
bool read_kafka_properties(const Variables& properties, const std::string& path, ImportedConfig& imported);

/// Reads a Docker Compose file. Relative paths in it start at `folder`.
void read_compose(const Node& document, const std::string& folder, ImportedConfig& imported);

/// Reads the environment of a container (KAFKA_NUM_PARTITIONS, SPRING_KAFKA_PRODUCER_ACKS). `known` resolves `${X}` in
/// the values. If `is_broker` is true, the container stands for `count` brokers.
void read_environment(const Variables& variables, const Variables& known, bool is_broker, int count,
                      ImportedConfig& imported);

/// Returns the broker setting that an environment variable stands for, or "".
std::string setting_of_variable(std::string_view variable);

/// Reads the `kafka-topics --create` calls in a shell command. Returns whether it added a topic.
bool read_topic_commands(std::string_view command, const Variables& known, ImportedConfig& imported);

/// Reads a Strimzi resource (Kafka, KafkaNodePool or KafkaTopic), or a Kubernetes list of resources.
void read_strimzi_resource(const Node& document, ImportedConfig& imported);

/// Adds one YAML document of a Spring application. Returns false if the document has no Spring property.
bool add_spring_document(const Node& document, const std::string& path, ImportedConfig& imported);
/// Like add_spring_document() for a properties file, in which "#---" separates the documents.
bool add_spring_properties(std::string_view text, const std::string& path, ImportedConfig& imported);
/// Converts the collected Spring documents to clients. Call it after all files have been read.
void read_spring(ImportedConfig& imported);

/// Returns the YAML text of a scenario. It adds an example topic, producer or consumer if the files define none.
std::string write_scenario(ImportedConfig& imported, const std::string& name);

/// Returns the node at the end of a path of keys, or null. `node` may be null.
const Node* find_below(const Node* node, std::initializer_list<std::string_view> path);
/// Returns the text of a scalar, or "" for any other node and for null.
std::string text_of(const Node* node);

/// Parses a whole number from 1 to `max`. Returns 0 for any other text.
int parse_count(std::string_view text, int max = 100);

}  // namespace kafkasim::sim
