// A few records of one producer on their way from send() to one group. The picture of the order draws them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "core/base/ids.hpp"

namespace kafkasim::sim {

class IntervalSet;
struct ProducerDriver;

/// `removed` is an append that the final log does not have.
enum class OrderStage : std::uint8_t { stored, delivered, processed, removed };

/// Records of one producer, with consecutive numbers and offsets, that have reached a stage.
struct Passage {
  OrderStage stage = OrderStage::stored;
  std::int32_t owner = 0;  // the group, or the leader epoch of an append
  TopicPartition partition;
  std::int64_t number = 0, offset = 0, count = 0;
};

/// The records of an excerpt, in the order of send().
struct OrderChoice {
  enum class Harm : std::uint8_t { none, redelivered, missing, duplicated, late };
  /// The records of a sequence must keep their order. They have the same key, or else the same partition.
  struct Record {
    std::int64_t number = 0;
    std::size_t sequence = 0;
    std::string value{};  // if the scenario gives it
  };
  std::vector<Record> records;
  std::vector<std::string> keys;  // of the sequences; empty if they are partitions
  Harm harm = Harm::none;
  bool is_complete = false;  // the producer has sent no other record
};

struct OrderCell {
  enum class Mark : std::uint8_t { none, late, repeated, lost, failed };
  std::size_t record = 0;  // in OrderChoice::records
  std::size_t from = 0;    // the cell of the row above
  Mark mark = Mark::none;
  bool breaks = false;         // it follows a later record, and the cell above does not
  TopicPartition partition{};  // its topic is unknown for a record that is not in the log
};

/// The counts of the whole run, as the summary has them.
struct OrderTotals {
  std::int64_t sent = 0, reordered = 0, reordered_by_key = 0, duplicated = 0, lost = 0, failed = 0;
  std::int64_t omitted = 0;  // by `--focus`; they are not in `sent`
  std::int64_t out_of_key_order = 0, processed_out_of_order = 0, redelivered = 0, split_keys = 0;
};

struct OrderExcerpt {
  std::string producer, group;  // `group` is empty without a consumer
  OrderChoice choice;
  std::vector<OrderCell> stored{}, delivered{}, processed{};
  std::vector<std::string> partition_names{};  // of `stored`; empty for a record that is not in the log
  OrderTotals totals{};
  bool has_workers = false, has_one_partition = false;
};

/// What is known of the records of one producer.
struct OrderSource {
  const std::vector<Passage>& passages;    // in the order of time
  const ProducerDriver* driver = nullptr;  // it has the keys
  std::int32_t group = -1;
  std::int64_t first = 0, end = 0;  // the numbers that have all their passages
};

/// Marks the appends that a later one has replaced as `removed`.
void remove_replaced(std::vector<Passage>& passages);
/// Chooses all records of a small run. Otherwise it chooses those around the first inversion, or else the first
/// duplicate, missing record or redelivery. `late` is a record that the group has processed out of order, or -1.
OrderChoice choose_records(const OrderSource& source, std::int64_t late, const IntervalSet& missing);
/// Fills the rows of the excerpt's choice. A record is late only if a record of the excerpt has overtaken it. Returns
/// whether any record is late.
bool arrange_records(const OrderSource& source, const IntervalSet& lost, const IntervalSet& failed,
                     OrderExcerpt& excerpt);

}  // namespace kafkasim::sim
