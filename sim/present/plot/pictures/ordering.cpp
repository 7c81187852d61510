// The plot `ordering`: a column of single records for each run, or for each producer and group of a single run.
#include <algorithm>

#include "sim/common/util/strings.hpp"
#include "sim/present/plot/chart/header.hpp"
#include "sim/present/plot/key_metrics.hpp"
#include "sim/present/plot/pictures/order_panel.hpp"
#include "sim/present/plot/slide.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMaxOrderRuns = 4, kMaxOrderClients = 3;

// It names only the clients that tell the excerpt from the others.
std::string clients_of(const RunData& run, const JsonValue& excerpt, const std::vector<JsonValue>& excerpts) {
  std::vector<std::string> clients;
  for (const char* kind : {"producer", "group"}) {
    const std::string name = excerpt[kind].string(), label = run.label_of(name);
    const auto differs = [&](const JsonValue& other) { return other[kind].string() != name; };
    if (!name.empty() && std::ranges::any_of(excerpts, differs))
      clients.push_back(label != name ? label : kind + (" " + name));
  }
  return joined(clients, ", ");
}

}  // namespace

std::optional<Slide> ordering_slide(const std::vector<RunData>& runs, const SlideOptions& options) {
  Slide chart = empty_slide(runs, options);
  std::vector<std::vector<JsonValue>> of_runs;
  std::vector<double> harm;
  for (const RunData& run : runs) {
    const std::vector<JsonValue>& own = of_runs.emplace_back(order_excerpts(run, options));
    harm.push_back(own.empty() ? -1 : number_of(own.front()["harm"]));
  }
  if (*std::ranges::max_element(harm) < 0) return std::nullopt;
  leave_out(kMaxOrderRuns, runs.size(), "the worst ", "runs", "--variant", chart);
  std::vector<JsonValue> excerpts;
  for (const std::size_t r : worst_indices(harm, kMaxOrderRuns)) {
    const std::size_t shown = runs.size() == 1 ? std::min(of_runs[r].size(), kMaxOrderClients) : 1;
    leave_out(shown, of_runs[r].size(), "the worst ", "pairs of a producer and a group", "--client", chart);
    for (std::size_t i = 0; i < shown; ++i) {
      const JsonValue& excerpt = excerpts.emplace_back(of_runs[r].empty() ? JsonValue{} : of_runs[r][i]);
      const std::string clients = clients_of(runs[r], excerpt, order_excerpts(runs[r], {})),
                        settings = runs[r].presentation["variant_settings"].string();
      Panel& panel = chart.panels.emplace_back(Panel{.rows = {{0, ""}}, .height = 1, .framed = false});
      panel.header = runs.size() == 1 ? clients : name_of(runs, runs[r]);
      for (const std::string& note : {settings, clients})
        if (runs.size() > 1 && !note.empty()) panel.notes.push_back(note);
    }
  }
  chart.subheading = faults_in_words(runs);
  chart.columns = excerpts.size();
  chart.left = kOrderMargin;
  chart.zoom *= 1.3 - 0.11 * static_cast<double>(chart.columns);
  const double width = label_width(chart);
  for (Panel& panel : chart.panels) panel.notes = wrapped_items(panel.notes, note_width(chart) + 1);
  order_panels(excerpts, width, 0, chart.legend);   // the legend takes some of the height
  constexpr double kCaptions = 1.5, kHighest = 32;  // lines
  std::vector<Panel> panels =
      order_panels(excerpts, width, std::min(kHighest, 1 + spare_lines(chart) - kCaptions), chart.legend);
  for (std::size_t i = 0; i < panels.size(); ++i) {
    panels[i].header = chart.panels[i].header;
    panels[i].notes = chart.panels[i].notes;
  }
  chart.panels = std::move(panels);
  return chart;
}

}  // namespace kafkasim::sim
