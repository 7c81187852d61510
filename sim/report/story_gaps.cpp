// Readers that get nothing though more is written: held back by others, by a transaction or by themselves.
#include "sim/report/story_gaps.hpp"

#include <algorithm>

#include "sim/check/history.hpp"
#include "sim/check/outages.hpp"
#include "sim/host/host.hpp"
#include "sim/record/awaited.hpp"
#include "sim/record/chronicle.hpp"
#include "sim/report/story.hpp"
#include "sim/report/story_parts.hpp"
#include "sim/scenario/scenario.hpp"
#include "sim/text/number_text.hpp"
#include "sim/view.hpp"
#include "sim/workload/consumer_driver.hpp"
#include "sim/workload/producer_driver.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kLongGap = 5s;  // what takes less is the rhythm of batches ...
constexpr Duration kShorter = 3s;  // ... unless another partition waits longer for the same reason

class GapTeller {
 public:
  GapTeller(const Tale& tale, std::vector<StoryLine>& lines) : tale_{tale}, lines_{lines} {}

  // Records are taken, and readers get none: what they may read ends there, or somebody told them not to.
  std::vector<ReadingGap> tell(const GroupSpec& group) {
    const GroupHistory* history = tale_.view.history().group(group.name);
    std::vector<ReadingGap> all, shorter;
    for (const auto& [tp, gap] : history == nullptr ? PartitionMap<GapMeter>{} : history->gap_by_partition)
      for (const GapMeter::Window& window : gap.windows(tale_.view.now())) {
        if (window.end - window.begin < kShorter || producers_wait(tp, window)) continue;
        Reason why = uncoordinated(group, *history, window);
        if (!why) why = leader_away(tp, window);
        if (!why) why = high_watermark(tp, window);
        const bool held = !why;
        if (held && group.prototype.config.read_committed) why = open_transaction(tp, window);
        if (!why) why = paused(group, tp, window);
        if (!why) why = place_kept(*history, tp, window);
        if (!why) continue;
        if (window.end - window.begin < kLongGap) {
          shorter.push_back({window, why, {tp}, held});
          continue;
        }
        const auto same = std::find_if(all.begin(), all.end(), [&](const ReadingGap& one) {
          return one.why.text == why.text &&
                 std::max(one.window.end, window.end) - std::min(one.window.end, window.end) < 1s;
        });
        if (same == all.end())
          all.push_back({window, why, {tp}, held});
        else
          same->where.push_back(tp);
      }
    for (ReadingGap& one : all) {
      for (const ReadingGap& other : shorter)
        if (other.why.text == one.why.text && other.window.begin < one.window.end &&
            other.window.end > one.window.begin)
          one.shorter.push_back(tale_.view.names().name(other.where.front()) + " for " +
                                short_duration(other.window.end - other.window.begin));
      add(group, one);
    }
    return all;
  }

 private:
  void add(const GroupSpec& group, const ReadingGap& gap) {
    const GapMeter::Window& window = gap.window;
    std::vector<std::string> names;
    for (const TopicPartition tp : gap.where) names.push_back(tale_.view.names().name(tp));
    const std::string where = names.size() <= 3 ? joined(names) : std::to_string(names.size()) + " partitions";
    // Whoever is the reason comes first.
    StoryLine line{gap.why.from < window.end ? std::max(window.begin, gap.why.from) : window.begin, StoryKind::bad,
                   group.name + " reads nothing of " + where + " for " + short_duration(window.end - window.begin) +
                       (gap.shorter.empty() ? "" : ", of " + joined(gap.shorter)),
                   gap.why.text, gap.held ? 91 : 86};
    line.cause = gap.why.event;
    line.tells_of("outage", group.name);
    lines_.push_back(std::move(line));
  }

