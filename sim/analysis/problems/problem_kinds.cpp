#include "sim/analysis/problems/problem_kinds.hpp"

#include <algorithm>

#include "core/base/invariant.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::int64_t kRankSecond = ProblemRank::kSecond, kRankMissing = ProblemRank::kMissing;

constexpr ProblemKind kProblemKinds[] = {
    {"lost", SymptomKind::lost, "", ProblemRank::kLost},
    {"not_taken", SymptomKind::failed, " not-sent ", kRankMissing},
    {"indeterminate", SymptomKind::failed, " never-sent real.unstored ", kRankMissing},
    {"failed", SymptomKind::failed, "", kRankMissing},
    {"failed_in_log", SymptomKind::uncertain, "", 5 * kRankSecond},
    {"duplicated", SymptomKind::duplicated, "", 35 * kRankSecond},
    {"reordered", SymptomKind::reordered, "", 34 * kRankSecond},
    {"split_keys", SymptomKind::split, "", 5 * kRankSecond},
    {"outage", SymptomKind::outage, " write-outage write-outage-to-end ", 1000},
    {"blocked", SymptomKind::blocked, " waits-for-queue ", 500},
    {"max_latency", SymptomKind::outage, " produce-max ", 700},
    {"median_latency", SymptomKind::latency, " produce-median ", 700},
    {"never_processed", SymptomKind::skipped, " never-processed share.archived ", kRankMissing},
    {"given_up", SymptomKind::skipped, " given-up ", kRankMissing},
    {"skipped", SymptomKind::skipped, "", kRankMissing},
    {"before_start", SymptomKind::passed, " started-at-end ", 2 * kRankSecond},
    {"deleted_before_start", SymptomKind::passed, "", 2 * kRankSecond},
    {"redelivered", SymptomKind::duplicated, "", 5 * kRankSecond},
    {"processed_again", SymptomKind::duplicated, "", 5 * kRankSecond},
    {"processed_out_of_order", SymptomKind::reordered, " processed-out-of-order messages-out-of-order ",
     34 * kRankSecond},
    {"out_of_key_order", SymptomKind::reordered, " out-of-key-order ", 33 * kRankSecond},
    {"aborted_reads", SymptomKind::aborted, "", 30 * kRankSecond},
    {"unread", SymptomKind::lag, " unread lag share.lag messages-unread failover.lag ", 20 * kRankSecond},
    {"pause", SymptomKind::pause, " pause ", 1000},
    {"max_end_to_end", SymptomKind::outage, " end-to-end-max ", 600},
    {"median_end_to_end", SymptomKind::latency, " end-to-end-median ", 600},
    {"delivery_gap", SymptomKind::outage, " consumer-stall ", 600},
    {"max_time_to_processed", SymptomKind::latency, " processed-late ", 100},
    {"twice", SymptomKind::duplicated, " output-twice ", 120 * kRankSecond},
    {"unfounded", SymptomKind::duplicated, " from-aborted ", 120 * kRankSecond},
    {"missing", SymptomKind::skipped, " output-missing ", kRankMissing},
    {"overcounted", SymptomKind::duplicated, " overcounted ", 110 * kRankSecond},
    {"undercounted", SymptomKind::skipped, " undercounted ", 110 * kRankSecond},
};

class ProblemFigures {
 public:
  explicit ProblemFigures(const Result& result) : result_{result} {}

  std::vector<ProblemFigure> collect() {
    for (const auto& [name, figures] : result_.effects) {
      begin(name, "problem.of-pipeline", figures["once"] + figures["twice"] + figures["missing"]);
      add_rows(figures.kRows, figures.values);
    }
    for (const auto& [name, figures] : result_.records) add_producer(name, figures);
    for (const auto& [name, figures] : result_.delivery) add_group(name, figures);
    for (const auto& [name, figures] : result_.senders) {
      begin(name, "problem.of-producer", figures["sent"]);
      add("lost", figures["lost"]);
      add("failed", figures["failed"]);
    }
    for (const auto& [name, figures] : result_.receivers) {
      begin(name, "problem.of-receivers", figures["delivered"] + figures["unread"]);
      add("processed_again", figures["processed_again"] == figures["redelivered"] ? 0 : figures["processed_again"]);
      add("redelivered", figures["redelivered"]);
      add("processed_out_of_order", figures.keyed ? figures["processed_out_of_order"] : 0);
      add("unread", figures["unread"]);
    }
    return std::move(figures_);
  }

