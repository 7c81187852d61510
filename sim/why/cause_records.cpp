// Records that are gone, stored twice, out of order, or reported as failed: what became of each, and why.
#include <algorithm>
#include <functional>
#include <optional>
#include <utility>
#include <vector>

#include "core/base/error_code.hpp"
#include "sim/check/history.hpp"
#include "sim/fault/timeline.hpp"
#include "sim/host/host.hpp"
#include "sim/why/cause.hpp"
#include "sim/why/examined.hpp"

namespace kafkasim::sim {
namespace {

std::string broker_text(BrokerId id) { return id.known() ? "broker " + std::to_string(id.value()) : "no broker"; }

class RecordCause {
 public:
  RecordCause(const Examined& run, const Complaint& complaint) : run_{run}, complaint_{complaint} {}

  Cause find() {
    for (const ProducerSpec& spec : run_.scenario().producers) {
      if (!belongs(spec.name, complaint_.of)) continue;
      const Host* host = run_.view().find(spec.name);
      const ProducerHistory* history = host == nullptr ? nullptr : run_.view().history().producer(host->index);
      if (history == nullptr) continue;
      switch (complaint_.harm) {
        case Harm::lost:
          lost(spec, host->index);
          break;
        case Harm::failed:
          failed(spec, *history);
          break;
        case Harm::removed:
          count(removed(spec), history->counts.removed);
          break;
        case Harm::duplicated:
          count({twice(spec, *history, host->index)}, figures(spec.name, &RecordFigures::duplicated));
          break;
        case Harm::reordered:
          count({disorder(spec, host->index)}, figures(spec.name, &RecordFigures::reordered));
          break;
        default:
          count({"reported-failed-yet-stored"}, amount(run_.result(), complaint_.harm, spec.name));
          break;
      }
    }
    std::int64_t all = 0;
    for (const Cause& one : found_) all += one.share;
    // Of equal shares one that is known: what follows from an error is often told without a reason.
    const auto weight = [](const Cause& one) { return std::pair{one.share, !one.id.empty()}; };
    const auto most = std::max_element(found_.begin(), found_.end(),
                                       [&](const Cause& a, const Cause& b) { return weight(a) < weight(b); });
    if (most == found_.end()) return {};
    most->of_all = all;
    return *most;
  }

 private:
  void count(Cause cause, std::int64_t instances, Instant at = kNever) {
    if (instances == 0) return;
    auto known = std::find_if(found_.begin(), found_.end(), [&](const Cause& one) { return one.id == cause.id; });
    if (known == found_.end()) {
      found_.push_back(std::move(cause));
      known = std::prev(found_.end());
    }
    known->share += instances;
    if (at == kNever) return;
    known->from = std::min(known->from, at);
    known->to = known->to == kNever ? at : std::max(known->to, at);
  }

  std::int64_t figures(const std::string& producer, std::int64_t RecordFigures::*figure) const {
    for (const auto& [name, of] : run_.result().records)
      if (name == producer) return of.*figure;
    return 0;
  }

  // The timeline made its application send records again.
  bool told_to_resend(HostIndex who) const {
    const std::vector<Entry>& timeline = run_.scenario().timeline;
    for (std::size_t i = 0; i < timeline.size(); ++i) {
      const std::vector<HostIndex>& hosts = run_.view().timeline().entries[i].hosts;
      if (timeline[i].verb == Verb::resend && std::find(hosts.begin(), hosts.end(), who) != hosts.end()) return true;
    }
    return false;
  }

  std::string_view twice(const ProducerSpec& spec, const ProducerHistory& history, HostIndex who) const {
    const bool alone = spec.config.enable_idempotence || history.retries == 0;  // no copy is the client's doing
    if (alone && told_to_resend(who) && history.exceptions.empty()) return "sent-again-by-the-application";
    return spec.config.enable_idempotence ? "reported-failed-yet-stored" : "retry-after-lost-answer";
  }

