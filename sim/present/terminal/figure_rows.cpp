#include "sim/present/terminal/figure_rows.hpp"

#include <algorithm>
#include <functional>
#include <initializer_list>
#include <numeric>
#include <string_view>

#include "sim/common/text/number_format.hpp"
#include "sim/present/terminal/shown_rows.hpp"

namespace kafkasim::sim {
namespace {

// A part of a latency is shown when it is a twentieth of the whole.
constexpr std::int64_t kPartShown = 20;
// Variants differ in a count when it is a tenth more in one of them, in a time when it is twice as long.
constexpr std::int64_t kCountsDiffer = 10;
constexpr std::int64_t kTimesDiffer = 2;
// Nothing was measured.
constexpr std::int64_t kUnknown = -1;
// A shorter wait is neither a blocked call nor an outage.
constexpr Duration kNoticed = 100ms;

template <class Figures>
const Figures* find_figures(const Named<Figures>& all, const std::string& name) {
  for (const auto& [key, figures] : all)
    if (key == name) return &figures;
  return nullptr;
}

// One client of the scenario, or all its instances.
struct Clients {
  std::string name;
  std::vector<std::string> instances;
};

template <class Figures>
std::vector<Clients> clients_of(const std::vector<Result>& variants, const Named<Figures> Result::*member) {
  std::vector<Clients> all;
  for (const Result& result : variants)
    for (const auto& [name, figures] : result.*member) {
      const std::string base = name.substr(0, name.find('/'));
      auto at = std::find_if(all.begin(), all.end(), [&](const Clients& one) { return one.name == base; });
      if (at == all.end()) at = all.insert(all.end(), {base, {}});
      if (std::find(at->instances.begin(), at->instances.end(), name) == at->instances.end())
        at->instances.push_back(name);
    }
  return all;
}

// Of the instances that have it.
using Measured = std::vector<std::int64_t>;

std::string duration_cell(const Measured& of) {
  const auto [least, most] = std::minmax_element(of.begin(), of.end());
  const std::string low = short_duration(Duration{*least}), high = short_duration(Duration{*most});
  return low == high ? high : say("summary.cell.range", {{"low", low}, {"high", high}});
}

std::string count_cell(const Measured& of) {
  std::int64_t sum = 0;
  for (const std::int64_t value : of) sum += value;
  if (of.size() < 2 || sum == 0) return grouped(sum);
  const auto [least, most] = std::minmax_element(of.begin(), of.end());
  return say("summary.cell.total", {{"total", sum}, {"low", *least}, {"high", *most}});
}

std::int64_t known_lag(const LagFigures& lag, std::int64_t value) { return has_lag(lag) ? value : kUnknown; }

class RowMaker {
 public:
  explicit RowMaker(const std::vector<Result>& variants) : variants_{variants} {}

  void shown() { rows_ = shown_rows(variants_); }

  void records() {
    for (const Clients& who : clients_of(variants_, &Result::records)) {
      if (!takes_part(who)) continue;
      subject_ = {sends_on(who) ? "summary.subject.group-producers" : "summary.subject.producer", {{"name", who.name}}};
      const auto count = [&](const char* label, std::int64_t RecordFigures::*figure, const Weight& weight) {
        add_count(label, &Result::records, who, figure, weight);
      };
      if (!sends_on(who)) count("summary.row.acked", &RecordFigures::acked, {60, 60, {"acked", "sent"}});
      count("summary.row.failed", &RecordFigures::failed, {0, 92, {"failed", "exceptions"}, kProblem});
      count("summary.row.failed-in-log", &RecordFigures::failed_in_log, {0, 92, {"failed_in_log"}, kProblem});
      count("summary.row.indeterminate", &RecordFigures::indeterminate,
            {0, 80, {"indeterminate"}, kNeutral, "summary.note.indeterminate"});
      count("summary.row.not-taken", &RecordFigures::not_taken,
            {0, 90, {"not_taken"}, kProblem, "summary.note.not-taken"});
      count("summary.row.lost", &RecordFigures::lost,
            {sends_on(who) ? 0 : 58, 98, {"lost"}, kProblem, "summary.note.lost"});
      count("summary.row.duplicated", &RecordFigures::duplicated, {0, 93, {"duplicated"}, kProblem});
      count("summary.row.reordered", &RecordFigures::reordered, {0, 93, {"reordered"}, kProblem});
      count("summary.row.reordered-by-key", &RecordFigures::reordered_by_key, {0, 91, {"reordered"}, kProblem});
      count("summary.row.split-keys", &RecordFigures::split_keys, {0, 90, {"split_keys"}, kProblem});
      if (!sends_on(who)) producer_times(who);
    }
  }

