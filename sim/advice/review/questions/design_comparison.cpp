#include "sim/advice/review/questions/design_comparison.hpp"

#include <algorithm>
#include <functional>

#include "sim/common/util/strings.hpp"
#include "sim/scenario/change/key_values.hpp"
#include "sim/scenario/reader/short_keys.hpp"

namespace kafkasim::sim {
namespace {

class SettingsComparison {
 public:
  SettingsComparison(const Design& before, const Design& after) : before_{before}, after_{after} {}

  std::vector<ChangedSetting> run() {
    compare(&before_.tree, &after_.tree, "");
    return std::move(changed_);
  }

 private:
  // Either node can be null.
  void compare(const Node* before, const Node* after, const std::string& path) {
    if (has_word("name seed plots labels step", path)) return;  // these keys change no run of a review
    if (before != nullptr && after != nullptr && has_same_values(*before, *after)) return;
    if (has_keys_to_compare(before, path) && has_keys_to_compare(after, path)) {
      for (const std::string& key : keys_of_both(before, after))
        compare(child_of(before, key), child_of(after, key), path.empty() ? key : path + "." + key);
      return;
    }
    ChangedSetting setting{.key = shortest_key(after == nullptr ? before_.tree : after_.tree, path),
                           .before = value_text(before, path, before_),
                           .after = value_text(after, path, after_)};
    if (setting.before != setting.after) changed_.push_back(std::move(setting));
  }

  // A new topic or client is one change. The keys of a new `config` or `cluster` had values before.
  static bool has_keys_to_compare(const Node* node, const std::string& path) {
    if (node != nullptr) return node->is_map();
    return path.ends_with("config") || has_word("cluster topics producers consumers pipelines review", path);
  }

  static const Node* child_of(const Node* map, const std::string& key) {
    return map == nullptr ? nullptr : map->find(key);
  }

  static std::vector<std::string> keys_of_both(const Node* before, const Node* after) {
    std::vector<std::string> keys;
    for (const Node* map : {after, before})
      if (map != nullptr)
        for (const Field& field : map->fields)
          if (!std::ranges::contains(keys, field.key)) keys.push_back(field.key);
    return keys;
  }

  static std::optional<std::string> value_text(const Node* node, const std::string& path, const Design& design) {
    if (node == nullptr) return current_value(KeyPath::parse(path), *design.scenario);
    if (node->kind == Node::Kind::nothing) return "null";
    return node->is_text() ? node->text : yaml_text(*node, YamlStyle::one_line);
  }

  const Design &before_, &after_;
  std::vector<ChangedSetting> changed_;
};

using AmountOfRun = std::function<std::int64_t(const ReviewedRun&)>;

// Whether each run of `higher` exceeds each run of `lower`, by more than a tenth and by at least `margin`. A smaller
// difference is within the accuracy of a scale model.
bool is_clearly_above(const ReviewRow& higher, const ReviewRow& lower, const AmountOfRun& amount, std::int64_t margin) {
  const std::int64_t least = amount(std::ranges::min(higher.runs, {}, amount));
  const std::int64_t most = amount(std::ranges::max(lower.runs, {}, amount));
  return least - most >= std::max(margin, most / 10 + 1);
}

class RowComparison {
 public:
  RowComparison(const DesignReview& before, const DesignReview& after, ComparedRow& row)
      : before_{before}, after_{after}, row_{row} {}

  void run() {
    const bool was_tested = is_tested(before_, row_.before), is_tested_now = is_tested(after_, row_.after);
    if (!was_tested || !is_tested_now) {
      if (was_tested || is_tested_now) row_.differences.emplace_back();
      return;
    }
    for (const HarmKind kind : {HarmKind::missing, HarmKind::duplicates, HarmKind::order, HarmKind::repeated_work})
      compare_harm(kind);
    compare_times();
    compare_alerts();
    for (const ReviewGoal& goal : after_.design.goals)
      if (goal.kind >= ReviewGoal::Kind::conditions)
        add(verdict_change(goal.name), {.subject = RowDifference::Subject::goal, .goal = goal.name});
    // A goal that only one design has explains no change of the verdict.
    if (row_.differences.empty() && old_row().verdict() != new_row().verdict()) row_.differences.emplace_back();
  }

 private:
  using Direction = RowDifference::Direction;

  static bool is_tested(const DesignReview& review, std::optional<std::size_t> row) {
    return row && review.rows[*row].worst_run() != nullptr && review.rows[*row].verdict() != RowVerdict::not_tested;
  }

  const ReviewRow& old_row() const { return before_.rows[row_.before.value()]; }
  const ReviewRow& new_row() const { return after_.rows[row_.after.value()]; }

  void add(std::optional<Direction> direction, RowDifference difference) {
    if (!direction) return;
    difference.direction = *direction;
    row_.differences.push_back(std::move(difference));
  }

  std::optional<Direction> verdict_change(const std::string& name) const {
    const auto goal_in = [&](const DesignReview& review) {
      return std::ranges::find(review.design.goals, name, &ReviewGoal::name);
    };
    const auto old_goal = goal_in(before_), new_goal = goal_in(after_);
    if (old_goal == before_.design.goals.end() || new_goal == after_.design.goals.end()) return std::nullopt;
    if (old_goal->conditions_text() != new_goal->conditions_text()) return std::nullopt;
    const bool fails_now = fails_goal_named(after_, row_.after.value(), name);
    if (fails_now == fails_goal_named(before_, row_.before.value(), name)) return std::nullopt;
    return fails_now ? Direction::worse : Direction::better;
  }