  // What an application sends again its client had first tried for as long as it may.
  bool gave_up(HostIndex who) const {
    return run_.view().history().producer(who)->exceptions.contains(ErrorCode::REQUEST_TIMED_OUT);
  }

  std::string_view disorder(const ProducerSpec& spec, HostIndex who) const {
    const bool in_turn = spec.config.enable_idempotence || spec.config.max_in_flight == 1;
    if (in_turn && (told_to_resend(who) || spec.on_failure == OnSendFailure::resend))
      return gave_up(who) ? "given-up-and-sent-again" : "sent-again-by-the-application";
    return spec.config.enable_idempotence ? "reported-failed-yet-stored" : "several-in-flight-without-idempotence";
  }

  void lost(const ProducerSpec& spec, HostIndex who) {
    const auto judged = run_.verdict().producers.find(who);
    if (judged == run_.verdict().producers.end()) return;
    for (const auto& [tp, records] : judged->second.by_partition)
      for (const auto& [acked, instances] : records.lost.dates()) count(fate(spec, who, tp, acked), instances, acked);
  }

  // Of records that were acknowledged then.
  Cause fate(const ProducerSpec& spec, HostIndex who, TopicPartition tp, Instant acked) const {
    const Causes& causes = run_.causes();
    const PartitionRegistration* then = causes.registration(tp, acked);
    if (then == nullptr) return {};
    Cause cause{"", {{"partition", run_.view().names().name(tp)}, {"leader", broker_text(then->leader)}}};
    const auto named = [&](std::string_view id) {
      cause.id = id;
      return cause;
    };
    const BrokerId believed = causes.believed(who, tp, acked);
    if (believed.known()) cause.words["leader"] = broker_text(believed);
    if (spec.config.acks == Acks::none) return named("acked-by-the-socket");
    if (believed.known() && believed != then->leader) {
      cause.words["was"] = deaf(tp, believed, acked);
      return named("zombie-leader");
    }
    if (then->replicas.size() == 1) return named("only-one-copy");
    if (const BrokerId bare = led_without_data(tp, *then, acked); bare.known()) {
      cause.words["leader"] = broker_text(bare);
      return named("data-deleted");
    }
    const Causes::Change* next = nullptr;
    for (const Causes::Change& change : causes.changes(tp))
      if (next == nullptr && change.at >= acked && change.after.leader.known() && change.after.leader != then->leader)
        next = &change;
    const Instant until = next == nullptr ? run_.view().now() : next->at;
    const bool dark = std::all_of(then->isr.begin(), then->isr.end(), [&](BrokerId id) {
      return static_cast<bool>(causes.power_loss(causes.host_of(id), acked, until));
    });
    if (dark) return named(then->isr.size() == 1 ? "isr-shrunk-to-one" : "never-flushed-anywhere");
    // It lost them and led again, as nobody else was in sync by then.
    const bool led_again = next == nullptr && causes.power_loss(causes.host_of(then->leader), acked, until);
    if (next == nullptr) return named(then->isr.size() == 1 || led_again ? "isr-shrunk-to-one" : "");
    cause.words["next"] = broker_text(next->after.leader);
    if (unclean(tp, next->event))
      return named(elected_by_hand(next->at) ? "unclean-election-by-hand" : "unclean-election");
    cause.words["went"] = end_of(then->leader, next->at);
    return named(spec.config.acks == Acks::leader ? "acked-by-leader-alone" : "isr-shrunk-to-one");
  }

  // A replica whose data was deleted after the answer, and that was the next to lead.
  BrokerId led_without_data(TopicPartition tp, const PartitionRegistration& then, Instant acked) const {
    const Causes& causes = run_.causes();
    for (const BrokerId id : then.replicas) {
      const Reason deleted = causes.data_loss(causes.host_of(id), acked, run_.view().now());
      if (!deleted) continue;
      BrokerId leader = causes.registration(tp, deleted.from)->leader;
      for (const Causes::Change& change : causes.changes(tp))
        if (!leader.known() && change.at >= deleted.from) leader = change.after.leader;
      if (leader == id) return id;
    }
    return {};
  }

