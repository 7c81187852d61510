// The nodes, topics, users and clients that `kafkasim import` finds in the files of other tools.
#pragma once

#include <cstdint>
#include <functional>
#include <initializer_list>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/release.hpp"
#include "sim/scenario/schema/kafka_settings.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

/// Names and values from a file or an environment.
using Variables = std::map<std::string, std::string, std::less<>>;

/// Holds only modelled settings, because the values of other settings may be passwords.
using ImportedSettings = std::map<std::string, std::string>;

/// Scenario keys with their values, such as {"on.assigned", "commit"}. "a/b" is the key b in the map a.
using ScenarioKeys = std::map<std::string, std::string>;

struct ImportOptions {
  std::string cluster;                // --cluster; readers report all clusters, and the import selects afterwards
  std::vector<std::string> profiles;  // --profile: the active profiles of Compose, Spring Boot and Quarkus
};

/// A broker setting that has not been checked yet.
struct RawSetting {
  std::string name;                  // Kafka's name
  std::optional<std::string> value;  // nullopt if it comes from an unknown variable
  std::string written;               // the name in the file; empty for a default of an image, chart or operator
  std::vector<std::string> unset_variables = {};  // why `value` is unknown, if the reader knows that
};

/// A broker or controller, or `count` equal ones. Report every setting, also process.roles, node.id, the voters,
/// zookeeper.connect, cluster.id, log.dirs, broker.rack and the listeners. The import interprets, checks and lists
/// them.
struct ImportedNode {
  std::string name;                  // the service, pool or file, for messages
  std::string cluster;               // empty if the files do not name it
  int count = 1;                     // equal nodes may share a node.id here
  std::vector<RawSetting> settings;  // the first entry for a name wins; later ones are listed as overridden
  std::vector<std::string> hosts;    // further host names, to match voters and bootstrap addresses
  std::string version;               // begins with the Kafka version, as in "3.7.1"; see kafka_version_of_image()
  std::vector<std::string> racks;    // the nodes are spread over these racks in turn; it replaces broker.rack
  int log_dirs = 0;                  // if not 0, it replaces the number of directories in log.dirs
  std::string disk_capacity;         // of each log directory, as a size of a scenario, such as "100GiB"
  int zookeeper_servers = 0;         // if not 0, it replaces the number of servers in zookeeper.connect
  bool ephemeral = false;            // the node loses its data when it is replaced
  bool is_sample = false;            // it comes from the file of one node, so the cluster may have more nodes
  bool is_excerpt = false;           // it comes from pasted text, so a missing setting may have any value
};

/// Says to which cluster a topic, user or client belongs. With neither value, it belongs to every cluster.
struct ClusterReference {
  std::string name;       // as in ImportedNode::cluster
  std::string bootstrap;  // "host:port,host:port"; it is never printed
};

struct ImportedTopic {
  std::string name;
  std::string partitions, replicas;  // empty if not specified
  ImportedSettings config;
  std::vector<std::vector<int>> assignment;  // for each partition, the real node ids of its replicas
  ClusterReference cluster;
  std::string place;  // for messages; may be empty
  bool may_have_more_partitions = false;  // only the logs of single members show `partitions`
  bool is_assumed = false;                // no file defines it
  bool is_dedicated = false;              // a client whose topics are unknown is not assumed to use it
};

struct ImportedAcl {
  std::string resource;                 // "topic", "group" or "transactional.id"; the reader lists other kinds
  std::string name;                     // "*" matches every name
  bool is_prefix = false;               // `name` is a prefix
  bool allows = true;                   // otherwise it denies
  std::vector<std::string> operations;  // in lower case, such as "read", "write", "describe", "create" and "all"
};

struct ImportedUser {
  std::string principal;  // without "User:"
  std::vector<ImportedAcl> acls;
  ScenarioKeys quotas;  // producer_byte_rate and consumer_byte_rate ("1024B/s"), request_percentage ("50")
  ClusterReference cluster;
};

