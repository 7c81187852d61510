#include "sim/serve/wire/bytes.hpp"

#include <xxhash.h>

#include <fmt/format.h>
#include <boost/crc.hpp>

namespace kafkasim::sim::wire {

std::string_view ByteReader::take(std::int64_t count) {
  if (count < 0 || count > std::ssize(rest_))
    throw BadInput{fmt::format("a field of {} bytes begins {} bytes before the end", count, rest_.size())};
  const std::string_view taken = rest_.substr(0, static_cast<std::size_t>(count));
  rest_.remove_prefix(taken.size());
  return taken;
}

std::int64_t ByteReader::integer(int bytes) {
  std::uint64_t value = 0;
  for (const char byte : take(bytes)) value = value << 8 | static_cast<std::uint8_t>(byte);
  const int unused = 64 - 8 * bytes;
  return static_cast<std::int64_t>(value << unused) >> unused;
}

std::uint64_t ByteReader::unsigned_varint(int max_bytes) {
  std::uint64_t value = 0;
  for (int i = 0; i < max_bytes; ++i) {
    const auto byte = static_cast<std::uint8_t>(take(1).front());
    value |= std::uint64_t{byte & 0x7fU} << (7 * i);
    if (byte < 0x80) return value;
  }
  throw BadInput{"a varint is longer than " + std::to_string(max_bytes) + " bytes"};
}

std::int64_t ByteReader::varint(int max_bytes) {
  const std::uint64_t value = unsigned_varint(max_bytes);
  return static_cast<std::int64_t>(value >> 1) ^ -static_cast<std::int64_t>(value & 1);
}

void put_integer(std::string& out, std::int64_t value, int bytes) {
  for (int i = bytes - 1; i >= 0; --i) out.push_back(static_cast<char>(value >> (8 * i)));
}

void set_integer(std::string& out, std::size_t position, std::int64_t value, int bytes) {
  for (int i = bytes - 1; i >= 0; --i) out.at(position++) = static_cast<char>(value >> (8 * i));
}

void put_unsigned_varint(std::string& out, std::uint64_t value) {
  for (; value >= 0x80; value >>= 7) out.push_back(static_cast<char>(value | 0x80));
  out.push_back(static_cast<char>(value));
}

void put_varint(std::string& out, std::int64_t value) {
  put_unsigned_varint(out, static_cast<std::uint64_t>(value) << 1 ^ static_cast<std::uint64_t>(value >> 63));
}

std::uint64_t hash_of(std::string_view bytes, std::uint64_t seed) { return XXH64(bytes.data(), bytes.size(), seed); }

std::uint32_t crc32c(std::string_view bytes) {
  boost::crc_optimal<32, 0x1EDC6F41, 0xFFFFFFFF, 0xFFFFFFFF, true, true> crc;
  crc.process_bytes(bytes.data(), bytes.size());
  return crc.checksum();
}

}  // namespace kafkasim::sim::wire
