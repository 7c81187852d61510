// Readers that cannot keep up, what they wait for, and when they have caught up.
#include <algorithm>
#include <set>

#include "core/base/stable_order.hpp"
#include "sim/check/history.hpp"
#include "sim/fault/timeline.hpp"
#include "sim/host/host.hpp"
#include "sim/record/chronicle.hpp"
#include "sim/report/story.hpp"
#include "sim/report/story_causes.hpp"
#include "sim/report/story_gaps.hpp"
#include "sim/scenario/scenario.hpp"
#include "sim/text/number_text.hpp"
#include "sim/verdict/positions.hpp"
#include "sim/view.hpp"
#include "sim/workload/consumer_driver.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kLongLag = 5s;      // what takes less is the rhythm of batches
constexpr Duration kPassingLag = 20s;  // what takes less and is made up for matters little

const Pace::Member* member_in(const Pace& pace, HostIndex who) {
  const auto found = std::find_if(pace.members.begin(), pace.members.end(),
                                  [who](const Pace::Member& member) { return member.who == who; });
  return found == pace.members.end() ? nullptr : &*found;
}

// The time in which a member's backlog grew most while it owned the same partitions.
struct Stretch {
  HostIndex who = 0;
  const Pace::Member* first = nullptr;
  const Pace::Member* last = nullptr;
  Instant begin{}, end{};
  Instant since{};                   // it began to fall behind; by `begin` that showed
  bool over = false;                 // it has made up for it
  const Awaited* awaited = nullptr;  // whom it waited for, the last time that it had read all that it may
  std::int64_t came() const { return last->there - first->there; }
  std::int64_t read() const { return last->read - first->read; }
  std::int64_t growth() const { return came() - read(); }
};

class LagTeller {
 public:
  LagTeller(const Tale& tale, std::vector<StoryLine>& lines)
      : tale_{tale}, lines_{lines}, paces_{tale.chronicle.paces()} {}

  void tell() {
    for (const GroupSpec& group : tale_.view.scenario().consumers) {
      std::vector<HostIndex> members;
      for (const Host& host : tale_.view.hosts())
        if (host.role == Role::consumer && host.name.starts_with(group.name + "/")) members.push_back(host.index);
      const std::vector<ReadingGap> gaps = tell_reading_gaps(tale_, group, lines_);
      falls_behind(group, members, gaps);
      for (const HostIndex who : members) commits(who);
      catches_up(group.name, members);
    }
  }

 private:
  StoryLine& add(Instant at, StoryKind kind, std::string text, const Reason& why, int weight) {
    StoryLine& line = lines_.emplace_back(StoryLine{at, kind, std::move(text), why.text, weight});
    line.cause = why.event;
    return line;
  }

  static std::string rate(std::int64_t records, Duration span) {
    return per_second_text(records * 1'000'000 / std::max<std::int64_t>(1, span / 1ms));
  }

  std::string where(const std::vector<TopicPartition>& partitions) const {
    std::vector<std::string> names;
    for (const TopicPartition tp : partitions) names.push_back(tale_.view.names().name(tp));
    return names.size() <= 3 ? joined(names) : std::to_string(names.size()) + " partitions";
  }

  // --- behind ------------------------------------------------------------------------------------------------------

