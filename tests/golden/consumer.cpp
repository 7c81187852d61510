// consumer.jsonl: a consumer's positions, its fetch requests and the records that it returns (C-4, C-15 to C-26). The
// script replays the recorded calls of Kafka's classes step by step.
#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>

#include <fmt/format.h>

#include "core/client/consumer/fetcher.hpp"
#include "core/client/consumer/position_updates.hpp"
#include "core/client/consumer/transport.hpp"
#include "tests/golden/compare.hpp"
#include "tests/golden/member_script.hpp"
#include "tests/support/choices.hpp"

namespace kafkasim::golden {
namespace {

using core::consumer::FetchPosition;
using core::consumer::FetchState;
using core::consumer::PartitionState;

// The recordings number brokers from 0.
BrokerId consumer_node(std::int64_t id) { return id < 0 ? BrokerId{} : BrokerId{static_cast<std::int32_t>(id) + 1}; }

// Replays a case against the consumer's subscription state and fetcher.
class FetcherScript {
 public:
  explicit FetcherScript(const Json& golden_case) {
    const std::string policy = golden_case.at("config").value("auto_offset_reset", "none");
    config_.auto_offset_reset = policy == "earliest" ? OffsetReset::earliest
                                : policy == "latest" ? OffsetReset::latest
                                                     : OffsetReset::none;
    if (golden_case.at("config").contains("fetcher"))
      config_.max_poll_records = golden_case.at("config").at("fetcher").at("max_poll_records").get<std::int32_t>();
    clock_ticks_ = golden_case.at("kind") == "fetcher" || golden_case.at("kind") == "offset_fetcher";
    metadata_ = core::ClientMetadata{config_.client, {NodeId{1}}};
    transport_ = core::consumer::Transport{config_.client};
  }

  /// Replays one event and reports any difference to `comparison`.
  void perform(const Json& event, Comparison& comparison) {
    now_ = kStart + std::chrono::milliseconds{integer(event.at("t"))};
    const std::string op = event.at("op").get<std::string>();
    // Each poll collects records before it sends and after it receives. The recording omits empty collections.
    static const std::set<std::string> kOpsWithinPoll{"validate_positions_if_needed",
                                                      "reset_positions_if_needed",
                                                      "reset_initializing_positions",
                                                      "maybe_complete_validation",
                                                      "maybe_seek_unvalidated",
                                                      "request_failed",
                                                      "send",
                                                      "receive",
                                                      "collect_fetch",
                                                      "application_sees"};
    if (collect_due_ && !kOpsWithinPoll.contains(op)) {
      comparison.same("nothing to hand out before " + op, Json::object(), collect());
      collect_due_ = false;
    }
    if (!clock_ticks_ && (op == "poll_begin" || op == "receive")) collect_due_ = true;
    if (op == "collect_fetch" || op == "application_sees") collect_due_ = false;
    if (op == "collect_fetch") {
      const Json seen = collect();
      if (!event.contains("throws")) comparison.same(op, event.at("records"), seen);
      if (event.value("throws", std::string{}).ends_with("AuthorizationException"))
        comparison.same(op + " throws", event.at("throws"), thrown_);
    } else if (op == "send_fetches") {
      turn([&](Turn& now) { fetcher_.send_fetches(config_, subscriptions_, metadata_, transport_, now); });
    } else if (op == "send" && event.at("api") == "Fetch") {
      compare_fetch(event, comparison);
    } else if (op == "receive" && event.at("api") == "Fetch") {
      receive(event);
    } else {
      step(op, event, comparison);
    }
    if (event.contains("partitions_after"))
      for (const auto& [name, expected] : event.at("partitions_after").items())
        comparison.same(fmt::format("after {} at {}, {}", op, event.at("t").dump(), name), expected,
                        state(name, expected));
  }

  /// Whether the rest of the case depends on the behaviour of an older Kafka version.
  bool stopped() const { return stopped_; }

