// What clients noticed: broken connections, refusals, failures.
#include <algorithm>
#include <map>
#include <set>

#include "sim/check/history.hpp"
#include "sim/host/host.hpp"
#include "sim/record/chronicle.hpp"
#include "sim/report/story.hpp"
#include "sim/report/story_causes.hpp"
#include "sim/report/story_parts.hpp"
#include "sim/scenario/scenario.hpp"
#include "sim/text/number_text.hpp"
#include "sim/view.hpp"
#include "sim/workload/consumer_driver.hpp"
#include "sim/workload/producer_driver.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kSameBreak = 10s;  // a connection lost again within this time is the same story
constexpr Duration kLongFailure = 5s;

std::string few(std::vector<std::string> names) {
  std::sort(names.begin(), names.end());
  if (names.size() > 3) names = {names[0], names[1], std::to_string(names.size() - 2) + " more"};
  return joined(names);
}

class ClientTeller {
 public:
  ClientTeller(const Tale& tale, std::vector<StoryLine>& lines) : tale_{tale}, lines_{lines} {}

  void tell() {
    for (const Happening& one : tale_.chronicle.all()) {
      if (const auto* turn = std::get_if<BreakTurn>(&one.what))
        broken(one, *turn);
      else if (const auto* failure = std::get_if<FailureTurn>(&one.what))
        failed(one, *failure);
      else if (const auto* process = std::get_if<ProcessTurn>(&one.what);
               process != nullptr && process->state == ProcessTurn::State::running)
        takes_a_place(one);
    }
    for (const auto& [peer, breaks] : breaks_)
      for (const Break& one : breaks) tell_break(peer, one);
  }

 private:
  // Connections to one broker that break at about the same time.
  struct Break {
    Happening first;
    Instant last{};
    bool timed_out = false;
    std::vector<std::pair<Reason, std::vector<std::string>>> who;  // each reason is true of those who have it
  };

  StoryLine& add(const Happening& one, StoryKind kind, std::string text, std::string why, int weight) {
    lines_.push_back({one.at, kind, std::move(text), std::move(why), weight});
    lines_.back().event = lines_.back().last_event = one.event;
    return lines_.back();
  }

  void broken(const Happening& one, const BreakTurn& turn) {
    const Role role = tale_.view.host(one.who).role;
    if (role != Role::producer && role != Role::consumer) return;
    std::vector<Break>& of_peer = breaks_[turn.lost.peer];
    const bool again = !of_peer.empty() && one.at - of_peer.back().last < kSameBreak;
    if (turn.lost.refused && !again) return;
    if (!again) of_peer.push_back({one, one.at, turn.lost.timed_out, {}});
    Break& known = of_peer.back();
    known.last = one.at;
    const std::string& name = tale_.view.host(one.who).name;
    for (const auto& [reason, names] : known.who)
      if (std::find(names.begin(), names.end(), name) != names.end()) return;
    const Reason reason = known.timed_out ? no_answer(one, turn) : lost(one, turn);
    auto same = std::find_if(known.who.begin(), known.who.end(),
                             [&](const auto& other) { return other.first.text == reason.text; });
    if (same == known.who.end()) same = known.who.insert(same, {reason, {}});
    same->second.push_back(name);
  }

  // Without words where that the broker went is told already: whoever notices when it is back has waited for TCP.
  Reason lost(const Happening& one, const BreakTurn& turn) const {
    constexpr Duration kLooksBack = 2min, kBeyondRetry = 2s;
    const HostIndex peer = tale_.causes.host_of(turn.lost.peer);
    Reason reason = tale_.causes.trouble(peer, one.who, one.at);
    reason.text.clear();
    const Instant from = one.at - std::min(kLooksBack, one.at - kStart);
    const Instant back = tale_.causes.back(peer, from, one.at);
    // Only a machine without power says nothing of connections that are gone.
    if (back != kNever && one.at - back >= kBeyondRetry && tale_.causes.power_loss(peer, from, one.at))
      reason.text = "the machine was back at " + instant_text(back) + "; TCP sends again at growing intervals";
    return reason;
  }

