#include "sim/apptest/verdict.hpp"

#include <algorithm>

namespace kafkasim::sim::apptest {
namespace {

using Schedules = std::vector<ScheduleResult>;

// The number of schedules with a bug that this cause explains. For a proven bug, a warning does not count.
std::size_t explained(const Schedules& schedules, const Bug& bug, const std::string& cause) {
  std::size_t count = 0;
  for (const ScheduleResult& result : schedules) {
    bool explains = false;
    for (const Bug& other : result.bugs)
      explains = explains || (other.is_proven >= bug.is_proven &&
                              (std::ranges::contains(other.causes.shown, cause) ||
                               std::ranges::contains(other.causes.possible, cause) || other.causes.general == cause));
    count += explains ? 1 : 0;
  }
  return count;
}

bool fits_each_run(const Schedules& schedules, const Bug& bug, const std::string& cause) {
  for (const ScheduleResult& result : schedules)
    for (const Bug& other : result.bugs)
      if (other.id == bug.id && other.is_proven >= bug.is_proven &&
          !std::ranges::contains(other.causes.possible, cause))
        return false;
  return true;
}

std::string cure_of(const Schedules& schedules, const Bug& bug) {
  const std::string* best = nullptr;
  for (const std::string& cause : bug.causes.shown)
    if (best == nullptr || explained(schedules, bug, cause) > explained(schedules, bug, *best)) best = &cause;
  if (best != nullptr) return *best;
  for (const std::string& cause : bug.causes.possible)
    if (fits_each_run(schedules, bug, cause)) return cause;
  return bug.causes.general;
}

// A bug without a cause of its own belongs to the finding with the same id.
bool stands_for(const Bug& finding, const Bug& bug) {
  return bug.id == finding.id &&
         (bug.cure == finding.cure || bug.causes.shown.empty() || bug.is_proven < finding.is_proven);
}

bool is_open(const Schedules& schedules, const Bug& bug) {
  for (const ScheduleResult& result : schedules)
    for (const Bug& finding : result.bugs)
      if (finding.rank > 0 && stands_for(finding, bug)) return false;
  return true;
}

// It is above 0. Among equal ones, the run without faults comes first, and then the order of the schedules counts.
std::size_t weight_of(const Schedules& schedules, const Bug& bug) {
  const std::size_t level = (bug.is_proven ? 2 : 0) + (bug.causes.shown.empty() ? 0 : 1);
  return level * (schedules.size() + 1) + explained(schedules, bug, bug.cure);
}

// Returns false if the findings stand for all bugs.
bool add_finding(Schedules& schedules, int rank) {
  Bug* finding = nullptr;
  const ScheduleResult* where = nullptr;
  for (ScheduleResult& result : schedules)
    for (Bug& bug : result.bugs)
      if (is_open(schedules, bug) &&
          (finding == nullptr || weight_of(schedules, bug) > weight_of(schedules, *finding))) {
        finding = &bug;
        where = &result;
      }
  if (finding == nullptr) return false;
  for (const ScheduleResult& result : schedules)
    for (const Bug& bug : result.bugs)
      if (&result != where && where->schedule.name != kBaseline && bug.is_proven == finding->is_proven &&
          stands_for(*finding, bug) && is_open(schedules, bug) &&
          !std::ranges::contains(finding->also, result.schedule.name))
        finding->also.push_back(result.schedule.name);
  finding->rank = rank;
  return true;
}

// One run may have too few commits to show that the commit before a backward one was ahead of the processing.
void unite_commit_bugs(Schedules& schedules) {
  const Bug* early = nullptr;
  for (const ScheduleResult& result : schedules)
    for (const Bug& bug : result.bugs)
      if (bug.id == "early-commit") early = &bug;
  if (early == nullptr) return;
  for (ScheduleResult& result : schedules)
    for (Bug& bug : result.bugs)
      if (bug.id == "backward-commit" && bug.group == early->group) {
        bug.id = early->id;
        bug.causes = early->causes;
        bug.evidence = say("test.evidence.early-commit", {{"count", bug.count}, {"of", bug.group}});
      }
}

}  // namespace

void decide_verdict(Schedules& schedules) {
  unite_commit_bugs(schedules);
  for (ScheduleResult& result : schedules)
    for (Bug& bug : result.bugs) bug.cure = cure_of(schedules, bug);
  for (int rank = 1; add_finding(schedules, rank);) ++rank;
}

std::vector<std::string> notes_on_expected(const Schedules& schedules) {
  std::vector<std::string> notes;
  for (const std::string& id : bug_ids()) {
    const Bug* largest = nullptr;
    std::string where;
    std::vector<std::string> names;
    for (const ScheduleResult& result : schedules)
      for (const Bug& bug : result.expected) {
        if (bug.id != id) continue;
        if (!std::ranges::contains(names, result.schedule.name)) names.push_back(result.schedule.name);
        if (largest != nullptr && bug.count <= largest->count) continue;
        largest = &bug;
        where = result.schedule.name;
      }
    if (largest == nullptr) continue;
    std::erase(names, where);
    notes.push_back(
        say("test.note.finding",
            {{"why", largest->note}, {"evidence", largest->evidence}, {"name", where}, {"also", names}, {"id", id}}));
  }
  return notes;
}

}  // namespace kafkasim::sim::apptest