  // What became of a leader that others took over from.
  std::string end_of(BrokerId id, Instant at) const {
    const std::string reason = run_.causes().trouble(run_.causes().host_of(id), run_.causes().controller(), at).text;
    if (reason.starts_with("froze")) return "stood still";
    if (reason.starts_with("was cut off")) return "was cut off";
    return reason.starts_with("lost a") ? "lost its disk" : "died";
  }

  bool elected_by_hand(Instant at) const {
    constexpr Duration kAnswer = 5s;
    const std::vector<Entry>& timeline = run_.scenario().timeline;
    for (std::size_t i = 0; i < timeline.size(); ++i)
      if (const Instant struck = run_.view().timeline().entries[i].struck;
          timeline[i].verb == Verb::elect && timeline[i].unclean && struck <= at && at <= later(struck, kAnswer))
        return true;
    return false;
  }

  // Why a leader had not heard that it was none any more.
  std::string deaf(TopicPartition tp, BrokerId old, Instant acked) const {
    const Causes& causes = run_.causes();
    const HostIndex host = causes.host_of(old);
    for (const Causes::Change& change : causes.changes(tp))
      if (change.at <= acked && change.after.leader != old && causes.woke(host, change.at)) return "had stood still";
    return causes.silence(host, causes.controller(), acked) ? "was cut off" : "led no more";
  }

  bool unclean(TopicPartition tp, std::uint64_t event) const {
    for (const Happening& one : run_.chronicle().all())
      if (const auto* change = std::get_if<PartitionChanged>(&one.what))
        if (one.event == event && change->partition == tp && change->unclean) return true;
    return false;
  }

  void failed(const ProducerSpec& spec, const ProducerHistory& history) {
    std::int64_t unheard = 0, buried = 0;  // no metadata; in the buffer of a process that ended
    for (const UnsentRecords& one : history.unsent) {
      if (one.error == ErrorCode::NONE) buried += one.count;
      if (one.partition.partition < 0 && one.error == ErrorCode::REQUEST_TIMED_OUT) unheard += one.count;
    }
    count({"client-ended"}, buried);
    const Cause gone = no_broker(spec);
    count(gone ? gone : Cause{"topic-missing"}, unheard);
    Cause burden = over_for_good(spec, history);
    if (!burden) burden = gone ? gone : held_up(spec);
    // Who never waited in send() sent no more because an error had ended its loop.
    if (!burden && history.blocked.max() == Duration{} && !history.exceptions.empty())
      burden = refusal(spec, history, history.exceptions.rbegin()->first);
    // Who did not wait in send() either never came to call it.
    if (!burden && history.exceptions.empty() && history.blocked.max() < 1s) burden = stood_still(spec);
    count(burden ? burden : Cause{"buffer-full"}, history.not_taken);
    for (const auto& [error, instances] : history.exceptions) {
      const std::int64_t rest = error == ErrorCode::REQUEST_TIMED_OUT ? instances - unheard : instances;
      count(refusal(spec, history, error), rest, first_failure(spec.name));
    }
    // What else fails in a transaction follows from its first error.
    const auto known = [](const Cause& one) { return !one.id.empty(); };
    if (!spec.transactional_id.empty() && std::any_of(found_.begin(), found_.end(), known))
      std::erase_if(found_, [&](const Cause& one) { return !known(one); });
  }

  // Its application sends nothing more: an error has ended its loop, or somebody else has its transactional.id.
  Cause over_for_good(const ProducerSpec& spec, const ProducerHistory& history) const {
    const Host* host = run_.view().find(spec.name);
    for (const Happening& one : run_.chronicle().all())
      if (const auto* over = std::get_if<GivenUpTurn>(&one.what); over != nullptr && one.who == host->index)
        return refusal(spec, history, over->error);
    if (spec.on_failure == OnSendFailure::stop && !history.exceptions.empty())
      return refusal(spec, history, history.exceptions.rbegin()->first);
    return twin(spec);
  }

