// The grid of an incident: a row for each figure of a client, and a column for each variant.
#include <algorithm>
#include <set>

#include "core/base/stable_order.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/present/terminal/incident_entries.hpp"

namespace kafkasim::sim {
namespace {

struct IncidentRow {
  std::string label;
  std::vector<std::string> cells;  // by variant
};

bool is_same_figure(const IncidentFigure& a, const IncidentFigure& b) {
  return a.measure == b.measure && a.subject == b.subject;
}

// The longest one of each figure that the entry shows. Producers come first, and a client's figures follow each other.
std::vector<const IncidentFigure*> shown_figures(const IncidentEntry& entry) {
  std::vector<const IncidentFigure*> shown;
  for (const std::vector<const Incident*>& incidents : entry.by_variant)
    for (const Incident* incident : incidents)
      for (const IncidentFigure& figure : incident->figures) {
        if (figure.is_minor) continue;
        // The place after the last figure of this client that does not have a later measure.
        auto place = std::find_if(shown.begin(), shown.end(),
                                  [&](const IncidentFigure* other) { return other->subject == figure.subject; });
        while (place != shown.end() && (*place)->subject == figure.subject && (*place)->measure < figure.measure)
          ++place;
        if (place == shown.end() || !is_same_figure(**place, figure))
          shown.insert(place, &figure);
        else if (figure.time > (*place)->time)
          *place = &figure;
      }
  stable_order(shown, [](const IncidentFigure* a, const IncidentFigure* b) {
    return a->measure <= WaitMeasure::acknowledgement && b->measure > WaitMeasure::acknowledgement;
  });
  return shown;
}

// Removes the figures of all but the worst clients of each measure, and returns the names of the removed ones.
std::vector<std::string> keep_worst_clients(std::vector<const IncidentFigure*>& shown) {
  constexpr int kMaxClients = 4;
  std::vector<const IncidentFigure*> by_time = shown;
  stable_order(by_time, [](const IncidentFigure* a, const IncidentFigure* b) { return a->time > b->time; });
  int counts[static_cast<std::size_t>(WaitMeasure::delivery_gap) + 1] = {};
  std::set<std::string> kept, removed;
  for (const IncidentFigure* figure : by_time)
    if (++counts[static_cast<std::size_t>(figure->measure)] <= kMaxClients) kept.insert(figure->subject.full_key());
  std::erase_if(shown, [&](const IncidentFigure* figure) {
    if (kept.contains(figure->subject.full_key())) return false;
    removed.insert(figure->client);
    return true;
  });
  return {removed.begin(), removed.end()};
}

class IncidentGrid {
 public:
  IncidentGrid(const std::vector<Result>& variants, const IncidentEntry& entry) : variants_{variants}, entry_{entry} {}

  // Only the first figure of a client has the rows on its partitions and episodes.
  void add(const IncidentFigure& like, bool is_first) {
    const std::string metric{id_of(figure_of(like.measure))};
    IncidentRow times, counts, episodes;
    std::set<std::string> names;
    bool has_several = false, repeats = false, has_same_names = true;
    for (std::size_t i = 0; i < variants_.size(); ++i) {
      const IncidentFigure figure = combined(i, like);
      std::set<std::string> own;
      for (const PartitionWait& wait : figure.partitions) own.insert(wait.partition);
      const bool is_measured = figure.all_partitions > 0;
      times.cells.push_back(figure.time > Duration{} ? short_duration(figure.time)
                            : is_measured            ? say("incident.no-pause")
                                                     : without_wait(i, like));
      counts.cells.push_back(own.empty() && like.measure != WaitMeasure::pause ? "-"
                             : !is_measured
                                 ? "-"
                                 : say("incident.of", {{"count", own.size()}, {"of", figure.all_partitions}}));
      episodes.cells.push_back(grouped(figure.episodes));
      has_several = has_several || (!own.empty() && figure.all_partitions > 1);
      repeats = repeats || figure.episodes > std::max<std::int64_t>(1, std::ssize(entry_.by_variant[i]));
      has_same_names = has_same_names && (own.empty() || names.empty() || own == names);
      if (!own.empty()) names = std::move(own);
    }
    const std::vector<std::string> listed = has_same_names && names.size() <= 2
                                                ? std::vector<std::string>{names.begin(), names.end()}
                                                : std::vector<std::string>{};
    times.label =
        say("incident.row." + metric,
            {{"client", like.subject}, {"partition", has_several || !is_first ? std::vector<std::string>{} : listed}});
    counts.label = say("incident.partitions." + metric, {{"partitions", listed}});
    rows_.push_back(std::move(times));
    // The deliveries are usually late in the partitions that the rows above have counted.
    const bool is_known = like.measure == WaitMeasure::delivery && counts.cells == last_counts_;
    if (is_first && has_several && !is_known) {
      last_counts_ = counts.cells;
      rows_.push_back(std::move(counts));
    }
    if (is_first && repeats && (like.measure == WaitMeasure::write_outage || like.measure == WaitMeasure::pause))
      rows_.push_back({say("incident.episodes." + metric), std::move(episodes.cells)});
  }

