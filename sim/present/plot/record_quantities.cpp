// The quantities that count records: durability, delivery, pipeline output, consumer lag and log offsets.
#include <algorithm>
#include <cmath>
#include <limits>
#include <span>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/present/plot/quantity.hpp"
#include "sim/present/plot/relevance.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMaxClients = 5, kMaxNotes = 3;  // in a panel
constexpr std::size_t kMaxLagCurves = 7;
constexpr double kMinHotLag = 20;        // records
constexpr double kMarkDistance = 0.025;  // as a fraction of the run

// One client, or several whose counts are added.
struct ClientSet {
  std::string label;
  std::vector<std::string> names;
  bool is_total = false;  // it stands for all clients of the run
};

// Returns the index of the first line that has the client as its first argument, or the number of lines.
std::size_t first_mention(const std::vector<std::string>& lines, const std::string& client) {
  const auto names_client = [&](const std::string& line) {
    return line.find("(" + client + ")") != std::string::npos || line.find("(" + client + ",") != std::string::npos;
  };
  return static_cast<std::size_t>(std::find_if(lines.begin(), lines.end(), names_client) - lines.begin());
}

// Returns the clients that have a column with this ending. The instances "checkout/1" and "checkout/2" form one set.
// Of too many clients, it returns those that the scenario's lines name and sets `remark`, or else returns their sum.
std::vector<ClientSet> client_sets(const RunData& run, std::string_view ending, const std::string& noun,
                                   std::string& remark) {
  const std::vector<std::string> names = clients_with_column(run.records, ending);
  std::vector<ClientSet> sets;
  for (const std::string& name : names) {
    const std::string label = name.substr(0, name.find('/'));
    if (sets.empty() || sets.back().label != label) sets.push_back({label, {}});
    sets.back().names.push_back(name);
  }
  const std::size_t total = sets.size();
  if (total <= kMaxClients) return sets;
  const std::vector<std::string> lines = expressions_of(run);
  std::erase_if(sets, [&](const ClientSet& set) { return first_mention(lines, set.label) == lines.size(); });
  if (sets.size() < 2) return {{"sum of " + std::to_string(total) + " " + noun, names, true}};
  stable_order(sets, [&](const ClientSet& a, const ClientSet& b) {
    return first_mention(lines, a.label) < first_mention(lines, b.label);
  });
  sets.resize(std::min(sets.size(), kMaxClients));
  remark = std::to_string(sets.size()) + " of " + std::to_string(total) + " " + noun;
  return sets;
}

// Later curves are thinner, so that they do not hide an equal earlier one.
int stroke_of(std::size_t index, std::size_t curves) {
  constexpr int kKinds[kMaxClients] = {Stroke::wide, Stroke::thick, Stroke::thin, Stroke::dotted, Stroke::dotted};
  return kKinds[std::min(curves > 2 ? index : index + 1, kMaxClients - 1)];
}

std::string note_prefix(const std::vector<ClientSet>& sets, std::size_t index) {
  return sets.size() > 1 || sets[index].is_total ? sets[index].label + ": " : "";
}

Curve sum_of(const Csv& records, const ClientSet& clients, const std::string& count, int kind = 1, int colour = 1) {
  Curve sum = curve_of(records, "time_s", kind, colour, 0);
  for (const std::string& name : clients.names) {
    const std::size_t column = records.column(name + " " + count);
    for (std::size_t row = 0; row < sum.points.size(); ++row)
      sum.points[row].y += std::fmax(0, records.number(row, column));
  }
  return sum;
}

bool has_count(const Csv& records, const ClientSet& clients, const std::string& count) {
  return std::any_of(clients.names.begin(), clients.names.end(), [&](const std::string& name) {
    return std::find(records.names.begin(), records.names.end(), name + " " + count) != records.names.end();
  });
}

std::string count_text(double count) { return grouped(std::llround(count)); }

// A count that a panel marks on a curve wherever it grows.
struct MarkedCount {
  const char* name;
  int kind, colour;
  const char* column = name;
};

// Adds the marks and returns the totals as text, such as "3,993 lost, 44 reordered". The first count is always listed.
std::string mark_counts(const Csv& records, const ClientSet& clients, std::span<const MarkedCount> counts,
                        const Curve& on, Panel& panel) {
  std::string text;
  for (const MarkedCount& count : counts) {
    if (!has_count(records, clients, count.column)) continue;
    const Curve total = sum_of(records, clients, count.column);
    Curve marks{count.kind, count.colour, {}};
    double before = 0, next = 0;  // `next` is the earliest time for another mark
    for (std::size_t i = 0; i < total.points.size(); ++i) {
      if (total.points[i].y <= std::exchange(before, total.points[i].y) || total.points[i].x < next) continue;
      next = total.points[i].x + kMarkDistance * total.points.back().x;
      // The gap keeps gnuplot from joining the marks.
      marks.points.insert(marks.points.end(),
                          {on.points[i], {on.points[i].x, std::numeric_limits<double>::quiet_NaN()}});
    }
    if (before > 0 || text.empty()) text += (text.empty() ? "" : ", ") + count_text(before) + " " + count.name;
    add_curve(panel, std::move(marks), count.name);
  }
  return text;
}

