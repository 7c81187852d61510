// Finds the clusters among the imported nodes, and keeps one of them with its topics, users and clients.
#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/import/imported_nodes.hpp"

namespace kafkasim::sim {
namespace {

using Addresses = std::set<std::string>;

// Returns "host:port" of "1@host:port", "NAME://host:port" or "host:port".
std::string address_in(std::string_view item) {
  if (const std::size_t scheme = item.find("://"); scheme != std::string_view::npos) item.remove_prefix(scheme + 3);
  std::string address = lower_case(item.substr(item.find('@') + 1));  // npos + 1 = 0
  for (const std::string_view local : {"127.0.0.1:", "0.0.0.0:"})
    if (address.starts_with(local)) address.replace(0, local.size(), "localhost:");
  return address;
}

std::string host_in(const std::string& address) { return address.substr(0, address.rfind(':')); }

bool overlap(const Addresses& left, const Addresses& right) {
  return std::ranges::any_of(left, [&](const std::string& item) { return right.contains(item); });
}

// What identifies the cluster of one node or of several nodes.
struct ClusterIdentity {
  std::string name, id;
  Addresses quorum, zookeeper, node_ids;
  Addresses addresses;  // host names, and the advertised listeners as host:port
  bool kraft = false;
  std::vector<std::string> members;
  std::string label;  // the value of --cluster
};

ClusterIdentity cluster_identity(const ImportedNode& node) {
  ClusterIdentity identity;
  identity.name = node.cluster;
  identity.id = raw_value(node, "cluster.id");
  identity.kraft = !raw_value(node, "process.roles").empty();
  identity.members = {node.name};
  if (const std::string id = node_id(node); !id.empty() && node.count == 1) identity.node_ids.insert(id);
  identity.addresses = {lower_case(node.name)};
  for (const std::string& host : node.hosts) identity.addresses.insert(lower_case(host));
  for (const std::string& listener : list_items(raw_value(node, "advertised.listeners")))
    identity.addresses.insert(address_in(listener));
  for (const char* name : {"controller.quorum.voters", "controller.quorum.bootstrap.servers"})
    for (const std::string& voter : list_items(raw_value(node, name))) {
      const std::string address = address_in(voter);
      identity.quorum.insert(address);
      // Other nodes know a controller by its host name, even if it calls itself localhost.
      if (host_in(address) == "localhost" && is_controller(node))
        for (const std::string& host : identity.addresses) identity.quorum.insert(host + address.substr(9));
    }
  const std::string connect = raw_value(node, "zookeeper.connect");
  const std::size_t slash = std::min(connect.find('/'), connect.size());
  const std::string chroot = connect.substr(slash) == "/" ? "" : connect.substr(slash);
  for (const std::string& server : list_items(connect.substr(0, slash)))
    identity.zookeeper.insert(address_in(server) + (!server.contains(':') ? ":2181" : "") + chroot);
  return identity;
}

bool are_linked(const ClusterIdentity& a, const ClusterIdentity& b) {
  return (!a.name.empty() && a.name == b.name) || overlap(a.quorum, b.quorum) ||
         (!(a.kraft && b.kraft) && overlap(a.zookeeper, b.zookeeper));
}

// Returns the reason why the nodes cannot be in one cluster, or "".
std::string_view separation(const ClusterIdentity& a, const ClusterIdentity& b) {
  if (!a.name.empty() && !b.name.empty()) return a.name == b.name ? "" : "different names";
  if (!a.id.empty() && !b.id.empty() && a.id != b.id) return "different cluster ids";
  if (!are_linked(a, b)) {
    if (!a.quorum.empty() && !b.quorum.empty()) return "different controller quorums";
    if (!a.zookeeper.empty() && !b.zookeeper.empty() && !(a.kraft && b.kraft)) return "different ZooKeeper addresses";
    if (a.kraft != b.kraft && !(a.kraft ? b : a).zookeeper.empty()) return "KRaft mode and ZooKeeper mode";
    if (a.name != b.name) return "different names";
  }
  return overlap(a.node_ids, b.node_ids) ? "the same node id twice" : "";
}

void absorb(ClusterIdentity& cluster, const ClusterIdentity& node) {
  if (cluster.name.empty()) cluster.name = node.name;
  if (cluster.id.empty()) cluster.id = node.id;
  cluster.kraft = cluster.kraft || node.kraft;
  for (const auto part :
       {&ClusterIdentity::quorum, &ClusterIdentity::zookeeper, &ClusterIdentity::node_ids, &ClusterIdentity::addresses})
    (cluster.*part).insert_range((node.*part));
  cluster.members.push_back(node.members.front());
}

class ClusterSelection {
 public:
  explicit ClusterSelection(ImportedConfig& imported) : imported_{imported} {}

