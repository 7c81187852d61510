#include "tests/golden/member_script.hpp"

#include <algorithm>
#include <set>

#include "core/protocol/message.hpp"

namespace kafkasim::golden {
namespace {

constexpr std::string_view kGroup = "test-group";

// The recordings number brokers from 0.
BrokerId member_node(std::int64_t id) { return BrokerId{static_cast<std::int32_t>(id) + 1}; }

bool is_group_api(std::string_view api) {
  static const std::set<std::string_view> kApis = {"JoinGroup",  "SyncGroup",    "Heartbeat",
                                                   "LeaveGroup", "OffsetCommit", "OffsetFetch"};
  return kApis.contains(api);
}

}  // namespace

MemberScript::MemberScript(const Json& golden_case) : case_{golden_case} {
  catalogue_->groups = {std::string{kGroup}};
  begin();
}

void MemberScript::begin() {
  in_flight_.clear();
  timers_.clear();
  const Json& recorded = case_.at("config").at("coordinator");
  const auto ms = [&recorded](const char* key) { return std::chrono::milliseconds{integer(recorded.at(key))}; };
  ConsumerConfig config;
  config.session_timeout = ms("session_timeout_ms");
  config.max_poll_interval = ms("rebalance_timeout_ms");
  config.heartbeat_interval = ms("heartbeat_interval_ms");
  config.auto_commit_interval = ms("auto_commit_interval_ms");
  config.client.retry_backoff = ms("retry_backoff_ms");
  config.enable_auto_commit = recorded.at("auto_commit").get<bool>();
  config.auto_offset_reset = OffsetReset::earliest;
  if (recorded.at("instance").is_string()) config.group_instance_id = recorded.at("instance").get<std::string>();
  const bool cooperative = recorded.at("supported_protocols").get<std::string>().contains("COOPERATIVE");
  strategy_ = cooperative ? "cooperative-sticky" : "range";
  config.partition_assignment_strategy = {strategy_};

  const Json& events = case_.at("events");
  const auto first = [&events](const char* op) {
    return std::ranges::find_if(events, [op](const Json& event) { return event.at("op") == op; });
  };
  const std::vector<NodeId> bootstrap = {member_node(0)};
  const GroupId group{0};
  const CataloguePtr names{std::shared_ptr<const Catalogue>{catalogue_}};
  if (const auto subscribed = first("subscribe"); subscribed != events.end()) {
    consumer_.emplace(NodeId{1001}, "consumer", group, config, names, subscription(subscribed->at("topics")),
                      bootstrap);
  } else {
    std::vector<TopicPartition> fixed;
    if (const auto assigned = first("assign_from_user"); assigned != events.end())
      for (const Json& name : assigned->at("partitions")) fixed.push_back(partition(name.get<std::string>()));
    if (fixed.empty()) fixed.push_back(partition("test1-0"));
    consumer_.emplace(NodeId{1001}, "consumer", group, config, names, fixed, bootstrap);
  }
  turn([](core::Consumer& consumer, Turn& now) { consumer.on_start(now); });
}

void MemberScript::perform(const Json& event, Comparison& comparison) {
  const std::string op = event.at("op").get<std::string>();
  if (op == "close" && consumer_->closed()) return;  // The test closes another consumer.
  const std::int64_t at = integer(event.at("t"));
  if (at < event_time_) origin_ = now_ - std::chrono::milliseconds{at};
  event_time_ = at;
  advance_to(origin_ + std::chrono::milliseconds{at});
  expected_.clear();
  seen_.clear();
  thrown_.clear();
  read(event);
  deliver_responses();
  call(event);
  const std::string where = op + " at " + event.at("t").dump();
  comparison.same(where, expected_, seen_);
  const std::string late =
      event.value("returns", Json{true}) == false && op == "commit_offsets_sync" ? "TimeoutException" : "";
  if (thrown_ == "SaslAuthenticationException") thrown_ = "AuthenticationException";  // The test throws the superclass.
  comparison.same(where + " throws", event.value("throws", late), thrown_);
}

// Collects the expected requests and listener calls in order. A recorded response goes to a request in flight, or is
// stored until its request is sent.
void MemberScript::read(const Json& event) {
  const std::string op = event.at("op").get<std::string>();
  if (op == "send" && is_group_api(event.at("api").get<std::string>()))
    expected_.push_back(describe(event.at("api").get<std::string>(), event.at("req")));
  if (op == "receive") {
    const std::string api = event.at("api").get<std::string>();
    ChannelId channel = 0;
    if (InFlightRequest* const in_flight = oldest_unanswered(api, channel); in_flight == nullptr) {
      stored_responses_[api].push_back(event);
    } else {
      respond(*in_flight, event);
    }
  }
  for (const char* const callback : {"assigned", "revoked", "lost"})
    if (op == std::string{"callback_"} + callback) {
      std::string partition_names;
      for (const Json& name : event.at(std::string{callback} + "_partitions"))
        partition_names += " " + name.get<std::string>();
      expected_.push_back(callback + partition_names);
    }
  if (event.contains("events"))
    for (const Json& part : event.at("events")) read(part);
}

void MemberScript::call(const Json& event) {
  const std::string op = event.at("op").get<std::string>();
  if (op == "metadata_update") {
    leaders_.clear();
    for (const auto& [name, leader] : event.at("partitions").items()) {
      const std::string recorded = leader.get<std::string>();
      const std::int32_t epoch = std::stoi(recorded.substr(recorded.find('@') + 1));
      leaders_[partition(name)] = {member_node(std::stoll(recorded)), epoch < 0 ? LeaderEpoch{} : LeaderEpoch{epoch}};
    }
  }
  if (op == "new_coordinator" && consumer_->closed()) begin();
  if (consumer_->closed() || consumer_->in_call()) return;
  if (op == "subscribe") {
    turn([&](core::Consumer& consumer, Turn& now) { consumer.subscribe(subscription(event.at("topics")), now); });
  } else if (op == "unsubscribe") {
    turn([](core::Consumer& consumer, Turn& now) { consumer.unsubscribe(now); });
  } else if (op == "seek") {
    turn([&](core::Consumer& consumer, Turn& now) {
      consumer.seek(partition(event.at("tp").get<std::string>()), offset(event.at("offset")), now);
    });
    for (int i = 0; i < 8; ++i) {  // until the consumer knows the partition's leader
      if (!consumer_->subscribed()) advance_to(now_ + 50ms);
      poll(0);
    }
  } else if (op == "poll" || op == "join_group_if_needed" || op == "init_with_committed_offsets_if_needed" ||
             (op == "ensure_coordinator_ready" && event.contains("throws"))) {
    poll(expected_.size(), event.contains("throws"));
  } else if (op == "commit_offsets_sync") {
    turn([&](core::Consumer& consumer, Turn& now) { consumer.commit_sync(1, offsets(event.at("offsets")), now); });
    const Instant limit = now_ + std::chrono::milliseconds{event.value("timer", 100'000)};
    while (consumer_->in_call() && fire_next_timer(limit)) {
    }
    if (consumer_->in_call()) thrown_ = "TimeoutException";
  } else if (op == "commit_offsets_async") {
    async_exception_.clear();
    turn([&](core::Consumer& consumer, Turn& now) { consumer.commit_async(2, offsets(event.at("offsets")), now); });
    if (event.contains("throws")) thrown_ = async_exception_;
    if (seen_.size() < expected_.size()) poll(expected_.size());  // The consumer first has to find its coordinator.
    if (!expected_.empty()) poll(0);                              // This poll reads the response.
  } else if (op == "send_heartbeat_request") {
    while (seen_.size() < expected_.size() && fire_next_timer(now_ + 100s)) {
    }
  } else if (op == "close") {
    turn([](core::Consumer& consumer, Turn& now) { consumer.close(now); });
    while (consumer_->in_call() && fire_next_timer(now_ + 100s)) {
    }
  }
}

// A recorded poll of the coordinator waits for its responses. An application's poll with a zero timeout returns and
// continues in the next call. Time advances only when a backoff has to end.
void MemberScript::poll(std::size_t awaited, bool throws) {
  constexpr int kAtOnce = 20;
  for (int i = 0; i < 2 * kAtOnce && thrown_.empty() && (i == 0 || throws || seen_.size() < awaited); ++i) {
    if (i > kAtOnce) advance_to(now_ + 100ms);
    if (consumer_->in_call()) return;
    turn([](core::Consumer& consumer, Turn& now) { consumer.poll(Duration{}, now); });
    while (consumer_->in_call() && fire_next_timer(now_)) {
    }
  }
}

template <class Call>
void MemberScript::turn(Call&& call) {
  Outbox out;
  Turn now{now_, now_, choices_, out};
  call(*consumer_, now);
  std::vector<Effect> effects = std::exchange(out.effects(), {});
  for (Effect& effect : effects) perform(effect);
  deliver_responses();
}

MemberScript::InFlightRequest* MemberScript::oldest_unanswered(const std::string& api, ChannelId& channel) {
  for (auto& [connection, queue] : in_flight_)
    for (InFlightRequest& in_flight : queue)
      if (in_flight.api == api && !in_flight.answer) return channel = connection, &in_flight;
  return nullptr;
}

void MemberScript::disconnect(ChannelId channel) {
  in_flight_.erase(channel);
  turn([channel](core::Consumer& consumer, Turn& now) { consumer.on_disconnected(channel, false, now); });
}

// Delivers each response that is first in the queue of its connection.
void MemberScript::deliver_responses() {
  for (bool more = true; more;) {
    more = false;
    for (auto& [channel, queue] : in_flight_) {
      if (queue.empty() || !queue.front().answer) continue;
      InFlightRequest next = std::move(queue.front());
      queue.pop_front();
      const ChannelId connection = channel;
      more = true;
      if (next.rejected)
        turn([&](core::Consumer& consumer, Turn& now) {
          ApiVersionsResponse rejection;
          rejection.authentication_error = ErrorCode::SASL_AUTHENTICATION_FAILED;
          consumer.on_response(connection, next.correlation, Response{rejection}, now);
        });
      if (next.lost) {
        disconnect(connection);
        break;
      }
      turn([&](core::Consumer& consumer, Turn& now) {
        consumer.on_response(connection, next.correlation, std::move(*next.answer), now);
      });
      break;
    }
  }
}

void MemberScript::perform(Effect& effect) {
  if (const auto* open = get_if<OpenChannel>(&effect)) {
    turn([channel = open->channel](core::Consumer& consumer, Turn& now) { consumer.on_connected(channel, now); });
  } else if (const auto* closed = get_if<CloseChannel>(&effect)) {
    in_flight_.erase(closed->channel);
  } else if (auto* sent = get_if<SendRequest>(&effect)) {
    send(*sent);
  } else if (const auto* timer = get_if<SetTimer>(&effect)) {
    timers_[timer->key] = timer->at;
  } else if (const auto* polled = get_if<PollReturned>(&effect)) {
    thrown_ = polled->exception;
  } else if (const auto* returned = get_if<CallReturned>(&effect)) {
    (returned->call == 1 ? thrown_ : async_exception_) = returned->exception;
  } else if (const auto* note = get_if<Note>(&effect)) {
    if (const auto* assigned = get_if<PartitionsAssigned>(note))
      seen_.push_back("assigned" + names(assigned->partitions));
    if (const auto* revoked = get_if<PartitionsRevoked>(note))
      seen_.push_back((revoked->lost ? "lost" : "revoked") + names(revoked->partitions));
  }
}

void MemberScript::send(SendRequest& sent) {
  const std::string api{api_name(sent.request)};
  InFlightRequest& in_flight = in_flight_[sent.channel].emplace_back(InFlightRequest{sent.correlation, api});
  if (!is_group_api(api) && api != "FindCoordinator") {
    in_flight.answer = default_response(sent.request);
    return;
  }
  // A complete consumer fetches committed offsets after each rebalance and sends heartbeats while time passes. The
  // recorded class does neither by itself.
  const std::string description = describe(sent.request);
  const bool expected = std::ranges::contains(expected_, description);
  const bool unrecorded = (api == "OffsetFetch" || api == "Heartbeat") && !expected;
  if (is_group_api(api) && !unrecorded) seen_.push_back(description);
  std::deque<Json>& ready = stored_responses_[api];
  if (unrecorded || (api == "FindCoordinator" && ready.empty())) {
    in_flight.answer = response(api, Json::object());
  } else if (!ready.empty()) {
    respond(in_flight, ready.front());
    ready.pop_front();
  }
}

void MemberScript::respond(InFlightRequest& request, const Json& receive) {
  request.lost = receive.value("disconnected", false);
  request.rejected = receive.value("auth_error", false);
  request.answer = response(request.api, receive.value("resp", Json::object()));
}

// Fetch returns no records. ListOffsets always fails, which makes the consumer refresh its metadata.
std::optional<Response> MemberScript::default_response(const Request& request) const {
  if (holds_alternative<MetadataRequest>(request)) return metadata();
  if (const auto* list = get_if<ListOffsetsRequest>(&request)) {
    ListOffsetsResponse none;
    for (const auto& part : list->partitions)
      none.partitions.push_back({part.partition, ErrorCode::NOT_LEADER_OR_FOLLOWER, {}, {}});
    return none;
  }
  if (const auto* fetch = get_if<FetchRequest>(&request)) {
    FetchResponse empty;
    for (const auto& part : fetch->partitions) {
      FetchResponse::Partition& answer = empty.partitions.emplace_back();
      answer.partition = part.partition;
      answer.high_watermark = answer.last_stable_offset = part.fetch_offset;
    }
    return empty;
  }
  if (holds_alternative<OffsetForLeaderEpochRequest>(request)) return std::nullopt;
  return ApiVersionsResponse{};
}

void MemberScript::advance_to(Instant until) {
  while (fire_next_timer(until)) {
  }
  now_ = std::max(now_, until);
}

bool MemberScript::fire_next_timer(Instant limit) {
  const auto next = std::ranges::min_element(timers_, [](const auto& a, const auto& b) { return a.second < b.second; });
  if (next == timers_.end() || next->second == kNever || next->second > limit) return false;
  const TimerKey key = next->first;
  now_ = std::max(now_, next->second);
  timers_.erase(next);
  turn([key](core::Consumer& consumer, Turn& now) { consumer.on_timer(key, now); });
  return true;
}

}  // namespace kafkasim::golden
