// Reads the keys `plots` and `labels`, which change only how a result is shown.
#include <algorithm>
#include <array>

#include "sim/scenario/sections/section_readers.hpp"

namespace kafkasim::sim {
namespace {

void read_plots(Context& context, const Node& node, Scenario& scenario) {
  constexpr std::array<std::string_view, 11> kNames = {"lag",        "end-to-end", "latency", "latency-cdf",
                                                       "durability", "delivery",   "effects", "throughput",
                                                       "offsets",    "ownership",  "ordering"};
  std::string known;
  for (const std::string_view name : kNames) known.append(known.empty() ? "" : ", ").append(name);
  const std::vector<const Node*> items = node.is_list() ? sound_items(context, node) : std::vector{&node};
  for (const Node* item : items) {
    const bool alone = item->text == "ownership" || item->text == "ordering";
    if (!item->is_text() || std::find(kNames.begin(), kNames.end(), item->text) == kNames.end())
      context.error(item->place, "an item of 'plots' must be one of: " + known);
    else if (alone && items.size() > 1)
      context.error(item->place, "'" + item->text + "' fills the whole overview; remove the other plots");
    else if (scenario.plots.size() == 2)
      context.error(item->place, "the overview has room for two plots; remove this one");
    else
      scenario.plots.push_back(item->text);
  }
}

void read_labels(Context& context, const Node& root, const Node& node, Scenario& scenario) {
  if (!node.is_map()) return context.error(node.place, "'labels' must be a map, such as { p: producer with acks=1 }");
  for (const Field& field : node.fields) {
    const auto lists = [&](const char* section) {
      return root.find(section) != nullptr && root.find(section)->find(field.key) != nullptr;
    };
    if (!lists("producers") && !lists("consumers") && !lists("pipelines"))
      context.error(field.value.place, "'" + field.key +
                                           "' is not a client; use the name of a producer, a consumer "
                                           "group or a pipeline");
    else if (!field.value.is_text() || field.value.text.empty())
      context.error(field.value.place, "a label must be a text, such as 'producer with acks=1'");
    else if (!cut_by_comma(context, field.value))
      scenario.labels.push_back({field.key, field.value.text});
  }
}

}  // namespace

void read_presentation(Context& context, const Node& root, Scenario& scenario) {
  if (const Node* plots = root.find("plots")) read_plots(context, *plots, scenario);
  if (const Node* labels = root.find("labels")) read_labels(context, root, *labels, scenario);
}

}  // namespace kafkasim::sim