  Stretch worst(HostIndex who) const {
    Stretch best{.who = who};
    const Pace::Member *low = nullptr, *last = nullptr;
    std::size_t since = 0, from = 0, to = 0;
    std::int64_t most_at_once = 0;
    const std::int64_t batch = tale_.view.consumer_driver(who)->member.config.max_poll_records;
    for (std::size_t i = 0; i < paces_.size(); ++i) {
      const Pace::Member* now = member_in(paces_[i], who);
      if (now == nullptr || last == nullptr || last->owned != now->owned || now->read < last->read) low = nullptr;
      if (now != nullptr && low != nullptr)  // more than one poll returns: it was set forward
        most_at_once = std::max(most_at_once, std::min(now->read - last->read, batch));
      last = now;
      if (now == nullptr) continue;
      if (low == nullptr || now->backlog() <= low->backlog()) {
        low = now;
        since = i;
      } else if (best.first == nullptr || now->backlog() - low->backlog() > best.growth()) {
        best.first = low;
        best.last = now;
        from = since;
        to = i;
      }
    }
    // A member that works batch by batch is now and then a batch behind.
    if (best.first == nullptr || best.growth() * 4 < most_at_once * 5 || best.growth() * 40 < best.came()) return {};
    const std::int64_t least = best.first->backlog(), growth = best.growth();
    const std::size_t lowest = from;
    // What came before may be the rhythm of batches.
    for (std::size_t i = from; i < to; ++i)
      if (const Pace::Member* now = member_in(paces_[i], who); now->backlog() <= least + growth / 20) {
        best.first = now;
        from = i;
      }
    best.begin = paces_[from].at;
    best.end = paces_[to].at;
    const std::int64_t lead = (best.first->backlog() - least) * ((best.end - best.begin) / 1ms);
    const Instant began = best.begin - 1ms * (lead / std::max<std::int64_t>(1, best.growth()));
    for (std::size_t i = lowest; i <= from; ++i)
      if (i == lowest || paces_[i].at <= began) best.since = paces_[i].at;
    std::size_t held = 0;
    for (std::size_t i = from; i <= to; ++i)
      if (const Pace::Member* now = member_in(paces_[i], who); !now->awaited.behind.empty()) {
        best.awaited = &now->awaited;
        ++held;
      }
    if (held * 2 <= to - from) best.awaited = nullptr;
    for (std::size_t i = to; i < paces_.size(); ++i)
      if (const Pace::Member* now = member_in(paces_[i], who))
        best.over = best.over || now->backlog() <= least + growth / 10;
    return best;
  }

  // By the next look a cause that lies behind `begin` may have made the difference.
  bool began_with(const Stretch& stretch, Instant cause) const {
    return cause <= stretch.begin + 2 * tale_.chronicle.between_paces();
  }

  // Why it does no more: it may not, it cannot, or its work takes that long.
  Reason why_slow(const Stretch& stretch) const {
    const Duration span = stretch.end - stretch.begin;
    if (stretch.awaited != nullptr)
      return tale_.causes.waits("the rest", tale_.causes.in_sync_at(*stretch.awaited, stretch.begin), stretch.end);
    Reason trouble = tale_.causes.trouble(stretch.who, tale_.causes.controller(), stretch.begin + span / 2);
    if (trouble && trouble.lasts && began_with(stretch, trouble.from)) {
      trouble.text = "it " + trouble.text;
      return trouble;
    }
    for (const Happening& one : tale_.chronicle.all())
      if (const auto* still = std::get_if<StandstillTurn>(&one.what); still != nullptr && one.who == stretch.who)
        if ((std::min(still->until, stretch.end) - std::max(one.at, stretch.begin)) * 2 > span)
          return {"it stands in commitSync() since " + instant_text(one.at), one.event, one.at};
    const MemberSpec& member = tale_.view.consumer_driver(stretch.who)->member;
    const DistributionSpec& process = member.process;
    const std::int64_t threads = std::max<std::int64_t>(1, member.workers.threads);
    if (process.kind == DistributionSpec::Kind::constant &&
        Duration{process.first} * stretch.read() * 10 >= span * threads * 7)
      return {"each record takes " +
              (threads > 1 ? "one of its " + std::to_string(threads) + " threads " : std::string{"it "}) +
              short_duration(Duration{process.first})};
    // Nearly all of its polls are full.
    if (member.poll_every > Duration{} &&
        stretch.read() * (member.poll_every / 1ms) * 10 >= member.config.max_poll_records * (span / 1ms) * 7)
      return {"it polls every " + short_duration(member.poll_every) + ", and max.poll.records is " +
              grouped(member.config.max_poll_records)};
    return {};
  }

  // What lies in a member's partitions, and in the others of its group.
  struct Shares {
    std::int64_t mine = 0, own = 0;
    std::int64_t others = 0, partitions = 0;
    // Its partitions get that many times what the others do.
    bool more_than(std::int64_t times, std::int64_t by) const {
      return partitions > 0 && mine * partitions * by >= times * others * own;
    }
  };

  Shares shares(const GroupSpec& group, const Stretch& stretch) const {
    Shares all;
    for (const TopicPartition tp : partitions_read(tale_.view, group)) {
      if (tale_.view.history().partition(tp).created > stretch.begin) continue;  // it was not there yet
      const std::int64_t records = tale_.view.history().partition(tp).log_end;
      const std::vector<TopicPartition>& owned = stretch.first->owned;
      const bool his = std::find(owned.begin(), owned.end(), tp) != owned.end();
      (his ? all.mine : all.others) += records;
      ++(his ? all.own : all.partitions);
    }
    return all;
  }

