// Finds the expectations that are true although the run has the harm that they seem to rule out.
//
// Each rule rewrites an expectation into a form that its author may have meant. The line is reported if that form fails
// in this run, and if no other expectation shows that the author knows of the harm.
#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>

#include <fmt/format.h>

#include "core/base/invariant.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/record/result/warnings/due_latency.hpp"
#include "sim/record/result/warnings/entry_report.hpp"
#include "sim/record/result/warnings/warnings.hpp"
#include "sim/run/expect/compiled.hpp"
#include "sim/run/expect/recorder.hpp"
#include "sim/run/expect/time_scopes.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/timeline.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

using ScopeKind = TimeScope::Kind;

// A metric that is easily taken for another one, where one of the two is no figure. In `meant`, A stands for the same
// arguments, S for the same statistic, R for each producer and G for each group that shares a topic with the subject.
struct RelatedMetric {
  std::string_view written;
  std::string meant;
  std::string_view difference;
  std::string_view bound = {};  // empty: as written
};

// The figures that the table calls similar to a metric, and the metrics that are no figure.
std::vector<RelatedMetric> related_metrics(std::string_view metric) {
  std::vector<RelatedMetric> rows;
  const FigureRow* own = figure_of_metric(metric);
  const auto add = [&](const FigureRow& other, std::string_view difference) {
    const bool is_same_client = (own->roles & other.roles) != 0;
    const char* const subject = is_same_client ? "A" : other.has_role(ClientRole::group) ? "G" : "R";
    rows.push_back({metric, figure_call(other.figure, subject), difference});
  };
  if (own != nullptr && own->name == metric) {
    for (const SimilarFigure& similar : own->similar)
      if (similar.figure != Figure::none) add(row_of(similar.figure), similar.difference);
    // A line that rules out lost or skipped records means that the groups miss none in any way.
    const auto misses_records = [](const FigureRow& row) {
      return row.harm == Harm::records_missing && row.problem == Listing::own &&
             (row.why == SymptomKind::lost || row.why == SymptomKind::skipped);
    };
    for (const FigureRow& other : figure_rows())
      if (misses_records(*own) && misses_records(other) && &other != own && other.has_role(ClientRole::group))
        rows.push_back({metric, figure_call(other.figure, "G"),
                        own->figure == Figure::lost ? "warning.only.log" : "warning.only.one-way"});
  }
  static const RelatedMetric kOthers[] = {
      {"lost", "lost_unacked(A)", "warning.only.acknowledged"},
      {"latency", "failed(R)", "warning.only.acknowledged", " == 0"},
      {"latency", "first_delivery(G, S)", "warning.only.produce-latency"},
      {"end_to_end", "time_to_processed(A)", "warning.only.until-poll"},
      {"first_delivery", "time_to_processed(A)", "warning.only.until-poll"},
      {"gap", "partition_gap(A)", "warning.only.all-partitions"},
      {"unavailable", "dead(A)", "warning.only.outstanding"},
  };
  for (const RelatedMetric& row : kOthers)
    if (row.written == metric) rows.push_back(row);
  return rows;
}

// Whose harm a form shows. An expectation fails if it misses its own harm, and otherwise gets a warning.
enum class HarmOwner : std::uint8_t {
  own_metric,
  own_name,  // another metric counts it, but the name of the written one describes it too
  other_metric,
};

// A high value of these is no harm.
constexpr std::string_view kProgressMetrics = " throughput acked delivered processed ";

// An expectation on a metric shows that its author knows of the harm that the others with the same key measure.
std::string_view harm_of(std::string_view metric) {
  const FigureRow* row = figure_of_metric(metric);
  if (row == nullptr || !row->why) return metric;
  if (row->figure == Figure::missing_given_up) return "given_up";
  if (row->why == SymptomKind::blocked) return "blocked";
  const bool of_writer = row->has_role(ClientRole::producer) && row->why != SymptomKind::split;
  if (row->section >= TableSection::lag) return of_writer ? "latency" : "lag";
  if (row->why == SymptomKind::duplicated && !of_writer) return "redelivered";
  if (row->section == TableSection::order && !of_writer) return "out_of_order";
  return row->why == SymptomKind::failed || row->why == SymptomKind::outage ? name(*row->why) : metric;
}

