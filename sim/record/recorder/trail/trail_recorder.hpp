// Records the trails of single records.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/record/recorder/trail/trail.hpp"
#include "sim/run/world/observer.hpp"

namespace kafkasim::sim {

class TrailRecorder : public EventObserver {
 public:
  /// Follows the record of each `send` entry that has an id and sends one record. Of many, it follows the last ones.
  explicit TrailRecorder(const World& world);
  /// Follows one record, with any number of steps. Its trail has no step if no producer has had that record.
  TrailRecorder(const World& world, const RecordName& record);
  ~TrailRecorder() override;
  /// A run without a record to follow does not need this observer.
  bool is_needed() const;

  void executing(const World& world, std::uint64_t number, const Event& event) override;
  void noted(const World& world, HostIndex who, const Note& note) override;
  void poll_returned(const World& world, HostIndex who, const PollReturned& returned) override;
  void record_finished(const World& world, HostIndex member, TopicPartition tp, Offset offset,
                       const RecordOrigin* origin, bool is_processed) override;

  /// Call it once, after the last event. An entry that has not run has no trail, and neither has an unknown producer.
  std::vector<Trail> finish(const World& world);

 private:
  class Record;
  std::vector<Record> records_;
  Instant last_event_ = kStart;
};

/// Finds the record at an offset. If leaders stored several records there, it finds the last one.
class OffsetSearch : public EventObserver {
 public:
  OffsetSearch(std::string partition, std::int64_t offset) : partition_{std::move(partition)}, offset_{offset} {}
  bool watches_events() const override { return false; }
  void executing(const World&, std::uint64_t, const Event&) override {}
  void noted(const World& world, HostIndex broker, const Note& note) override;
  const std::optional<RecordName>& found() const { return found_; }

 private:
  std::string partition_;
  std::int64_t offset_;
  std::optional<RecordName> found_;
};

}  // namespace kafkasim::sim
