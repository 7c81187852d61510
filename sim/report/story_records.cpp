// Promises that were not kept: records that were acknowledged and are gone, stored twice, or behind later ones.
#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "sim/check/history.hpp"
#include "sim/fault/timeline.hpp"
#include "sim/host/host.hpp"
#include "sim/record/awaited.hpp"
#include "sim/record/chronicle.hpp"
#include "sim/report/story.hpp"
#include "sim/report/story_causes.hpp"
#include "sim/scenario/scenario.hpp"
#include "sim/text/number_text.hpp"
#include "sim/verdict/verdict.hpp"
#include "sim/view.hpp"

namespace kafkasim::sim {
namespace {

// One blow to acknowledged records: when it fell, and why they were nowhere else.
struct Blow {
  Instant at{};  // kNever: unknown
  std::uint64_t event = 0;
  std::string why{};
  BrokerId leader{};      // who leads instead; partitions that differ in nothing else are told together
  std::string allowed{};  // the setting by which nobody else had them
  // Not <=>: strings of LLVM's library 14 have none.
  friend bool operator<(const Blow& a, const Blow& b) {
    return std::tie(a.at, a.event, a.why) < std::tie(b.at, b.event, b.why);
  }
};

struct Gone {
  std::int64_t records = 0;
  Instant first = kNever;  // acknowledgement
  Instant last = kStart;
  std::vector<TopicPartition> partitions{};
  std::set<BrokerId> leaders{};
};

// Records that came to their places at about the same time.
struct Incident {
  Instant first{}, last{};
  std::int64_t records = 0;
};

std::vector<Incident> incidents(const DatedCount& count) {
  constexpr Duration kApart = 5s;
  std::vector<Incident> all;
  for (const auto& [at, records] : count.dates()) {
    if (all.empty() || at - all.back().last > kApart) all.push_back({at, at, 0});
    all.back().last = at;
    all.back().records += records;
  }
  return all;
}

// Whose doing further copies are, and since when they are there.
struct Again {
  std::string why{};
  Instant at = kNever;  // kNever: as early as the records
  std::uint64_t event = 0;
  bool late = false;  // a request that was given up arrived after all
};

class RecordTeller {
 public:
  RecordTeller(const Tale& tale, std::vector<StoryLine>& lines) : tale_{tale}, lines_{lines} {}

  void tell() {
    for (const auto& [host, known] : tale_.chronicle.known_copies()) recognized(host, known);
    for (const auto& [host, verdict] : tale_.verdict.producers) {
      lost(host, verdict);
      // Copies and misplaced records come from requests that were sent again.
      Instant before = kStart;
      const std::vector<Incident> copies = incidents(verdict.all.duplicated);
      const std::int64_t distinct = verdict.duplicated_records.size();
      for (const Incident& one : copies) {
        const bool often = copies.size() == 1 && distinct < one.records;
        stray(host, often ? Incident{one.first, one.last, distinct} : one,
              often ? "stored several times, " + grouped(one.records) + " copies too many"
              : distinct < verdict.all.duplicated.total() ? "stored again, each copy counted"
                                                          : "stored twice",
              "duplicated", sent_again(host, verdict.duplicated_records, before, one));
        before = one.last;
      }
      before = kStart;
      for (const Incident& one : incidents(verdict.all.reordered)) {
        stray(host, one, "stored behind later ones", "reordered",
              turned_round(host, verdict.duplicated_records, before, one));
        before = one.last;
      }
      stored_all_the_same(host, verdict);
      never_sent(host);
    }
  }

  std::int64_t lost_by(TopicPartition tp, std::uint64_t first_event, std::uint64_t last_event) const {
    std::int64_t records = 0;
    for (const auto& [host, verdict] : tale_.verdict.producers)
      if (const auto found = verdict.by_partition.find(tp); found != verdict.by_partition.end())
        for (const auto& [acked, count] : found->second.lost.dates()) {
          const std::uint64_t event = blow(host, tp, acked).event;
          if (event >= first_event && event <= last_event) records += count;
        }
    return records;
  }

