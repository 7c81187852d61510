#include "sim/report/figure_rows.hpp"

#include <algorithm>
#include <functional>
#include <initializer_list>
#include <numeric>
#include <string_view>

#include "sim/report/shown_rows.hpp"
#include "sim/text/number_text.hpp"

namespace kafkasim::sim {
namespace {

// A part of a latency is shown when it is a twentieth of the whole.
constexpr std::int64_t kPartShown = 20;
// Variants differ in a count when it is a tenth more in one of them, in a time when it is twice as long.
constexpr std::int64_t kCountsDiffer = 10;
constexpr std::int64_t kTimesDiffer = 2;
// Nothing was measured.
constexpr std::int64_t kUnknown = -1;
// A call that takes less holds no application up.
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
  return low == high ? high : low + " to " + high;
}

std::string count_cell(const Measured& of) {
  std::int64_t sum = 0;
  for (const std::int64_t value : of) sum += value;
  if (of.size() < 2 || sum == 0) return grouped(sum);
  const auto [least, most] = std::minmax_element(of.begin(), of.end());
  return grouped(sum) + " (" + grouped(*least) + " to " + grouped(*most) + ")";
}

class RowMaker {
 public:
  explicit RowMaker(const std::vector<Result>& variants) : variants_{variants} {}

  void shown() { rows_ = shown_rows(variants_); }

  void records() {
    const std::vector<Clients> all = clients_of(variants_, &Result::records);
    const auto producers = std::count_if(all.begin(), all.end(), [](const Clients& who) { return !sends_on(who); });
    for (const Clients& who : all) {
      if (!takes_part(who)) continue;
      const std::string of = producers > 1 || who.instances.size() > 1 ? who.name + ": " : "";
      const auto count = [&](const char* label, std::int64_t RecordFigures::*figure, const Weight& weight) {
        add<RecordFigures>(of + label, &Result::records, who,
                           {[figure](const RecordFigures& at) { return at.*figure; }}, weight);
      };
      if (!sends_on(who)) count("acknowledged", &RecordFigures::acked, {60, 60, "", {"acked", "sent"}});
      count("failed", &RecordFigures::failed, {0, 92, "", {"failed", "exceptions"}});
      count("failed, yet stored", &RecordFigures::failed_in_log, {0, 92, "reported as failed", {"failed_in_log"}});
      count("without an answer", &RecordFigures::indeterminate, {0, 80, "", {"indeterminate"}});
      count("due, never taken by send()", &RecordFigures::not_taken,
            {0, 90, "held up, or ended by an error", {"not_taken"}});
      count("lost after acknowledgement", &RecordFigures::lost,
            {sends_on(who) ? 0 : 58, 98, "promised, yet in no log", {"lost"}});
      count("duplicated", &RecordFigures::duplicated, {0, 93, "stored more than once", {"duplicated"}});
      count("stored out of order", &RecordFigures::reordered, {0, 93, "behind a later record", {"reordered"}});
      count("of these behind a later one of their key", &RecordFigures::reordered_by_key, {0, 91, "", {"reordered"}});
      count("keys in several partitions", &RecordFigures::split_keys,
            {0, 90, "no order between those", {"split_keys"}});
      if (sends_on(who)) continue;  // how many and where to is among its group's figures
      add<RecordFigures>(of + "longest time without acknowledgement" + (by_partition(who) ? " of a partition" : ""),
                         &Result::records, who, {[](const RecordFigures& at) { return at.gap.count(); }},
                         {30, 56, "", {"gap", "unavailable"}, duration_cell});
      add<RecordFigures>(of + "longest call of send()", &Result::records, who,
                         {[](const RecordFigures& at) { return at.blocked < kNoticed ? 0 : at.blocked.count(); }},
                         {0, 57, "", {}, duration_cell});
      latencies(of + "produce latency", &Result::produce_latency, who, "latency");
      split(of, who);
    }
  }

