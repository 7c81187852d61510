// Replays a recorded exchange between a consumer and its group coordinator (C-28 to C-56).
#pragma once

#include <chrono>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/client/consumer.hpp"
#include "tests/golden/compare.hpp"
#include "tests/support/choices.hpp"

namespace kafkasim::golden {

/// The recording calls Kafka's classes one method at a time. The script gets the same effects from an application's
/// calls. Brokers return the recorded responses in order. Other requests (Metadata, Fetch, ListOffsets) get an
/// immediate response.
class MemberScript {
 public:
  explicit MemberScript(const Json& golden_case);
  /// Replays one event and reports any difference to `comparison`.
  void perform(const Json& event, Comparison& comparison);

 private:
  /// A request in flight. The responses on a connection arrive in the order of the requests.
  struct InFlightRequest {
    Correlation correlation = 0;
    std::string api;
    std::optional<Response> answer{};
    bool lost = false;      // The connection breaks instead.
    bool rejected = false;  // It breaks because the authentication fails.
  };
  // Replaying an event.
  void begin();
  void read(const Json& event);
  void call(const Json& event);
  /// Polls until `awaited` requests and listener calls were seen. `throws` says that the recorded call threw.
  void poll(std::size_t awaited, bool throws = false);

  // The network and the clock.
  template <class Call>
  void turn(Call&& call);
  void perform(Effect& effect);
  void send(SendRequest& sent);
  /// Gives the request the outcome of a recorded `receive` event.
  void respond(InFlightRequest& request, const Json& receive);
  std::optional<Response> default_response(const Request& request) const;
  /// The oldest request of this API that has no response yet, or null.
  InFlightRequest* oldest_unanswered(const std::string& api, ChannelId& channel);
  void disconnect(ChannelId channel);
  void deliver_responses();
  void advance_to(Instant until);
  /// Fires the next timer. Returns false if no timer is due by `limit`.
  bool fire_next_timer(Instant limit);

  // Conversion from and to the JSON of the cases (member_script_messages.cpp).
  std::string describe(const Request& request) const;
  static std::string describe(const std::string& api, const Json& request);
  Response response(const std::string& api, const Json& recorded);
  Response metadata() const;
  TopicId topic(const std::string& name);
  std::vector<TopicId> topics(const std::string& names);
  std::vector<TopicId> subscription(const Json& names);
  TopicPartition partition(const std::string& name);
  std::vector<TopicPartition> partitions(const std::string& names);
  std::vector<OffsetCommitRequest::Partition> offsets(const Json& by_partition);
  std::string names(const std::vector<TopicPartition>& partitions) const;

  const Json& case_;
  std::shared_ptr<Catalogue> catalogue_ = std::make_shared<Catalogue>();
  std::string strategy_;  // the group's assignor
  std::map<TopicPartition, core::ClientMetadata::Leader> leaders_;
  std::optional<core::Consumer> consumer_;
  Instant now_ = kStart;
  MidpointChoices choices_;
  std::map<TimerKey, Instant> timers_;
  std::map<ChannelId, std::deque<InFlightRequest>> in_flight_;  // requests by connection
  std::map<std::string, std::deque<Json>> stored_responses_;    // responses to future requests, by API
  std::vector<std::string> expected_, seen_;                    // the requests and listener calls of the current event
  std::string thrown_;
  std::string async_exception_;  // exception of the latest commitAsync()
  std::int64_t event_time_ = 0;  // time of the latest event, in ms on the case's clock
  Instant origin_ = kStart;  // Time zero of the case's clock. A case can start with the last events of another case.
};

}  // namespace kafkasim::golden