/// The differences of a client when a profile is active.
struct ImportedProfile {
  ImportedSettings config, output_config;
  int instances = 0;  // 0 if the profile does not change it
  ScenarioKeys keys;  // also `commit`
};

/// A producer, a consumer group or a pipeline, which is listed with the groups. A producer with transactional.id in
/// `config` gets a `transaction` key.
struct ImportedClient {
  std::string name;                       // of a consumer: its group.id; empty if not specified
  std::string stand_in;                   // names a group without a known group.id; the reader states that
  std::vector<std::string> topics;        // empty if not specified; a topic that no file creates is added
  std::string commit;                     // the value of the scenario key `commit`; empty if not specified
  int instances = 1;                      // the producer's instances or the group's members
  bool has_counted_instances = false;     // a tool, the group's leader or a deployment shows all `instances`
  bool is_example = false;                // no file describes it
  std::string own_topic;                  // replaces the usual guess if `topics` is empty
  std::string dead_letter_topic;          // of `on.failure`; it is added if no file creates it
  std::vector<std::vector<std::string>> member_topics;  // by member, if they differ in any way; empty: all `topics`
  std::vector<std::pair<std::string, int>> assigned;    // the partitions of assign(); `topics` has their topics
  bool librdkafka = false;                // `config` has the names of librdkafka
  std::string principal;
  ImportedSettings config;
  ScenarioKeys keys;  // further keys of the client; `pattern` replaces `topics`
  std::map<std::string, ImportedProfile> profiles;
  ClusterReference cluster;

  // Only of a pipeline, whose consumer has the other values.
  ImportedSettings output_config;  // of its producer
  std::string output_topic;

  bool is_pipeline() const { return keys.contains("delivery"); }
  bool has_random_group() const { return keys.contains("group"); }
};

/// The environment of a container or an environment file that configures an application.
struct ApplicationEnvironment {
  std::string place;    // the service or file
  Variables variables;  // all of them, with their names as written; an unknown value is "${NAME}"
  int instances = 1;
  std::string label;  // as in Container
};

/// The reason why a setting is omitted from the scenario.
enum class OmissionKind : std::uint8_t {
  may_affect_result,  // the real system may behave differently without it
  possible_client,    // a service, workload or container that does not mention Kafka
  deployment,         // addresses, credentials, serializers, directories, metrics or the startup
  irrelevant,         // it changes nothing in a simulation, for the given reason
  removed,            // only other releases than that of the scenario have it
  unknown,            // unknown to Kafka
  unused,             // the real system does not use it either: it is overridden, or its service does not start
  controller,         // a broker setting on a dedicated controller
  other_cluster,      // it belongs to a cluster that was not selected
  converted,          // not omitted: other keys of the scenario express it
};

/// The release and the mode of the scenario.
struct ImportedRelease {
  std::string name;  // the value of the key `kafka`; empty for the default release
  Release number = kDefaultRelease;
  int zookeeper_servers = 0;  // 0 in KRaft mode
  bool is_assumed = false;    // the files do not give the release of each broker
};

/// A name appears in one list only: that of its kind with the highest rank.
inline int rank_of(OmissionKind kind) { return kind == OmissionKind::may_affect_result ? 100 : static_cast<int>(kind); }

/// An omitted setting, with the files or services that contain it.
struct Omission {
  OmissionKind kind = OmissionKind::may_affect_result;
  std::vector<std::string> places;
};

/// Names lines that the import has not used, or has had to interpret. It never quotes them: they may be secrets.
struct LineWarning {
  std::string path, reason;
  int first = 0, last = 0;
};