const Term* first_metric(const Term& term) {
  const Term* first = nullptr;
  each_name(term, false, [&first](const Term& node, bool) { first = first == nullptr ? &node : first; });
  return first;
}

// Empty unless the metric is about one group or one producer.
std::string client_of(const Term& metric) {
  const Subject& subject = metric.name.subject;
  return subject.producers.size() == 1 ? subject.producers.front() : subject.group;
}

// Whether the line holds only while its left side is low.
bool is_upper_bound(const CompiledLine& line) {
  const Test& test = line.test;
  if (test.negated != (line.scope.kind == ScopeKind::never))
    return test.op == Operator::greater || test.op == Operator::greater_equal || test.op == Operator::truth;
  return test.op == Operator::less || test.op == Operator::less_equal ||
         (test.op == Operator::equal && test.right.kind == Expression::Kind::literal &&
          (test.right.value.is_number() || test.right.value.kind == Value::Kind::boolean) &&
          test.right.value.number == 0);
}

// `before` is left out, because it selects the healthy part of a run on purpose.
bool is_range(ScopeKind scope) {
  return scope == ScopeKind::after || scope == ScopeKind::during || scope == ScopeKind::from_to;
}

// Whether a passed line shows that its author knows of a second without progress.
bool allows_outage(const CompiledLine& line, const Outcome& outcome) {
  const std::string_view metric = first_metric(line.test.left)->name.name->name;
  if (has_word(kProgressMetrics, metric))
    return is_range(line.scope.kind) && is_upper_bound(line) && outcome.measured.number == 0;
  return has_word(" gap partition_gap unavailable outage rebalance_pause ", metric) &&
         outcome.measured.kind == Value::Kind::duration && Duration{outcome.measured.number} >= 1s;
}

// A time as a condition writes it, rounded up.
std::string time_literal(Instant at) {
  const Duration time = at - kStart;
  return time % 1s == Duration{} ? std::to_string(time / 1s) + "s" : std::to_string((time + 1ms - 1ns) / 1ms) + "ms";
}

class HarmFinder {
 public:
  HarmFinder(const View& view, const Verdict& verdict, const Result& result)
      : view_{view},
        verdict_{verdict},
        result_{result},
        traffic_end_{std::min(view.timeline().traffic_end, view.now())} {
    for (std::size_t i = 0; i < view.scenario().timeline.size() && !repaired_; ++i) repaired_ = is_repaired(view, i);
    for (const ExpectLine& item : view.scenario().expect) {
      const auto line = item.any.empty() ? compiled(item.text, item.place) : nullptr;
      const Term* metric = line ? first_metric(line->test.left) : nullptr;
      if (metric == nullptr) continue;
      const Outcome outcome = evaluate_line(*line, view, &verdict);
      if (outcome.holds) passed_.push_back(line);
      const bool expects_harm = !is_upper_bound(*line) && !is_cluster_state(*metric->name.name) &&
                                !has_word(kProgressMetrics, metric->name.name->name);
      checked_[harm_of(metric->name.name->name)].push_back(
          {.client = client_of(*metric),
           .shows_harm = expects_harm || line->scope.kind == ScopeKind::ever,
           .fails = !outcome.holds,
           .value = outcome.measured,
           .is_of_range = is_range(line->scope.kind) && metric->name.name->measure == Measure::statistic});
      if (metric->name.name->name == "missing") checked_["given_up"].push_back(checked_["missing"].back());
      if (outcome.holds && allows_outage(*line, outcome)) allows_outage_ = true;
    }
    for (const ShowLine& shown : view.scenario().show) add_shown(shown);
  }

