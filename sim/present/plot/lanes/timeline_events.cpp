#include "sim/present/plot/lanes/timeline_events.hpp"

#include <algorithm>
#include <cmath>
#include <set>

#include "core/base/stable_order.hpp"
#include "sim/present/plot/lanes/run_events.hpp"
#include "sim/present/plot/reactions.hpp"
#include "sim/present/plot/slide.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

// Returns "leader", "leader of 2 partitions" or "follower" for a fault of one broker, and otherwise "".
std::string replica_role_at_fault(const RunData& run, const Mark& mark) {
  constexpr std::string_view kBroker = "broker ";
  if (!mark.fault || mark.hosts.size() != 1 || !mark.hosts.front().starts_with(kBroker)) return "";
  const JsonValue partitions = run.result["partitions"];
  std::set<std::string> led;
  bool follows = false;
  for (const std::string& partition : partitions.keys()) {
    if (partition.starts_with("__")) continue;
    const std::string leader = leader_before(run, partition, mark.begin);
    if (leader.empty()) return "";
    if (leader == mark.hosts.front()) led.insert(partition);
    follows = follows || partitions[partition]["replicas"][mark.hosts.front().substr(kBroker.size())];
  }
  if (!led.empty()) return led.size() == partitions.keys().size() ? "leader" : "leader of " + partitions_text(led);
  // The result lists the replicas at the end of the run.
  const bool moved =
      std::any_of(run.marks.begin(), run.marks.end(), [](const Mark& other) { return other.verb == "reassign"; });
  return follows && !moved ? "follower" : "";
}

std::string role_at_fault(const RunData& run, const Mark& mark) {
  const std::string role = replica_role_at_fault(run, mark);
  const std::vector<std::string> groups = groups_without_coordinator(run, mark);
  if (!mark.fault || !mark.hosts.front().starts_with("broker ") || groups.empty()) return role;
  const bool is_one_of_several = groups.size() == 1 && run.result["groups"].keys().size() > 1;
  return role + (role.empty() ? "" : ", ") + (is_one_of_several ? "coordinator of " + groups[0] : "group coordinator");
}

int reaction_rank(ReactionKind kind, bool is_in_all_runs) {
  using enum ReactionKind;
  if (kind == in_sync || kind == coordinator) return 3;
  if (kind >= writes_resume) return 2;
  return kind == isr_shrink || kind == controller || !is_in_all_runs ? 1 : 0;
}

}  // namespace

bool affects_only_other_clients(const RunData& run, const Mark& mark) {
  const SlideOptions others{.clients = run.other_clients};
  for (const std::string& host : mark.hosts)
    if (!others.includes(host)) return false;
  return !mark.hosts.empty() && !run.other_clients.empty();
}

std::vector<SharedMark> shared_marks(std::span<const RunData> runs, const Axis& x) {
  const double tolerance = (x.high - x.low) / 200;
  std::vector<SharedMark> marks;
  for (const RunData& run : runs)
    for (Mark mark : run.marks) {
      if (mark.begin > x.high || affects_only_other_clients(run, mark)) continue;
      // The end of the fault's bar already shows these entries.
      if ((mark.verb == "heal" || mark.verb == "release") &&
          std::any_of(run.marks.begin(), run.marks.end(),
                      [&](const Mark& other) { return other.fault && other.end == mark.begin; }))
        continue;
      mark.end = mark.end < run.last ? std::min(mark.end, x.high) : mark.fault ? x.high : mark.begin;
      auto same = std::find_if(marks.begin(), marks.end(), [&](const SharedMark& other) {
        return other.mark.label == mark.label && std::abs(other.mark.begin - mark.begin) <= tolerance &&
               std::abs(other.mark.end - mark.end) <= tolerance;
      });
      if (same == marks.end()) same = marks.insert(same, {mark});
      if (same->runs.empty() || same->runs.back() != name_of(runs, run)) same->runs.push_back(name_of(runs, run));
    }
  stable_order(marks, [](const SharedMark& a, const SharedMark& b) { return a.mark.begin < b.mark.begin; });
  return marks;
}

