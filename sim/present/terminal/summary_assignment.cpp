// The table of the final partition assignment.
#include "sim/common/text/message.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/present/terminal/summary_text.hpp"
#include "sim/present/terminal/table_cells.hpp"
#include "sim/present/terminal/table_layout.hpp"

namespace kafkasim::sim {
namespace {

// Lists partitions and names each topic only once: "orders-0, 1, 2, invoices-4".
std::string owned_text(const std::vector<std::string>& partitions) {
  if (partitions.empty()) return say("summary.assignment.idle");
  std::vector<std::string> texts;
  std::string topic;
  for (const std::string& partition : partitions) {
    const std::size_t dash = partition.rfind('-');
    const bool same = partition.substr(0, dash) == topic;
    texts.push_back(same ? partition.substr(dash + 1) : partition);
    topic = partition.substr(0, dash);
  }
  return joined(texts, ", ");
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

}  // namespace

std::string assignment_table_text(const std::vector<Result>& variants, const TextOptions& options) {
  PrintedTable table{say("summary.assignment.heading"), VariantColumns{variants, 1}.headings()};
  table.aligns_left = variants.size() == 1;
  for (std::size_t variant = 0; variant < variants.size(); ++variant)
    for (const auto& [name, group] : variants[variant].groups)
      for (const auto& [member, believed] : group.assignment) {
        std::size_t row = 0;
        while (row < table.lines.size() && table.lines[row].label != member) ++row;
        if (row == table.lines.size())
          table.lines.push_back(
              {TableSection::scenario, RowKind::shown, member, std::vector<std::string>(variants.size(), "-")});
        table.lines[row].cells[variant] = cell_text(group, member, believed);
      }
  return table.lines.size() < 2 ? "" : layout_text(table, options);
}

}  // namespace kafkasim::sim
