// Why records lay in a log and a group was not handed them: what stood in the way at most of the instants.
#include <algorithm>
#include <array>
#include <optional>

#include "sim/check/history.hpp"
#include "sim/fault/timeline.hpp"
#include "sim/host/host.hpp"
#include "sim/record/awaited.hpp"
#include "sim/text/number_text.hpp"
#include "sim/why/cause.hpp"
#include "sim/why/examined.hpp"
#include "sim/why/failing_records.hpp"
#include "sim/workload/consumer_driver.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::int64_t kLooks = 16;

// The first that is true of an instant.
enum class Obstacle : std::uint8_t {
  none,
  unseen,       // no member knows the partition
  transaction,  // an open one, and only committed records are read
  nobody,       // no member's process runs
  leader,       // the partition's broker serves nobody
  coordinator,  // the group's does not, and the partition has no owner
  forming,      // the group has not begun
  rebalance,    // the partition has no owner
  reader,       // its owner is down, stands still or reaches nobody
  paused,       // its owner was told to pause it
  follower,     // the newest records wait for a replica in sync
};
constexpr std::size_t kObstacles = 11;

class WaitCause {
 public:
  WaitCause(const Examined& run, const Complaint& complaint)
      : run_{run}, complaint_{complaint}, group_{run.view().history().group(complaint.of)} {
    for (const GroupSpec& one : run.scenario().consumers)
      if (one.name == complaint.of) spec_ = &one;
  }

  Cause why(const Silence& wait) const {
    if (spec_ == nullptr || group_ == nullptr) return {};
    std::array<int, kObstacles> seen{};
    for (std::int64_t i = 0; i < kLooks; ++i) {
      const Instant at = wait.begin + wait.length() * (2 * i + 1) / (2 * kLooks);
      ++seen[static_cast<std::size_t>(obstacle(wait, at))];
    }
    const auto* const most = std::max_element(seen.begin() + 1, seen.end());
    if (*most < kLooks / 4) return {"", {}, wait.begin, wait.end};
    Cause cause = named(static_cast<Obstacle>(most - seen.begin()), wait);
    cause.words["where"] = run_.view().names().name(wait.partition);
    cause.words.emplace("partition", cause.words["where"]);
    cause.from = wait.begin;
    cause.to = wait.end;
    return cause;
  }

 private:
  Obstacle obstacle(const Silence& wait, Instant at) const {
    const bool owners_only = complaint_.harm == Harm::pause;
    if (const std::optional<WholeTransaction> open = owners_only ? std::nullopt : open_over(wait))
      if (open->begin <= at && at < open->end) return Obstacle::transaction;
    if (!anybody_runs(at)) return Obstacle::nobody;
    if (unseen(wait.partition, at)) return Obstacle::unseen;
    const HostIndex reader = reader_at(wait.partition, at);
    if (!owners_only && serves_nobody(wait.partition, reader, at)) return Obstacle::leader;
    if (spec_->assign.empty()) {
      const bool begun = at >= group_->reads_since;
      if ((!begun || pause_at(wait.partition, at) != nullptr) && coordinator_away(reader, at))
        return Obstacle::coordinator;
      if (!begun) return Obstacle::forming;
      if (pause_at(wait.partition, at) != nullptr) return Obstacle::rebalance;
    }
    if (stands_in_commit(reader, at) && coordinator_away(reader, at)) return Obstacle::coordinator;
    if (state_at(run_, reader, at) != ProcessTurn::State::running || cut_off(reader, wait.partition, at))
      return Obstacle::reader;
    if (is_paused(reader, wait.partition, at)) return Obstacle::paused;
    return slow_follower(wait.partition, at).empty() ? Obstacle::none : Obstacle::follower;
  }

  Cause named(Obstacle what, const Silence& wait) const {
    const Instant middle = wait.begin + wait.length() / 2;
    const HostIndex reader = reader_at(wait.partition, middle);
    const std::string& name = run_.view().host(reader).name;
    const bool gone = what == Obstacle::nobody || what == Obstacle::rebalance || what == Obstacle::reader;
    if (gone && dies_of_records(run_, *spec_, wait.end)) return {"ended-by-a-record"};
    switch (what) {
      case Obstacle::none:
        return {};
      case Obstacle::unseen:
        return {"partition-not-seen"};
      case Obstacle::transaction:
        return open_transaction(*open_over(wait), wait);
      case Obstacle::nobody:
        return ended(wait);
      case Obstacle::leader:
        return cause_of_silence(run_, complaint_, {reader, wait.partition, wait.begin, wait.end});
      case Obstacle::coordinator:
        return cause_of_silence(run_, complaint_,
                                {reader, offsets_partition(run_.view(), spec_->name), wait.begin, wait.end});
      case Obstacle::forming:
        return {"initial-rebalance-delay"};
      case Obstacle::rebalance:
        return rebalance(wait);
      case Obstacle::reader:
        return silent(reader, middle);
      case Obstacle::paused:
        return {"paused-by-the-application", {{"slow", name}}};
      case Obstacle::follower:
        return {"isr-waits-for-the-slowest", {{"slow", slow_follower(wait.partition, middle)}}};
    }
    return {};
  }