QuantityPlot with_count_axis(QuantityPlot quantity) {
  if (std::all_of(quantity.panels.begin(), quantity.panels.end(),
                  [](const Panel& panel) { return panel.curves.empty(); }))
    return {};
  quantity.y = count_axis(highest(quantity.panels));
  return quantity;
}

// Rounds a sampled maximum to three digits, because the exact maximum may lie between two samples.
std::string approximate_count(double count) {
  if (count < 1000) return count_text(count);
  const double unit = std::pow(10.0, std::floor(std::log10(count)) - 2);
  return "about " + count_text(std::round(count / unit) * unit);
}

// Returns a note on the records that were neither acknowledged nor failed, unless they are only the last few.
std::string unacknowledged_note(const RunData& run, const ClientSet& producers) {
  double sent = 0, answered = 0;
  for (const std::string& name : producers.names) {
    const JsonValue counts = run.result["records"][name];
    sent += number_of(counts["sent"]);
    answered += number_of(counts["acked"]) + number_of(counts["failed"]);
  }
  return sent - answered > sent / 10 ? ", " + count_text(sent - answered) + " never acknowledged" : "";
}

void add_group_lag(const RunData& run, const std::string& group, bool single, Colours& colours, Panel& panel) {
  const int colour = single ? Palette::blue : colours.of(group);
  const std::string prefix = single ? "" : group + " ";
  const Curve backlog = curve_of(run.backlog, group, Stroke::thick, colour);
  const std::string lag = run.result["share_groups"][group] ? "share group lag" : "committed-offset lag";
  add_curve(panel, curve_of(run.lag, group, single ? Stroke::thin : Stroke::dotted, single ? Palette::orange : colour),
            single ? lag + " (shown by tools)" : prefix + lag);
  add_curve(panel, backlog, single ? "backlog (still to process)" : prefix + "backlog");
  if (backlog.points.empty() || panel.notes.size() == kMaxNotes) return;
  const double committed = number_of(run.result["lag"][group]["max"]);
  const double peak = number_of(run.result["lag"][group]["max_backlog"]);  // queues and earlier releases have none
  panel.notes.push_back((single ? "" : group + ": ") + "peak backlog " +
                        (std::isnan(peak) ? approximate_count(highest(backlog)) : count_text(peak)) +
                        (committed > 0 ? ", peak " + lag + " " + count_text(committed) : ""));
}

bool same_values(const Curve& a, const Curve& b) {
  return std::equal(a.points.begin(), a.points.end(), b.points.begin(), b.points.end(),
                    [](const Curve::Point& x, const Curve::Point& y) { return !(x.y < y.y) && !(x.y > y.y); });
}

// Returns the partition that the scenario's lines name most often, or else the first one with the most records.
std::string featured_partition(const std::vector<RunData>& runs) {
  std::string best;
  std::pair<std::size_t, double> best_rank{0, 0};
  for (const RunData& run : runs) {
    const std::vector<std::string> lines = expressions_of(run);
    for (const std::string& partition : clients_with_column(run.offsets, " log_end")) {
      const std::pair<std::size_t, double> rank{
          std::count_if(lines.begin(), lines.end(),
                        [&](const std::string& line) { return line.find("(" + partition) != std::string::npos; }),
          highest(curve_of(run.offsets, partition + " log_end", 1, 1))};
      if (rank.second > 0 && rank > best_rank) std::tie(best, best_rank) = std::pair{partition, rank};
    }
  }
  return best;
}

}  // namespace

