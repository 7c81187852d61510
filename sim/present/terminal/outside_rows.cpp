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
    const Result& result = variants_.front();
    const RecordFigures& records = *find_figures(result.records, name);
    const LatencyFigures& latency = *find_figures(result.produce_latency, name);
    subject_ = {"summary.subject.application", {{"name", name}}};
    const int if_sent = records.sent > 0 ? kAlwaysShown : 0;
    row("summary.row.acked", records.acked, {if_sent, kAlwaysShown});
    row("summary.row.unacknowledged", records.indeterminate, {0, 92, {}, kNeutral, "summary.note.unacknowledged"});
    row("summary.row.lost", records.lost, {if_sent, 98, {}, kProblem, "summary.note.lost"});
    row("summary.row.duplicated", records.duplicated, {if_sent, 93, {}, kProblem, "summary.note.real-duplicates"});
    row("summary.row.probable-retries", figures.probable_retries,
        {0, 92, {}, kNeutral, "summary.note.probable-retries"});
    row("summary.row.resent", figures.resent, {0, kAlwaysShown, {}, kProblem, "summary.note.resent"});
    row("summary.row.abandoned", figures.abandoned_rejected + figures.abandoned_unfinished,
        {0, kAlwaysShown, {}, kProblem});
    row("summary.row.real-aborted-reads", figures.aborted_reads,
        {0, kAlwaysShown, {}, kProblem, "summary.note.real-aborted-reads"});
    row("summary.row.poll-timeouts", std::ssize(figures.poll_timeouts), {0, kAlwaysShown, {}, kProblem});
    row("summary.row.reordered", records.reordered, {if_sent, 93, {}, kProblem});
    row("summary.row.silence", figures.longest_silence.count(), {0, 70, {}, kTime});
    if (latency.count > 0)
      add_cells({"summary.row.wire-latency"}, "",
                {{{latency.p50.count()}, {latency.p99.count()}, {latency.max.count()}}}, {0, 55, {}, kTime});
    row("summary.row.committed-transactions", figures.commits, {0, 80});
    row("summary.row.aborted-transactions", figures.aborts, {0, kAlwaysShown});
    row("summary.row.rejected-connections", figures.rejected, {0, 92, {}, kProblem});
    for (const auto& [key, count] : figures.errors) error_responses(key.first, key.second, count);
  }

  void group(const std::string& name, const OutsideGroupFigures& figures) {
    if (figures.fetched == 0 && figures.rebalances.empty() && !figures.lag) return;
    subject_ = {"summary.subject.group", {{"name", name}}};
    row("summary.row.fetched", figures.fetched,
        {80, 80, {}, kNeutral, figures.fetched ? nullptr : "summary.note.shared-fetches"});
    row("summary.row.refetched", figures.refetched, {0, 91, {}, kNeutral, "summary.note.refetched"});
    row("summary.row.skipped", figures.skipped, {60, 97, {}, kProblem, "summary.note.never-fetched"});
    row("summary.row.fetched-and-lost", figures.fetched_and_lost, {0, 93, {}, kProblem});
    if (variants_.front().outside->has_witness) {
      row("summary.row.witnessed", figures.processed, {kAlwaysShown, kAlwaysShown});
      row("summary.row.witnessed-again", figures.processed_again, {kAlwaysShown, 93, {}, kProblem});
      row("summary.row.unprocessed", figures.unprocessed, {kAlwaysShown, 97, {}, kProblem});
    }
    row("summary.row.real-lag", figures.lag, {60, 70, {}, kNeutral, figures.lag ? nullptr : "summary.note.no-commit"});
    row("summary.row.rebalances", std::max<std::int64_t>(0, std::ssize(figures.rebalances) - 1), {0, 60});
  }

  void clock(Duration behind) {
    subject_ = {"summary.subject.simulation"};
    if (behind >= 100ms) row("summary.row.behind", behind.count(), {0, kAlwaysShown, {}, kTime});
  }

 private:
  void error_responses(const std::string& request, const std::string& error, std::int64_t count) {
    if (request == "ApiVersions" || error == "MEMBER_ID_REQUIRED") return;  // both are part of a normal start
    const bool fenced = error == "PRODUCER_FENCED" || error == "INVALID_PRODUCER_EPOCH";
    const bool is_write = fenced || request == "Produce" || request == "EndTxn" || request.ends_with("OffsetCommit");
    add_cells({"summary.row.error-responses", {{"request", request}, {"error", error}}}, "",
              {Cell{std::vector<std::int64_t>{count}}},
              {0, is_write ? kAlwaysShown : 50, {}, kNeutral, fenced ? "summary.note.fenced-producer" : nullptr});
  }

  void row(const char* label, std::optional<std::int64_t> value, const Weight& weight) {
    add_cells({label}, "", {{value ? std::vector{*value} : std::vector<std::int64_t>{}}}, weight);
  }
};

}  // namespace

std::string outside_problems(const Result& result) {
  std::vector<Message> problems;
  const auto add = [&problems](const std::string& of, const char* label, std::optional<std::int64_t> count) {
    if (count > 0)
      problems.push_back({"summary.quiet.problem", {{"of", of}, {"what", Message{label}}, {"count", *count}}});
  };
  for (const auto& [name, application] : result.outside->applications) {
    const RecordFigures& records = *find_figures(result.records, name);
    add(name, "summary.row.lost", records.lost);
    add(name, "summary.row.duplicated", records.duplicated);
    add(name, "summary.row.resent", application.resent);
    add(name, "summary.row.abandoned", application.abandoned_rejected + application.abandoned_unfinished);
    add(name, "summary.row.real-aborted-reads", application.aborted_reads);
    add(name, "summary.row.poll-timeouts", std::ssize(application.poll_timeouts));
  }
  for (const auto& [name, group] : result.outside->groups) {
    add(name, "summary.row.skipped", group.skipped);
    add(name, "summary.row.unprocessed", group.unprocessed);
    add(name, "summary.row.fetched-and-lost", group.fetched_and_lost);
  }
  std::string text;
  for (const Message& problem : problems) text += "  " + problem.text();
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
