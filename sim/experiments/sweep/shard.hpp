// A shard is the part of a sweep that one machine runs. Its text is JSON lines: a header with the definition and the
// scenario, one line for each run, and a closing line with a hash of the other lines. docs/contributing/formats.md
// describes the format, which is released.
#pragma once

#include <cstddef>
#include <cstdint>
#include <iosfwd>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "sim/experiments/sweep/run_store.hpp"

namespace kafkasim::sim {

struct ShardId {
  std::uint64_t index = 0, count = 1;

  /// A hash of the cell and the seed decides, so that every shard gets slow and fast cells.
  bool contains(const SweepDefinition& sweep, std::size_t task) const;
  std::string text() const { return fmt::format("{}/{}", index, count); }
};

inline constexpr std::uint64_t kMaxShards = 100'000;

/// Reads "I/N". Throws OutputError for any other text.
ShardId read_shard_id(const std::string& text);

/// Writes all runs of the store as the given shard.
void write_shard(std::ostream& out, const ShardId& shard, const std::vector<SweepInput>& inputs, const RunStore& store);

/// The runs of all shards of one sweep.
class MergedShards {
 public:
  /// Reads each file once. Throws OutputError with one line for each file that is incomplete, damaged or from another
  /// sweep, and with the missing shards.
  explicit MergedShards(const std::vector<std::string>& files);
  MergedShards(const MergedShards&) = delete;
  MergedShards& operator=(const MergedShards&) = delete;

  const std::vector<SweepInput>& inputs() const { return inputs_; }
  const RunStore& store() const { return *store_; }

 private:
  void read_shard(const std::string& file);
  ShardId read_header(const JsonValue& header, const std::string& file);
  std::string missing_shards() const;

  std::string first_file_;  // its header defines the sweep
  std::string commit_;
  SweepDefinition sweep_;
  std::vector<SweepInput> inputs_;
  std::vector<bool> complete_;  // by shard index
  std::optional<RunStore> store_;
};

}  // namespace kafkasim::sim
