#include "sim/present/terminal/outside_rows.hpp"

#include "sim/record/result/outside_figures.hpp"

namespace kafkasim::sim {
namespace {

void add_application_rows(const OutsideApplicationFigures& figures, const LatencyFigures& latency, RowBuilder& rows) {
  rows.add_figures(figures.kRows, figures.values, figures["sent"] == 0 ? " acked lost duplicated reordered " : "");
  if (latency.count > 0) rows.add_latency("summary.row.wire-latency", latency);
  for (const auto& [key, count] : figures.errors) {
    const auto& [request, error] = key;
    if (request == "ApiVersions" || error == "MEMBER_ID_REQUIRED") continue;  // both are part of a normal start
    const std::int64_t own = count - figures.injected_of(key);
    MetricRow& row = rows.add({"summary.row.error-responses", {{"request", request}, {"error", error}}}, RowKind::count,
                              own, own > 0);
    if (error == "PRODUCER_FENCED" || error == "INVALID_PRODUCER_EPOCH") row.note = {"summary.note.fenced-producer"};
  }
  for (const auto& [key, count] : figures.injected)
    rows.add({"summary.row.injected-errors", {{"request", key.first}, {"error", key.second}}}, RowKind::count, count);
}

}  // namespace

std::string outside_problems(const Result& result) {
  std::string text;
  const auto add = [&text](const std::string& of, const auto& figures) {
    for (std::size_t i = 0; i < figures.values.size(); ++i)
      if (const FigureRow& row = figures.kRows[i]; row.unit == FigureUnit::problem && figures.values[i] > 0)
        text += "  " + say("summary.quiet.problem",
                           {{"of", of}, {"what", Message{row.display.label}}, {"count", *figures.values[i]}});
  };
  for (const auto& [name, application] : result.outside->applications) add(name, application);
  for (const auto& [name, group] : result.outside->groups) add(name, group);
  return text;
}

void add_outside_rows(const Result& result, RowBuilder& rows) {
  if (!result.outside) return;
  const OutsideFigures& outside = *result.outside;
  for (const auto& [name, figures] : outside.applications) {
    rows.begin("summary.subject.application", name);
    add_application_rows(figures, *find_figures(result.produce_latency, name), rows);
  }
  for (const auto& [name, figures] : outside.groups) {
    if (figures.known("fetched") == 0 && !figures.has_joined && !figures.known("lag")) continue;
    rows.begin("summary.subject.real-group", name);
    rows.add_figures(figures.kRows, figures.values,
                     outside.has_witness ? "" : " processed processed_again unprocessed ");
    rows.add_remark("summary.note.shared-fetches", !figures.known("fetched"));
    rows.add_remark("summary.note.no-commit", !figures.known("lag"));
  }
  rows.begin("summary.subject.simulation", "");
  rows.add_time({"summary.row.behind"}, outside.behind, outside.behind >= 100ms);
}

}  // namespace kafkasim::sim
