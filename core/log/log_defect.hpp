// Bytes in a segment file that are not a valid batch (R1.39).
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/ids.hpp"

namespace kafkasim::core {

struct LogDefect {
  enum class Kind : std::uint8_t {
    torn,     // the first bytes of a batch whose rest is missing
    zeros,    // zero bytes
    flipped,  // a whole batch whose checksum is wrong
  };
  Kind kind = Kind::torn;
  Offset segment;          // the base offset of its segment
  Offset offset;           // flipped: the base offset of the batch; else the bytes precede this offset
  std::int64_t bytes = 0;  // torn, zeros

  friend bool operator==(const LogDefect&, const LogDefect&) = default;
  FIELDS(kind, segment, offset, bytes)
};

/// In the order of the files.
using LogDefects = std::vector<LogDefect>;

}  // namespace kafkasim::core