 private:
  // The instances of a client follow each other, and share their figures.
  void begin(const std::string& name, std::string_view subject, std::int64_t records) {
    const std::string client = name.substr(0, name.find('/'));
    if (client != next_.client || subject != next_.subject.id()) first_ = figures_.size();
    next_ = {nullptr, client, Message{subject, {{"name", client}}}, 0, records};
  }

  ProblemFigure& add(std::string_view metric, std::int64_t value) {
    const auto* kind = std::find_if(std::begin(kProblemKinds), std::end(kProblemKinds),
                                    [metric](const ProblemKind& row) { return row.metric == metric; });
    INVARIANT(kind != std::end(kProblemKinds), "the table has this kind of problem");
    std::size_t i = first_;
    while (i < figures_.size() && figures_[i].kind != kind) ++i;
    if (i == figures_.size()) figures_.push_back({kind, next_.client, next_.subject});
    figures_[i].total = is_time(kind->kind) ? std::max(figures_[i].total, value) : figures_[i].total + value;
    figures_[i].records += next_.records;
    return figures_[i];
  }

  // Adds each kind of problem that is a figure of the table.
  void add_rows(std::span<const FigureRow> rows, std::span<const std::optional<std::int64_t>> values) {
    for (const ProblemKind& kind : kProblemKinds)
      for (std::size_t i = 0; i < rows.size(); ++i)
        if (rows[i].key == kind.metric) add(kind.metric, values[i].value_or(0));
  }

  void add_producer(const std::string& name, const RecordFigures& figures) {
    begin(name,
          figures.outside             ? "problem.of-application"
          : name.ends_with("/sender") ? "problem.of-senders"
                                      : "problem.of-producer",
          figures["sent"] + figures["not_taken"]);
    add_rows(figures.kRows, figures.values);
    if (const LatencyFigures* latency = find_figures(result_.produce_latency, name);
        latency != nullptr && !figures.outside) {
      add("max_latency", latency->max.count());
      add("median_latency", latency->p50.count());
    }
  }

  void add_group(const std::string& name, DeliveryFigures figures) {
    begin(name, figures.share ? "problem.of-share-group" : "problem.of-group",
          figures["delivered"] + figures["skipped"] + figures["unread"] + figures["before_start"]);
    if (figures["redelivered"] > 0) figures.set("processed_again", 0);  // the redeliveries include these records
    if (figures["out_of_key_order"] <= figures["processed_out_of_order"]) figures.set("out_of_key_order", 0);
    add_rows(figures.kRows, figures.values);
    const StartUpFigures& later = *find_figures(result_.start_ups, name);
    const LatencyFigures* whole = find_figures(result_.first_delivery, name);
    add("pause", later.pause.count());
    Message& qualifier = add("max_end_to_end", later.latency.max.count()).qualifier;
    if (whole != nullptr && whole->max > later.latency.max) qualifier = {"problem.after-start-up"};
    add("median_end_to_end", later.latency.p50.count());
    add("delivery_gap", figures.waited.count());
    add("max_time_to_processed", later.has_late_processing() ? later.time_to_processed.max.count() : 0);
  }

  const Result& result_;
  std::vector<ProblemFigure> figures_;
  ProblemFigure next_{};
  std::size_t first_ = 0;  // of the current client
};

}  // namespace

std::span<const ProblemKind> problem_kinds() { return kProblemKinds; }

std::vector<ProblemFigure> problem_figures(const Result& result) { return ProblemFigures{result}.collect(); }

}  // namespace kafkasim::sim