 private:
  void lost(HostIndex host, const ProducerVerdict& verdict) {
    std::map<Blow, Gone> blows;
    for (const auto& [tp, records] : verdict.by_partition)
      for (const auto& [acked, count] : records.lost.dates()) {
        const Blow one = blow(host, tp, acked);
        Gone& gone = blows[one];
        if (one.leader.known()) gone.leaders.insert(one.leader);
        gone.records += count;
        gone.first = std::min(gone.first, acked);
        gone.last = std::max(gone.last, acked);
        if (gone.partitions.empty() || gone.partitions.back() != tp) gone.partitions.push_back(tp);
      }
    for (const auto& [blow, gone] : blows) {
      const std::string where = gone.partitions.size() == 1 ? tale_.view.names().name(gone.partitions.front())
                                                            : std::to_string(gone.partitions.size()) + " partitions";
      const bool goes_on = blow.at != kNever && gone.last > blow.at + 1s;  // they were not there when it fell
      const std::string fate =
          goes_on ? "acknowledged until " + instant_text(gone.last) + " and lost" : "lost, though acknowledged";
      StoryLine line{blow.at == kNever ? gone.first : blow.at, StoryKind::bad,
                     records_text(gone.records) + " of " + tale_.view.host(host).name + " in " + where +
                         (gone.records == 1 ? " is " : " are ") + fate,
                     blow.why};
      if (!gone.leaders.empty())
        line.why += ", and " + brokers_text({gone.leaders.begin(), gone.leaders.end()}) +
                    (gone.leaders.size() == 1 ? " leads now" : " lead now");
      // Variants are told apart by their settings already.
      if (!blow.allowed.empty() && tale_.view.scenario().variant.empty()) line.why += "; " + blow.allowed;
      if (const std::size_t had = line.why.find(" had them"); gone.records == 1 && had != std::string::npos)
        line.why.replace(had, 9, " had it");
      line.weight = 97;
      line.event = line.last_event = line.cause = blow.event;
      line.tells_of("lost", tale_.view.host(host).name);
      lines_.push_back(std::move(line));
    }
  }

  // What took records that were acknowledged then: a dead connection, a power loss of all who had them, or a leader
  // that had never got them.
  Blow blow(HostIndex producer, TopicPartition tp, Instant acked) const {
    const PartitionRegistration* then = tale_.causes.registration(tp, acked);
    if (then == nullptr) return {kNever, 0, ""};
    const BrokerId believed = tale_.causes.believed(producer, tp, acked);
    if (acks_of(producer) == Acks::none)
      if (const Blow unheard =
              taken_by_nobody(producer, tp, believed.known() ? believed : then->leader, then->leader, acked);
          !unheard.why.empty())
        return unheard;
    if (believed.known() && believed != then->leader) return taken_too_late(tp, believed, then->leader, acked);
    if (!then->leader.known()) return {kNever, 0, ""};
    const HostIndex leader = tale_.causes.host_of(then->leader);
    const std::string old = "broker " + std::to_string(then->leader.value());
    const Causes::Change* next = nullptr;
    for (const Causes::Change& change : tale_.causes.changes(tp))
      if (next == nullptr && change.at >= acked && change.after.leader.known() && change.after.leader != then->leader)
        next = &change;
    const Instant until = next == nullptr ? tale_.view.now() : next->at;
    Reason dark;
    for (const BrokerId id : then->isr) {
      dark = tale_.causes.power_loss(tale_.causes.host_of(id), acked, until);
      if (!dark) break;
    }
    const std::string minimum =
        "min.insync.replicas is " + std::to_string(tale_.view.metadata().effective_min_isr(tp.topic));
    const bool alone = then->isr.size() == 1 && then->replicas.size() > 1;  // though others should have them, too
    if (dark)
      return {begin_of(dark, acked),
              dark.event,
              then->isr.size() == 1 ? "only " + old + " had them, in memory, and it " + dark.text
                                    : "every replica had them in memory only, and all lost power",
              {},
              alone && acks_of(producer) == Acks::all ? minimum : ""};
    for (const BrokerId id : then->isr)
      if (const Reason gone = tale_.causes.data_loss(tale_.causes.host_of(id), acked, until))
        return {begin_of(gone, acked), gone.event,
                then->isr.size() == 1 ? "only " + old + " had them, and it " + gone.text
                                      : brokers_text({id}) + " " + gone.text};
    std::string allowed;
    if (acks_of(producer) == Acks::leader)
      allowed = "acks=1 asks for no other copy";
    else if (then->isr.size() == 1)
      allowed = minimum;
    if (next != nullptr) return {next->at, next->event, who_had(tp, then->leader, *next), next->after.leader, allowed};
    if (const Reason power = tale_.causes.power_loss(leader, acked, until))  // others had them, and follow it
      return {begin_of(power, acked),
              power.event,
              old + " had them in memory, " + power.text + " and leads again",
              {},
              allowed};
    const Reason own = tale_.causes.trouble(leader, producer, until);
    return {kNever, own.event, own ? "only " + old + " had them, and it " + own.text : ""};
  }