  // If the columns are too wide for the labels, each row lists its values with the names of the variants.
  std::vector<ResultLine> lines(std::size_t columns) const {
    constexpr std::size_t kIndent = 4, kNarrowestLabel = 28;
    std::vector<IncidentRow> rows = rows_;
    if (variants_.size() > 1) {
      rows.insert(rows.begin(), IncidentRow{});
      for (const Result& result : variants_) rows.front().cells.push_back(printable_line(result.variant));
    }
    std::vector<ResultLine> lines(rows.size());
    for (std::size_t i = 0; i < variants_.size(); ++i) {
      std::size_t widest = 0;
      for (const IncidentRow& row : rows) widest = std::max(widest, width(row.cells[i]));
      for (std::size_t r = 0; r < rows.size(); ++r) lines[r].cells += pad_left(rows[r].cells[i], widest) + "  ";
    }
    for (std::size_t r = 0; r < rows.size(); ++r) lines[r].text = rows[r].label;
    if (variants_.size() == 1 || kIndent + width(lines.front().cells) + kNarrowestLabel <= columns) return lines;
    lines.clear();
    for (const IncidentRow& row : rows_) {
      std::vector<Message> values;
      for (std::size_t i = 0; i < variants_.size(); ++i)
        values.push_back({"problem.in-variant", {{"value", row.cells[i]}, {"variant", variants_[i].variant}}});
      lines.push_back({say("incident.listed-row", {{"label", row.label}, {"values", values}})});
    }
    return lines;
  }

 private:
  // The longest time, and all partitions and episodes, of the incidents that a variant has in the entry.
  IncidentFigure combined(std::size_t variant, const IncidentFigure& like) const {
    IncidentFigure total{.client = like.client, .episodes = 0};
    for (const Incident* incident : entry_.by_variant[variant])
      for (const IncidentFigure& figure : incident->figures) {
        if (!is_same_figure(figure, like)) continue;
        total.time = std::max(total.time, figure.time);
        total.partitions.insert(total.partitions.end(), figure.partitions.begin(), figure.partitions.end());
        total.all_partitions = std::max(total.all_partitions, figure.all_partitions);
        total.episodes += figure.episodes;
      }
    if (total.time > Duration{} || like.measure != WaitMeasure::pause) return total;
    // Between the repeats of an entry, the variant can have a long pause that belongs to another entry.
    IncidentFigure brief = brief_pauses(variants_[variant], like, entry_.span);
    return brief.time < 1s ? brief : total;
  }

  std::string without_wait(std::size_t variant, const IncidentFigure& like) const {
    const Result& result = variants_[variant];
    const std::vector<std::string> clients = clients_of(result);
    if (like.measure == WaitMeasure::pause || std::count(clients.begin(), clients.end(), like.client) == 0) return "-";
    for (const Incident& incident : result.incidents)
      if (incident.of_start_up && incident.figures.front().subject == like.subject &&
          shared_time(incident.span, entry_.span) > Duration{})
        return say("incident.in-start-up");
    // A record that never arrives has no latency, so only the outage or the gap shows its wait.
    const bool is_latency = like.measure == WaitMeasure::acknowledgement || like.measure == WaitMeasure::delivery;
    const DeliveryFigures* group = find_figures(result.delivery, like.client);
    if (group != nullptr && (group->is_scripted || (*group)["delivered"] == 0)) return "-";
    for (const Incident* incident : entry_.by_variant[variant])
      for (const IncidentFigure& figure : incident->figures)
        if (is_latency && figure.subject == like.subject && !figure.is_minor &&
            (figure.is_open || figure.measure != WaitMeasure::pause))
          return "-";
    return say("incident.brief", {{"time", result.shortest_incident}});
  }

  const std::vector<Result>& variants_;
  const IncidentEntry& entry_;
  std::vector<IncidentRow> rows_;
  std::vector<std::string> last_counts_;
};

}  // namespace

std::vector<ResultLine> incident_grid(const std::vector<Result>& variants, const IncidentEntry& entry,
                                      const TextOptions& options, std::vector<Message>& clients) {
  std::vector<const IncidentFigure*> shown = shown_figures(entry);
  const std::vector<std::string> others = options.all_figures ? std::vector<std::string>{} : keep_worst_clients(shown);
  IncidentGrid grid{variants, entry};
  for (const IncidentFigure* figure : shown) {
    const bool is_first = clients.empty() || clients.back() != figure->subject;
    if (is_first) clients.push_back(figure->subject);
    grid.add(*figure, is_first);
  }
  std::vector<ResultLine> lines = grid.lines(options.columns);
  if (!others.empty()) lines.push_back({say("incident.more-clients", {{"count", others.size()}, {"clients", others}})});
  return lines;
}

}  // namespace kafkasim::sim
