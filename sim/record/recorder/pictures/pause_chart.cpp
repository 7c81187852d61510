#include "sim/record/recorder/pictures/pause_chart.hpp"

#include <algorithm>
#include <utility>

#include "core/base/stable_order.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMaxSeparateRows = 12, kMaxPauseRows = 100, kMaxDrawnPauses = 1000;

Duration longest_pause_of(const PauseRow& row) {
  Duration longest{};
  for (const PauseRow::Period& pause : row.pauses) longest = std::max(longest, pause.end - pause.begin);
  return longest;
}

// The lengths must agree too, because the row has the labels of its first partition.
bool have_same_history(const PauseRow& a, const PauseRow& b) {
  const auto is_near = [](const PauseRow::Period& pause, const PauseRow::Period& other) {
    const Duration tolerance = std::max<Duration>(20ms, (pause.end - pause.begin) / 50);
    return std::chrono::abs(pause.begin - other.begin) + std::chrono::abs(pause.end - other.end) <= tolerance;
  };
  return a.owners.size() == b.owners.size() &&
         (a.owners.empty() || a.owners.front().member == b.owners.front().member) &&
         std::ranges::equal(a.pauses, b.pauses, is_near);
}

std::vector<PauseRow> merged_rows(std::vector<PauseRow> rows) {
  stable_order(rows, [](const PauseRow& a, const PauseRow& b) { return longest_pause_of(a) > longest_pause_of(b); });
  std::vector<PauseRow> merged;
  for (PauseRow& row : rows) {
    const auto same =
        std::ranges::find_if(merged, [&](const PauseRow& other) { return have_same_history(other, row); });
    if (same == merged.end()) {
      if (merged.size() < kMaxPauseRows) merged.push_back(std::move(row));
      continue;
    }
    ++same->partitions;
    for (std::size_t i = 0; i < row.owners.size(); ++i)
      if (same->owners[i].member != row.owners[i].member) same->owners[i].member = say("picture.pauses.several");
  }
  return merged;
}

// The owners have the same limit, so that the size of a chart is bounded.
void keep_longest_pauses(PauseChart& chart) {
  std::vector<std::int64_t> lengths;
  for (const PauseRow& row : chart.rows)
    for (const PauseRow::Period& pause : row.pauses) lengths.push_back((pause.begin - pause.end).count());
  std::ranges::sort(lengths);
  const Duration shortest{lengths.size() > kMaxDrawnPauses ? -lengths[kMaxDrawnPauses - 1] : 0};
  std::size_t kept = 0;
  for (PauseRow& row : chart.rows) {
    std::erase_if(row.pauses, [&](const PauseRow::Period& pause) {
      return pause.end - pause.begin < shortest || (pause.end - pause.begin == shortest && ++kept > kMaxDrawnPauses);
    });
    chart.drawn += row.partitions * std::ssize(row.pauses);
    if (shortest != Duration{}) row.owners.clear();
  }
}

}  // namespace

PauseChart pause_chart(std::string group, std::vector<PauseRow> rows, Instant start_up_end) {
  PauseChart chart{.group = std::move(group), .partitions = std::ssize(rows)};
  const auto is_of_start_up = [&](const PauseRow::Period& period) { return period.end <= start_up_end; };
  for (PauseRow& row : rows) {
    std::erase_if(row.pauses, is_of_start_up);
    while (row.owners.size() > 1 && row.owners[1].since <= start_up_end) row.owners.erase(row.owners.begin());
    chart.pauses += std::ssize(row.pauses);
    chart.paused_partitions += row.pauses.empty() ? 0 : 1;
    chart.longest = std::max(chart.longest, longest_pause_of(row));
    for (const PauseRow::Period& pause : row.pauses) {
      chart.sum += pause.end - pause.begin;
      chart.first = std::min(chart.first, pause.begin);
      chart.last = std::max(chart.last, pause.end);
    }
  }
  chart.rows = rows.size() > kMaxSeparateRows ? merged_rows(std::move(rows)) : std::move(rows);
  // "billing/2" comes before "billing/10".
  const auto first_owner = [](const PauseRow& row) {
    const std::string member = row.owners.empty() ? "" : row.owners.front().member;
    return std::pair{member.size(), member};
  };
  stable_order(chart.rows, [&](const PauseRow& a, const PauseRow& b) { return first_owner(a) < first_owner(b); });
  keep_longest_pauses(chart);
  return chart;
}

}  // namespace kafkasim::sim
