#include "sim/advice/review/questions/review_boundary.hpp"

#include <algorithm>
#include <ranges>
#include <set>
#include <span>
#include <utility>

#include <fmt/format.h>

#include "core/base/stable_order.hpp"
#include "sim/advice/review/scale/scale_choice.hpp"
#include "sim/common/util/edge_search.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/scenario/reader/load_factor.hpp"
#include "sim/scenario/reader/short_keys.hpp"
#include "sim/scenario/reader/tree_changes.hpp"

namespace kafkasim::sim {
namespace {

// The rows that another value most likely fails: the failed ones, and then those with the longest judged recovery.
std::vector<std::string> most_critical_faults(const DesignReview& reviewed) {
  constexpr std::size_t kMostFaults = 2;
  const auto urgency = [&](std::size_t fault) {
    std::int64_t longest = 0;
    for (const ReviewedRun& run : reviewed.rows[fault].runs)
      if (const FigureValue* recovery = highest_value(run.outcome.figures, Figure::step_recovery))
        longest = std::max(longest, recovery->amount);
    const bool fails = reviewed.rows[fault].verdict() == RowVerdict::failed;
    return std::pair{fails, reviewed.design.faults[fault].is_double ? 0 : longest};
  };
  std::vector<std::size_t> faults;
  for (std::size_t fault = kRowWithoutFault + 1; fault < reviewed.rows.size(); ++fault)
    if (!reviewed.rows[fault].runs.empty()) faults.push_back(fault);
  stable_order(faults, [&](std::size_t a, std::size_t b) { return urgency(a) > urgency(b); });
  std::vector<std::string> names;
  for (const std::size_t fault : faults | std::views::take(kMostFaults))
    names.push_back(reviewed.design.faults[fault].name);
  return names;
}

class BoundarySearch {
 public:
  BoundarySearch(const Review& original, const ReviewChoice& choice, const JudgeHost& host, ReviewBoundary& found)
      : original_{original},
        design_{original.designs.front().design},
        choice_{choice},
        host_{host},
        found_{found},
        question_{found.question} {}

  void run(const ReviewListener& listener) {
    const std::size_t end = question_.values.size();
    for (const std::size_t position : {question_.first_wanted, end - 1}) review_with(position);  // it can throw
    const std::size_t first = first_position();
    if (listener.scales_are_known) listener.scales_are_known(tried(first).review);
    review_wholly(first);
    if (listener.rows_are_known) listener.rows_are_known(tried(first).review);
    search(question_.first_wanted, end);
    bool has_gone_down = false;
    do {
      if (!has_gone_down && fails(question_.first_wanted)) {
        has_gone_down = true;
        search(0, question_.first_wanted + 1);
      }
    } while (probe_further() || review_an_end());
  }

 private:
  // The first whole review is that of the design as it is written, if its value is in the range.
  std::size_t first_position() const {
    Diagnostics ignored;
    const std::string own =
        is_load_factor(question_.path)
            ? "1"
            : value_at_path(ignored, design_.tree, full_path(design_.tree, question_.path.text()), {}).text;
    const auto position = static_cast<std::size_t>(std::ranges::find(question_.values, own) - question_.values.begin());
    const bool is_wanted = position >= question_.first_wanted && position < question_.values.size();
    return is_wanted ? position : (question_.first_wanted + question_.values.size()) / 2;
  }

  Review review_with(std::size_t position) const {
    const Change change{question_.path, question_.values[position]};
    Overrides overrides = original_.source.overrides;
    const std::string path = full_path(design_.tree, question_.path.text());
    std::erase_if(overrides.changes,
                  [&](const Change& earlier) { return full_path(design_.tree, earlier.path().text()) == path; });
    overrides.add(change);
    auto review = prepare_changed_review(original_, design_.scenario->variant, std::move(overrides));
    if (!review) throw OutputError{fmt::format("--boundary {}: {}", change.redacted_text(), review.error())};
    return *std::move(review);
  }

  TriedValue& tried(std::size_t position) {
    if (const auto known = found_.tried.find(position); known != found_.tried.end()) return known->second;
    Review review = review_with(position);
    DesignReview& reviewed = review.designs.front();
    reviewed.scale = choose_scale(review.source, reviewed.design, choice_.scale, host_);
    return found_.tried.emplace(position, TriedValue{std::move(review)}).first->second;
  }

  // Probes the value. A row that has run is not repeated.
  bool fails(std::size_t position) {
    TriedValue& value = tried(position);
    run_rows(value.review, choice_.seeds, std::string{kNoFault}, host_);
    for (const std::string& fault : std::views::reverse(found_.probed_faults))
      if (!value.fails()) run_rows(value.review, choice_.seeds, fault, host_);
    value.is_probed = true;
    return value.fails();
  }