  void groups() {
    for (const Clients& who : clients_of(variants_, &Result::delivery)) {
      subject_ = {"summary.subject.group", {{"name", who.name}}};
      deliveries(who);
      latencies("summary.row.end-to-end", &Result::end_to_end_latency, who, "end_to_end");
      lag(who);
      add<GroupFigures>({"summary.row.rebalances"}, &Result::groups, who, {[](const GroupFigures& at) {
                          return std::max<std::int64_t>(0, std::ssize(at.rebalances) - 1);
                        }},
                        {0, 40, {"rebalances", "generation"}});
      add<GroupFigures>({"summary.row.pause"}, &Result::groups, who,
                        {[](const GroupFigures& at) { return at.longest_pause().count(); }},
                        {0, 66, {"rebalance_pause", "paused_partition_seconds"}, kTime});
      way_back(who);
    }
  }

  void pipelines() {
    for (const Clients& who : clients_of(variants_, &Result::effects)) {
      subject_ = {"summary.subject.pipeline", {{"name", who.name}}};
      const auto count = [&](const char* label, std::int64_t EffectFigures::*figure, const Weight& weight) {
        add_count(label, &Result::effects, who, figure, weight);
      };
      count("summary.row.effect-once", &EffectFigures::once, {96, 96, {"effects"}});
      count("summary.row.effect-twice", &EffectFigures::twice, {95, 97, {"effects"}, kProblem});
      count("summary.row.effect-missing", &EffectFigures::missing, {95, 97, {"effects"}, kProblem});
      count("summary.row.effect-waiting", &EffectFigures::waiting, {0, 96, {"effects"}});
      count("summary.row.effect-aborted", &EffectFigures::unfounded, {0, 97, {"effects"}, kProblem});
    }
  }

  void queues() {
    for (const Clients& who : clients_of(variants_, &Result::senders)) {
      subject_ = {"summary.subject.producer", {{"name", who.name}}};
      const auto count = [&](const char* label, std::int64_t SenderFigures::*figure, const Weight& weight) {
        add_count(label, &Result::senders, who, figure, weight);
      };
      count("summary.row.acked", &SenderFigures::acked, {60, 60, {"acked", "sent"}});
      count("summary.row.failed", &SenderFigures::failed, {0, 92, {"failed"}, kProblem});
      count("summary.row.indeterminate", &SenderFigures::indeterminate,
            {0, 80, {"indeterminate"}, kNeutral, "summary.note.indeterminate"});
      count("summary.row.lost", &SenderFigures::lost, {0, 98, {"lost"}, kProblem, "summary.note.lost-in-queue"});
    }
    for (const Clients& who : clients_of(variants_, &Result::receivers)) queue_consumer(who);
    for (const Clients& who : clients_of(variants_, &Result::queues)) {
      subject_ = {"summary.subject.queue", {{"name", who.name}}};
      add<QueueFigures>({"summary.row.messages"}, &Result::queues, who,
                        {[](const QueueFigures& at) { return at.read ? 0 : at.messages; }},
                        {0, 78, {}, kNeutral, "summary.note.no-consumers"});
      add_count("summary.row.dead-lettered", &Result::queues, who, &QueueFigures::dead_lettered,
                {0, 90, {"dead_lettered"}, kProblem});
    }
  }

  // Each row has the value of the worst partition. The story names the partitions.
  void partitions() {
    const auto worst = [&](const char* label, Duration PartitionFigures::*member) {
      FigureRow row{{"summary.subject.partitions"}, {label}, {}, 64};
      std::vector<std::int64_t> values;
      for (const Result& result : variants_) {
        Duration longest{};
        for (const auto& [name, figures] : result.partitions) longest = std::max(longest, figures.*member);
        values.push_back(longest.count());
        row.cells.push_back(short_duration(longest));
      }
      if (std::all_of(values.begin(), values.end(), [](std::int64_t value) { return value == 0; })) return;
      if (Duration{*std::max_element(values.begin(), values.end())} < kNoticed) row.weight = 4;
      row.weight += differ(values, true) ? 20 : 0;
      rows_.push_back(std::move(row));
    };
    worst("summary.row.dead", &PartitionFigures::dead);
    worst("summary.row.under-min-isr", &PartitionFigures::under_min_isr);
  }