  // "only broker 1 had them", or "brokers 1 and 3 had them": whoever has to cut his log to that of the new leader.
  std::string who_had(TopicPartition tp, BrokerId old, const Causes::Change& next) const {
    std::vector<BrokerId> all{old};
    for (const Happening& one : tale_.chronicle.all())
      if (const auto* cut = std::get_if<LogTruncated>(&one.what);
          cut != nullptr && cut->partition == tp && cut->to < cut->from && one.at >= next.at && one.at < next.at + 30s)
        if (const BrokerId id = tale_.view.host(one.who).node;
            id != next.after.leader && std::find(all.begin(), all.end(), id) == all.end())
          all.push_back(id);
    std::sort(all.begin(), all.end());
    return (all.size() == 1 ? "only " : "") + brokers_text(all) + " had them";
  }

  // acks=0: nobody says that a record did not arrive, or that it came to one who leads no more.
  Blow taken_by_nobody(HostIndex producer, TopicPartition tp, BrokerId to, BrokerId leader, Instant acked) const {
    constexpr Duration kOnTheWay = 50ms;
    const std::string counts = "with acks=0 what is written to a connection counts as stored, but ";
    const HostIndex host = tale_.causes.host_of(to);
    const auto away = [&](Instant at) -> Blow {
      const Reason down = tale_.causes.silence(host, producer, at);
      if (!down || !down.lasts) return {};
      return {begin_of(down, acked), down.event, counts + brokers_text({to}) + " " + down.text};
    };
    if (Blow down = away(acked); !down.why.empty()) return down;
    Blow late = taken_too_late(tp, to, leader, acked);
    late.why = counts + brokers_text({to}) + " led no more";
    if (to != leader) return late;
    // A broker that does not know yet that it leads closes the connection.
    for (const Happening& one : tale_.chronicle.all())
      if (const auto* turn = std::get_if<BreakTurn>(&one.what);
          turn != nullptr && one.who == producer && turn->lost.peer == to && one.at >= acked &&
          one.at - acked < kOnTheWay && late.at != kNever && acked - late.at < 1s) {
        late.why = counts + brokers_text({to}) + " did not know yet that it led";
        return late;
      }
    return {};
  }

