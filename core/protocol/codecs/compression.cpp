#include "core/protocol/codecs/compression.hpp"

#include <algorithm>
#include <iterator>
#include <limits>

#include "core/base/invariant.hpp"
#include "core/protocol/batch.hpp"

namespace kafkasim {
namespace {

struct SizeCurve {
  std::int64_t remaining;   // the share of a large batch that remains, in thousandths
  std::int64_t half_bytes;  // the size of the records at which a batch reaches half of the saving
};

struct CodecTime {
  std::int64_t per_batch;                  // nanoseconds
  std::int64_t per_byte, per_random_byte;  // picoseconds
};

struct CodecRow {
  std::string_view name;
  std::int64_t framing_bytes;
  SizeCurve json, log, random;
  CodecTime compress, decompress;
};

// In the order of Codec. The times include encoding or parsing the records, which is all that the first row measures.
constexpr CodecRow kCodecRows[] = {
    {"none", 0, {1000, 0}, {1000, 0}, {1000, 0}, {200, 900, 700}, {200, 300, 300}},
    {"gzip", 20, {213, 430}, {116, 420}, {990, 0}, {30'000, 24'000, 46'000}, {6'000, 5'200, 5'300}},
    {"snappy", 24, {355, 640}, {209, 590}, {1000, 0}, {1'200, 2'900, 800}, {900, 1'900, 1'000}},
    {"lz4", 15, {350, 600}, {208, 590}, {1000, 0}, {28'000, 2'800, 2'000}, {500, 1'300, 700}},
    {"zstd", 10, {208, 490}, {137, 440}, {990, 0}, {49'000, 6'600, 5'000}, {8'800, 2'300, 800}},
};

const CodecRow& codec_row(Codec codec) {
  INVARIANT(codec != Codec::producer, "a batch has a definite codec");
  return kCodecRows[static_cast<std::size_t>(codec)];
}

Duration codec_time(const CodecTime& time, PayloadKind kind, std::int64_t bytes) {
  return Duration{time.per_batch + bytes * (kind == PayloadKind::random ? time.per_random_byte : time.per_byte) / 1000};
}

}  // namespace

std::string_view name(Codec codec) { return codec == Codec::producer ? "producer" : codec_row(codec).name; }

std::optional<Codec> codec_named(std::string_view text) {
  if (text == "uncompressed") return Codec::none;
  for (std::size_t i = 0; i <= std::size(kCodecRows); ++i)
    if (name(static_cast<Codec>(i)) == text) return static_cast<Codec>(i);
  return std::nullopt;
}

std::int32_t compressed_size(Codec codec, PayloadKind kind, std::int32_t uncompressed_bytes) {
  if (codec == Codec::none) return uncompressed_bytes;
  const CodecRow& row = codec_row(codec);
  const SizeCurve& curve = kind == PayloadKind::log ? row.log : kind == PayloadKind::random ? row.random : row.json;
  const std::int64_t records = std::max(1, uncompressed_bytes - kBatchHeaderBytes);
  const auto ratio = static_cast<std::int64_t>(kind);
  const std::int64_t least = ratio >= kLeastRatio ? records * kLeastRatio / ratio : records * curve.remaining / 1000;
  const std::int64_t unsaved = (records - least) * curve.half_bytes / (curve.half_bytes + records);
  return static_cast<std::int32_t>(std::min<std::int64_t>(kBatchHeaderBytes + row.framing_bytes + least + unsaved,
                                                          std::numeric_limits<std::int32_t>::max()));
}

Duration compression_time(Codec codec, PayloadKind kind, std::int32_t uncompressed_bytes) {
  return codec_time(codec_row(codec).compress, kind, uncompressed_bytes) -
         codec_time(codec_row(Codec::none).compress, kind, uncompressed_bytes);
}

Duration decompression_time(Codec codec, PayloadKind kind, std::int32_t uncompressed_bytes) {
  return codec_time(codec_row(codec).decompress, kind, uncompressed_bytes) -
         codec_time(codec_row(Codec::none).decompress, kind, uncompressed_bytes);
}

}  // namespace kafkasim