LaneEvent entry_event(std::span<const RunData> runs, const Mark& mark, const std::string& suffix) {
  constexpr std::size_t kMaxMarksWithRoles = 12;
  const std::string brief = (mark.short_label.empty() ? mark.label : mark.short_label) + suffix;
  LaneEvent event{mark.begin, mark.end, mark.label + suffix, {mark.label + suffix, brief}, mark.label + suffix};
  if (mark.hosts.size() != 1) return event;
  const std::string& host = mark.hosts.front();
  const std::size_t name = mark.label.find(host + " ");  // the kind of a client comes before its name
  if (name != 0 && name != mark.label.find(' ') + 1) return event;
  const std::string effect = event.label.substr(name + host.size());
  const std::vector<Mark>& marks = runs.front().marks;
  if (std::any_of(marks.begin(), marks.end(),
                  [&](const Mark& other) { return other.verb == mark.verb && other.hosts != mark.hosts; }))
    event.series = (host.starts_with("broker ")           ? "a broker"
                    : host.find('/') != std::string::npos ? "an instance of " + without_instance(host)
                                                          : host) +
                   effect;
  const std::string role = marks.size() > kMaxMarksWithRoles ? "" : role_at_fault(runs.front(), mark);
  if (role.empty() || name != 0 || !brief.starts_with(host) ||
      std::any_of(runs.begin() + 1, runs.end(), [&](const RunData& run) { return role_at_fault(run, mark) != role; }))
    return event;
  const std::string brief_effect = brief.substr(host.size());
  event.label = host + " (" + role + ")" + effect;
  const std::string first_role = role.substr(0, role.find(','));
  const bool has_one_role = first_role.find(' ') == std::string::npos;
  event.shorter = {host + " (" + first_role + ")" + brief_effect,
                   has_one_role && marks.size() == 1 ? first_role + brief_effect : brief};
  return event;
}

std::vector<LaneEvent> reaction_events(std::span<const RunData> runs, const Axis& x) {
  const auto is_near = [&](double a, double b) {
    return std::isnan(a) ? std::isnan(b) : std::abs(a - b) <= (x.high - x.low) / 500;
  };
  std::vector<std::vector<Reaction>> of_runs;
  for (const RunData& run : runs) of_runs.push_back(reactions_of(run));
  std::vector<LaneEvent> events;
  for (std::size_t first = 0; first < runs.size(); ++first)
    for (Reaction reaction : of_runs[first]) {
      // The rebalances of two variants rarely correspond, so a shared arrow would join unrelated ones.
      if (runs.size() > 1 && reaction.kind == ReactionKind::rebalance) continue;
      const RunData& run = runs[first];
      std::vector<double> delays{reaction.at - reaction.cause};
      std::string names = name_of(runs, run);
      for (std::size_t i = first + 1; i < runs.size(); ++i) {
        const auto same = std::find_if(of_runs[i].begin(), of_runs[i].end(), [&](const Reaction& other) {
          return other.kind == reaction.kind && other.client == reaction.client &&
                 is_near(other.cause, reaction.cause) && (!std::isnan(other.cause) || is_near(other.at, reaction.at));
        });
        if (same == of_runs[i].end()) continue;
        delays.push_back(same->at - same->cause);
        reaction.at = std::max(reaction.at, same->at);
        names += ", " + name_of(runs, runs[i]);
        of_runs[i].erase(same);
      }
      const std::string only = delays.size() < runs.size() ? " (in " + names + ")" : "";
      const std::string name = reaction_name(run, reaction);
      const std::string series =
          reaction_name(run, {reaction.kind, reaction.cause, reaction.at, reaction.client}) + only;
      const int rank = reaction_rank(reaction.kind, only.empty());
      if (rank == 3 && !only.empty()) continue;
      if (std::isnan(reaction.cause)) {
        events.push_back({reaction.at, reaction.at, name + only, {}, series, false, rank});
        continue;
      }
      const std::string least = short_seconds(*std::min_element(delays.begin(), delays.end())),
                        most = short_seconds(*std::max_element(delays.begin(), delays.end())),
                        delay = least == most ? most : least + " to " + most;
      const std::string repair = repair_name(run, reaction),
                        when = (repair.empty() ? " after " + delay : " " + delay + " after " + repair) + only,
                        brief = reaction_name(run, {reaction.kind, reaction.cause, reaction.at, "", reaction.count});
      // The delay of a rebalance is easy to mistake for its duration.
      const bool follows_fault = reaction.kind == ReactionKind::rebalance && only.empty() &&
                                 std::any_of(run.marks.begin(), run.marks.end(), [&](const Mark& mark) {
                                   return mark.fault && mark.begin == reaction.cause;
                                 });
      events.push_back({reaction.cause,
                        reaction.at,
                        name + (follows_fault ? " " + delay + " after the fault" : when),
                        {name + when, brief + when, brief + " after " + delay + only},
                        is_near(reaction.cause + *std::min_element(delays.begin(), delays.end()), reaction.at)
                            ? series
                            : "",  // the label of a series has only the lengths of its arrows
                        true,
                        rank});
    }
  return events;
}

}  // namespace kafkasim::sim
