// The plot `ownership`: a row for each partition of one group, with its owners and the times without consumption.
#include <algorithm>
#include <cmath>
#include <map>

#include "core/base/stable_order.hpp"
#include "sim/common/util/files.hpp"
#include "sim/present/plot/key_metrics.hpp"
#include "sim/present/plot/lanes.hpp"
#include "sim/present/plot/lanes/pause_list.hpp"
#include "sim/present/plot/slide.hpp"

namespace kafkasim::sim {
namespace {

constexpr int kInListener = Palette::pale_blue;

struct Period {
  double begin = 0, end = 0;
  std::string member;
};
using Owners = std::map<std::string, std::vector<Period>>;  // by partition
using MemberColours = std::map<std::string, int>;

// Each change is [time, member, its partitions from then on].
Owners owners_of(const std::vector<JsonValue>& changes, double last) {
  Owners owners;
  for (const JsonValue& change : changes) {
    const std::vector<JsonValue> fields = change.elements();
    if (fields.size() < 3 || std::isnan(number_of(fields[0]))) continue;
    const double at = number_of(fields[0]);
    const std::string member = fields[1].string();
    const std::vector<std::string> partitions = fields[2].strings();
    for (const std::string& partition : partitions) owners[partition];
    for (auto& [partition, periods] : owners) {
      const bool open = !periods.empty() && periods.back().end == last, had = open && periods.back().member == member;
      const bool has = std::count(partitions.begin(), partitions.end(), partition) > 0;
      if (had == has) continue;
      if (open) periods.back().end = at;
      if (has) periods.push_back({at, last, member});
    }
  }
  return owners;
}

// An empty `partition` stands for all.
double longest_pause(const std::vector<StoredPause>& pauses, const std::string& partition = "") {
  double longest = 0;
  for (const StoredPause& pause : pauses)
    if (!pause.is_of_start_up && (partition.empty() || pause.partition == partition))
      longest = std::max(longest, pause.end - pause.begin);
  return longest;
}

// Returns the chosen groups. The first has the longest pause, or else the most changes of owners.
std::vector<std::string> groups_with_owners(const std::vector<RunData>& runs, const SlideOptions& options) {
  std::vector<std::string> names;
  std::pair<double, double> worst;
  for (const RunData& run : runs) {
    const JsonValue groups = read_json(run.path / "page.json")["groups"];
    for (const std::string& name : groups.keys()) {
      const auto changes = static_cast<double>(groups[name]["owners"].elements().size());
      // The members of a share group do not own their partitions.
      if (changes == 0 || !options.includes(name) || run.result["share_groups"][name]) continue;
      auto known = std::find(names.begin(), names.end(), name);
      if (known == names.end()) known = names.insert(known, name);
      const std::pair score{longest_pause(stored_pauses(run, name)), changes};
      if (score > worst) known->swap(names.front());
      worst = std::max(worst, score);
    }
  }
  return names;
}

// The legend names the members unless there are more of them than colours.
MemberColours member_colours(const std::vector<Owners>& runs, std::vector<LegendEntry>& legend) {
  // The colours that resemble that of a pause come last.
  constexpr int kColours[] = {Palette::purple, Palette::olive, Palette::brown,
                              Palette::wine,   Palette::blue,  Palette::teal};
  MemberColours colours;
  for (const Owners& owners : runs)
    for (const auto& [partition, periods] : owners)
      for (const Period& period : periods) colours[period.member];
  for (std::size_t i = 0; auto& [member, colour] : colours) {
    colour = kColours[i++ % std::size(kColours)];
    if (colours.size() <= std::size(kColours)) legend.push_back({Stroke::square, colour, member});
  }
  legend.push_back({Stroke::square, Hue::no_consumer, "pause: no member consumes"});
  return colours;
}

class OwnerRows {
 public:
  OwnerRows(const Axis& x, double width, MemberColours colours)
      : x_{x}, em_{(x.high - x.low) / width}, colours_{std::move(colours)} {}

  // The label of an owner goes into the first part of its period that no pause covers.
  void draw(const std::vector<Period>& owned, const std::vector<StoredPause>& pauses,
            const std::vector<StoredPause>& parts, double y, double pitch, Panel& panel) {
    constexpr double kRounding = 1e-3;
    for (Period period : owned) {
      double free = period.end;
      for (const StoredPause& pause : pauses)
        if (pause.begin > period.begin + kRounding)
          free = std::min(free, pause.begin);
        else
          period.begin = std::max(period.begin, pause.end);
      add(period, free, period.member, colours_.at(period.member), y, pitch, panel);
    }
    for (const StoredPause& pause : pauses) {
      const std::string length = short_seconds(pause.end - pause.begin), label = "paused for " + length;
      const bool fits = (text_width(label) + 1) * em_ <= std::min(pause.end, x_.high) - std::max(pause.begin, x_.low);
      add({pause.begin, pause.end, ""}, pause.end, fits ? label : length,
          pause.has_listener ? kInListener : Hue::no_consumer, y, pitch, panel);
      for (std::size_t i = 0; pause.has_listener && i < parts.size(); ++i)
        if (const StoredPause& part = parts[i];
            part.partition == pause.partition && pause.begin <= part.begin && part.end <= pause.end)
          add({part.begin, part.end, ""}, part.begin, "", Hue::no_consumer, y, pitch, panel);
    }
  }