  // The broker is silent; or it waits for others itself.
  Reason no_answer(const Happening& one, const BreakTurn& turn) const {
    const HostIndex peer = tale_.causes.host_of(turn.lost.peer);
    Reason reason = tale_.causes.silence(peer, one.who, one.at);
    if (!reason || !reason.lasts) {
      if (const Reason waits = for_others(one, turn)) return waits;
      if (!reason) reason = tale_.causes.trouble(peer, one.who, one.at);
    }
    if (reason.of == one.who)
      reason.text = tale_.view.host(one.who).name + " " + reason.of_text;  // it is his own trouble
    else if (reason)
      reason.text = "it " + reason.text;
    return reason;
  }

  // acks=all is answered when every replica in sync has the records.
  Reason for_others(const Happening& one, const BreakTurn& turn) const {
    const ProducerDriver* driver = tale_.view.producer_driver(one.who);
    if (driver == nullptr || tale_.view.scenario().producers[driver->spec].config.acks != Acks::all) return {};
    Awaited whole{.leader = turn.lost.peer, .all = true};
    std::set<BrokerId> behind;
    const Instant sent =
        one.at - tale_.view.scenario().producers[driver->spec].config.client.request_timeout;  // these ran out of time
    for (const Awaited& at_the_end : turn.awaited) {
      const Awaited awaited = tale_.causes.in_sync_at(at_the_end, sent);
      behind.insert(awaited.behind.begin(), awaited.behind.end());
      whole.all = whole.all && awaited.all;
    }
    whole.behind.assign(behind.begin(), behind.end());
    return tale_.causes.waits("its answer", whole, one.at);
  }

  void tell_break(BrokerId peer, const Break& broken) {
    const std::string broker = brokers_text({peer});
    for (const auto& [reason, names] : broken.who) {
      const bool one = names.size() == 1;
      if (broken.timed_out) {
        StoryLine& line =
            add(broken.first, StoryKind::bad,
                few(names) + (one ? " gives " : " give ") + broker + " up: no answer for request.timeout.ms",
                reason.text, 72);
        line.cause = reason.event;
        line.tells_of("outage", names.front());
      } else {
        add(broken.first, StoryKind::action,
            few(names) + (one ? " loses its connection to " : " lose their connections to ") + broker, reason.text, 40)
            .cause = reason.event;
      }
    }
  }

  static std::string lasting(Instant first, Instant last) {
    return last > first + kSameBreak / 10 ? " until " + instant_text(last) : "";
  }

  // Partitions with the same reason share a line.
  void refused(const Happening& one, const FailureTurn& failure) {
    constexpr std::size_t kNamed = 3;
    struct Refusal {
      TopicPartition partition;  // the first one
      std::vector<std::string> names{};
      Instant first = kNever, last = kStart;
    };
    std::map<std::string, Refusal> by_reason;
    for (const auto& [tp, times] : failure.partitions) {
      Refusal& refusal = by_reason[too_few(one.who, tp, times.first)];
      if (refusal.names.empty()) refusal.partition = tp;
      refusal.names.push_back(tale_.view.names().name(tp));
      refusal.first = std::min(refusal.first, times.first);
      refusal.last = std::max(refusal.last, times.second);
    }
    for (const auto& [why, refusal] : by_reason) {
      const std::size_t count = refusal.names.size();
      const std::string where = count <= kNamed ? joined(refusal.names) : std::to_string(count) + " partitions";
      StoryLine& line = add(one, StoryKind::bad,
                            where + (count == 1 ? " refuses" : " refuse") + " what " + tale_.view.host(one.who).name +
                                " sends" + lasting(refusal.first, refusal.last),
                            why + waited_before(one.who, refusal.partition, refusal.first), 85);
      line.at = refusal.first;
      line.cause = shrunk(refusal.partition, refusal.first);
      line.tells_of("outage", tale_.view.host(one.who).name);
    }
  }

  // What is in the log already when too few are in sync is not refused: it waits, and nothing is sent behind it.
  std::string waited_before(HostIndex who, TopicPartition tp, Instant refused) const {
    constexpr Duration kLong = 5s, kRetry = 2s;
    const Causes::Change* const change = shrinking(tp, refused);
    const ProducerDriver* const driver = tale_.view.producer_driver(who);
    if (change == nullptr || driver == nullptr || refused - change->at < kLong) return "";
    for (const Retried& one : tale_.chronicle.retried())
      if (one.who == who && one.error == ErrorCode::REQUEST_TIMED_OUT && one.last <= refused &&
          refused - one.last < kRetry)
        return "; what it had sent before waited for request.timeout.ms, " +
               short_duration(tale_.view.scenario().producers[driver->spec].config.client.request_timeout);
    return "";
  }