  // Whoever owns the busiest partitions is not helped by more members.
  std::string uneven(const GroupSpec& group, const Stretch& stretch) const {
    const Shares all = shares(group, stretch);
    if (!all.more_than(2, 1)) return "";
    const std::int64_t each = stretch.came() * all.others /
                              std::max<std::int64_t>(1, all.mine * all.partitions / std::max<std::int64_t>(1, all.own));
    return "; each of the other " + std::to_string(all.partitions) + " partitions gets " +
           rate(each, stretch.end - stretch.begin);
  }

  // Keys fall on partitions by their hashes, so some get a few more.
  std::string more_keys(const GroupSpec& group, const Stretch& stretch) const {
    const Shares all = shares(group, stretch);
    if (all.own != 1 || all.more_than(2, 1) || !all.more_than(21, 20)) return "";
    for (const ProducerSpec& producer : tale_.view.scenario().producers)
      for (const std::string& topic : producer.topics)
        if ((producer.key.kind == KeySpec::Kind::uniform || producer.key.kind == KeySpec::Kind::sequence) &&
            std::find(group.topics.begin(), group.topics.end(), topic) != group.topics.end())
          return ", to which more keys belong than to others";
    return "";
  }

  // The last change of traffic by which it may have begun.
  Instant traffic_changed(const Stretch& stretch) const {
    Instant latest = kStart;
    const auto look = [&](Instant at) {
      if (at > stretch.since && began_with(stretch, at)) latest = std::max(latest, at);
    };
    for (std::size_t i = 0; i < tale_.view.scenario().timeline.size(); ++i)
      if (tale_.view.scenario().timeline[i].verb == Verb::rate) look(tale_.view.timeline().entries[i].struck);
    for (const ProducerSpec& producer : tale_.view.scenario().producers) {
      Instant at = kStart + producer.start.low;
      for (const RateStep& step : producer.rate.steps) look(at += step.length);
    }
    return latest;
  }

  // It did nothing wrong: it was not to read what came.
  static bool was_kept_from(const Stretch& stretch, const std::vector<ReadingGap>& gaps) {
    return std::any_of(gaps.begin(), gaps.end(), [&](const ReadingGap& one) {
      const bool his = std::any_of(one.where.begin(), one.where.end(), [&](TopicPartition tp) {
        return std::binary_search(stretch.first->owned.begin(), stretch.first->owned.end(), tp);
      });
      return one.held && his &&
             (std::min(one.window.end, stretch.end) - std::max(one.window.begin, stretch.begin)) * 2 >
                 stretch.end - stretch.begin;
    });
  }

  // For most of the time no broker served a partition of its own: that is told of the broker.
  bool was_unserved(const Stretch& stretch) const {
    return std::any_of(stretch.first->owned.begin(), stretch.first->owned.end(), [&](TopicPartition tp) {
      Duration unserved{};
      for (const DeadTime& dead : tale_.view.history().partition(tp).dead)
        unserved += std::max(Duration{}, std::min(dead.end, stretch.end) - std::max(dead.begin, stretch.begin));
      return unserved * 2 > stretch.end - stretch.begin;
    });
  }

  void falls_behind(const GroupSpec& group, const std::vector<HostIndex>& members,
                    const std::vector<ReadingGap>& gaps) {
    std::vector<Stretch> all;
    for (const HostIndex who : members)
      if (const Stretch stretch = worst(who); stretch.end - stretch.begin >= kLongLag &&
                                              !was_kept_from(stretch, gaps) && !was_unserved(stretch) &&
                                              (stretch.read() > 0 || (!stretch.awaited && why_slow(stretch))))
        all.push_back(stretch);
    if (all.empty()) return;
    stable_order(all, [](const auto& a, const auto& b) { return a.growth() > b.growth(); });
    const Stretch& first = all.front();
    const Duration span = first.end - first.begin;
    std::string text = tale_.view.host(first.who).name + " falls behind by " + rate(first.growth(), span);
    const bool passes = first.over && span < kPassingLag;
    if (passes) text += " for " + short_duration(span);
    if (all.size() > 1)
      text +=
          ", " + std::to_string(all.size() - 1) + (all.size() == 2 ? " other member" : " other members") + " by less";
    Reason why = why_slow(first);
    why.text = rate(first.came(), span) + (first.came() == 1 ? " comes" : " come") + " into " +
               where(first.first->owned) + more_keys(group, first) + ", and it reads " + rate(first.read(), span) +
               (why ? ": " + why.text : "") + uneven(group, first);
    const Instant cause = why.from == kNever ? kStart : why.from;
    add(std::max({first.since, cause, traffic_changed(first)}), StoryKind::bad, std::move(text), why, passes ? 45 : 87)
        .tells_of("lag", tale_.view.host(first.who).name);
  }

