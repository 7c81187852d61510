#include "sim/present/plot/reactions.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <map>
#include <set>
#include <utility>

#include "core/base/stable_order.hpp"

namespace kafkasim::sim {
namespace {

constexpr double kNoCause = std::numeric_limits<double>::quiet_NaN();
constexpr double kControllerBatch = 0.05;  // seconds; one key event covers the changes within this time
constexpr double kLateSwitch = 2;          // seconds after the election
constexpr std::size_t kMaxReactionTimes = 6;

bool is_same_instant(double a, double b) { return std::abs(a - b) < 1e-6; }

// A message argument is a name or an array of names. The story has "consumer billing/1" for the host billing/1.
std::vector<std::string> names_in_argument(const JsonValue& argument) {
  std::vector<std::string> names = argument.string().empty() ? argument.strings() : std::vector{argument.string()};
  for (std::string& name : names)
    if (name.find('/') != std::string::npos) name.erase(0, name.rfind(' ') + 1);
  return names;
}

bool lists_name(const std::vector<std::string>& names, const std::string& name) {
  return std::find(names.begin(), names.end(), name) != names.end();
}

// A clause of a key event or of its reason.
struct StoryClause {
  double at = 0;
  std::string id;
  JsonValue args;
  std::string group;  // that the event is about

  bool is(std::string_view prefix) const { return id.starts_with(prefix); }
  bool names(const char* argument, const std::string& name) const {
    return lists_name(names_in_argument(args[argument]), name);
  }
  std::vector<std::string> subjects() const { return names_in_argument(args[args["subject"] ? "subject" : "host"]); }
};

void add_story_clauses(const JsonValue& message, double at, const std::string& group,
                       std::vector<StoryClause>& clauses) {
  std::vector<JsonValue> parts = message["args"]["parts"].elements();
  if (parts.empty()) parts.push_back(message);
  for (const JsonValue& part : parts)
    for (const JsonValue& clause : {part, part["args"]["cause"]})
      if (clause["id"]) clauses.push_back({at, clause["id"].string(), clause["args"], group});
}

class ReactionFinder {
  using enum Reaction::Kind;
  using Clauses = std::vector<StoryClause>;

 public:
  explicit ReactionFinder(const RunData& run) : run_{run} {
    for (const JsonValue& line : run.result["story"].elements())
      if (const double at = number_of(line["at_s"]); at >= 0)
        for (const char* part : {"message", "reason"})
          if (line["kind"].string() != "bad" || line["message"]["id"].string().starts_with("story."))
            add_story_clauses(line[part], at, line["message"]["args"]["group"].string(), story_);
  }

  std::vector<Reaction> find() && {
    add_elections();
    add_isr_changes();
    add_other_moves();
    for (const std::string& group : run_.result["groups"].keys()) add_rebalances(group);
    for (const JsonValue& finding : run_.result["findings"].elements()) {
      add_late_switches(finding);
      if (finding["message"]["args"]["fatal"]["id"].string() == "finding.fatal")
        add({client_stops, kNoCause, number_of(finding["to"]), finding["of"].string()});
    }
    stable_order(found_, [](const Reaction& a, const Reaction& b) { return a.at < b.at; });
    return std::move(found_);
  }

  bool has_coordinator_move(double cause) const {
    for (const StoryClause& clause : story_)
      if (moves_drawn_group(clause) && cause_of_coordinator_move(clause.at) == cause) return true;
    return false;
  }

 private:
  // Whether the clause names the new coordinator of a group in this column.
  bool moves_drawn_group(const StoryClause& clause) const {
    if (clause.id == "story.coordinator")
      for (const std::string& group : names_in_argument(clause.args["groups"]))
        if (!lists_name(run_.other_clients, group)) return true;
    return false;
  }

  // The story does not name the former coordinator, so only a decision about a single broker shows the cause.
  double cause_of_coordinator_move(double at) const {
    const Clauses clauses = clauses_between(at, at);
    std::set<std::string> brokers;
    for (const StoryClause& reason : clauses)
      for (const std::string& broker : names_in_argument(reason.args["subject"])) brokers.insert(broker);
    return brokers.size() == 1 ? fault_of(*brokers.begin(), clauses) : kNoCause;
  }

