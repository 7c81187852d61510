// What a group was not handed, was handed twice or in another order, and what rebalances waited for.
#include <algorithm>
#include <vector>

#include "sim/check/history.hpp"
#include "sim/check/pause_parts.hpp"
#include "sim/fault/timeline.hpp"
#include "sim/host/host.hpp"
#include "sim/text/number_text.hpp"
#include "sim/why/cause.hpp"
#include "sim/why/examined.hpp"
#include "sim/why/failing_records.hpp"

namespace kafkasim::sim {
namespace {

constexpr const char* kTwins = "FencedInstanceIdException";

class ReadingCause {
 public:
  ReadingCause(const Examined& run, const Complaint& complaint) : run_{run}, complaint_{complaint} {}

  Cause find() {
    if (complaint_.harm == Harm::pause) return paused();
    if (complaint_.harm == Harm::reordered)
      if (Cause own = overtaken()) return own;
    // What was read a second time came behind later ones.
    const std::int64_t twice = amount(run_.result(), Harm::duplicated, complaint_.of);
    if (complaint_.harm == Harm::reordered && (twice == 0 || amount(run_.result(), complaint_) > twice))
      return disordered();
    for (const Happening& one : run_.chronicle().all()) {
      if (!belongs(run_.view().host(one.who).name, complaint_.of)) continue;
      if (complaint_.harm == Harm::duplicated || complaint_.harm == Harm::reordered)
        again(one);
      else
        skipped(one);
    }
    for (const auto& [name, figures] : run_.result().delivery)
      if (complaint_.harm == Harm::skipped && name == complaint_.of)
        count(given_up(), figures.abandoned, run_.view().now());
    if (complaint_.harm == Harm::skipped)
      if (const GroupHistory* group = run_.view().history().group(complaint_.of))
        for (const Unworked& work : group->unworked()) count({"committed-before-processing"}, work.records, work.at);
    return most();
  }

  // By whom it began, and for whom it waited.
  Cause waited_for(const RebalanceTurn& turn) const {
    const GroupSpec* spec = group();
    const RebalanceTurn* before = nullptr;
    for (const RebalanceTurn& one : run_.chronicle().rebalances())
      if (one.group == turn.group && one.begin < turn.begin) before = &one;
    if (before != nullptr && before->members == 0 && before->rarely_polled) return {"poll-interval-exceeded"};
    if (turn.generation.value() <= 1 || (before != nullptr && before->members == 0)) return {"initial-rebalance-delay"};
    if (Cause listeners = long_listener(turn)) return listeners;
    const bool removed = turn.reason == GroupStateChanged::Reason::expired || !turn.waits.empty() || turn.predecessor;
    if (removed) return {removal(turn, "dead-member-until-session-ends")};
    if (turn.busy.contains(turn.last)) return {"busy-member-holds-the-rebalance", {{"slow", turn.last}}};
    if (turn.rarely_polled) return {"poll-interval-exceeded"};
    const bool cooperative = spec != nullptr && !spec->members.empty() &&
                             spec->members.front().config.partition_assignment_strategy.front().starts_with("coop");
    return {cooperative ? "two-step-hand-over" : "heard-with-the-next-heartbeat"};
  }

 private:
  // Its application took most of the time itself, in onPartitionsRevoked() or onPartitionsAssigned().
  Cause long_listener(const RebalanceTurn& turn) const {
    const GroupHistory* history = run_.view().history().group(turn.group);
    if (history == nullptr) return {};
    for (const PauseSplit& split : pause_splits(*history, run_.view().now())) {
      const Duration told = split.parts[static_cast<std::size_t>(PausePart::listeners)];
      if (split.generation == turn.generation && told * 2 > split.end - split.begin)
        return {"listener-takes-long", {{"length", short_duration(told)}}};
    }
    return {};
  }

  void count(Cause cause, std::int64_t records, Instant at) {
    if (records == 0) return;
    auto known = std::find_if(found_.begin(), found_.end(), [&](const Cause& one) { return one.id == cause.id; });
    if (known == found_.end()) known = found_.insert(found_.end(), std::move(cause));
    known->share += records;
    known->from = std::min(known->from, at);
    known->to = known->to == kNever ? at : std::max(known->to, at);
  }

