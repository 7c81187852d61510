// The tables of `kafka-consumer-groups --describe` (M-1, M-2), and the same as a document.
#include <algorithm>
#include <cstddef>
#include <utility>

#include "sim/commands/state/described_group.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/json_writer.hpp"

namespace kafkasim::sim {
namespace {

struct Heading {
  std::string text;
  std::size_t least = 15;  // columns, as the tool leaves them
};
using Cells = std::vector<std::string>;

// Nothing stands behind the last column.
std::string tool_table(const std::vector<Heading>& headings, const std::vector<Cells>& rows) {
  std::vector<std::size_t> columns;
  for (std::size_t i = 0; i < headings.size(); ++i) {
    columns.push_back(std::max(headings[i].least, width(headings[i].text)));
    for (const Cells& row : rows) columns[i] = std::max(columns[i], width(row[i]));
  }
  const auto line = [&](const auto& cell) {
    std::string text;
    for (std::size_t i = 0; i < headings.size(); ++i)
      text += i + 1 == headings.size() ? cell(i) : pad_right(cell(i), columns[i]) + " ";
    return text + "\n";
  };
  std::string text = "\n" + line([&](std::size_t i) { return headings[i].text; });
  for (const Cells& row : rows) text += line([&](std::size_t i) { return row[i]; });
  return text;
}

std::string or_missing(const std::string& text) { return text.empty() ? "-" : text; }
std::string or_missing(const std::optional<std::int64_t>& number) { return number ? std::to_string(*number) : "-"; }

std::string offsets_table(const DescribedGroup& group) {
  std::vector<Cells> rows;
  for (const DescribedPartition& one : group.partitions)
    rows.push_back({group.name, one.topic, std::to_string(one.partition), or_missing(one.committed),
                    or_missing(one.log_end), or_missing(one.lag()), or_missing(one.member), or_missing(one.host),
                    or_missing(one.client)});
  return tool_table({{"GROUP"},
                     {"TOPIC"},
                     {"PARTITION", 10},
                     {"CURRENT-OFFSET"},
                     {"LOG-END-OFFSET"},
                     {"LAG"},
                     {"CONSUMER-ID"},
                     {"HOST"},
                     {"CLIENT-ID"}},
                    rows);
}

std::string members_table(const DescribedGroup& group) {
  const bool any_static = std::any_of(group.members.begin(), group.members.end(),
                                      [](const DescribedMember& one) { return !one.instance.empty(); });
  std::vector<Heading> headings{{"GROUP"}, {"CONSUMER-ID"}, {"HOST"}, {"CLIENT-ID"}, {"#PARTITIONS"}};
  if (any_static) headings.insert(headings.begin() + 2, Heading{"GROUP-INSTANCE-ID", 17});
  std::vector<Cells> rows;
  for (const DescribedMember& one : group.members) {
    Cells cells{group.name, one.id, one.host, one.client, std::to_string(one.partitions.size())};
    if (any_static) cells.insert(cells.begin() + 2, one.instance);
    rows.push_back(std::move(cells));
  }
  return tool_table(headings, rows);
}

std::string state_table(const DescribedGroup& group) {
  return tool_table({{"GROUP"}, {"COORDINATOR (ID)", 25}, {"ASSIGNMENT-STRATEGY", 20}, {"STATE", 20}, {"#MEMBERS"}},
                    {{group.name, or_missing(group.coordinator), or_missing(group.assignor), group.state,
                      std::to_string(group.members.size())}});
}

// "Burrow: ERR (orders-1 STALL)"
std::string burrow_line(const DescribedGroup& group) {
  if (group.burrow.empty()) return "";
  std::string worse;
  for (const DescribedPartition& one : group.partitions)
    if (one.burrow != "OK" && !one.burrow.empty())
      worse += (worse.empty() ? "" : ", ") + one.topic + "-" + std::to_string(one.partition) + " " + one.burrow;
  return "\nBurrow: " + group.burrow + (worse.empty() ? "" : " (" + worse + ")") + "\n";
}

void write_word(JsonWriter& json, std::string_view key, const std::string& word) {
  json.key(key);
  if (word.empty())
    json.null();
  else
    json.string(word);
}

void write_number(JsonWriter& json, std::string_view key, const std::optional<std::int64_t>& number) {
  json.key(key);
  if (number)
    json.integer(*number);
  else
    json.null();
}

}  // namespace

std::string described_text(const DescribedGroup& group) {
  if (group.state.empty()) return burrow_line(group);
  std::string text;
  if (!group.partitions.empty()) text += offsets_table(group);
  if (!group.members.empty()) text += members_table(group);
  return text + state_table(group) + burrow_line(group);
}

std::string described_json(const DescribedGroup& group) {
  JsonWriter json;
  json.begin_object();
  json.key("at_s").raw(seconds_text(group.at - kStart));
  json.key("group").string(group.name);
  write_word(json, "state", group.state);
  write_word(json, "assignor", group.assignor);
  write_word(json, "coordinator", group.coordinator);
  write_word(json, "remark", group.remark);
  write_word(json, "burrow", group.burrow);
  json.key("partitions").begin_array();
  for (const DescribedPartition& one : group.partitions) {
    json.begin_object(true);
    json.key("topic").string(one.topic);
    json.key("partition").integer(one.partition);
    write_number(json, "committed", one.committed);
    write_number(json, "log_end", one.log_end);
    write_number(json, "lag", one.lag());
    write_word(json, "member", one.member);
    write_word(json, "host", one.host);
    write_word(json, "client", one.client);
    write_word(json, "burrow", one.burrow);
    json.end_object();
  }
  json.end_array();
  json.key("members").begin_array();
  for (const DescribedMember& one : group.members) {
    json.begin_object(true);
    json.key("member").string(one.id);
    write_word(json, "instance", one.instance);
    json.key("host").string(one.host);
    json.key("client").string(one.client);
    json.key("partitions").begin_array(true);
    for (const std::string& partition : one.partitions) json.string(partition);
    json.end_array();
    json.end_object();
  }
  json.end_array();
  json.end_object();
  return json.take();
}

}  // namespace kafkasim::sim