  // Reactions of one kind count as one if they have the same cause and almost the same time.
  void add(const Reaction& reaction) {
    if (!(reaction.at <= run_.last) || lists_name(run_.other_clients, reaction.client)) return;
    for (Reaction& known : found_)
      if (known.kind == reaction.kind && known.client == reaction.client &&
          (known.cause == reaction.cause || (std::isnan(known.cause) && std::isnan(reaction.cause))) &&
          (std::abs(known.at - reaction.at) <= run_.last / 100 || known.kind >= writes_resume)) {
        known.at = std::max(known.at, reaction.at);
        ++known.count;
        return;
      }
    found_.push_back(reaction);
  }

  Clauses clauses_between(double from, double to, const std::string& group = "") const {
    Clauses clauses;
    auto clause =
        std::partition_point(story_.begin(), story_.end(), [&](const StoryClause& early) { return early.at < from; });
    for (; clause != story_.end() && clause->at <= to; ++clause)
      if (clause->group == group) clauses.push_back(*clause);
    return clauses;
  }

  static bool has(const Clauses& clauses, std::string_view id) {
    return std::any_of(clauses.begin(), clauses.end(), [&](const StoryClause& clause) { return clause.is(id); });
  }

  // Returns the last entry with one of the verbs that began on the host by that time.
  const Mark* last_entry(const std::string& host, double time, const std::vector<std::string>& verbs) const {
    const Mark* last = nullptr;
    for (const Mark& mark : run_.marks)
      if (mark.begin <= time && lists_name(mark.hosts, host) && lists_name(verbs, mark.verb)) last = &mark;
    return last;
  }

  // Returns the start of the fault that the clauses give as the reason for a decision about the host.
  double fault_of(const std::string& host, const Clauses& clauses) const {
    bool decided = false;
    for (const StoryClause& clause : clauses) {
      decided = decided || (!clause.is("impairment.") && lists_name(clause.subjects(), host));
      if (clause.is("decision.broker_shutting_down") && clause.names("subject", host))
        if (const Mark* stop = last_entry(host, clause.at, {"shutdown", "restart", "remove_broker"}))
          // Older results have one mark for all steps of a rolling restart.
          return stop->verb == "restart" && stop->hosts.size() > 1 && clause.at > stop->begin + 1 ? kNoCause
                                                                                                  : stop->begin;
      if (!decided || !clause.is("impairment.") || !(clause.names("host", host) || clause.names("peers", host)))
        continue;
      const double begin = number_of(clause.args["at"]);
      for (const Mark& mark : run_.marks)
        if (is_same_instant(mark.begin, begin)) return mark.begin;
    }
    return kNoCause;
  }

  // Returns the last time in the interval at which the timeline started the host or made it reachable again.
  double return_of(const std::string& host, double from, double to) const {
    static const std::vector<std::string> starts{"start", "join", "subscribe"},
        outages{"crash", "power_loss", "shutdown", "restart", "freeze", "sleep", "isolate", "cut", "partition"};
    double last = kNoCause;
    for (const Mark& mark : run_.marks) {
      const double time = lists_name(starts, mark.verb) ? mark.begin : mark.end;
      if (from <= time && time <= to && lists_name(mark.hosts, host) &&
          (lists_name(starts, mark.verb) || lists_name(outages, mark.verb)))
        last = std::fmax(last, time);
    }
    return last;
  }

  // Returns the time of the last successful admin request with this message for the partition.
  double request_for(const std::string& partition, std::string_view id, double time) const {
    const std::string topic = "topic " + partition.substr(0, partition.rfind('-'));
    double last = kNoCause;
    for (const StoryClause& clause : story_)
      if (clause.at <= time && clause.is(id) && clause.args["succeeded"].text() != "0" &&
          (clause.names("partitions", partition) || clause.names("partitions", topic)))
        last = clause.at;
    return last;
  }

  const std::string& change(std::size_t row, const char* column) const {
    return run_.changes.text(row, run_.changes.column(column));
  }

  bool is_down(const std::string& host, double time) const {
    const Mark* stop = last_entry(host, time, {"crash", "power_loss", "start"});
    return stop != nullptr && stop->verb != "start" && time < stop->end;
  }