 private:
  // A metadata_update event omits the leader epochs of the recorded test, so they are taken from the positions.
  void learn_leaders(const Json& event) {
    if (!event.contains("partitions_after")) return;
    for (const auto& [name, after] : event.at("partitions_after").items()) {
      if (!after.is_object() || !after.value("position", Json{}).is_object()) continue;
      const Json& recorded = after.at("position");
      if (recorded.value("leader", -1) >= 0) leaders_[id(name)] = position(recorded).current_leader;
    }
  }

  void step(const std::string& op, const Json& event, Comparison& comparison) {
    if (clock_ticks_ && (op.starts_with("validate_positions") || op == "seek_unvalidated")) learn_leaders(event);
    if (op == "mark_pending_revocation") subscriptions_.mark_pending_revocation();
    if (op == "validate_positions_on_metadata_change")
      for (const TopicPartition tp : subscriptions_.sorted()) subscriptions_.maybe_validate(tp, leaders_[tp]);
    PartitionState* const partition = event.contains("tp") ? subscriptions_.find(id(event.at("tp"))) : nullptr;
    if (op == "assign_from_user" && !event.contains("throws")) subscriptions_.assign(ids(event.at("partitions")));
    if (op == "assign_from_subscribed") subscriptions_.assign(ids(event.at("assignments")));
    if (op == "unsubscribe") subscriptions_.assign({});
    if (op == "metadata_update")
      for (const auto& [name, leader] : event.at("partitions").items()) leaders_[id(name)] = leader_of(leader);
    if (op == "seek" && partition != nullptr)
      subscriptions_.seek_unvalidated(id(event.at("tp")), {offset(event.at("offset")), {}, {}});
    if (op == "seek_unvalidated" && partition != nullptr)
      subscriptions_.seek_unvalidated(id(event.at("tp")), position(event.at("position")));
    if (op == "request_offset_reset")
      subscriptions_.request_reset(id(event.at("partition")), spec(event.at("offset_reset_strategy")));
    if ((op == "pause" || op == "resume") && partition != nullptr) partition->paused = op == "pause";
    if (op == "update_preferred_read_replica" && partition != nullptr)
      partition->preferred_replica = consumer_node(integer(event.at("preferred_read_replica_id")));
    if (op == "clear_preferred_read_replica" && partition != nullptr) partition->preferred_replica = BrokerId{};
    if (op == "maybe_validate_position_for_current_leader") {
      subscriptions_.maybe_validate(id(event.at("tp")), leader_of(event.at("leader_and_epoch")));
      comparison.same(op, event.at("returns"),
                      partition != nullptr && partition->state == FetchState::await_validation);
    }
    if (op == "validate_positions_if_needed" && !event.contains("throws")) {
      for (const TopicPartition tp : subscriptions_.sorted()) subscriptions_.maybe_validate(tp, leaders_[tp]);
      mark_requested(FetchState::await_validation);
    }
    if (op == "reset_initializing_positions" && !event.contains("throws"))
      for (const TopicPartition tp : subscriptions_.in_state(FetchState::initializing))
        subscriptions_.request_reset(tp, core::consumer::looked_up(config_.auto_offset_reset));
    if (op == "reset_positions_if_needed") mark_requested(FetchState::await_reset);
    if (op == "request_failed" || op == "set_next_allowed_retry")
      subscriptions_.set_next_retry(ids(event.at("partitions")), now_ + config_.client.retry_backoff);
    if (op == "maybe_complete_validation") {
      const Json& end = event.at("epoch_end_offset");
      const EpochEndOffset found{leader_epoch(end.at("leader_epoch")), offset(end.at("end_offset"))};
      const auto outcome = core::consumer::complete_validation(
          subscriptions_, id(event.at("tp")), position(event.at("request_position")), found, config_.auto_offset_reset);
      comparison.same(op, !event.contains("returns"), outcome == core::consumer::ValidationResult::truncated);
    }
    if (op == "maybe_seek_unvalidated")
      core::consumer::complete_reset(subscriptions_, id(event.at("tp")), spec(event.at("requested_reset_strategy")),
                                     position(event.at("position")));
  }

  // A partition with a request in flight is not retried before the request timeout.
  void mark_requested(FetchState state) {
    for (const TopicPartition tp : subscriptions_.due(state, now_))
      if (leaders_[tp].id.known()) subscriptions_.find(tp)->next_retry = now_ + config_.client.request_timeout;
  }