  void groups() {
    for (const Clients& who : clients_of(variants_, &Result::delivery)) {
      const std::string of = who.name + ": ";
      const auto count = [&](const char* label, std::int64_t DeliveryFigures::*figure, const Weight& weight) {
        add<DeliveryFigures>(of + label, &Result::delivery, who,
                             {[figure](const DeliveryFigures& at) { return at.*figure; }}, weight);
      };
      count("delivered", &DeliveryFigures::delivered, {54, 54, "", {"delivered", "read"}});
      if (works_less(who)) count("worked through", &DeliveryFigures::processed, {0, 72, "", {"processed"}});
      count("delivered again", &DeliveryFigures::redelivered, {0, 91, "read twice", {"redelivered"}});
      count("committed, never worked through", &DeliveryFigures::unworked, {0, 95, "nobody will do it", {"processed"}});
      // Where all that came again was worked on again the row above says it.
      count("worked through again", &DeliveryFigures::processed_again,
            {0, less_again(who) ? 93 : 40, "worked on twice", {"processed_again"}});
      count("worked through out of order", &DeliveryFigures::overtaken,
            {0, 93, "after a later one of their key", {"processed_out_of_order"}});
      count("tried again", &DeliveryFigures::retried, {0, 90, "after a failure", {"retried", "failures"}});
      count("sent to retry topics", &DeliveryFigures::sent_on, {0, 89, "", {"sent_on"}});
      count("sent to a dead letter topic", &DeliveryFigures::dead_lettered,
            {0, 92, "", {"dead_lettered", "dead_lettered_again"}});
      count("of these lay there already", &DeliveryFigures::buried_again, {0, 93, "", {"dead_lettered_again"}});
      count("given up", &DeliveryFigures::given_up, {0, 94, "left out after failing", {"given_up"}});
      count("known already", &DeliveryFigures::deduplicated, {0, 90, "left out", {"deduplicated"}});
      count("skipped", &DeliveryFigures::skipped, {0, 94, "never handed out", {"skipped"}});
      count("delivered, though aborted", &DeliveryFigures::aborted, {0, 92, "", {"aborted_reads"}});
      count("lay there before it began at the end", &DeliveryFigures::passed_over, {0, 24, "", {"skipped"}});
      count("compacted before it read them", &DeliveryFigures::compacted, {0, 62, "", {"delivered", "read"}});
      count("deleted before it came", &DeliveryFigures::came_late, {0, 60, "", {"delivered", "skipped"}});
      if (out_of_order(who))
        count("out of order", &DeliveryFigures::out_of_order,
              {0, 92, "handed out after a later one", {"out_of_order"}});
      count("unread at the end", &DeliveryFigures::unread, {0, 78, "", {"unread"}});
      latencies(of + "end-to-end", &Result::end_to_end_latency, who, "end_to_end");
      lag(of, who);
      add<GroupFigures>(of + "rebalances", &Result::groups, who, {[](const GroupFigures& at) {
                          return std::max<std::int64_t>(0, std::ssize(at.rebalances) - 1);
                        }},
                        {0, 40, "", {"rebalances", "generation"}});
      add<GroupFigures>(of + "longest pause of a partition", &Result::groups, who,
                        {[](const GroupFigures& at) { return at.longest_pause().count(); }},
                        {0, 66, "", {"rebalance_pause", "paused_partition_seconds"}, duration_cell});
      way_back(of, who);
    }
  }

  void pipelines() {
    for (const Clients& who : clients_of(variants_, &Result::effects)) {
      const auto count = [&](const char* label, std::int64_t EffectFigures::*figure, const Weight& weight) {
        add<EffectFigures>(who.name + ": " + label, &Result::effects, who,
                           {[figure](const EffectFigures& at) { return at.*figure; }}, weight);
      };
      count("inputs with one output", &EffectFigures::once, {96, 96, "", {"effects"}});
      count("inputs with several", &EffectFigures::twice, {95, 97, "their output is there twice", {"effects"}});
      count("inputs with none", &EffectFigures::missing, {95, 97, "committed, and never done", {"effects"}});
      count("inputs not done yet", &EffectFigures::waiting, {0, 96, "", {"effects"}});
      count("outputs of aborted input", &EffectFigures::unfounded, {0, 97, "it was read before that", {"effects"}});
    }
  }