  // Most of the time one transaction was open there, the first of those that were.
  Reason open_transaction(TopicPartition tp, const GapMeter::Window& window) const {
    const LongTransaction* longest = nullptr;
    Duration most = (window.end - window.begin) / 2;
    for (const LongTransaction& one : tale_.chronicle.long_transactions()) {
      const Duration both = std::min(one.until, window.end) - std::max(one.since, window.begin);
      if (one.partition != tp || both <= most) continue;
      most = both;
      longest = &one;
    }
    if (longest == nullptr) return {};
    const std::string& who = tale_.view.host(longest->whose).name;
    const Instant middle = window.begin + (window.end - window.begin) / 2;
    const Reason gone = tale_.causes.silence(longest->whose, tale_.causes.controller(), middle);
    const bool ended = gone && gone.lasts;
    const ProducerSpec& spec = tale_.view.scenario().producers[tale_.view.producer_driver(longest->whose)->spec];
    // Soon another one coordinates it, and yet its producer waits for the old one.
    if (const Reason stands =
            ended ? Reason{} : coordinator_away(tale_, longest->whose, window.begin + (window.end - window.begin) / 4))
      return {"a transaction of " + who + " is open since " + instant_text(longest->since) +
                  ", and isolation.level=read_committed waits for its end: " + stands.text,
              stands.event, stands.from};
    // Its coordinator looks for such transactions every ten seconds.
    const bool hangs =
        std::min(longest->until, tale_.view.now()) - longest->since > spec.config.transaction_timeout + 20s;
    return {"a transaction of " + who + " is open since " + instant_text(longest->since) +
                (ended ? ", as " + who + " " + gone.text : "") +
                (hangs ? "; no coordinator knows of it, so no time-out ends it"
                       : "; isolation.level=read_committed reads on when it ends, up to 10 s after "
                         "transaction.timeout.ms, " +
                             short_duration(spec.config.transaction_timeout) + ", at the latest"),
            ended ? gone.event : longest->event, ended ? gone.from : longest->since};
  }

  Reason paused(const GroupSpec& group, TopicPartition tp, const GapMeter::Window& window) const {
    for (const PausedPartition& one : tale_.chronicle.paused()) {
      const Duration both = std::min(one.until, window.end) - std::max(one.since, window.begin);
      const std::string& who = tale_.view.host(one.who).name;
      if (one.partition == tp && who.starts_with(group.name + "/") && both * 2 > window.end - window.begin)
        return {who + " was told to pause at " + instant_text(one.since), 0, one.since};
    }
    return {};
  }

  // No rebalance tells of a static member that comes back in time, and nobody reads for it.
  Reason place_kept(const GroupHistory& history, TopicPartition tp, const GapMeter::Window& window) const {
    const auto owner = history.last_owner.find(tp);
    if (owner == history.last_owner.end()) return {};
    const MemberSpec& member = tale_.view.consumer_driver(owner->second)->member;
    const Instant middle = window.begin + (window.end - window.begin) / 2;
    const Reason away = tale_.causes.silence(owner->second, tale_.causes.controller(), middle);
    if ((!member.is_static && member.config.group_instance_id.empty()) || !away || !away.lasts) return {};
    return {"its reader was away, and nobody takes the place of a static member before session.timeout.ms, " +
                short_duration(member.config.session_timeout) + ", is over",
            away.event, away.from};
  }

  // Whoever writes is held up as well, and that is told.
  bool producers_wait(TopicPartition tp, const GapMeter::Window& window) const {
    for (const GapMeter::Window& other : outages_of(tale_.view, tp).windows(tale_.view.now()))
      if ((std::min(other.end, window.end) - std::max(other.begin, window.begin)) * 2 > window.end - window.begin)
        return true;
    return false;
  }

  // Nobody has written there meanwhile, so no producer tells of it.
  Reason leader_away(TopicPartition tp, const GapMeter::Window& window) const {
    const Instant middle = window.begin + (window.end - window.begin) / 2;
    const PartitionRegistration* then = tale_.causes.registration(tp, middle);
    if (then == nullptr) return {};
    if (!then->leader.known()) return {"nobody leads it"};
    Reason away = tale_.causes.silence(tale_.causes.host_of(then->leader), tale_.causes.controller(), middle);
    if (!away || !away.lasts) return {};
    away.text = brokers_text({then->leader}) + ", which led it, " + away.text;
    return away;
  }

