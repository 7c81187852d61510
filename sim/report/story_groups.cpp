// Groups: why a rebalance began, and whom it waited for.
#include <algorithm>

#include "core/group/assignor.hpp"
#include "sim/check/history.hpp"
#include "sim/check/pauses.hpp"
#include "sim/host/host.hpp"
#include "sim/record/chronicle.hpp"
#include "sim/report/story.hpp"
#include "sim/report/story_causes.hpp"
#include "sim/scenario/scenario.hpp"
#include "sim/text/number_text.hpp"
#include "sim/view.hpp"
#include "sim/workload/consumer_driver.hpp"

namespace kafkasim::sim {
namespace {

using GroupReason = GroupStateChanged::Reason;

constexpr Duration kSlow = 4s;  // longer than the next heartbeat of a member takes: somebody was waited for
constexpr Duration kLongPause = 5s;
constexpr Duration kSecondRound = 500ms;  // a cooperative rebalance that takes longer needs a reason

class GroupTeller {
 public:
  GroupTeller(const Tale& tale, std::vector<StoryLine>& lines) : tale_{tale}, lines_{lines} {}

  void tell() {
    for (const Happening& one : tale_.chronicle.all()) {
      if (const auto* began = std::get_if<RebalanceBegan>(&one.what))
        begins(one, tale_.chronicle.rebalances()[began->number]);
      else if (const auto* ended = std::get_if<RebalanceEnded>(&one.what))
        ends(one, tale_.chronicle.rebalances()[ended->number]);
    }
  }

  // Told when somebody waited for it.
  void tell_begin(const Happening& one, const RebalanceTurn& turn) {
    add(one, StoryKind::group, turn.group + " begins to rebalance: its members are asked to join again",
        why_begun(turn), 60);
  }

 private:
  void add(const Happening& one, StoryKind kind, std::string text, const Reason& why, int weight) {
    lines_.push_back({one.at, kind, std::move(text), why.text, weight});
    lines_.back().event = lines_.back().last_event = one.event;
    lines_.back().cause = why.event;
  }

  const ConsumerDriver* driver(const std::string& member) const {
    const Host* host = tale_.view.find(member);
    return host == nullptr ? nullptr : tale_.view.consumer_driver(host->index);
  }
  // What kept a member from its coordinator.
  Reason trouble(const RebalanceTurn& turn, const std::string& member, Instant at) const {
    const Host* host = tale_.view.find(member);
    const PartitionRegistration* kept = tale_.causes.registration(kept_in(turn.group), at);
    if (host == nullptr) return {};
    const HostIndex by = kept == nullptr ? tale_.causes.controller() : tale_.causes.host_of(kept->leader);
    const Reason silent = tale_.causes.silence(host->index, by, at);
    return silent && silent.lasts ? silent : tale_.causes.trouble(host->index, by, at);
  }

  // Members look at the topics they read every metadata.max.age.ms.
  Reason grown(const RebalanceTurn& turn) const {
    const bool old_ones = turn.who.empty() || turn.reason == GroupReason::rejoin ||
                          turn.reason == GroupReason::metadata || turn.reason == GroupReason::subscription;
    if (!old_ones || turn.reason == GroupReason::leave || turn.reason == GroupReason::expired) return {};
    Instant before = kStart;
    for (const RebalanceTurn& other : tale_.chronicle.rebalances())
      if (other.group == turn.group && other.begin < turn.begin) before = other.begin;
    for (const GroupSpec& group : tale_.view.scenario().consumers)
      for (const Causes::Growth& growth : tale_.causes.growths()) {
        const std::string& topic = tale_.view.names().topics[static_cast<std::size_t>(growth.topic.value())];
        const bool reads = std::find(group.topics.begin(), group.topics.end(), topic) != group.topics.end();
        if (group.name != turn.group || !reads || growth.at < before || growth.at > turn.begin) continue;
        const Duration age = group.prototype.config.client.metadata_max_age;
        return {(turn.who.empty() ? "it" : joined(turn.who)) + " noticed the new partitions of " + topic +
                    ", which grew at " + instant_text(growth.at) + "; metadata.max.age.ms is " + short_duration(age),
                growth.event};
      }
    return {};
  }

