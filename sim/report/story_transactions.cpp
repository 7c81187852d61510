// Transactions that were aborted, and producers that may not go on.
#include <algorithm>
#include <utility>

#include "core/log/log.hpp"
#include "sim/check/history.hpp"
#include "sim/fault/timeline.hpp"
#include "sim/host/host.hpp"
#include "sim/record/awaited.hpp"
#include "sim/record/chronicle.hpp"
#include "sim/report/story.hpp"
#include "sim/report/story_causes.hpp"
#include "sim/report/story_parts.hpp"
#include "sim/scenario/scenario.hpp"
#include "sim/text/number_text.hpp"
#include "sim/view.hpp"
#include "sim/workload/producer_driver.hpp"

namespace kafkasim::sim {
namespace {

class TransactionTeller {
 public:
  TransactionTeller(const Tale& tale, std::vector<StoryLine>& lines) : tale_{tale}, lines_{lines} {}

  void tell() {
    for (const Happening& one : tale_.chronicle.all()) {
      if (const auto* turn = std::get_if<AbortTurn>(&one.what))
        aborted(one, *turn);
      else if (const auto* end = std::get_if<GivenUpTurn>(&one.what))
        given_up(one, *end);
    }
    for (const GroupSpec& group : tale_.view.scenario().consumers)
      if (group.prototype.config.read_committed) tell_aborted_reads(group.name);
  }

 private:
  void tell_aborted_reads(const std::string& group) {
    for (const auto& [tp, part] : tale_.view.history().group(group)->partitions) {
      if (part.aborted.total() == 0) continue;
      const std::string text = "group " + group + " receives " + grouped(part.aborted.total()) +
                               (part.aborted.total() == 1 ? " aborted record from " : " aborted records from ") +
                               tale_.view.names().name(tp) + " despite read_committed";
      lines_.push_back(StoryLine{part.aborted.dates().begin()->first, StoryKind::bad, text, missed_marker(tp), 95});
    }
  }

  // Names a replica that treats aborted records as committed. Empty if no replica does any more.
  std::string missed_marker(TopicPartition tp) const {
    const PartitionHistory& history = tale_.view.history().partition(tp);
    const PartitionRegistration* registration = tale_.view.metadata().partition(tp);
    if (registration == nullptr) return "";
    for (const BrokerId replica : registration->replicas) {
      const core::Log* log = tale_.view.log(tp, replica);
      if (log == nullptr) continue;
      const Offset decided = log->last_stable_offset(log->log_end());
      for (const Batch& batch : log->batches()) {
        const auto offsets = history.aborted.find(batch.leader_epoch);
        if (batch.base_offset >= decided || batch.record_count == 0 || offsets == history.aborted.end() ||
            !offsets->second.contains(batch.base_offset.value()) || log->was_aborted(batch))
          continue;
        const bool compacted = history.compacted.contains(batch.base_offset.value());
        return brokers_text({replica}) + " missed the abort marker" +
               (compacted ? ", which compaction removed after delete.retention.ms" : "") +
               "; it took the producer's next commit marker as the end of that transaction";
      }
    }
    return "";
  }

  const ProducerSpec& spec_of(HostIndex host) const {
    return tale_.view.scenario().producers[tale_.view.producer_driver(host)->spec];
  }

  StoryLine& add(const Happening& one, StoryKind kind, std::string text, const Reason& why, int weight) {
    StoryLine& line = lines_.emplace_back(StoryLine{one.at, kind, std::move(text), why.text, weight});
    line.event = line.last_event = one.event;
    line.cause = why.event;
    return line;
  }

  // An abort takes nothing out of the log.
  void aborted(const Happening& one, const AbortTurn& turn) {
    const std::string& who = tale_.view.host(one.who).name;
    const std::string many = grouped(turn.transactions) + (turn.transactions == 1 ? " transaction" : " transactions");
    const std::string until = turn.last > one.at ? ", until " + instant_text(turn.last) : "";
    const std::string records = records_text(turn.records) + (turn.records == 1 ? " stays" : " stay") + " in the log";
    const std::string passed = "isolation.level=read_committed passes them over";
    using By = AbortTurn::By;
    std::string text = who + " aborts " + many;
    Reason why{passed};
    if (turn.by == By::time_out) {
      text = "the coordinator aborts " + many + " of " + who;
      why.text = "transaction.timeout.ms, " + short_duration(spec_of(one.who).config.transaction_timeout) +
                 ", was over; " + passed;
    } else if (turn.by == By::fence) {
      text = "the coordinator aborts " + many + " of " + who + ", which is fenced";
      if (turn.transactions > 1) {
        text = "the operator's client fences " + who + " again and again, and " + many + " are aborted";
        why.text = who + " gets a new epoch each time and works on; " + passed;
      }
    } else if (turn.by == By::successor) {
      const bool itself = turn.successor == one.who;
      text = (itself ? who + " starts anew: " + many + " of its old process"
                     : tale_.view.host(turn.successor).name +
                           (turn.transactions == 1 ? " takes over: " : " asks for the id again and again: ") + many +
                           " of " + who) +
             (turn.transactions == 1 ? " is aborted" : " are aborted");
    } else if (turn.by == By::marker) {
      text = "a transaction of " + who + " is aborted in " + tale_.view.names().name(turn.partition) + " alone";
      why.text = passed + "; " + who + " is not told, and may commit the rest";
      if (const Reason gone = tale_.causes.silence(one.who, tale_.causes.controller(), one.at); gone && gone.lasts)
        why.text = passed;
    }
    add(one, turn.by == By::marker ? StoryKind::bad : StoryKind::action, text + until + ": " + records, why,
        turn.by == By::marker ? 90 : 84);
  }

