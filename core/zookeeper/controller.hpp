// The controller of ZooKeeper mode, which runs in the broker that has created /controller (Kafka's KafkaController).
#pragma once

#include <boost/container/deque.hpp>
#include <cstdint>
#include <set>
#include <vector>

#include "core/base/id_map.hpp"
#include "core/controller/partition_changes.hpp"
#include "core/protocol/catalogue.hpp"
#include "core/protocol/config.hpp"
#include "core/zookeeper/command_queues.hpp"
#include "core/zookeeper/session.hpp"

namespace kafkasim::core {

/// A step of the controller, with the parts of its broker that it uses.
struct ControllerTurn {
  Turn& turn;
  ZooKeeperSession& session;
  const Catalogue& catalogue;
};

/// The response to `request` that has only this error. The response type must have a member `error`.
Response error_response(const Request& request, ErrorCode error);

/// One object lasts for one controller epoch. It handles one event at a time: it reads from ZooKeeper if necessary,
/// decides, waits for a time that depends on the number of partitions, writes, and then tells the brokers. While
/// ZooKeeper does not respond, all events wait. controller.cpp has these steps, and controller_events.cpp the
/// decisions.
class ZooKeeperController {
 public:
  ZooKeeperController(BrokerId id, std::int32_t epoch, const BrokerConfig& config);

  /// Starts the controller of time 0, which has loaded this metadata.
  void form(MetadataImage image, ControllerTurn& in);
  /// Starts a newly elected controller.
  void load(ControllerTurn& in);
  /// Rejects the waiting requests, and closes the connections. The object is of no use afterwards.
  void resign(ControllerTurn& in);
  /// ZK-9. Before 1.1, the current event goes on in the new session. The owner calls resign() once must_resign() holds.
  void on_session_expired();
  bool must_resign() const { return expired_ && step_ == Step::idle && !sends_last_requests_; }

  /// The watched znodes in `in.session` have changed.
  void on_nodes_changed(ControllerTurn& in);
  /// ControlledShutdown, AlterPartition, AllocateProducerIds, or an admin request.
  void on_request(RequestToken from, Request&& request, ControllerTurn& in);
  void on_connection_closed(std::uint32_t connection);
  void on_operation(ZooKeeperOperationRequest&& request, ZooKeeperOperationResponse&& response, ControllerTurn& in);
  void on_timer(TimerKey key, ControllerTurn& in);
  CommandQueues& queues() { return queues_; }

  std::int32_t epoch() const { return epoch_; }
  bool loaded() const { return loaded_; }
  const MetadataImage& context() const { return context_; }

  friend bool operator==(const ZooKeeperController&, const ZooKeeperController&) = default;
  FIELDS(id_, epoch_, config_, rules_, context_, queues_, events_, step_, write_, response_, changed_, stopped_,
         unannounced_, seen_version_, seen_notifications_, elected_at_, loaded_, expired_, sends_last_requests_)

 private:
  struct Event {
    enum class Kind : std::uint8_t {
      load,
      nodes_changed,     // reads the watched znodes, compares them with the context, and adds the events that follow
      broker_started,    // broker, registration
      replicas_failed,   // broker: it is dead, or has replicas in an offline log directory
      elect_leaderless,  // after the load, or after unclean elections were enabled
      isr_changed,       // leaders have written ISR changes
      balance,
      request,  // request, senders
    };
    Kind kind = Kind::load;
    BrokerId broker{};
    BrokerRegistration registration{};
    Request request{};
    std::vector<RequestToken> senders{};  // a repeated request joins the one that waits
    friend bool operator==(const Event&, const Event&) = default;
    FIELDS(kind, broker, registration, request, senders)
  };
  enum class Step : std::uint8_t { idle, reading, working, writing };
  using Partitions = decltype(MetadataImage::partitions);
  /// The partitions of the current event that brokers have not been told of.
  struct Changes {
    Partitions partitions;
    std::vector<TopicPartition> new_leader_epoch;
    bool has_new_partitions = false;
    bool has_deleted_topic = false;
    friend bool operator==(const Changes&, const Changes&) = default;
    FIELDS(partitions, new_leader_epoch, has_new_partitions, has_deleted_topic)
  };

  // controller.cpp
  void add_once(Event::Kind kind);
  void run(ControllerTurn& in);
  void read(ControllerTurn& in);
  void on_read(ZooKeeperOperationResponse&& response, ControllerTurn& in);
  void work(ControllerTurn& in);
  void on_written(const ZooKeeperOperationRequest& request, const ZooKeeperOperationResponse& response);
  void finish(ControllerTurn& in);
  void reject(const Event& event, Turn& turn) const;
  void announce_zombie_writes(const Event& event);
  void send_changes(Turn& turn);
  void send_all_metadata(const std::vector<BrokerId>& brokers, Turn& turn);
  ControllerCommand command(BrokerId receiver, Partitions partitions) const;
  bool is_alive(BrokerId broker) const;
  std::vector<BrokerId> live_brokers() const;

  // controller_events.cpp
  void take_over(ControllerTurn& in);
  void compare_brokers(const MetadataImage& watched, Turn& turn);
  void compare_settings(const MetadataImage& watched);
  void announce_broker(const Event& event, Turn& turn);
  Decided decide(const Event& event, Write& write, ControllerTurn& in);
  Decided decide_shutdown(const ControlledShutdownRequest& request, Write& write, Turn& turn);
  Decided decide_isr(const AlterPartitionRequest& request, Write& write);
  Decided decide_reassignment(const AlterPartitionReassignmentsRequest& request, Write& write);
  Decided decide_admin(const Request& request, Write& write, ControllerTurn& in);

  BrokerId id_;
  std::int32_t epoch_ = 0;
  BrokerConfig config_;
  ElectionRules rules_;
  MetadataImage context_;  // what the controller knows. A broker that it considers dead is fenced.
  CommandQueues queues_;
  boost::container::deque<Event> events_;  // unless the step is `idle`, the first one is in progress
  Step step_ = Step::idle;
  ZooKeeperOperationRequest write_;  // in the step `working`
  Response response_;                // to the request of the current event
  Changes changed_;
  IdMap<BrokerId, Partitions> stopped_;     // the replicas that the current event deletes
  std::set<TopicPartition> unannounced_;    // a zombie has written a leader epoch that the brokers have rejected
  std::int64_t seen_version_ = 0;           // of the watched znodes
  std::int64_t seen_notifications_ = 0;
  Instant elected_at_{};
  bool loaded_ = false;
  bool expired_ = false;
  bool sends_last_requests_ = false;  // it has completed an event after the expiry
};

}  // namespace kafkasim::core
