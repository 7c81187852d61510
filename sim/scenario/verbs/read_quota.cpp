// Reads the verb `quota`.
#include <algorithm>

#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/model/client_names.hpp"
#include "sim/scenario/model/quota_verbs.hpp"
#include "sim/scenario/sections/read_release.hpp"
#include "sim/scenario/verbs/read_security.hpp"
#include "sim/scenario/verbs/timeline_parts.hpp"

namespace kafkasim::sim {
namespace {

std::string read_quota_client(Context& context, const Node& node) {
  std::vector<std::string> ids = keys_of(context.producers);
  for (const std::string& group : keys_of(context.groups)) ids.push_back(group);
  if (context.applications.empty() && !std::ranges::contains(ids, node.text))
    context.error(node.place, in_quotes(node.text) + " is not a producer, a group or a pipeline that uses Kafka" +
                                  hint(node.text, ids));
  return node.text;
}

QuotaEntity read_quota_entity(ActionReader& in) {
  constexpr std::string_view kUser = "user ";
  QuotaEntity entity;
  const Node* head = in.section.text("quota");
  if (head == nullptr) return entity;
  if (head->text == "default user")
    entity.user = kDefaultEntity;
  else if (head->text == "default client")
    entity.client_id = kDefaultEntity;
  else if (head->text.starts_with(kUser) && head->text.size() > kUser.size())
    entity.user = head->text.substr(kUser.size());
  else
    entity.client_id = read_quota_client(in.context, *head);
  if (!entity.user.empty()) require_release(in.context, head->place, "quotas for users (KIP-55)", {0, 10, 1});
  const Node* client = in.section.text("client");
  if (client != nullptr && entity.user.empty())
    in.context.error(client->place, "'client' needs a user; write 'quota: user NAME' or 'quota: default user'");
  else if (client != nullptr)
    entity.client_id = client->text == "default" ? std::string{kDefaultEntity} : read_quota_client(in.context, *client);
  return entity;
}

std::optional<std::int64_t> read_quota_limit(Context& context, const Node& node, QuotaType type) {
  constexpr std::int64_t kLargest = 1'000'000'000'000'000;
  static constexpr Unit kPercent[] = {{"%", kThreadTimePerPercent}};
  const std::string_view text = node.text;
  if (text == "none") return kUnlimited;
  const bool is_time = type == QuotaType::request;
  if (is_time) require_release(context, node.place, "request quotas (KIP-124)", {0, 11});
  const auto limit = is_time
                         ? read_with_unit(text.ends_with('%') ? node.text : node.text + "%", kPercent, "share", "5%")
                     : text.ends_with("/s") ? read_size(text.substr(0, text.size() - 2))
                                            : read_integer(text);
  if (limit && *limit > 0) return std::min(*limit, kLargest);
  context.error(node.place, is_time ? "'request_percentage' must be a positive number such as 50 or 0.5, or none"
                                    : "a byte rate must be a positive rate such as 50KB/s, a number of bytes per "
                                      "second, or none");
  return std::nullopt;
}

// The identities with which the clients use a quota of this type. sim/run/host/quotas.cpp gives them the same ids.
std::vector<QuotaEntity> quota_clients(const Scenario& scenario, QuotaType type) {
  std::vector<QuotaEntity> clients;
  if (type != QuotaType::fetch)
    for (const ProducerSpec& producer : scenario.producers)
      clients.push_back({producer.principal, producer.pipeline.empty()
                                                 ? without_instance(producer.name)
                                                 : producer.pipeline});
  if (type == QuotaType::produce) return clients;
  for (const GroupSpec& group : scenario.consumers) {
    const auto add = [&](const MemberSpec& member) {
      clients.push_back({member.principal, member.pipeline.name.empty() ? group.name : member.pipeline.name});
    };
    add(group.prototype);
    for (const MemberSpec& member : group.members) add(member);
  }
  return clients;
}

bool quota_covers(const QuotaEntity& entry, const QuotaEntity& client) {
  const auto matches = [](const std::string& pattern, const std::string& name) {
    return pattern.empty() || pattern == kDefaultEntity || pattern == name;
  };
  return matches(entry.user, client.user) && matches(entry.client_id, client.client_id);
}

}  // namespace

void check_quotas(Context& context, const Scenario& scenario) {
  static constexpr std::string_view kClients[kQuotaTypes] = {"producer", "consumer", "client"};
  if (scenario.outside) return;  // real clients choose their ids during the run
  for (const Entry& entry : scenario.timeline) {
    const auto* quota = entry.get_if<verbs::Quota>();
    for (std::size_t type = 0; quota != nullptr && type < kQuotaTypes; ++type) {
      if (quota->limits[type].value_or(kUnlimited) == kUnlimited) continue;
      const std::vector<QuotaEntity> clients = quota_clients(scenario, static_cast<QuotaType>(type));
      if (std::ranges::none_of(clients, [&](const QuotaEntity& client) { return quota_covers(quota->entity, client); }))
        context.no_effect(entry.place, in_quotes(kQuotaNames[type]) +
                                           " has no effect, because this quota applies to no " +
                                           std::string{kClients[type]} +
                                           "; a client's user is its 'principal', and its id is the name of its "
                                           "producer, pipeline or group");
    }
  }
}

void verbs::Quota::read(ActionReader& in) {
  entity = read_quota_entity(in);
  bool any = false;
  for (std::size_t i = 0; i < kQuotaTypes; ++i) {
    any = any || in.section.wrote(kQuotaNames[i]);
    if (const Node* node = in.section.text(kQuotaNames[i]))
      limits[i] = read_quota_limit(in.context, *node, static_cast<QuotaType>(i));
  }
  if (!any)
    in.section.error("quota", "'quota' needs 'producer_byte_rate', 'consumer_byte_rate' or 'request_percentage'");
}

}  // namespace kafkasim::sim
