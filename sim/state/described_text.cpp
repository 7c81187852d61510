// Formats a group as the tables of `kafka-consumer-groups --describe` (M-1, M-2), or as JSON.
#include <algorithm>
#include <cstddef>
#include <utility>

#include <fmt/format.h>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/state/described_group.hpp"

namespace kafkasim::sim {
namespace {

struct Heading {
  std::string text;
  std::size_t min_width = 15;  // as in Kafka's tool
};
using Cells = std::vector<std::string>;

// The last column has no padding.
std::string tool_table(const std::vector<Heading>& headings, const std::vector<Cells>& rows) {
  std::vector<std::size_t> columns;
  for (std::size_t i = 0; i < headings.size(); ++i) {
    columns.push_back(std::max(headings[i].min_width, width(headings[i].text)));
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
  for (const DescribedPartition& partition : group.partitions)
    rows.push_back({group.name, partition.topic, std::to_string(partition.partition), or_missing(partition.committed),
                    or_missing(partition.log_end), or_missing(partition.lag()), or_missing(partition.member),
                    or_missing(partition.host), or_missing(partition.client)});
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

// "orders:0,1;payments:2" for orders-0, orders-1 and payments-2.
std::string assignment_cell(const std::vector<std::string>& partitions) {
  std::vector<std::string> topics;
  std::string topic;
  for (const std::string& partition : partitions) {
    const std::size_t dash = partition.rfind('-');
    if (std::exchange(topic, partition.substr(0, dash)) == partition.substr(0, dash) && !topics.empty())
      topics.back() += "," + partition.substr(dash + 1);
    else
      topics.push_back(topic + ":" + partition.substr(dash + 1));
  }
  return or_missing(joined(topics, ";"));
}

// A group of the consumer protocol gets the columns of the tool's option --verbose.
std::string members_table(const DescribedGroup& group) {
  const bool any_static =
      std::ranges::any_of(group.members, [](const DescribedMember& member) { return !member.instance.empty(); });
  std::vector<Heading> headings{{"GROUP"}, {"CONSUMER-ID"}, {"HOST"}, {"CLIENT-ID"}, {"#PARTITIONS"}};
  if (any_static) headings.insert(headings.begin() + 2, Heading{"GROUP-INSTANCE-ID", 17});
  const auto upgraded =
      std::ranges::count_if(group.members, [](const DescribedMember& member) { return member.upgraded; });
  const bool mixed = upgraded > 0 && upgraded < std::ssize(group.members);
  if (group.consumer_protocol)
    headings.insert(headings.end(),
                    {{"CURRENT-EPOCH"}, {"CURRENT-ASSIGNMENT", 20}, {"TARGET-EPOCH"}, {"TARGET-ASSIGNMENT", 20}});
  if (mixed) headings.push_back({"UPGRADED"});
  std::vector<Cells> rows;
  for (const DescribedMember& member : group.members) {
    Cells cells{group.name, member.id, member.host, member.client, std::to_string(member.partitions.size())};
    if (any_static) cells.insert(cells.begin() + 2, member.instance);
    if (group.consumer_protocol)
      cells.insert(cells.end(), {std::to_string(member.epoch), assignment_cell(member.partitions),
                                 std::to_string(group.assignment_epoch), assignment_cell(member.target)});
    if (mixed) cells.emplace_back(member.upgraded ? "true" : "false");
    rows.push_back(std::move(cells));
  }
  return tool_table(headings, rows);
}

std::string state_table(const DescribedGroup& group) {
  std::vector<Heading> headings{
      {"GROUP"}, {"COORDINATOR (ID)", 25}, {"ASSIGNMENT-STRATEGY", 20}, {"STATE", 20}, {"#MEMBERS"}};
  Cells cells{group.name, or_missing(group.coordinator), or_missing(group.assignor), group.state,
              std::to_string(group.members.size())};
  if (group.consumer_protocol) {
    headings.insert(headings.end() - 1, {{"GROUP-EPOCH"}, {"TARGET-ASSIGNMENT-EPOCH", 25}});
    cells.insert(cells.end() - 1, {std::to_string(group.epoch), std::to_string(group.assignment_epoch)});
  }
  return tool_table(headings, {cells});
}

// "Burrow: ERR (orders-1 STALL)"
std::string burrow_line(const DescribedGroup& group) {
  if (group.burrow.empty()) return "";
  std::vector<std::string> not_ok;
  for (const DescribedPartition& partition : group.partitions)
    if (partition.burrow != "OK" && !partition.burrow.empty())
      not_ok.push_back(fmt::format("{}-{} {}", partition.topic, partition.partition, partition.burrow));
  return "\nBurrow: " + group.burrow + (not_ok.empty() ? "" : " (" + joined(not_ok, ", ") + ")") + "\n";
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
  json.fields({{"at_s", JsonText{seconds_text(group.at - kStart)}}, {"group", group.name}});
  if (!group.caveat.empty()) json.field("caveat", group.caveat);
  write_word(json, "state", group.state);
  write_word(json, "assignor", group.assignor);
  write_word(json, "coordinator", group.coordinator);
  write_word(json, "remark", group.remark);
  write_word(json, "burrow", group.burrow);
  if (group.consumer_protocol) {
    json.fields({{"type", "consumer"}, {"group_epoch", group.epoch}, {"assignment_epoch", group.assignment_epoch}});
  }
  json.key("partitions").begin_array();
  for (const DescribedPartition& partition : group.partitions) {
    json.begin_object(true);
    json.fields({{"topic", partition.topic}, {"partition", partition.partition}});
    write_number(json, "committed", partition.committed);
    write_number(json, "log_end", partition.log_end);
    write_number(json, "committed_lag", partition.lag());
    write_word(json, "member", partition.member);
    write_word(json, "host", partition.host);
    write_word(json, "client", partition.client);
    write_word(json, "burrow", partition.burrow);
    json.end_object();
  }
  json.end_array();
  json.key("members").begin_array();
  for (const DescribedMember& member : group.members) {
    json.begin_object(true);
    json.field("member", member.id);
    write_word(json, "instance", member.instance);
    json.fields({{"host", member.host}, {"client", member.client}});
    json.key("partitions").begin_array(true);
    for (const std::string& partition : member.partitions) json.string(partition);
    json.end_array();
    if (group.consumer_protocol) {
      json.fields({{"protocol", member.upgraded ? "consumer" : "classic"}, {"epoch", member.epoch}});
      json.key("target").begin_array(true);
      for (const std::string& partition : member.target) json.string(partition);
      json.end_array();
    }
    json.end_object();
  }
  json.end_array();
  json.end_object();
  return json.take();
}

}  // namespace kafkasim::sim
