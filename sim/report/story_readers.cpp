// What members read: where they went on, what came again, what nobody worked through.
#include <algorithm>
#include <map>
#include <set>

#include "sim/check/history.hpp"
#include "sim/fault/timeline.hpp"
#include "sim/host/host.hpp"
#include "sim/measure/names.hpp"
#include "sim/record/chronicle.hpp"
#include "sim/report/story.hpp"
#include "sim/report/story_causes.hpp"
#include "sim/scenario/scenario.hpp"
#include "sim/text/number_text.hpp"
#include "sim/verdict/verdict.hpp"
#include "sim/view.hpp"
#include "sim/workload/consumer_driver.hpp"

namespace kafkasim::sim {
namespace {

class ReaderTeller {
 public:
  ReaderTeller(const Tale& tale, std::vector<StoryLine>& lines) : tale_{tale}, lines_{lines} {}

  void tell() {
    for (const Happening& one : tale_.chronicle.all()) {
      if (const auto* position = std::get_if<PositionTurn>(&one.what))
        goes_on(one, *position);
      else if (const auto* stale = std::get_if<StaleTurn>(&one.what))
        reads_on(one, *stale);
    }
    forgotten_pauses();
    for (const GroupSpec& group : tale_.view.scenario().consumers) {
      disordered(group);
      waits_for_bytes(group);
      unworked(group);
    }
  }

 private:
  void add(const Happening& one, StoryKind kind, std::string text, const Reason& why, int weight) {
    lines_.push_back({one.at, kind, std::move(text), why.text, weight});
    lines_.back().event = lines_.back().last_event = one.event;
    lines_.back().cause = why.event;
  }

  static std::string group_of(const std::string& member) { return member.substr(0, member.rfind('/')); }

  std::string where(const std::vector<TopicPartition>& partitions) const {
    constexpr std::size_t kNamed = 3;
    std::set<std::string> names;
    for (const TopicPartition tp : partitions) names.insert(tale_.view.names().name(tp));
    return names.size() <= kNamed ? joined({names.begin(), names.end()}) : std::to_string(names.size()) + " partitions";
  }

  // Its group took its partitions away while it said nothing; it has not heard of that yet.
  void reads_on(const Happening& one, const StaleTurn& turn) {
    const Reason silent = tale_.causes.silence(one.who, tale_.causes.controller(), one.at);
    add(one, StoryKind::bad,
        tale_.view.host(one.who).name + " goes on where it stood: " + records_text(turn.records) +
            (turn.records == 1 ? " is" : " are") + " read twice, by it and by others",
        {silent ? "it " + silent.text + "; its partitions have other owners since" : "its partitions have other owners",
         silent.event},
        87);
    lines_.back().tells_of("duplicated", group_of(tale_.view.host(one.who).name));
  }

  // What was paused is handed out again, and nobody has resumed it.
  void forgotten_pauses() {
    std::map<std::pair<HostIndex, Instant>, std::vector<const PausedPartition*>> together;
    for (const PausedPartition& one : tale_.chronicle.paused())
      if (one.end == PausedPartition::End::forgotten) together[{one.who, one.until}].push_back(&one);
    for (const auto& [when, all] : together) {
      std::vector<TopicPartition> partitions;
      for (const PausedPartition* one : all) partitions.push_back(one->partition);
      const std::string& who = tale_.view.host(when.first).name;
      StoryLine line{when.second, StoryKind::bad,
                     who + " reads " + where(partitions) + " again, though nobody has resumed " +
                         (all.size() == 1 ? "it" : "them"),
                     "the rebalance took all partitions back and gave them out anew: a pause does not survive that"};
      line.weight = 86;
      line.event = line.last_event = all.front()->event;
      lines_.push_back(std::move(line));
    }
  }