  Cause most() const {
    if (found_.empty()) return {};
    Cause cause = *std::max_element(found_.begin(), found_.end(),
                                    [](const Cause& a, const Cause& b) { return a.share < b.share; });
    for (const Cause& one : found_) cause.of_all += one.share;
    return cause;
  }

  const GroupSpec* group() const {
    for (const GroupSpec& one : run_.scenario().consumers)
      if (one.name == complaint_.of) return &one;
    return nullptr;
  }

  // An entry of the timeline with that verb has struck this group, or any, by then.
  bool asked_for(Verb verb, Instant at) const {
    const std::vector<Entry>& timeline = run_.scenario().timeline;
    for (std::size_t i = 0; i < timeline.size(); ++i)
      if (timeline[i].verb == verb && run_.view().timeline().entries[i].struck <= at &&
          (timeline[i].call.group.empty() || timeline[i].call.group == complaint_.of))
        return true;
    return false;
  }

  // --- a second time ------------------------------------------------------------------------------------------------

  void again(const Happening& one) {
    if (const auto* stale = std::get_if<StaleTurn>(&one.what))
      count(taken_over(one.at, "session-expired-while-alive"), stale->records, one.at);
    const auto* position = std::get_if<PositionTurn>(&one.what);
    if (position == nullptr || position->again == 0) return;
    const bool reset = position->why != PositionSet::Why::committed && position->why != PositionSet::Why::seek;
    if (position->sought)
      count({goes_back_by_itself() ? "failing-record" : "told-to-read-again"}, position->again, one.at);
    else if (reset && out_of_range())
      count({"offset-out-of-range"}, position->again, one.at);
    else if (const std::string_view lost = reset ? why_no_commit(*position, one.at) : ""; !lost.empty())
      count({lost}, position->again, one.at);
    else
      count(owner_lives(*position, one) ? Cause{"rebalance-before-the-next-commit"}
                                        : taken_over(one.at, "killed-before-the-next-commit"),
            position->again, one.at);
  }

  // keep.polling: it seeks back to a record that has failed.
  bool goes_back_by_itself() const {
    const GroupSpec* spec = group();
    return spec != nullptr && spec->prototype.failure.keeps_polling;
  }

  // Its members had to go on without somebody.
  static bool does_without(const RebalanceTurn& turn) {
    return turn.rarely_polled || turn.reason == GroupStateChanged::Reason::expired || !turn.waits.empty();
  }

  // Whoever read that partition before has run all the time and stayed in the group.
  bool owner_lives(const PositionTurn& position, const Happening& turn) const {
    const Pace* last = nullptr;
    HostIndex before = turn.who;
    for (const Pace& pace : run_.chronicle().paces())
      for (const Pace::Member& member : pace.members)
        if (pace.at < turn.at && !position.partitions.empty() &&
            belongs(run_.view().host(member.who).name, complaint_.of) &&
            std::binary_search(member.owned.begin(), member.owned.end(), position.partitions.front())) {
          last = &pace;
          before = member.who;
        }
    if (last == nullptr || before == turn.who) return false;
    // Who had been given up comes back, and takes his partitions from others: that is the same story.
    const GroupSpec* spec = group();
    const Duration recent = spec == nullptr ? Duration{} : spec->prototype.config.max_poll_interval;
    for (const RebalanceTurn& one : run_.chronicle().rebalances()) {
      const Instant over = one.end == kNever ? one.begin : one.end;
      if (one.group == complaint_.of && one.begin <= turn.at && turn.at - over <= recent && does_without(one))
        return false;
    }
    return state_at(run_, before, last->at) == ProcessTurn::State::running &&
           state_at(run_, before, turn.at) == ProcessTurn::State::running &&
           run_.causes().back(before, last->at, turn.at) == kNever;
  }