  void compare_fetch(const Json& event, Comparison& comparison) {
    Json seen = Json::object();
    const BrokerId node = consumer_node(std::stoll(event.at("node").get<std::string>()));
    const auto last = std::find_if(fetches_.rbegin(), fetches_.rend(), [node](const InFlightFetch& in_flight) {
      return in_flight.channel % core::NetworkClient::kChannelSpan == node.value();
    });
    // Since 4.0 a consumer does not fetch from a node that has buffered data. A fetch that exactly filled a poll counts
    // as buffered, although no record is left (C-9).
    std::vector<PayloadId> buffered;
    fetcher_.add_buffered(buffered);
    if (last == fetches_.rend() && (poll_was_full_ || !buffered.empty())) stopped_ = true;
    if (stopped_) return;
    if (last != fetches_.rend())
      for (const FetchRequest::Partition& part : last->request.partitions)
        seen[text(part.partition)] = {{"offset", part.fetch_offset.value()},
                                      {"leader_epoch", part.current_leader_epoch.value()}};
    comparison.same("Fetch at " + event.at("t").dump(), event.at("partitions"), seen);
  }

  void receive(const Json& event) {
    const auto answered = std::ranges::find_if(fetches_, [&](const InFlightFetch& in_flight) {
      std::set<std::string> names;
      for (const FetchRequest::Partition& part : in_flight.request.partitions) names.insert(text(part.partition));
      const Json& recorded = event.at("partitions");
      return names.size() == recorded.size() &&
             std::ranges::all_of(names, [&](const std::string& name) { return recorded.contains(name); });
    });
    if (answered == fetches_.end()) return;
    FetchResponse response;
    for (const std::string& name : event.at("order").get<std::vector<std::string>>()) {
      const Json& part = event.at("partitions").at(name);
      FetchResponse::Partition answer;
      answer.partition = id(name);
      answer.error = parse_error_code(part.at("error").get<std::string>()).value_or(answer.error);
      answer.high_watermark = offset(part.at("high_watermark"));
      answer.last_stable_offset = offset(part.at("last_stable_offset"));
      answer.preferred_read_replica = consumer_node(part.value("preferred_replica", -1));
      for (const Json& entry : part.at("batches")) {
        Batch batch;
        batch.base_offset = offset(entry.at("base"));
        batch.set_records(static_cast<std::int32_t>(entry.at("offsets").size()));
        if (entry.contains("last") && offset(entry.at("last")) != batch.last_offset()) {
          OffsetRuns kept;
          for (const Json& record_offset : entry.at("offsets"))
            kept.push_back({static_cast<std::int32_t>(offset(record_offset) - batch.base_offset), 1});
          batch.last_offset_delta = static_cast<std::int32_t>(offset(entry.at("last")) - batch.base_offset);
          batch.kept = OffsetRunsPtr{std::move(kept)};
        }
        batch.leader_epoch = LeaderEpoch{entry.value("epoch", -1)};
        batch.size_bytes = kBatchHeaderBytes;
        answer.records.push_back(batch);
      }
      response.partitions.push_back(std::move(answer));
    }
    const InFlightFetch in_flight = *answered;
    fetches_.erase(answered);
    if (event.value("disconnected", false)) {
      transport_.on_disconnected(in_flight.channel, false);
      std::erase_if(queued_metadata_, [&](const auto& request) { return request.first == in_flight.channel; });
      return turn([](Turn&) {});
    }
    transport_.on_response(in_flight.channel, in_flight.correlation, Response{std::move(response)});
    for (const auto& [channel, correlation] : queued_metadata_)
      if (channel == in_flight.channel) transport_.on_response(channel, correlation, cluster());
    std::erase_if(queued_metadata_, [&](const auto& request) { return request.first == in_flight.channel; });
    turn([](Turn&) {});
  }