  // A commit says that the work is done, whether it is or not.
  void unworked(const GroupSpec& spec) {
    const GroupHistory* history = tale_.view.history().group(spec.name);
    if (history == nullptr) return;
    struct Sum {
      std::int64_t records = 0;
      Unworked first;
      Instant last = kStart;
    };
    std::map<bool, Sum> by_end;  // killed?
    for (const Unworked& one : history->unworked()) {
      Sum& sum = by_end[killed(one)];
      if (sum.records == 0 || one.at < sum.first.at) sum.first = one;
      sum.records += one.records;
      sum.last = std::max(sum.last, one.at);
    }
    for (const auto& [by_force, sum] : by_end) {
      const std::string& member = tale_.view.host(sum.first.member).name;
      std::string text = records_text(sum.records) + " of " + spec.name + (sum.records == 1 ? " is" : " are") +
                         " committed and will never be worked through";
      if (sum.last > sum.first.at) text += ", until " + instant_text(sum.last);
      StoryLine line{sum.first.at, StoryKind::bad, std::move(text),
                     by_force ? member + " committed them first and was killed before the work"
                     : commits_by_itself(sum.first.member)
                         ? "close() commits whatever poll() has returned"
                         : member + " had committed them and was closed before the work"};
      line.weight = 96;
      line.tells_of("skipped", spec.name);
      lines_.push_back(std::move(line));
    }
  }

  bool commits_by_itself(HostIndex who) const {
    const MemberSpec& member = tale_.view.consumer_driver(who)->member;
    return member.commit == CommitMode::automatic && member.config.enable_auto_commit;
  }

  bool killed(const Unworked& work) const {
    for (const Happening& one : tale_.chronicle.all()) {
      const auto* turn = std::get_if<ProcessTurn>(&one.what);
      if (turn == nullptr || one.who != work.member || one.at != work.at) continue;
      if (!turn->entry)  // a record's
        return tale_.view.consumer_driver(work.member)->member.failure.then == OnRecordFailure::crash;
      const Verb verb = tale_.view.scenario().timeline[*turn->entry].verb;
      return verb == Verb::crash || verb == Verb::power_loss;
    }
    return false;
  }

  void goes_on(const Happening& one, const PositionTurn& turn) {
    const std::string& member = tale_.view.host(one.who).name;
    const std::string who = turn.partitions.size() == 1 ? member : group_of(member);
    const std::string in = where(turn.partitions);
    const std::string nothing =
        (turn.forgotten ? "what it had committed is gone" + where_to(one) : why_uncommitted(one, turn)) +
        std::string{", and auto.offset.reset is "};
    const std::string told =
        turn.why == PositionSet::Why::committed ? "the group's offsets were reset" : "it was told to seek";
    if (turn.why == PositionSet::Why::truncated)
      add(one, StoryKind::bad, who + " is set back in " + in + " to " + grouped(turn.to.value()),
          {"the log was cut below it"}, 81);
    else if (turn.deleted > 0)
      add(one, StoryKind::bad,
          who + " skips " + records_text(turn.deleted + turn.unread) + " of " + in + " that it never read",
          {why_skipped(turn)}, 91);
    else if (turn.unread > 0 && turn.sought)
      add(one, StoryKind::bad, who + " skips " + records_text(turn.unread) + " of " + in, {told}, 84);
    else if (turn.unread > 0 && passes_over(one, turn))
      add(one, StoryKind::group,
          who + " begins at the end of " + in + ": " +
              (turn.unread == 1 ? "the record before is" : "the " + records_text(turn.unread) + " before are") +
              " not for it",
          {nothing + "latest"}, misses_much(turn) ? 88 : 60);
    else if (turn.unread > 0)
      add(one, StoryKind::bad, who + " goes on at the end of " + in + " and never reads " + records_text(turn.unread),
          {nothing + "latest"}, 88);
    else if (turn.again > 0)
      add(one, StoryKind::bad,
          who + " goes back in " + in + ": " + records_text(turn.again) +
              (turn.again == 1 ? " comes again" : " come again"),
          {turn.sought ? told
           : turn.why == PositionSet::Why::committed
               ? (turn.again == 1 ? "it was" : "they were") + std::string{" handed out and not committed"} +
                     done(turn) + interval(one, turn)
               : nothing + "earliest"},
          85);
    else if (turn.missed > 0)
      add(one, StoryKind::bad,
          who + " begins at the start of " + in + ": the " + records_text(turn.missed) + " before " +
              (turn.missed == 1 ? "is" : "are") + " deleted already",
          {"retention does not wait for readers"}, 75);
    else if (turn.ahead > 0 && turn.why == PositionSet::Why::reset_earliest)
      add(one, StoryKind::group,
          who + " begins at the start of " + in + ", " + records_text(turn.ahead) +
              (turn.ahead == 1 ? " lies there" : " lie there"),
          {nothing + "earliest"}, came_later(one) ? 55 : 12);
    if (turn.unread + turn.deleted + turn.again > 0)
      lines_.back().tells_of(turn.unread + turn.deleted > 0 ? "skipped" : "duplicated", group_of(member));
  }

