// The table of the final partition assignment, for the groups in which it matters.
#include <algorithm>

#include "sim/common/text/message.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/present/terminal/style.hpp"
#include "sim/present/terminal/summary_text.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMaxMembers = 12;
constexpr std::size_t kMaxColumnWidth = 34;

// Lists partitions and names each topic only once: "orders-0, 1, 2, invoices-4".
std::string owned_text(const std::vector<std::string>& partitions) {
  if (partitions.empty()) return say("summary.assignment.idle");
  std::string text, topic;
  for (const std::string& partition : partitions) {
    const std::size_t dash = partition.rfind('-');
    const bool same = partition.substr(0, dash) == topic;
    text += (text.empty() ? "" : ", ") + (same ? partition.substr(dash + 1) : partition);
    topic = partition.substr(0, dash);
  }
  return text;
}

// Lists the partitions that a member actually owns, and separately those that it only believes it owns.
std::string cell_text(const GroupFigures& group, const std::string& member, const std::vector<std::string>& believed) {
  std::vector<std::string> owned, lost;
  for (const std::string& partition : believed) {
    const auto owner = group.owners.find(partition);
    (owner == group.owners.end() || owner->second == member ? owned : lost).push_back(partition);
  }
  if (lost.empty()) return owned_text(owned);
  return say("summary.assignment.stale", {{"owned", owned_text(owned)}, {"lost", owned_text(lost)}});
}

const GroupFigures* group_in(const Result& result, const std::string& name) {
  for (const auto& [group, figures] : result.groups)
    if (group == name) return &figures;
  return nullptr;
}

// The assignment of a group with several members is shown if the group rebalanced again, the variants differ in it, a
// member is idle, or an expectation refers to it.
bool shows_assignment(const std::vector<Result>& variants, const std::string& group) {
  const GroupFigures* previous = nullptr;
  std::size_t members = 0;
  bool relevant = false;
  for (const Result& result : variants) {
    const GroupFigures* figures = group_in(result, group);
    if (figures == nullptr) continue;
    members = std::max(members, figures->assignment.size());
    const StartUpFigures* start_up = find_figures(result.start_ups, group);
    relevant = relevant || (start_up != nullptr && start_up->rebalances > 0) ||
               (previous != nullptr && previous->assignment != figures->assignment);
    previous = figures;
    for (const auto& [member, owned] : figures->assignment) relevant = relevant || owned.empty();
    for (const ExpectationResult& expectation : result.expectations)
      for (const char* name : {"assignment(", "owner(", "members(", "moved("})
        relevant = relevant || expectation.text.find(name + group) != std::string::npos;
  }
  return relevant && members > 1;
}

std::vector<std::string> members_in(const std::vector<Result>& variants, const std::string& group) {
  std::vector<std::string> members;
  for (const Result& result : variants)
    if (const GroupFigures* figures = group_in(result, group))
      for (const auto& [member, owned] : figures->assignment)
        if (std::find(members.begin(), members.end(), member) == members.end()) members.push_back(member);
  return members;
}

}  // namespace

std::string assignment_table_text(const std::vector<Result>& variants, const TextOptions& options) {
  const Style style{options.coloured};
  std::vector<std::string> groups;
  for (const Result& result : variants)
    for (const auto& [name, figures] : result.groups)
      if (std::find(groups.begin(), groups.end(), name) == groups.end() && shows_assignment(variants, name))
        groups.push_back(name);
  std::vector<std::vector<std::string>> rows;  // the member, then its partitions in each variant
  for (const std::string& group : groups) {
    const std::vector<std::string> members = members_in(variants, group);
    if (members.size() > kMaxMembers && !options.all_figures) continue;
    for (const std::string& member : members) {
      rows.push_back({member});
      for (const Result& result : variants) {
        const GroupFigures* figures = group_in(result, group);
        std::string cell = "-";
        for (const auto& [name, owned] : figures == nullptr ? Named<std::vector<std::string>>{} : figures->assignment)
          if (name == member) cell = cell_text(*figures, name, owned);
        rows.back().push_back(std::move(cell));
      }
    }
  }
  if (rows.empty()) return "";
  // One column is enough if all variants have the same assignment.
  const bool equal = std::all_of(rows.begin(), rows.end(), [](const std::vector<std::string>& row) {
    return std::all_of(row.begin() + 2, row.end(), [&](const std::string& cell) { return cell == row[1]; });
  });
  const std::size_t columns = equal ? 2 : variants.size() + 1;
  std::vector<std::string> head{say("summary.assignment.heading")};
  for (std::size_t i = 1; i < columns; ++i) head.push_back(equal ? "" : variants[i - 1].variant);
  std::vector<std::size_t> widths(columns, 0);
  for (std::size_t i = 0; i < columns; ++i) {
    for (const auto& row : rows) widths[i] = std::max(widths[i], width(row[i]));
    widths[i] =
        std::min(std::max(widths[i], width(head[i])), equal ? options.columns - width(head[0]) - 5 : kMaxColumnWidth);
  }
  // The variants that do not fit the width continue in a further block.
  std::string text;
  for (std::size_t first = 1, end = 1; first < columns; first = end) {
    std::size_t used = 2 + widths[0];
    while (end < columns && (end == first || used + 3 + widths[end] <= options.columns)) used += 3 + widths[end++];
    const auto line = [&](const std::vector<std::string>& cells) {
      std::string row = "  " + pad_right(cut_short(cells[0], widths[0]), widths[0]);
      for (std::size_t i = first; i < end; ++i) row += "   " + pad_right(cut_short(cells[i], widths[i]), widths[i]);
      return cut_short(row.substr(0, row.find_last_not_of(' ') + 1), options.columns);
    };
    text += style(Colour::bold, line(head)) + "\n";
    for (const auto& row : rows) text += line(row) + "\n";
  }
  return text;
}

}  // namespace kafkasim::sim
