#include "sim/record/replay/closeups.hpp"

#include <algorithm>
#include <optional>
#include <tuple>

#include "sim/common/text/number_format.hpp"
#include "sim/record/replay/write.hpp"
#include "sim/run/kernel/event_kind.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim::page {
namespace {

constexpr Duration kMoment = 60ms;          // causes further back led to nothing at once
constexpr Duration kLife = 50ms;            // ... of a batch, until it is copied and acknowledged
constexpr Duration kBetweenLives = 1s;      // of one producer
constexpr std::size_t kMostSteps = 50'000;  // of a moment
constexpr std::size_t kMostPictures = 1000;
constexpr std::size_t kProducers = 3;
constexpr std::size_t kLongestChain = 9;

// These marks are ids in the data. closeup.js has their labels.
constexpr std::string_view kStores = "stores it", kCopies = "copies it", kWatermark = "high watermark moves",
                           kSent = "sent", kAcknowledged = "acknowledged";

std::string_view kind_of(const Envelope& envelope) {
  static constexpr std::string_view kKinds[] = {"SYN", "SYN ACK", "refused", "request", "response", "FIN", "RST"};
  return kKinds[static_cast<std::size_t>(envelope.kind)];
}

std::string_view api_of(const Envelope& envelope) {
  if (const auto* request = std::get_if<Request>(&envelope.body)) return api_name(*request);
  if (const auto* response = std::get_if<Response>(&envelope.body)) return api_name(*response);
  return {};
}

std::string ids(const std::vector<BrokerId>& brokers) {
  std::string text;
  for (const BrokerId one : brokers) text += (text.empty() ? "" : ",") + std::to_string(one.value());
  return text;
}

bool has_partitions(const World& world, HostIndex member) {
  for (const auto& [name, group] : world.history.groups())
    if (const auto owned = group.owned.find(member); owned != group.owned.end()) return !owned->second.empty();
  return false;
}

}  // namespace

Closeups::Closeups(const World& world) {
  for (const Host& host : world.hosts)
    if (host.role == Role::producer && watched_.size() < kProducers) watched_[host.index] = {};
}

void Closeups::executing(const World& world, std::uint64_t number, const Event& event, bool calm) {
  calm_ = calm;
  if (turn_ && led_.size() < kMostPictures) led_[steps_.back().number] = led_to(steps_.back().number);
  turn_ = false;
  finish_watching(world, event.at);
  while (!steps_.empty() && (event.at - steps_.front().at > kMoment || steps_.size() > kMostSteps)) steps_.pop_front();
  while (!marks_.empty() && (steps_.empty() || marks_.front().event < steps_.front().number)) marks_.pop_front();
  Step step{.number = number, .cause = event.cause, .at = event.at};
  if (event.kind == event_kind::packet) {
    const Envelope& envelope = world.network.envelopes().at(event.payload);
    const Connection& on = world.network.connection(envelope.connection);
    step.message = true;
    step.from = envelope.to_server ? on.client : on.server;
    step.to = envelope.to_server ? on.server : on.client;
    step.api = api_of(envelope);
    step.kind = kind_of(envelope);
  }
  steps_.push_back(step);
}

void Closeups::mark(const World& world, HostIndex who, TopicPartition tp, std::string_view what, std::string more,
                    PayloadId batch, std::int64_t to) {
  if (!steps_.empty()) marks_.push_back({steps_.back().number, world.now(), who, tp, batch, to, what, std::move(more)});
}