  // It had committed there, and finds no commit. "": it had not come to commit any.
  std::string_view why_no_commit(const PositionTurn& position, Instant at) const {
    if (asked_for(Verb::delete_group, at)) return "commits-gone";
    const GroupSpec* spec = group();
    const GroupHistory* history = run_.view().history().group(complaint_.of);
    if (spec == nullptr || history == nullptr || position.partitions.empty()) return "";
    const auto trail = history->commits.find(position.partitions.front());
    const bool never = spec->prototype.commit == CommitMode::none && !commits_by_hand();
    if (trail == history->commits.end()) return never ? "nothing-committed" : "";
    const auto part = history->partitions.find(position.partitions.front());
    const bool read = part != history->partitions.end() && !part->second.handed_out.empty() &&
                      part->second.handed_out.intervals().begin()->first < position.to.value();
    if (position.again == 0 && !read) return "";  // a partition that is new to it
    const bool known = std::any_of(trail->second.begin(), trail->second.end(),
                                   [&](const TrackedCommit& commit) { return commit.at < at; });
    // Of many commits only the latest are kept.
    const Duration since = at - history->reads_since;
    const bool likely = trail->second.size() == kBurrowKeeps && since > 2 * spec->prototype.config.auto_commit_interval;
    if (!known && !likely) return "";
    return since > run_.scenario().cluster.config.offsets_retention ? "commits-expired" : "commits-lost";
  }

  // The timeline commits for it, or puts its offsets into transactions.
  bool commits_by_hand() const {
    const std::vector<Entry>& timeline = run_.scenario().timeline;
    return std::any_of(timeline.begin(), timeline.end(), [&](const Entry& entry) {
      return entry.verb == Verb::commit ||
             (entry.verb == Verb::send_offsets && belongs(entry.call.group, complaint_.of));
    });
  }

  bool out_of_range() const {
    const GroupHistory* history = run_.view().history().group(complaint_.of);
    return history != nullptr && history->errors.contains(ErrorCode::OFFSET_OUT_OF_RANGE);
  }

  // Why somebody else, or a later process, went on from an older commit. `gone`: when a member was silent for no reason
  // of its own.
  Cause taken_over(Instant at, std::string_view gone) const {
    const RebalanceTurn* last = nullptr;  // that had to do without somebody; others only followed from it
    for (const RebalanceTurn& one : run_.chronicle().rebalances())
      if (one.group == complaint_.of && one.begin <= at && does_without(one)) last = &one;
    if (const GroupSpec* spec = group(); spec != nullptr && dies_of_records(run_, *spec, at))
      return {"ended-by-a-record"};
    std::string went;
    for (const Happening& one : run_.chronicle().all()) {
      if (!belongs(run_.view().host(one.who).name, complaint_.of)) continue;
      const auto* failure = std::get_if<FailureTurn>(&one.what);
      // The one that was replaced hears of it with its next request.
      if (failure != nullptr && failure->exception == kTwins && one.at < at + 10s)
        return {"two-members-with-one-instance-id"};
      if (one.at > at) continue;
      const auto* turn = std::get_if<ProcessTurn>(&one.what);
      if (turn == nullptr || turn->state == ProcessTurn::State::running) continue;
      const Verb verb = turn->entry ? run_.scenario().timeline[*turn->entry].verb : Verb::shutdown;
      if (turn->state != ProcessTurn::State::frozen)
        went = verb == Verb::crash || verb == Verb::power_loss ? "died" : "was stopped";
    }
    const std::string_view id = last == nullptr ? gone : removal(*last, gone);
    if (id == "killed-before-the-next-commit" && went.empty()) return {"rebalance-before-the-next-commit"};
    return {id, {{"went", went}}};
  }

  // What was wrong with the members that others had to do without; `gone`: their process had ended.
  std::string_view removal(const RebalanceTurn& turn, std::string_view gone) const {
    if (turn.rarely_polled) return "poll-interval-exceeded";
    for (const std::vector<std::string>* names : {&turn.waits, &turn.who})
      for (const std::string& name : *names) {
        const Host* host = run_.view().find(name);
        if (host == nullptr) continue;
        const Reason silent = lost_touch(run_, turn.group, host->index, turn.begin);
        const bool runs = state_at(run_, host->index, turn.begin) == ProcessTurn::State::running;
        if (state_at(run_, host->index, turn.begin) == ProcessTurn::State::frozen || (runs && silent))
          return "session-expired-while-alive";
        // The others wait for as long as a member may take from one poll to the next.
        if (names == &turn.waits && runs && !turn.predecessor && turn.busy.contains(name))
          return "poll-interval-exceeded";
      }
    return gone;
  }