  // A producer that was fenced can only be closed: what it should have sent later is in no count.
  void given_up(const Happening& one, const GivenUpTurn& end) {
    Reason why = fenced_by(tale_, one.who, one.at);
    why.text = "it got " + std::string{exception_name(end.error)} + (why ? ", as " + why.text : "") +
               ", and can only be closed";
    add(one, StoryKind::bad, tale_.view.host(one.who).name + " sends nothing more, for good", why, 95)
        .tells_of("failed", tale_.view.host(one.who).name);
  }

  const Tale& tale_;
  std::vector<StoryLine>& lines_;
};

}  // namespace

Reason fenced_by(const Tale& tale, HostIndex producer, Instant at) {
  Reason last;
  const auto later = [&](Instant when) { return when <= at && (!last || when >= last.from); };
  for (const Happening& one : tale.chronicle.all()) {
    const auto* turn = std::get_if<EntryTurn>(&one.what);
    if (turn == nullptr || turn->entry == EntryTurn::kNothing || turn->ended || !later(one.at)) continue;
    const std::vector<HostIndex>& hosts = tale.view.timeline().entries[turn->entry].hosts;
    if (tale.view.scenario().timeline[turn->entry].verb == Verb::fence &&
        std::find(hosts.begin(), hosts.end(), producer) != hosts.end())
      last = {"the operator fenced it at " + instant_text(one.at), one.event, one.at};
  }
  for (const auto& [id, taken] : tale.chronicle.ids_taken()) {
    bool his = false;
    for (const IdTaken& one : taken) {
      if (his && one.who != producer && later(one.at))
        last = {tale.view.host(one.who).name + " has had its transactional.id, " +
                    tale.view.names().transactional_id(id) + ", since " + instant_text(one.at),
                one.event, one.at};
      his = his || one.who == producer;
    }
  }
  for (const Happening& one : tale.chronicle.all()) {
    const auto* turn = std::get_if<AbortTurn>(&one.what);
    if (turn == nullptr || one.who != producer || !later(one.at)) continue;
    if (turn->by == AbortTurn::By::time_out)
      last = {"its transaction was open for longer than transaction.timeout.ms", one.event, one.at};
    if (turn->by == AbortTurn::By::successor && turn->successor != producer)
      last = {tale.view.host(turn->successor).name + " came with the same transactional.id at " + instant_text(one.at),
              one.event, one.at};
  }
  return last;
}

Reason coordinator_away(const Tale& tale, HostIndex producer, Instant at) {
  const ProducerDriver* driver = tale.view.producer_driver(producer);
  if (driver == nullptr) return {};
  const std::string& id = tale.view.scenario().producers[driver->spec].transactional_id;
  std::vector<std::pair<TopicPartition, std::string>> kept{{transactions_partition(tale.view, id), "its transactions"}};
  if (driver->member) {
    const std::string& member = tale.view.host(*driver->member).name;
    const std::string group = member.substr(0, member.rfind('/'));
    kept.emplace_back(offsets_partition(tale.view, group), group);
  }
  for (const auto& [tp, what] : kept) {
    const PartitionRegistration* then = tp.topic.known() ? tale.causes.registration(tp, at) : nullptr;
    if (then == nullptr) continue;
    if (!then->leader.known()) return {"nobody coordinates " + what};
    const HostIndex leader = tale.causes.host_of(then->leader);
    const std::string broker = brokers_text({then->leader}) + ", which coordinates " + what + ", ";
    if (Reason away = tale.causes.silence(leader, producer, at); away && away.lasts) {
      away.text = broker + away.text;
      return away;
    }
    for (const BrokerId id_of : then->isr)
      if (Reason slow = tale.causes.silence(tale.causes.host_of(id_of), leader, at);
          id_of != then->leader && slow && slow.lasts) {
        slow.text = broker + "waits for " + brokers_text({id_of}) + ", which " + slow.text;
        return slow;
      }
  }
  return {};
}

void tell_transactions(const Tale& tale, std::vector<StoryLine>& lines) { TransactionTeller{tale, lines}.tell(); }

}  // namespace kafkasim::sim