  void add_elections() {
    std::map<std::string, std::string> leaders, last_leaders;
    std::map<std::string, double> offline_since;
    for (std::size_t row = 0; row < run_.changes.rows.size(); ++row) {
      if (change(row, "change").starts_with("isr")) continue;
      const double at = run_.changes.number(row, 0);
      const std::string &partition = change(row, "partition"), &id = change(row, "leader");
      if (!leaders.contains(partition)) leaders[partition] = leader_before(run_, partition, at);
      const std::string leader = id.empty() ? "" : "broker " + id, former = std::exchange(leaders[partition], leader);
      if (!id.empty() && leader == former) continue;  // only the leader epoch has changed
      const Clauses clauses = clauses_between(at - kControllerBatch, at);
      const bool unclean = change(row, "change") == "unclean_election";
      Reaction reaction{unclean ? unclean_election : election, fault_of(former, clauses), at};
      // Kafka counts the election of the last known leader as unclean, even if unclean elections are disabled.
      const bool has_new_leader = !id.empty() && !(former.empty() && leader == last_leaders[partition]);
      if (id.empty()) {
        last_leaders[partition] = former;
        offline_since[partition] = at;
      } else if (has(clauses, "decision.requested_election")) {
        reaction.cause =
            request_for(partition, unclean ? "story.admin.unclean-election" : "story.admin.preferred-election", at);
      } else if (has(clauses, "decision.preferred_election")) {
        reaction.kind = preferred_election;
      } else if (former.empty() && offline_since.contains(partition) && has(clauses, "story.unfenced")) {
        reaction.cause = return_of(leader, offline_since[partition], at);
      } else if (std::isnan(reaction.cause) && has(clauses, "story.reassigned")) {
        reaction.cause = request_for(partition, "story.admin.reassign", at);
      }
      // The controller can elect a broker that is down but not yet fenced.
      if (has_new_leader && (reaction.kind != election || !is_down(leader, at))) add(reaction);
      reaction.client = former + " " + partition;
      failovers_.push_back(reaction);
    }
  }

  // Whether the leader of a partition has changed at that time, for the same or an unknown cause.
  bool has_failover(double cause, double at) const {
    return std::any_of(failovers_.begin(), failovers_.end(), [&](const Reaction& failover) {
      return std::abs(failover.at - at) < 1 && (std::isnan(cause) || failover.cause == cause);
    });
  }

  // The cluster is back in sync when every ISR that shrank has its size again.
  void add_isr_changes() {
    std::map<std::string, double> full_sizes;
    std::set<std::string> shrunk;
    for (std::size_t row = 0; row < run_.changes.rows.size(); ++row) {
      if (!change(row, "change").starts_with("isr")) continue;
      const double at = run_.changes.number(row, 0);
      const std::string &partition = change(row, "partition"), &isr = change(row, "isr");
      const double size = isr.empty() ? 0 : 1 + static_cast<double>(std::count(isr.begin(), isr.end(), ' '));
      const Clauses clauses = clauses_between(at - kControllerBatch, at);
      if (!full_sizes.contains(partition)) {
        const Points sizes = run_.points(&RunData::availability, partition + " isr");
        full_sizes[partition] = sizes.empty() || sizes.front().x >= at ? kNoCause : sizes.front().y;
      }
      const bool is_planned = has(clauses, "story.reassigned") || has(clauses, "decision.reassignment_cancelled");
      if (is_planned) full_sizes[partition] = size;
      if (size >= full_sizes[partition] && shrunk.erase(partition) > 0 && shrunk.empty()) add({in_sync, kNoCause, at});
      if (is_planned || change(row, "change") != "isr_shrink") continue;
      if (full_sizes[partition] != 1) shrunk.insert(partition);
      double cause = kNoCause;
      for (const std::string& id : run_.result["partitions"][partition]["replicas"].keys())
        if ((" " + isr + " ").find(" " + id + " ") == std::string::npos)
          cause = std::fmax(cause, fault_of("broker " + id, clauses));
      if (!has_failover(cause, at)) add({isr_shrink, cause, at});
    }
  }

