#include "sim/scenario/reader/member_count.hpp"

#include <cstdint>
#include <iterator>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/model/limits.hpp"

namespace kafkasim::sim {
namespace {

std::optional<std::int64_t> member_number(const std::string& text) {
  const auto number = read_integer(text);
  if (!number || *number < 1 || *number > limit_of(InputLimit::group_members)) return std::nullopt;
  return *number;
}

std::int64_t count_nodes(const Node& node) {
  std::int64_t count = 1 + std::ssize(node.text) / 100;  // a long text takes as much memory as several values
  for (const Field& field : node.fields) count += count_nodes(field.value);
  for (const Node& item : node.items) count += count_nodes(item);
  return count;
}

}  // namespace

bool resize_members(Diagnostics& diagnostics, Node& members, const Node& count) {
  const std::optional<std::int64_t> size = member_number(count.text);
  if (!size || !members.is_map() || members.fields.empty()) return false;
  std::map<std::int64_t, const Field*> written;
  for (const Field& field : members.fields) {
    const std::optional<std::int64_t> number = member_number(field.key);
    if (!number) return false;
    written[*number] = &field;
  }
  const std::int64_t old_size = written.rbegin()->first;
  const auto refuse = [&](const std::string& message) {
    diagnostics.error(count.place, message);
    return true;
  };
  std::vector<Field> fields;
  std::int64_t nodes = 0;
  for (std::int64_t number = 1; number <= *size; ++number) {
    const auto original = written.find((number - 1) % old_size + 1);
    if (original == written.end()) {
      // The highest number gives the size of the group.
      if (number == *size) fields.push_back({std::to_string(number), count.place, map_node(count.place)});
      continue;
    }
    const Field& model = *original->second;
    const Node* config = model.value.find("config");
    if (number > old_size && config != nullptr && config->find("group.instance.id") != nullptr)
      return refuse(
          fmt::format("member {} would repeat the group.instance.id of member {}; write the new members as a map, or "
                      "replace the ids with 'static: true'",
                      number, model.key));
    if (nodes += count_nodes(model.value); nodes > kMaxValues)
      return refuse("the members have too many overrides to repeat them; move the common ones to the group");
    fields.push_back({std::to_string(number), model.place, model.value});
  }
  members.fields = std::move(fields);
  return true;
}

}  // namespace kafkasim::sim