  std::vector<HiddenHarm> find() {
    std::vector<HiddenHarm> harms;
    for (const auto& line : passed_) {
      line_ = line.get();
      metric_ = first_metric(line->test.left);
      parts_ = parts_of_condition(line->text);
      is_shown_ = std::ranges::contains(shown_, line_);
      found_.reset();
      apply_rules();
      if (found_) harms.push_back(std::move(*found_));
    }
    return harms;
  }

 private:
  // What an expectation has seen.
  struct Checked {
    std::string client;
    bool shows_harm = false;  // it expects the harm
    bool fails = false;
    Value value;
    bool is_of_range = false;  // a statistic of a part of the run
    bool is_shown = false;     // it is a line of `show`, which only answers for other such lines
  };

  // A line of `show` reads like the expectation that a count is 0, or that a time is at most twice its value.
  void add_shown(const ShowLine& shown) {
    const ConditionParts parts = parts_of_condition(shown.text);
    const auto zero = compiled(parts.left + " == 0" + parts.scope, shown.place);
    const Term* metric = zero ? first_metric(zero->test.left) : nullptr;
    if (metric == nullptr || has_word(kProgressMetrics, metric->name.name->name)) return;
    const Outcome outcome = evaluate_line(*zero, view_, &verdict_);
    const Value& value = outcome.measured;
    const bool is_time = value.kind == Value::Kind::duration;
    checked_[harm_of(metric->name.name->name)].push_back(
        {.client = client_of(*metric), .shows_harm = !outcome.holds && !is_time, .value = value, .is_shown = true});
    if (!outcome.holds && !is_time) return;
    // Unlike `== 0`, an upper bound on a lag is also checked against the peak.
    const std::string bound = is_time
                                  ? " <= " + time_literal(kStart + std::max<Duration>(1s, 2 * Duration{value.number}))
                              : metric == &zero->test.left && is_lag(*metric->name.name) ? " <= 0"
                                                                                         : " == 0";
    const auto line = compiled(parts.left + bound + parts.scope, shown.place);
    if (!line) return;
    passed_.push_back(line);
    shown_.push_back(passed_.back().get());
  }

  void apply_rules() {
    const ScopeKind scope = line_->scope.kind;
    if (is_cluster_state(*metric_->name.name) && scope == ScopeKind::plain) return check_cluster_state();
    if (is_one_of(kProgressMetrics) && metric_ == &line_->test.left && !is_upper_bound(*line_)) return check_progress();
    if (metric_ != &line_->test.left || !is_upper_bound(*line_) || line_->test.negated) return;
    check_overdue_sends();
    if (is_range(scope) || scope == ScopeKind::before) return check_range();
    if (scope != ScopeKind::plain && scope != ScopeKind::always && scope != ScopeKind::never) return;
    if (scope == ScopeKind::plain) check_lag();
    check_records_exist();
    check_given_up();
    check_related_metrics();
    check_keyless_order();
    check_waiting_records();
  }

  // --- The rules. The first form that fails is reported. ---

  void check_cluster_state() {
    const std::string_view function = line_->test.left.function;
    if (line_->scope.at_end || (!function.empty() && function != "count")) return;
    if (repaired_) try_own_form(line_->text + " at " + time_literal(traffic_end_), {"warning.only.after-repair"});
    const Operator op = line_->test.op;
    if (is_one_of(" offline under_min_isr ")
            ? is_upper_bound(*line_)
            : !function.empty() && (op == Operator::greater || op == Operator::greater_equal))
      try_own_form(line_->text + " always", {"warning.only.at-the-end"});
  }

  void check_progress() {
    const Term& right = line_->test.right;
    if (is_range(line_->scope.kind) && is_one_of(" throughput ")) check_average();
    if (line_->scope.kind == ScopeKind::plain && is_one_of(" delivered processed ") &&
        right.kind == Expression::Kind::name && has_word(" sent acked ", right.name.name->name))
      check_final_backlog();
  }

