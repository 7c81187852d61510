// Reads the verb `quota`.
#include <algorithm>

#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/model/quota_verbs.hpp"
#include "sim/scenario/sections/read_release.hpp"
#include "sim/scenario/verbs/timeline_parts.hpp"

namespace kafkasim::sim {
namespace {

std::string read_quota_client(Context& context, const Node& node) {
  std::vector<std::string> ids = keys_of(context.producers);
  for (const std::string& group : keys_of(context.groups)) ids.push_back(group);
  if (std::find(ids.begin(), ids.end(), node.text) == ids.end())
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
  const Read<std::int64_t> limit =
      is_time ? read_with_unit(text.ends_with('%') ? node.text : node.text + "%", kPercent, "share", "5%")
      : text.ends_with("/s") ? read_size(text.substr(0, text.size() - 2))
                             : read_integer(text);
  if (limit.ok() && limit.value > 0) return std::min(limit.value, kLargest);
  context.error(node.place, is_time ? "'request_percentage' must be a positive number such as 50 or 0.5, or none"
                                    : "a byte rate must be a positive rate such as 50KB/s, a number of bytes per "
                                      "second, or none");
  return std::nullopt;
}

}  // namespace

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