  void queues() {
    for (const Clients& who : clients_of(variants_, &Result::senders)) {
      const auto count = [&](const char* label, std::int64_t SenderFigures::*figure, const Weight& weight) {
        add<SenderFigures>(who.name + ": " + label, &Result::senders, who,
                           {[figure](const SenderFigures& at) { return at.*figure; }}, weight);
      };
      count("confirmed", &SenderFigures::acked, {60, 60, "", {"acked", "sent"}});
      count("failed", &SenderFigures::failed, {0, 92, "", {"failed"}});
      count("outcome unknown", &SenderFigures::indeterminate, {0, 80, "", {"indeterminate"}});
      count("lost after confirmation", &SenderFigures::lost, {0, 98, "promised, and gone", {"lost"}});
    }
    for (const Clients& who : clients_of(variants_, &Result::receivers)) {
      const auto count = [&](const char* label, std::int64_t ReceiverFigures::*figure, const Weight& weight) {
        add<ReceiverFigures>(who.name + ": " + label, &Result::receivers, who,
                             {[figure](const ReceiverFigures& at) { return at.*figure; }}, weight);
      };
      count("delivered", &ReceiverFigures::delivered, {54, 54, "", {"delivered"}});
      count("delivered again", &ReceiverFigures::redelivered, {0, 91, "received twice", {"redelivered"}});
      count("worked through", &ReceiverFigures::processed, {55, 55, "", {"processed"}});
      count("worked through again", &ReceiverFigures::processed_again, {0, 93, "worked on twice", {"processed_again"}});
      const bool keyed = std::any_of(variants_.begin(), variants_.end(), [&](const Result& result) {
        const ReceiverFigures* of = find_figures(result.receivers, who.name);
        return of != nullptr && of->keyed;
      });
      const Weight order{0, 93, keyed ? "after a later one of their key" : "", {"processed_out_of_order"}};
      if (keyed || expected(order, who.name)) count("worked through out of order", &ReceiverFigures::overtaken, order);
      count("left in the queue", &ReceiverFigures::unread, {0, 78, "", {"unread"}});
    }
    for (const Clients& who : clients_of(variants_, &Result::queues)) {
      add<QueueFigures>(who.name + ": left in the queue", &Result::queues, who,
                        {[](const QueueFigures& at) { return at.read ? 0 : at.messages; }}, {0, 78, "nobody reads it"});
      add<QueueFigures>(who.name + ": dead letters", &Result::queues, who,
                        {[](const QueueFigures& at) { return at.dead_lettered; }},
                        {0, 90, "given up", {"dead_lettered"}});
    }
  }

  void partitions() {
    // The worst partition speaks for all: what happened to whom is in the story.
    const auto worst = [&](const std::string& label, Duration PartitionFigures::*member) {
      FigureRow row{label, {}, "", 64};
      std::vector<std::int64_t> values;
      for (const Result& result : variants_) {
        Duration longest{};
        for (const auto& [name, figures] : result.partitions) longest = std::max(longest, figures.*member);
        values.push_back(longest.count());
        row.cells.push_back(short_duration(longest));
      }
      if (std::all_of(values.begin(), values.end(), [](std::int64_t value) { return value == 0; })) return;
      row.weight += differ(values, true) ? 20 : 0;
      rows_.push_back(std::move(row));
    };
    // As it was, whatever the controller still believed.
    worst("time without a working leader", &PartitionFigures::dead);
    worst("time below min.insync.replicas", &PartitionFigures::under_min_isr);
  }

  std::vector<FigureRow> take() { return std::move(rows_); }

 private:
  // The producers in the processes of a group's members.
  static bool sends_on(const Clients& who) { return who.instances.front().ends_with("/sender"); }

  struct Weight {
    int always = 0;  // 0: a row of zeros is none
    int if_any = 0;
    const char* comment = "";
    std::initializer_list<std::string_view> names{};  // an expectation about one of them makes it matter
    std::string (*cell)(const Measured&) = count_cell;
  };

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