  std::optional<Direction> amount_change(const AmountOfRun& amount, std::int64_t margin) const {
    if (is_clearly_above(new_row(), old_row(), amount, margin)) return Direction::worse;
    if (is_clearly_above(old_row(), new_row(), amount, margin)) return Direction::better;
    return std::nullopt;
  }

  void compare_harm(HarmKind kind) {
    const AmountOfRun amount = [kind](const ReviewedRun& run) {
      const ReviewedHarm* harm = worst_harm(run.harms, kind);
      return harm == nullptr ? 0 : harm->value.amount;
    };
    std::optional<Direction> direction = amount_change(amount, 1);
    for (const ReviewGoal& goal : after_.design.goals)
      if (!direction && goal.is_default_about_records() && goal.harm() == kind) direction = verdict_change(goal.name);
    add(direction, {.subject = RowDifference::Subject::harm, .harm = kind});
  }

  std::optional<Direction> time_change(Figure figure, Duration margin) const {
    const AmountOfRun amount = [figure](const ReviewedRun& run) {
      const FigureValue* value = highest_value(run.outcome.figures, figure);
      return value == nullptr ? 0 : value->amount;
    };
    return amount_change(amount, margin.count());
  }

  // The outage and the pause are parts of the recovery, so they count only if they do not change with it.
  void compare_times() {
    constexpr auto kSubject = RowDifference::Subject::figure;
    if (row_.after == kRowWithoutFault) {
      constexpr Figure kLatency = Figure::p99_time_to_processed;
      add(time_change(kLatency, 5ms), {.subject = kSubject, .figure = kLatency});
    }
    const bool has_default_goal =
        std::ranges::contains(after_.design.goals, ReviewGoal::Kind::recovery, &ReviewGoal::kind);
    std::optional<Direction> recovery = has_default_goal ? verdict_change("recovery") : std::nullopt;
    if (!recovery) recovery = time_change(Figure::recovery, 1s);
    add(recovery, {.subject = kSubject, .figure = Figure::recovery});
    for (const Figure part : {Figure::outage, Figure::pause})
      if (const std::optional<Direction> direction = time_change(part, 1s); direction != recovery)
        add(direction, {.subject = kSubject, .figure = part});
  }

  void compare_alerts() {
    const auto lacks_alert = [](const ReviewRow& row) {
      return std::ranges::any_of(row.runs, &ReviewedRun::lacks_alert);
    };
    const auto raises_alert = [&](const ReviewRow& row) {
      return !lacks_alert(row) && std::ranges::any_of(row.runs, &ReviewedRun::first_alert);
    };
    if (raises_alert(old_row()) && lacks_alert(new_row()))
      add(Direction::worse, {.subject = RowDifference::Subject::alert});
    if (lacks_alert(old_row()) && raises_alert(new_row()))
      add(Direction::better, {.subject = RowDifference::Subject::alert});
  }

  const DesignReview &before_, &after_;
  ComparedRow& row_;
};

std::optional<std::size_t> row_named(const DesignReview& review, const std::string& name) {
  const auto fault = std::ranges::find(review.design.faults, name, &ReviewFault::name);
  if (fault == review.design.faults.end()) return std::nullopt;
  return static_cast<std::size_t>(fault - review.design.faults.begin());
}

RowVerdict verdict_of_row(const DesignReview& review, std::optional<std::size_t> row) {
  return row ? review.rows[*row].verdict() : RowVerdict::not_applicable;
}

}  // namespace

DesignComparison compare_designs(const DesignReview& before, const DesignReview& after) {
  DesignComparison comparison{.settings = SettingsComparison{before.design, after.design}.run(), .rows = {}};
  std::vector<std::string> names;
  for (const DesignReview* review : {&after, &before})
    for (const ReviewFault& fault : review->design.faults)
      if (!std::ranges::contains(names, fault.name)) names.push_back(fault.name);
  for (const std::string& name : names) {
    ComparedRow row{.before = row_named(before, name), .after = row_named(after, name)};
    const RowVerdict old_verdict = verdict_of_row(before, row.before), new_verdict = verdict_of_row(after, row.after);
    if (old_verdict == RowVerdict::pending || new_verdict == RowVerdict::pending) {
      ++comparison.unfinished_rows;
      continue;
    }
    if (old_verdict == RowVerdict::not_applicable && new_verdict == RowVerdict::not_applicable) continue;
    RowComparison{before, after, row}.run();
    comparison.rows.push_back(std::move(row));
  }
  return comparison;
}

bool fails_goal_named(const DesignReview& review, std::size_t row, const std::string& goal) {
  return std::ranges::any_of(review.rows[row].runs, [&](const ReviewedRun& run) {
    return std::ranges::any_of(run.outcome.failures, [&](const FailedCondition& failure) {
      return review.design.goals[failure.goal].name == goal;
    });
  });
}

}  // namespace kafkasim::sim