 private:
  void add(const Period& period, double free, const std::string& label, int colour, double y, double pitch,
           Panel& panel) const {
    constexpr double kMinWidth = 0.15, kMinPitch = 0.85;  // ems, and lines
    const double left = std::max(period.begin, x_.low), right = std::min(period.end, x_.high);
    if (right <= left) return;
    panel.boxes.push_back({left, std::max(right, left + kMinWidth * em_), y + 0.44 * pitch, y - 0.44 * pitch, colour});
    if (pitch >= kMinPitch && (text_width(label) + 0.6) * em_ <= std::min(free, right) - left)
      panel.labels.push_back({left + 0.4 * em_, y, label, text_colour_on(colour)});
  }

  Axis x_;
  double em_;
  MemberColours colours_;
};

}  // namespace

std::optional<Chart> ownership_slide(const std::vector<RunData>& runs, const SlideOptions& options) {
  constexpr std::size_t kMaxRows = 26, kMaxRuns = 6;
  const std::vector<std::string> groups = groups_with_owners(runs, options);
  if (groups.empty()) return std::nullopt;
  const std::string& group = groups.front();
  std::vector<double> pauses;
  for (const RunData& run : runs) pauses.push_back(longest_pause(stored_pauses(run, group)));
  const std::vector<RunData> drawn = worst_runs(runs, pauses, kMaxRuns);
  const std::size_t shown = drawn.size();
  Chart chart = time_slide(runs, options, HUGE_VAL);
  leave_out(1, groups.size(), ("group " + runs.front().label_of(group) + ", ").c_str(), "groups", "--client", chart);
  leave_out(shown, runs.size(), "the worst ", "runs", "--variant", chart);
  std::vector<Owners> owners;
  bool has_listener = false;
  for (const RunData& run : drawn) {
    Panel& panel = chart.panels.emplace_back();
    panel.title = run.label;
    const JsonValue changes = read_json(run.path / "page.json")["groups"][group]["owners"];
    std::vector<std::string> partitions;
    for (const auto& [partition, periods] : owners.emplace_back(owners_of(changes.elements(), HUGE_VAL)))
      partitions.push_back(partition);
    // "orders-2" comes before "orders-10".
    stable_order(partitions, [](const std::string& a, const std::string& b) { return a.size() < b.size(); });
    leave_out(kMaxRows / shown, partitions.size(), "the worst ", "partitions", nullptr, chart);
    pauses.clear();
    const std::vector<StoredPause> stored = stored_pauses(run, group);
    for (const StoredPause& pause : stored) has_listener = has_listener || pause.has_listener;
    for (const std::string& partition : partitions) pauses.push_back(longest_pause(stored, partition));
    for (const std::size_t i : worst_indices(pauses, kMaxRows / shown)) panel.rows.push_back({0, partitions[i]});
    if (panel.rows.empty()) panel.rows.emplace_back();
    panel.height = 1;
  }
  MemberColours colours = member_colours(owners, chart.legend);
  if (has_listener) chart.legend.push_back({Stroke::square, kInListener, "its part in on.assigned"});
  const std::span<const RunData> column{drawn};
  const Panel strip = timeline_strips({&column, 1}, chart.x, label_width(chart)).front();
  chart.panels.insert(chart.panels.begin(), strip);
  const double height = std::max(2.0, 0.999 + spare_lines(chart) / static_cast<double>(shown));
  OwnerRows rows{chart.x, label_width(chart), std::move(colours)};
  for (std::size_t r = 0; r < shown; ++r) {
    Panel& panel = chart.panels[r + 1];
    panel.height = height;
    panel.marks = drawn[r].marks;
    const std::vector<StoredPause> stored = stored_pauses(drawn[r], group),
                                   parts = pauses_until_assignment(drawn[r], group);
    const double pitch = height / static_cast<double>(panel.rows.size());
    for (std::size_t i = 0; i < panel.rows.size(); ++i) {
      Tick& row = panel.rows[i];
      row.at = pitch * (static_cast<double>(i) + 0.5);
      std::vector<StoredPause> own = stored;
      std::erase_if(own, [&](const StoredPause& pause) { return pause.partition != row.label; });
      rows.draw(owners[r][row.label], own, parts, row.at, pitch, panel);
    }
  }
  return chart;
}

}  // namespace kafkasim::sim
