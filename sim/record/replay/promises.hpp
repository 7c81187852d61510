// What became of the records that producers handed over: acknowledged, on one broker only, lost, stored twice or out of
// order; and where each one lies.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "core/protocol/notes.hpp"
#include "sim/record/replay/curve.hpp"
#include "sim/run/history/payload_table.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {
struct Finding;
struct World;
struct Verdict;
struct Payload;
class View;
class JsonWriter;
}  // namespace kafkasim::sim

namespace kafkasim::sim::page {

class Logs;
struct Detail;

class Promises {
 public:
  /// `step`: how exactly instants are told when many records share a fate.
  Promises(const World& world, Duration rest, Duration step);

  /// Before the event of that instant: how much was handed over by each step that is over.
  void sample(const World& world, Instant at);
  void on(const World& world, HostIndex who, const BatchClosed& note);
  void on(const World& world, HostIndex who, const RecordsRejected& note);
  void on(const World& world, HostIndex who, const BatchAcked& note, Logs& logs);
  void on(const World& world, HostIndex who, const LogAppended& note, Logs& logs);
  void on(HostIndex who, const LogTruncated& note);

  /// The run is over: judges what is left, as the verdict does.
  void finish(const View& view, const Verdict& verdict, const Logs& logs, const std::vector<Finding>& findings);
  /// Curves of one producer, as keys of an object that is open.
  void write(JsonWriter& json, HostIndex who, const Detail& detail) const;
  /// Keys `lost` and `strays`.
  void write_fates(JsonWriter& json, const World& world) const;

 private:
  /// Where a batch was stored last, and since when a second broker has it.
  struct Placed {
    std::optional<HostIndex> home{};
    std::int64_t offset = 0;
    Instant stored = kNever, safe = kNever;
  };
  /// Records in a row, by number, that lie in a row.
  struct Stretch {
    std::int64_t first = 0, end = 0;
    TopicPartition tp;
    std::int64_t offset = 0;
  };
  struct Producer {
    PayloadTable<Placed> placed;
    std::size_t checked = 0;  // how many were left when it was last looked who is forgotten
    // Records handed over, by step: those of batches that were closed, by their own time; and all in sum, as far as the
    // application had come by then.
    std::vector<std::int64_t> handed{}, total{};
    Curve acknowledged, alone, lost;
    std::map<std::int64_t, std::int64_t> alone_changes{}, lost_changes{};  // by step
    std::vector<Stretch> stretches{};
    std::map<TopicPartition, std::size_t> latest{};  // stretch
    bool too_many = false;
  };
  /// Acknowledged records side by side that are in no log at the end.
  struct Lost {
    HostIndex who = 0;
    TopicPartition tp;
    std::optional<HostIndex> home{};  // none: never stored
    std::int64_t from = 0, records = 0, first = 0;
    Instant since{}, until{}, gone{};
  };
  struct Stray {
    HostIndex who = 0;
    TopicPartition tp;
    bool twice = false;  // else out of order
    std::int64_t from = 0, records = 0, first = 0;
    Instant at{};
  };

  Producer* find(PayloadId batch);
  void forget(const World& world, Producer& producer) const;
  void hand_over(Producer& producer, const RecordRun& run) const;
  void place(Producer& producer, TopicPartition tp, const RecordRun& run, std::int64_t offset) const;
  void change(std::map<std::int64_t, std::int64_t>& changes, Instant at, std::int64_t count) const;
  void judge_lost(const View& view, HostIndex who, const Verdict& verdict, const std::vector<Finding>& findings);
  void judge_order(const View& view, const Logs& logs);

  Duration rest_, step_;
  std::map<HostIndex, Producer> producers_;
  std::map<std::int32_t, HostIndex> nodes_;                                                                // of clients
  std::map<std::pair<HostIndex, TopicPartition>, std::deque<std::pair<std::int64_t, PayloadId>>> single_;  // by leader
  std::vector<Lost> lost_;
  std::vector<Stray> strays_;
};

}  // namespace kafkasim::sim::page