  Json collect() {
    core::consumer::Thrown thrown;
    core::consumer::Fetched fetched;
    turn([&](Turn& now) { fetched = fetcher_.collect(config_, subscriptions_, metadata_, thrown, now); });
    thrown_ = thrown.exception;
    Json seen = Json::object();
    std::int32_t records = 0;
    for (const PolledRecords& run : fetched.records) {
      records += run.count;
      for (std::int32_t i = 0; i < run.count; ++i) seen[text(run.partition)].push_back((run.first + i).value());
    }
    poll_was_full_ = records == config_.max_poll_records;
    return seen;
  }

  /// Runs one turn. Requests that the case does not record (connections, ApiVersions, Metadata) succeed immediately.
  template <class Call>
  void turn(Call&& call) {
    Outbox out;
    Turn now{now_, now_, choices_, out};
    call(now);
    for (bool more = true; more;) {
      more = transport_.pump(metadata_, now);
      transport_.take_outcomes([&](core::consumer::Outcome& outcome) {
        if (auto* reply = get_if<Response>(&outcome.result))
          if (auto* fetched = get_if<FetchResponse>(reply))
            fetcher_.on_reply(outcome.request, std::move(*fetched), subscriptions_, metadata_, now);
      });
      for (Effect& effect : std::exchange(out.effects(), {})) more = answer(effect) || more;
    }
  }

  bool answer(Effect& effect) {
    if (const auto* open = get_if<OpenChannel>(&effect)) return transport_.on_connected(open->channel), true;
    auto* sent = get_if<SendRequest>(&effect);
    if (sent == nullptr) return false;
    if (auto* fetch = get_if<FetchRequest>(&sent->request)) {
      fetches_.push_back({sent->channel, sent->correlation, std::move(*fetch)});
      return false;
    }
    const bool metadata = holds_alternative<MetadataRequest>(sent->request);
    const bool waits = std::ranges::any_of(
        fetches_, [&](const InFlightFetch& in_flight) { return in_flight.channel == sent->channel; });
    if (metadata && waits) {  // The request waits behind a fetch on the same connection.
      queued_metadata_.emplace_back(sent->channel, sent->correlation);
      return false;
    }
    transport_.on_response(sent->channel, sent->correlation, metadata ? cluster() : Response{ApiVersionsResponse{}});
    return true;
  }
  static Response cluster() {
    MetadataResponse response;
    response.brokers = {BrokerId{1}, BrokerId{2}, BrokerId{3}};
    return response;
  }

  // --- Conversion from and to the JSON of the cases -----------------------------------------------------------------

  using Leader = core::ClientMetadata::Leader;
  static Leader leader_of(const Json& recorded) {
    if (recorded.is_object())
      return {consumer_node(recorded.at("leader").get<std::int64_t>()), LeaderEpoch{recorded.value("epoch", -1)}};
    const std::string description = recorded.get<std::string>();
    const std::size_t at = description.find('@');
    return {consumer_node(std::stoll(description)),
            at == std::string::npos ? LeaderEpoch{} : LeaderEpoch{std::stoi(description.substr(at + 1))}};
  }
  static OffsetSpec spec(const Json& strategy) {
    const std::string word = strategy.get<std::string>();
    return word == "EARLIEST" || word == "earliest" ? OffsetSpec::earliest : OffsetSpec::latest;
  }
  static FetchPosition position(const Json& given) {
    return {offset(given.at("offset")),
            LeaderEpoch{given.value("offset_epoch", -1)},
            {consumer_node(given.value("leader", -1)), LeaderEpoch{given.value("leader_epoch", -1)}}};
  }
  /// The state of a partition, limited to the fields that the case records.
  Json state(const std::string& name, const Json& expected) {
    const PartitionState* const partition = subscriptions_.find(id(name));
    if (partition == nullptr) return nullptr;
    static constexpr const char* kStates[] = {"INITIALIZING", "FETCHING", "AWAIT_RESET", "AWAIT_VALIDATION"};
    Json seen = {{"state", kStates[static_cast<std::size_t>(partition->state)]}, {"position", nullptr}};
    const FetchPosition& at = partition->position;
    if (at.offset.known()) {
      Json& position_json =
          seen["position"] = {{"offset", at.offset.value()},
                              {"leader", at.current_leader.id.known() ? at.current_leader.id.value() - 1 : -1}};
      if (at.offset_epoch.known()) position_json["offset_epoch"] = at.offset_epoch.value();
      if (at.current_leader.epoch.known()) position_json["leader_epoch"] = at.current_leader.epoch.value();
    }
    if (partition->paused) seen["paused"] = true;
    if (partition->pending_revocation) seen["pending_revocation"] = true;
    if (partition->state == FetchState::await_reset)
      seen["reset"] = partition->reset_to == OffsetSpec::earliest ? "earliest" : "latest";
    if (partition->preferred_replica.known()) seen["preferred_replica"] = partition->preferred_replica.value() - 1;
    if (expected.is_object() && expected.contains("next_retry")) {
      const std::int64_t retry = nanoseconds(partition->next_retry) / 1'000'000,
                         recorded_retry = integer(expected.at("next_retry"));
      seen["next_retry"] = clock_ticks_ && std::abs(retry - recorded_retry) < 10 ? recorded_retry : retry;
    }
    return seen;
  }