  // The line says that a group catches up. That is doubtful if it has the records of more than a second left.
  void check_final_backlog() {
    const Subject& subject = metric_->name.subject;
    if (line_->scope.at_end || view_.group_spec(subject.group) == nullptr || !subject.topic.empty() ||
        !view_.scenario().duration || view_.now() == traffic_end_)
      return;
    const std::int64_t backlog =
        view_.timeline().backlogs.at(static_cast<std::size_t>(view_.group(subject.group).value()));
    const std::int64_t per_second =
        view_.history().group(subject.group)->delivered / std::max<std::int64_t>(1, (traffic_end_ - kStart) / 1s);
    if (backlog <= per_second + 1) return;
    const std::string test = fmt::format("lag({}) <= {}", subject.group, per_second + 1);
    propose(test + " at " + time_literal(traffic_end_), {"warning.only.after-backlog", {{"count", backlog}}},
            is_lag(*metric_->name.name) ? HarmOwner::own_metric : HarmOwner::other_metric,
            known_outcome(Value::integer(backlog)));
  }

  // An average rate can hide an outage, so this looks for a second without any record. A count promises no rate.
  void check_average() {
    if (allows_outage_) return;
    const RunInterval range = TimeScopes{view_}.interval_of(*line_);
    const auto check = [&](const GapMeter& gaps) {
      for (const GapMeter::Window& gap : gaps.windows(view_.now())) {
        const Instant from = kStart + (std::max(gap.begin, range.from) - kStart + 100ms) / 100ms * Duration{100ms};
        if (from + 1s > std::min({gap.end, range.to, traffic_end_})) continue;
        try_own_form(parts_.left + parts_.bound + " from " + time_literal(from) + " to " + time_literal(from + 1s),
                     {"warning.only.average"});
        return;
      }
    };
    if (const GroupHistory* group = view_.history().group(metric_->name.subject.group)) check(group->gap);
    for (const std::string& producer : subjects('R')) check(history_of(producer).gap);
  }

  void check_range() {
    const bool has_start = is_range(line_->scope.kind);
    const std::string test = parts_.left + parts_.bound,
                      onwards = has_start ? test + " after " + line_->scope.id : test;
    if (has_start && is_one_of(" lost lost_unacked duplicated reordered failed_in_log "))
      try_own_form(test, {"warning.only.results-in-range"});
    if (line_->scope.kind == ScopeKind::after) return;
    if (is_one_of(" latency end_to_end first_delivery time_to_processed time_from_first_send ")) {
      if (const std::optional<Duration> latency = latency_beyond_range())
        try_own_form(onwards, {"warning.only.finished-in-range", {{"time", *latency}}});
    } else if (has_start &&
               is_one_of(" failed exceptions redelivered processed_again skipped out_of_order out_of_key_order ")) {
      try_own_form(onwards, {"warning.only.until-end"});
    }
  }

  // The latency of a record that had waited longer than the line allows when the range ended. Such a record finishes
  // within its latency minus that limit, so each step narrows the time after the range until its slowest record is one.
  std::optional<Duration> latency_beyond_range() const {
    const Value& limit = line_->test.right.value;
    Subject slowest = metric_->name.subject;
    if (limit.kind != Value::Kind::duration || slowest.number) return std::nullopt;
    slowest.word = "max";
    const Instant end = TimeScopes{view_}.interval_of(*line_).to;
    constexpr int kMaxSteps = 64;
    Duration window = view_.now() - end;
    for (int step = 0; step < kMaxSteps && window > Duration{}; ++step) {
      const Duration latency{metric_->name.name->within({view_, slowest, &verdict_}, end, end + window).number};
      if (latency - Duration{limit.number} >= window) return latency;
      window = latency - Duration{limit.number};
    }
    return std::nullopt;
  }

