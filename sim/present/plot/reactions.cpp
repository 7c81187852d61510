#include "sim/present/plot/reactions.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/present/plot/older/older_results.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMaxReactionTimes = 6;

bool is_same_instant(double a, double b) { return std::abs(a - b) < 1e-6; }

// An arrow must begin at a mark, so the plots omit a cause that is not an entry of the timeline.
double marked_cause(const RunData& run, double cause) {
  for (const Mark& mark : run.marks)
    for (const double edge : {mark.begin, mark.end})
      if (is_same_instant(edge, cause)) return edge;
  return kNoCause;
}

std::vector<Reaction> stored_reactions(const RunData& run) {
  if (!run.result["reactions"]) return reactions_of_older_result(run);
  std::vector<Reaction> reactions;
  for (const JsonValue& stored : run.result["reactions"].elements()) {
    const auto* name = std::find(std::begin(kReactionNames), std::end(kReactionNames), stored["kind"].string());
    if (name == std::end(kReactionNames)) continue;  // a later release has written it
    const auto partitions = static_cast<int>(stored["partitions"].strings().size());
    reactions.push_back({static_cast<ReactionKind>(name - std::begin(kReactionNames)),
                         marked_cause(run, number_of(stored["cause"]["at_s"])), number_of(stored["at_s"]),
                         stored["client"].string(), std::max(1, partitions), stored["former"].string()});
  }
  return reactions;
}

// Whether a leader has changed within a second of `at`. Unless `cause` is unknown, the change must have that cause.
bool has_failover(const std::vector<Reaction>& failovers, double cause, double at) {
  auto failover = std::partition_point(failovers.begin(), failovers.end(),
                                       [&](const Reaction& earlier) { return earlier.at <= at - 1; });
  for (; failover != failovers.end() && failover->at < at + 1; ++failover)
    if (std::isnan(cause) || failover->cause == cause) return true;
  return false;
}

// Whether the strip has a bar for the time without a controller that ends at `at`.
bool ends_controller_bar(const RunData& run, double at) {
  double former_end = kNoCause;
  for (const JsonValue& term : run.result["controllers"].elements()) {
    if (is_same_instant(number_of(term["start_s"]), at)) return at - former_end >= kSameTime * run.last;
    former_end = number_of(term["end_s"]);
  }
  return false;
}

// Whether a bar or an election in the strip already shows the reaction.
bool is_shown_otherwise(const RunData& run, const Reaction& reaction, const std::vector<Reaction>& failovers) {
  using enum ReactionKind;
  switch (reaction.kind) {
    case no_leader:
    case leader_returns:
      return true;
    case controller:
      return ends_controller_bar(run, reaction.at);
    case coordinator:
      return has_failover(failovers, kNoCause, reaction.at);
    case isr_shrink:
      return has_failover(failovers, reaction.cause, reaction.at);
    default:
      return false;
  }
}

bool is_rebalance(ReactionKind kind) { return kind >= ReactionKind::rebalance && kind <= ReactionKind::empty_group; }

// Reactions of one kind count as one if they have the same cause and almost the same time.
void add_drawn_reaction(const RunData& run, Reaction reaction, std::vector<Reaction>& drawn) {
  if (reaction.kind == ReactionKind::coordinator) reaction.client.clear();
  if (reaction.kind == ReactionKind::unfinished_rebalance && !std::isnan(reaction.cause)) reaction.at = run.last;
  // A fault that lasts can cause many rebalances. Only the first one has a delay.
  for (const Reaction& known : drawn)
    if (is_rebalance(reaction.kind) && known.client == reaction.client && known.cause == reaction.cause &&
        known.at < reaction.at)
      reaction.cause = kNoCause;
  for (Reaction& known : drawn)
    if (known.kind == reaction.kind && known.client == reaction.client &&
        (known.cause == reaction.cause || (std::isnan(known.cause) && std::isnan(reaction.cause))) &&
        (std::abs(known.at - reaction.at) <= run.last / 100 || known.kind >= ReactionKind::writes_resume)) {
      known.at = std::max(known.at, reaction.at);
      known.count += reaction.count;
      return;
    }
  drawn.push_back(std::move(reaction));
}

}  // namespace

bool lists_name(const std::vector<std::string>& names, const std::string& name) {
  return std::find(names.begin(), names.end(), name) != names.end();
}