  // A leader that has not heard that it is none goes on taking records.
  Blow taken_too_late(TopicPartition tp, BrokerId old, BrokerId leader, Instant acked) const {
    const Causes::Change* change = nullptr;  // that made the present one leader
    for (const Causes::Change& one : tale_.causes.changes(tp)) {
      if (one.at > acked) break;
      if (one.after.leader != leader) change = nullptr;
      if (one.after.leader == leader && change == nullptr) change = &one;
    }
    // Who stands still takes nothing: it does so when it wakes, before it hears of the other one.
    const Reason woke = change == nullptr ? Reason{} : tale_.causes.woke(tale_.causes.host_of(old), change->at);
    if (woke && woke.from <= acked)
      return {woke.from, woke.event,
              brokers_text({old}) + " " + woke.text + " and did not know yet that " +
                  (leader.known() ? brokers_text({leader}) + " led" : "it led no more")};
    Reason deaf = tale_.causes.silence(tale_.causes.host_of(old), tale_.causes.controller(), acked);
    if (change != nullptr && !deaf.lasts && deaf.until < change->at) deaf = {};  // it ended before the leader changed
    const std::string now =
        leader.known() ? "broker " + std::to_string(leader.value()) + " led already" : "it led no more";
    return {change == nullptr ? kNever : change->at, change == nullptr ? 0 : change->event,
            "broker " + std::to_string(old.value()) + " went on taking them though " + now +
                (deaf ? ": it " + deaf.text : "")};
  }

  // One blow takes all at the same instant, whenever they were acknowledged.
  Instant begin_of(const Reason& reason, Instant otherwise) const {
    for (const Happening& one : tale_.chronicle.all())
      if (one.event == reason.event) return one.at;
    return otherwise;
  }

  Acks acks_of(HostIndex producer) const {
    const ProducerSpec* spec = spec_of(producer);
    return spec == nullptr ? Acks::all : spec->config.acks;
  }

  const ProducerSpec* spec_of(HostIndex producer) const {
    for (const ProducerSpec& spec : tale_.view.scenario().producers)
      if (spec.name == tale_.view.host(producer).name) return &spec;
    return nullptr;
  }

  // Errors with which its batches came back between two instants.
  std::string errors(HostIndex producer, Instant from, Instant to) const {
    std::set<std::string> names;
    for (const Retried& one : tale_.chronicle.retried())
      if (one.who == producer && one.last > from && one.first <= to) names.emplace(name(one.error));
    return joined({names.begin(), names.end()});
  }

  // Requests that were under way together came back and were sent again one by one.
  Again turned_round(HostIndex producer, const IntervalSet& twice, Instant before, const Incident& incident) const {
    // A copy that comes late is behind what was stored meanwhile.
    if (Again copies = sent_again(producer, twice, before, incident); copies.late) return copies;
    const ProducerSpec* spec = spec_of(producer);
    const std::string codes = errors(producer, before, incident.last);
    // One request at a time keeps its place: what lies behind later records is a copy.
    if (spec == nullptr || spec->config.enable_idempotence || spec->config.max_in_flight == 1 || codes.empty())
      return sent_again(producer, {}, before, incident);
    Again again{.why =
                    "requests came back with " + codes + " and went out in another order; enable.idempotence is false"};
    // The change of leaders that sent them back.
    for (const auto& [tp, counts] : tale_.view.history().producer(producer)->by_partition) {
      const Causes::Change* last = nullptr;
      for (const Causes::Change& change : tale_.causes.changes(tp)) {
        const bool moved = last != nullptr && last->after.leader != change.after.leader && change.after.leader.known();
        last = &change;
        if (moved && change.at > before && change.at <= incident.first) again.event = change.event;
      }
    }
    return again;
  }