  // A latency starts at send(). Its bound must also hold from the time at which the records were due.
  void check_overdue_sends() {
    const std::string_view metric = metric_->name.name->name;
    const Subject& subject = metric_->name.subject;
    if (!counts_from_send(metric) || subject.number) return;
    const std::vector<std::string> producers = first_producers(view_, metric, subject, subjects('R'));
    const auto late_sends = [&](const std::string& name) { return history_of(name).late.longest(); };
    const auto latest = std::ranges::max_element(
        producers, [&](const auto& a, const auto& b) { return late_sends(a) < late_sends(b); });
    if (latest == producers.end() || late_sends(*latest) < 1s) return;
    std::optional<Span> range;
    if (is_range(line_->scope.kind) || line_->scope.kind == ScopeKind::before) {
      const RunInterval interval = TimeScopes{view_}.interval_of(*line_);
      range = Span{interval.from, interval.to};
    }
    const Value wait = latency_from_due(view_, result_, metric, subject, producers, range);
    if (wait.is_none() || holds_for(*line_, wait)) return;
    try_form("overdue(" + without_instance(*latest) + ") < 1s",
             {"warning.only.from-send", {{"time", Duration{wait.number}}}}, HarmOwner::own_name);
  }

  const ProducerHistory& history_of(const std::string& producer) const {
    return *view_.history().producer(view_.find(producer)->index);
  }

  // The peaks of a whole group's lag and backlog come from the summary's figures.
  void check_lag() {
    const std::string& group = metric_->name.subject.group;
    if (line_->scope.at_end || !is_lag(*metric_->name.name) || view_.group_spec(group) == nullptr ||
        view_.now() == traffic_end_)
      return;
    if (line_->test.op == Operator::equal) return check_final_backlog();
    const LagFigures* lag = find_figures(result_.lag, group);
    INVARIANT(lag != nullptr, "each group of the scenario has its lag figures");
    const Message after_traffic{"warning.only.after-traffic", {{"time", time_literal(traffic_end_)}}};
    const std::string peak = "max(" + parts_.left + ")" + parts_.bound;
    if (!needs_recorded_peak(*line_)) {
      const Value highest = Value::integer(is_one_of(" committed_lag ") ? lag->peak_committed_lag : lag->peak_lag);
      if (!holds_for(*line_, highest)) propose(peak, after_traffic, HarmOwner::own_metric, known_outcome(highest));
    } else if (!is_shown_) {
      try_own_form(peak, after_traffic);
    } else if (!holds_for(*line_, estimated_peak(*lag))) {  // a line of `show` has no recorded peak
      propose(peak, after_traffic, HarmOwner::own_metric);
    }
  }

  Value estimated_peak(const LagFigures& lag) const {
    if (!is_one_of(" committed_time_lag ")) return Value::integer(std::max(lag.peak_committed_lag, lag.peak_lag));
    return Value::duration(view_.history().group(metric_->name.subject.group)->time_to_processed.histogram().max());
  }

  void check_records_exist() {
    if (is_one_of(" lost ") && arguments().empty())
      for (const SenderSpec& sender : view_.scenario().senders)
        try_form("lost(" + sender.name + ")" + parts_.bound, {"warning.only.topics"});
    const std::vector<Checked>& failures = checked_[harm_of("failed")];
    const bool shows_failures =
        is_shown_ && std::ranges::any_of(failures, [](const Checked& line) { return line.shows_harm || line.fails; });
    if (is_one_of(" lost duplicated reordered ") && view_.scenario().senders.empty() && !shows_failures)
      try_form("acked(" + arguments() + ") > 0", {"warning.only.nothing-acknowledged"});
    if (is_one_of(" skipped never_processed redelivered processed_again out_of_order out_of_key_order "))
      try_form("delivered(" + metric_->name.subject.group + ") > 0", {"warning.only.nothing-delivered"});
  }

  // A total at the end covers `always` and `never` too, and needs no recorded past.
  std::string negation() const { return line_->scope.kind == ScopeKind::never ? "not " : ""; }

  // A record that the application skips after a failure is never processed either.
  void check_given_up() {
    if (is_shown_ || !is_one_of(" never_processed ") || metric_->name.subject.by_partition) return;
    try_form(negation() + figure_call(Figure::missing_given_up, metric_->name.subject.group) + parts_.bound,
             {"warning.only.no-failures"}, HarmOwner::own_name);
  }

