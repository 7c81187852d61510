// Reads the section `show`: the metrics for the table of the run summary, each with an optional label.
#include "sim/scenario/sections/section_readers.hpp"

namespace kafkasim::sim {

namespace {

void read_shown(Context& context, const std::string& label, const Node& node, std::vector<ShowLine>& lines) {
  if (!node.is_text()) {
    context.error(node.place, "an item of 'show' must be a metric, such as lag(billing) or LABEL: lag(billing), not " +
                                  std::string(kind_name(node)));
    return;
  }
  if (cut_by_comma(context, node)) return;
  const std::string& name = label.empty() ? node.text : label;
  for (const ShowLine& line : lines)
    if ((line.label.empty() ? line.text : line.label) == name) {
      context.error(node.place, "'" + name + "' is listed twice; use a different label");
      return;
    }
  lines.push_back({label, node.text, node.place});
}

void read_shown_item(Context& context, const Node& node, std::vector<ShowLine>& lines) {
  if (!node.is_map()) {
    // A quoted "LABEL: METRIC" is one string, not a map.
    Node metric = node;
    const std::size_t colon = node.is_text() ? node.text.find(": ") : std::string::npos;
    if (colon != std::string::npos) metric.text = node.text.substr(node.text.find_first_not_of(' ', colon + 1));
    read_shown(context, colon == std::string::npos ? "" : node.text.substr(0, colon), metric, lines);
    return;
  }
  for (const Field& field : node.fields) read_shown(context, field.key, field.value, lines);
}

}  // namespace

std::vector<ShowLine> read_show(Context& context, const Node& node) {
  std::vector<ShowLine> lines;
  if (!node.is_list()) {
    read_shown_item(context, node, lines);
    return lines;
  }
  for (const Node* item : sound_items(context, node)) read_shown_item(context, *item, lines);
  return lines;
}

}  // namespace kafkasim::sim