  // Reported as failed, though a log has them: their answer never came.
  void stored_all_the_same(HostIndex host, const ProducerVerdict& verdict) {
    struct Same {
      std::int64_t records = 0;
      Instant first = kNever, last = kStart;
      Reason reason;
    };
    if (verdict.all.failed_in_log.total() == 0) return;
    std::map<std::string, Same> by_reason;
    // Of several that failed together the oldest were stored: what came behind them was refused.
    std::map<std::pair<TopicPartition, Instant>, Instant> sent;
    std::set<std::pair<TopicPartition, Instant>> outside_transaction;
    tale_.view.history().producer(host)->payloads.each([&](PayloadId, const Payload& payload) {
      if (payload.state != Payload::State::failed) return;
      if (payload.error == ErrorCode::ILLEGAL_STATE) outside_transaction.emplace(payload.partition, payload.done);
      Instant& first = sent.try_emplace({payload.partition, payload.done}, payload.closed).first->second;
      first = std::min(first, payload.closed);
    });
    for (const auto& [tp, part] : verdict.by_partition)
      for (const auto& [at, records] : part.failed_in_log.dates()) {
        const Reason reason = outside_transaction.contains({tp, at})
                                  ? Reason{"send() threw outside a transaction, but the records stayed in the buffer"}
                                  : no_answer(host, tp, sent.at({tp, at}), at);
        Same& same = by_reason[reason.text];
        same.reason = reason;
        same.records += records;
        same.first = std::min(same.first, at);
        same.last = std::max(same.last, at);
      }
    for (const auto& [why, same] : by_reason) {
      StoryLine line{same.first, StoryKind::bad,
                     records_text(same.records) + " of " + tale_.view.host(host).name +
                         (same.records == 1 ? " is" : " are") + " stored, though reported as failed",
                     why};
      line.weight = 89;
      line.cause = same.reason.event;
      lines_.push_back(std::move(line));
    }
  }

  // Why nobody told the producer of what it sent then, until it gave up.
  Reason no_answer(HostIndex host, TopicPartition tp, Instant sent, Instant given_up) const {
    if (sent == given_up) {
      const Reason woke = tale_.causes.woke(host, sent);
      return {"their delivery.timeout.ms was over already when they were sent" +
                  (woke ? ": " + tale_.view.host(host).name + " " + woke.text : ""),
              woke.event, woke.from};
    }
    const Instant later = std::min(sent + 1s, tale_.view.now());
    const PartitionRegistration* then = tale_.causes.registration(tp, sent);
    if (then == nullptr || !then->leader.known()) return {"no answer came in time"};
    const HostIndex leader = tale_.causes.host_of(then->leader);
    const std::string old = brokers_text({then->leader});
    if (Reason silent = tale_.causes.silence(leader, host, later); silent && silent.lasts) {
      silent.text = old + " stored what came, and its answer was not heard: it " + silent.text;
      return silent;
    }
    Awaited awaited{.partition = tp, .leader = then->leader};
    for (const BrokerId id : then->isr)
      if (const Reason slow = tale_.causes.trouble(tale_.causes.host_of(id), leader, later);
          id != then->leader && slow && slow.lasts)
        awaited.behind.push_back(id);
    std::sort(awaited.behind.begin(), awaited.behind.end());
    if (Reason waits = tale_.causes.waits("its answer", awaited, later)) {
      waits.text = old + " stored what came, and " + waits.text;
      return waits;
    }
    for (const Causes::Change& change : tale_.causes.changes(tp))
      if (change.at > sent && change.at <= given_up && change.after.leader != then->leader)
        return {old + " stored what came, and led no more from " + instant_text(change.at) +
                    " on, before all in sync had it",
                change.event, change.at};
    return {old + " stored what came, and no answer was there in time"};
  }

  // What would have been stored twice without sequence numbers.
  void recognized(HostIndex host, const KnownCopies& known) {
    const bool one = known.records == 1;
    StoryLine line{known.first, StoryKind::good,
                   records_text(known.records) + " of " + tale_.view.host(host).name +
                       (one ? " comes a second time and is" : " come a second time and are") + " not stored again",
                   tale_.view.host(known.broker).name +
                       (one ? " knows its sequence number" : " knows their sequence numbers") +
                       ": enable.idempotence is true"};
    if (known.last - known.first >= 1s) {
      line.text += ", until " + instant_text(known.last);
      line.why.replace(0, tale_.view.host(known.broker).name.size() + 6, "brokers know");
    }
    line.weight = known.answered ? 84 : 50;
    line.event = line.last_event = known.event;
    lines_.push_back(std::move(line));
  }