  void check_related_metrics() {
    for (const RelatedMetric& row : related_metrics(metric_->name.name->name)) {
      const std::size_t open = row.meant.find('(') + 1;
      const std::string rest = (row.meant.ends_with("S)") ? ", " + metric_->name.subject.word : "") + ")" +
                               (row.bound.empty() ? parts_.bound : std::string{row.bound});
      const std::string start = (row.bound.empty() ? negation() : "") + row.meant.substr(0, open);
      // In a cold start, each group misses the first records, and the summary explains that.
      if (row.meant.starts_with("before_start") && !view_.scenario().starts_warm) continue;
      for (const std::string& subject : subjects(row.meant[open]))
        try_form(std::string{start}.append(subject).append(rest), {row.difference});
    }
  }

  // The order across partitions is measured only on request, so this warning has no value.
  void check_keyless_order() {
    if (!is_one_of(" reordered out_of_order ") || !metric_->name.name->signature.ends_with('?') ||
        metric_->name.subject.partition >= 0)
      return;
    for (const auto& other : passed_)
      if (first_metric(other->test.left)->name.name->signature.ends_with("producer")) return;
    for (const std::string& name : subjects('G')) {
      const GroupHistory& group = *view_.history().group(name);
      std::size_t read = 0;
      for (const auto& [tp, partition] : group.partitions) read += partition.delivered > 0 ? 1 : 0;
      if (!group.has_keys && group.processed > 0 && read > 1)
        propose("out_of_order(" + name + ", producer)" + parts_.bound + parts_.scope,
                {"warning.only.each-partition", {{"group", name}, {"count", read}}}, HarmOwner::other_metric);
    }
  }

  // Records that still wait when the traffic ends would fail later, unless the simulator repaired the fault.
  void check_waiting_records() {
    if (!repaired_ || !is_one_of(" failed exceptions ") || !metric_->name.subject.group.empty()) return;
    for (const std::string& producer : subjects('R'))
      for (const auto& [tp, outages] : history_of(producer).gap_by_partition)
        for (const GapMeter::Window& outage : outages.windows(view_.now()))
          if (outage.begin + 1s < traffic_end_ && outage.end > traffic_end_)
            try_form("partition_gap(" + producer + ") < 1s", {"warning.only.still-waiting"});
  }

  // --- The trial of a form. ---

  static Outcome known_outcome(const Value& count) { return {"", false, to_text(count), {}, count, Dimension::count}; }

  void try_own_form(const std::string& form, const Message& difference) {
    try_form(form, difference, HarmOwner::own_metric);
  }

  void try_form(const std::string& form, const Message& difference, HarmOwner owner = HarmOwner::other_metric) {
    const auto line = found_ ? nullptr : compiled(form, {});
    if (!line) return;
    const Outcome outcome = evaluate_line(*line, view_, &verdict_);
    const bool is_other_metric = first_metric(line->test.left)->name.name != metric_->name.name;
    // The summary calls no wait under a second a problem.
    const bool is_slight = outcome.measured.kind == Value::Kind::duration && Duration{outcome.measured.number} < 1s;
    if (!outcome.holds && !(is_other_metric && (is_slight || outcome.measured.is_none())))
      propose(form, difference, owner, outcome);
  }