  // The last time that somebody had left the ISR by then; null: nobody had.
  const Causes::Change* shrinking(TopicPartition tp, Instant at) const {
    const Causes::Change *last = nullptr, *before = nullptr;
    for (const Causes::Change& change : tale_.causes.changes(tp)) {
      if (change.at > at) break;
      if (before != nullptr && change.after.isr.size() < before->after.isr.size()) last = &change;
      before = &change;
    }
    return last;
  }
  std::uint64_t shrunk(TopicPartition tp, Instant at) const {
    const Causes::Change* const change = shrinking(tp, at);
    return change == nullptr ? 0 : change->event;
  }

  // "1 replica in sync, min.insync.replicas is 2". A leader says the same when it cannot ask the coordinator whether it
  // takes part in a transaction (KIP-890).
  std::string too_few(HostIndex producer, TopicPartition tp, Instant at) const {
    const PartitionRegistration* then = tale_.causes.registration(tp, at);
    if (then == nullptr) return "";
    const std::string& who = tale_.view.host(producer).name;
    const bool transactional =
        std::any_of(tale_.view.scenario().producers.begin(), tale_.view.scenario().producers.end(),
                    [&](const ProducerSpec& one) { return one.name == who && !one.transactional_id.empty(); });
    if (transactional && static_cast<int>(then->isr.size()) >= tale_.view.metadata().effective_min_isr(tp.topic))
      return "its leader could not ask the transaction's coordinator";
    return std::to_string(then->isr.size()) + (then->isr.size() == 1 ? " replica" : " replicas") +
           " in sync, min.insync.replicas is " + std::to_string(tale_.view.metadata().effective_min_isr(tp.topic));
  }

  // A commit is a record in the group's partition of __consumer_offsets.
  void uncommitted(const Happening& one, const FailureTurn& failure) {
    if (failure.last - one.at < kLongFailure) return;
    std::string why = "the coordinator answers " + std::string{kafkasim::name(failure.answer)};
    const Reason missed = tale_.causes.waits("a commit", tale_.causes.in_sync_at(failure.awaited, one.at), one.at);
    if (missed) why += ": " + missed.text;
    add(one, StoryKind::bad,
        grouped(failure.count) + " commits of " + tale_.view.host(one.who).name + " fail" +
            lasting(one.at, failure.last),
        std::move(why), 86)
        .cause = missed.event;
  }

  // The error a broker gave, and what made it give it.
  Reason behind(const Happening& one, const FailureTurn& failure) const {
    if (failure.exception == "ProducerFencedException" || failure.exception == "InvalidProducerEpochException")
      if (const Reason fenced = fenced_by(tale_, one.who, one.at)) return fenced;
    const TopicPartition tp = failure.partition;
    if (tp.partition < 0 || !tp.topic.known()) return {};
    const std::string name = tale_.view.names().name(tp);
    const PartitionRegistration* then = tale_.causes.registration(tp, one.at);
    if (then == nullptr) return {name + " did not exist", 0};
    const std::string answered = "the broker answered " + std::string{kafkasim::name(failure.answer)};
    switch (failure.answer) {
      case ErrorCode::NONE:
      case ErrorCode::NETWORK_EXCEPTION:
      case ErrorCode::REQUEST_TIMED_OUT:
        break;
      case ErrorCode::NOT_ENOUGH_REPLICAS:
      case ErrorCode::NOT_ENOUGH_REPLICAS_AFTER_APPEND:
        return {answered + ": " + too_few(one.who, tp, one.at), 0};
      case ErrorCode::MESSAGE_TOO_LARGE:
        return {answered + ": a " + (failure.alone ? "record" : "batch") + " has " + size_text(failure.bytes) +
                    ", and max.message.bytes is " +
                    size_text(tale_.view.metadata().topics.at(tp.topic).max_message_bytes),
                0};
      case ErrorCode::NOT_LEADER_OR_FOLLOWER:
        if (const Reason moved = led_since(tp, one.at)) return moved;
        return {answered, 0};
      default:
        return {answered, 0};
    }
    if (!then->leader.known()) return {"nobody led " + name, 0};
    const Reason leader = tale_.causes.trouble(tale_.causes.host_of(then->leader), one.who, one.at);
    if (!leader) return no_id(one);
    return {brokers_text({then->leader}) + ", which led " + name + ", " + leader.text, leader.event};
  }

