// Reads the lines in which a Java consumer says what it consumes: topics, a pattern, or the partitions of assign().
#include <algorithm>
#include <ranges>

#include "sim/common/util/strings.hpp"
#include "sim/import/cluster_plan.hpp"
#include "sim/import/pasted/pasted_text.hpp"

namespace kafkasim::sim::pasted {
namespace {

constexpr const char* kSubscriptionForm = "form";  // the field that has the scenario key

Kind read_subscribed_names(Cursor& cursor, Statement& statement) {
  const bool has_bracket = cursor.take("[");
  for (std::string name; cursor.take("%", &name);) {
    statement.value += name + ",";
    if (!cursor.take(",")) return !has_bracket || cursor.take("]") ? Kind::subscription : Kind::unread;
  }
  return Kind::unread;
}

// Returns a warning or kUsed.
std::string collect_assigned_partitions(const Statement& statement, Group& group, Text& found) {
  const std::vector<std::string> partitions = list_items(statement.value);
  const auto number_of = [](const std::string& partition) {
    const std::size_t dash = partition.rfind('-');
    return dash == kAbsent || dash == 0 ? -1 : id_in(partition.substr(dash + 1));
  };
  if (std::ranges::any_of(partitions, [&](const std::string& it) { return number_of(it) < 0; }))
    return "not used, because the list of partitions is incomplete";
  for (const std::string& partition : partitions) {
    const std::string topic = partition.substr(0, partition.rfind('-'));
    int& known = found.topics[topic].partitions_of_members;
    known = std::max(known, number_of(partition) + 1);
    group.topics.insert(topic);
    group.manual_partitions.emplace(topic, number_of(partition));
  }
  return kUsed;
}

}  // namespace

Kind read_subscription_line(Cursor& cursor, const Preceding& preceding, Statement& statement) {
  statement.name = before(before(after(preceding.prefix, "groupId="), "]"), ",");
  read_log_context(preceding.prefix, statement);
  std::string& form = statement.fields[kSubscriptionForm];
  const bool is_share = statement.fields["kind"].contains(kShareConsumer);
  if (cursor.take("Subscribed to topic(s):") || (is_share && cursor.take("Subscribed to topics:")))
    return read_subscribed_names(cursor, statement);
  if (cursor.take("Assigned to partition(s):") || cursor.take("Subscribed to partition(s):")) {
    form = "assign";
    return read_subscribed_names(cursor, statement);
  }
  form = "pattern";
  if (cursor.take("Subscribed to pattern: '")) {
    statement.value = cursor.take_until("'");
    return cursor.take("'") && !statement.value.empty() ? Kind::subscription : Kind::unread;
  }
  if (cursor.take("Subscribing to regular expression"))
    statement.fields["kind"] += kNewConsumer;  // only that consumer leaves the matching to the broker
  else if (!cursor.take("Subscribed to pattern:"))
    return Kind::unread;
  statement.value = cursor.take_until(" \"");
  return statement.value.empty() ? Kind::unread : Kind::subscription;
}

std::string collect_subscription(const Statement& statement, const std::string& origin, Text& found) {
  const std::string form = value_in(statement.fields, kSubscriptionForm);
  if (statement.name.empty()) return "not used, because the line names no group";
  Group& group = found.groups[statement.name == "null" ? "" : statement.name];
  const std::string client = note_client(statement, origin, group);
  if (form == "assign") return collect_assigned_partitions(statement, group, found);
  if (form == "pattern") {
    group.patterns.insert(statement.value);
    return kUsed;
  }
  const std::vector<std::string> topics = list_items(statement.value);
  group.topics.insert_range(topics);
  if (!client.empty()) group.subscribed[client] = {std::from_range, topics};
  return kUsed;
}

}  // namespace kafkasim::sim::pasted