  Cause stood_still(const ProducerSpec& spec) const {
    const Host* host = run_.view().find(spec.name);
    for (const Happening& one : run_.chronicle().all())
      if (const auto* turn = std::get_if<StandstillTurn>(&one.what); turn != nullptr && one.who == host->index)
        return {"application-stood-still",
                {{"in", turn->call == StandstillTurn::Call::hang ? "a transaction" : "a call"}},
                one.at,
                turn->until};
    return {};
  }

  Cause twin(const ProducerSpec& spec) const {
    for (const ProducerSpec& other : run_.scenario().producers)
      if (other.name != spec.name && !spec.transactional_id.empty() && other.transactional_id == spec.transactional_id)
        return {"fenced-by-its-twin", {{"twin", other.name}}};
    return {};
  }

  // An outage that no patience outlasts: it went on to the end, or for longer than a client waits by default.
  Cause no_broker(const ProducerSpec& spec) const {
    constexpr Duration kPatience = 120s;
    for (const Silence& one : silences_of(run_.view(), spec.name))
      if (one.length() > kPatience || (one.end >= run_.view().now() && one.length() > kPatience / 4))
        return cause_of_silence(run_, complaint_, one);
    return {};
  }

  // Its own link or machine carried less than it had to send.
  Cause held_up(const ProducerSpec& spec) const {
    const Host* host = run_.view().find(spec.name);
    const Reason burden = host == nullptr ? Reason{} : burden_on(run_, host->index);
    if (!burden) return {};
    return {"slow-on-the-way", {{"slow", spec.name}, {"how", burden.text}}, burden.from, run_.view().now()};
  }

  Cause refusal(const ProducerSpec& spec, const ProducerHistory& history, ErrorCode error) const {
    // These exceptions do not tell why a batch was invalid (KIP-467). The broker's error code does.
    const bool invalid_batch = error == ErrorCode::INVALID_RECORD || error == ErrorCode::KAFKA_EXCEPTION;
    if (invalid_batch && history.errors.contains(ErrorCode::INVALID_RECORD)) return {"key-missing"};
    if (error == ErrorCode::INVALID_TIMESTAMP ||
        (invalid_batch && history.errors.contains(ErrorCode::INVALID_TIMESTAMP)))
      return {"time-refused"};
    if (error == ErrorCode::OUT_OF_ORDER_SEQUENCE_NUMBER || error == ErrorCode::UNKNOWN_PRODUCER_ID)
      return {"sequence-gap", {{"partition", partition_of_failure(spec.name)}}};
    if (error == ErrorCode::BUFFER_EXHAUSTED) {
      const Cause burden = held_up(spec);
      return burden ? burden : Cause{"buffer-full"};
    }
    if (!spec.transactional_id.empty())
      if (Cause thrown_out = transaction_over(spec, error)) return thrown_out;
    if (error == ErrorCode::MESSAGE_TOO_LARGE || error == ErrorCode::RECORD_LIST_TOO_LARGE) return {"record-too-large"};
    if (error == ErrorCode::REQUEST_TIMED_OUT) {
      if (history.errors.contains(ErrorCode::NOT_ENOUGH_REPLICAS))
        return {"min-isr-not-met", {{"partition", partition_of_failure(spec.name)}}};
      if (Cause gone = no_broker(spec)) return gone;
      const std::int64_t stored = amount(run_.result(), Harm::uncertain, spec.name);
      const std::int64_t never = amount(run_.result(), Harm::failed, spec.name);
      if (stored > never) return {"reported-failed-yet-stored"};
      if (const std::optional<Silence> silence = silence_before(spec, first_failure(spec.name))) {
        const Cause own = cause_of_silence(run_, complaint_, *silence);
        const bool away = own.id == "client-not-running" || own.id == "client-cut-off";
        return away ? own : Cause{"delivery-timeout-too-short"};
      }
      // Acknowledgements came all the time, and too few of them.
      const Complaint slow{Harm::latency, spec.name, 0, std::nullopt};
      const Cause pace = cause_of_latency(run_, slow);
      return pace ? pace : Cause{"delivery-timeout-too-short"};
    }
    constexpr std::int32_t kFew = 10;
    if (retriable(error) && spec.config.retries <= kFew) return {"no-retries"};
    if (error == ErrorCode::NOT_ENOUGH_REPLICAS || error == ErrorCode::NOT_ENOUGH_REPLICAS_AFTER_APPEND)
      return {"min-isr-not-met", {{"partition", partition_of_failure(spec.name)}}};
    return {};
  }

