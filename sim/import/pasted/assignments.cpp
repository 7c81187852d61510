// Reads the partitions that Java consumers, Spring's listener containers, librdkafka and kcat log in a rebalance.
#include <algorithm>

#include "sim/common/util/strings.hpp"
#include "sim/import/cluster_plan.hpp"
#include "sim/import/pasted/pasted_text.hpp"

namespace kafkasim::sim::pasted {
namespace {

constexpr std::string_view kMemberAssignment = "Assignment(partitions=";
constexpr const char* kNextMember = "|";
// A list of partitions follows each of these.
constexpr std::string_view kListLabels[] = {
    // Java
    "newly assigned partitions", "previously assigned partitions", kMemberAssignment, "Setting offset for partition",
    "no committed offset for partition",
    // Java, with cooperative rebalancing or the consumer protocol
    "Assigned partitions:", "Current owned partitions:", "(assigned - owned):", "(owned - assigned):",
    // Spring
    "partitions assigned:", "partitions revoked:", "partitions lost:",
    // kcat
    "): assigned:", "): revoked:", "rebalance protocol):"};
constexpr std::string_view kLibrdkafkaThread = "[thrd:main]:";

// Takes "orders-3" or "orders [3]". The consumer protocol can put the topic id before the name.
bool take_partition(Cursor& cursor, Statement& statement) {
  std::string topic;
  std::string number;
  cursor.take("%:");
  if (!cursor.take("%", &topic)) return false;
  if (!cursor.take("[#]", &number)) {
    const std::size_t dash = topic.rfind('-');
    if (dash == kAbsent) return false;
    number = topic.substr(dash + 1);
    topic.resize(dash);
  }
  if (topic.empty() || id_in(number) < 0) return false;
  statement.value += topic + "(" + number + ")";
  return true;
}

void read_partition_list(std::string_view text, Statement& statement) {
  Cursor cursor{text};
  cursor.take(":");
  const bool has_bracket = cursor.take("[");
  bool is_complete = cursor.at_end() || begins_with_any(cursor.rest(), "]|(|\"");
  while (!is_complete && take_partition(cursor, statement)) is_complete = !cursor.take(",");
  if (!is_complete || (has_bracket && !cursor.take("]")))
    statement.problem = "the list of partitions is incomplete; check the partition count";
}

std::string_view value_after(std::string_view text, std::string_view label, std::string_view ends) {
  text = after(text, label);
  return text.substr(0, text.find_first_of(ends));
}

std::string_view logged_group(std::string_view text) {
  if (text.contains("groupId=")) return value_after(text, "groupId=", ",]");
  if (text.contains("Group \"")) return value_after(text, "Group \"", "\"");
  if (text.contains("% Group ")) return before(after(text, "% Group "), " rebalanced");
  if (text.contains("] for group ")) return value_after(text, "] for group ", " \"");
  if (!text.contains(": partitions ")) return "";
  // Spring begins its message with the group. In older releases, the name of the logger stands there.
  text = before(text, ": partitions ");
  text.remove_prefix(text.find_last_not_of(kNameLetters) + 1);  // kAbsent + 1 = 0
  return has_any(text, "Listener|INFO") || id_in(text) >= 0 ? "" : text;
}

// Returns whether the line is part of an assignment. librdkafka logs the group and each partition in separate lines.
bool read_partitions(std::string_view text, Statement& statement) {
  if (text.contains(kLibrdkafkaThread)) {
    Cursor cursor{after(text, kLibrdkafkaThread)};
    if (begins_with_any(cursor.rest(), "% [#]"))
      return !text.contains("#producer") && take_partition(cursor, statement);
    return cursor.take("Group \"") && text.contains("assign");
  }
  bool has_list = false;
  for (const std::string_view label : kListLabels) {
    int lists = 0;
    for (std::string_view rest = text; rest.contains(label); rest = after(rest, label), ++lists) {
      if (label == kMemberAssignment && lists > 0) statement.value += kNextMember;
      read_partition_list(after(rest, label), statement);
    }
    has_list = has_list || lists > 0;
    if (label != kMemberAssignment || !text.contains("Finished assignment")) continue;
    statement.fields["members"] = std::to_string(lists);
    if (!text.contains(")}"))
      statement.problem = "the assignment is incomplete; check the members and the partition count";
  }
  return has_list && (!statement.value.empty() || statement.problem.empty());
}

}  // namespace

std::string note_client(const Statement& statement, const std::string& origin, Group& group) {
  const std::string name = value_in(statement.fields, "client"), instance = value_in(statement.fields, "instance");
  if (!instance.empty()) group.static_members.insert(origin + " " + name);
  if (instance.empty() && statement.fields.contains("instance")) group.has_dynamic_client = true;
  const std::string kind = value_in(statement.fields, "kind");
  if (kind.contains(kShareConsumer)) group.is_share = true;
  if (kind.contains(kNewConsumer)) group.has_new_protocol = true;
  if (kind.contains(kSpringContainer)) group.has_spring_container = true;
  if (kind.contains(kSpringBinder)) group.has_spring_binder = true;
  return name.empty() ? "" : origin + " " + name;
}

void read_log_context(std::string_view text, Statement& statement) {
  std::string& kind = statement.fields["kind"];
  if (text.contains("[ShareConsumer ")) kind += kShareConsumer;
  if (text.contains("AsyncKafkaConsumer")) kind += kNewConsumer;
  if (has_any(text, "-C-1]|ListenerContainer|ChannelBinder")) kind += kSpringContainer;
  if (has_any(text, "ChannelBinder|[container-0-C-1]|.container-0-C-1]")) kind += kSpringBinder;
  if (!text.contains("clientId=")) return;
  // The consumer names an instance id only if it has one.
  statement.fields["client"] = value_after(text, "clientId=", ",]");
  statement.fields["instance"] = value_after(text, "instanceId=", ",]");
}

std::optional<Statement> logged_assignment(std::string_view text) {
  if (text.starts_with('#') || !has_any(text, "artition|assign|revoked|Member:|[thrd:|protocol='")) return std::nullopt;
  Statement statement;
  statement.kind = Kind::assignment;
  if (Cursor cursor{text}; cursor.take("Member: %") && cursor.at_end()) return statement;
  const bool is_heading = has_any(text, "Updating assignment with|Reconciling assignment with");
  // Kafka Connect's workers log the same line with another prefix.
  const bool names_assignor = after(after(text, "[Consumer "), "] Successfully ").contains("protocol='");
  if (!read_partitions(text, statement) && !is_heading && !names_assignor) return std::nullopt;
  if (names_assignor) statement.fields["protocol"] = value_after(text, "protocol='", "'");
  statement.name = logged_group(text);
  read_log_context(text, statement);
  // Spring names the thread of each consumer, as in "[ntainer#0-1-C-1]".
  if (const std::string_view thread = before(text, "-C-1]"); thread != text)
    statement.fields["client"] = thread.substr(thread.rfind('[') + 1);
  if (has_any(text, "[thrd:|% Group ")) statement.fields["library"] = "rdkafka";
  if (is_heading || text.contains("COOPERATIVE"))
    statement.fields["assignor"] = has_any(text, "local epoch|MembershipManager") ? "uniform" : "cooperative-sticky";
  return statement;
}

void collect_assignment(const Statement& statement, const std::string& group_name, const std::string& origin,
                        Text& found) {
  Group unknown;
  Group& group = group_name.empty() || group_name == "null" ? unknown : found.groups[group_name];
  const auto field = [&](const char* name) { return value_in(statement.fields, name); };
  const bool is_of_whole_group = !field("members").empty();
  Text of_member;
  ByMember owned;
  for (const std::string& list : list_items(statement.value, kNextMember))
    note_assignment(list, group, is_of_whole_group ? found : of_member, owned[std::to_string(owned.size())]);
  if (is_of_whole_group && group.members.empty()) group.owned = owned;
  const std::string client = note_client(statement, origin, group);
  for (const auto& [name, topic] : of_member.topics) {
    int& known = found.topics[name].partitions_of_members;
    known = std::max(known, topic.partitions_seen);
    if (!client.empty()) group.assigned[client].insert(name);
  }
  if (is_of_whole_group) group.logged_clients.clear();
  if (!client.empty()) group.logged_clients.insert(client);
  if (!field("library").empty()) group.client_ids.insert(field("library"));
  if (!field("assignor").empty()) group.likely_assignor = field("assignor");
  // The default list of assignors also selects `range`.
  if (!field("protocol").empty() && field("protocol") != "range") group.assignor = field("protocol");
  if (is_of_whole_group) group.assigned_members = id_in(field("members"));
}

}  // namespace kafkasim::sim::pasted