  Reason why_begun(const RebalanceTurn& turn) const {
    if (const Reason why = grown(turn)) return why;
    if (turn.who.empty()) return {turn.reason == GroupReason::metadata ? "the topic changed" : "", 0};
    const bool one = turn.who.size() == 1;
    const std::string who = joined(turn.who);
    const ConsumerDriver* member = driver(turn.who.front());
    switch (turn.reason) {
      case GroupReason::join:
        return {who + (one ? " joins" : " join"), 0};
      case GroupReason::leave:
        if (turn.rarely_polled && member != nullptr)
          return {who + " did not poll for max.poll.interval.ms, " +
                      short_duration(member->member.config.max_poll_interval) + ", and was put out" +
                      between_polls(member->member),
                  0};
        return {who + (one ? " leaves" : " leave"), 0};
      case GroupReason::expired: {
        const Reason silent = trouble(turn, turn.who.front(), turn.begin);
        // A static member says no goodbye: it falls silent.
        if (!silent && member != nullptr && turn.busy.contains(turn.who.front()))
          return {who + " did not poll for max.poll.interval.ms, " +
                      short_duration(member->member.config.max_poll_interval) +
                      ", and sent no heartbeat from then on; session.timeout.ms is " +
                      short_duration(member->member.config.session_timeout) + between_polls(member->member),
                  0};
        std::string text = "no heartbeat from " + who;
        if (member != nullptr) {
          const Duration session = member->member.config.session_timeout;
          text += " for " + short_duration(session) + taken_over(turn, turn.begin - session);
        }
        return {silent ? text + ": it " + silent.text : text, silent.event};
      }
      case GroupReason::rejoin:
        if (reads_on(turn))
          return {"partitions were given up that others are to have" +
                      (member == nullptr || turn.end == kNever || turn.end - turn.begin < kSecondRound
                           ? ""
                           : "; all join again, each with its next heartbeat, and heartbeat.interval.ms is " +
                                 short_duration(member->member.config.heartbeat_interval)),
                  0};
        if (Reason outage = nobody_answered(turn)) {
          outage.text = who + (one ? " joins" : " join") + " again after no broker answered: " + outage.text;
          return outage;
        }
        return {who + (one ? " joins again" : " join again"), 0};
      case GroupReason::subscription:
        return {who + (one ? " changes its subscription" : " change their subscriptions"), 0};
      case GroupReason::metadata:
        return {who + " saw that the topic changed", 0};
      case GroupReason::pending_sync:
        return {who + " did not take its partitions", 0};
      case GroupReason::none:
        break;
    }
    return {};
  }

  // How much work may lie between two calls of poll().
  static std::string between_polls(const MemberSpec& member) {
    const Duration each{member.process.kind == DistributionSpec::Kind::constant ? member.process.first : 0};
    const std::int64_t most = member.config.max_poll_records;
    if (each * most < member.config.max_poll_interval) return "";
    if (most == 1) return ": one record takes it " + short_duration(each);
    return ": one poll gives it up to " + records_text(most) + ", " + short_duration(each) + " each";
  }

  // Shortly before all brokers were away at once, which makes clients begin anew with what they know.
  Reason nobody_answered(const RebalanceTurn& turn) const {
    const Host* member = tale_.view.find(turn.who.front());
    if (member == nullptr) return {};
    std::vector<BrokerId> all;
    Instant last = kStart;  // to go
    const auto silent = [&](BrokerId id, Instant at) {
      return tale_.causes.silence(tale_.causes.host_of(id), member->index, at);
    };
    for (const Host& host : tale_.view.hosts()) {
      if (host.role != Role::broker) continue;
      const Reason away = silent(host.node, turn.begin);
      if (!away || away.from == kNever) return {};
      last = std::max(last, away.from);
      all.push_back(host.node);
    }
    for (const BrokerId id : all)
      if (const Reason away = silent(id, last); !away || !away.lasts) return {};
    Reason why = of_each(all, [&](BrokerId id) { return silent(id, last); });
    if (all.size() == 1) why.text.replace(0, 2, brokers_text(all));
    return why;
  }

  // A new coordinator gives every member its whole session again.
  std::string taken_over(const RebalanceTurn& turn, Instant since) const {
    constexpr Duration kLoading = 500ms;
    const Causes::Change* before = nullptr;
    for (const Causes::Change& change : tale_.causes.changes(kept_in(turn.group))) {
      const bool other = before != nullptr && before->after.leader != change.after.leader;
      if (other && change.after.leader.known() && change.at <= since && since - change.at < kLoading)
        return " after " + brokers_text({change.after.leader}) + " took over at " + instant_text(change.at);
      before = &change;
    }
    return "";
  }

  // Each with what kept it: "billing/2, which crashed at 21 s, and billing/3, busy with records since 20 s".
  Reason whom(const RebalanceTurn& turn, const std::vector<std::string>& names, Instant end) const {
    std::vector<std::pair<std::string, std::vector<std::string>>> alike;
    Reason first;
    for (const std::string& name : names) {
      std::string kept;
      if (const auto busy = turn.busy.find(name); busy != turn.busy.end()) {
        kept = ", busy since " + instant_text(busy->second) + with_what(name, end - busy->second);
      } else if (const Reason reason = trouble(turn, name, end);
                 reason && (turn.predecessor || reason.until > turn.begin)) {
        kept = ", which " + reason.text;
        if (!first) first = reason;
      }
      auto same = std::find_if(alike.begin(), alike.end(), [&](const auto& one) { return one.first == kept; });
      if (same == alike.end()) same = alike.insert(same, {kept, {}});
      same->second.push_back(name);
    }
    first.text.clear();
    for (const auto& [kept, who] : alike) first.text += (first.text.empty() ? "" : ", and ") + joined(who) + kept;
    return first;
  }

