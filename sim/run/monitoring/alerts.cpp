#include "sim/run/monitoring/alerts.hpp"

#include <algorithm>
#include <optional>

#include "sim/common/text/number_format.hpp"
#include "sim/run/expect/recorder.hpp"
#include "sim/run/kernel/event_kind.hpp"
#include "sim/run/kernel/wide.hpp"
#include "sim/run/monitoring/scrape.hpp"
#include "sim/run/timeline/timeline_runner.hpp"
#include "sim/run/world/alert_state.hpp"
#include "sim/run/world/world.hpp"
#include "sim/scenario/model/monitoring_spec.hpp"
#include "sim/scenario/model/security_verbs.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kNoMessageRange = 10min, kLagGrowthRange = 5min, kCertificateWarning = 30 * 24h;

/// The result of a query: a value for each subject, such as "broker 2".
using QueryResult = std::map<std::string, std::int64_t>;

/// Selects the series of one scrape that meet the conditions of the standard rules.
class StandardRules {
 public:
  explicit StandardRules(const View& view) : view_{view}, samples_{scrape(view)} {}

  QueryResult matches(const AlertSpec& rule, AlertState& state) const {
    const std::int64_t limit = rule.threshold;
    switch (rule.kind) {
      case AlertKind::under_replicated:
        return above(query(Family::under_replicated, By::series), limit);
      case AlertKind::under_min_isr:
        return above(query(Family::under_min_isr, By::series), limit);
      case AlertKind::offline_partitions:
        return above(query(Family::offline_partitions, By::cluster), limit);
      case AlertKind::offline_directories:
        return above(query(Family::offline_directories, By::series), limit);
      case AlertKind::controller_state:  // a sum of no series is no series, so it does not match
        return where(query(Family::active_controller, By::cluster), [](const auto& sum) { return sum.second != 1; });
      case AlertKind::disk_space:
        return nearly_full(limit);
      case AlertKind::partition_lag:
        return above(query(Family::group_lag, By::series), limit);
      case AlertKind::no_message:
        return unchanged(query(Family::current_offset, By::series), state);
      case AlertKind::scrape_problem:
        return where(query(Family::up, By::series), [](const auto& up) { return up.second == 0; });
      case AlertKind::certificate:
        return expiring(state);
      case AlertKind::topic_replicas:
        return where(query(Family::in_sync_replicas, By::topic), [&](const auto& isr) { return isr.second < limit; });
      case AlertKind::group_lag:
        return above(query(Family::group_lag, By::group), limit);
      case AlertKind::lag_increasing:
        return grown(query(Family::group_lag, By::group), state);
      case AlertKind::custom:
        break;
    }
    return {};
  }

 private:
  /// `cluster` and `group` add the values. `topic` takes their minimum.
  enum class By : std::uint8_t { series, cluster, group, topic };

  std::string subject_of(const ScrapedSample& sample, By by) const {
    const Catalogue& names = view_.names();
    if (by == By::cluster) return "";
    if (by == By::topic) return "topic " + names.topics[sample.partition.topic.value()];
    if (sample.host != nullptr)
      return sample.host->name + (sample.directory < 0 ? "" : ", directory " + std::to_string(sample.directory + 1));
    std::string text = sample.group.known() ? "group " + printable_line(names.group(sample.group)) : "";
    if (by == By::series && sample.partition.topic.known())
      text += (text.empty() ? "" : ", ") + names.name(sample.partition);
    return text;
  }

  QueryResult query(Family family, By by) const {
    QueryResult result;
    for (const ScrapedSample& sample : samples_) {
      if (sample.family != family) continue;
      const auto [at, fresh] = result.try_emplace(subject_of(sample, by), sample.value);
      if (!fresh) at->second = by == By::topic ? std::min(at->second, sample.value) : at->second + sample.value;
    }
    return result;
  }

  template <class Predicate>
  static QueryResult where(QueryResult values, Predicate holds) {
    std::erase_if(values, [&holds](const auto& series) { return !holds(series); });
    return values;
  }

  static QueryResult above(QueryResult values, std::int64_t limit) {
    return where(std::move(values), [limit](const auto& series) { return series.second > limit; });
  }

  QueryResult nearly_full(std::int64_t percent) const {
    const QueryResult capacity = query(Family::volume_capacity, By::series);
    return where(query(Family::volume_available, By::series), [&](const auto& free) {
      return static_cast<Wide>(free.second) * 100 <
             static_cast<Wide>(capacity.at(free.first)) * static_cast<Wide>(percent);
    });
  }