  void review_wholly(std::size_t position) {
    TriedValue& value = tried(position);
    const bool had_failed = value.fails();
    run_rows(value.review, choice_.seeds, "", host_);
    value.is_whole = value.is_probed = true;
    const bool has_new_failure = value.fails() && !had_failed;
    if (!has_new_failure && !found_.probed_faults.empty()) return;
    // A probe begins with the last of its rows.
    const std::vector<std::string> critical = most_critical_faults(value.review.designs.front());
    for (const std::string& fault : std::views::reverse(critical))
      if (!std::ranges::contains(found_.probed_faults, fault)) found_.probed_faults.push_back(fault);
    for (const std::size_t other : found_.tried | std::views::keys) fails(other);
  }

  void search(std::size_t first, std::size_t end) {
    search_edges(std::span{question_.numbers}.subspan(first, end - first),
                 [&](std::size_t offset) { return fails(first + offset); });
  }

  // Probes one value between two ranges, or one of the first values of a range that holds. Returns false if there is no
  // such value left.
  bool probe_further() {
    constexpr std::size_t kNextValues = 3;
    const std::vector<BoundaryRange> ranges = found_.ranges();
    for (std::size_t i = 1; i < ranges.size(); ++i) {
      const BoundaryRange &lower = ranges[i - 1], &higher = ranges[i];
      std::vector<std::size_t> wanted{(lower.last + higher.first) / 2};
      if (question_.counts_things && !higher.fails)
        for (std::size_t step = 1; step <= kNextValues; ++step)
          wanted.push_back(std::min(higher.first + step, higher.last));
      for (const std::size_t position : wanted)
        if (!found_.tried.contains(position)) {
          fails(position);
          return true;
        }
    }
    return false;
  }

  // Returns false if all values that need a whole review have one. The failing ones come last, because a review of a
  // value that seems to hold can still move them.
  bool review_an_end() {
    const std::vector<BoundaryRange> ranges = found_.ranges();
    std::vector<std::size_t> wanted;
    for (const BoundaryRange& range : ranges)
      if (!range.fails) wanted.insert(wanted.end(), {range.first, range.last});
    for (const BoundaryRange& range : ranges)
      if (range.fails) wanted.push_back(found_.shown_failure(range));
    const auto open = std::ranges::find_if(wanted, [&](std::size_t at) { return !found_.tried.at(at).is_whole; });
    if (open == wanted.end()) return false;
    review_wholly(*open);
    return true;
  }

  const Review& original_;
  const Design& design_;
  const ReviewChoice& choice_;
  const JudgeHost& host_;
  ReviewBoundary& found_;
  const BoundaryQuestion& question_;
};

}  // namespace

std::vector<BoundaryRange> ReviewBoundary::ranges() const {
  std::vector<BoundaryRange> found;
  for (const auto& [position, value] : tried) {
    if (found.empty() || found.back().fails != value.fails()) found.push_back({position, position, value.fails()});
    found.back().last = position;
  }
  return found;
}

std::size_t ReviewBoundary::shown_failure(const BoundaryRange& failing) const {
  const bool follows_holding_range = failing.first != tried.begin()->first;
  const bool is_only_range = !follows_holding_range && failing.last == tried.rbegin()->first;
  return follows_holding_range || (is_only_range && is_load_factor(question.path)) ? failing.first : failing.last;
}

std::optional<std::size_t> ReviewBoundary::answer() const {
  const std::vector<BoundaryRange> spans = ranges();
  if (spans.empty() || (spans.size() == 1 && spans.front().fails)) return std::nullopt;
  if (spans.front().fails) return spans[1].first;
  return spans.size() > 1 || is_load_factor(question.path) ? spans.front().last : spans.front().first;
}

Review ReviewBoundary::as_review() const {
  std::set<std::size_t> shown;
  for (const BoundaryRange& range : ranges())
    shown.insert_range(range.fails ? std::vector{shown_failure(range)} : std::vector{range.first, range.last});
  Review review{tried.begin()->second.review.source};
  for (const std::size_t position : shown) {
    if (position == answer()) review.deciding_design = review.designs.size();
    DesignReview& column = review.designs.emplace_back(tried.at(position).review.designs.front());
    column.heading = Change{question.path, question.values[position]}.text();
  }
  return review;
}

ReviewBoundary find_boundary(const Review& original, BoundaryQuestion question, const ReviewChoice& choice,
                             const JudgeHost& host, const ReviewListener& listener) {
  INVARIANT(original.designs.size() == 1, "a search has one design");
  ReviewBoundary found{std::move(question)};
  check_own_faults(original);
  try {
    BoundarySearch{original, choice, host, found}.run(listener);
  } catch (const RunStopped& stopped) {
    found.stop = stopped;
    std::erase_if(found.tried, [](const auto& entry) { return !entry.second.is_probed && !entry.second.fails(); });
  }
  return found;
}

}  // namespace kafkasim::sim