  // A listener runs inside poll(), too.
  std::string with_what(const std::string& name, Duration span) const {
    const ConsumerDriver* member = driver(name);
    const Duration listens{member == nullptr ? 0 : member->member.on_revoked.takes.first};
    if (listens > Duration{} && listens * 2 >= span)
      return " in its rebalance listener, which takes " + short_duration(listens);
    return " with records" + each_takes(name);
  }

  std::string each_takes(const std::string& name) const {
    const ConsumerDriver* member = driver(name);
    if (member == nullptr || member->member.process.kind != DistributionSpec::Kind::constant) return "";
    const Duration each{member->member.process.first};
    return each > Duration{} ? " that take it " + short_duration(each) + " each" : "";
  }

  // What ended the wait for members that did not come.
  std::string given_up(const RebalanceTurn& turn, Duration waited) const {
    const ConsumerDriver* member = turn.waits.empty() ? nullptr : driver(turn.waits.front());
    if (member == nullptr || turn.end == kNever) return "";
    const ConsumerConfig& config = member->member.config;
    const bool busy = turn.busy.contains(turn.waits.front()) && !turn.predecessor;
    if (busy || waited >= config.max_poll_interval)
      return std::string{", and went on without "} + (turn.waits.size() == 1 ? "it" : "them") +
             "; max.poll.interval.ms is " + short_duration(config.max_poll_interval);
    return "; session.timeout.ms is " + short_duration(config.session_timeout);
  }

  // Whom, or what, the others waited for.
  Reason why_so_long(const RebalanceTurn& turn) const {
    const Instant end = std::min(turn.end, tale_.view.now());
    if (end - turn.begin < kSlow) return {};
    const std::string waited = "waited " + short_duration(end - turn.begin);
    if (turn.waits.empty()) {
      // Heartbeats and joins are answered when what the coordinator wrote is copied to all in sync.
      const TopicPartition kept = kept_in(turn.group);
      for (const Causes::Change& change : tale_.causes.changes(kept))
        if (change.at > turn.begin && change.at <= end && end - change.at < 1s)
          return {waited + " until " + tale_.view.names().name(kept) + " was copied to all in sync", change.event};
      if (turn.last.empty()) return {waited, 0};
      // All had come: an empty group waits for more.
      const Duration more = tale_.view.scenario().cluster.config.group_initial_rebalance_delay;
      if (turn.last_came != kNever && more > Duration{} && end - turn.last_came >= more - 100ms)
        return {waited + " for more members, as the group was empty; group.initial.rebalance.delay.ms is " +
                    short_duration(more),
                0};
    }
    Reason waited_for =
        whom(turn, turn.waits.empty() ? std::vector{turn.last} : turn.waits, turn.predecessor ? turn.begin : end);
    waited_for.text = waited + " for " + (turn.predecessor ? "the old process of " : "") + waited_for.text +
                      given_up(turn, end - turn.begin);
    return waited_for;
  }

  TopicPartition kept_in(const std::string& group) const { return offsets_partition(tale_.view, group); }

  static Reason both(const Reason& first, const Reason& second) {
    if (!first) return second;
    return {second ? first.text + "; " + second.text : first.text, first.event != 0 ? first.event : second.event};
  }

  bool formation(const RebalanceTurn& turn) const {
    for (const RebalanceTurn& other : tale_.chronicle.rebalances())
      if (other.group == turn.group) return &other == &turn;
    return false;
  }

  // Since when nobody was in the group; kNever: somebody was.
  Instant empty_since(const RebalanceTurn& turn) const {
    const RebalanceTurn* last = nullptr;
    for (const RebalanceTurn& other : tale_.chronicle.rebalances())
      if (other.group == turn.group && other.begin < turn.begin) last = &other;
    return last == nullptr || last->members > 0 ? kNever : last->end;
  }

  // A long one is told twice: when the group stops, and when it goes on.
  bool is_long(const RebalanceTurn& turn) const {
    return !formation(turn) && empty_since(turn) == kNever &&
           std::min(turn.end, tale_.view.now()) - turn.begin >= kLongPause;
  }