  // Brokers ask the controller for ids of producers; without one nothing is sent.
  Reason no_id(const Happening& one) const {
    const ProducerDriver* driver = tale_.view.producer_driver(one.who);
    const ProducerHistory* history = tale_.view.history().producer(one.who);
    if (driver == nullptr || !tale_.view.scenario().producers[driver->spec].config.enable_idempotence) return {};
    bool heard = false;
    history->payloads.each([&](PayloadId, const Payload& payload) {
      heard = heard || (payload.state == Payload::State::acked && payload.done <= one.at);
    });
    const Reason away = tale_.causes.silence(tale_.causes.controller(), one.who, one.at);
    if (heard || !away) return {};
    return {"it had no producer id yet: " + tale_.view.host(tale_.causes.controller()).name + " " + away.text,
            away.event, away.from};
  }

  // The last time that the partition got another leader.
  Reason led_since(TopicPartition tp, Instant at) const {
    const Causes::Change* last = nullptr;
    const Causes::Change* before = nullptr;
    for (const Causes::Change& change : tale_.causes.changes(tp)) {
      if (change.at > at) break;
      if (before != nullptr && change.after.leader.known() && change.after.leader != before->after.leader)
        last = &change;
      before = &change;
    }
    if (last == nullptr) return {};
    return {brokers_text({last->after.leader}) + " leads " + tale_.view.names().name(tp) + " since " +
                instant_text(last->at),
            last->event, last->at};
  }

  // The setting that ends the client's patience.
  std::string limit(const Happening& one, const FailureTurn& failure) const {
    const ProducerDriver* driver = tale_.view.producer_driver(one.who);
    if (driver == nullptr || failure.what == FailureTurn::What::calls) return "";
    constexpr std::int32_t kFewRetries = 10;
    const ProducerConfig& config = tale_.view.scenario().producers[driver->spec].config;
    const bool sends = failure.what == FailureTurn::What::sends;
    if (sends && (failure.exception == "TimeoutException" || failure.exception == "BufferExhaustedException"))
      return "max.block.ms is " + short_duration(config.max_block);
    if (!sends && failure.exception == "TimeoutException")
      return "delivery.timeout.ms is " + short_duration(config.delivery_timeout);
    if (failure.exception == "TransactionAbortedException")
      return "their transaction was aborted before they were sent";
    if (failure.what == FailureTurn::What::records && retriable(failure.answer) && config.retries <= kFewRetries)
      return "retries is " + std::to_string(config.retries);
    return "";
  }

  // send() itself threw.
  Reason why_refused(const Happening& one, const FailureTurn& failure) const {
    const ProducerDriver* driver = tale_.view.producer_driver(one.who);
    if (failure.exception != "RecordTooLargeException" || driver == nullptr) return behind(one, failure);
    const ProducerConfig& config = tale_.view.scenario().producers[driver->spec].config;
    const bool request = failure.bytes + kBatchHeaderBytes > config.max_request_size;
    return {"a record has " + size_text(failure.bytes) + ", and " +
                (request ? "max.request.size is " + size_text(config.max_request_size)
                         : "buffer.memory is " + size_text(config.buffer_memory)),
            0};
  }

  void failed(const Happening& one, const FailureTurn& failure) {
    if (failure.what == FailureTurn::What::refusals) return refused(one, failure);
    if (failure.what == FailureTurn::What::commits) return uncommitted(one, failure);
    const std::string& who = tale_.view.host(one.who).name;
    const std::string until = lasting(one.at, failure.last);
    Reason why;
    std::string text;
    if (failure.what == FailureTurn::What::calls) {
      text = who + " gets " + failure.exception;
      if (failure.count > 1) text += " " + grouped(failure.count) + " times";
      if (ends_by_itself(one.who, failure.last)) text += " and ends";
      why = why_thrown(one, failure);
    } else if (failure.what == FailureTurn::What::sends) {
      text = "send() of " + who + " throws " + failure.exception + " for " + records_text(failure.count);
      why = why_refused(one, failure);
    } else {
      text = grouped(failure.count) + (failure.count == 1 ? " record of " : " records of ") + who +
             (failure.count == 1 ? " fails with " : " fail with ") + failure.exception;
      why = behind(one, failure);
    }
    if (const std::string set = limit(one, failure); !set.empty()) why.text += (why ? "; " : "") + set;
    StoryLine& line = add(one, StoryKind::bad, text + until, why.text, 86);
    line.cause = why.event;
    if (failure.what != FailureTurn::What::calls) line.tells_of("failed", who);
  }

