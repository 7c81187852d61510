// Reads the ACLs and quotas of Strimzi's KafkaUser.
#include <algorithm>

#include "sim/common/util/strings.hpp"
#include "sim/import/kubernetes/resources.hpp"
#include "sim/scenario/literals/number_parser.hpp"

namespace kafkasim::sim::kubernetes {
namespace {

void read_acl_rule(const Node& rule, ImportedUser& user, ImportedConfig& imported) {
  const std::string type = text_at(&rule, "resource/type");
  if (!is_among(type, "topic group transactionalId"))
    return imported.omit("spec.authorization.acls", "only ACLs for topics, groups and transactional ids are modelled");
  if (const std::string host = text_at(&rule, "host"); !host.empty() && host != "*")
    imported.omit("spec.authorization.acls.host", "the ACL is applied to every host");
  ImportedAcl acl;
  acl.resource = type == "transactionalId" ? "transactional.id" : type;
  acl.name = text_at(&rule, "resource/name");
  acl.is_prefix = text_at(&rule, "resource/patternType") == "prefix";
  acl.allows = text_at(&rule, "type") != "deny";
  for (const Node& operation : items_of(rule.find("operations"))) acl.operations.push_back(lower_case(operation.text));
  if (!is_blank(rule.find("operation"))) acl.operations.push_back(lower_case(text_at(&rule, "operation")));
  list_other_keys(&rule, "spec.authorization.acls.", "resource host type operation operations", "", imported);
  user.acls.push_back(std::move(acl));
}

// Returns why the brokers do not check the user's ACLs, or "".
std::string why_acls_are_unused(const Resource& user, const Resource* kafka) {
  if (kafka == nullptr) return "";
  const Node* authorization = kafka->at("spec/kafka/authorization");
  if (is_blank(authorization)) return "the cluster has no authorization";
  const std::string principal = (user.text("spec/authentication/type").starts_with("tls") ? "CN=" : "") + user.name;
  const std::vector<Node>& supers = items_of(authorization->find("superUsers"));
  const bool is_super = std::ranges::any_of(supers, [&](const Node& name) { return name.text == principal; });
  return is_super ? "the user is a super user" : "";
}

void read_user_quotas(const Node* quotas, ImportedUser& user, ImportedConfig& imported) {
  struct Quota {
    const char *key, *name, *unit;
  };
  for (const Quota& quota :
       {Quota{"producerByteRate", "producer_byte_rate", "B/s"}, Quota{"consumerByteRate", "consumer_byte_rate", "B/s"},
        Quota{"requestPercentage", "request_percentage", ""}}) {
    if (is_blank(at(quotas, quota.key))) continue;
    if (const auto number = read_integer(text_at(quotas, quota.key)); number && *number > 0)
      user.quotas[quota.name] = std::to_string(*number) + quota.unit;
    else
      imported.omit(std::string{"spec.quotas."} + quota.key, "not a positive whole number");
  }
  list_other_keys(quotas, "spec.quotas.", "producerByteRate consumerByteRate requestPercentage", "", imported);
}

}  // namespace

void read_strimzi_user(const Resource& user, const Resource* kafka, const std::string& cluster,
                       ImportedConfig& imported) {
  ImportedUser result;
  result.principal = user.name;
  result.cluster.name = cluster;
  const std::vector<Node>& rules = items_of(user.at("spec/authorization/acls"));
  if (const std::string reason = why_acls_are_unused(user, kafka); !reason.empty() && !rules.empty())
    imported.omit("spec.authorization", reason, OmissionKind::unused);
  else
    for (const Node& rule : rules) read_acl_rule(rule, result, imported);
  if (kafka != nullptr && kafka->text("spec/kafka/quotas/type") == "strimzi" && !is_blank(user.at("spec/quotas")))
    imported.omit("spec.quotas", "Strimzi's quota plugin replaces the quotas of users", OmissionKind::unused);
  else
    read_user_quotas(user.at("spec/quotas"), result, imported);
  list_other_keys(user.at("spec"), "spec.", "authorization quotas", "authentication template", imported);
  imported.users.push_back(std::move(result));
}

}  // namespace kafkasim::sim::kubernetes
