// What the controller decided: who was fenced, who leads, who is in sync, and why.
#include <algorithm>
#include <map>
#include <set>

#include "sim/fault/timeline.hpp"
#include "sim/host/host.hpp"
#include "sim/record/awaited.hpp"
#include "sim/record/chronicle.hpp"
#include "sim/report/story.hpp"
#include "sim/report/story_causes.hpp"
#include "sim/scenario/scenario.hpp"
#include "sim/text/number_text.hpp"
#include "sim/view.hpp"

namespace kafkasim::sim {
namespace {

using Brokers = std::vector<BrokerId>;

std::string ids(Brokers all) {
  std::sort(all.begin(), all.end());
  std::string text;
  for (const BrokerId id : all) text += (text.empty() ? "" : ",") + std::to_string(id.value());
  return text.empty() ? "none" : text;
}

bool among(const Brokers& all, BrokerId id) { return std::find(all.begin(), all.end(), id) != all.end(); }

Brokers missing(const Brokers& all, const Brokers& others) {
  Brokers rest;
  for (const BrokerId id : all)
    if (!among(others, id)) rest.push_back(id);
  return rest;
}

// What the controller committed within a blink belongs together.
struct Commit {
  Instant at{};
  std::uint64_t event = 0, last_event = 0;
  Brokers fenced, unfenced;
  std::map<TopicPartition, std::pair<const PartitionChanged*, const PartitionChanged*>> changes;  // first and last
  bool empty() const { return fenced.empty() && unfenced.empty() && changes.empty(); }
};

// The parts of a line, with the reasons for them, each once.
struct Parts {
  std::vector<std::string> texts, reasons;
  int weight = 0;
  std::uint64_t cause = 0;
  std::string undo{};  // of the last text

  void add(std::string text, int heavy) {
    texts.push_back(std::move(text));
    weight = std::max(weight, heavy);
  }
  void because(const Reason& reason) {
    if (!reason) return;
    if (std::find(reasons.begin(), reasons.end(), reason.text) == reasons.end()) reasons.push_back(reason.text);
    if (cause == 0) cause = reason.event;
  }
  static std::string sentence(const std::vector<std::string>& all) {
    std::string text;
    for (const std::string& one : all) text += (text.empty() ? "" : "; ") + one;
    return text;
  }
};

// What became of one partition.
struct Told {
  std::string name, text;  // "t-0", "broker 2 leads t-0, ISR 2,3"
  std::string many;        // of several: "get another leader"
  int weight = 0;
  std::string undo{};  // what takes it back: "t-0: ISR 2 -> 2,3"
};

void say(const std::vector<Told>& all, Parts& into) {
  constexpr std::size_t kNamed = 3;
  std::map<std::string, std::vector<std::string>> alike;
  for (const Told& one : all) alike[one.many].push_back(one.name);
  for (const Told& one : all) {
    std::vector<std::string>& names = alike[one.many];
    if (all.size() <= 2 || names.size() == 1) {
      into.add(one.text, one.weight);
      into.undo = one.undo;
    } else if (names.size() > 1) {
      into.add((names.size() <= kNamed ? joined(names) : std::to_string(names.size()) + " partitions") + " " + one.many,
               one.weight);
    }
    if (all.size() > 2) names.clear();
  }
}

// "billing and the transactions of bank".
struct Coordinated {
  std::vector<std::string> groups{}, producers{};
  void add(const Coordinated& others) {
    groups.insert(groups.end(), others.groups.begin(), others.groups.end());
    producers.insert(producers.end(), others.producers.begin(), others.producers.end());
  }
  std::string text() const {
    std::string of = producers.empty() ? "" : "the transactions of " + joined(producers);
    return joined(groups) + (groups.empty() || producers.empty() ? "" : " and ") + of;
  }
};

class ElectionTeller {
 public:
  ElectionTeller(const Tale& tale, std::vector<StoryLine>& lines) : tale_{tale}, lines_{lines} {
    for (const GroupSpec& group : tale.view.scenario().consumers)
      if (const TopicPartition tp = offsets_partition(tale.view, group.name); tp.topic.known())
        kept_[tp].groups.push_back(group.name);
    for (const ProducerSpec& producer : tale.view.scenario().producers)
      if (const TopicPartition tp = transactions_partition(tale.view, producer.transactional_id);
          tp.topic.known() && !producer.transactional_id.empty())
        kept_[tp].producers.push_back(producer.name);
  }