QuantityPlot durability(const std::vector<RunData>& runs) {
  constexpr MarkedCount kCounts[] = {{"lost", Stroke::down_triangle, Palette::vermilion},
                                     {"duplicated", Stroke::triangle, Palette::orange},
                                     {"reordered", Stroke::diamond, Palette::purple},
                                     {"copies lost", Stroke::down_triangle, Palette::vermilion, "lost_copies"},
                                     {"failed", Stroke::down_triangle, Palette::black},
                                     {"removed by cleanup", Stroke::diamond, Palette::grey, "removed"}};
  Colours colours = client_colours(runs);
  QuantityPlot quantity{"durability", "Acknowledged and surviving records", "records"};
  quantity.footnote = "cumulative; a record that Kafka loses counts from its acknowledgement";
  for (const RunData& run : runs) {
    Panel& panel = quantity.panels.emplace_back();
    const std::vector<ClientSet> sets = client_sets(run, " acked", "producers", quantity.remark);
    for (std::size_t i = 0; i < sets.size(); ++i) {
      const std::string prefix = sets.size() == 1 ? "" : sets[i].label + " ";
      const int colour = sets.size() == 1 ? Palette::blue : colours.of(sets[i].label);
      const Curve acked = sum_of(run.records, sets[i], "acked", Stroke::dashed, colour);
      const Curve lost = sum_of(run.records, sets[i], "lost");
      if (highest(acked) + highest(sum_of(run.records, sets[i], "failed")) == 0) continue;
      Curve surviving{stroke_of(i, sets.size()), colour, acked.points};
      for (std::size_t row = 0; row < surviving.points.size(); ++row) {
        Curve::Point& point = surviving.points[row];
        point.y = std::max(0.0, point.y - lost.points[row].y);
        // The areas of many producers would cover each other.
        if (row > 0 && lost.points[row].y > 0 && sets.size() <= kMaxNotes)
          panel.boxes.push_back(
              {acked.points[row - 1].x, point.x, point.y, acked.points[row].y, Palette::pale_vermilion});
      }
      if (sets.size() == 1 || (highest(lost) > 0 && sets.size() <= kMaxNotes))
        add_curve(panel, acked, prefix + "acknowledged");
      Curve kept = sum_of(run.records, sets[i], "removed", Stroke::dotted, colour);
      const bool cleaned = highest(kept) > 0;
      for (std::size_t row = 0; row < kept.points.size(); ++row)
        kept.points[row].y = std::max(0.0, surviving.points[row].y - kept.points[row].y);
      // The series do not say whether a message survives in one of several queues.
      const bool copies_lost = highest(sum_of(run.records, sets[i], "lost_copies")) > 0;
      add_curve(panel, surviving, prefix + (copies_lost ? "acknowledged" : cleaned ? "not lost" : "surviving"));
      if (cleaned) add_curve(panel, std::move(kept), prefix + "left after cleanup");
      panel.notes.push_back(note_prefix(sets, i) + count_text(highest(acked)) + " acked, " +
                            mark_counts(run.records, sets[i], kCounts, surviving, panel) +
                            unacknowledged_note(run, sets[i]));
    }
  }
  return with_count_axis(std::move(quantity));
}

QuantityPlot delivery(const std::vector<RunData>& runs) {
  constexpr MarkedCount kCounts[] = {{"redelivered", Stroke::triangle, Palette::orange},
                                     {"skipped", Stroke::down_triangle, Palette::vermilion},
                                     {"never processed", Stroke::down_triangle, Palette::black, "never_processed"},
                                     {"out of order", Stroke::diamond, Palette::purple, "processed_out_of_order"}};
  Colours colours = client_colours(runs);
  QuantityPlot quantity{"delivery", "Delivered and processed records", "records"};
  quantity.footnote = "cumulative, including repeats";
  for (const RunData& run : runs) {
    Panel& panel = quantity.panels.emplace_back();
    const std::vector<ClientSet> sets = client_sets(run, " delivered", "groups", quantity.remark);
    for (std::size_t i = 0; i < sets.size(); ++i) {
      const std::string prefix = sets.size() == 1 ? "" : sets[i].label + " ";
      const int colour = sets.size() == 1 ? Palette::blue : colours.of(sets[i].label);
      const Curve delivered = sum_of(run.records, sets[i], "delivered", Stroke::dashed, colour);
      const Curve processed = sum_of(run.records, sets[i], "processed", stroke_of(i, sets.size()), colour);
      if (sets.size() == 1 ? !same_values(delivered, processed)
                           : sets.size() <= kMaxNotes && highest(delivered) > 1.5 * highest(processed))
        add_curve(panel, delivered, prefix + "delivered");
      add_curve(panel, processed, prefix + "processed");
      const std::string unprocessed =
          highest(delivered) > highest(processed) ? count_text(highest(delivered)) + " delivered, " : "";
      panel.notes.push_back(note_prefix(sets, i) + unprocessed + count_text(highest(processed)) + " processed, " +
                            mark_counts(run.records, sets[i], kCounts, processed, panel));
    }
  }
  return with_count_axis(std::move(quantity));
}

