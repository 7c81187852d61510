// Reads StatefulSets, Deployments, Pods and Jobs, with their ConfigMaps and Services.
#include <algorithm>
#include <map>
#include <set>

#include "sim/common/util/strings.hpp"
#include "sim/import/compose/container.hpp"
#include "sim/import/imported_nodes.hpp"
#include "sim/import/kubernetes/resources.hpp"

namespace kafkasim::sim::kubernetes {
namespace {

constexpr std::size_t kMaxExpandedSize = 65'536;
constexpr std::string_view kMonitoringFiles = "log4j* *metrics-config.yml *metrics-config.yaml jmx* *prometheus.yml";

// Expands $(NAME) as Kubernetes does. It leaves an undefined name as it is, and $$ gives $.
std::string expand_references(std::string_view text, const Variables& variables) {
  std::string result;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const std::string_view rest = text.substr(i, 256);
    const std::size_t end = rest.starts_with("$(") ? rest.find(')') : std::string_view::npos;
    const auto found = end == std::string_view::npos ? variables.end() : variables.find(rest.substr(2, end - 2));
    if (found != variables.end()) {
      result += result.size() + found->second.size() > kMaxExpandedSize ? std::string{kUnknownText} : found->second;
      i += end;
    } else {
      result += text[i];
      if (rest.starts_with("$$")) ++i;
    }
  }
  return result;
}

class WorkloadReader {
 public:
  WorkloadReader(const Resources& resources, ImportedConfig& imported) : resources_{resources}, imported_{imported} {}

  void read() {
    for (const Resource& resource : resources_)
      if (!is_among(resource.kind, "ConfigMap Service")) read_workload(resource);
    complete_nodes();
    for (const Resource& resource : resources_) {
      imported_.place = resource.place();
      if (resource.kind == "Service") imported_.omit("kind: Service", "", OmissionKind::deployment);
      if (resource.kind != "ConfigMap" || used_.contains(&resource)) continue;
      const std::vector<Field>& data = fields_of(resource.at("data"));
      if (std::ranges::all_of(data, [](const Field& field) { return is_among(field.key, kMonitoringFiles); }))
        imported_.omit(resource.place(), "", OmissionKind::deployment);
      else
        imported_.omit("kind: ConfigMap", "not imported; if it has Kafka settings, import its data as a file");
    }
  }

 private:
  // Applies what only all workloads together show. Equal host names in two namespaces are different hosts, and one
  // Service can stand for several ZooKeeper servers.
  void complete_nodes() {
    std::set<std::string> spaces;
    for (const auto& [index, space] : spaces_)
      if (!space.empty()) spaces.insert(space);
    for (const auto& [index, space] : spaces_) {
      ImportedNode& node = imported_.nodes[index];
      if (spaces.size() > 1 && node.cluster.empty()) node.cluster = space;
      const std::string servers = raw_value(node, "zookeeper.connect");
      const auto found = zookeepers_.find({space, servers.substr(0, servers.find_first_of(".:/"))});
      if (found != zookeepers_.end()) node.zookeeper_servers = found->second;
    }
  }

  const Node* config_map(const Node* name) {
    for (const Resource& resource : resources_)
      if (resource.kind == "ConfigMap" && resource.name == text_of(name) && resource.is_in(workload_->space)) {
        referenced_.insert(&resource);
        return resource.at("data");
      }
    missing_.insert("ConfigMap " + text_of(name));
    return nullptr;
  }

  Variables environment(const Node& container) {
    Variables variables;
    for (const Node& source : items_of(container.find("envFrom"))) {
      if (const Node* secret = at(&source, "secretRef/name")) missing_.insert("Secret " + secret->text);
      if (const Node* name = at(&source, "configMapRef/name"))
        for (const Field& field : fields_of(config_map(name)))
          variables[text_at(&source, "prefix") + field.key] = field.value.text;
    }
    for (const Node& entry : items_of(container.find("env"))) {
      std::string value = expand_references(text_at(&entry, "value"), variables);
      if (!is_blank(entry.find("valueFrom"))) value = std::string{kUnknownText};
      if (const Node* key = at(&entry, "valueFrom/configMapKeyRef"))
        if (const Node* found = find_below(config_map(key->find("name")), {text_at(key, "key")})) value = found->text;
      variables[text_at(&entry, "name")] = std::move(value);
    }
    return variables;
  }

