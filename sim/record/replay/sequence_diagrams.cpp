#include "sim/record/replay/sequence_diagrams.hpp"

#include <algorithm>
#include <optional>
#include <tuple>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/record/replay/json_helpers.hpp"
#include "sim/run/kernel/event_kind.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim::page {
namespace {

constexpr Duration kCauseWindow = 60ms;    // older events do not count as direct causes
constexpr Duration kBatchWindow = 50ms;    // time allowed for a batch to be replicated and acknowledged
constexpr Duration kBatchInterval = 1s;    // between two diagrams of one producer
constexpr std::size_t kMaxSteps = 50'000;  // within kCauseWindow
constexpr std::size_t kMaxDiagrams = 1000;
constexpr std::size_t kMaxWatchedProducers = 3;
constexpr std::size_t kMaxChainLength = 9;

// These marks are ids in the data. closeup.js has their labels.
constexpr std::string_view kStores = "stores it", kCopies = "copies it", kWatermark = "high watermark moves",
                           kSent = "sent", kAcknowledged = "acknowledged";

std::string_view kind_of(const Envelope& envelope) {
  static constexpr std::string_view kKinds[] = {"SYN", "SYN ACK", "refused", "request", "response", "FIN", "RST"};
  return kKinds[static_cast<std::size_t>(envelope.kind)];
}

std::string_view api_of(const Envelope& envelope) {
  if (const auto* request = get_if<Request>(&envelope.body)) return api_name(*request);
  if (const auto* response = get_if<Response>(&envelope.body)) return api_name(*response);
  return {};
}

std::string ids(const std::vector<BrokerId>& brokers) {
  std::vector<std::string> texts;
  for (const BrokerId broker : brokers) texts.push_back(std::to_string(broker.value()));
  return joined(texts, ",");
}

bool has_partitions(const World& world, HostIndex member) {
  for (const auto& [name, group] : world.history.groups())
    if (const auto owned = group.owned.find(member); owned != group.owned.end()) return !owned->second.empty();
  return false;
}

}  // namespace

SequenceDiagrams::SequenceDiagrams(const World& world) {
  for (const Host& host : world.hosts)
    if (host.role == Role::producer && watched_.size() < kMaxWatchedProducers) watched_[host.index] = {};
}

void SequenceDiagrams::executing(const World& world, std::uint64_t number, const Event& event, bool fault_free) {
  fault_free_ = fault_free;
  if (key_event_ && cause_diagrams_.size() < kMaxDiagrams)
    cause_diagrams_[steps_.back().number] = cause_diagram(world, steps_.back().number);
  if (key_event_) isr_requesters_ = {};
  key_event_ = false;
  finish_watching(world, event.at);
  while (!steps_.empty() && (event.at - steps_.front().at > kCauseWindow || steps_.size() > kMaxSteps))
    steps_.pop_front();
  while (!marks_.empty() && (steps_.empty() || marks_.front().event < steps_.front().number)) marks_.pop_front();
  Step step{.number = number, .cause = event.cause, .at = event.at};
  if (event.kind == event_kind::packet) {
    const Envelope& envelope = world.network.envelopes().at(event.payload);
    const Connection& connection = world.network.connection(envelope.connection);
    step.message = true;
    step.from = envelope.to_server ? connection.client : connection.server;
    step.to = envelope.to_server ? connection.server : connection.client;
    step.api = api_of(envelope);
    step.kind = kind_of(envelope);
  }
  steps_.push_back(step);
}

void SequenceDiagrams::mark(const World& world, HostIndex host, TopicPartition tp, std::string_view label,
                            std::string suffix, PayloadId batch, std::int64_t offset) {
  if (!steps_.empty())
    marks_.push_back({steps_.back().number, world.now(), host, tp, batch, offset, label, std::move(suffix)});
}