  // Adds new controllers, new coordinators, completed reassignments and the coordinator's aborts.
  void add_other_moves() {
    std::string former;
    double former_end = kNoCause;
    for (const JsonValue& term : run_.result["controllers"].elements()) {
      const double at = number_of(term["start_s"]);
      const bool has_bar = at - std::exchange(former_end, number_of(term["end_s"])) >= kSameTime * run_.last;
      if (!has_bar && !former.empty() && former != term["host"].string())
        add({controller, fault_of(former, clauses_between(at, at)), at});
      former = term["host"].string();
    }
    for (const StoryClause& clause : story_) {
      if (clause.is("story.coordinator-aborts")) add({transaction_abort, kNoCause, clause.at});
      if (clause.is("story.reassigned"))
        for (const std::string& partition : names_in_argument(clause.args["partitions"]))
          add({reassigned, request_for(partition, "story.admin.reassign", clause.at), clause.at});
      if (!moves_drawn_group(clause) || has_failover(kNoCause, clause.at)) continue;
      add({coordinator, cause_of_coordinator_move(clause.at), clause.at});
    }
  }

  // `since` is the start of the previous rebalance that the member triggered.
  double cause_of_trigger(const StoryClause& trigger, const std::string& member, const Clauses& clauses,
                          double since) const {
    const double fault = fault_of(member, clauses);
    // After a restart, the group can still wait for the session of the member's former process to expire.
    for (const StoryClause& clause : clauses)
      if (clause.is("decision.member_session_expired") && clause.names("subject", member) && !std::isnan(fault))
        return fault;
    if (trigger.is("decision.member_joined")) return return_of(member, since, trigger.at);
    if (!std::isnan(fault) || has(clauses, "decision.poll_interval_exceeded")) return fault;
    const Mark* call = trigger.is("decision.member_left") ? last_entry(member, trigger.at, {"leave", "unsubscribe"})
                       : trigger.id.find("subscription") != std::string::npos
                           ? last_entry(member, trigger.at, {"subscribe"})
                           : nullptr;
    return call != nullptr && call->begin >= since ? call->begin : kNoCause;
  }

  void add_rebalances(const std::string& group) {
    const std::vector<JsonValue> rebalances = run_.result["groups"][group]["rebalances"].elements();
    std::map<std::string, double> last_trigger;  // by member
    std::vector<Reaction> reactions;
    std::size_t previous = 0;  // the index of the reaction that the previous rebalance added
    for (std::size_t i = 1; i < rebalances.size(); ++i) {
      const double begin = number_of(rebalances[i]["start_s"]), stable = number_of(rebalances[i]["end_s"]);
      double end = std::fmin(stable, run_.last);
      const Clauses clauses = clauses_between(begin, end, group);
      for (const JsonValue& pause : rebalances[i]["pauses"].elements()) end = std::fmax(end, number_of(pause["end_s"]));
      const Reaction::Kind kind = std::isnan(stable)                         ? unfinished_rebalance
                                  : number_of(rebalances[i]["members"]) == 0 ? empty_group
                                                                             : rebalance;
      // A former coordinator can remove all members from its outdated copy of the group.
      if (kind == empty_group && !has(clauses, "story.group-empty")) continue;
      if (kind == empty_group) end = stable;
      // The second round of a cooperative rebalance completes the first.
      const bool continues = has(clauses, "decision.rejoin_after_revoking");
      if (!continues) previous = reactions.size();
      if (previous < reactions.size()) reactions.back() = {kind, reactions.back().cause, end, group};
      std::set<std::string> seen;
      const auto add_cause = [&](const std::string& member, double cause) {
        last_trigger[member] = begin;
        // A rebalance has one arrow, which starts at its first cause.
        if (!std::isnan(cause) && reactions.size() == previous) reactions.push_back({kind, cause, end, group});
      };
      for (const StoryClause& trigger : clauses)
        for (const std::string& member : trigger.subjects())
          if (trigger.is("decision.") && !trigger.is("decision.rejoin_after_revoking") &&
              !trigger.is("decision.rejoin_after_removal") && seen.insert(member).second)
            add_cause(member, cause_of_trigger(trigger, member, clauses, last_trigger[member]));
      // The story gives no trigger if the group was empty.
      for (const JsonValue& pause : rebalances[i]["anatomy"].elements())
        if (const std::string member = pause["member"].string();
            has(clauses, "story.group-resumes") && seen.insert(member).second)
          add_cause(member, return_of(member, last_trigger[member], begin));
      if (reactions.size() == previous && !continues && !is_in_start_up(run_, group, begin))
        reactions.push_back({kind, kNoCause, kind == unfinished_rebalance ? begin : end, group});
    }
    // A fault that lasts can cause many rebalances. Only the first one has a delay.
    for (Reaction& reaction : reactions) {
      for (const Reaction& known : found_)
        if (known.client == group && known.cause == reaction.cause && known.at < reaction.at) reaction.cause = kNoCause;
      add(reaction);
    }
  }

