// The state of the thread that compacts a broker's logs (LogCleaner; R1.23).
#pragma once

#include <optional>

#include "core/base/fields.hpp"
#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "core/log/cleaner.hpp"

namespace kafkasim::core {

struct CleanerThread {
  /// A log on this broker may need compaction. Until then the thread would find no work, so it is not simulated.
  bool awake = false;
  std::optional<Instant> since;        // the start of the thread; empty: long before the run
  std::optional<CompactionPass> pass;  // the pass in progress
  TopicPartition log;                  // the partition that `pass` compacts
  friend bool operator==(const CleanerThread&, const CleanerThread&) = default;
  FIELDS(awake, since, pass, log)
};

}  // namespace kafkasim::core