  TopicPartition id(const Json& name) {
    const std::string full_name = name.get<std::string>();
    const std::size_t dash = full_name.rfind('-');
    const auto found = std::ranges::find(topics_, full_name.substr(0, dash));
    const auto topic = static_cast<std::int32_t>(found - topics_.begin());
    if (found == topics_.end()) topics_.push_back(full_name.substr(0, dash));
    return {TopicId{topic}, std::stoi(full_name.substr(dash + 1))};
  }
  std::vector<TopicPartition> ids(const Json& names) {
    std::vector<TopicPartition> partitions;
    for (const Json& name : names) partitions.push_back(id(name));
    return partitions;
  }
  std::string text(TopicPartition tp) const {
    return topics_.at(static_cast<std::size_t>(tp.topic.value())) + "-" + std::to_string(tp.partition);
  }

  struct InFlightFetch {
    ChannelId channel = 0;
    Correlation correlation = 0;
    FetchRequest request;
  };
  ConsumerConfig config_;
  core::ClientMetadata metadata_;
  core::consumer::Transport transport_;
  core::consumer::SubscriptionState subscriptions_;
  core::consumer::Fetcher fetcher_;
  std::map<TopicPartition, Leader> leaders_;
  std::deque<InFlightFetch> fetches_;
  std::vector<std::string> topics_;
  std::string thrown_;  // the exception of the last collection
  MidpointChoices choices_;
  Instant now_{};
  std::vector<std::pair<ChannelId, Correlation>> queued_metadata_;  // Metadata requests behind a fetch
  bool collect_due_ = false;                                        // The current poll has yet to collect records.
  bool poll_was_full_ = false;                                      // The last poll returned max.poll.records.
  bool stopped_ = false;
  bool clock_ticks_ = false;  // The recorded test's clock advances each time it is read.
};

bool is_coordinator_case(const Json& golden_case) { return golden_case.at("kind") == "coordinator"; }

// A recorded close() that does not wait for its commit. The simulated close() waits for up to 30 s.
bool closes_without_waiting(const Json& event) {
  const Json parts = event.at("op") == "close" ? event.value("events", Json::array()) : Json::array();
  return std::ranges::any_of(parts, [](const Json& part) {
    return part.at("op") == "commit_offsets_sync" && part.value("returns", Json{true}) == false;
  });
}

Verdict judge_member(const Json& golden_case) {
  MemberScript script{golden_case};
  Comparison comparison;
  for (const Json& event : golden_case.at("events")) {
    if (!comparison.passed() || closes_without_waiting(event)) break;
    script.perform(event, comparison);
  }
  return comparison.verdict();
}

Verdict judge_consumer(const Json& golden_case) {
  if (is_coordinator_case(golden_case)) return judge_member(golden_case);
  FetcherScript script{golden_case};
  Comparison comparison;
  const bool whole = golden_case.at("kind") != "subscription_state";
  bool begun = false;
  for (const Json& event : golden_case.at("events")) {
    const std::string op = event.at("op").get<std::string>();
    // A recording of a SubscriptionState test can end with the steps of the next test.
    if (!comparison.passed() || script.stopped() || (!whole && begun && op.starts_with("assign_from"))) break;
    if (op == "seek_validated") break;
    begun = true;
    script.perform(event, comparison);
  }
  return comparison.verdict();
}

bool has_no_leader_epochs(const Json& golden_case) {
  return golden_case.at("source") == "SubscriptionStateTest.testMaybeValidatePositionForCurrentLeader";
}
// Markers and aborted records are tested in tests/core/client/consumer.
bool reads_transactions(const Json& golden_case) {
  if (golden_case.at("kind") != "fetcher") return false;
  const std::string text = golden_case.dump();
  return text.contains("\"txn\":true") || text.contains("\"control\":true") || text.contains("\"aborted\":[\"");
}
bool reads_from_a_follower(const Json& golden_case) {
  return golden_case.at("kind") == "fetcher" && golden_case.dump().contains("preferred_replica");
}
bool has_corrupt_records(const Json& golden_case) {
  return golden_case.at("source").get<std::string>().ends_with("testParseCorruptedRecord");
}
bool has_own_policy(const Json& golden_case) {
  return golden_case.at("source").get<std::string>().ends_with("WithoutResetPolicy");
}
bool calls_single_methods(const Json& golden_case) {
  static const std::set<std::string> kMethods{
      "on_join_prepare",   "on_join_complete",        "assign_from_subscribed",
      "maybe_leave_group", "fetch_committed_offsets", "maybe_auto_commit_offsets_async",
      "seek_unvalidated",  "request_offset_reset",    "send"};
  if (!is_coordinator_case(golden_case)) return false;
  const Json& events = golden_case.at("events");
  return std::ranges::any_of(events,
                             [](const Json& event) { return kMethods.contains(event.at("op").get<std::string>()); });
}
bool subscribes_by_pattern(const Json& golden_case) {
  return is_coordinator_case(golden_case) && golden_case.at("source").get<std::string>().contains("Pattern");
}
// Whether the metadata changes after the first join.
bool changes_metadata(const Json& golden_case) {
  if (!is_coordinator_case(golden_case)) return false;
  bool joined = false;
  for (const Json& event : golden_case.at("events")) {
    const bool joins = event.dump().contains("JoinGroup");
    const bool learns = event.dump().contains("metadata_update");
    if (learns && (joins || joined)) return true;
    joined = joined || joins;
  }
  return golden_case.at("source").get<std::string>().ends_with("AfterTopicUnavailableWithSubscribe");
}
bool misses_one_partition(const Json& golden_case) {
  return golden_case.at("source").get<std::string>().ends_with("testRefreshOffsetUnknownTopicOrPartition");
}
bool omits_denied_metadata(const Json& golden_case) {
  return golden_case.at("source").get<std::string>().ends_with("testSubscriptionChangeWithAuthorizationFailure");
}
// Whether the case contains, at any depth, an error that the simulator does not model.
bool has_unknown_error(const Json& part) {
  if (part.is_object() && part.contains("error") && part.at("error").is_string() &&
      !parse_error_code(part.at("error").get<std::string>()))
    return true;
  if (part.is_object() && part.contains("throws") && part.at("throws").get<std::string>().starts_with("Wakeup"))
    return true;
  return part.is_structured() && std::ranges::any_of(part, has_unknown_error);
}

}  // namespace

Adapter consumer_adapter() {
  return {
      "consumer",
      judge_consumer,
      {{calls_single_methods,
        "calls single methods of a coordinator; here an application's own calls lead there "
        "(tests/core/client/consumer)"},
       {subscribes_by_pattern, "the case does not tell the pattern"},
       {changes_metadata, "metadata changes within a call; a consumer here asks for it (tests/core/client/consumer)"},
       {misses_one_partition, "committed offsets of one partition among several that are there cannot be asked for"},
       {omits_denied_metadata, "the case does not record the Metadata response that denies the topic"},
       {has_unknown_error, "wakeup(), errors of a broken broker"},
       {has_no_leader_epochs, "needs a broker that is older than the client"},
       {reads_transactions, "transactions"},
       {reads_from_a_follower, "whether the preferred replica is in service is not told"},
       {has_corrupt_records, "rotten bytes"},
       {has_own_policy, "the reset policy of that test is not told"}}};
}

}  // namespace kafkasim::golden
