// The plot `ordering`: the records of one producer in one partition, in the order of send() and of their offsets.
#include <algorithm>
#include <cmath>
#include <map>
#include <tuple>

#include "core/base/stable_order.hpp"
#include "sim/common/util/files.hpp"
#include "sim/present/plot/key_metrics.hpp"
#include "sim/present/plot/slide.hpp"

namespace kafkasim::sim {
namespace {

// Records that keep their order among each other.
struct Stretch {
  double first = 0, last = 0;  // their numbers in the order of send()
  double offset = 0, count = 0;
  std::size_t rank = 0;  // among the stretches of the partition, in the order of send()
  bool late = false;     // a record that was sent later has a lower offset
};

// Only the first copy of a record counts for its order. A retry repeats the start of a part.
std::vector<Stretch> without_copies(const std::vector<Stretch>& parts) {
  std::vector<Stretch> originals;
  std::map<double, double> stored;  // from the first to the last record of each original
  for (Stretch part : parts) {
    for (auto next = stored.upper_bound(part.first); next != stored.begin() && std::prev(next)->second >= part.first;
         next = stored.upper_bound(part.first))
      part.first = std::prev(next)->second + 1;
    if (const auto next = stored.upper_bound(part.first); next != stored.end())
      part.last = std::min(part.last, next->first - 1);
    if (part.first > part.last) continue;
    part.count = part.last - part.first + 1;
    stored[part.first] = part.last;
    originals.push_back(part);
  }
  return originals;
}

// Sorts by offset, and joins the stretches that are neighbours in both orders.
std::vector<Stretch> in_offset_order(std::vector<Stretch> parts) {
  stable_order(parts, [](const Stretch& a, const Stretch& b) { return a.first < b.first; });
  for (std::size_t i = 0; i < parts.size(); ++i) parts[i].rank = i;
  stable_order(parts, [](const Stretch& a, const Stretch& b) { return a.offset < b.offset; });
  std::vector<Stretch> stretches;
  double newest = -1;
  for (std::size_t i = 0; i < parts.size(); ++i) {
    parts[i].late = parts[i].first < newest;
    newest = std::max(newest, parts[i].last);
    if (i == 0 || parts[i].rank != parts[i - 1].rank + 1 || parts[i].late != parts[i - 1].late) {
      stretches.push_back(parts[i]);
      continue;
    }
    stretches.back().last = parts[i].last;
    stretches.back().count += parts[i].count;
  }
  return stretches;
}

// Each place is [first record, end record, partition, offset], in the order of time. A place that reuses offsets shows
// that the log was truncated there.
std::map<std::string, std::vector<Stretch>> stretches_of(const JsonValue& places) {
  std::map<std::string, std::vector<Stretch>> partitions;
  for (const JsonValue& place : places.elements()) {
    const std::vector<JsonValue> fields = place.elements();
    if (fields.size() < 4) continue;
    const double first = number_of(fields[0]), end = number_of(fields[1]), offset = number_of(fields[3]);
    if (!(first < end && offset >= 0)) continue;
    std::vector<Stretch>& parts = partitions[fields[2].string()];
    while (!parts.empty() && parts.back().offset >= offset) parts.pop_back();
    if (!parts.empty() && parts.back().offset + parts.back().count > offset) {
      parts.back().count = offset - parts.back().offset;
      parts.back().last = parts.back().first + parts.back().count - 1;
    }
    parts.push_back({first, end - 1, offset, end - first});
  }
  for (auto& [partition, parts] : partitions) parts = in_offset_order(without_copies(parts));
  return partitions;
}

struct Order {
  std::string producer, partition;
  std::vector<Stretch> stretches;
  double reordered = 0, late = 0;  // records of the producer, and those in this partition
};

// The partition with the most late records, of the producer with the most reordered records.
Order order_of(const RunData& run, const SlideOptions& options) {
  const JsonValue places = read_json(run.path / "page.json")["places"];
  Order best;
  for (const std::string& producer : places.keys()) {
    if (!options.includes(producer)) continue;
    const double reordered = std::fmax(0, number_of(run.result["records"][producer]["reordered"]));
    for (auto& [partition, stretches] : stretches_of(places[producer])) {
      double late = 0;
      for (const Stretch& stretch : stretches) late += stretch.late ? stretch.count : 0;
      if (best.stretches.empty() || std::pair{reordered, late} > std::pair{best.reordered, best.late})
        best = {producer, partition, std::move(stretches), reordered, late};
    }
  }
  return best;
}

void draw_order(std::vector<Stretch> stored, double width, Panel& panel) {
  constexpr std::size_t kMaxBoxes = 7;
  if (stored.size() > kMaxBoxes) panel.title += " (an excerpt)";
  // The excerpt includes the first late records.
  const auto late = std::find_if(stored.begin(), stored.end(), [](const Stretch& part) { return part.late; });
  if (late != stored.end() && late - stored.begin() >= std::ptrdiff_t{kMaxBoxes})
    stored.erase(stored.begin(), late + 1 - kMaxBoxes);
  stored.resize(std::min(stored.size(), kMaxBoxes));
  const double pitch = width / static_cast<double>(std::max<std::size_t>(1, stored.size()));
  const double box = std::min(panel.height * 0.36, 4.0), top = box / 2, bottom = panel.height - box / 2;
  panel.rows = {{top, "sent"}, {bottom, "stored"}};
  for (std::size_t i = 0; i < stored.size(); ++i) {
    const Stretch& part = stored[i];
    const auto sent =
        std::count_if(stored.begin(), stored.end(), [&](const auto& other) { return other.rank < part.rank; });
    const double from = pitch * static_cast<double>(sent), to = pitch * static_cast<double>(i);
    std::string label = "#" + value_text(part.first, "") + (part.count > 1 ? " to " + value_text(part.last, "") : "");
    // The others are lost or in other partitions.
    if (part.count <= part.last - part.first) label = value_text(part.count, "") + " of " + label;
    for (const auto& [x, y] : {std::pair{from, top}, {to, bottom}}) {
      panel.boxes.push_back(
          {x + 0.2, x + pitch - 0.2, y + box / 2, y - box / 2, part.late ? Hue::reordered : Palette::pale_blue});
      const std::string text = elide_middle(label, pitch - 0.6);
      panel.labels.push_back({x + (pitch - text_width(text)) / 2, y, text, text_colour_on(panel.boxes.back().colour)});
    }
    panel.curves.push_back({part.late ? Stroke::thick : Stroke::thin,
                            part.late ? Hue::reordered : Hue::neutral,
                            {{from + pitch / 2, box}, {to + pitch / 2, panel.height - box}}});
  }
}

}  // namespace

std::optional<Chart> ordering_slide(const std::vector<RunData>& runs, const SlideOptions& options) {
  constexpr std::size_t kMaxRuns = 4;
  Chart chart = empty_slide(runs, options);
  chart.remark = "# counts the records of the producer; truncated records and duplicates are left out";
  leave_out(kMaxRuns, runs.size(), "the worst ", "runs", "--variant", chart);
  chart.legend = {{Stroke::thin, Hue::neutral, "records in the order of send()"},
                  {Stroke::thick, Hue::reordered, "stored after records that were sent later"}};
  std::vector<double> reordered;
  for (const RunData& run : runs) reordered.push_back(runs.size() > kMaxRuns ? order_of(run, options).reordered : 0);
  std::vector<Order> orders;
  for (const std::size_t r : worst_indices(reordered, kMaxRuns)) {
    const Order& order = orders.emplace_back(order_of(runs[r], options));
    Panel& panel = chart.panels.emplace_back();
    const std::string name = name_of(runs, runs[r]);
    const double lost = number_of(runs[r].result["records"][order.producer]["lost"]);
    panel.title = name.empty() ? "" : name + ": ";
    panel.title += order.stretches.empty()
                       ? "the offsets of the records were not recorded"
                       : runs[r].label_of(order.producer) + " has " + value_text(order.reordered, "") + " reordered" +
                             (lost > 0 ? " and " + value_text(lost, "") + " lost" : "") +
                             " records in total; order in " + order.partition;
    panel.framed = false;
    panel.rows = {{0, "stored"}};
    panel.height = 1;
  }
  if (std::all_of(orders.begin(), orders.end(), [](const Order& order) { return order.stretches.empty(); }))
    return std::nullopt;
  const double height = std::max(3.0, 0.999 + spare_lines(chart) / static_cast<double>(orders.size()));
  const double width = label_width(chart);
  chart.x = {0, width, false, {}};
  for (std::size_t r = 0; r < orders.size(); ++r) {
    chart.panels[r].height = height;
    draw_order(std::move(orders[r].stretches), width, chart.panels[r]);
  }
  return chart;
}

}  // namespace kafkasim::sim