  // --- never --------------------------------------------------------------------------------------------------------

  // A skipped record is redelivered if the commit after it fails.
  Cause given_up() const {
    bool repeated = false;
    if (const GroupHistory* history = run_.view().history().group(complaint_.of))
      for (const auto& [which, incident] : history->work)
        repeated = repeated || (which.first == WorkAct::given_up && incident.records > incident.distinct);
    return {"given-up-by-the-application",
            {{"afterwards", repeated ? "The group did not commit past them, so it received and skipped them again"
                                     : "Once the group commits past them, it does not receive them again"}}};
  }

  void skipped(const Happening& one) {
    const auto* position = std::get_if<PositionTurn>(&one.what);
    if (position == nullptr) return;
    const std::int64_t by_hand = deleted_by_hand();
    const std::string_view deleted = by_hand > 0 ? "deleted-by-an-operator" : "retention-faster-than-reader";
    count({deleted}, position->deleted, one.at);
    const std::int64_t rest = position->unread;
    if (position->sought) return count({"told-to-go-forward"}, rest, one.at);
    if (out_of_range()) return count({by_hand == 0 ? "offset-out-of-range" : deleted}, rest, one.at);
    const std::string_view lost = why_no_commit(*position, one.at);
    count({lost.empty() ? "no-offset-and-latest" : lost}, rest, one.at);
  }

  // Of what the group had not read when it was deleted: by how much operators deleted more than retention.
  std::int64_t deleted_by_hand() const {
    std::int64_t by_hand = 0;
    for (const Happening& one : run_.chronicle().all())
      if (const auto* deleted = std::get_if<DeletedTurn>(&one.what);
          deleted != nullptr && deleted->group == complaint_.of)
        by_hand += deleted->asked ? deleted->records : -deleted->records;
    return by_hand;
  }

  // What its own application turned round.
  Cause overtaken() const {
    const GroupSpec* spec = group();
    const auto figures = std::find_if(run_.result().delivery.begin(), run_.result().delivery.end(),
                                      [&](const auto& one) { return one.first == complaint_.of; });
    if (spec == nullptr || figures == run_.result().delivery.end() || figures->second.overtaken == 0) return {};
    if (spec->prototype.workers.threads > 1 && spec->prototype.workers.order == WorkerSpec::Order::none)
      return {"threads-without-order"};
    return {spec->prototype.failure.then == OnRecordFailure::retry_topics ? "tried-again-later" : ""};
  }

  Cause disordered() const {
    const GroupSpec* spec = group();
    for (const Causes::Growth& growth : run_.causes().growths()) {
      const std::string& topic = run_.view().names().topic(growth.topic);
      if (spec != nullptr && std::find(spec->topics.begin(), spec->topics.end(), topic) != spec->topics.end())
        return {"key-moved-by-new-partitions", {}, growth.at, growth.at};
    }
    return {"order-only-within-a-partition"};
  }

  // The longest pause of a partition, or that of the rebalance that was asked for.
  Cause paused() const {
    Silence longest;
    for (const auto& [name, figures] : run_.result().groups)
      for (std::size_t i = 0; name == complaint_.of && i < figures.rebalances.size(); ++i)
        for (const auto& [partition, pause] : figures.rebalances[i].pauses)
          if ((complaint_.number == 0 || complaint_.number == i + 1) && pause.end - pause.begin > longest.length())
            longest = {0, partition_named(partition), pause.begin, pause.end};
    return longest.length() > Duration{} ? cause_of_wait(run_, complaint_, longest) : Cause{};
  }

  TopicPartition partition_named(const std::string& text) const {
    for (const TopicId topic : run_.view().topics_of_interest())
      for (const TopicPartition tp : run_.view().partitions(topic))
        if (run_.view().names().name(tp) == text) return tp;
    return {};
  }

  const Examined& run_;
  const Complaint& complaint_;
  std::vector<Cause> found_;
};

}  // namespace

Cause cause_of_reading(const Examined& run, const Complaint& complaint) { return ReadingCause{run, complaint}.find(); }

Cause cause_of_rebalance(const Examined& run, const Complaint& complaint, const RebalanceTurn& turn) {
  return ReadingCause{run, complaint}.waited_for(turn);
}

}  // namespace kafkasim::sim