  // One value, or several side by side in a cell.
  template <class Figures>
  void add(const std::string& label, const Named<Figures> Result::*member, const Clients& who,
           const std::vector<std::function<std::int64_t(const Figures&)>>& figures, const Weight& weight) {
    FigureRow row{label, {}, "", 0};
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
        if (!measured.empty()) cell += (f > 0 ? " / " : "") + weight.cell(measured);
      }
      row.cells.push_back(cell.empty() ? "-" : cell);
    }
    if (!any && weight.always == 0) return;
    row.weight = any ? weight.if_any : weight.always;
    if (any) row.comment = weight.comment;
    const bool differs = std::any_of(sums.begin(), sums.end(), [&](const std::vector<std::int64_t>& of) {
      return differ(of, weight.cell == duration_cell);
    });
    if (const auto shown = shown_as(variants_, weight.names, who.name, sums.front()); shown && sums.size() == 1) {
      rows_[*shown].comment = row.comment;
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

  // After the traffic a group catches up: what counts is how far behind it was with it.
  void lag(const std::string& of, const Clients& who) {
    const auto most = [](const LagFigures& at) { return at.max; };
    const auto last = [](const LagFigures& at) { return at.with_traffic; };
    // Kafka's tools show none before that, however much lies there.
    const bool from_the_first_commit = std::any_of(variants_.begin(), variants_.end(), [&](const Result& result) {
      const LagFigures* figures = find_figures(result.lag, who.name);
      return figures != nullptr && figures->at_first_commit;
    });
    // Nor do they count what lies above the high watermark.
    const bool hidden = std::any_of(variants_.begin(), variants_.end(), [&](const Result& result) {
      const LagFigures* figures = find_figures(result.lag, who.name);
      const DeliveryFigures* read = find_figures(result.delivery, who.name);
      return figures != nullptr && read != nullptr && read->unread > 2 * figures->max;
    });
    const auto row = [&](const char* label, const std::vector<std::function<std::int64_t(const LagFigures&)>>& figures,
                         int weight) {
      add<LagFigures>(of + label, &Result::lag, who, figures,
                      {0,
                       weight,
                       from_the_first_commit ? "it counts from the first commit"
                       : hidden              ? "without what readers may not see yet"
                                             : "",
                       {"lag"}});
    };
    if (variants_.size() == 1) return row("commit lag, most / as traffic ends", {most, last}, 52);
    row("commit lag, most", {most}, 52);
    row("commit lag as traffic ends", {last}, 48);
  }

  // One row; side by side one for each percentile, so that columns stay narrow.
  void latencies(const std::string& label, const Named<LatencyFigures> Result::*member, const Clients& who,
                 std::string_view name) {
    const auto value = [](Duration LatencyFigures::*figure) {
      return [figure](const LatencyFigures& at) { return at.count == 0 ? kUnknown : (at.*figure).count(); };
    };
    if (variants_.size() == 1 && who.instances.size() == 1) {
      add<LatencyFigures>(label + " p50 / p99 / max", member, who,
                          {value(&LatencyFigures::p50), value(&LatencyFigures::p99), value(&LatencyFigures::max)},
                          {0, 55, "", {name}, duration_cell});
      return;
    }
    add<LatencyFigures>(label + " p50", member, who, {value(&LatencyFigures::p50)}, {0, 46, "", {name}, duration_cell});
    add<LatencyFigures>(label + " p99", member, who, {value(&LatencyFigures::p99)}, {0, 50, "", {name}, duration_cell});
    add<LatencyFigures>(label + " max", member, who, {value(&LatencyFigures::max)}, {0, 44, "", {name}, duration_cell});
  }

  // The parts of the mean that count: a row for each, in the order of a record's way.
  void split(const std::string& of, const Clients& who) {
    static constexpr const char* kLabels[kLatencyParts] = {"waiting in the client",
                                                           "retries and back-off",
                                                           "network",
                                                           "broker's queue",
                                                           "append",
                                                           "replication",
                                                           "purgatory"};
    if (who.instances.size() > 1) return;
    const auto mean = [&](const Result& result) {
      const LatencyFigures* all = find_figures(result.produce_latency, who.name);
      return all == nullptr ? Duration{} : all->mean;
    };
    const std::size_t first = rows_.size();
    add<LatencyFigures>(of + "produce latency, mean", &Result::produce_latency, who,
                        {[](const LatencyFigures& at) { return at.mean.count(); }}, {0, 20, "", {}, duration_cell});
    for (std::size_t i = 0; i < kLatencyParts; ++i) {
      FigureRow row{of + "  " + kLabels[i], {}, "", 18};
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

  // Of the partition that took longest from the loss of its reader until the next one had caught up: a row for each
  // part that counts.
  void way_back(const std::string& of, const Clients& who) {
    static constexpr const char* kLabels[kPauseParts] = {"until its next reader begins to join",
                                                         "commit before that",
                                                         "rebalance listeners",
                                                         "waiting for all to join",
                                                         "waiting for the assignment",
                                                         "to the first records",
                                                         "catching up"};
    std::vector<const PauseFigures*> longest;
    FigureRow whole{of + "until a paused partition has caught up", {}, "", 20};
    for (const Result& result : variants_) {
      const GroupFigures* figures = find_figures(result.groups, who.name);
      longest.push_back(figures == nullptr ? nullptr : figures->longest_way_back());
      const PauseFigures* const pause = longest.back();
      whole.cells.push_back(pause == nullptr ? "-" : short_duration(pause->span.end - pause->span.begin));
    }
    if (std::all_of(longest.begin(), longest.end(), [](const PauseFigures* one) { return one == nullptr; })) return;
    rows_.push_back(std::move(whole));
    for (std::size_t i = 0; i < kPauseParts; ++i) {
      FigureRow row{of + "  " + kLabels[i], {}, "", 18};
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
};

}  // namespace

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