QuantityPlot pipeline_output(const std::vector<RunData>& runs) {
  QuantityPlot quantity{"effects", "Input records with duplicate or missing output", "records"};
  quantity.footnote = "cumulative; only committed output counts";
  for (const RunData& run : runs) {
    Panel& panel = quantity.panels.emplace_back();
    const std::vector<ClientSet> sets = client_sets(run, " effects_once", "pipelines", quantity.remark);
    for (std::size_t i = 0; i < sets.size(); ++i) {
      const std::string prefix = note_prefix(sets, i);
      const int kind = stroke_of(i, sets.size());
      const Curve twice = sum_of(run.records, sets[i], "effects_twice", kind, Palette::orange);
      const Curve missing = sum_of(run.records, sets[i], "effects_missing", kind, Palette::vermilion);
      if (highest(twice) > 0) add_curve(panel, twice, prefix + "duplicate output");
      if (highest(missing) > 0) add_curve(panel, missing, prefix + "missing output");
      if (highest(twice) + highest(missing) == 0)
        add_curve(panel, {kind, Palette::blue, twice.points}, prefix + "none");
      panel.notes.push_back(prefix + count_text(highest(sum_of(run.records, sets[i], "effects_once"))) + " once, " +
                            count_text(highest(twice)) + " duplicated, " + count_text(highest(missing)) + " missing");
    }
  }
  return highest(quantity.panels) > 0 ? with_count_axis(std::move(quantity)) : QuantityPlot{};
}

QuantityPlot consumer_lag(const std::vector<RunData>& runs) {
  QuantityPlot quantity{"lag", "Consumer lag", "records"};
  quantity.footnote = "tools show no lag without a committed offset or a leader";
  Colours colours = client_colours(runs);
  for (const RunData& run : runs) {
    Panel& panel = quantity.panels.emplace_back();
    std::vector<std::string> groups, partitions;
    for (std::size_t i = 1; i < run.lag.names.size(); ++i)
      (run.lag.names[i].find(' ') == std::string::npos ? groups : partitions).push_back(run.lag.names[i]);
    // Consumers of queues have a backlog but no offsets.
    if (run.backlog.names.size() > groups.size()) groups.assign(run.backlog.names.begin() + 1, run.backlog.names.end());
    if (groups.size() > kMaxLagCurves) quantity.remark = subset_remark(kMaxLagCurves, groups.size(), "groups");
    groups.resize(std::min(groups.size(), kMaxLagCurves));
    for (const std::string& group : groups) add_group_lag(run, group, groups.size() == 1, colours, panel);
    // A partition gets a curve if it has most of the lag of a single group, which the total would hide.
    if (groups.size() != 1 || partitions.size() < 2) continue;
    std::vector<double> peaks;
    for (const std::string& partition : partitions) peaks.push_back(highest(curve_of(run.lag, partition, 1, 1)));
    const auto worst = static_cast<std::size_t>(std::max_element(peaks.begin(), peaks.end()) - peaks.begin());
    const double peak = std::exchange(peaks[worst], 0);
    if (peak >= kMinHotLag && peak > 2 * *std::max_element(peaks.begin(), peaks.end()))
      add_curve(panel, curve_of(run.lag, partitions[worst], Stroke::dotted, Palette::black),
                "of which " + partitions[worst].substr(partitions[worst].find(' ') + 1));
  }
  return with_count_axis(std::move(quantity));
}

QuantityPlot log_offsets(const std::vector<RunData>& runs) {
  const std::string partition = featured_partition(runs);
  if (partition.empty()) return {};
  QuantityPlot quantity{"offsets", "Offsets of " + elide_middle(partition, 15), "offset"};
  Colours colours;
  for (const RunData& run : runs) {
    Panel& panel = quantity.panels.emplace_back();
    const auto offset = [&](const std::string& name, int kind, int colour) {
      return curve_of(run.offsets, partition + " " + name, kind, colour);
    };
    const Curve watermark = offset("high_watermark", Stroke::wide, Palette::grey);
    add_curve(panel, watermark, "high watermark");
    const std::string replica = partition + " log_end on ";
    std::size_t replicas = 0;
    for (const std::string& column : run.offsets.names) {
      if (!column.starts_with(replica)) continue;
      // Replicas that are in sync cover each other, so each has another kind of line.
      constexpr int kKinds[] = {Stroke::thick, Stroke::dashed, Stroke::thin};
      const std::string broker = column.substr(replica.size());
      add_curve(panel, curve_of(run.offsets, column, kKinds[replicas++ % 3], colours.of(broker)), broker + " log end");
    }
    if (const Curve stable = offset("last_stable_offset", Stroke::thick, Palette::black);
        !same_values(stable, watermark))
      add_curve(panel, stable, "last stable offset");
    if (const Curve start = offset("log_start", Stroke::dashed, Palette::black); highest(start) > 0)
      add_curve(panel, start, "log start");
  }
  return with_count_axis(std::move(quantity));
}

}  // namespace kafkasim::sim