void SequenceDiagrams::noted(const World& world, HostIndex host, const Note& note) {
  if (const auto* appended = get_if<LogAppended>(&note)) {
    mark(world, host, appended->partition, appended->payload.client >= 0 ? kStores : kCopies, "", appended->payload,
         appended->to.value());
  } else if (const auto* moved = get_if<HighWatermarkMoved>(&note)) {
    mark(world, host, moved->partition, kWatermark, "", {}, moved->to.value());
  } else if (const auto* sent = get_if<BatchSent>(&note)) {
    mark(world, host, sent->partition, kSent, "", sent->payload);
    const auto watched = watched_.find(host);
    if (watched == watched_.end() || !fault_free_ || sent->attempt > 0 || watched->second.at != kNever ||
        steps_.empty())
      return;
    const auto previous = batch_diagrams_.find(host);
    const Payload* payload = world.history.payload(sent->payload);
    if (payload == nullptr ||
        (previous != batch_diagrams_.end() && world.now() - previous->second.watched.at < kBatchInterval))
      return;
    watched->second = {sent->payload, sent->partition, steps_.back().number, world.now(), payload->records};
  } else if (const auto* acked = get_if<BatchAcked>(&note)) {
    mark(world, host, acked->partition, kAcknowledged, "", acked->payload);
  } else {
    key_event_ = !steps_.empty();
    if (const auto* truncated = get_if<LogTruncated>(&note)) {
      mark(world, host, truncated->partition, "truncates offsets ",
           grouped(truncated->to.value()) + " to " + grouped(truncated->from.value() - 1));
    } else if (const auto* change = get_if<PartitionChanged>(&note)) {
      mark_change(world, host, *change);
    } else if (const auto* leads = get_if<BecameLeader>(&note)) {
      mark(world, host, leads->partition, "becomes leader");
    } else if (const auto* follows = get_if<BecameFollower>(&note)) {
      mark(world, host, follows->partition, "follows broker ", std::to_string(follows->leader.value()));
    } else if (const auto* learned = get_if<LeaderLearned>(&note)) {
      mark(world, host, learned->partition, "learns of leader ", std::to_string(learned->leader.value()));
    } else if (const auto* fencing = get_if<BrokerFencing>(&note)) {
      const bool zookeeper = world.scenario().cluster.zookeeper > 0;
      const char* removal = zookeeper ? "removes broker " : "fences broker ";
      const char* addition = zookeeper ? "registers broker " : "unfences broker ";
      mark(world, host, {}, fencing->fenced ? removal : addition, std::to_string(fencing->broker.value()));
    } else if (const auto* controller = get_if<ControllerChanged>(&note)) {
      mark(world, host, {}, "active controller in epoch ", std::to_string(controller->epoch));
    } else if (const auto* lost = get_if<ConnectionLost>(&note)) {
      const bool is_broker = View{world}.broker_host(lost->peer) != nullptr;
      mark(world, host, {}, is_broker ? "disconnected from broker " : "disconnected from node ",
           std::to_string(lost->peer.value()));
    } else if (const auto* assigned = get_if<PartitionsAssigned>(&note)) {
      mark(world, host, {},
           "partitions assigned: ", grouped(std::ssize(assigned->partitions) + std::ssize(assigned->kept)));
    } else if (const auto* revoked = get_if<PartitionsRevoked>(&note)) {
      if (has_partitions(world, host))
        mark(world, host, {}, "partitions revoked: ", grouped(std::ssize(revoked->partitions)));
      else
        mark(world, host, {}, "all partitions revoked");
    }
  }
}

void SequenceDiagrams::mark_change(const World& world, HostIndex host, const PartitionChanged& change) {
  const BrokerId leader = change.after.leader;
  if (leader.known() && leader == change.before.leader &&
      (change.after.isr.size() > change.before.isr.size() || follows_isr_request()))
    isr_requesters_[change.partition] = View{world}.broker_host(leader)->index;
  mark(world, host, change.partition, leader.known() ? "leader " : "no leader",
       leader.known() ? std::to_string(leader.value()) + ", ISR " + ids(change.after.isr) : "");
}

const SequenceDiagrams::Step* SequenceDiagrams::find(std::uint64_t number) const {
  const auto it = std::ranges::lower_bound(steps_, number, {}, &Step::number);
  return it == steps_.end() || it->number != number ? nullptr : &*it;
}