void Closeups::noted(const World& world, HostIndex who, const Note& note) {
  if (const auto* appended = std::get_if<LogAppended>(&note)) {
    mark(world, who, appended->partition, appended->payload.client >= 0 ? kStores : kCopies, "", appended->payload,
         appended->to.value());
  } else if (const auto* moved = std::get_if<HighWatermarkMoved>(&note)) {
    mark(world, who, moved->partition, kWatermark, "", {}, moved->to.value());
  } else if (const auto* sent = std::get_if<BatchSent>(&note)) {
    mark(world, who, sent->partition, kSent, "", sent->payload);
    const auto watched = watched_.find(who);
    if (watched == watched_.end() || !calm_ || sent->attempt > 0 || watched->second.at != kNever || steps_.empty())
      return;
    const auto before = lives_.find(who);
    const Payload* payload = world.history.payload(sent->payload);
    if (payload == nullptr || (before != lives_.end() && world.now() - before->second.of.at < kBetweenLives)) return;
    watched->second = {sent->payload, sent->partition, steps_.back().number, world.now(), payload->records};
  } else if (const auto* acked = std::get_if<BatchAcked>(&note)) {
    mark(world, who, acked->partition, kAcknowledged, "", acked->payload);
  } else {
    turn_ = !steps_.empty();
    if (const auto* cut = std::get_if<LogTruncated>(&note)) {
      mark(world, who, cut->partition, "truncates offsets ",
           grouped(cut->to.value()) + " to " + grouped(cut->from.value() - 1));
    } else if (const auto* change = std::get_if<PartitionChanged>(&note)) {
      const BrokerId leader = change->after.leader;
      mark(world, who, change->partition, leader.known() ? "leader " : "no leader",
           leader.known() ? std::to_string(leader.value()) + ", ISR " + ids(change->after.isr) : "");
    } else if (const auto* leads = std::get_if<BecameLeader>(&note)) {
      mark(world, who, leads->partition, "becomes leader");
    } else if (const auto* follows = std::get_if<BecameFollower>(&note)) {
      mark(world, who, follows->partition, "follows broker ", std::to_string(follows->leader.value()));
    } else if (const auto* learned = std::get_if<LeaderLearned>(&note)) {
      mark(world, who, learned->partition, "learns of leader ", std::to_string(learned->leader.value()));
    } else if (const auto* fencing = std::get_if<BrokerFencing>(&note)) {
      mark(world, who, {}, fencing->fenced ? "fences broker " : "unfences broker ",
           std::to_string(fencing->broker.value()));
    } else if (const auto* lost = std::get_if<ConnectionLost>(&note)) {
      mark(world, who, {}, "disconnected from broker ", std::to_string(lost->peer.value()));
    } else if (const auto* assigned = std::get_if<PartitionsAssigned>(&note)) {
      mark(world, who, {},
           "partitions assigned: ", grouped(std::ssize(assigned->partitions) + std::ssize(assigned->kept)));
    } else if (const auto* revoked = std::get_if<PartitionsRevoked>(&note)) {
      if (has_partitions(world, who))
        mark(world, who, {}, "partitions revoked: ", grouped(std::ssize(revoked->partitions)));
      else
        mark(world, who, {}, "all partitions revoked");
    }
  }
}

const Closeups::Step* Closeups::find(std::uint64_t number) const {
  const auto at = std::lower_bound(steps_.begin(), steps_.end(), number,
                                   [](const Step& step, std::uint64_t wanted) { return step.number < wanted; });
  return at == steps_.end() || at->number != number ? nullptr : &*at;
}

Closeups::Picture Closeups::drawn(const std::set<std::uint64_t>& events, TopicPartition tp, PayloadId batch,
                                  std::uint64_t first) const {
  Picture picture;
  for (const std::uint64_t number : events) {
    const Step* step = number == first ? nullptr : find(number);  // what came before it is another story
    const Step* cause = step == nullptr || !step->message ? nullptr : find(step->cause);
    if (cause != nullptr)
      picture.messages.push_back({cause->at, step->at, step->from, step->to,
                                  std::string{step->api} + (step->api.empty() ? "" : " ") + std::string{step->kind}});
  }
  for (const Mark& one : marks_) {
    if (!events.contains(one.event) || (one.tp != TopicPartition{} && one.tp != tp)) continue;
    if (batch.client >= 0 && one.batch.client >= 0 && one.batch != batch) continue;
    const bool known = std::any_of(picture.marks.begin(), picture.marks.end(), [&](const Mark& other) {
      return other.who == one.who && other.what == one.what && other.more == one.more;
    });
    if (!known) picture.marks.push_back(one);
  }
  return picture;
}

Closeups::Picture Closeups::led_to(std::uint64_t event) const {
  TopicPartition about;  // many partitions may change at once: the first one stands for them
  for (const Mark& one : marks_)
    if (one.event == event && about == TopicPartition{}) about = one.tp;
  std::set<std::uint64_t> kept;
  for (const Step* step = find(event); step != nullptr && kept.size() < kLongestChain; step = find(step->cause))
    kept.insert(step->number);
  return drawn(kept, about, {}, 0);
}