  // Returns the files of a volume by their paths in it.
  Variables files_in(const Node& volume) {
    Variables files;
    std::vector<const Node*> sources{volume.find("configMap")};
    for (const Node& source : items_of(at(&volume, "projected/sources"))) sources.push_back(source.find("configMap"));
    for (const Node* source : sources) {
      if (source == nullptr) continue;
      const std::vector<Node>& items = items_of(source->find("items"));
      for (const Field& field : fields_of(config_map(source->find("name")))) {
        if (items.empty()) files[field.key] = field.value.text;
        for (const Node& item : items)
          if (text_at(&item, "key") == field.key) files[text_at(&item, "path")] = field.value.text;
      }
    }
    return files;
  }

  // Charts let an init container copy a properties file from a ConfigMap to an empty volume.
  std::optional<std::string> copied_file(const std::string& target) {
    if (!target.ends_with(".properties") || is_blank(pod_->find("initContainers"))) return std::nullopt;
    const std::string name = target.substr(target.rfind('/') + 1);
    if (is_among(name, kMonitoringFiles)) return std::nullopt;
    for (const Node& volume : items_of(pod_->find("volumes")))
      if (const Variables files = files_in(volume); files.contains(name)) {
        imported_.remark("An init container is assumed to copy " + name + " from its ConfigMap without changes.");
        return files.at(name);
      }
    return std::nullopt;
  }

  // The properties files in a mounted folder that the command names.
  static std::set<std::string> named_files(const std::string& folder, const Container& container) {
    std::set<std::string> paths;
    for (const std::vector<std::string>* words : {&container.entrypoint, &container.command})
      for (std::string word : *words) {
        std::ranges::replace_if(word, [](char c) { return c == '"' || c == '\'' || c == ';' || c == '\n'; }, ' ');
        for (const std::string& path : list_items(word, " "))
          if (path.starts_with(folder + "/") && path.ends_with(".properties")) paths.insert(path);
      }
    return paths;
  }

  void add_mount(const Node& mount, Container& container) {
    std::string target = text_at(&mount, "mountPath");
    if (target.ends_with('/')) target.pop_back();
    const std::string part = text_at(&mount, "subPath");
    const std::size_t before = container.mounts.size();
    for (const Node& volume : items_of(pod_->find("volumes")))
      if (text_at(&volume, "name") == text_at(&mount, "name"))
        for (const auto& [path, text] : files_in(volume))
          if (part.empty() || part == path)
            container.mounts.push_back({part.empty() ? target + "/" + path : target, "", text});
    if (container.mounts.size() > before) return;
    container.mounts.push_back({target, "", copied_file(target)});
    if (is_blank(pod_->find("initContainers"))) return;
    const std::set<std::string> paths = named_files(target, container);
    for (const std::string& path : paths) container.mounts.push_back({path, "", copied_file(path)});
    if (!paths.empty() || !is_among(target, "*/config */conf")) return;
    if (auto text = copied_file(target + "/server.properties"))
      container.mounts.push_back({target + "/server.properties", "", std::move(text)});
  }

  void read_pod_container(const Node& description, int count) {
    referenced_.clear();
    missing_.clear();
    Container container;
    container.image = text_at(&description, "image");
    container.label = workload_->place();
    if (items_of(pod_->find("containers")).size() + items_of(pod_->find("initContainers")).size() > 1)
      container.label = "container " + text_at(&description, "name") + " of " + container.label;
    container.count = count;
    container.variables = environment(description);
    for (const Node& word : items_of(description.find("command")))
      container.entrypoint.push_back(expand_references(word.text, container.variables));
    for (const Node& word : items_of(description.find("args")))
      container.command.push_back(expand_references(word.text, container.variables));
    for (const Node& mount : items_of(description.find("volumeMounts"))) add_mount(mount, container);
    const std::size_t nodes = imported_.nodes.size();
    if (!read_container(container, imported_))
      return imported_.omit(container.label, "", OmissionKind::possible_client);
    used_.insert_range(referenced_);
    for (const std::string& name : missing_)
      imported_.omit(name, "its data can hold Kafka settings, and it is not read");
    if (imported_.nodes.size() > nodes)
      list_other_keys(&description, "", "name image env envFrom command args volumeMounts",
                      "ports imagePullPolicy securityContext terminationMessage* workingDir tty stdin", imported_);
  }

  // The names under which other pods reach the pods of the workload.
  std::vector<std::string> host_names(const Node* labels, int count) const {
    std::vector<std::string> hosts{workload_->name};
    for (int i = 0; workload_->kind == "StatefulSet" && i < std::min(count, 100); ++i)
      hosts.push_back(workload_->name + "-" + std::to_string(i));
    for (const Resource& service : resources_) {
      const std::vector<Field>& selector = fields_of(service.at("spec/selector"));
      if (service.kind == "Service" && service.is_in(workload_->space) && !selector.empty() &&
          std::ranges::all_of(selector, [&](const Field& label) {
            return text_of(find_below(labels, {label.key})) == label.value.text;
          }))
        hosts.push_back(service.name);
    }
    return hosts;
  }

