// Recognizes Helm values and merges them. A values file does not name its chart, so its keys must identify the chart.
#include <algorithm>
#include <filesystem>

#include "sim/common/util/output_error.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/import/kubernetes/helm_commands.hpp"
#include "sim/import/kubernetes/resources.hpp"
#include "sim/scenario/literals/text_file.hpp"

namespace kafkasim::sim::kubernetes {
namespace {

bool has_any(const Node* values, std::string_view paths) {
  const std::vector<std::string> list = list_items(paths, " ");
  return std::ranges::any_of(list, [&](const std::string& path) { return at(values, path) != nullptr; });
}

bool has_variable(const Node& values, std::string_view patterns) {
  for (const std::string_view path : {"extraEnvVars", "controller/extraEnvVars", "broker/extraEnvVars"})
    for (const Node& variable : items_of(at(&values, path)))
      if (is_among(text_at(&variable, "name"), patterns)) return true;
  return false;
}

// Whether a top-level key is in no version of Bitnami's Kafka chart.
bool has_foreign_key(const Node& values) {
  constexpr std::string_view kKeys =
      "global kubeVersion *Override clusterDomain common* serviceBindings diagnosticMode image config* existing* "
      "extra* "
      "secretConfig log* heapOpts *ProtocolVersion brokerRack* listener* *Listeners *ListenerName sasl tls auth* dns* "
      "*nitContainers sidecars controller broker service serviceAccount external* networkPolicy volumePermissions rbac "
      "metrics provisioning kraft* zookeeper* clusterId usePasswordFiles replicaCount min* persistence resources* "
      "*Probe pod* node* affinity tolerations topologySpreadConstraints *SecurityContext containerPorts host* "
      "*ClassName schedulerName updateStrategy *Seconds pdb command args lifecycleHooks enabled allow* superUsers";
  return std::ranges::any_of(values.fields, [&](const Field& field) { return !is_among(field.key, kKeys); });
}

// `is_kafka` says that something other than the keys shows that the chart is for Kafka.
bool has_bitnami_keys(const Node& values, bool is_kafka) {
  const std::string image = text_at(&values, "image/repository");
  // A private registry can give the image any name, so only the name of another product counts against it.
  const bool is_bitnami = image.contains("bitnami/") || image.starts_with("bitnamilegacy/");
  const bool names_kafka = image.substr(image.rfind('/') + 1).contains("kafka");
  if (is_among(image, "*-ui *-connect *-exporter *-manager *-rest *-proxy *-registry *-operator *-bridge") ||
      (is_bitnami && !names_kafka))
    return false;
  if (is_bitnami || has_old_chart_setting(values) || has_variable(values, "KAFKA_CFG_*") ||
      has_any(&values,
              "kraft/enabled kraft/clusterId extraConfigYaml overrideConfiguration provisioning/topics "
              "controller/controllerOnly controller/overrideConfiguration listeners/client/protocol "
              "auth/clientProtocol"))
    return true;
  // The charts of other products have these keys too.
  if (!image.empty() && !names_kafka &&
      !(has_any(&values, "controller/replicaCount") && has_any(&values, "broker/replicaCount")))
    return false;
  return (is_kafka || !has_foreign_key(values)) &&
         (has_variable(values, "KAFKA_HEAP_OPTS KAFKA_JVM_* KAFKA_KRAFT_* KAFKA_ENABLE_KRAFT") ||
          has_any(&values,
                  "extraConfig controller/replicaCount controller/extraConfig controller/persistence "
                  "broker/replicaCount broker/extraConfig zookeeper/enabled zookeeper/replicaCount externalZookeeper "
                  "externalAccess"));
}

// The keys of the charts of Confluent, of the Helm incubator and of Strimzi's operator, or an image of another
// publisher.
bool has_other_chart_keys(const Node& values) {
  const std::string image = text_at(&values, "image/repository") + text_at(&values, "image");
  return is_among(image, "confluentinc/cp-kafka* confluentinc/cp-server* apache/kafka* wurstmeister/kafka*") ||
         has_any(&values, "cp-kafka watchAnyNamespace") ||
         (has_any(&values, "configurationOverrides") && !has_any(&values, "controller replicaCount"));
}

// An umbrella chart has the values of its dependency below the name of that chart.
const Node& chart_values(const Node& document) {
  const Node* below = document.find("kafka");
  return below != nullptr && below->is_map() ? *below : document;
}

// Maps merge, and any other value replaces the old one. The parser limits the depth.
void merge_values(Node& values, const Node& later) {
  if (!values.is_map() || !later.is_map()) {
    values = later;
    return;
  }
  for (const Field& field : later.fields)
    if (Node* known = values.find(field.key))
      merge_values(*known, field.value);
    else
      values.fields.push_back(field);
}

OutputError other_chart_error(const std::string& path) {
  return OutputError{path +
                     ": these seem to be Helm values, but not those of the Bitnami Kafka chart; import the "
                     "output of helm template instead"};
}

// A file that the script names and the command line does not is read from the script's folder.
void merge_command_values(const HelmCommand& command, Node& values, ImportedConfig& imported) {
  for (const std::string& path : command.values_files) {
    const auto [text, problem, has_byte_order_mark] = read_text_file(path);
    if (problem) throw OutputError{problem_text(path, *problem)};
    const ForeignYaml parsed = parse_foreign_yaml(text.value_or(""));
    if (!text || parsed.broken_line > 0)
      imported.omit("the values file " + std::filesystem::path{path}.filename().string(),
                    "cannot read it as YAML in the folder of the script; pass it as a further file");
    for (const Node& document : parsed.documents)
      if (document.is_map() && parsed.broken_line == 0) merge_values(values, document);
  }
  merge_values(values, command.sets);
  for (const std::string& option : command.unread)
    imported.omit("helm " + option, "its value is not read; import the output of helm template instead");
}

}  // namespace

bool is_helm_values(const Node& document, const InputFile& file) {
  if (has_any(&document, "spring quarkus mp")) return false;
  const Node& values = chart_values(document);
  if (has_bitnami_keys(values, true) || has_other_chart_keys(values)) return true;
  // An umbrella chart can give its dependencies any names.
  if (std::ranges::any_of(document.fields, [](const Field& field) {
        return has_any(&field.value, "imageTag imagePullPolicy configurationOverrides replicaCount kafka/image");
      }))
    return true;
  // A file that overrides another one may have only keys that every chart has.
  return has_any(&values, "replicaCount broker/persistence persistence/size image/tag extraEnvVars") ||
         (file.name.contains("values") &&
          has_any(&values, "controller broker config resources listeners persistence provisioning"));
}

void read_helm_values(const InputFiles& files, ImportedConfig& imported) {
  if (files.empty()) return;
  Node merged;
  std::vector<std::string> paths;
  bool is_named_kafka = false;
  std::vector<HelmCommand> commands;
  for (const InputFile* file : files) {
    paths.push_back(file->path);
    is_named_kafka = is_named_kafka || file->path.contains("kafka");
    const std::vector<HelmCommand> own = helm_commands(*file);
    commands.append_range(own);
    for (const Node& document : file->documents)
      if (document.is_map() && own.empty()) merge_values(merged, document);
  }
  const std::string place = joined(paths, ", ");
  imported.place = place;
  if (commands.size() > 1) imported.omit("further calls of helm for Kafka", "only the last one is imported");
  const HelmCommand command = commands.empty() ? HelmCommand{} : commands.back();
  if (!commands.empty()) merge_command_values(command, merged, imported);
  // A command that names Bitnami's chart installs no umbrella chart.
  const Node& values = command.names_bitnami ? merged : chart_values(merged);
  const bool is_umbrella = &values != &merged;
  const bool is_plausible = (is_umbrella || (is_named_kafka && !has_foreign_key(values))) &&
                            !has_any(&values, "image/repository replicas brokers") &&
                            has_any(&values, "replicaCount") && !has_variable(values, "*BOOTSTRAP_SERVERS");
  if (has_other_chart_keys(values) || !(command.names_bitnami || has_bitnami_keys(values, is_umbrella) || is_plausible))
    throw other_chart_error(place);
  if (is_umbrella) list_other_keys(&merged, "", "kafka", "global", imported);
  if (!flag_of(values.find("enabled"), true))
    throw OutputError{place +
                      ": enabled is false, so Helm does not install Kafka; add the values file that enables it"};
  if (files.size() > 1)
    imported.remark("The values files are merged as by Helm. A later file overrides an earlier one.");
  read_bitnami_chart(values, command.chart, "", imported);
}

bool read_helm_release(const Resource& resource, ImportedConfig& imported) {
  const bool is_flux = resource.kind == "HelmRelease";
  const Node* source = resource.at(is_flux ? "spec/chart/spec" : "spec/source");
  if (text_at(source, "chart") != "kafka") return false;
  const Node* holder = is_flux ? resource.at("spec") : at(source, "helm");
  Node values = map_node();
  const Node* given = at(holder, "valuesObject");
  if (is_blank(given)) given = at(holder, "values");
  if (given != nullptr && given->is_map()) values = *given;
  if (given != nullptr && given->is_text()) {
    const ForeignYaml parsed = parse_foreign_yaml(given->text);
    if (parsed.broken_line > 0) return false;
    for (const Node& document : parsed.documents) merge_values(values, document);
  }
  const bool names_bitnami = (text_at(source, "repoURL") + text_at(source, "sourceRef/name")).contains("bitnami");
  if (has_other_chart_keys(values) || !(names_bitnami || has_bitnami_keys(values, true))) return false;
  list_other_keys(holder, "", "chart values valuesObject",
                  "interval releaseName *Namespace install upgrade timeout dependsOn", imported);
  const std::string version = text_at(source, is_flux ? "version" : "targetRevision");
  read_bitnami_chart(values, parse_count(version.substr(0, version.find('.'))), resource.name, imported);
  return true;
}

}  // namespace kafkasim::sim::kubernetes