  void begins(const Happening& one, const RebalanceTurn& turn) {
    if (turn.end == kNever)
      add(one, StoryKind::bad, turn.group + " begins to rebalance and does not end",
          both(why_begun(turn), why_so_long(turn)), 88);
    else if (is_long(turn))
      add(one, StoryKind::group,
          turn.group + (reads_on(turn)   ? " begins to rebalance and reads on"
                        : own_past(turn) ? " begins to rebalance and waits for the old process of " + turn.waits.front()
                                         : " begins to rebalance: whoever polls waits for all others"),
          why_begun(turn), 82);
    else
      return;
    lines_.back().tells_of("pause", turn.group);
  }

  // Its only member waits for nobody but itself.
  static bool own_past(const RebalanceTurn& turn) {
    return turn.members == 1 && turn.predecessor && turn.waits.size() == 1;
  }

  void ends(const Happening& one, const RebalanceTurn& turn) {
    const std::string members = std::to_string(turn.members) + (turn.members == 1 ? " member" : " members");
    if (turn.members == 0) return add(one, StoryKind::group, "nobody is left in " + turn.group, why_begun(turn), 55);
    const Duration delay = tale_.view.scenario().cluster.config.group_initial_rebalance_delay;
    const Duration waited = turn.end - turn.begin;
    const bool delayed = waited >= delay && delay > Duration{};
    if (formation(turn)) {
      const Reason why{delayed ? "it waited " + short_duration(delay) + " for more, group.initial.rebalance.delay.ms"
                               : ""};
      return add(one, StoryKind::group, turn.group + " begins to read with " + members, why, 20);
    }
    if (const Instant since = empty_since(turn); since != kNever) {
      const Reason why{"nobody was in it since " + instant_text(since) +
                       (delayed ? "; it waited " + short_duration(waited) +
                                      " for more to join, group.initial.rebalance.delay.ms is " + short_duration(delay)
                                : "")};
      add(one, StoryKind::group, turn.group + " reads again, with " + members, why,
          turn.end - since >= kLongPause ? 85 : 72);
      return lines_.back().tells_of("pause", turn.group);
    }
    const Toll toll = toll_of(turn);
    const bool missed = turn.reason == GroupReason::expired || turn.rarely_polled;
    add(one, StoryKind::group, turn.group + " has rebalanced, " + members + what_paused(turn, toll),
        is_long(turn) ? why_so_long(turn) : both(why_begun(turn), why_so_long(turn)),
        toll.longest >= kLongPause || is_long(turn) || missed ? 85 : 72);
    lines_.back().tells_of("pause", turn.group);
  }

  // Its members keep their partitions while they join again (KIP-429).
  bool reads_on(const RebalanceTurn& turn) const {
    for (const GroupSpec& group : tale_.view.scenario().consumers) {
      const std::vector<std::string>& names = group.prototype.config.partition_assignment_strategy;
      if (group.name == turn.group)
        return std::all_of(names.begin(), names.end(), [](const std::string& name) {
          const core::Assignor* assignor = core::find_assignor(name);
          return assignor != nullptr && assignor->cooperative;
        });
    }
    return false;
  }

  // What a rebalance did to partitions.
  struct Toll {
    std::int64_t moved = 0, paused = 0;
    Duration longest{};
  };

  Toll toll_of(const RebalanceTurn& turn) const {
    Toll toll;
    const GroupHistory* history = tale_.view.history().group(turn.group);
    if (history == nullptr) return toll;
    for (const Rebalance& one : history->rebalances) {
      if (one.begin != turn.begin) continue;
      toll.moved = one.moved;
      for (const Rebalance::Pause& pause : pauses_of(*history, one, tale_.view.now())) {
        if (pause.end > pause.begin) ++toll.paused;
        toll.longest = std::max(toll.longest, pause.end - pause.begin);
      }
    }
    return toll;
  }

  std::string what_paused(const RebalanceTurn& turn, const Toll& toll) const {
    const std::string count = toll.moved == 0 ? "none" : std::to_string(toll.moved);
    const std::string longest = short_duration(toll.longest);
    if (toll.paused == 0) return reads_on(turn) ? "; nothing paused" : "";
    if (!reads_on(turn)) return "; partitions paused up to " + longest + ", " + count + " moved";
    if (toll.moved == toll.paused) return "; " + count + " moved and paused, up to " + longest + ", the others went on";
    return "; " + std::to_string(toll.paused) + (toll.paused == 1 ? " partition" : " partitions") + " paused up to " +
           longest + ", the others went on; " + count + " moved";
  }

  const Tale& tale_;
  std::vector<StoryLine>& lines_;
};

}  // namespace

void tell_groups(const Tale& tale, std::vector<StoryLine>& lines) { GroupTeller{tale, lines}.tell(); }

void tell_rebalance(const Tale& tale, const Happening& began, std::vector<StoryLine>& lines) {
  const std::size_t number = std::get<RebalanceBegan>(began.what).number;
  GroupTeller{tale, lines}.tell_begin(began, tale.chronicle.rebalances()[number]);
}

}  // namespace kafkasim::sim