// From send() on: who stored and copied this batch, when readers could have it, when the application was told.
Closeups::Picture Closeups::life_of(const World& world, const Watched& watched) const {
  std::set<std::uint64_t> kept{watched.event};
  std::set<HostIndex> copied;
  std::optional<HostIndex> leader;
  std::optional<std::int64_t> end;
  std::uint64_t visible = 0;
  auto mark = marks_.begin();
  // With the message that brought it; the batch itself may have waited for the answer of a transaction's coordinator.
  const auto keep = [&](const Step* step, bool whole_way) {
    while (step != nullptr) {
      kept.insert(step->number);
      if ((step->message && !whole_way) || step->number <= watched.event) return;
      step = find(step->cause);
    }
  };
  for (const Step& step : steps_) {
    if (step.number < watched.event) continue;
    for (; mark != marks_.end() && mark->event <= step.number; ++mark) {
      if (mark->event < step.number || mark->tp != watched.tp) continue;
      const bool own = mark->batch == watched.batch, covers = end && mark->to >= *end;
      const bool stores = mark->what == kStores && own;
      if (stores) end = mark->to, leader = mark->who;
      const bool copies = mark->what == kCopies && covers && mark->who != leader && copied.insert(mark->who).second;
      const bool moves = mark->what == kWatermark && covers && visible == 0;
      if (moves) visible = step.number;
      if (copies || moves || (own && mark->what != kSent)) keep(&step, stores);
    }
    const bool asks_for_more =
        step.api == "Fetch" && step.kind == "request" && copied.contains(step.from) && visible == 0;
    const bool reaches_reader = visible != 0 && step.cause == visible && world.hosts[step.to].role == Role::consumer;
    if (step.message && (asks_for_more || reaches_reader)) kept.insert(step.number);
  }
  return drawn(kept, watched.tp, watched.batch, watched.event);
}

void Closeups::finish_watching(const World& world, Instant now) {
  for (auto& [who, watched] : watched_) {
    if (watched.at == kNever || now - watched.at < kLife) continue;
    lives_[who] = {watched, life_of(world, watched)};
    watched.at = kNever;
  }
}

void Closeups::write(JsonWriter& json, const World& world, const Picture& picture) {
  Instant start = kNever;
  std::set<std::tuple<int, HostIndex>> lanes;
  const auto lane = [&](HostIndex who) {
    const Role role = world.hosts[who].role;
    lanes.emplace(role == Role::producer ? 0 : role == Role::broker ? 1 : role == Role::controller ? 2 : 3, who);
  };
  for (const Picture::Message& one : picture.messages) start = std::min(start, one.sent), lane(one.from), lane(one.to);
  for (const Mark& one : picture.marks) start = std::min(start, one.at), lane(one.who);
  const auto millis = [&](Instant at) { json.raw(seconds((at - start) * 1000)); };
  json.key("lanes").begin_array();
  for (const auto& [rank, who] : lanes) json.string(world.hosts[who].name);
  json.end_array();
  json.key("messages").begin_array();
  for (const Picture::Message& one : picture.messages) {
    json.begin_array();
    millis(one.sent);
    json.string(world.hosts[one.from].name);
    millis(one.came);
    json.string(world.hosts[one.to].name);
    json.string(one.what);
    json.end_array();
  }
  json.end_array();
  json.key("marks").begin_array();
  for (const Mark& one : picture.marks) {
    json.begin_array();
    millis(one.at);
    json.string(world.hosts[one.who].name);
    json.string(std::string{one.what} + one.more);
    json.end_array();
  }
  json.end_array();
}

void Closeups::write_led(JsonWriter& json, std::string_view key, const World& world, std::uint64_t event) const {
  const auto found = led_.find(event);
  if (found == led_.end() || found->second.messages.size() < 2) return;
  json.key(key).begin_object();
  write(json, world, found->second);
  json.end_object();
}

void Closeups::write(JsonWriter& json, const World& world) const {
  json.key("closeups").begin_array();
  for (const auto& [who, life] : lives_) {
    json.begin_object();
    write_text(json, "who", world.hosts[who].name);
    write_time(json, "t", life.of.at);
    write_count(json, "records", life.of.records);
    write_text(json, "partition", world.plan->names->name(life.of.tp));
    write(json, world, life.picture);
    json.end_object();
  }
  json.end_array();
}

}  // namespace kafkasim::sim::page