  std::vector<FigureRow> take() { return std::move(rows_); }

 private:
  // The producers in the processes of a group's members.
  static bool sends_on(const Clients& who) { return who.instances.front().ends_with("/sender"); }

  enum Kind : std::uint8_t { kNeutral, kProblem, kTime };  // a count, a count that should be 0, a duration

  struct Weight {
    int always = 0;  // of a row of zeros; 0 omits such a row
    int if_any = 0;
    std::initializer_list<std::string_view> names{};  // an expectation on one of these metrics adds weight
    Kind kind = kNeutral;
    const char* note = nullptr;  // a message id
  };

  void producer_times(const Clients& who) {
    // A producer may wait some hundred milliseconds at its start, so only a second counts as an outage by itself.
    const auto lasts = [&](Duration least) {
      return any_records(who, [least](const RecordFigures& at) { return at.gap >= least; });
    };
    const int weight = lasts(1s) ? 56 : lasts(kNoticed) ? 20 : 4;
    add<RecordFigures>({by_partition(who) ? "summary.row.partition-gap" : "summary.row.gap"}, &Result::records, who,
                       {[](const RecordFigures& at) { return at.gap.count(); }},
                       {weight, weight, {"gap", "unavailable"}, kTime});
    add<RecordFigures>({"summary.row.blocked"}, &Result::records, who,
                       {[](const RecordFigures& at) { return at.blocked < kNoticed ? 0 : at.blocked.count(); }},
                       {0, 57, {}, kTime});
    latencies("summary.row.produce-latency", &Result::produce_latency, who, "latency");
    split(who);
  }

  void deliveries(const Clients& who) {
    const auto count = [&](const char* label, std::int64_t DeliveryFigures::*figure, const Weight& weight) {
      add_count(label, &Result::delivery, who, figure, weight);
    };
    count("summary.row.delivered", &DeliveryFigures::delivered, {54, 54, {"delivered", "read"}});
    if (works_less(who)) count("summary.row.processed", &DeliveryFigures::processed, {0, 72, {"processed"}});
    count("summary.row.redelivered", &DeliveryFigures::redelivered, {0, 91, {"redelivered"}, kProblem});
    count("summary.row.never-processed", &DeliveryFigures::unworked,
          {0, 95, {"never_processed", "processed"}, kProblem, "summary.note.never-processed"});
    // This row matters less if it only repeats the number of redelivered records.
    count("summary.row.processed-again", &DeliveryFigures::processed_again,
          {0, less_again(who) ? 93 : 40, {"processed_again"}, kProblem});
    count("summary.row.processed-out-of-order", &DeliveryFigures::overtaken,
          {0, 93, {"processed_out_of_order"}, kProblem});
    count("summary.row.retried", &DeliveryFigures::retried, {0, 90, {"retried", "failures"}});
    count("summary.row.sent-on", &DeliveryFigures::sent_on, {0, 89, {"sent_on"}});
    count("summary.row.dead-lettered", &DeliveryFigures::dead_lettered,
          {0, 92, {"dead_lettered", "dead_lettered_again"}});
    count("summary.row.dead-lettered-again", &DeliveryFigures::buried_again,
          {0, 93, {"dead_lettered_again"}, kProblem});
    count("summary.row.given-up", &DeliveryFigures::given_up, {0, 94, {"given_up"}, kProblem});
    count("summary.row.deduplicated", &DeliveryFigures::deduplicated, {0, 90, {"deduplicated"}});
    count("summary.row.skipped", &DeliveryFigures::skipped, {0, 94, {"skipped"}, kProblem, "summary.note.skipped"});
    count("summary.row.aborted-reads", &DeliveryFigures::aborted,
          {0, 92, {"aborted_reads"}, kProblem, "summary.note.aborted-reads"});
    count("summary.row.before-start", &DeliveryFigures::passed_over, {0, 24, {"skipped"}});
    count("summary.row.compacted", &DeliveryFigures::compacted, {0, 62, {"delivered", "read"}});
    count("summary.row.deleted-before-start", &DeliveryFigures::came_late, {0, 60, {"delivered", "skipped"}});
    if (out_of_order(who))
      count("summary.row.out-of-order", &DeliveryFigures::out_of_order, {0, 92, {"out_of_order"}, kProblem});
    count("summary.row.unread", &DeliveryFigures::unread, {0, 78, {"unread"}});
  }