  // Nothing was acknowledged for most of the time that its first failed record had.
  std::optional<Silence> silence_before(const ProducerSpec& spec, Instant failed) const {
    for (const Silence& one : silences_of(run_.view(), spec.name))
      if (std::min(one.end, failed) - one.begin > spec.config.delivery_timeout / 2) return one;
    return std::nullopt;
  }

  // Records that failed with their transaction: who ended it.
  Cause transaction_over(const ProducerSpec& spec, ErrorCode error) const {
    const bool fenced = error == ErrorCode::INVALID_PRODUCER_EPOCH || error == ErrorCode::PRODUCER_FENCED ||
                        error == ErrorCode::INVALID_TXN_STATE;
    if (!fenced && error != ErrorCode::TRANSACTION_ABORTED) return {};
    const Host* host = run_.view().find(spec.name);
    const Instant failed = first_failure(spec.name);
    const std::vector<Entry>& timeline = run_.scenario().timeline;
    for (std::size_t i = 0; i < timeline.size(); ++i)
      if (const Instant struck = run_.view().timeline().entries[i].struck;
          timeline[i].verb == Verb::fence && struck != kNever && struck <= failed)
        return {"fenced-by-an-operator"};
    for (const WholeTransaction& one : run_.chronicle().transactions())
      if (host != nullptr && one.who == host->index && one.timed_out && one.begin <= failed)
        return {"transaction-timed-out"};
    if (Cause other = twin(spec)) return other;
    return {fenced ? "" : "transaction-aborted"};
  }

  const Happening* failure(const std::string& producer) const {
    const Host* host = run_.view().find(producer);
    for (const Happening& one : run_.chronicle().all())
      if (host != nullptr && one.who == host->index && std::holds_alternative<FailureTurn>(one.what)) return &one;
    return nullptr;
  }
  Instant first_failure(const std::string& producer) const {
    const Happening* one = failure(producer);
    return one == nullptr ? kNever : one->at;
  }
  std::string partition_of_failure(const std::string& producer) const {
    const Happening* one = failure(producer);
    const TopicPartition tp = one == nullptr ? TopicPartition{} : std::get<FailureTurn>(one->what).partition;
    return tp.topic.known() && tp.partition >= 0 ? run_.view().names().name(tp) : "The partition";
  }

  // Fresh records that retention takes have a wrong time, or meet a wrong clock.
  Cause removed(const ProducerSpec& spec) const {
    const std::vector<Entry>& timeline = run_.scenario().timeline;
    for (std::size_t i = 0; i < timeline.size(); ++i)
      if (timeline[i].verb == Verb::delete_records && run_.view().timeline().entries[i].struck != kNever)
        return {"deleted-by-an-operator"};
    const bool dated = spec.timestamp_offset.first < 0 || spec.timestamp_offset.second < 0;
    const bool clock = std::any_of(run_.scenario().timeline.begin(), run_.scenario().timeline.end(),
                                   [](const Entry& entry) { return entry.verb == Verb::clock; });
    return {dated || clock ? "wrong-clock" : "retention-by-size-or-age"};
  }

  const Examined& run_;
  const Complaint& complaint_;
  std::vector<Cause> found_;
};

}  // namespace

Cause cause_of_records(const Examined& run, const Complaint& complaint) { return RecordCause{run, complaint}.find(); }

}  // namespace kafkasim::sim