  // A group that has not begun needs its coordinator.
  Reason uncoordinated(const GroupSpec& group, const GroupHistory& history, const GapMeter::Window& window) const {
    if (history.reads_since < window.end - std::min(kLongGap, window.end - kStart)) return {};
    const TopicPartition kept = offsets_partition(tale_.view, group.name);
    const Instant middle = window.begin + (window.end - window.begin) / 2;
    const PartitionRegistration* then = tale_.causes.registration(kept, middle);
    if (then == nullptr || then->leader.known()) return {};
    const auto away = [&](BrokerId id) {
      return tale_.causes.silence(tale_.causes.host_of(id), tale_.causes.controller(), middle);
    };
    Reason why = of_each(then->replicas, away);
    why.text = "nobody coordinates it: its offsets lie on " + brokers_text(then->replicas) + " alone" +
               (why ? ", and " + why.text : "");
    return why;
  }

  // First some in sync do not copy what comes; once they count no more, too few may be left.
  Reason high_watermark(TopicPartition tp, const GapMeter::Window& window) const {
    const Instant at = window.begin + 1s;
    const PartitionRegistration* then = tale_.causes.registration(tp, at);
    if (then == nullptr || !then->leader.known()) return {};
    const HostIndex leader = tale_.causes.host_of(then->leader);
    std::vector<BrokerId> behind;
    for (const BrokerId id : then->isr)
      if (const Reason silent = tale_.causes.silence(tale_.causes.host_of(id), leader, at);
          id != then->leader && silent && silent.lasts)
        behind.push_back(id);
    if (behind.empty()) return {};
    std::sort(behind.begin(), behind.end());
    // Once a leader does without them its readers go on: whatever lasts longer has another reason.
    for (const Causes::Change& change : tale_.causes.changes(tp))
      if (change.at > window.begin && change.at < window.end && without(behind, change.after.isr) &&
          std::ssize(change.after.isr) >= tale_.view.metadata().effective_min_isr(tp.topic) &&
          window.end - change.at > kLongGap)
        return {};
    Reason why = tale_.causes.waits("what is not copied to all in sync", {tp, then->leader, behind, false}, at);
    return then_left(tp, window, behind, why);
  }

  static bool without(const std::vector<BrokerId>& behind, const std::vector<BrokerId>& isr) {
    return std::none_of(behind.begin(), behind.end(),
                        [&](BrokerId id) { return std::find(isr.begin(), isr.end(), id) != isr.end(); });
  }

  // What became of them decides how long it lasts: a leader may go on without them, or not.
  Reason then_left(TopicPartition tp, const GapMeter::Window& window, const std::vector<BrokerId>& behind,
                   Reason why) const {
    const std::int32_t least = tale_.view.metadata().effective_min_isr(tp.topic);
    const std::string minimum = "min.insync.replicas is " + std::to_string(least);
    for (const Causes::Change& change : tale_.causes.changes(tp)) {
      if (change.at <= window.begin || change.at > window.end) continue;
      const std::vector<BrokerId>& isr = change.after.isr;
      const std::string in_sync =
          isr.size() == 1 ? "only one replica is in sync" : std::to_string(isr.size()) + " replicas are in sync";
      if (std::ssize(isr) < least)
        why.text += "; from " + instant_text(change.at) + " on " + in_sync + ": " + minimum +
                    ", and with fewer nothing new may be read";
      else if (without(behind, isr))
        why.text += "; from " + instant_text(change.at) + " on it does without those that are away, as " + minimum;
      else
        continue;
      if (why.event == 0) why.event = change.event;
      break;
    }
    return why;
  }

  const Tale& tale_;
  std::vector<StoryLine>& lines_;
};

}  // namespace

std::vector<ReadingGap> tell_reading_gaps(const Tale& tale, const GroupSpec& group, std::vector<StoryLine>& lines) {
  return GapTeller{tale, lines}.tell(group);
}

}  // namespace kafkasim::sim