  void queue_consumer(const Clients& who) {
    subject_ = {"summary.subject.queue-consumer", {{"name", who.name}}};
    const auto count = [&](const char* label, std::int64_t ReceiverFigures::*figure, const Weight& weight) {
      add_count(label, &Result::receivers, who, figure, weight);
    };
    count("summary.row.delivered", &ReceiverFigures::delivered, {54, 54, {"delivered"}});
    count("summary.row.processed", &ReceiverFigures::processed, {55, 55, {"processed"}});
    count("summary.row.redelivered", &ReceiverFigures::redelivered, {0, 91, {"redelivered"}, kProblem});
    count("summary.row.processed-again", &ReceiverFigures::processed_again, {0, 93, {"processed_again"}, kProblem});
    const bool keyed = std::any_of(variants_.begin(), variants_.end(), [&](const Result& result) {
      const ReceiverFigures* of = find_figures(result.receivers, who.name);
      return of != nullptr && of->keyed;
    });
    const Weight order{0, 93, {"processed_out_of_order"}, keyed ? kProblem : kNeutral};
    if (keyed || expected(order, who.name))
      count("summary.row.processed-out-of-order", &ReceiverFigures::overtaken, order);
    count("summary.row.unread", &ReceiverFigures::unread, {0, 78, {"unread"}});
  }

  static bool differ(const std::vector<std::int64_t>& values, bool durations) {
    const auto [least, most] = std::minmax_element(values.begin(), values.end());
    return (*most - *least) * (durations ? kTimesDiffer : kCountsDiffer) > *most;
  }

  // Somebody expects something of this figure.
  bool expected(const Weight& weight, const std::string& client) const {
    for (const Result& result : variants_)
      for (const ExpectationResult& one : result.expectations)
        for (const std::string_view name : weight.names) {
          const std::size_t at = one.text.find(std::string{name} + "(" + client);
          const bool whole = at == 0 || (at != std::string::npos && one.text[at - 1] != '_');
          if (at != std::string::npos && whole) return true;
        }
    return false;
  }

  template <class Figures>
  void add_count(const char* label, const Named<Figures> Result::*member, const Clients& who,
                 std::int64_t Figures::*figure, const Weight& weight) {
    add<Figures>({label}, member, who, {[figure](const Figures& at) { return at.*figure; }}, weight);
  }

  // One value, or several side by side in a cell.
  template <class Figures>
  void add(const Message& label, const Named<Figures> Result::*member, const Clients& who,
           const std::vector<std::function<std::int64_t(const Figures&)>>& figures, const Weight& weight) {
    FigureRow row{subject_, label};
    std::vector<std::vector<std::int64_t>> sums(figures.size());  // by variant
    bool any = false;
    for (const Result& result : variants_) {
      std::string cell;
      for (std::size_t f = 0; f < figures.size(); ++f) {
        Measured measured;
        for (const std::string& instance : who.instances)
          if (const Figures* of = find_figures(result.*member, instance))
            if (const std::int64_t value = figures[f](*of); value != kUnknown) measured.push_back(value);
        sums[f].push_back(std::accumulate(measured.begin(), measured.end(), std::int64_t{0}));
        any = any || sums[f].back() != 0;
        if (measured.empty()) continue;
        cell += (f > 0 ? " / " : "") + (weight.kind == kTime ? duration_cell(measured) : count_cell(measured));
      }
      row.cells.push_back(cell.empty() ? "-" : cell);
    }
    if (!any && weight.always == 0) return;
    row.weight = any ? weight.if_any : weight.always;
    row.problem = weight.kind == kProblem;
    if (weight.note != nullptr && (any || !row.problem)) row.note = {weight.note};
    const bool differs = std::any_of(sums.begin(), sums.end(), [&](const std::vector<std::int64_t>& of) {
      return differ(of, weight.kind == kTime);
    });
    if (const auto shown = shown_as(variants_, weight.names, who.name, sums.front()); shown && sums.size() == 1) {
      rows_[*shown].note = row.note;
      rows_[*shown].problem = row.problem;
      return;
    }
    row.weight += differs ? 20 : 0;
    row.weight += expected(weight, who.name) ? 25 : 0;
    rows_.push_back(std::move(row));
  }