  void describe_pods(ImportedNode& node, const Node* labels) {
    const std::vector<std::string> hosts = host_names(labels, node.count);
    node.hosts.append_range(hosts);
    const std::vector<Node>& claims = items_of(workload_->at("spec/volumeClaimTemplates"));
    const std::vector<Node>& volumes = items_of(pod_->find("volumes"));
    node.ephemeral = claims.empty() && std::ranges::none_of(volumes, [](const Node& volume) {
                       return std::ranges::any_of(volume.fields, [](const Field& field) {
                         return !is_among(field.key, "name emptyDir ephemeral configMap secret projected downwardAPI");
                       });
                     });
    if (claims.size() == 1)
      node.disk_capacity =
          disk_size(at(claims.data(), "spec/resources/requests/storage"), "volumeClaimTemplates", imported_);
    else if (!node.ephemeral)
      imported_.omit("the sizes of the volumes", "set cluster.disk.capacity");
    list_other_keys(pod_, "", "containers volumes",
                    "securityContext serviceAccount* imagePullSecrets host* subdomain dns* restartPolicy *ClassName "
                    "schedulerName enableServiceLinks automountServiceAccountToken",
                    imported_);
    if (workload_->kind != "Pod")
      list_other_keys(workload_->at("spec"), "spec.", "replicas template selector volumeClaimTemplates",
                      "serviceName podManagementPolicy updateStrategy strategy *Limit *Seconds *RetentionPolicy",
                      imported_);
  }

  void read_workload(const Resource& workload) {
    workload_ = &workload;
    imported_.place = workload.place();
    const Node* pod = workload.kind == "Pod"       ? workload.root
                      : workload.kind == "CronJob" ? workload.at("spec/jobTemplate/spec/template")
                                                   : workload.at("spec/template");
    pod_ = at(pod, "spec");
    const int count = pod_count(workload.at("spec/replicas"), "spec.replicas", 1, imported_);
    if (count == 0 || pod_ == nullptr) return imported_.omit(workload.place(), "it has no pods", OmissionKind::unused);
    const std::size_t first = imported_.nodes.size();
    // An init container often has the image and the variables of the broker, but it ends before the broker starts.
    for (const Node& container : items_of(pod_->find("initContainers")))
      if (yaml_text(container).contains("kafka-topics")) read_pod_container(container, 1);
    imported_.nodes.resize(first);
    for (const Node& container : items_of(pod_->find("containers"))) read_pod_container(container, count);
    const Node* labels = at(pod, "metadata/labels");
    for (std::size_t i = first; i < imported_.nodes.size(); ++i) {
      describe_pods(imported_.nodes[i], labels);
      spaces_[i] = workload.space;
    }
    for (const Node& container : items_of(pod_->find("containers")))
      if (workload.kind == "StatefulSet" && text_at(&container, "image").contains("zookeeper"))
        for (const std::string& host : host_names(labels, 0)) zookeepers_[{workload.space, host}] = count;
    if (workload.kind == "DaemonSet" && imported_.nodes.size() > first)
      imported_.omit("kind: DaemonSet", "the files do not give the number of pods; 1 is assumed");
  }

  const Resources& resources_;
  ImportedConfig& imported_;
  std::map<std::size_t, std::string> spaces_;  // the namespace of each node that this reader added, by its index
  std::map<std::pair<std::string, std::string>, int> zookeepers_;  // the number of servers by namespace and host
  const Resource* workload_ = nullptr;
  const Node* pod_ = nullptr;             // the pod specification of `workload_`
  std::set<const Resource*> referenced_;  // the ConfigMaps of the current container
  std::set<std::string> missing_;         // its sources of variables and files that cannot be read
  std::set<const Resource*> used_;        // the ConfigMaps of all containers that concern Kafka
};

}  // namespace

bool is_workload_resource(const Resource& resource) {
  return (resource.group.empty() || is_among(resource.group, "apps* batch extensions")) &&
         is_among(resource.kind,
                  "StatefulSet Deployment DeploymentConfig DaemonSet ReplicaSet ReplicationController Pod Job CronJob "
                  "ConfigMap Service");
}

void read_workloads(const Resources& resources, ImportedConfig& imported) {
  WorkloadReader{resources, imported}.read();
}

}  // namespace kafkasim::sim::kubernetes
