#include "sim/scenario/verbs/read_security.hpp"

#include <algorithm>
#include <iterator>

#include "sim/scenario/literals/hints.hpp"
#include "sim/scenario/model/security_verbs.hpp"
#include "sim/scenario/verbs/timeline_parts.hpp"

namespace kafkasim::sim {
namespace {

AclOperations read_acl_operations(const ActionReader& in, std::string_view key) {
  const auto words = in.section.items(key);
  AclOperations operations = 0;
  for (const Node* word : words) {
    const auto* found = std::ranges::find(kAclOperationNames, word->text);
    if (found != std::end(kAclOperationNames))
      operations |= acl_bit(static_cast<AclOperation>(found - std::begin(kAclOperationNames)));
    else
      in.context.error(word->place,
                       "unknown operation " + in_quotes(word->text) + "; write read, write, describe, create or all");
    if (found == std::end(kAclOperationNames)) operations = acl_bit(AclOperation::all);
  }
  return operations;
}

std::vector<std::string> acl_resource_names(const Context& context, const Scenario& scenario, AclResource::Type type) {
  std::vector<std::string> names;
  if (type == AclResource::Type::topic) {
    for (const auto& [name, partitions] : context.topics) names.push_back(name);
    for (const TopicSpec& topic : scenario.automatic_topics) names.push_back(topic.name);
  }
  for (const GroupSpec& group : scenario.consumers)
    if (type == AclResource::Type::group && group.has_id()) names.push_back(group.name);
  for (const ProducerSpec& producer : scenario.producers)
    if (type == AclResource::Type::transactional_id && !producer.transactional_id.empty())
      names.push_back(producer.transactional_id);
  return names;
}

void check_acl(Context& context, const Scenario& scenario, const Entry& entry, const verbs::Acl& acl) {
  const std::string type{AclResource::kTypeNames[static_cast<std::size_t>(acl.type)]};
  const std::vector<std::string> names = acl_resource_names(context, scenario, acl.type);
  // Real clients choose their names and principals during the run.
  if (!scenario.outside && !std::ranges::contains(names, acl.resource))
    return context.error(entry.place, "unknown " + type + " " + in_quotes(acl.resource) + hint(acl.resource, names));
  const bool closes = scenario.cluster.config.allow_everyone_if_no_acl_found;
  if (acl.allowed != 0 && !closes)
    context.no_effect(entry.place,
                      "'allow' has no effect, because everything is allowed until an ACL denies it; set "
                      "allow.everyone.if.no.acl.found: true to deny the other principals");
  std::vector<std::string> principals;
  for (const ProducerSpec& producer : scenario.producers) principals.push_back(producer.principal);
  for (const GroupSpec& group : scenario.consumers) {
    principals.push_back(group.prototype.principal);
    for (const MemberSpec& member : group.members) principals.push_back(member.principal);
    const bool shares_topic =
        group.share() && acl.type == AclResource::Type::topic && std::ranges::contains(group.topics, acl.resource);
    const bool denies_reading = includes(acl.denied, AclOperation::read) &&
                                (acl.principal == "*" || acl.principal == group.prototype.principal);
    if (shares_topic && (closes || denies_reading))
      context.error(entry.place, not_modelled("an ACL that can deny a share group to read a topic") +
                                     "; write 'acl: group " + group.name + "'");
  }
  std::ranges::sort(principals);
  principals.erase(std::ranges::unique(principals).begin(), principals.end());
  // Under allow.everyone.if.no.acl.found, an ACL for another user is how the clients of a scenario lose their access.
  if (!closes && !scenario.outside && acl.principal != "*" && !std::ranges::contains(principals, acl.principal))
    context.warning(entry.place,
                    "no client has the principal " + in_quotes(acl.principal) + hint(acl.principal, principals));
}

void check_expiry(Context& context, const Scenario& scenario, const Entry& entry, bool certificate) {
  const Target& target = entry.targets.front();
  const bool of_client = target.kind == TargetKind::client;
  bool used = certificate && !of_client && uses_tls(scenario.cluster.config.inter_broker_protocol);
  const auto consider = [&](const std::string& name, const ClientConfig& config) {
    const bool named = !of_client || (name + "/").starts_with(target.name + "/") || target.name.starts_with(name + "/");
    used = used || (named && (certificate ? uses_tls(config.security_protocol) : uses_sasl(config.security_protocol)));
  };
  for (const ProducerSpec& producer : scenario.producers) consider(producer.name, producer.config.client);
  for (const GroupSpec& group : scenario.consumers) {
    consider(group.name, group.prototype.config.client);
    for (const MemberSpec& member : group.members) consider(group.name, member.config.client);
  }
  if (!used)
    context.no_effect(entry.place, std::string{"'expire' has no effect, because no connection uses this "} +
                                       (certificate ? "certificate; set security.protocol: SSL"
                                                    : "credential; set security.protocol: SASL_SSL") +
                                       " in the client's config");
}

// The default is false, too, but a user who writes it expects the authorizer to deny requests.
void check_default_access(Context& context, const Scenario& scenario, const UserSettings& settings) {
  const auto written = settings.places.find("allow.everyone.if.no.acl.found");
  if (written == settings.places.end() || scenario.cluster.config.allow_everyone_if_no_acl_found) return;
  context.warning(written->second,
                  "unlike in Kafka, a client without ACLs is not denied, because kafkasim assumes that each client has "
                  "the ACLs that it needs; to deny it, set allow.everyone.if.no.acl.found: true in cluster.config, and "
                  "give another principal an ACL on the resource (see docs/features/serve-security.md)");
}

}  // namespace

void verbs::Acl::read(ActionReader& in) {
  principal = in.section.has("principal") && in.section.field("principal")->value.text == "*"
                  ? "*"
                  : read_principal(in.section, "*");
  allowed = read_acl_operations(in, "allow");
  denied = read_acl_operations(in, "deny");
  if (allowed == 0 && denied == 0) in.section.error("acl", "'acl' needs 'deny' or 'allow', such as deny: [write]");
  const Node* node = in.section.text("acl");
  if (node == nullptr) return;
  for (std::size_t i = 0; i < std::size(AclResource::kTypeNames); ++i)
    if (const std::string prefix = std::string{AclResource::kTypeNames[i]} + " "; node->text.starts_with(prefix)) {
      type = static_cast<AclResource::Type>(i);
      resource = node->text.substr(prefix.size());
    }
  if (resource.empty())
    in.context.error(node->place, "an ACL needs a resource; write topic NAME, group NAME or transactional.id NAME");
}

void verbs::Expire::read(ActionReader& in) {
  const Node* node = in.section.text("expire");
  if (node == nullptr) return;
  certificate = node->text.starts_with("certificate of ");
  if (!certificate && !node->text.starts_with("credential of "))
    return in.context.error(node->place,
                            "'expire' needs 'credential of CLIENT', 'certificate of CLIENT' or "
                            "'certificate of BROKER'");
  Node owner = *node;
  owner.text.erase(0, owner.text.find(" of ") + 4);
  const auto target = read_target(in.context, owner);
  if (!target) return;
  const bool client = target->kind == TargetKind::client || target->kind == TargetKind::clients;
  if (target->names_controllers() || target->kind == TargetKind::zookeeper)
    return in.context.error(node->place, not_modelled("authentication at controllers and ZooKeeper servers") +
                                             "; name a broker or a client");
  if (!certificate && !client)
    return in.context.error(node->place,
                            "only a client's credential can be revoked; for a broker, write "
                            "'certificate of'");
  in.entry.targets.push_back(std::move(*target));
}

void check_security(Context& context, const Scenario& scenario) {
  check_default_access(context, scenario, context.cluster_settings);
  for (const UserSettings& own : context.own_broker_settings) check_default_access(context, scenario, own);
  for (const Entry& entry : scenario.timeline) {
    if (const auto* acl = entry.get_if<verbs::Acl>(); acl != nullptr && !acl->resource.empty())
      check_acl(context, scenario, entry, *acl);
    if (const auto* expiry = entry.get_if<verbs::Expire>(); expiry != nullptr && !entry.targets.empty())
      check_expiry(context, scenario, entry, expiry->certificate);
  }
}

}  // namespace kafkasim::sim
