#include "sim/advice/review/baseline.hpp"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <functional>
#include <set>

#include <fmt/format.h>

#include "sim/advice/judge/measured_text.hpp"
#include "sim/advice/review/goal_conditions.hpp"
#include "sim/common/text/number_format.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kNoticeableWait = 1s;
// With this many expected records, one run in 3,000 has none.
constexpr double kEnoughRareRecords = 8;
// The search for rare records ends at either limit. Each takes a few seconds.
constexpr std::int64_t kMostRecords = 100'000;
constexpr Duration kLongestTraffic = 2h;
constexpr std::int64_t kLengthFactor = 4;

bool is_rare(const RecordSelection& selection, std::int64_t records) {
  const double share =
      static_cast<double>(selection.share.numerator) / static_cast<double>(selection.share.denominator);
  return share > 0 && !selection.during && share * static_cast<double>(records) < kEnoughRareRecords;
}

bool judges_order(const Design& design) {
  return std::ranges::any_of(design.goals, [](const ReviewGoal& goal) { return goal.kind == ReviewGoal::Kind::order; });
}

// What the run has not shown although the design has it, or "".
std::string unseen_records(const Design& design, const ReviewedRun& run) {
  const std::vector<FigureValue>& figures = run.outcome.figures;
  for (const GroupSpec& group : design.scenario->consumers) {
    const std::int64_t records = amount_of(figures, Figure::processed, group.name);
    const FailureSpec& failure = group.prototype.failure;
    if (records == 0) continue;
    if (failure.given && is_rare(failure.records, records))
      return "too few records of group " + group.name + " fail to test its on.failure; raise the share";
    if (group.prototype.slow.given && is_rare(group.prototype.slow.records, records))
      return "too few records of group " + group.name + " are slow to test its slow.records; raise the share";
    if (amount_of(figures, Figure::sent_on, group.name) > 0 && judges_order(design) &&
        amount_of(figures, Figure::out_of_key_order, group.name) == 0 && gets_keyed_records(*design.scenario, group))
      return "the retry topics of group " + group.name + " can reorder the records of a key, but the keys repeat too " +
             "rarely to show it; write 'order: null' under review.goals to accept that";
  }
  return "";
}

// A topic for failed records may stay empty by design, and a preload is on the disks already.
void note_empty_topics(const Design& design, const Baseline& baseline, ReviewedRun& run) {
  std::set<std::string> written, for_failures;
  for (const ObservedWork& partition : baseline.work.partitions) written.insert(partition.owner);
  for (const GroupSpec& group : design.scenario->consumers) for_failures.merge(failure_topics_of(group));
  std::vector<std::string> idle, spare;
  for (const TopicSpec& topic : design.scenario->topics)
    if (!written.contains(topic.name) && !topic.preload && !topic.name.starts_with("__"))
      (for_failures.contains(topic.name) ? spare : idle).push_back(topic.name);
  if (!idle.empty())
    run.note_untested(fmt::format("no client writes to {}, so no fault affects {}; add a producer, or remove {}",
                                  topics_phrase(idle), idle.size() == 1 ? "it" : "them",
                                  idle.size() == 1 ? "the topic" : "the topics"));
  if (!spare.empty())
    run.note_assumption("No failed record reaches " + topics_phrase(spare) + ", so no row tests " +
                        (spare.size() == 1 ? "that topic." : "those topics."));
}

// Rare harms vary by chance, so an amount counts as higher only well above the usual one.
bool is_clearly_more(std::int64_t amount, std::int64_t usual, double factor) {
  constexpr double kFactor = 2, kDeviations = 4;
  const double expected = (static_cast<double>(usual) + 1) * factor;
  return usual == 0 ? amount > 0 : static_cast<double>(amount) > kFactor * expected + kDeviations * std::sqrt(expected);
}

