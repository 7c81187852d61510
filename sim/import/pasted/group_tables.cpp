// Reads the tables of kafka-consumer-groups: the offsets, --members and --state.
#include <algorithm>
#include <utility>

#include "sim/common/util/strings.hpp"
#include "sim/import/cluster_plan.hpp"
#include "sim/import/pasted/pasted_text.hpp"

namespace kafkasim::sim::pasted {
namespace {

constexpr std::string_view kNumberColumns =
    " PARTITION LEADER-EPOCH CURRENT-OFFSET LOG-END-OFFSET LAG #PARTITIONS #MEMBERS CURRENT-EPOCH TARGET-EPOCH "
    "GROUP-EPOCH TARGET-ASSIGNMENT-EPOCH ";
constexpr std::string_view kTextColumns =
    " GROUP TOPIC CONSUMER-ID GROUP-INSTANCE-ID HOST CLIENT-ID OWNER ASSIGNMENT CURRENT-ASSIGNMENT TARGET-ASSIGNMENT "
    "UPGRADED COORDINATOR (ID) ASSIGNMENT-STRATEGY STATE ";
constexpr std::string_view kGroupStates = " Empty Dead Stable PreparingRebalance CompletingRebalance ";
constexpr std::string_view kOffsetColumns =
    "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID ";

bool is_among(std::string_view word, std::string_view words) { return words.contains(" " + std::string{word} + " "); }

// Kafka 0.9 separates the cells with commas, and Markdown with bars.
std::string take_cell(Cursor& cursor, std::string_view column) {
  cursor.take("|");
  std::string cell;
  // A long consumer id of older releases touches the host. The id itself can have slashes, too.
  const std::string_view word = before(cursor.rest(), " ");
  const bool touches_host = column == "CONSUMER-ID" && !before(after(cursor.rest(), " "), " ").contains("/") &&
                            !word.substr(word.rfind('/') + 1).contains("-");
  for (auto slashes = std::ranges::count(word, '/'); touches_host && slashes > 1; --slashes) {
    cell += cursor.take_until("/") + "/";
    cursor.take("/");
  }
  cell += column.ends_with("ASSIGNMENT") ? cursor.take_list() : cursor.take_until(touches_host ? " |/" : " |");
  if (cell.ends_with(',')) cell.pop_back();
  cursor.take("|");
  return cell;
}

// The tool prints only spaces for these cells if they have no value.
bool is_blank_cell(std::string_view column, const Cursor& cursor) {
  if (column == "GROUP-INSTANCE-ID") return cursor.rest().starts_with('/');
  if (column == "ASSIGNMENT-STRATEGY") return is_among(before(cursor.rest(), " "), kGroupStates);
  return false;
}

bool fits_column(std::string_view cell, std::string_view column) {
  if (cell == "-") return true;
  if (is_among(column, kNumberColumns)) return consists_of(cell, "0123456789-") || cell == "unknown";
  if (column == "(ID)") return Cursor{cell}.take("(%)");
  if (column.ends_with("ASSIGNMENT")) return cell.ends_with(')') || Cursor{cell}.take("%:#");
  return !cell.empty() && !cell.contains("=");
}

// A member id begins with the client id, which can have spaces. The row repeats those words after the host.
std::size_t spaces_in_member_id(Cursor cursor) {
  constexpr std::size_t kMostWords = 24;
  std::vector<std::string> words;
  while (words.size() < kMostWords && !cursor.at_end()) words.push_back(take_cell(cursor, ""));
  for (std::size_t client = 2; client < words.size(); ++client) {
    if (!words[client - 1].contains("/")) continue;
    std::size_t spaces = 0;
    while (client + spaces + 1 < words.size() && words[spaces] == words[client + spaces]) ++spaces;
    if (words[spaces].starts_with(words[client + spaces] + "-")) return spaces;
  }
  return 0;
}

// The id of a static member does not repeat the client id. That cell then ends before the number of partitions.
std::size_t spaces_in_client_id(Cursor cursor, const Settings& cells) {
  const std::string member = value_in(cells, "CONSUMER-ID");
  if (member.starts_with(take_cell(cursor, "")) && member.contains(" "))
    return static_cast<std::size_t>(std::ranges::count(member, ' '));
  if (!cells.contains("GROUP-INSTANCE-ID") || !value_in(cells, "HOST").contains("/")) return 0;
  std::size_t spaces = 0;
  while (!cursor.at_end() && id_in(take_cell(cursor, "")) < 0) ++spaces;
  return spaces;
}

// A row that is cut off is accepted if its partition is complete.
bool take_cells(Cursor& cursor, std::string_view columns, int spaces_in_group, Statement& row) {
  std::string last;
  for (; !columns.empty() && !cursor.at_end(); columns = after(columns, " ")) {
    last = before(columns, " ");
    if (is_blank_cell(last, cursor)) continue;
    std::size_t spaces = last == "GROUP" ? static_cast<std::size_t>(spaces_in_group) : 0;
    if (last == "CONSUMER-ID") spaces = spaces_in_member_id(cursor);
    if (last == "CLIENT-ID") spaces = spaces_in_client_id(cursor, row.fields);
    std::string cell;
    for (; spaces > 0; --spaces) cell += take_cell(cursor, "") + " ";
    cell += take_cell(cursor, last);
    if (!fits_column(cell, last)) return false;
    if (cell != "-") row.fields[last] = cell;
  }
  if (columns.empty()) return !row.fields.empty() && !row.fields.begin()->second.starts_with("--");
  row.fields.erase(last);
  row.problem = "the row has fewer cells than the table has columns";
  return spaces_in_group == 0 && row.fields.contains("PARTITION");
}

bool take_row(Cursor& cursor, std::string_view columns, int spaces_in_group, Statement& row) {
  Cursor advanced = cursor;
  row = {};
  if (!take_cells(advanced, columns, spaces_in_group, row)) return false;
  cursor = advanced;
  return true;
}

void note_partitions(const std::string& topic, std::string_view partitions, Group& group, Text& found,
                     std::set<std::string>& owned) {
  group.topics.insert(topic);
  int& seen = found.topics[topic].partitions_seen;
  for (const std::string& partition : list_items(partitions)) {
    seen = std::max(seen, id_in(partition) + 1);
    owned.insert(topic + " " + partition);
  }
}

// The classic protocol appends a UUID to the instance id, or else to the client id. The consumer protocol has only a
// UUID, in Base64.
void note_member_id(const Settings& cells, Group& group) {
  constexpr std::size_t kUuid = 37, kBase64 = 22;  // the first one with the dash before it
  const std::string id = value_in(cells, "CONSUMER-ID"), client = value_in(cells, "CLIENT-ID");
  const bool differs = !client.empty() && !id.starts_with(client);
  const bool has_uuid = id.size() > kUuid && id[id.size() - kUuid] == '-' &&
                        consists_of(id.substr(id.size() - kUuid), "0123456789abcdef-");
  // A StatefulSet gives the instances the ids "orders-0" and so on. Any other longer text shows a row that is cut off.
  Cursor rest{after(id, client)};
  const bool is_numbered = !client.empty() && rest.take("-#") && rest.rest().size() == kUuid;
  if (cells.contains("GROUP-INSTANCE-ID") || (has_uuid && (differs || is_numbered))) group.static_members.insert(id);
  group.has_new_protocol = group.has_new_protocol || (differs && id.size() == kBase64);
}

}  // namespace

bool note_assignment(std::string_view text, Group& group, Text& found, std::set<std::string>& owned) {
  Cursor cursor{text};
  std::string topic;
  std::string partitions;
  while (cursor.take("%", &topic)) {
    if (!cursor.take("(@)", &partitions) && !cursor.take(":@", &partitions)) return false;
    note_partitions(topic, partitions, group, found, owned);
    if (!cursor.take(",")) cursor.take(";");
  }
  return cursor.at_end();
}

Kind read_table_header(Cursor& cursor, const Preceding&, Statement& statement) {
  if (cursor.take("GROUP, TOPIC, PARTITION, CURRENT OFFSET, LOG END OFFSET, LAG, OWNER") ||
      cursor.take("Group Topic Pid Offset logSize Lag Owner")) {
    statement.value = "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG OWNER ";
    return Kind::table_header;
  }
  for (Cursor next = cursor;; cursor = next) {
    const std::string column = take_cell(next, "");
    if (!is_among(column, kNumberColumns) && !is_among(column, kTextColumns)) break;
    statement.value += column + " ";
  }
  return has_any(statement.value, "TOPIC PARTITION |#PARTITIONS|#MEMBERS") ? Kind::table_header : Kind::unread;
}

Kind read_table_row(Cursor& cursor, const Preceding& preceding, Statement& statement) {
  constexpr int kMostSpacesInGroup = 3;
  if (cursor.rest().starts_with('#')) return Kind::unread;
  if (!preceding.columns.empty()) {
    for (int spaces = 0; spaces <= kMostSpacesInGroup; ++spaces)
      if (take_row(cursor, preceding.columns, spaces, statement)) return Kind::table_row;
    return Kind::unread;
  }
  // `grep` removes the header. A complete row of offsets is still unambiguous.
  for (const std::string_view columns : {after(kOffsetColumns, " "), kOffsetColumns})
    if (take_row(cursor, columns, 0, statement)) {
      const bool has_host = !statement.fields.contains("HOST") || statement.fields["HOST"].contains("/");
      return has_host && statement.problem.empty() && statement.fields.contains("PARTITION") ? Kind::table_row
                                                                                             : Kind::unread;
    }
  return Kind::unread;
}

std::string collect_row(const Settings& cells, const std::string& group_name, int table, bool is_share, Text& found) {
  const auto cell = [&](const char* column) { return value_in(cells, column); };
  const std::string name = cells.contains("GROUP") ? cell("GROUP") : group_name;
  std::string warning = name.empty() ? "the table does not name its group; paste the command, too" : "";
  if (has_any(name, " |:")) warning = "all text before the second column is read as the name of the group";
  Group& group = found.groups[name];
  group.is_share = group.is_share || is_share;
  const std::string member = cell("CONSUMER-ID") + cell("OWNER");
  const bool has_member = !member.empty() && member != "none";
  if (has_member) {
    if (std::exchange(group.table, table) != table && !group.members.empty()) {
      if (cells.contains("PARTITION") || !group.members.contains(member))
        warning = "the members in this table replace those of an earlier table";
      group.members.clear();
    }
    group.members.insert(member);
    note_member_id(cells, group);
    group.client_ids.insert(cells.contains("CLIENT-ID") ? cell("CLIENT-ID") : member);
  }
  group.member_count = std::max(group.member_count, id_in(cell("#MEMBERS")));
  group.has_lag = group.has_lag || id_in(cell("LAG")) > 0;
  if (cells.contains("ASSIGNMENT-STRATEGY")) group.assignor = cell("ASSIGNMENT-STRATEGY");
  std::set<std::string> owned;
  if (cells.contains("TOPIC")) {
    group.has_offsets = true;
    note_partitions(cell("TOPIC"), cell("PARTITION"), group, found, owned);
  }
  if (!note_assignment(cell("ASSIGNMENT") + cell("CURRENT-ASSIGNMENT"), group, found, owned))
    return "the assignment does not name its topics";
  if (has_member && !owned.empty()) {
    if (std::exchange(group.owned_table, table) != table) group.owned.clear();
    group.owned[member].insert_range(owned);
  }
  return warning;
}

}  // namespace kafkasim::sim::pasted
