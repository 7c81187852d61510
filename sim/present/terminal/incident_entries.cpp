#include "sim/present/terminal/incident_entries.hpp"

#include <algorithm>
#include <map>

#include "core/base/stable_order.hpp"
#include "sim/common/text/number_format.hpp"

namespace kafkasim::sim {
namespace {

void join_entries(IncidentEntry& entry, const IncidentEntry& later) {
  for (std::size_t i = 0; i < entry.by_variant.size(); ++i)
    entry.by_variant[i].insert(entry.by_variant[i].end(), later.by_variant[i].begin(), later.by_variant[i].end());
  entry.span = envelope({entry.span, later.span});
  entry.rank = std::max(entry.rank, later.rank);
}

// An entry for each incident. Its span begins with its first event, but after the incident before it.
std::vector<IncidentEntry> single_entries(const std::vector<Result>& variants) {
  std::vector<IncidentEntry> entries;
  for (std::size_t i = 0; i < variants.size(); ++i) {
    Instant earliest = kStart;
    for (const Incident& incident : variants[i].incidents) {
      if (incident.of_start_up) continue;
      IncidentEntry& entry = entries.emplace_back(IncidentEntry{{}, incident.span, incident.rank});
      entry.by_variant.resize(variants.size());
      entry.by_variant[i] = {&incident};
      if (!incident.events.empty())
        entry.span.begin = std::min(entry.span.begin, std::max(earliest, incident.events.front().at));
      earliest = later(incident.span.end, 1ns);
    }
  }
  stable_order(entries, [](const IncidentEntry& a, const IncidentEntry& b) { return a.span.begin < b.span.begin; });
  return entries;
}

// Equal for entries in which the same clients wait for the same kinds of cause.
std::string kind_of_entry(const IncidentEntry& entry) {
  std::vector<std::string> parts;
  for (const std::vector<const Incident*>& incidents : entry.by_variant)
    for (const Incident* incident : incidents) {
      for (const IncidentFigure& figure : incident->figures)
        if (!figure.is_minor)
          parts.push_back(figure.subject.full_key() + std::string{id_of(figure_of(figure.measure))});
      if (!incident->waits.empty()) parts.push_back(id_of(incident->waits.front().finding.explanation.cause));
    }
  std::sort(parts.begin(), parts.end());
  parts.erase(std::unique(parts.begin(), parts.end()), parts.end());
  return joined(parts);
}

}  // namespace

std::vector<IncidentEntry> incident_entries(const std::vector<Result>& variants) {
  constexpr std::size_t kFewestRepeats = 3, kMostEntries = 10;
  std::vector<IncidentEntry> apart, folded;
  for (IncidentEntry& entry : single_entries(variants))
    if (apart.empty() || apart.back().span.end < entry.span.begin)
      apart.push_back(std::move(entry));
    else
      join_entries(apart.back(), entry);
  std::map<std::string, std::vector<std::size_t>> by_kind;
  std::size_t series_begin = 0;
  for (std::size_t i = 0; i < apart.size(); ++i) {
    // A series ends at another kind of incident, because its heading would include that time. Only a long list of
    // entries folds across those.
    const std::string kind = kind_of_entry(apart[i]);
    if (i > 0 && apart.size() <= kMostEntries && kind != kind_of_entry(apart[i - 1])) series_begin = i;
    by_kind[kind + " " + std::to_string(series_begin)].push_back(i);
  }
  for (const auto& [kind, series] : by_kind)
    for (const std::size_t i : series)
      if (i == series.front() || series.size() < kFewestRepeats)
        folded.push_back(std::move(apart[i]));
      else
        join_entries(folded.back(), apart[i]);
  stable_order(folded, [](const IncidentEntry& a, const IncidentEntry& b) { return a.span.begin < b.span.begin; });
  return folded;
}

}  // namespace kafkasim::sim