bool has_added_to(const std::vector<Expression>& metrics, const ReviewedRun& usual, double factor,
                  const ReviewedRun& run) {
  return std::ranges::any_of(metrics, [&](const Expression& metric) {
    const FigureRow* row = figure_of_metric(metric.text);
    if (row == nullptr) return true;
    const std::string client = metric_subject(metric);
    const std::int64_t before = amount_of(usual.outcome.figures, row->figure, client);
    return before == 0 || is_clearly_more(amount_of(run.outcome.figures, row->figure, client), before, factor);
  });
}

}  // namespace

std::vector<std::string> overloaded_clients(const Baseline& baseline) {
  // A small backlog can grow for a while by chance.
  std::vector<std::string> clients;
  for (const std::string& client : baseline.work.overloaded)
    for (const FigureValue& age : baseline.run.outcome.figures)
      if (age.figure == Figure::peak_age && age.client == client && Duration{age.amount} > kNoticeableWait) {
        clients.push_back(client);
        break;
      }
  return clients;
}

bool may_miss_longest_wait(const Baseline& baseline) {
  const FigureValue* age = highest_value(baseline.run.outcome.figures, Figure::peak_age);
  return age != nullptr && Duration{age->amount} > kNoticeableWait / 4 && overloaded_clients(baseline).empty();
}

std::optional<Instant> end_for_rare_records(const Design& design, const Baseline& baseline) {
  const Duration length = baseline.end - kStart;
  const bool has_room = amount_of(baseline.run.outcome.figures, Figure::acked) * kLengthFactor <= kMostRecords &&
                        length * kLengthFactor <= kLongestTraffic;
  if (!has_room || unseen_records(design, baseline.run).empty()) return std::nullopt;
  return kStart + length * kLengthFactor;
}

// A client that falls behind without a fault never recovers.
ReviewedRun judge_baseline(const Design& design, const Baseline& baseline) {
  ReviewedRun run = baseline.run;
  if (!run.was_run) return run;
  const auto recovery = std::ranges::find_if(design.goals, std::mem_fn(&ReviewGoal::is_about_recovery));
  for (const std::string& client : overloaded_clients(baseline)) {
    for (const FigureValue& age : baseline.run.outcome.figures)
      if (age.figure == Figure::peak_age && age.client == client)
        run.outcome.figures.push_back({Figure::recovery, age.role, client, kNotRecovered});
    if (recovery != design.goals.end())
      run.outcome.failures.push_back({static_cast<std::size_t>(recovery - design.goals.begin()), "",
                                      "Client " + client + " falls behind without a fault.", ""});
  }
  run.note_untested(unseen_records(design, run));
  note_empty_topics(design, baseline, run);
  return run;
}

void remove_usual_harms(const ReviewedRun& usual, double factor, ReviewedRun& run) {
  for (ReviewedHarm& harm : run.harms)
    for (const ReviewedHarm& known : usual.harms) {
      if (known.value.figure != harm.value.figure || known.value.client != harm.value.client) continue;
      // More records overtake a retried one while a group catches up, but the cause remains the retry topic.
      const bool is_added = harm.value.figure != Figure::out_of_key_order &&
                            is_clearly_more(harm.value.amount, known.value.amount, factor);
      harm.value.amount -=
          is_added ? std::llround(static_cast<double>(known.value.amount) * factor) : harm.value.amount;
    }
  std::erase_if(run.harms, [](const ReviewedHarm& harm) { return harm.value.amount == 0; });
  std::erase_if(run.outcome.failures, [&](const FailedCondition& failure) {
    const auto is_same = [&](const FailedCondition& known) {
      return known.goal == failure.goal && known.condition == failure.condition;
    };
    const std::vector<Expression> metrics = metrics_of(failure.parsed.get());
    return std::ranges::any_of(usual.outcome.failures, is_same) && are_about_records(metrics) &&
           !has_added_to(metrics, usual, factor, run);
  });
}

}  // namespace kafkasim::sim
