#include "sim/present/terminal/outside_rows.hpp"

#include <algorithm>

#include "sim/present/terminal/row_builder.hpp"
#include "sim/record/result/outside_figures.hpp"

namespace kafkasim::sim {
namespace {

class OutsideRows : public RowBuilder {
 public:
  using RowBuilder::RowBuilder;

  void application(const std::string& name, const OutsideApplicationFigures& figures) {
    subject_ = {"summary.subject.application", {{"name", name}}};
    Adjusted<OutsideApplicationFigures> rows;
    if (figures["sent"] == 0)
      for (FigureRow& row : rows.rows) row.display.weight_if_zero = 0;
    add_values("", rows.rows, {{figures.values}});
    if (const LatencyFigures& latency = *find_figures(variants_.front().produce_latency, name); latency.count > 0)
      add_cells({"summary.row.wire-latency"}, "",
                {{{latency.p50.count()}, {latency.p99.count()}, {latency.max.count()}}},
                row_of(FigureUnit::duration, 0, 55));
    for (const auto& [key, count] : figures.errors)
      if (count > figures.injected_of(key)) error_responses(key.first, key.second, count - figures.injected_of(key));
    for (const auto& [key, count] : figures.injected)
      add_cells({"summary.row.injected-errors", {{"request", key.first}, {"error", key.second}}}, "",
                {Cell{std::vector<std::int64_t>{count}}}, row_of(FigureUnit::count, 0, kAlwaysShown));
  }

  void group(const std::string& name, const OutsideGroupFigures& figures) {
    if (figures.known("fetched") == 0 && !figures.has_joined && !figures.known("lag")) return;
    subject_ = {"summary.subject.group", {{"name", name}}};
    Adjusted<OutsideGroupFigures> rows;
    if (!figures.known("fetched")) rows["fetched"].display.note = "summary.note.shared-fetches";
    if (!figures.known("lag")) rows["lag"].display.note = "summary.note.no-commit";
    if (!variants_.front().outside->has_witness) {
      rows.hide("processed");
      rows.hide("processed_again");
      rows.hide("unprocessed");
    }
    add_values("", rows.rows, {{figures.values}});
  }

  void clock(Duration behind) {
    subject_ = {"summary.subject.simulation"};
    if (behind >= 100ms)
      add_cells({"summary.row.behind"}, "", {Cell{std::vector<std::int64_t>{behind.count()}}},
                row_of(FigureUnit::duration, 0, kAlwaysShown));
  }

 private:
  void error_responses(const std::string& request, const std::string& error, std::int64_t count) {
    if (request == "ApiVersions" || error == "MEMBER_ID_REQUIRED") return;  // both are part of a normal start
    const bool fenced = error == "PRODUCER_FENCED" || error == "INVALID_PRODUCER_EPOCH";
    const bool is_write = fenced || request == "Produce" || request == "EndTxn" || request.ends_with("OffsetCommit");
    add_cells({"summary.row.error-responses", {{"request", request}, {"error", error}}}, "",
              {Cell{std::vector<std::int64_t>{count}}},
              row_of(FigureUnit::count, 0, is_write ? kAlwaysShown : 50, {},
                     fenced ? "summary.note.fenced-producer" : nullptr));
  }
};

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

std::vector<MetricRow> outside_rows(const std::vector<Result>& variants) {
  OutsideRows rows{variants};
  if (variants.size() != 1 || !variants.front().outside) return {};
  const OutsideFigures& outside = *variants.front().outside;
  for (const auto& [name, application] : outside.applications) rows.application(name, application);
  for (const auto& [name, group] : outside.groups) rows.group(name, group);
  rows.clock(outside.behind);
  return rows.take();
}

}  // namespace kafkasim::sim