std::string leader_before(const RunData& run, const std::string& partition, double time) {
  const Csv &changes = run.changes, &samples = run.availability;
  const std::size_t name = changes.column("partition"), leader = changes.column("leader"),
                    sampled = samples.column(partition + " leader");
  std::string id;
  for (std::size_t row = 0; row < samples.rows.size() && samples.number(row, 0) < time; ++row)
    id = samples.text(row, sampled);
  for (std::size_t row = 0; row < changes.rows.size() && changes.number(row, 0) < time; ++row)
    if (changes.text(row, name) == partition) id = changes.text(row, leader);
  return id.empty() ? "" : "broker " + id;
}

std::vector<Reaction> reactions_of(const RunData& run) {
  const std::vector<Reaction> stored = stored_reactions(run);
  std::vector<Reaction> failovers, drawn;
  for (const Reaction& reaction : stored)
    if (changes_leader(reaction.kind)) failovers.push_back(reaction);
  for (const Reaction& reaction : stored)
    if (reaction.at <= run.last && !lists_name(run.other_clients, reaction.client) &&
        !(run.has_pause_panel && reaction.kind == ReactionKind::rebalance) &&
        !is_shown_otherwise(run, reaction, failovers))
      add_drawn_reaction(run, reaction, drawn);
  stable_order(drawn, [](const Reaction& a, const Reaction& b) { return a.at < b.at; });
  return drawn;
}

std::vector<std::string> groups_without_coordinator(const RunData& run, const Mark& fault) {
  std::vector<std::string> groups;
  for (const Reaction& reaction : stored_reactions(run))
    if (reaction.kind == ReactionKind::coordinator && reaction.cause == fault.begin &&
        lists_name(fault.hosts, reaction.former) && !lists_name(groups, reaction.client))
      groups.push_back(reaction.client);
  return groups;
}

std::string reaction_name(const RunData& run, const Reaction& reaction) {
  using enum ReactionKind;
  constexpr const char* kNames[] = {
      "new leader",     "unclean election",  "preferred leader",     "no leader",           "leader returns",
      "new controller", "rebalance",         "rebalance unfinished", "group empty",         "new coordinator",
      "reassigned",     "out of the ISR",    "back in sync",         "transaction aborted", "application stops",
      "writes resume",  "producer switches",
  };
  static_assert(std::size(kNames) == static_cast<std::size_t>(producer_switch) + 1);
  std::string name = kNames[static_cast<std::size_t>(reaction.kind)];
  if (reaction.kind <= preferred_election && reaction.count > 1) name += "s";
  if (reaction.kind == isr_shrink && std::isnan(reaction.cause)) return "ISR shrinks";
  const auto shares_column = [&](const char* clients) {
    for (const std::string& other : run.result[clients].keys())
      if (other != reaction.client && other != "total" && !lists_name(run.other_clients, other))
        return !reaction.client.empty();
    return false;
  };
  if (reaction.kind == producer_switch)
    return shares_column("records") ? run.label_of(reaction.client) + " switches" : name;
  if (reaction.kind == client_stops) return run.label_of(reaction.client) + ": " + name;
  return shares_column(reaction.kind == writes_resume ? "records" : "groups")
             ? run.label_of(reaction.client) + ": " + name
             : name;
}

std::string repair_name(const RunData& run, const Reaction& reaction) {
  std::string name;
  for (const Mark& mark : run.marks) {
    if (is_same_instant(mark.begin, reaction.cause) && !lists_name({"heal", "start"}, mark.verb)) return "";
    if (!mark.fault || !is_same_instant(mark.end, reaction.cause)) continue;
    const char* repair = lists_name({"crash", "power_loss", "shutdown", "restart"}, mark.verb) ? "the restart"
                         : lists_name({"freeze", "sleep"}, mark.verb)                          ? "the pause ends"
                                                                                               : "the repair";
    name = name.empty() || name == repair ? repair : "the repair";
  }
  return name;
}

std::vector<double> reaction_times(const RunData& run) {
  using enum ReactionKind;
  std::vector<double> times;
  for (const Reaction& reaction : reactions_of(run))
    if (!std::isnan(reaction.cause) && (times.empty() || times.back() < reaction.at) &&
        (reaction.kind == election || reaction.kind == unclean_election || reaction.kind == rebalance))
      times.push_back(reaction.at);
  if (times.size() > kMaxReactionTimes) times.clear();
  return times;
}

}  // namespace kafkasim::sim