  void tell() {
    for (const Happening& one : tale_.chronicle.all()) {
      if (!commit_.empty() && (one.at - commit_.at > kBlink || std::holds_alternative<EntryTurn>(one.what))) close();
      if (const auto* fencing = std::get_if<BrokerFencing>(&one.what))
        (fencing->fenced ? open(one).fenced : open(one).unfenced).push_back(fencing->broker);
      else if (const auto* change = std::get_if<PartitionChanged>(&one.what))
        changed(one, *change);
    }
    if (!commit_.empty()) close();
  }

 private:
  static constexpr Duration kBlink = 20ms;
  static constexpr Duration kLongScan = 5s;

  Commit& open(const Happening& one) {
    if (commit_.empty()) commit_ = {.at = one.at, .event = one.event, .fenced = {}, .unfenced = {}, .changes = {}};
    commit_.last_event = one.event;
    return commit_;
  }

  void changed(const Happening& one, const PartitionChanged& change) {
    if (change.before.replicas.empty()) return;
    const auto [at, fresh] = open(one).changes.try_emplace(change.partition, &change, &change);
    at->second.second = &change;
  }

  void close() {
    const Commit commit = std::exchange(commit_, {});
    Parts parts;
    if (!commit.fenced.empty()) fenced(commit, parts);
    if (!commit.unfenced.empty()) {
      const Reason refused = was_refused(commit);
      const Return way = how_it_came_back(commit);
      parts.add(brokers_text(commit.unfenced) + (commit.unfenced.size() > 1 ? " are back" : " is back"),
                refused || way.scan >= kLongScan || !way.forgot.empty() ? 82 : 60);
      parts.because({way.text()});
      parts.cause = refused.event;
    }
    std::vector<Parts> apart = partitions(commit, parts);
    for (Parts& one : apart)
      if (one.cause == 0) one.cause = parts.cause;
    add(commit, parts, commit.fenced.empty() && !commit.unfenced.empty() ? StoryKind::good : StoryKind::election);
    for (const Parts& one : apart) add(commit, one, StoryKind::election);
  }

  void add(const Commit& commit, const Parts& parts, StoryKind kind) {
    if (parts.texts.empty()) return;
    StoryLine line{commit.at, kind, Parts::sentence(parts.texts), Parts::sentence(parts.reasons)};
    line.weight = parts.weight;
    line.event = commit.event;
    line.last_event = commit.last_event;
    line.cause = parts.cause;
    if (parts.texts.size() == 1) line.undo = parts.undo;
    lines_.push_back(std::move(line));
  }

  // The outage lasts longer than the fault: a process takes its time to start, and copies again what it lost.
  struct Return {
    Instant at{};
    Instant started = kNever;  // the command was given
    Duration scan{};           // of its logs
    std::int64_t lost = 0;     // records of its own logs
    bool copies = false;       // ... that another one still has
    bool alone = false;        // ... that nobody else has
    Instant went = kNever;     // the process before ended
    std::string forgot{};      // the controller that was restarted since and does not know of that one
    std::string text() const {
      constexpr Duration kTelling = 1s;
      std::vector<std::string> parts;
      if (started != kNever && at - started >= kTelling) parts.push_back("started at " + instant_text(started));
      if (scan >= kTelling)
        parts.push_back("it scanned its logs for " + short_duration(scan) + ", as its old process had not closed them");
      if (lost > 0)
        parts.push_back("it lost " + records_text(lost) + " of its own logs" +
                        (copies && alone ? ": what others have it copies again, the rest is gone"
                         : copies        ? " and copies again what others have"
                                         : ""));
      if (!forgot.empty())
        parts.push_back("no wait for its last session: " + forgot + " was restarted and has forgotten it");
      return Parts::sentence(parts);
    }
  };