  // Whether the producer gets acknowledgements for records that are not lost, soon after that time.
  bool writes_after(const std::string& producer, double time) const {
    const Points acked = run_.points(&RunData::records, producer + " acked"),
                 lost = run_.points(&RunData::records, producer + " lost");
    for (std::size_t i = 1; i < acked.size() && acked[i - 1].x < time + kLateSwitch; ++i)
      if (acked[i].x >= time && acked[i].y - lost[i].y > acked[i - 1].y - lost[i - 1].y) return true;
    return false;
  }

  // A loss shows until when a producer used the former leader. An outage shows only when its writes resumed.
  void add_late_switches(const JsonValue& finding) {
    const std::string producer = finding["of"].string(), harm = finding["harm"].string();
    const double end = number_of(finding["to"]);
    Clauses states;
    if (harm == "lost") add_story_clauses(finding["reason"], end, "", states);
    if (harm == "outage")
      for (const JsonValue& seen : finding["observations"].elements())
        add_story_clauses(seen["state"], number_of(seen["to_s"]), "", states);
    for (const StoryClause& state : states) {
      if (!state.is("loss.former-leader") && !state.is("wait.stale_leader") && !state.is("wait.former-leader-request"))
        continue;
      if (end - state.at > kLateSwitch || end >= run_.last || !writes_after(producer, end)) continue;
      const std::string former = state.args[harm == "lost" ? "broker" : "peer"].string();
      for (const std::string& partition : finding["partitions"].strings()) {
        const auto failover = std::find_if(failovers_.rbegin(), failovers_.rend(), [&](const Reaction& earlier) {
          return earlier.at <= end && earlier.client == former + " " + partition;
        });
        if (failover != failovers_.rend() && !std::isnan(failover->cause) && end - failover->at >= kLateSwitch &&
            leader_before(run_, partition, end) != former)
          add({harm == "lost" ? producer_switch : writes_resume, failover->cause, end, producer});
      }
    }
  }

  const RunData& run_;
  Clauses story_;  // in the order of time
  std::vector<Reaction> found_;
  std::vector<Reaction> failovers_;  // each leader change; `client` has the former leader and the partition
};

}  // namespace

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

std::vector<Reaction> reactions_of(const RunData& run) { return ReactionFinder{run}.find(); }

bool moves_coordinator(const RunData& run, const Mark& fault) {
  return ReactionFinder{run}.has_coordinator_move(fault.begin);
}

std::string reaction_name(const RunData& run, const Reaction& reaction) {
  using enum Reaction::Kind;
  constexpr const char* kNames[] = {
      "new leader",           "unclean election",    "preferred leader",  "new controller", "rebalance",
      "rebalance unfinished", "group empty",         "new coordinator",   "reassigned",     "out of the ISR",
      "back in sync",         "transaction aborted", "application stops", "writes resume",  "producer switches"};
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
  using enum Reaction::Kind;
  std::vector<double> times;
  for (const Reaction& reaction : reactions_of(run))
    if (!std::isnan(reaction.cause) && (times.empty() || times.back() < reaction.at) &&
        (reaction.kind == election || reaction.kind == unclean_election || reaction.kind == rebalance))
      times.push_back(reaction.at);
  if (times.size() > kMaxReactionTimes) times.clear();
  return times;
}

}  // namespace kafkasim::sim
