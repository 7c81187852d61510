// The way of one record: handed over, sent, stored and copied where, promised, read, cut off.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/ids.hpp"
#include "core/protocol/notes.hpp"
#include "sim/common/text/message.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/observer.hpp"

namespace kafkasim::sim {

/// A record as its producer counts them: checkout#4711 is the one with index 4711, the first has 0.
struct RecordName {
  std::string producer;
  std::int64_t index = 0;
  std::string text() const { return producer + "#" + std::to_string(index); }
};
/// "checkout#4711"; none when it is no such name.
std::optional<RecordName> read_record(std::string_view text);

struct Leg {
  Instant at{};
  std::uint64_t event = 0;
  Message message;
};

/// Watches a run for one record.
class Journey : public EventObserver {
 public:
  explicit Journey(RecordName record) : record_{std::move(record)} {}
  void executing(const World& world, std::uint64_t number, const Event& event) override;
  void noted(const World& world, HostIndex who, const Note& note) override;

  const RecordName& record() const { return record_; }
  const std::vector<Leg>& steps() const { return steps_; }
  /// "orders-0@42"; "" when no log ever held it.
  std::string place() const { return place_; }

 private:
  void add(Message message) { steps_.push_back({now_, event_, std::move(message)}); }
  void on(const World& world, HostIndex who, const BatchClosed& note);
  void on(const World& world, HostIndex who, const BatchSent& note);
  void on(const World& world, HostIndex who, const BatchAcked& note);
  void on(const World& world, HostIndex who, const BatchError& note);
  void on(const World& world, HostIndex who, const BatchFailed& note);
  void on(const World& world, HostIndex who, const RecordsRejected& note);
  void on(const World& world, HostIndex who, const LogAppended& note);
  void on(const World& world, HostIndex who, const LogTruncated& note);
  void on(const World& world, HostIndex who, const PartitionChanged& note);
  void on(const World& world, HostIndex who, const PositionSet& note);
  void on(const World& world, HostIndex who, const TransactionStateChanged& note);
  bool lies_there(const World& world, const Host& host) const;
  template <class Other>
  void on(const World&, HostIndex, const Other&) {}
  void look_at_readers(const World& world);
  bool is_mine(PayloadId payload) const { return payload_ && *payload_ == payload; }

  RecordName record_;
  std::vector<Leg> steps_;
  std::string place_;
  std::optional<PayloadId> payload_;
  TopicPartition partition_{};
  std::int64_t delta_ = 0;                    // in its batch
  std::map<HostIndex, std::int64_t> stored_;  // offset by broker
  BrokerId leader_;                           // as the controller says
  std::set<std::string> read_;                // groups that were handed it
  std::set<std::string> back_;                // ... and have gone back to it since
  bool ended_ = false;                        // its transaction
  Instant now_ = kStart;
  std::uint64_t event_ = 0;
};

/// Finds out whose record lies at an offset: the last one that a leader stored there.
class OffsetSearch : public EventObserver {
 public:
  OffsetSearch(std::string partition, std::int64_t offset) : partition_{std::move(partition)}, offset_{offset} {}
  bool watches_events() const override { return false; }
  void executing(const World&, std::uint64_t, const Event&) override {}
  void noted(const World& world, HostIndex who, const Note& note) override;
  const std::optional<RecordName>& found() const { return found_; }

 private:
  std::string partition_;
  std::int64_t offset_;
  std::map<PayloadId, std::pair<HostIndex, RecordRuns>> under_way_;
  std::optional<RecordName> found_;
};

}  // namespace kafkasim::sim