  // One that was open for most of the wait, with records in that partition.
  std::optional<WholeTransaction> open_over(const Silence& wait) const {
    std::optional<WholeTransaction> longest;
    if (spec_->members.empty() || !spec_->members.front().config.read_committed) return longest;
    const auto consider = [&](const WholeTransaction& one) {
      const Duration open = wait.within(one.begin, one.end);
      if (open * 2 > wait.length() && (!longest || open > wait.within(longest->begin, longest->end))) longest = one;
    };
    for (const WholeTransaction& one : run_.chronicle().transactions()) {
      const ProducerHistory* writer = run_.view().history().producer(one.who);
      if (writer != nullptr && writer->by_partition.contains(wait.partition)) consider(one);
    }
    // One that nobody ends is open in its partitions, and its coordinator knows nothing of it.
    for (const LongTransaction& one : run_.chronicle().long_transactions())
      if (one.partition == wait.partition) consider({one.whose, one.since, one.until});
    return longest;
  }

  Cause open_transaction(const WholeTransaction& open, const Silence& wait) const {
    const std::string& writer = run_.view().host(open.who).name;
    const Instant end = std::min(open.end, wait.end);  // an operator may have ended it in that partition alone
    const Reason gone =
        run_.causes().silence(open.who, run_.causes().controller(), open.begin + (end - open.begin) / 2);
    Duration timeout{};
    for (const ProducerSpec& one : run_.scenario().producers)
      if (one.name == writer) timeout = one.config.transaction_timeout;
    return {open.end - open.begin > timeout + 20s ? "hanging-transaction" : "open-transaction",
            {{"slow", writer},
             {"how", gone ? ", which " + gone.text + "," : ""},
             {"length", short_duration(end - open.begin)}}};
  }

  bool anybody_runs(Instant at) const {
    return std::any_of(run_.view().hosts().begin(), run_.view().hosts().end(), [&](const Host& host) {
      return host.role == Role::consumer && belongs(host.name, spec_->name) &&
             state_at(run_, host.index, at) == ProcessTurn::State::running;
    });
  }

  // It came later than the group, and has had no reader yet.
  bool unseen(TopicPartition tp, Instant at) const {
    const std::vector<Causes::Change>& changes = run_.causes().changes(tp);
    if (!spec_->assign.empty() || changes.empty() || changes.front().at <= group_->reads_since) return false;
    return std::none_of(run_.chronicle().paces().begin(), run_.chronicle().paces().end(), [&](const Pace& pace) {
      return pace.at <= at && std::any_of(pace.members.begin(), pace.members.end(), [&](const Pace::Member& member) {
               return belongs(run_.view().host(member.who).name, spec_->name) &&
                      std::binary_search(member.owned.begin(), member.owned.end(), tp);
             });
    });
  }

  // Who last owned it by then; before the first one any member.
  HostIndex reader_at(TopicPartition tp, Instant at) const {
    std::optional<HostIndex> reader;
    for (const Pace& pace : run_.chronicle().paces())
      for (const Pace::Member& member : pace.members)
        if ((pace.at <= at || !reader) && belongs(run_.view().host(member.who).name, spec_->name) &&
            std::binary_search(member.owned.begin(), member.owned.end(), tp))
          reader = member.who;
    if (reader) return *reader;
    for (const Host& host : run_.view().hosts())
      if (host.role == Role::consumer && belongs(host.name, spec_->name)) return host.index;
    return 0;
  }

  bool serves_nobody(TopicPartition tp, HostIndex reader, Instant at) const {
    const PartitionRegistration* then = run_.causes().registration(tp, at);
    if (then == nullptr) return false;
    if (!then->leader.known()) return true;
    const Reason gone = run_.causes().silence(run_.causes().host_of(then->leader), reader, at);
    return gone && gone.lasts && !gone.of;
  }

