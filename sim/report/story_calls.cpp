// Applications that stand still inside a call, and what they wait for.
#include <algorithm>

#include "sim/host/host.hpp"
#include "sim/record/chronicle.hpp"
#include "sim/report/story.hpp"
#include "sim/report/story_causes.hpp"
#include "sim/report/story_parts.hpp"
#include "sim/text/number_text.hpp"
#include "sim/view.hpp"
#include "sim/workload/producer_driver.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kSameStandstill = 10s;  // calls that block within this time of each other are one
constexpr Duration kLongStandstill = 5s;

class CallTeller {
 public:
  CallTeller(const Tale& tale, std::vector<StoryLine>& lines) : tale_{tale}, lines_{lines} {}

  void tell() {
    for (const Happening& one : tale_.chronicle.all())
      if (const auto* still = std::get_if<StandstillTurn>(&one.what)) collect(one, *still);
    for (const Standstill& one : standstills_) tell_standstill(one);
  }

 private:
  struct Standstill {
    Happening first;
    StandstillTurn turn;  // the first
    Instant until = kNever;
    std::int64_t calls = 1;
  };

  void collect(const Happening& one, const StandstillTurn& still) {
    for (Standstill& known : standstills_)
      if (known.first.who == one.who && known.turn.call == still.call && known.until != kNever &&
          one.at - known.until < kSameStandstill) {
        known.until = still.until;
        ++known.calls;
        return;
      }
    standstills_.push_back({one, still, still.until});
  }

  void tell_standstill(const Standstill& still) {
    static constexpr const char* kCalls[] = {"send()",
                                             "flush()",
                                             "commitSync()",
                                             "initTransactions()",
                                             "commitTransaction()",
                                             "abortTransaction()",
                                             "sendOffsetsToTransaction()",
                                             "a transaction that it does not end"};
    const Instant begin = still.first.at;
    const Duration span = std::min(still.until, tale_.view.now()) - begin;
    const std::string call = kCalls[static_cast<std::size_t>(still.turn.call)];
    if (inside_a_freeze(still, call)) return;
    std::string text = tale_.view.host(still.first.who).name + " stands still in " + call;
    text += still.until == kNever ? " to the end" : " for " + short_duration(span);
    if (still.calls > 1) text += ", " + grouped(still.calls) + " calls";
    const Reason why = what_it_waits_for(still);
    // The call may have begun a moment before what made it long.
    const bool later = why.from != kNever && why.from < still.until;
    StoryLine line{later ? std::max(begin, why.from) : begin, StoryKind::bad, std::move(text), why.text};
    line.weight = span >= kLongStandstill ? 88 : 60;
    line.event = line.last_event = still.first.event;
    line.cause = why.event;
    lines_.push_back(std::move(line));
  }

  // It froze in the middle of the call: the line of the freeze says so.
  bool inside_a_freeze(const Standstill& still, const std::string& call) {
    const Instant until = std::min(still.until, tale_.view.now());
    for (const Happening& one : tale_.chronicle.all()) {
      const auto* turn = std::get_if<ProcessTurn>(&one.what);
      if (turn == nullptr || turn->state != ProcessTurn::State::frozen || one.who != still.first.who ||
          one.at < still.first.at || (until - one.at) * 10 < (until - still.first.at) * 9)
        continue;
      for (StoryLine& line : lines_)
        if (line.event == one.event && line.kind == StoryKind::fault &&
            line.text.starts_with(tale_.view.host(one.who).name))
          line.text += " inside " + call;
      return true;
    }
    return false;
  }

  Reason what_it_waits_for(const Standstill& still) const {
    const HostIndex who = still.first.who;
    const Instant at = std::min(still.first.at + 1s, still.until);  // by then it was more than a moment
    if (still.turn.call == StandstillTurn::Call::commit) return coordinator(who, still.turn, at);
    if (still.turn.metadata) return metadata(who, at);
    if (still.turn.call == StandstillTurn::Call::hang) return {};
    if (still.turn.call >= StandstillTurn::Call::initialize) return coordinator_away(tale_, who, at);
    Reason why = nobody_takes(who, at);
    if (still.turn.call == StandstillTurn::Call::send) why.text = "its buffer is full" + (why ? ": " + why.text : "");
    return why;
  }