  // Records come again: somebody had them, and left no offset behind.
  std::string why_uncommitted(const Happening& one, const PositionTurn& turn) const {
    const MemberSpec& member = tale_.view.consumer_driver(one.who)->member;
    if (turn.again == 0) return "nothing was committed";
    if (member.commit == CommitMode::none) return "it never commits";
    if (!commits_by_itself(one.who)) return "nothing was committed yet";
    return "nothing was committed yet: poll() does that every " + short_duration(member.config.auto_commit_interval);
  }

  // Why no commit is there any more.
  std::string where_to(const Happening& one) const {
    const auto& entries = tale_.view.scenario().timeline;
    std::string why;
    for (std::size_t i = 0; i < entries.size(); ++i) {
      const EntryState& state = tale_.view.timeline().entries[i];
      if (state.struck > one.at) continue;
      if (entries[i].verb == Verb::delete_group && state.got == "ok" &&
          entries[i].call.group == group_of(tale_.view.host(one.who).name))
        return ": the operator had deleted the group";
      const bool brokers = !state.hosts.empty() && tale_.view.host(state.hosts.front()).role == Role::broker;
      if (brokers && (entries[i].verb == Verb::power_loss || entries[i].verb == Verb::lose_data))
        why = " with the data of " + hosts_text(tale_.view, state.hosts);
    }
    if (!why.empty()) return why;
    return "; offsets.retention.minutes is " +
           std::to_string(tale_.view.scenario().cluster.config.offsets_retention / 1min);
  }

  // A fifth of all that the run writes there, or more.
  bool misses_much(const PositionTurn& turn) const {
    std::int64_t all = 0;
    for (const TopicPartition tp : turn.partitions) all += tale_.view.history().partition(tp).log_end;
    return turn.unread * 5 >= all;
  }

  // The group has no other position there: what lies before it was never its business.
  bool passes_over(const Happening& one, const PositionTurn& turn) const {
    const std::string& member = tale_.view.host(one.who).name;
    const GroupHistory* history = tale_.view.history().group(member.substr(0, member.rfind('/')));
    if (history == nullptr) return false;
    const auto began = history->began.find(turn.partitions.front());
    return began != history->began.end() && began->second == turn.to.value();
  }

  // Only what had been worked through is done twice.
  static std::string done(const PositionTurn& turn) {
    if (turn.worked >= turn.again) return "";
    if (turn.worked == 0) return turn.again == 1 ? ", nor worked through" : ", and none of them worked through";
    return ", and " + grouped(turn.worked) + " of them worked through";
  }

  // How often it commits by itself.
  std::string interval(const Happening& one, const PositionTurn& turn) const {
    if (!commits_by_itself(one.who)) return "";
    const Duration usual = tale_.view.consumer_driver(one.who)->member.config.auto_commit_interval;
    if (turn.committed > kStart && one.at - turn.committed > 2 * usual)
      return "; the last commit is that of " + instant_text(turn.committed);
    return "; auto.commit.interval.ms is " +
           short_duration(tale_.view.consumer_driver(one.who)->member.config.auto_commit_interval);
  }

  // What it would have read next was gone; where it went on instead is for auto.offset.reset to say.
  static std::string why_skipped(const PositionTurn& turn) {
    if (turn.unread == 0) return "they had been deleted";
    const std::string rest = "; auto.offset.reset is latest, so it goes on at the end";
    return (turn.deleted == 1 ? "1 had" : grouped(turn.deleted) + " had") + " been deleted" + rest;
  }

  // Its group did not begin with the run: what lay there already is news.
  bool came_later(const Happening& one) const {
    const std::string& member = tale_.view.host(one.who).name;
    for (const RebalanceTurn& turn : tale_.chronicle.rebalances())
      if (member.starts_with(turn.group + "/")) return turn.begin > kStart + 1s;
    return false;
  }

