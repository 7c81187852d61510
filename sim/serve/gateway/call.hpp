// One request of a real client, from its decoding to its response.
//
// A handler asks the simulated broker one or more requests, which are sent in order on the client's connection. Each
// has a function that fills in the response when the broker replies. The response goes to the client when the last
// reply has crossed the simulated network.
#pragma once

#include <algorithm>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/broker/broker.hpp"
#include "sim/serve/gateway/described_settings.hpp"
#include "sim/serve/gateway/group_ledger.hpp"
#include "sim/serve/gateway/names.hpp"
#include "sim/serve/gateway/record_ledger.hpp"
#include "sim/serve/gateway/replay.hpp"
#include "sim/serve/wire/apis.hpp"
#include "sim/serve/wire/journal.hpp"

namespace kafkasim::sim::wire {

// The error codes that only real clients get.
inline constexpr ErrorCode kInvalidGroupId{24}, kIllegalSaslState{34}, kUnsupportedCompressionType{76},
    kGroupSubscribedToTopic{86}, kTransactionalIdNotFound{105}, kMismatchedEndpointType{114},
    kInvalidRegularExpression{128};
/// Kafka's name of any error code, including these.
std::string error_name(ErrorCode error);

/// The other side of the gateway. A replay has none.
class Outlet {
 public:
  virtual ~Outlet() = default;
  virtual void write(std::int32_t connection, std::string&& bytes) = 0;
  /// `orderly`: with the end of the stream, and not with a reset.
  virtual void close(std::int32_t connection, bool orderly) = 0;
  /// A sentence for the user. It may contain any bytes of a client.
  virtual void warn(const std::string& text) = 0;
  virtual void kill_worker() {}
};

/// What all calls of a run share.
struct Shared {
  Shared(World& its_world, const Journal& its_journal, const Hindsight& later, Outlet* its_outlet);

  /// Prints each text once, and only the first hundred.
  void warn(const std::string& text);
  /// Converts between Unix milliseconds and the wall clocks of the simulation, which begin at 0.
  Instant simulated_time(std::int64_t unix_ms) const;
  std::int64_t unix_ms(Instant time) const;

  World& world;
  const Journal& journal;
  Outlet* outlet;
  std::vector<BrokerId> brokers;  // in the order of their ports
  Names names;
  RecordLedger records;
  GroupLedger groups;
  std::int64_t requested_partitions = 0;  // by requests that have no response yet
  // What the brokers do not keep:
  struct CommitDetails {
    Offset stored;  // the offset, limited so that sums of lag cannot overflow
    std::int64_t offset = 0;
    std::string metadata;
  };
  std::map<std::pair<GroupId, TopicPartition>, std::deque<CommitDetails>> commits;  // the latest ones, newest first
  WrittenSettings written;
  struct Pattern {
    kafkasim::TopicPattern pattern;
    std::size_t topics = 0;  // the number of names that it was matched with
  };
  std::map<std::pair<GroupId, MemberId>, Pattern> patterns;

 private:
  std::set<std::string> warnings_;
};

class Call {
 public:
  using Answers = std::map<TopicPartition, Data*>;
  struct Step {
    Request request;
    std::function<void(const Response&, const core::Broker&)> fill;
  };

  Call(Shared& its_shared, const Api& its_api, int its_version, Data request);
  Call(const Call&) = delete;
  Call& operator=(const Call&) = delete;
  ~Call() { shared.requested_partitions -= reserved_partitions; }

  /// `fill(response, broker)` runs when the broker replies.
  template <class Asked, class Fill>
  void ask(Asked request, Fill fill) {
    steps.push_back({Request{std::move(request)},
                     [fill = std::move(fill)](const Response& response, const core::Broker& asked) mutable {
                       fill(get<ResponseTo<Asked>>(response), asked);
                     }});
  }
  /// For an answer that the broker has no request for. An ApiVersions request carries the question.
  void at_broker(std::function<void(const core::Broker&)> fill);

  /// Calls `take(partition, asked, answer)` for each partition under `topics` of `asked`, once for each. It adds the
  /// answers to `answer`, with the error for an `unknown` topic or the error that `take` returns. Returns the others.
  Answers each_partition(const Data& asked, Data& answer,
                         const std::function<ErrorCode(TopicPartition, const Data&, Data&)>& take,
                         ErrorCode unknown = ErrorCode::UNKNOWN_TOPIC_OR_PARTITION);
  /// The partitions under `topics` that are known, in ascending order.
  Assignment partitions_in(const Data& parent) const;
  /// Adds the partitions, which must be in ascending order, as `topics`. `add(topic, partition)` adds each one.
  void add_topics(Data& parent, const Assignment& partitions,
                  const std::function<void(Data&, TopicPartition)>& add = nullptr);
  /// Sets `node`, `host`, `port` and, if the structure has it, `rack`.
  void describe_broker(Data& node, BrokerId id) const;
  /// The id of a group that this request acts for. It is unknown if the group has simulated members.
  GroupId own_group(std::string_view name);