  Reason why_thrown(const Happening& one, const FailureTurn& failure) const {
    if (failure.exception == "NoOffsetForPartitionException")
      return {"nothing was committed, and auto.offset.reset is none", 0};
    if (failure.exception == "OffsetOutOfRangeException")
      return {"its offset is not in the log any more, and auto.offset.reset is none", 0};
    if (failure.exception == "FencedInstanceIdException") return same_id(one);
    if (failure.exception == "InconsistentGroupProtocolException")
      return {"it has no assignor in common with the others: it offers " + assignors(one.who), 0};
    return left_out(one);
  }

  // Its process is gone soon after, and nobody has stopped it.
  bool ends_by_itself(HostIndex who, Instant at) const {
    constexpr Duration kToClose = 5s;
    return std::any_of(tale_.chronicle.all().begin(), tale_.chronicle.all().end(), [&](const Happening& one) {
      const auto* turn = std::get_if<ProcessTurn>(&one.what);
      return turn != nullptr && one.who == who && !turn->entry && turn->state == ProcessTurn::State::down &&
             one.at >= at && one.at <= at + kToClose;
    });
  }

  // A static member's place is taken by whoever comes last with its id.
  Reason same_id(const Happening& one) const {
    const std::string id = instance_id(one.who);
    for (const Host& other : tale_.view.hosts())
      if (other.role == Role::consumer && other.index != one.who && instance_id(other.index) == id &&
          group_of(other.index) == group_of(one.who))
        return {other.name + " has the same group.instance.id, " + id + ": whoever joins last keeps it", 0};
    return {"another process has joined with its group.instance.id, " + id, 0};
  }

  // No rebalance tells of a static member whose place another process takes.
  void takes_a_place(const Happening& one) {
    constexpr Duration kAllStart = 5s;
    const bool member = tale_.view.host(one.who).role == Role::consumer;
    const std::string id = member && one.at > kStart + kAllStart ? instance_id(one.who) : "";
    if (id.empty()) return;
    for (const Host& other : tale_.view.hosts())
      if (other.role == Role::consumer && other.index != one.who && instance_id(other.index) == id &&
          group_of(other.index) == group_of(one.who) && ran(other.index, one.at))
        add(one, StoryKind::action, tale_.view.host(one.who).name + " starts and takes the place of " + other.name,
            "both have the group.instance.id " + id, 88);
  }

  bool ran(HostIndex who, Instant at) const {
    bool running = false;
    for (const Happening& one : tale_.chronicle.all())
      if (const auto* turn = std::get_if<ProcessTurn>(&one.what); turn != nullptr && one.who == who && one.at < at)
        running = turn->state == ProcessTurn::State::running;
    return running;
  }

  std::string group_of(HostIndex member) const {
    const std::string& name = tale_.view.host(member).name;
    return name.substr(0, name.rfind('/'));
  }

  std::string instance_id(HostIndex member) const {
    const MemberSpec& spec = tale_.view.consumer_driver(member)->member;
    if (!spec.config.group_instance_id.empty()) return spec.config.group_instance_id;
    return spec.is_static ? tale_.view.host(member).name : "";
  }

  // As its last process was started.
  std::string assignors(HostIndex member) const {
    for (const auto& [setting, value] : tale_.view.host(member).differing)
      if (setting == "partition.assignment.strategy") return value;
    return joined(tale_.view.consumer_driver(member)->member.config.partition_assignment_strategy);
  }

  // A member whose group went on without it.
  Reason left_out(const Happening& one) const {
    const std::string& who = tale_.view.host(one.who).name;
    for (auto turn = tale_.chronicle.rebalances().rbegin(); turn != tale_.chronicle.rebalances().rend(); ++turn) {
      if (turn->begin > one.at) continue;
      const auto names = [&](const std::vector<std::string>& all) {
        return std::find(all.begin(), all.end(), who) != all.end();
      };
      if ((turn->reason != GroupStateChanged::Reason::join && names(turn->who)) || names(turn->waits))
        return {turn->group + " went on without it", 0};
    }
    return {};
  }

  const Tale& tale_;
  std::vector<StoryLine>& lines_;
  std::map<BrokerId, std::vector<Break>> breaks_;
};

}  // namespace

void tell_clients(const Tale& tale, std::vector<StoryLine>& lines) { ClientTeller{tale, lines}.tell(); }

}  // namespace kafkasim::sim