  template <class Predicate>
  bool any_records(const Clients& who, Predicate&& test) const {
    return std::any_of(variants_.begin(), variants_.end(), [&](const Result& result) {
      return std::any_of(who.instances.begin(), who.instances.end(), [&](const std::string& instance) {
        const RecordFigures* of = find_figures(result.records, instance);
        return of != nullptr && test(*of);
      });
    });
  }

  // A producer that has nothing to do in any variant has no figures.
  bool takes_part(const Clients& who) const {
    return any_records(who, [](const RecordFigures& at) { return at.sent + at.not_taken > 0; });
  }

  // While one partition was silent others were not.
  bool by_partition(const Clients& who) const {
    return any_records(who, [](const RecordFigures& at) { return at.gap > at.silence; });
  }

  bool works_less(const Clients& who) const {
    return std::any_of(variants_.begin(), variants_.end(), [&](const Result& result) {
      const DeliveryFigures* of = find_figures(result.delivery, who.name);
      return of != nullptr && of->processed != of->delivered;
    });
  }

  bool less_again(const Clients& who) const {
    return std::any_of(variants_.begin(), variants_.end(), [&](const Result& result) {
      const DeliveryFigures* of = find_figures(result.delivery, who.name);
      return of != nullptr && of->processed_again != of->redelivered;
    });
  }

  // More than what came a second time.
  bool out_of_order(const Clients& who) const {
    return std::any_of(variants_.begin(), variants_.end(), [&](const Result& result) {
      const DeliveryFigures* of = find_figures(result.delivery, who.name);
      return of != nullptr && of->out_of_order > of->redelivered;
    });
  }

  // A group catches up after the load ends, so the lag at the end of the run would say little.
  void lag(const Clients& who) {
    bool uncommitted = false, from_first_commit = false, below_unread = false;
    for (const Result& result : variants_) {
      const LagFigures* figures = find_figures(result.lag, who.name);
      const DeliveryFigures* read = find_figures(result.delivery, who.name);
      if (figures == nullptr || read == nullptr) continue;
      uncommitted = uncommitted || (!has_lag(*figures) && read->delivered + read->unread > 0);
      from_first_commit = from_first_commit || figures->at_first_commit;
      below_unread = below_unread || read->unread > 2 * figures->max;
    }
    const char* const note = uncommitted         ? "summary.note.no-commit"
                             : from_first_commit ? "summary.note.lag-from-first-commit"
                             : below_unread      ? "summary.note.lag-below-unread"
                                                 : nullptr;
    const auto most = [](const LagFigures& at) { return known_lag(at, at.max); };
    const auto last = [](const LagFigures& at) { return known_lag(at, at.with_traffic); };
    const auto row = [&](const char* label, const std::vector<std::function<std::int64_t(const LagFigures&)>>& figures,
                         int weight, const char* remark) {
      add<LagFigures>({label}, &Result::lag, who, figures, {uncommitted ? 30 : 0, weight, {"lag"}, kNeutral, remark});
    };
    if (variants_.size() == 1) return row("summary.row.lag", {most, last}, 52, note);
    row("summary.row.max-lag", {most}, 52, note);
    row("summary.row.final-lag", {last}, 48, nullptr);
  }

  // A single run has one row. Variants have a row for each percentile, which keeps the columns narrow.
  void latencies(const char* label, const Named<LatencyFigures> Result::*member, const Clients& who,
                 std::string_view name) {
    const auto value = [](Duration LatencyFigures::*figure) {
      return [figure](const LatencyFigures& at) { return at.count == 0 ? kUnknown : (at.*figure).count(); };
    };
    const auto row = [&](const char* statistic,
                         const std::vector<std::function<std::int64_t(const LatencyFigures&)>>& figures, int weight) {
      add<LatencyFigures>({label, {{"statistic", statistic}}}, member, who, figures, {0, weight, {name}, kTime});
    };
    const auto p50 = value(&LatencyFigures::p50), p99 = value(&LatencyFigures::p99), max = value(&LatencyFigures::max);
    if (variants_.size() == 1 && who.instances.size() == 1) return row("p50 / p99 / max", {p50, p99, max}, 55);
    row("p50", {p50}, 46);
    row("p99", {p99}, 50);
    row("max", {max}, 44);
  }