  Return how_it_came_back(const Commit& commit) const {
    Return way{.at = commit.at};
    for (const Happening& one : tale_.chronicle.all()) {
      if (one.at > commit.at) break;
      if (const auto* process = std::get_if<ProcessTurn>(&one.what)) {
        const bool his = among(commit.unfenced, tale_.view.host(one.who).node);
        if (his && process->state == ProcessTurn::State::running) way.scan = process->scan;
        if (his && process->state != ProcessTurn::State::running)
          way = {.at = commit.at, .lost = process->lost, .went = one.at};
      }
      if (const auto* fencing = std::get_if<BrokerFencing>(&one.what);
          fencing != nullptr && !fencing->fenced && among(commit.unfenced, fencing->broker) && one.at < commit.at)
        way = {.at = commit.at};  // an earlier return
      const auto* entry = std::get_if<EntryTurn>(&one.what);
      if (entry == nullptr || entry->entry == EntryTurn::kNothing) continue;
      const std::vector<HostIndex>& hosts = tale_.view.timeline().entries[entry->entry].hosts;
      const Verb verb = tale_.view.scenario().timeline[entry->entry].verb;
      const bool stops = verb == Verb::crash || verb == Verb::power_loss || verb == Verb::shutdown;
      if ((verb == Verb::start || (entry->ended && stops)) &&
          std::any_of(hosts.begin(), hosts.end(),
                      [&](HostIndex host) { return among(commit.unfenced, tale_.view.host(host).node); }))
        way.started = one.at;
    }
    way.copies = others_lead(commit, false);
    way.alone = others_lead(commit, true);
    const Duration session = tale_.view.scenario().cluster.config.broker_session_timeout;
    const HostIndex controller = tale_.causes.controller();
    if (way.went != kNever && commit.at - way.went < session && !was_refused(commit) &&
        tale_.causes.back(controller, way.went, commit.at) != kNever)
      way.forgot = tale_.view.host(controller).name;
    return way;
  }

  // Something of what those who are back have copies of; `alone`: something that nobody else has a copy of.
  bool others_lead(const Commit& commit, bool alone) const {
    for (const TopicId topic : tale_.view.topics_of_interest())
      for (const TopicPartition tp : tale_.view.partitions(topic))
        if (const PartitionRegistration* now = tale_.causes.registration(tp, commit.at);
            now != nullptr &&
            (alone ? now->replicas.size() == 1 : now->leader.known() && !among(commit.unfenced, now->leader)) &&
            std::any_of(now->replicas.begin(), now->replicas.end(),
                        [&](BrokerId id) { return among(commit.unfenced, id); }))
          return true;
    return false;
  }

  // Somebody was there earlier and had to wait: the line that says why leads to this one.
  Reason was_refused(const Commit& commit) const {
    const Duration session = tale_.view.scenario().cluster.config.broker_session_timeout;
    for (const Happening& one : tale_.chronicle.all())
      if (const auto* refused = std::get_if<BrokerRegistered>(&one.what);
          refused != nullptr && among(commit.unfenced, refused->broker) && one.at < commit.at &&
          commit.at - one.at < session)
        return {"refused", one.event};
    return {};
  }

  void fenced(const Commit& commit, Parts& parts) {
    parts.add("controller fences " + brokers_text(commit.fenced), 75);
    bool told = false;  // that it would go
    Reason why = of_each(commit.fenced, [&](BrokerId broker) {
      const HostIndex host = tale_.causes.host_of(broker);
      const Reason silent = tale_.causes.silence(host, tale_.causes.controller(), commit.at);
      if (silent) return silent;
      const Reason any = tale_.causes.trouble(host, tale_.causes.controller(), commit.at);
      told = told || any;
      return any;
    });
    if (!told) why.text = no_heartbeat(commit, why) + (why ? ": " + why.text : "");
    parts.because(why);
  }

  // The controller counts from the last heartbeat, which came before the trouble, or from its own start.
  std::string no_heartbeat(const Commit& commit, const Reason& why) const {
    constexpr Duration kRounding = 300ms;
    const Duration session = tale_.view.scenario().cluster.config.broker_session_timeout;
    std::string text = "no heartbeat for " + short_duration(session);
    const Instant back = why ? tale_.causes.back(tale_.causes.controller(), why.from, commit.at) : kNever;
    if (back != kNever && commit.at - back >= session - kRounding)
      text += " after the controller came back at " + instant_text(back);
    else if (why && commit.at - session + kRounding < why.from && commit.at - session >= kStart)
      text += ", since " + instant_text(commit.at - session);
    return text;
  }

