// Traces one record through a run: its send, appends, replication, acknowledgement, delivery and truncation.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/id_map.hpp"
#include "core/base/ids.hpp"
#include "core/protocol/notes.hpp"
#include "sim/common/text/message.hpp"
#include "sim/run/history/deliveries/record_id.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/observer.hpp"

namespace kafkasim::sim {

/// Names a record by its producer and its index, such as checkout#4711. A producer's first record has index 0.
struct RecordName {
  std::string producer;
  std::int64_t index = 0;
  std::string text() const { return producer + "#" + std::to_string(index); }
};
/// Parses "checkout#4711". Returns nothing if the text has another form.
std::optional<RecordName> parse_record_name(std::string_view text);

/// One event in the history of a record.
struct RecordEvent {
  Instant at{};
  std::uint64_t event = 0;
  Message message;
  bool is_call = false;   // the application passes the record to its producer
  bool is_minor = false;  // an attempt or a copy, which a short history leaves out
};

/// Observes a run and collects the events that concern one record.
class RecordTracer : public EventObserver {
 public:
  explicit RecordTracer(RecordName record) : record_{std::move(record)} {}
  void executing(const World& world, std::uint64_t number, const Event& event) override;
  void noted(const World& world, HostIndex host_index, const Note& note) override;

  const std::vector<RecordEvent>& steps() const { return steps_; }
  /// The partition and offset, such as "orders-0@42". Empty if the record was never appended to a log.
  std::string place() const { return place_; }

 private:
  void add(Message message) { steps_.push_back({now_, event_, std::move(message)}); }
  void add_minor(Message message) { steps_.push_back({now_, event_, std::move(message), false, true}); }
  void on(const World& world, HostIndex host_index, const BatchClosed& note);
  void on(const World& world, HostIndex host_index, const BatchSent& note);
  void on(const World& world, HostIndex host_index, const BatchAcked& note);
  void on(const World& world, HostIndex host_index, const BatchError& note);
  void on(const World& world, HostIndex host_index, const BatchFailed& note);
  void on(const World& world, HostIndex host_index, const RecordsRejected& note);
  void on(const World& world, HostIndex host_index, const LogAppended& note);
  void on(const World& world, HostIndex host_index, const LogTruncated& note);
  void on(const World& world, HostIndex host_index, const PartitionChanged& note);
  void on(const World& world, HostIndex host_index, const TopicDeleted& note);
  void on(const World& world, HostIndex host_index, const PositionSet& note);
  void on(const World& world, HostIndex host_index, const TransactionStateChanged& note);
  bool still_stored(const World& world, const Host& host) const;
  template <class Other>
  void on(const World&, HostIndex, const Other&) {}
  void check_deliveries(const World& world);
  bool is_traced_batch(PayloadId payload) const { return payload_ && *payload_ == payload; }

  RecordName record_;
  std::vector<RecordEvent> steps_;
  std::string place_;
  std::optional<PayloadId> payload_;
  std::optional<RecordId> id_;  // by which the history tells it from another record at the same offset
  TopicPartition partition_{};
  std::int64_t delta_ = 0;                 // the record's offset delta in its batch
  IdMap<HostIndex, std::int64_t> stored_;  // the record's offset on each broker that has it
  BrokerId leader_;                        // according to the controller
  std::set<std::string> consumed_;         // groups that have received or skipped the record
  std::set<std::string> skipping_;         // those of them that have not received it
  std::set<std::string> rewound_;          // groups that have since moved their position back to or before the record
  std::size_t steps_at_skip_ = 0;          // the size of `steps_` after the latest skip
  bool ended_ = false;                     // whether the record's transaction has ended
  Instant now_ = kStart;
  std::uint64_t event_ = 0;
};

/// Finds the record at an offset. If leaders stored several records there, it finds the last one.
class OffsetSearch : public EventObserver {
 public:
  OffsetSearch(std::string partition, std::int64_t offset) : partition_{std::move(partition)}, offset_{offset} {}
  bool watches_events() const override { return false; }
  void executing(const World&, std::uint64_t, const Event&) override {}
  void noted(const World& world, HostIndex host_index, const Note& note) override;
  const std::optional<RecordName>& found() const { return found_; }

 private:
  std::string partition_;
  std::int64_t offset_;
  IdMap<PayloadId, std::pair<HostIndex, RecordRuns>> in_flight_;
  std::optional<RecordName> found_;
};

}  // namespace kafkasim::sim