  // A certificate has its expiry date long before the run, so the condition has been true since the warning began.
  QueryResult expiring(AlertState& state) const {
    QueryResult certificates;
    const std::vector<Entry>& timeline = view_.scenario().timeline;
    for (std::size_t i = 0; i < timeline.size(); ++i) {
      const auto* expiry = timeline[i].get_if<verbs::Expire>();
      if (expiry == nullptr || !expiry->certificate) continue;
      const Target& owner = timeline[i].targets.front();
      if (owner.kind == TargetKind::client || owner.kind == TargetKind::clients) continue;
      const EntryState& entry = view_.timeline().entries[i];
      const bool scheduled = entry.applied_at == kNever && timeline[i].when.kind == When::Kind::at;
      if (!scheduled && entry.in_force.empty()) continue;
      const Instant since = (scheduled ? kStart + timeline[i].when.at.low : entry.applied_at) - kCertificateWarning;
      if (since > view_.now()) continue;
      certificates[owner.text] = 1;
      state.active.try_emplace(owner.text, since);
    }
    return certificates;
  }

  // Adds the current value. The first element of the result is the value that the series had `range` ago, or else its
  // first value.
  const AlertState::Changes& remember(AlertState& state, const QueryResult::value_type& series, Duration range) const {
    AlertState::Changes& changes = state.recent[series.first];
    if (changes.empty() || changes.back().second != series.second) changes.emplace_back(view_.now(), series.second);
    while (changes.size() > 1 && changes[1].first + range <= view_.now()) changes.erase(changes.begin());
    return changes;
  }

  QueryResult unchanged(QueryResult values, AlertState& state) const {
    return where(std::move(values), [&](const auto& series) {
      return remember(state, series, kNoMessageRange).back().first + kNoMessageRange <= view_.now();
    });
  }

  QueryResult grown(QueryResult values, AlertState& state) const {
    return where(std::move(values), [&](const auto& series) {
      return series.second > remember(state, series, kLagGrowthRange).front().second;
    });
  }

  const View& view_;
  std::vector<ScrapedSample> samples_;
};

// Records one evaluation. `since` is the time from which the condition has been true, or kNever if it is false.
void advance_periods(std::vector<AlertPeriod>& periods, Instant since, Duration lasts, Instant now) {
  const auto is_open = [&periods] { return !periods.empty() && periods.back().end == kNever; };
  const bool fires = since != kNever && now - since >= lasts;
  if (is_open() && (since == kNever || (periods.back().firing != kNever && !fires))) periods.back().end = now;
  if (since == kNever) return;
  if (!is_open()) periods.push_back({std::max(since, kStart)});
  if (fires) periods.back().firing = std::min(periods.back().firing, now);
}

// Each series has its own timer. The rule as a whole follows the series that has matched longest.
void advance_alert(AlertState& state, const QueryResult& matches, Duration lasts, Instant now) {
  for (const auto& [subject, since] : state.active)
    if (!matches.contains(subject)) advance_periods(state.series_periods[subject], kNever, lasts, now);
  std::erase_if(state.active, [&matches](const auto& series) { return !matches.contains(series.first); });
  Instant oldest = kNever;
  for (const auto& series : matches) {
    const Instant since = state.active.try_emplace(series.first, now).first->second;
    advance_periods(state.series_periods[series.first], since, lasts, now);
    oldest = std::min(oldest, since);
  }
  advance_periods(state.periods, oldest, lasts, now);
}

}  // namespace

std::vector<Condition> alert_conditions(const Scenario& scenario) {
  std::vector<Condition> conditions;
  if (!scenario.monitoring) return conditions;
  std::vector<Diagnostic> unused;
  for (const AlertSpec& rule : scenario.monitoring->alerts)
    conditions.push_back(
        rule.kind == AlertKind::custom ? compile_condition(rule.condition, rule.place, scenario, unused) : Condition{});
  return conditions;
}

void begin_alerts(World& world) {
  const Scenario& scenario = world.scenario();
  if (!scenario.monitoring || scenario.monitoring->alerts.empty()) return;
  Alerts& alerts = world.alerts.emplace();
  alerts.rules.resize(scenario.monitoring->alerts.size());
  alerts.conditions = std::make_shared<const std::vector<Condition>>(alert_conditions(scenario));
  world.scheduler.schedule_look(first_scrape(scenario), 0, event_kind::alerts, 0);
}

void evaluate_alerts(World& world) {
  const MonitoringSpec& spec = *world.scenario().monitoring;
  const View view{world};
  std::optional<StandardRules> standard;
  bool changed = false;
  for (std::size_t i = 0; i < spec.alerts.size(); ++i) {
    const AlertSpec& rule = spec.alerts[i];
    AlertState& state = world.alerts->rules[i];
    QueryResult matches;
    if (rule.kind != AlertKind::custom)
      matches = (standard ? *standard : standard.emplace(view)).matches(rule, state);
    else if ((*world.alerts->conditions)[i].holds(view))
      matches[""] = 1;
    const bool was_firing = state.is_firing();
    advance_alert(state, matches, rule.lasts, world.now());
    changed = changed || state.is_firing() != was_firing;
  }
  world.scheduler.schedule_look(world.now() + spec.every, 0, event_kind::alerts, 0);
  if (!changed) return;
  world.touched = domain::timeline;
  record_changes(world.metric_history, view);
  if ((world.awaited & domain::timeline) != 0) observe_timeline(world);
}

}  // namespace kafkasim::sim