  void select() {
    std::vector<std::size_t> cluster_of;
    for (const ImportedNode& node : imported_.nodes) cluster_of.push_back(add(cluster_identity(node)));
    if (imported_.nodes.empty()) {
      for (const ImportedTopic& topic : imported_.topics) add_named(topic.cluster.name);
      for (const ImportedUser& user : imported_.users) add_named(user.cluster.name);
    }
    choose();
    if (clusters_.empty()) return;
    std::vector<ImportedNode> kept;
    for (std::size_t i = 0; i < cluster_of.size(); ++i)
      if (cluster_of[i] == chosen_)
        kept.push_back(std::move(imported_.nodes[i]));
      else
        imported_.omit(imported_.nodes[i].name, "", OmissionKind::other_cluster);
    imported_.nodes = std::move(kept);
    std::erase_if(imported_.topics, [&](const auto& topic) { return drops(topic.cluster, "topic " + topic.name); });
    std::erase_if(imported_.users, [&](const auto& user) { return drops(user.cluster, "user " + user.principal); });
    std::erase_if(imported_.producers, [&](const auto& it) { return drops(it.cluster, "producer " + it.name); });
    std::erase_if(imported_.consumers, [&](const auto& it) { return drops(it.cluster, "group " + it.name); });
  }

 private:
  std::size_t add(const ClusterIdentity& node) {
    for (const bool needs_link : {true, false})
      for (std::size_t i = 0; i < clusters_.size(); ++i)
        if (separation(clusters_[i], node).empty() && (!needs_link || are_linked(clusters_[i], node))) {
          absorb(clusters_[i], node);
          return i;
        }
    if (clusters_.size() == 1) reason_ = separation(clusters_.front(), node);
    const std::string wanted = node.name.empty() ? node.members.front() : node.name;
    std::string label = wanted;
    for (int i = 2; !labels_.insert(label).second; ++i) label = wanted + "-" + std::to_string(i);
    clusters_.push_back(node);
    clusters_.back().label = label;
    return clusters_.size() - 1;
  }

  void add_named(const std::string& name) {
    ClusterIdentity identity;
    identity.name = name;
    identity.members = {name};
    if (!name.empty()) add(identity);
  }

  void choose() {
    const std::string& wanted = imported_.options.cluster;
    if (wanted.empty() && clusters_.size() <= 1) return;
    const auto has_member = [&](const ClusterIdentity& cluster) {
      return std::ranges::any_of(
          cluster.members, [&](const std::string& name) { return name == wanted || name.ends_with("/" + wanted); });
    };
    for (const bool by_label : {true, false})
      for (chosen_ = 0; chosen_ < clusters_.size() && !wanted.empty(); ++chosen_)
        if (by_label ? clusters_[chosen_].label == wanted : has_member(clusters_[chosen_])) return;
    std::vector<std::string> labels;
    for (const ClusterIdentity& cluster : clusters_) labels.push_back(cluster.label);
    const std::string names = joined(labels, ", ");
    if (wanted.empty())
      throw OutputError{
          printable_line(fmt::format("the files describe {} clusters ({}): {}; select one with --cluster NAME",
                                     clusters_.size(), reason_, names))};
    throw OutputError{printable_line("--cluster: the files have no cluster " + in_quotes(wanted) +
                                     (names.empty() ? "; omit the option" : "; choose from: " + names))};
  }

  static bool refers_to(const ClusterReference& reference, const ClusterIdentity& cluster) {
    if (!reference.name.empty() && reference.name == cluster.name) return true;
    const std::vector<std::string> servers = list_items(reference.bootstrap);
    return std::ranges::any_of(servers, [&](const std::string& server) {
      const std::string address = address_in(server), host = host_in(address);
      return cluster.addresses.contains(address) || cluster.addresses.contains(host) ||
             cluster.addresses.contains(host.substr(0, host.find('.')));
    });
  }

  // Whether the topic, user or client belongs to another cluster. If so, it is listed.
  bool drops(const ClusterReference& reference, const std::string& subject) {
    const ClusterIdentity& chosen = clusters_[chosen_];
    if (refers_to(reference, chosen)) return false;
    const bool elsewhere =
        (!reference.name.empty() && !chosen.name.empty()) ||
        std::ranges::any_of(clusters_, [&](const ClusterIdentity& other) { return refers_to(reference, other); });
    if (elsewhere)
      imported_.omit(subject, "", OmissionKind::other_cluster);
    else if (clusters_.size() > 1)
      imported_.remark("Topics and clients whose cluster is unknown are assumed to use " + chosen.label + ".");
    return elsewhere;
  }

  ImportedConfig& imported_;
  std::vector<ClusterIdentity> clusters_;
  std::set<std::string> labels_;
  std::size_t chosen_ = 0;
  std::string reason_;  // why the second cluster differs from the first
};

}  // namespace

void check_bootstrap_addresses(std::vector<std::string> lists, ImportedConfig& imported) {
  for (const auto* clients : {&imported.producers, &imported.consumers})
    for (const ImportedClient& client : *clients) lists.push_back(client.cluster.bootstrap);
  Addresses seen;
  for (const std::string& list : lists) {
    Addresses own;
    for (const std::string& server : list_items(list)) own.insert(address_in(server));
    if (!own.empty() && !seen.empty() && !overlap(own, seen))
      imported.remark("The clients have different bootstrap addresses, but are assumed to use one cluster.");
    seen.insert_range(own);
  }
}

void select_cluster(ImportedConfig& imported) {
  imported.place.clear();
  std::erase_if(imported.nodes, [&](const ImportedNode& node) {
    if (node.count <= 0) imported.omit(node.name, "", OmissionKind::unused);
    return node.count <= 0;
  });
  ClusterSelection{imported}.select();
}

}  // namespace kafkasim::sim