  World& world() const { return shared.world; }
  OutsideApplication& application() const;
  const MetadataImage& metadata() const;
  bool is_internal(TopicId topic) const;

  Shared& shared;
  const Api& api;
  const int version;
  std::unique_ptr<const Input> input;  // `in` refers to its bytes
  const Data in;
  Data out;
  std::int32_t correlation = 0;  // of the client
  Sender sender;
  BrokerId broker;
  std::size_t first_port = 0;  // of the application, in Journal::ports

  std::vector<Step> steps;
  std::int64_t reserved_partitions = 0;  // its part of Shared::requested_partitions
  bool silent = false;                   // acks=0: there is no response
  bool closes = false;                   // the connection is closed after the steps are sent
  std::function<void()> delivered;       // the client's machine has the response
  std::function<void()> aborted;         // the connection has ended before that

 private:
  TopicId topic_of(const Data& topic) const;
};

/// A duration of a request; a negative one is 0.
Duration duration_of(const Data& milliseconds);
/// At least 1 ms. While only absent static members remain, the coordinator sets this timer again when it expires, so
/// simulated time would not advance with 0.
inline Duration rebalance_timeout_of(const Data& milliseconds) {
  return std::max<Duration>(duration_of(milliseconds), 1ms);
}

// The handlers, by file.
void api_versions(Call& call);
void describe_metadata(Call& call);
void describe_cluster(Call& call);
void find_coordinator(Call& call);
void sasl_handshake(Call& call);

void describe_log_dirs(Call& call);
void describe_quorum(Call& call);
void describe_producers(Call& call);
void describe_transactions(Call& call);
void list_transactions(Call& call);

void produce(Call& call);
/// KIP-951: names the current leader in the answer for a partition, if the broker knows it.
void add_leader_hint(Call& call, Data& partition, const CurrentLeader& leader);

void fetch(Call& call);
void list_offsets(Call& call);
void offset_for_leader_epoch(Call& call);

void join_group(Call& call);
void sync_group(Call& call);
void heartbeat(Call& call);
void leave_group(Call& call);
void describe_groups(Call& call);
void list_groups(Call& call);
void delete_groups(Call& call);
/// The error with which this broker answers a question about the group.
ErrorCode coordinator_error(const Call& call, const core::Broker& broker, std::string_view group);
/// The ids of the legal names in the list, in ascending order.
std::vector<TopicId> subscribed_topics(Call& call, const Data& names);
inline constexpr std::string_view kClientHost = "/127.0.0.1";
inline constexpr std::int64_t kGroupOperations = 0xd48;  // the ACL operations as bits; real clients may do everything

void consumer_group_heartbeat(Call& call);
void consumer_group_describe(Call& call);

void offset_commit(Call& call);
void txn_offset_commit(Call& call);
void offset_fetch(Call& call);
void offset_delete(Call& call);

void init_producer_id(Call& call);
void add_partitions_to_txn(Call& call);
void add_offsets_to_txn(Call& call);
void end_txn(Call& call);
/// The id of the request's `transactional_id`; unknown if it has none. Throws BadInput if a simulated producer has it.
TransactionalId own_transactional_id(Call& call);
/// Replaces the errors of transactions that older versions do not know. The arguments are the first versions that do.
ErrorCode transaction_error(ErrorCode error, int version, int knows_fenced, int knows_abortable);

void create_topics(Call& call);
void delete_topics(Call& call);
void create_partitions(Call& call);
void delete_records(Call& call);
void elect_leaders(Call& call);
void alter_reassignments(Call& call);
void list_reassignments(Call& call);
/// Warns that the limit on partitions is reached, and returns the error for the client.
ErrorCode too_many_partitions(Call& call);
/// Returns false, and sets `error` of the answer, if a real client cannot change or delete the topic.
bool may_change_topic(Call& call, TopicId topic, Data& answer);

void describe_configs(Call& call);
void alter_configs(Call& call);
/// Sets one setting of a topic, and its text in `written`. Returns why it is invalid, or "".
std::string set_topic_setting(Call& call, TopicConfig& config, const std::string& name, const std::string& value,
                              SettingMap& written);

}  // namespace kafkasim::sim::wire