  // The mean produce latency, and a row for each significant part of it.
  void split(const Clients& who) {
    static constexpr const char* kLabels[kLatencyParts] = {
        "summary.row.latency.client-queue", "summary.row.latency.retries", "summary.row.latency.network",
        "summary.row.latency.broker-queue", "summary.row.latency.append",  "summary.row.latency.replication",
        "summary.row.latency.purgatory"};
    if (who.instances.size() > 1) return;
    const auto mean = [&](const Result& result) {
      const LatencyFigures* all = find_figures(result.produce_latency, who.name);
      return all == nullptr ? Duration{} : all->mean;
    };
    const std::size_t first = rows_.size();
    add<LatencyFigures>({"summary.row.produce-latency", {{"statistic", "mean"}}}, &Result::produce_latency, who,
                        {[](const LatencyFigures& at) { return at.mean.count(); }}, {0, 20, {}, kTime});
    for (std::size_t i = 0; i < kLatencyParts; ++i) {
      FigureRow row{.subject = subject_, .label = {kLabels[i]}, .weight = 18, .part = true};
      bool counts = false;
      for (const Result& result : variants_) {
        const SplitFigures* figures = find_figures(result.latency_split, who.name);
        const Duration part = figures == nullptr ? Duration{} : (*figures)[i].mean;
        counts = counts || (part > Duration{} && part * kPartShown >= mean(result));
        row.cells.push_back(part > Duration{} ? short_duration(part) : "-");
      }
      if (counts) rows_.push_back(std::move(row));
    }
    if (rows_.size() == first + 1) rows_.pop_back();
  }

  // The longest time from a partition losing its owner until the new owner caught up, and its significant parts.
  void way_back(const Clients& who) {
    static constexpr const char* kLabels[kPauseParts] = {"summary.row.pause.notice",    "summary.row.pause.commit",
                                                         "summary.row.pause.listeners", "summary.row.pause.join",
                                                         "summary.row.pause.sync",      "summary.row.pause.first-fetch",
                                                         "summary.row.pause.catch-up"};
    std::vector<const PauseFigures*> longest;
    FigureRow whole{subject_, {"summary.row.recovery"}, {}, 20};
    for (const Result& result : variants_) {
      const GroupFigures* figures = find_figures(result.groups, who.name);
      longest.push_back(figures == nullptr ? nullptr : figures->longest_recovery());
      const PauseFigures* const pause = longest.back();
      whole.cells.push_back(pause == nullptr ? "-" : short_duration(pause->span.end - pause->span.begin));
    }
    if (std::all_of(longest.begin(), longest.end(), [](const PauseFigures* one) { return one == nullptr; })) return;
    rows_.push_back(std::move(whole));
    for (std::size_t i = 0; i < kPauseParts; ++i) {
      FigureRow row{.subject = subject_, .label = {kLabels[i]}, .weight = 18, .part = true};
      bool counts = false;
      for (const PauseFigures* const pause : longest) {
        const Duration part = pause == nullptr ? Duration{} : pause->parts[i];
        counts = counts || (part > Duration{} && part * kPartShown >= pause->span.end - pause->span.begin);
        row.cells.push_back(part > Duration{} ? short_duration(part) : "-");
      }
      if (counts) rows_.push_back(std::move(row));
    }
  }

  const std::vector<Result>& variants_;
  std::vector<FigureRow> rows_;
  Message subject_;  // of the rows that are added next
};

}  // namespace

bool has_lag(const LagFigures& lag) { return lag.max > 0 || lag.at_end.has_value(); }

std::vector<FigureRow> figure_rows(const std::vector<Result>& variants) {
  RowMaker rows{variants};
  rows.shown();
  rows.pipelines();
  rows.records();
  rows.groups();
  rows.queues();
  rows.partitions();
  return rows.take();
}

}  // namespace kafkasim::sim