  // Reasons that are true of some partitions only make lines of their own.
  std::vector<Parts> partitions(const Commit& commit, Parts& parts) {
    std::vector<std::pair<Reason, std::vector<Told>>> alike;
    std::map<BrokerId, Coordinated> coordinators;  // unknown: nobody
    for (const auto& [tp, pair] : commit.changes) {
      const PartitionRegistration& before = pair.first->before;
      const PartitionRegistration& after = pair.second->after;
      const bool transactions = tp.topic == tale_.view.names().transactions_topic;
      if (transactions || tp.topic == tale_.view.names().offsets_topic) {
        const auto kept = kept_.find(tp);
        if (kept == kept_.end()) continue;
        if (after.leader != before.leader)
          coordinators[after.leader].add(kept->second);
        else if (!transactions)
          waits_for_copies(commit, tp, kept->second.groups, before, after, parts);
        continue;
      }
      const Brokers lost = missing(before.isr, after.isr), new_ones = missing(after.isr, before.isr);
      const bool led = after.leader != before.leader;
      if (!led && lost.empty() && new_ones.empty()) continue;
      Reason why = led ? why_led(commit, tp, pair.first->unclean || pair.second->unclean, before, after)
                       : why_behind(commit, lost, after.leader);
      if (!led && why && comes_and_goes(tp, lost, after))
        why.text +=
            "; with fewer than min.insync.replicas the high watermark stands still, and reaching that makes it in sync "
            "again";
      auto same = std::find_if(alike.begin(), alike.end(), [&](const auto& one) { return one.first.text == why.text; });
      if (same == alike.end()) same = alike.insert(same, {why, {}});
      same->second.push_back(led ? new_leader(commit, tp, before, after) : new_isr(tp, before, after, lost.empty()));
    }
    for (const auto& [broker, whom] : coordinators)
      parts.add((broker.known() ? brokers_text({broker}) + " coordinates " : "nobody coordinates ") + whom.text(),
                broker.known() ? 58 : 84);
    std::vector<Parts> apart;
    for (const auto& [why, told] : alike) {
      Parts& into = !why || alike.size() == 1 ? parts : apart.emplace_back();
      say(told, into);
      into.because(why);
    }
    return apart;
  }

  Told new_leader(const Commit& commit, TopicPartition tp, const PartitionRegistration& before,
                  const PartitionRegistration& after) const {
    const std::string name = tale_.view.names().name(tp);
    if (!after.leader.known()) return {name, "nobody leads " + name, "have no leader", 86};
    const bool calm = before.leader.known() && commit.fenced.empty();  // a hand-over, nobody is missed
    const std::string broker = "broker " + std::to_string(after.leader.value());
    const bool again = !before.leader.known() && last_leader(tp, commit.at) == after.leader;
    return {name, broker + " leads " + name + ", ISR " + ids(after.isr),
            again ? "are led by " + broker + " again" : "get another leader",
            calm                                                        ? 62
            : before.leader.known() && !among(before.isr, after.leader) ? 90  // how may it?
                                                                        : 82};
  }

  // Who led before nobody did.
  BrokerId last_leader(TopicPartition tp, Instant before) const {
    BrokerId last;
    for (const Causes::Change& change : tale_.causes.changes(tp))
      if (change.at < before && change.after.leader.known()) last = change.after.leader;
    return last;
  }

  Told new_isr(TopicPartition tp, const PartitionRegistration& before, const PartitionRegistration& after,
               bool grows) const {
    const std::string name = tale_.view.names().name(tp);
    return {name, name + ": ISR " + ids(before.isr) + " -> " + ids(after.isr),
            grows ? "grow their ISR" : "shrink their ISR",
            grows                   ? 35
            : after.isr.size() == 1 ? 70  // whoever loses that one loses all
                                    : 55,
            name + ": ISR " + ids(after.isr) + " -> " + ids(before.isr)};
  }