  void propose(const std::string& form, Message difference, HarmOwner owner, const Outcome& outcome = {}) {
    const bool fails = owner != HarmOwner::other_metric && !is_shown_;
    const auto line = found_ ? nullptr : compiled(form, {});
    if (!line) return;
    const Term& metric = *first_metric(line->test.left);
    const std::string client = client_of(metric);
    for (const Checked& other : checked_[harm_of(metric.name.name->name)]) {
      if (other.is_shown && !is_shown_) continue;
      if (other.is_of_range && line_->scope.kind != ScopeKind::plain) continue;  // each range must see its own harm
      if (!client.empty() && !other.client.empty() && client != other.client) continue;
      if (other.fails && !fails) return;
      if (other.fails && !other.shows_harm) continue;  // one failure must not make another line pass
      const bool is_comparable = other.value.kind == line->test.right.value.kind && other.value.number > 0;
      if (other.shows_harm || (is_comparable && is_upper_bound(*line) && !holds_for(*line, other.value))) return;
    }
    difference.set({"metric", metric_->name.name->name});
    const MessageArgument value{"value", outcome.value};
    if (is_shown_) {
      const ConditionParts meant = parts_of_condition(form);
      found_ = HiddenHarm{{line_->place,
                           {"warning.shown", {{"text", parts_.left + parts_.scope}, {"difference", difference}}},
                           {"warning.advice.shown", {{"form", meant.left + meant.scope}, value}}}};
      return;
    }
    Message advice{"warning.advice.form", {{"form", form}, value}};
    if (fails)
      advice = line_->scope.kind == ScopeKind::plain && owner == HarmOwner::own_metric
                   ? Message{"warning.advice.form-or-end", {{"form", form}, value, {"text", line_->text}}}
                   : Message{"warning.advice.form-or-accept", {{"form", form}, value}};
    const Message problem =
        fails ? difference : Message{"warning.expectation", {{"text", line_->text}, {"difference", difference}}};
    found_ =
        HiddenHarm{{line_->place, problem, advice, form}, fails ? std::optional{outcome} : std::nullopt, line_->text};
  }

  // Whether the line's comparison accepts this value as its left side.
  bool holds_for(CompiledLine line, const Value& value) const {
    line.test.left = {};
    line.test.left.value = value;
    line.test.negated = line.test.negated != (line.scope.kind == ScopeKind::never);
    line.scope = {};
    return evaluate_line(line, view_, &verdict_).holds;
  }

  std::shared_ptr<const CompiledLine> compiled(const std::string& text, const Place& place) const {
    std::vector<Diagnostic> unused;
    return compile_condition(text, place, view_.scenario(), unused, false).line();
  }

  // --- The current line. ---

  bool is_one_of(std::string_view metrics) const { return has_word(metrics, metric_->name.name->name); }

  std::string arguments() const {
    const std::size_t open = metric_->key.find('(') + 1;
    return metric_->key.substr(open, metric_->key.size() - open - 1);
  }

  // What a letter of RelatedMetric::meant stands for.
  std::vector<std::string> subjects(char letter) const {
    const Subject& subject = metric_->name.subject;
    if (letter == 'A') return {arguments()};
    const GroupSpec* own = view_.group_spec(subject.group);
    if (letter == 'G' && own != nullptr) return {own->name};
    std::vector<std::string> producers, topics, groups;
    for (const ProducerSpec& producer : view_.scenario().producers)
      for (const std::string& topic : producer.topics)
        if ((subject.topic.empty() || subject.topic == topic) &&
            (own != nullptr ? std::ranges::contains(own->topics, topic)
                            : std::ranges::contains(subject.producers, producer.name) || subject.producers.empty())) {
          producers.push_back(producer.name);
          topics.push_back(topic);
        }
    for (const GroupSpec& group : view_.scenario().consumers)
      if (std::ranges::find_first_of(topics, group.topics) != topics.end()) groups.push_back(group.name);
    return letter == 'G' ? groups : producers;
  }

  const View& view_;
  const Verdict& verdict_;
  const Result& result_;
  Instant traffic_end_;
  bool repaired_ = false;       // the settle phase has ended a fault
  bool allows_outage_ = false;  // see allows_outage()
  std::vector<std::shared_ptr<const CompiledLine>> passed_;
  std::map<std::string_view, std::vector<Checked>> checked_;  // by harm_of()
  std::vector<const CompiledLine*> shown_;                    // those of `passed_` that stand for lines of `show`

  const CompiledLine* line_ = nullptr;
  bool is_shown_ = false;
  const Term* metric_ = nullptr;
  ConditionParts parts_;
  std::optional<HiddenHarm> found_;
};

}  // namespace

std::vector<HiddenHarm> hidden_harms(const View& view, const Verdict& verdict, const Result& result) {
  return HarmFinder{view, verdict, result}.find();
}

}  // namespace kafkasim::sim
