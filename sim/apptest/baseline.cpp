#include "sim/apptest/baseline.hpp"

#include <algorithm>

#include "sim/scenario/model/outside_spec.hpp"

namespace kafkasim::sim::apptest {

bool Baseline::has_writer() const {
  for (const Observed* run : {&first, &second}) {
    const ObservedApplication* worker = run->find(kWorkerName);
    if (worker == nullptr || (*worker)["sent"] == 0 || (*worker)["received"] > 0 || !worker->groups.empty() ||
        run->input_of(index_of_worker()) > 0)
      return false;
  }
  return true;
}

std::size_t Baseline::index_of_worker() const {
  const ObservedApplication* worker = first.find(kWorkerName);
  return worker == nullptr ? 0 : static_cast<std::size_t>(worker - first.applications.data());
}

std::int64_t Baseline::records_left(const Observed& run) {
  const ObservedApplication* worker = run.find(kWorkerName);
  std::int64_t records = 0;
  for (const ObservedGroup& group : run.groups)
    if (worker != nullptr && worker->has_group(group.name))
      records += group["unread"] + (group.known("processed") ? group.unfinished() : 0);
  return records;
}

bool Baseline::stalls() const {
  return first.fed > 0 && 10 * std::min(records_left(first), records_left(second)) > first.fed;
}

wire::UsualCommits Baseline::commits() const {
  const ObservedApplication *one = first.find(kWorkerName), *other = second.find(kWorkerName);
  if (one == nullptr || other == nullptr) return wire::UsualCommits::complete;
  if ((*one)["offset_commits"] + (*other)["offset_commits"] == 0) return wire::UsualCommits::none;
  const bool is_low =
      first.of_groups(*one, "commits_one_too_low") > 0 && second.of_groups(*other, "commits_one_too_low") > 0;
  return is_low ? wire::UsualCommits::one_too_low : wire::UsualCommits::complete;
}

bool Baseline::is_finished(const Observed& run) const {
  const ObservedApplication* worker = run.find(kWorkerName);
  if (worker == nullptr) return true;
  const std::int64_t usual =
      commits() == wire::UsualCommits::one_too_low ? run.of_groups(*worker, "commits_one_too_low") : 0;
  return (*worker)["unread"] == 0 &&
         (commits() == wire::UsualCommits::none || run.of_groups(*worker, "has_uncommitted") <= usual);
}

bool Baseline::may_have_side_topics() const {
  constexpr std::int64_t kMany = 100;  // no timer writes this many records, and the same number in both runs
  const ObservedApplication *one = first.find(kWorkerName), *other = second.find(kWorkerName);
  if (has_writer()) return one->outputs.size() > 1;
  if (one == nullptr || other == nullptr || (*one)["received"] == 0) return false;
  return std::ranges::any_of(one->outputs, [other](const ObservedTopic& topic) {
    const ObservedTopic* again = other->output(topic.name);
    return topic["sent"] < kMany || again == nullptr || (*again)["sent"] != topic["sent"];
  });
}

// An output topic can also get a record at the start. The input then accounts for most of its records.
void Baseline::find_side_topics(const Observed& idle) {
  const ObservedApplication* worker = idle.find(kWorkerName);
  if (worker == nullptr || (*worker)["received"] > 0) return;
  for (const ObservedTopic& topic : worker->outputs)
    if (const ObservedTopic* usual = first.find(kWorkerName)->output(topic.name);
        usual == nullptr || (*usual)["sent"] <= 2 * topic["sent"])
      side_topics.insert(topic.name);
}

bool Baseline::commits_ahead(const std::string& group) const {
  for (const Observed* run : {&first, &second})
    for (const ObservedGroup& known : run->groups)
      if ((known.name == group || run->groups.size() == 1) &&
          (known["premature_commits"] > 0 || (known["backward_commits"] > 0 && known["late_lines"] > 0)))
        return true;
  return false;
}

bool Baseline::has_witness_lines() const {
  return first.witnessed > 0 ||
         std::ranges::any_of(first.groups, [](const ObservedGroup& group) { return group["processed"] > 0; });
}

bool Baseline::has_witness(const std::string& group) const {
  return std::ranges::any_of(first.groups, [&](const ObservedGroup& known) {
    return known["processed"] > 0 && (known.name == group || first.groups.size() == 1);
  });
}

}  // namespace kafkasim::sim::apptest
