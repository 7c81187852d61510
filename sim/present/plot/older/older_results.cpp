#include "sim/present/plot/older/older_results.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <utility>

namespace kafkasim::sim {
namespace {

constexpr double kControllerBatch = 0.05;  // seconds; one key event covers the changes within this time
constexpr double kLateSwitch = 2;          // seconds after the election

// A message argument is a name or an array of names. The story has "consumer billing/1" for the host billing/1.
std::vector<std::string> names_in_argument(const JsonValue& argument) {
  std::vector<std::string> names = argument.string().empty() ? argument.strings() : std::vector{argument.string()};
  for (std::string& name : names)
    if (name.find('/') != std::string::npos) name.erase(0, name.rfind(' ') + 1);
  return names;
}

// A clause of a key event or of its reason.
struct StoredClause {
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
                       std::vector<StoredClause>& clauses) {
  std::vector<JsonValue> parts = message["args"]["parts"].elements();
  if (parts.empty()) parts.push_back(message);
  for (const JsonValue& part : parts)
    for (const JsonValue& clause : {part, part["args"]["cause"]})
      if (clause["id"]) clauses.push_back({at, clause["id"].string(), clause["args"], group});
}

class OlderStory {
  using enum ReactionKind;
  using Clauses = std::vector<StoredClause>;

 public:
  explicit OlderStory(const RunData& run) : run_{run} {
    for (const JsonValue& line : run.result["story"].elements())
      if (const double at = number_of(line["at_s"]); at >= 0)
        for (const char* part : {"message", "reason"})
          if (line["kind"].string() != "bad" || line["message"]["id"].string().starts_with("story."))
            add_story_clauses(line[part], at, line["message"]["args"]["group"].string(), story_);
  }

  std::vector<Reaction> convert() && {
    add_elections();
    add_isr_changes();
    add_other_moves();
    for (const std::string& group : run_.result["groups"].keys()) add_rebalances(group);
    for (const JsonValue& finding : run_.result["findings"].elements()) {
      add_late_switches(finding);
      if (finding["message"]["args"]["fatal"]["id"].string() == "finding.fatal")
        add({client_stops, kNoCause, number_of(finding["to"]), finding["of"].string()});
    }
    return std::move(found_);
  }

 private:
  // The story does not name the former coordinator, so only a decision about a single broker shows the cause.
  void add_coordinator_moves(const StoredClause& move) {
    const Clauses clauses = clauses_between(move.at, move.at);
    std::set<std::string> brokers;
    for (const StoredClause& reason : clauses)
      for (const std::string& broker : names_in_argument(reason.args["subject"])) brokers.insert(broker);
    const std::string former = brokers.size() == 1 ? *brokers.begin() : "";
    for (const std::string& group : names_in_argument(move.args["groups"]))
      add({coordinator, fault_of(former, clauses), move.at, group, 1, former});
  }

  void add(Reaction reaction) { found_.push_back(std::move(reaction)); }

  Clauses clauses_between(double from, double to, const std::string& group = "") const {
    Clauses clauses;
    auto clause =
        std::partition_point(story_.begin(), story_.end(), [&](const StoredClause& early) { return early.at < from; });
    for (; clause != story_.end() && clause->at <= to; ++clause)
      if (clause->group == group) clauses.push_back(*clause);
    return clauses;
  }

  static bool has(const Clauses& clauses, std::string_view id) {
    return std::any_of(clauses.begin(), clauses.end(), [&](const StoredClause& clause) { return clause.is(id); });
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
    for (const StoredClause& clause : clauses) {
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
        if (std::abs(mark.begin - begin) < 1e-6) return mark.begin;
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
    for (const StoredClause& clause : story_)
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
      const bool returns = former.empty() && leader == last_leaders[partition];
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
      if (id.empty() || (reaction.kind == election && is_down(leader, at))) reaction.kind = no_leader;
      if (!id.empty() && returns) reaction.kind = leader_returns;
      add(reaction);
      reaction.client = former + " " + partition;
      failovers_.push_back(reaction);
    }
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
      add({isr_shrink, cause, at});
    }
  }

  // Adds new controllers, new coordinators, completed reassignments and the coordinator's aborts.
  void add_other_moves() {
    std::string former;
    for (const JsonValue& term : run_.result["controllers"].elements()) {
      const double at = number_of(term["start_s"]);
      if (!former.empty() && former != term["host"].string())
        add({controller, fault_of(former, clauses_between(at, at)), at});
      former = term["host"].string();
    }
    for (const StoredClause& clause : story_) {
      if (clause.is("story.coordinator-aborts")) add({transaction_abort, kNoCause, clause.at});
      if (clause.is("story.reassigned"))
        for (const std::string& partition : names_in_argument(clause.args["partitions"]))
          add({reassigned, request_for(partition, "story.admin.reassign", clause.at), clause.at});
      if (clause.id == "story.coordinator") add_coordinator_moves(clause);
    }
  }

  // `since` is the start of the previous rebalance that the member triggered.
  double cause_of_trigger(const StoredClause& trigger, const std::string& member, const Clauses& clauses,
                          double since) const {
    const double fault = fault_of(member, clauses);
    // After a restart, the group can still wait for the session of the member's former process to expire.
    for (const StoredClause& clause : clauses)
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
      const ReactionKind kind = std::isnan(stable)                         ? unfinished_rebalance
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
      for (const StoredClause& trigger : clauses)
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
    found_.insert(found_.end(), reactions.begin(), reactions.end());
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
    for (const StoredClause& state : states) {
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

std::vector<Reaction> reactions_of_older_result(const RunData& run) { return OlderStory{run}.convert(); }

FindingType type_of_older_finding(const JsonValue& finding) {
  const std::string id = finding["message"]["id"].string();
  if (id == "finding.write-outage") return FindingType::write_outage;
  if (id == "finding.write-outage-to-end") return FindingType::write_outage_to_end;
  if (id == "finding.consumer-stall") return FindingType::consumer_stall;
  return id == "finding.pause" ? FindingType::pause : FindingType::none;
}

}  // namespace kafkasim::sim
