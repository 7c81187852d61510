// Reads and writes the integers of Kafka's protocol.
#pragma once

#include <cstddef>
#include <cstdint>
#include <stdexcept>
#include <string>
#include <string_view>

namespace kafkasim::sim::wire {

/// The bytes of a client or of a journal are invalid. The text says why.
class BadInput : public std::runtime_error {
 public:
  using runtime_error::runtime_error;
};

/// Each function throws BadInput if the bytes end too early.
class ByteReader {
 public:
  explicit ByteReader(std::string_view bytes) : rest_{bytes} {}

  std::string_view rest() const { return rest_; }
  std::string_view take(std::int64_t count);
  /// A signed big-endian integer.
  std::int64_t integer(int bytes);
  std::uint64_t unsigned_varint(int max_bytes = 5);
  /// A zig-zag varint.
  std::int64_t varint(int max_bytes = 5);

 private:
  std::string_view rest_;
};

void put_integer(std::string& out, std::int64_t value, int bytes);
/// Overwrites the integer that begins at `position`.
void set_integer(std::string& out, std::size_t position, std::int64_t value, int bytes);
void put_unsigned_varint(std::string& out, std::uint64_t value);
void put_varint(std::string& out, std::int64_t value);

/// A fast hash that is the same on every machine.
std::uint64_t hash_of(std::string_view bytes, std::uint64_t seed);
std::uint32_t crc32c(std::string_view bytes);

}  // namespace kafkasim::sim::wire
