// The size model of the codecs, compared with batches that Kafka wrote.
#include <cmath>
#include <fstream>
#include <sstream>
#include <string>

#include "core/protocol/codecs/compression.hpp"
#include "tests/support/catch.hpp"

namespace compression_test {

using namespace kafkasim;

TEST_CASE("P-22: compressed batches are within 20 % of the recorded sizes") {
  std::ifstream file{KAFKASIM_SOURCE_DIR "/tests/core/protocol/compressed_sizes.txt"};
  int compared = 0;
  for (std::string line; std::getline(file, line);) {
    if (line.starts_with('#')) continue;
    std::string payload, codec;
    double records = 0, value_bytes = 0, uncompressed = 0, recorded = 0;
    std::istringstream{line} >> payload >> codec >> records >> value_bytes >> uncompressed >> recorded;
    const PayloadKind kind = payload == "json"  ? PayloadKind::json
                             : payload == "log" ? PayloadKind::log
                                                : PayloadKind::random;
    const std::int32_t size =
        compressed_size(codec_named(codec).value(), kind, static_cast<std::int32_t>(std::lround(uncompressed)));
    INFO(line);
    CHECK(std::abs(size - recorded) <= 0.2 * recorded);
    ++compared;
  }
  CHECK(compared == 120);
}

}  // namespace compression_test
