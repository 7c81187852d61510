// Kubernetes resources, the helpers that their readers share, and the reader of each family of resources.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/import/readers.hpp"

namespace kafkasim::sim::kubernetes {

struct Resource {
  const Node* root = nullptr;
  std::string group;  // the part of apiVersion before the version
  std::string kind, name, space;

  /// Returns the node at a path such as "spec/kafka/config", or null.
  const Node* at(std::string_view path) const;
  std::string text(std::string_view path) const { return text_of(at(path)); }
  std::string place() const { return kind + " " + (space.empty() ? "" : space + "/") + name; }
  /// A resource without a namespace gets one when it is applied, so it can be in any namespace.
  bool is_in(const std::string& other) const { return space.empty() || other.empty() || space == other; }
};
using Resources = std::vector<Resource>;

/// Returns the node at a path such as "image/tag", or null. `node` may be null.
const Node* at(const Node* node, std::string_view path);
inline std::string text_at(const Node* node, std::string_view path) { return text_of(at(node, path)); }
/// Return no elements for null.
const std::vector<Node>& items_of(const Node* list);
const std::vector<Field>& fields_of(const Node* map);
/// Whether the node is missing, null or empty.
bool is_blank(const Node* node);
/// Reads a boolean of YAML 1.1, as Kubernetes and Helm do.
bool flag_of(const Node* node, bool fallback);
/// Whether `name` is one of the space-separated `patterns`. A pattern may begin or end with '*'.
bool is_among(std::string_view name, std::string_view patterns);
/// Returns the text of a scalar, or nullopt if it has a placeholder or is no scalar.
std::optional<std::string> known_text(const Node& value);
/// Whether `version` begins with a version that is older than `major`.`minor`.
bool is_older(std::string_view version, int major, int minor);

/// Lists each key of `map` that is not among `read`. The keys among `harmless` are listed as without effect.
void list_other_keys(const Node* map, const std::string& prefix, std::string_view read, std::string_view harmless,
                     ImportedConfig& imported);
/// Reads a number of pods, which may be 0. Lists a value that is no such number, and returns `fallback` for it.
int pod_count(const Node* value, const std::string& written, int fallback, ImportedConfig& imported);
/// Converts a quantity such as 100Gi to a size of a scenario. Lists any other text, and returns "" for it.
std::string disk_size(const Node* quantity, const std::string& written, ImportedConfig& imported);
/// Appends the entries of a map from Kafka's names to values.
void append_settings(const Node* map, std::vector<RawSetting>& settings);
/// Spreads the brokers from `imported.nodes[first]` on over three racks, and states this assumption.
void assume_three_racks(std::size_t first, ImportedConfig& imported);
/// Adds a topic with its `config`, in which a value may be a list.
void add_topic(ImportedTopic topic, const Node* config, ImportedConfig& imported);

/// Each function reads the resources that the predicate before it accepts.
bool is_strimzi_resource(const Resource& resource);
void read_strimzi(const Resources& resources, ImportedConfig& imported);
bool is_confluent_resource(const Resource& resource);
void read_confluent(const Resources& resources, ImportedConfig& imported);
bool is_workload_resource(const Resource& resource);
void read_workloads(const Resources& resources, ImportedConfig& imported);

/// Reads a KafkaUser of Strimzi. `kafka` is the Kafka resource of its cluster, or null if the files lack it.
void read_strimzi_user(const Resource& user, const Resource* kafka, const std::string& cluster,
                       ImportedConfig& imported);

/// Whether a YAML document may hold Helm values for Kafka.
bool is_helm_values(const Node& document, const InputFile& file);
/// Merges the values files in their order, and then the values of a script that calls Helm, and reads the result.
void read_helm_values(const InputFiles& files, ImportedConfig& imported);
/// Reads a HelmRelease of Flux or an Application of Argo CD. Returns false unless it installs a chart named kafka.
bool read_helm_release(const Resource& resource, ImportedConfig& imported);
/// Reads the merged values of the Bitnami chart. `chart` is its major version, or 0 if the files do not name it.
void read_bitnami_chart(const Node& values, int chart, const std::string& cluster, ImportedConfig& imported);
/// Whether the values have a broker setting of chart 23 or older, such as numPartitions.
bool has_old_chart_setting(const Node& values);

}  // namespace kafkasim::sim::kubernetes
