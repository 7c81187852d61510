#include "tests/chaos/timeline_property.hpp"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <sstream>

#include "sim/present/terminal/summary_text.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::chaos {
namespace {

// The times in a text such as "at 20 s, 1 min 5 s and 2 h", in seconds.
std::vector<double> printed_times(const std::string& text) {
  std::vector<double> times;
  std::istringstream words{text};
  bool continues = false;
  for (std::string word, unit; words >> word;) {
    const bool is_time = word[0] >= '0' && word[0] <= '9' && words >> unit && unit != "more";
    if (is_time && !continues) times.push_back(0);
    continues = is_time && !unit.ends_with(',');
    if (is_time)
      times.back() += std::stod(word) * (unit[0] == 'd'            ? 86'400
                                         : unit[0] == 'h'          ? 3'600
                                         : unit.starts_with("min") ? 60
                                         : unit[0] == 's'          ? 1
                                                                   : 0.001);
  }
  return times;
}

// The last sentence of a row from its count on, if it counts repeats.
std::string printed_repeats(const std::string& row) {
  const std::size_t sentence = row.rfind(". "), more = row.find(" more ", sentence);
  return more == std::string::npos ? "" : row.substr(row.rfind(' ', more - 1) + 1);
}

std::int64_t leading_count(std::string text) {
  std::erase(text, ',');
  return std::strtoll(text.c_str(), nullptr, 10);
}

bool row_has(const std::string& row, const std::string& words) { return row.contains(words); }

bool row_shows_election(const std::string& row, double at) {
  if (!row_has(row, " leads ") && !row_has(row, "get new leaders")) return false;
  // A line covers 20 ms, and its time is rounded. Times in sentences have two units.
  const double time = printed_times(row.substr(0, row.find("   ", row.find_first_not_of(' ')))).at(0);
  if (std::abs(time - at) <= (at < 3'600 ? 0.071 : 1)) return true;
  const std::vector<double> repeats = printed_times(printed_repeats(row));
  const double rounding = std::max(0.071, at / 60);
  return !repeats.empty() && repeats.front() - rounding <= at && at <= repeats.back() + rounding;
}

std::int64_t rebalances_in_row(const std::string& row, const std::string& group) {
  if (row_has(row, "Start-up: group " + group + " "))
    return row_has(row, " after ") ? leading_count(row.substr(row.rfind(" after ") + 7)) : 1;
  for (const char* words : {" completes ", ", empty since ", " rebalances ", " begins a rebalance ",
                            " ends a rebalance ", " is empty at this coordinator"})
    if (row_has(row, "Group " + group + words)) return 1 + leading_count(printed_repeats(row));
  return 0;
}

}  // namespace

void TimelineProperty::noted(const sim::World& world, const Note& note) {
  const sim::View view{world};
  const auto* change = get_if<PartitionChanged>(&note);
  if (change != nullptr && !change->before.replicas.empty() && change->after.leader.known() &&
      change->after.leader != change->before.leader && !view.names().is_internal(change->partition.topic))
    elections_.push_back(view.now());
}

std::vector<std::string> TimelineProperty::omissions(const sim::Result& result) const {
  std::vector<std::string> rows, omitted;
  std::istringstream text{sim::story_text({result}, {.columns = 100'000})};
  for (std::string row; std::getline(text, row);) rows.push_back(row);
  // The timeline may omit what happens after the traffic.
  Instant end = kNever;
  for (const sim::StoryLine& line : result.story)
    if (line.is_after_traffic) end = std::min(end, line.at);
  for (const Instant at : elections_) {
    if (at >= end) continue;
    const double seconds = static_cast<double>(nanoseconds(at)) / 1e9;
    if (std::ranges::none_of(rows, [&](const std::string& row) { return row_shows_election(row, seconds); }))
      omitted.push_back("the election at " + sim::instant_text(at));
  }
  for (const auto& entry : result.groups) {
    const std::string& name = entry.first;
    std::int64_t missing = 0, late = 0;
    for (const sim::RebalanceFigures& rebalance : entry.second.rebalances)
      if (rebalance.span.end > kStart)  // a warm group has formed before the run
        ++((rebalance.span.end == kNever ? rebalance.span.begin : rebalance.span.end) < end ? missing : late);
    const sim::StartUpFigures* start_up = sim::find_figures(result.start_ups, name);
    // The rebalances of an early start-up have no line.
    if (std::ranges::none_of(rows,
                             [&](const std::string& row) { return row_has(row, "Start-up: group " + name + " "); }))
      missing = std::min(missing, start_up->rebalances - late);
    for (const std::string& row : rows) missing -= rebalances_in_row(row, name);
    if (missing > 0) omitted.push_back(std::to_string(missing) + " of the rebalances of group " + name);
  }
  return omitted;
}

}  // namespace kafkasim::chaos