/// Collects the content of all imported files. Texts are escaped when they are printed.
class ImportedConfig {
 public:
  ImportOptions options;
  ImportedRelease release;  // it decides which settings are valid
  std::vector<ImportedNode> nodes;
  std::vector<ImportedTopic> topics;
  std::set<int> broker_ids;               // of the brokers that a running cluster has, as far as its tools show them
  int broker_count = 0;                   // of a running cluster; 0 unless a tool has counted them
  ImportedSettings cluster_settings;      // of a running cluster; they override the files of its brokers
  std::set<std::string> client_versions;  // of Kafka, from the logs of clients
  std::vector<ImportedUser> users;
  std::vector<ImportedClient> producers, consumers;
  std::vector<ApplicationEnvironment> environments;        // for read_application_files()
  std::vector<ApplicationEnvironment> other_environments;  // they do not name Kafka, but may fill placeholders
  std::vector<std::string> profiles;                       // the profiles that change a client; each becomes a variant
  std::string base_profile;                                // the profile that `producers` and `consumers` describe
  std::map<std::pair<std::string, std::string>, Omission> omissions;  // by the name in the file and the reason
  std::vector<LineWarning> warnings;
  std::vector<std::string> remarks;                                   // comments for the top of the scenario
  std::string place;                                                  // the file or service that is being read

  /// Whether the files contain nothing that a scenario can describe.
  bool empty() const {
    return nodes.empty() && topics.empty() && users.empty() && producers.empty() && consumers.empty() &&
           broker_ids.empty() && cluster_settings.empty();
  }

  /// Returns the value for the scenario, or records an omission and returns nullopt. `written` is the name that the
  /// file uses. `value` is nullopt if it comes from an unknown variable.
  std::optional<std::string> checked_value(Section section, std::string_view name,
                                           const std::optional<std::string>& value, const std::string& written);
  /// Checks a setting and adds it to `settings`. If it is set twice, the first value is used.
  void add_setting(Section section, std::string_view name, const std::optional<std::string>& value,
                   const std::string& written, ImportedSettings& settings);
  /// Records that a setting is omitted, so that the command can report it.
  void omit(const std::string& written, const std::string& reason, OmissionKind kind = OmissionKind::may_affect_result);
  /// Remembers the variables without a value that `written` uses. Only omit_undetermined() prints them, because a part
  /// of a password can look like a variable. `where` says where the user can define them, such as "in the .env file".
  void note_unset_variables(const std::string& written, const std::vector<std::string>& names, std::string_view where);
  /// Lists a setting whose value is unknown, with the cause and the remedy, and adds a comment to the scenario.
  void omit_undetermined(const std::string& written);
  /// Adds a sentence to the comments at the top of the scenario, unless it is there already.
  void remark(const std::string& text);
  /// Records a file that another file refers to. It is not read a second time if the command line names it, too.
  void add_referenced_file(const std::string& path);
  bool is_referenced_file(const std::string& path) const;

 private:
  std::vector<std::string> referenced_files_;
  struct UnsetVariables {
    std::vector<std::string> names;
    std::string where;
  };
  std::map<std::string, UnsetVariables> unset_variables_;  // by the name of the setting in the file
};

/// Returns the Kafka version of a client that logs this version, such as "3.7.1" or "7.6.0-ccs".
std::string kafka_version_of_client(std::string_view version);
/// Returns the Kafka version in the tag of an image, or "" if the tag has none or the publisher is unknown.
std::string kafka_version_of_image(std::string_view image);

/// Returns the value of a broker setting whose text may contain kUnknownText, or nullopt if a part that the simulator
/// uses is unknown. Of a list of addresses or directories, it uses only the number of items.
std::optional<std::string> usable_broker_value(std::string_view name, std::string text);

/// Reads the text of a server.properties file, for ImportedNode::settings.
std::vector<RawSetting> settings_in_properties(std::string_view text);

/// Returns the node at the end of a path of keys, or null. `node` may be null.
const Node* find_below(const Node* node, std::initializer_list<std::string_view> path);
/// Returns the text of a scalar, or "" for any other node and for null.
std::string text_of(const Node* node);

/// Parses a whole number from 1 to `max`. Returns 0 for any other text.
int parse_count(std::string_view text, int max = 100);

/// Whether the topic belongs to Kafka or to a component of the platform, such as the schema registry.
bool is_system_topic(std::string_view name);

}  // namespace kafkasim::sim