// Whether the last message that led to the current event is an AlterPartition request.
bool SequenceDiagrams::follows_isr_request() const {
  const Step* step = steps_.empty() ? nullptr : &steps_.back();
  while (step != nullptr && !step->message) step = find(step->cause);
  return step != nullptr && step->is_isr_request();
}

SequenceDiagrams::Diagram SequenceDiagrams::make_diagram(const std::set<std::uint64_t>& events, TopicPartition tp,
                                                         PayloadId batch, std::uint64_t first) const {
  Diagram diagram;
  diagram.tp = tp;
  for (const std::uint64_t number : events) {
    const Step* step = number == first ? nullptr : find(number);  // omits the message that triggered the first event
    const Step* cause = step == nullptr || !step->message ? nullptr : find(step->cause);
    if (cause != nullptr)
      diagram.messages.push_back({cause->at, step->at, step->from, step->to,
                                  std::string{step->api} + (step->api.empty() ? "" : " ") + std::string{step->kind}});
  }
  for (const Mark& candidate : marks_) {
    if (!events.contains(candidate.event) || (candidate.tp != TopicPartition{} && candidate.tp != tp)) continue;
    if (batch.client >= 0 && candidate.batch.client >= 0 && candidate.batch != batch) continue;
    const bool known = std::ranges::any_of(diagram.marks, [&](const Mark& other) {
      return other.host == candidate.host && other.label == candidate.label && other.suffix == candidate.suffix;
    });
    if (!known) diagram.marks.push_back(candidate);
  }
  return diagram;
}

SequenceDiagrams::Diagram SequenceDiagrams::cause_diagram(const World& world, std::uint64_t event) const {
  TopicPartition tp;  // many partitions may change at once; the diagram shows the first that clients use
  for (const Mark& candidate : marks_)
    if (candidate.event == event && candidate.tp != TopicPartition{} &&
        (tp == TopicPartition{} || world.plan->names->is_internal(tp.topic)))
      tp = candidate.tp;
  const Step* cause = find(event);
  // One commit can cover the requests of several leaders, and its cause is only one of them. Each leader has at most
  // one request in flight.
  const auto requester = isr_requesters_.find(tp);
  const bool of_isr_request = requester != isr_requesters_.end() && world.scenario().cluster.zookeeper == 0;
  if (of_isr_request) {
    cause = nullptr;
    for (const Step& step : steps_)
      if (step.from == requester->second && step.is_isr_request()) cause = &step;
  }
  std::set<std::uint64_t> kept{event};
  // Any other AlterPartition request in the chain concerns other partitions.
  const Step* own_request = of_isr_request ? cause : nullptr;
  for (; cause != nullptr && kept.size() < kMaxChainLength; cause = find(cause->cause)) {
    if (cause->is_isr_request() && own_request == nullptr) own_request = cause;
    if (cause->is_isr_request() && cause != own_request) break;
    kept.insert(cause->number);
  }
  Diagram diagram = make_diagram(kept, tp, {}, 0);
  diagram.of_isr_request = requester != isr_requesters_.end();
  return diagram;
}

// The diagram starts when the batch is sent. It shows the appends on the leader and the followers, the advance of the
// high watermark, and the acknowledgement.
SequenceDiagrams::Diagram SequenceDiagrams::batch_diagram(const World& world, const WatchedBatch& watched) const {
  std::set<std::uint64_t> kept{watched.event};
  std::set<HostIndex> copied;
  std::optional<HostIndex> leader;
  std::optional<std::int64_t> end;
  std::uint64_t visible = 0;
  auto mark = marks_.begin();
  // Keeps a step and its causes, back to the nearest message. With `whole_chain` it goes back to the send, because the
  // batch may have waited for a response of the transaction coordinator.
  const auto keep = [&](const Step* step, bool whole_chain) {
    while (step != nullptr) {
      kept.insert(step->number);
      if ((step->message && !whole_chain) || step->number <= watched.event) return;
      step = find(step->cause);
    }
  };
  for (const Step& step : steps_) {
    if (step.number < watched.event) continue;
    for (; mark != marks_.end() && mark->event <= step.number; ++mark) {
      if (mark->event < step.number || mark->tp != watched.tp) continue;
      const bool own = mark->batch == watched.batch, covers = end && mark->offset >= *end;
      const bool stores = mark->label == kStores && own;
      if (stores) end = mark->offset, leader = mark->host;
      const bool copies = mark->label == kCopies && covers && mark->host != leader && copied.insert(mark->host).second;
      const bool moves = mark->label == kWatermark && covers && visible == 0;
      if (moves) visible = step.number;
      if (copies || moves || (own && mark->label != kSent)) keep(&step, stores);
    }
    const bool next_fetch = step.api == "Fetch" && step.kind == "request" && copied.contains(step.from) && visible == 0;
    const bool reaches_consumer = visible != 0 && step.cause == visible && world.hosts[step.to].role == Role::consumer;
    if (step.message && (next_fetch || reaches_consumer)) kept.insert(step.number);
  }
  return make_diagram(kept, watched.tp, watched.batch, watched.event);
}