  Reason why_led(const Commit& commit, TopicPartition tp, bool unclean, const PartitionRegistration& before,
                 const PartitionRegistration& after) const {
    if (!after.leader.known())
      return {after.replicas.size() == 1 ? "there is no other replica" : "no other replica was in sync"};
    // Kafka calls it unclean when the last one in sync comes back; nobody else has anything that it lacks.
    const bool last = among(before.isr, after.leader) || among(before.elr, after.leader) ||
                      among(before.last_known_elr, after.leader);
    if (unclean && after.replicas.size() > 1 && last) return {"it was the last one in sync"};
    if (unclean && after.replicas.size() > 1) {
      const std::int64_t cost = lost_by_election(tale_, tp, commit.event, commit.last_event);
      return {"unclean election: nobody in sync was there; it cost " +
              (cost == 0 ? "nothing that was acknowledged" : grouped(cost) + " acknowledged records")};
    }
    if (before.leader.known() && !among(before.isr, after.leader) && among(before.elr, after.leader))
      return {"broker " + std::to_string(after.leader.value()) +
              " was not in sync, but nothing has been committed without it: it was in the ELR"};
    if (!before.leader.known() || among(commit.fenced, before.leader)) return {};
    const bool preferred = after.leader == after.replicas.front();
    if (preferred && among(after.isr, before.leader)) return {"it is the preferred leader"};
    Reason old = tale_.causes.trouble(tale_.causes.host_of(before.leader), tale_.causes.controller(), commit.at);
    if (old) old.text = "broker " + std::to_string(before.leader.value()) + " " + old.text;
    return old;
  }

  Reason why_behind(const Commit& commit, const Brokers& lost, BrokerId leader) const {
    Brokers behind;
    for (const BrokerId broker : lost)
      if (!among(commit.fenced, broker)) behind.push_back(broker);
    if (behind.empty()) return {};
    Reason why = of_each(behind, [&](BrokerId broker) {
      return tale_.causes.trouble(tale_.causes.host_of(broker), tale_.causes.host_of(leader), commit.at);
    });
    if (behind.size() == 1 && why) why.text.replace(0, 2, brokers_text(behind));
    const Duration patience = tale_.view.scenario().cluster.config.replica_lag_time_max;
    if (!why)
      why.text = brokers_text(behind) + (behind.size() > 1 ? " were" : " was") +
                 " behind for replica.lag.time.max.ms, " + short_duration(patience);
    else if (why.from != kNever && commit.at - why.from >= patience)
      why.text += "; replica.lag.time.max.ms is " + short_duration(patience);
    return why;
  }

  // A slow follower that leaves a partition below its minimum, and is back each time without having caught up.
  bool comes_and_goes(TopicPartition tp, const Brokers& lost, const PartitionRegistration& after) const {
    if (lost.size() != 1 || std::ssize(after.isr) >= tale_.view.metadata().effective_min_isr(tp.topic)) return false;
    const Duration patience = tale_.view.scenario().cluster.config.replica_lag_time_max;
    int times = 0;
    const Causes::Change* last = nullptr;
    Instant back = kNever;
    for (const Causes::Change& change : tale_.causes.changes(tp)) {
      const bool was = last != nullptr && among(last->after.isr, lost.front());
      const bool is = among(change.after.isr, lost.front());
      if (!was && is) back = change.at;
      if (was && !is && back != kNever && change.at - back <= 2 * patience) ++times;
      last = &change;
    }
    return times >= 2;
  }

  // The partition in which members and commits of groups are kept: a rebalance may have waited for who left its ISR.
  void waits_for_copies(const Commit& commit, TopicPartition tp, const std::vector<std::string>& groups,
                        const PartitionRegistration& before, const PartitionRegistration& after, Parts& parts) const {
    const Brokers lost = missing(before.isr, after.isr);
    std::vector<std::string> waited;
    for (const RebalanceTurn& turn : tale_.chronicle.rebalances())
      if (std::find(groups.begin(), groups.end(), turn.group) != groups.end() && turn.begin < commit.at &&
          turn.end >= commit.at)
        waited.push_back(turn.group);
    if (waited.empty() || lost.empty()) return;
    parts.add(tale_.view.names().name(tp) + ", which keeps the commits of " + joined(groups) + ": ISR " +
                  ids(before.isr) + " -> " + ids(after.isr),
              84);
    parts.because(why_behind(commit, lost, after.leader));
  }

  const Tale& tale_;
  std::vector<StoryLine>& lines_;
  Commit commit_;
  std::map<TopicPartition, Coordinated> kept_;  // by internal partition: whoever leads that coordinates them
};

}  // namespace

void tell_elections(const Tale& tale, std::vector<StoryLine>& lines) { ElectionTeller{tale, lines}.tell(); }

}  // namespace kafkasim::sim