  Reason coordinator(HostIndex who, const StandstillTurn& turn, Instant at) const {
    if (turn.asked.known()) {
      Reason silent = tale_.causes.silence(tale_.causes.host_of(turn.asked), who, at);
      if (silent && silent.lasts) {
        silent.text = "it asks " + brokers_text({turn.asked}) + ", which " + silent.text;
        return silent;
      }
    }
    if (!turn.awaited.leader.known())
      return {"nobody coordinates " + tale_.view.host(who).name.substr(0, tale_.view.host(who).name.rfind('/')), 0};
    return tale_.causes.waits("a commit", turn.awaited, at);
  }

  // It never heard of its topics' partitions, or has asked anew since all brokers that it knew were away.
  Reason metadata(HostIndex who, Instant at) const {
    std::vector<std::string> topics;
    for (const TopicId topic : tale_.view.producer_driver(who)->topics)
      topics.push_back(tale_.view.names().topic(topic));
    std::string text = "it waits for metadata";
    if (topics.size() <= 3) text += " of " + joined(topics);
    std::vector<BrokerId> silent, all;
    for (const Host& host : tale_.view.hosts()) {
      if (host.role != Role::broker) continue;
      all.push_back(host.node);
      if (tale_.causes.silence(host.index, who, at).lasts && tale_.causes.silence(host.index, who, at))
        silent.push_back(all.back());
    }
    if (silent.empty()) return {text, 0};
    Reason why = of_each(silent, [&](BrokerId id) { return tale_.causes.silence(tale_.causes.host_of(id), who, at); });
    if (silent.size() == 1) why.text.replace(0, 2, brokers_text(silent));
    why.text = text + (silent.size() == all.size() ? ", and no broker answers: " : ": ") + why.text;
    return why;
  }

  // The first partition of a producer whose leader cannot be reached.
  Reason nobody_takes(HostIndex who, Instant at) const {
    const ProducerDriver* driver = tale_.view.producer_driver(who);
    for (const TopicId topic : driver == nullptr ? std::vector<TopicId>{} : driver->topics)
      for (const TopicPartition tp : tale_.view.partitions(topic)) {
        const PartitionRegistration* then = tale_.causes.registration(tp, at);
        if (then == nullptr) continue;
        const std::string name = tale_.view.names().name(tp);
        if (!then->leader.known()) return {"nobody leads " + name, 0};
        if (const Reason reason = tale_.causes.trouble(tale_.causes.host_of(then->leader), who, at))
          return {brokers_text({then->leader}) + ", which leads " + name + ", " + reason.text, reason.event,
                  reason.from};
        if (const Reason waits = for_replicas(*driver, who, tp, *then, at)) return waits;
      }
    return {};
  }

  // acks=all: the leader answers when every replica in sync has the records.
  Reason for_replicas(const ProducerDriver& driver, HostIndex who, TopicPartition tp, const PartitionRegistration& then,
                      Instant at) const {
    if (tale_.view.scenario().producers[driver.spec].config.acks != Acks::all) return {};
    Awaited awaited{.partition = tp, .leader = then.leader};
    for (const BrokerId id : then.isr)
      if (id != then.leader && tale_.causes.trouble(tale_.causes.host_of(id), tale_.causes.host_of(then.leader), at))
        awaited.behind.push_back(id);
    std::sort(awaited.behind.begin(), awaited.behind.end());
    if (awaited.behind.empty()) return {};
    return tale_.causes.waits("what " + tale_.view.host(who).name + " has sent", awaited, at);
  }

  const Tale& tale_;
  std::vector<StoryLine>& lines_;
  std::vector<Standstill> standstills_;
};

}  // namespace

void tell_calls(const Tale& tale, std::vector<StoryLine>& lines) { CallTeller{tale, lines}.tell(); }

}  // namespace kafkasim::sim