  // Records of a key that lie in several partitions, where somebody has looked at what came in which order.
  void disordered(const GroupSpec& spec) {
    const GroupHistory* history = tale_.view.history().group(spec.name);
    const bool split = std::any_of(tale_.verdict.producers.begin(), tale_.verdict.producers.end(),
                                   [](const auto& one) { return one.second.split_keys > 0; });
    if (history == nullptr || history->deliveries.empty() || !split) return;
    Subject subject;
    subject.group = spec.name;
    subject.word = "key";
    std::map<Instant, std::int64_t> dates;
    for (const Name& name : member_names())
      if (name.name == "out_of_order" && name.signature == "G, key")
        name.dates({tale_.view, subject, &tale_.verdict}, dates);
    std::int64_t records = 0;
    for (const auto& [at, count] : dates) records += count;
    if (records <= history->redelivered) return;  // what is read again is no disorder
    StoryLine line{dates.begin()->first, StoryKind::bad,
                   spec.name + " reads " + records_text(records) + " behind later ones of the same key",
                   "their keys lie in several partitions"};
    if (dates.rbegin()->first > dates.begin()->first) line.text += ", until " + instant_text(dates.rbegin()->first);
    for (const Causes::Growth& growth : tale_.causes.growths()) {
      const std::string& topic = tale_.view.names().topic(growth.topic);
      if (growth.at > line.at || std::find(spec.topics.begin(), spec.topics.end(), topic) == spec.topics.end())
        continue;
      line.why += " since " + topic + " grew at " + instant_text(growth.at);
      line.cause = growth.event;
      break;
    }
    line.weight = 92;
    line.tells_of("reordered", spec.name);
    lines_.push_back(std::move(line));
  }

  // A fetch that asks for more bytes than arrive while it may wait is always answered late.
  void waits_for_bytes(const GroupSpec& group) {
    const ConsumerConfig& config = group.prototype.config;
    const GroupHistory* history = tale_.view.history().group(group.name);
    if (config.fetch_min_bytes <= 1 || history == nullptr || history->delivered == 0) return;
    std::int64_t bytes = 0;
    for (const ProducerSpec& producer : tale_.view.scenario().producers) {
      const bool read = std::any_of(group.topics.begin(), group.topics.end(), [&](const std::string& topic) {
        return std::find(producer.topics.begin(), producer.topics.end(), topic) != producer.topics.end();
      });
      const Host* host = read ? tale_.view.find(producer.name) : nullptr;
      const ProducerHistory* written = host == nullptr ? nullptr : tale_.view.history().producer(host->index);
      if (written == nullptr) continue;
      for (const auto& [size, count] : written->batch_bytes) bytes += size * count;
    }
    const std::int64_t millis = std::max<std::int64_t>(1, (tale_.view.now() - kStart) / 1ms);
    const std::int64_t arrives = bytes / millis * (config.fetch_max_wait / 1ms);
    if (arrives >= config.fetch_min_bytes || history->end_to_end.percentile(50, 100) * 8 < config.fetch_max_wait)
      return;
    StoryLine line{std::min(history->reads_since, tale_.view.now()), StoryKind::bad,
                   "every fetch of " + group.name + " waits for " + short_duration(config.fetch_max_wait),
                   "fetch.min.bytes is " + size_text(config.fetch_min_bytes) + ", and some " + size_text(arrives) +
                       " arrive in that time"};
    line.weight = 88;
    lines_.push_back(std::move(line));
  }

  const Tale& tale_;
  std::vector<StoryLine>& lines_;
};

}  // namespace

void tell_readers(const Tale& tale, std::vector<StoryLine>& lines) { ReaderTeller{tale, lines}.tell(); }

std::int64_t two_digits(std::int64_t count) {
  std::int64_t unit = 1;
  while (count / unit >= 100) unit *= 10;
  return (count + unit / 2) / unit * unit;
}

std::string records_text(std::int64_t count) { return grouped(count) + (count == 1 ? " record" : " records"); }

}  // namespace kafkasim::sim