  // What lay in the buffer of a process that was killed: nobody else had heard of it.
  void never_sent(HostIndex host) {
    const ProducerHistory* history = tale_.view.history().producer(host);
    std::map<Instant, std::int64_t> by_end;
    if (history != nullptr)
      for (const UnsentRecords& one : history->unsent)
        if (one.error == ErrorCode::NONE) by_end[one.at] += one.count;
    for (const auto& [at, records] : by_end) {
      StoryLine line{
          at, StoryKind::bad,
          records_text(records) + " of " + tale_.view.host(host).name + (records == 1 ? " is" : " are") + " never sent",
          records == 1 ? "it was still in the buffer of the process" : "they were still in the buffer of the process"};
      line.weight = 86;
      for (const Happening& one : tale_.chronicle.all())
        if (std::holds_alternative<ProcessTurn>(one.what) && one.who == host && one.at == at)
          line.event = line.last_event = line.cause = one.event;
      line.tells_of("failed", tale_.view.host(host).name);
      lines_.push_back(std::move(line));
    }
  }

  Again sent_again(HostIndex producer, const IntervalSet& twice, Instant before, const Incident& incident) const {
    const ProducerHistory* history = tale_.view.history().producer(producer);
    if (history == nullptr) return {};
    // The client sends a batch again, the application makes a new one.
    IntervalSet seen;
    bool by_application = false;
    Again again;
    history->payloads.each([&](PayloadId id, const Payload& payload) {
      for (const RecordRun& run : payload.runs) {
        const std::int64_t end = run.first + run.count;
        by_application = by_application || seen.count(run.first, end) > 0;
        seen.insert(run.first, end);
        const auto copy = tale_.chronicle.late_copies().find(id);
        const Instant date = payload.done == kNever ? payload.closed : payload.done;
        if (twice.count(run.first, end) == 0 || copy == tale_.chronicle.late_copies().end() || date <= before ||
            date > incident.last)
          continue;
        again.late = again.late || copy->second.answered;
        if (copy->second.at < again.at)
          std::tie(again.at, again.event) = std::tuple{copy->second.at, copy->second.event};
      }
    });
    const ProducerSpec* spec = spec_of(producer);
    const bool numbered = spec != nullptr && spec->config.enable_idempotence;
    std::vector<std::string> thrown;
    for (const auto& [code, count] : history->exceptions) thrown.emplace_back(exception_name(code));
    const std::string exceptions = joined(thrown);
    if (by_application || (numbered && !exceptions.empty()))
      again.why = "the application sent them again" + (exceptions.empty() ? "" : " after " + exceptions);
    else if (history->retries > 0)
      again.why = "sent again after " + errors(producer, before, incident.last) +
                  (again.late ? ", and the request that was given up arrived after all" : "");
    return again;
  }

  void stray(HostIndex host, const Incident& incident, const std::string& what, std::string_view harm,
             const Again& again) {
    StoryLine line{again.at == kNever ? incident.first : again.at, StoryKind::bad,
                   records_text(incident.records) + " of " + tale_.view.host(host).name +
                       (incident.records == 1 ? " is " : " are ") + what,
                   again.why};
    line.weight = 88;
    line.event = line.last_event = again.at == kNever ? 0 : again.event;
    line.cause = again.at == kNever ? again.event : 0;
    line.tells_of(harm, tale_.view.host(host).name);
    lines_.push_back(std::move(line));
  }

  const Tale& tale_;
  std::vector<StoryLine>& lines_;
};

}  // namespace

void tell_records(const Tale& tale, std::vector<StoryLine>& lines) { RecordTeller{tale, lines}.tell(); }

std::int64_t lost_by_election(const Tale& tale, TopicPartition tp, std::uint64_t first_event,
                              std::uint64_t last_event) {
  std::vector<StoryLine> none;
  return RecordTeller{tale, none}.lost_by(tp, first_event, last_event);
}

}  // namespace kafkasim::sim