  bool coordinator_away(HostIndex reader, Instant at) const {
    const TopicPartition offsets = offsets_partition(run_.view(), spec_->name);
    return offsets.topic.known() && serves_nobody(offsets, reader, at);
  }

  bool stands_in_commit(HostIndex reader, Instant at) const {
    const auto& all = run_.chronicle().all();
    return std::any_of(all.begin(), all.end(), [&](const Happening& one) {
      const auto* still = std::get_if<StandstillTurn>(&one.what);
      return still != nullptr && one.who == reader && still->call == StandstillTurn::Call::commit && one.at <= at &&
             at < still->until;
    });
  }

  // It runs, and its link to the partition's broker carries nothing.
  bool cut_off(HostIndex reader, TopicPartition tp, Instant at) const {
    const PartitionRegistration* then = run_.causes().registration(tp, at);
    if (then == nullptr || !then->leader.known()) return false;
    const Reason gone = run_.causes().silence(reader, run_.causes().host_of(then->leader), at);
    return gone && gone.lasts && !gone.of;
  }

  const RebalanceFigures* pause_at(TopicPartition tp, Instant at) const {
    const std::string& name = run_.view().names().name(tp);
    for (const auto& [group, figures] : run_.result().groups)
      for (const RebalanceFigures& one : figures.rebalances)
        for (const auto& [partition, pause] : one.pauses)
          if (group == spec_->name && partition == name && pause.begin <= at && at < pause.end) return &one;
    return nullptr;
  }

  // Several may follow each other: the one that kept it waiting last. A static member comes back without any.
  Cause rebalance(const Silence& wait) const {
    const RebalanceFigures* figures = nullptr;
    for (std::int64_t i = 0; i < kLooks; ++i)
      if (const auto* one = pause_at(wait.partition, wait.begin + wait.length() * (2 * i + 1) / (2 * kLooks)))
        figures = one;
    for (const RebalanceTurn& turn : run_.chronicle().rebalances())
      if (figures != nullptr && turn.group == spec_->name && turn.generation.value() == figures->generation &&
          turn.end > wait.begin)
        return cause_of_rebalance(run_, complaint_, turn);
    const Instant middle = wait.begin + wait.length() / 2;
    return silent(reader_at(wait.partition, middle), middle);
  }

  // Nobody runs: they have not been started yet, their applications have ended with an exception, or somebody stopped
  // them.
  Cause ended(const Silence& wait) const {
    const auto comes_later = [&](const MemberSpec& member) {
      return member.start && wait.begin < kStart + member.start->low;
    };
    if (std::all_of(spec_->members.begin(), spec_->members.end(), comes_later)) return {"reader-came-late"};
    for (const Happening& one : run_.chronicle().all()) {
      const auto* failure = std::get_if<FailureTurn>(&one.what);
      if (failure == nullptr || failure->what != FailureTurn::What::calls || one.at > wait.end) continue;
      const ConsumerDriver* driver = run_.view().consumer_driver(one.who);
      if (driver != nullptr && driver->step == ConsumerDriver::Step::ended &&
          belongs(run_.view().host(one.who).name, spec_->name))
        return {"reader-ended", {{"slow", run_.view().host(one.who).name}, {"exception", failure->exception}}};
    }
    return {"client-not-running"};
  }

  Cause silent(HostIndex reader, Instant at) const {
    const std::string& name = run_.view().host(reader).name;
    if (state_at(run_, reader, at) == ProcessTurn::State::running) return {"client-cut-off", {{"who", name}}};
    const bool is_static = std::any_of(spec_->members.begin(), spec_->members.end(), [&](const MemberSpec& member) {
      return spec_->name + "/" + std::to_string(member.number) == name &&
             (member.is_static || !member.config.group_instance_id.empty());
    });
    if (state_at(run_, reader, at) == ProcessTurn::State::frozen) return {"client-not-running", {{"who", name}}};
    return {is_static ? "static-member-away" : "dead-member-until-session-ends", {{"slow", name}}};
  }