  // --- commits that take longer than the work ----------------------------------------------------------------------

  void commits(HostIndex who) {
    std::size_t looks = 0, inside = 0;
    const Pace::Member *first = nullptr, *last = nullptr;
    Instant begin{}, end{};
    for (const Pace& pace : paces_) {
      const Pace::Member* now = member_in(pace, who);
      if (first != nullptr && (now == nullptr || now->read < last->read))
        break;  // what it did until it was interrupted
      if (now == nullptr || now->backlog() == 0) continue;
      ++looks;
      inside += now->commits ? 1 : 0;
      if (first == nullptr) {
        first = now;
        begin = pace.at;
      }
      last = now;
      end = pace.at;
    }
    if (looks < 10 || inside * 2 < looks || last->read == first->read || stands_still(who)) return;
    const bool each = tale_.view.consumer_driver(who)->member.commit == CommitMode::sync_record;
    add(begin, StoryKind::bad, tale_.view.host(who).name + " spends most of its time in commitSync()",
        {(each ? "each record waits for its commit: it reads " : "each poll waits for its commit: it reads ") +
             rate(last->read - first->read, end - begin),
         0},
        87);
  }

  bool stands_still(HostIndex who) const {
    return std::any_of(tale_.chronicle.all().begin(), tale_.chronicle.all().end(), [who](const Happening& one) {
      return one.who == who && std::holds_alternative<StandstillTurn>(one.what);
    });
  }

  // --- caught up ---------------------------------------------------------------------------------------------------

  // Backlogs of a group while somebody read each of its partitions.
  struct Look {
    Instant at{};
    std::int64_t there = 0, backlog = 0;
  };
  std::vector<Look> looks_at(const std::vector<HostIndex>& members) const {
    std::size_t most = 0;
    std::vector<std::pair<std::size_t, Look>> all;
    for (const Pace& pace : paces_) {
      Look look{.at = pace.at};
      std::set<TopicPartition> owned;
      for (const HostIndex who : members)
        if (const Pace::Member* now = member_in(pace, who)) {
          look.there += now->there;
          look.backlog += now->backlog();
          owned.insert(now->owned.begin(), now->owned.end());
        }
      most = std::max(most, owned.size());
      all.emplace_back(owned.size(), look);
    }
    std::vector<Look> whole;
    for (const auto& [count, look] : all)
      if (count == most && most > 0) whole.push_back(look);
    return whole;
  }

  void catches_up(const std::string& group, const std::vector<HostIndex>& members) {
    const std::vector<Look> looks = looks_at(members);
    if (looks.size() < 3) return;
    const auto worst = std::max_element(looks.begin() + 1, looks.end(),
                                        [](const Look& a, const Look& b) { return a.backlog < b.backlog; });
    const auto each_second = [&](const Look& until) {  // that much comes
      return (until.there - looks.front().there) / std::max<std::int64_t>(1, (until.at - looks.front().at) / 1s);
    };
    const std::int64_t a_second = std::max(each_second(looks.back()), each_second(*worst));
    if (a_second == 0 || worst->backlog < 5 * a_second || worst->backlog <= looks.front().backlog) return;
    const auto done = std::find_if(worst, looks.end(), [&](const Look& look) { return look.backlog <= a_second; });
    if (done == looks.end() || done->at - worst->at < kLongLag) return;
    add(done->at, StoryKind::good, group + " has caught up",
        {"it was some " + records_text(two_digits(worst->backlog)) + " behind at " + instant_text(worst->at), 0}, 83);
  }

  const Tale& tale_;
  std::vector<StoryLine>& lines_;
  const std::vector<Pace>& paces_;
};

}  // namespace

void tell_lag(const Tale& tale, std::vector<StoryLine>& lines) { LagTeller{tale, lines}.tell(); }

}  // namespace kafkasim::sim
