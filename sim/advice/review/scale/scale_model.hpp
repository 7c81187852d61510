// A scale model simulates less: one of its records stands for k records, and k is its factor. Each rate and each number
// of records is divided by k. The size of a record and its processing time are multiplied by k. The brokers, the
// members, the timeouts, the bytes and each member's busy share stay, and so do outages, pauses and recovery times.
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "sim/advice/review/design/record_flow.hpp"

namespace kafkasim::sim {

/// Clients that exchange records have the same factor. Others can have another one, so a topic with few records keeps
/// its full size beside a large one. The default value is the full size.
class ScaleModel {
 public:
  void set_factor(const Scenario& scenario, const ConnectedClients& part, std::int64_t factor);

  std::int64_t factor_of_topic(const std::string& topic) const;
  /// `client` is a producer, a group, a pipeline, or one of their instances.
  std::int64_t factor_of_client(std::string_view client) const;
  /// The factor of any of the topics. A topic that a change of the design has added does not count.
  std::int64_t factor_of(const ConnectedClients& part) const;
  std::int64_t highest_factor() const;
  bool is_full_size() const { return of_topics_.empty(); }

  friend auto operator<=>(const ScaleModel&, const ScaleModel&) = default;

 private:
  std::map<std::string, std::int64_t> of_topics_, of_clients_;  // only the factors above 1
};

/// The mean bytes of a producer's record in a batch.
std::int64_t mean_record_bytes(const ProducerSpec& producer);

/// A number of records in the model: `count / factor`, rounded, and at least 1.
std::int64_t count_in_model(std::int64_t count, std::int64_t factor);

/// Whether the producer's records reach a group that can process those of a key out of order. That harm depends on how
/// soon a key repeats.
bool has_group_that_reorders_keys(const Scenario& scenario, const ProducerSpec& producer);

/// Whether the model makes slow records more frequent, and not slower. It does so if they are rare.
bool keeps_time_of_slow_records(const SlowRecordSpec& slow, std::int64_t factor);

/// The scenario as the model runs it, with its timeline. Option::scaling says what happens to each key.
Scenario scaled(Scenario scenario, const ScaleModel& model);

}  // namespace kafkasim::sim