void SequenceDiagrams::finish_watching(const World& world, Instant now) {
  for (auto& [host, watched] : watched_) {
    if (watched.at == kNever || now - watched.at < kBatchWindow) continue;
    batch_diagrams_[host] = {watched, batch_diagram(world, watched)};
    watched.at = kNever;
  }
}

void SequenceDiagrams::write(JsonWriter& json, const World& world, const Diagram& diagram) {
  Instant start = kNever;
  std::set<std::tuple<int, HostIndex>> lanes;
  const auto lane = [&](HostIndex host) {
    const Role role = world.hosts[host].role;
    lanes.emplace(role == Role::producer                                ? 0
                  : role == Role::broker                                ? 1
                  : role == Role::controller || role == Role::zookeeper ? 2
                                                                        : 3,
                  host);
  };
  for (const Diagram::Message& message : diagram.messages)
    start = std::min(start, message.sent), lane(message.from), lane(message.to);
  for (const Mark& entry : diagram.marks) start = std::min(start, entry.at), lane(entry.host);
  const auto millis = [&](Instant at) { return JsonText{seconds((at - start) * 1000)}; };
  json.key("lanes").begin_array();
  for (const auto& [rank, host] : lanes) json.string(world.hosts[host].name);
  json.end_array();
  json.key("messages").begin_array();
  for (const Diagram::Message& message : diagram.messages)
    json.row({millis(message.sent), world.hosts[message.from].name, millis(message.arrived),
              world.hosts[message.to].name, message.label});
  json.end_array();
  json.key("marks").begin_array();
  for (const Mark& entry : diagram.marks)
    json.row({millis(entry.at), world.hosts[entry.host].name, std::string{entry.label} + entry.suffix});
  json.end_array();
}

void SequenceDiagrams::write_cause_diagram(JsonWriter& json, std::string_view key, const World& world,
                                           const KeyEvent& event) const {
  const auto is_named = [&](TopicPartition tp) {
    return tp != TopicPartition{} && std::ranges::contains(event.names, world.plan->names->name(tp));
  };
  const auto end = cause_diagrams_.upper_bound(std::max(event.first, event.last));
  auto found = cause_diagrams_.lower_bound(event.first);
  while (found != end && !is_named(found->second.tp)) ++found;
  Diagram diagram;
  if (found != end) {
    diagram = found->second;
  } else if (found = cause_diagrams_.find(event.first);
             found != cause_diagrams_.end() && !found->second.of_isr_request) {
    diagram = found->second;
    std::erase_if(diagram.marks, [](const Mark& mark) { return mark.tp != TopicPartition{}; });
  }
  if (diagram.messages.size() < 2) return;
  json.key(key).begin_object();
  write(json, world, diagram);
  json.end_object();
}

void SequenceDiagrams::write(JsonWriter& json, const World& world) const {
  json.key("closeups").begin_array();
  for (const auto& [host, entry] : batch_diagrams_) {
    json.begin_object();
    json.fields({{"who", world.hosts[host].name},
                 {"t", time_json(entry.watched.at)},
                 {"records", entry.watched.records},
                 {"partition", world.plan->names->name(entry.watched.tp)}});
    write(json, world, entry.diagram);
    json.end_object();
  }
  json.end_array();
}

}  // namespace kafkasim::sim::page
