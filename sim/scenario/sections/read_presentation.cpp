// Reads the keys `plots`, `labels` and `step`, which change only how a result is shown.
#include <vector>

#include "sim/scenario/model/plot_names.hpp"
#include "sim/scenario/sections/section_readers.hpp"

namespace kafkasim::sim {
namespace {

void read_plot_metrics(Context& context, const Node& item, Scenario& scenario) {
  for (ShowLine line : read_show(context, item)) {
    if (line.label.empty()) line.label = line.text;
    for (const ShowLine& other : scenario.curves)
      if (other.label == line.label) context.error(item.place, "another metric in 'plots' has this label; change it");
    if (scenario.curves.empty()) scenario.plots.emplace_back(kMetricPlots);
    scenario.curves.push_back(line);
  }
}

void read_plots(Context& context, const Node& node, Scenario& scenario) {
  const std::vector<const Node*> items = node.is_list() ? sound_items(context, node) : std::vector{&node};
  for (const Node* item : items) {
    const PlotName* plot = item->is_text() ? find_plot(item->text) : nullptr;
    const bool is_metric = item->is_map() || (item->is_text() && item->text.contains('('));
    if (plot == nullptr && !is_metric)
      context.error(item->place, "an item of 'plots' must be one of: " + plot_names(false) + ", " + plot_names(true) +
                                     ", or a metric such as lag(GROUP)");
    else if (plot != nullptr && plot->alone && items.size() > 1)
      context.error(item->place, "'" + item->text + "' fills the whole picture; remove the other plots");
    else if (scenario.plots.size() == 4 && (!is_metric || scenario.curves.empty()))
      context.error(item->place, "a picture shows at most four plots; remove this one");
    else if (is_metric)
      read_plot_metrics(context, *item, scenario);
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
  const Node* step = root.find("step");
  if (step == nullptr) return;
  if (!step->is_map()) return context.error(step->place, "'step' must be a map, such as { idea: TEXT }");
  const SectionReader section{context, *step, "step", "step"};
  section.read("idea", scenario.step.idea);
  section.read("interview", scenario.step.interview);
  section.read("try", scenario.step.change);
  section.read("tried", scenario.step.outcome);
}

}  // namespace kafkasim::sim
