// Collects the Kubernetes resources of all files, passes them to their readers, and lists the others.
#include <algorithm>
#include <map>

#include "sim/common/util/output_error.hpp"
#include "sim/import/kubernetes/helm_commands.hpp"
#include "sim/import/kubernetes/resources.hpp"

namespace kafkasim::sim {
namespace kubernetes {
namespace {

bool is_resource(const Node& document) { return !text_at(&document, "kind").empty(); }

class ResourceCollector {
 public:
  explicit ResourceCollector(ImportedConfig& imported) : imported_{imported} {}

  // `kubectl get` prints several resources as a list, and an OpenShift template has them as `objects`.
  void add_document(const Node& document) {
    const std::string kind = text_at(&document, "kind");
    if (!is_among(kind, "*List Template")) return add(document);
    for (const Node& item : items_of(document.find(kind == "Template" ? "objects" : "items"))) add(item);
  }

  const Resources& resources() const { return resources_; }

 private:
  void add(const Node& root) {
    if (is_blank(&root)) return;
    if (!is_resource(root)) return imported_.omit("a YAML document without kind", "not a Kubernetes resource");
    const std::string version = text_at(&root, "apiVersion");
    const std::size_t slash = version.find('/');
    Resource resource{&root, slash == std::string::npos ? "" : version.substr(0, slash), text_at(&root, "kind"),
                      text_at(&root, "metadata/name"), text_at(&root, "metadata/namespace")};
    // Clusters that are meant for different namespaces often have pools and topics with equal names.
    const std::string owner = text_of(find_below(&root, {"metadata", "labels", "strimzi.io/cluster"}));
    const auto [known, fresh] =
        index_.try_emplace(resource.group + " " + resource.place() + " " + owner, resources_.size());
    if (fresh || resource.name.empty()) return resources_.push_back(std::move(resource));
    imported_.omit(resource.place(),
                   "it is defined twice, and the last definition is used; for a patch, import the output of "
                   "kustomize build");
    resources_[known->second] = std::move(resource);
  }

  ImportedConfig& imported_;
  Resources resources_;
  std::map<std::string, std::size_t> index_;
};

struct OtherKind {
  std::string_view kinds, reason;
};

constexpr OtherKind kOtherKinds[] = {
    {"KafkaConnect* Connect Connector", "Kafka Connect is not modelled"},
    {"KafkaMirrorMaker* ClusterLink", "mirroring is not imported; see the scenario key mirror"},
    {"KafkaBridge KafkaRestProxy", "its HTTP clients are not imported"},
    {"KafkaRebalance", "Cruise Control is not modelled"},
    {"Kustomization Component", "it is not applied; import the output of kustomize build"},
    {"HelmRelease HelmChart Application ApplicationSet", "it is not rendered; import the output of helm template"},
    {"NetworkPolicy", "in the scenario, each client can reach each broker"},
    {"*Autoscaler ScaledObject", "the number of pods is fixed in the scenario"}};

constexpr std::string_view kKindsWithoutEffect =
    "Secret SealedSecret ExternalSecret Namespace ServiceAccount *Role *RoleBinding Ingress Route *Monitor "
    "PrometheusRule StorageClass CustomResourceDefinition Certificate *Issuer PodDisruptionBudget "
    "PriorityClass Endpoints OperatorGroup Subscription";

void list_resource(const Resource& resource, bool has_nodes, ImportedConfig& imported) {
  const std::string written = "kind: " + resource.kind;
  for (const OtherKind& other : kOtherKinds)
    if (is_among(resource.kind, other.kinds)) return imported.omit(written, std::string{other.reason});
  if (is_among(resource.kind, "PersistentVolume*"))
    return imported.omit(written, "its size is not imported; if a broker uses it, set cluster.disk.capacity");
  if (is_among(resource.kind, kKindsWithoutEffect)) return imported.omit(written, "", OmissionKind::deployment);
  if (!has_nodes && is_among(resource.kind, "Kafka KafkaCluster")) {
    std::string group = resource.group.substr(0, 80);
    std::erase_if(group, [](char c) { return c <= ' ' || c > '~'; });
    throw OutputError{"the " + resource.kind + " resource belongs to the operator " + group +
                      ", and only Strimzi and Confluent for Kubernetes are supported; import the server.properties of "
                      "its brokers instead"};
  }
  imported.omit(written + (resource.group.empty() ? "" : " of " + resource.group), "this kind is not imported");
}

}  // namespace
}  // namespace kubernetes

bool is_kubernetes_file(const InputFile& file) {
  if (!kubernetes::helm_commands(file).empty()) return true;
  return std::ranges::any_of(file.documents, [&](const Node& document) {
    return kubernetes::is_resource(document) || kubernetes::is_helm_values(document, file);
  });
}

void read_kubernetes_files(const InputFiles& files, ImportedConfig& imported) {
  using namespace kubernetes;
  ResourceCollector collector{imported};
  InputFiles values;
  for (const InputFile* file : files) {
    imported.place = file->path;
    if (std::ranges::none_of(file->documents, is_resource))
      values.push_back(file);
    else
      for (const Node& document : file->documents) collector.add_document(document);
  }
  Resources strimzi, confluent, workloads, others;
  for (const kubernetes::Resource& resource : collector.resources()) {
    Resources& family = is_strimzi_resource(resource)     ? strimzi
                        : is_confluent_resource(resource) ? confluent
                        : is_workload_resource(resource)  ? workloads
                                                          : others;
    family.push_back(resource);
  }
  read_helm_values(values, imported);
  read_strimzi(strimzi, imported);
  read_confluent(confluent, imported);
  read_workloads(workloads, imported);
  for (const kubernetes::Resource& resource : others) {
    imported.place = resource.place();
    if (!read_helm_release(resource, imported)) list_resource(resource, !imported.nodes.empty(), imported);
  }
}

}  // namespace kafkasim::sim