  // pause() holds until resume().
  bool is_paused(HostIndex reader, TopicPartition tp, Instant at) const {
    const std::string& name = run_.view().names().name(tp);
    bool paused = false;
    const std::vector<Entry>& timeline = run_.scenario().timeline;
    for (std::size_t i = 0; i < timeline.size(); ++i) {
      const EntryState& state = run_.view().timeline().entries[i];
      if ((timeline[i].verb != Verb::pause && timeline[i].verb != Verb::resume) || state.struck > at ||
          std::find(state.hosts.begin(), state.hosts.end(), reader) == state.hosts.end())
        continue;
      const auto& meant = timeline[i].call.partitions;
      const bool his = std::any_of(meant.begin(), meant.end(), [&](const AssignedPartition& one) {
        return one.topic + "-" + std::to_string(one.partition) == name;
      });
      if (meant.empty() || his) paused = timeline[i].verb == Verb::pause;
    }
    return paused;
  }

  std::string slow_follower(TopicPartition tp, Instant at) const {
    const PartitionRegistration* then = run_.causes().registration(tp, at);
    if (then == nullptr || !then->leader.known()) return "";
    for (const BrokerId id : then->isr) {
      if (id == then->leader) continue;
      const Reason late = run_.causes().trouble(run_.causes().host_of(id), run_.causes().host_of(then->leader), at);
      if (late && late.lasts) return "broker " + std::to_string(id.value());
    }
    return "";
  }

  const Examined& run_;
  const Complaint& complaint_;
  const GroupHistory* group_;
  const GroupSpec* spec_ = nullptr;
};

}  // namespace

ProcessTurn::State state_at(const Examined& run, HostIndex who, Instant at) {
  using enum ProcessTurn::State;
  std::optional<ProcessTurn::State> state;
  for (const Happening& one : run.chronicle().all()) {
    const auto* turn = std::get_if<ProcessTurn>(&one.what);
    if (turn == nullptr || one.who != who) continue;
    if (!state) state = turn->state == running ? down : running;
    if (one.at > at) break;
    state = turn->state;
  }
  return state.value_or(running);
}

bool dies_of_records(const Examined& run, const GroupSpec& group, Instant until) {
  const OnRecordFailure then = group.prototype.failure.then;
  if (!group.prototype.failure.given || (then != OnRecordFailure::crash && then != OnRecordFailure::close))
    return false;
  return std::any_of(run.chronicle().all().begin(), run.chronicle().all().end(), [&](const Happening& one) {
    const auto* turn = std::get_if<ProcessTurn>(&one.what);
    return turn != nullptr && !turn->entry && turn->state != ProcessTurn::State::running && one.at <= until &&
           belongs(run.view().host(one.who).name, group.name);
  });
}

Reason burden_on(const Examined& run, HostIndex who) {
  for (const Happening& one : run.chronicle().all()) {
    if (!std::holds_alternative<EntryTurn>(one.what)) continue;
    const Reason burden = run.causes().trouble(who, run.causes().controller(), one.at);
    if (burden && burden.lasts && burden.text.starts_with("has ")) return burden;
  }
  return {};
}

Reason lost_touch(const Examined& run, const std::string& group, HostIndex member, Instant at) {
  const TopicPartition offsets = offsets_partition(run.view(), group);
  const PartitionRegistration* then = offsets.topic.known() ? run.causes().registration(offsets, at) : nullptr;
  if (then == nullptr || !then->leader.known()) return {};
  const Reason gone = run.causes().silence(member, run.causes().host_of(then->leader), at);
  return gone.lasts && !gone.of ? gone : Reason{};
}

Cause cause_of_wait(const Examined& run, const Complaint& complaint, const Silence& wait) {
  return WaitCause{run, complaint}.why(wait);
}

Cause cause_of_waiting(const Examined& run, const Complaint& complaint) {
  const std::vector<Silence> all = silences_of(run.view(), complaint.of);
  if (complaint.number > 0)
    return complaint.number <= all.size() ? cause_of_wait(run, complaint, all[complaint.number - 1]) : Cause{};
  const auto longest = std::max_element(all.begin(), all.end(),
                                        [](const Silence& a, const Silence& b) { return a.length() < b.length(); });
  const Duration oldest{amount(run.result(), Harm::outage, complaint.of)};
  if (longest != all.end() && longest->length() * 2 > oldest)
    // The group's start explains no record that waited for longer than that.
    if (Cause cause = cause_of_wait(run, complaint, *longest);
        cause && (cause.id != "initial-rebalance-delay" || longest->length() * 10 > oldest * 9))
      return cause;
  // Some were handed out all the time: there was more to do than anybody did.
  if (Cause cause = cause_of_load(run, complaint)) return cause;
  Complaint slow = complaint;
  slow.harm = Harm::latency;
  return cause_of_latency(run, slow);
}

}  // namespace kafkasim::sim
