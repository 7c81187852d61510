// The bytes of messages, record batches and journals.
#include <algorithm>

#include <fcntl.h>
#include <zlib.h>

#include "sim/common/util/files.hpp"
#include "sim/serve/wire/apis.hpp"
#include "sim/serve/wire/decompress.hpp"
#include "sim/serve/wire/journal.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/scratch.hpp"
#include "tests/support/scripted_client.hpp"

namespace kafkasim::sim::wire::wire_test {
namespace {

using namespace std::string_literals;

ErrorCode error_of_batch(const std::string& bytes) {
  try {
    read_batch(bytes, 1 << 20);
    return ErrorCode::NONE;
  } catch (const BadBatch& bad) {
    return bad.error;
  }
}

std::string gzip(const std::string& text) {
  z_stream stream{};
  deflateInit2(&stream, Z_BEST_SPEED, Z_DEFLATED, 15 + 16, 8, Z_DEFAULT_STRATEGY);
  std::string out(text.size() + 100, '\0');
  stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(text.data()));
  stream.avail_in = static_cast<uInt>(text.size());
  stream.next_out = reinterpret_cast<Bytef*>(out.data());
  stream.avail_out = static_cast<uInt>(out.size());
  deflate(&stream, Z_FINISH);
  out.resize(stream.total_out);
  deflateEnd(&stream);
  return out;
}

}  // namespace

TEST_CASE("a message has the bytes that the protocol guide gives", "[serve]") {
  const Layout layout = parse_layout("id:i16 name:str@1? items:i32* hint:{epoch:i8}@2#5");
  Data data{layout};
  data.set("id", -2).push("items", 7).edit("hint").set("epoch", 9);
  const auto bytes = [&](Version version) {
    std::string out;
    data.write(out, version);
    return out;
  };
  CHECK(bytes({0, false}) ==
        "\xff\xfe"
        "\0\0\0\1"
        "\0\0\0\7"s);
  CHECK(bytes({1, false}) ==
        "\xff\xfe"
        "\xff\xff"
        "\0\0\0\1"
        "\0\0\0\7"s);
  CHECK(bytes({2, true}) ==
        "\xff\xfe"
        "\0"
        "\2"
        "\0\0\0\7"
        "\1\5\2\x09\0"s);
  CHECK(crc32c("123456789") == 0xe3069283);
}

TEST_CASE("a length is checked before anything is allocated", "[serve]") {
  const Layout layout = parse_layout("items:[name:str]");
  for (const std::string& bytes : {"\x7f\xff\xff\xff"s, "\0\0\0\1\x7f\xff"s, "\xff\xff\xff\xff"s, "\0\0"s}) {
    ByteReader reader{bytes};
    CHECK_THROWS_AS(Data::read(layout, reader, {}), BadInput);
  }
  const std::string many = "\0\x10\0\0"s + std::string(2 << 20, '\0');
  ByteReader reader{many};
  CHECK_THROWS_AS(Data::read(layout, reader, {}), BadInput);
}

TEST_CASE("each damaged byte of a batch is noticed, except those that the leader sets", "[serve]") {
  const std::string batch = testing::batch_of({"a", "bc"});
  REQUIRE(read_batch(batch, 100).records.at(1).key == "bc");
  for (std::size_t at = 0; at < batch.size(); ++at) {
    std::string damaged = batch;
    damaged[at] ^= 1;
    const bool set_by_leader = at < 8 || (at >= 12 && at < 16);
    CHECK((error_of_batch(damaged) == ErrorCode::NONE) == set_by_leader);
    CHECK(error_of_batch(batch.substr(0, at)) != ErrorCode::NONE);
  }
  CHECK(error_of_batch(batch + batch) == ErrorCode::INVALID_RECORD);
  CHECK(error_of_batch(testing::batch_of({})) == ErrorCode::INVALID_RECORD);
  CHECK(error_of_batch(testing::batch_of({"a"}, {.control = true})) == ErrorCode::INVALID_RECORD);
}

TEST_CASE("decompression stops at its limit, and rejects what is cut off", "[serve]") {
  const std::string text(1 << 20, 'x'), packed = gzip(text);
  CHECK(decompress(Codec::gzip, packed, text.size()) == text);
  CHECK_THROWS_AS(decompress(Codec::gzip, packed, text.size() - 1), BadInput);
  CHECK_THROWS_AS(decompress(Codec::gzip, packed.substr(0, packed.size() - 1), text.size()), BadInput);
  for (const Codec codec : {Codec::gzip, Codec::snappy, Codec::lz4, Codec::zstd})
    for (const std::string& bytes : {""s, "\xff\xff\xff\xff\x0f no such data"s})
      CHECK_THROWS_AS(decompress(codec, bytes, text.size()), BadInput);
}

TEST_CASE("a journal that is cut off loses only its last entry", "[serve]") {
  const testing::Scratch scratch;
  const std::filesystem::path path = scratch.path() + "/journal";
  Journal written;
  written.ports = {9092, 9093};
  written.host = "kafka.test";
  write_file(path, written.header());
  written.write_to(::open(path.c_str(), O_RDWR));
  std::vector<std::size_t> ends{file_size(path)};
  for (int i = 1; i <= 3; ++i) {
    CHECK(written.append(Input{Input::Kind::frame, kStart + i * 1s, i, 0, std::string(i, 'x')}).empty());
    ends.push_back(file_size(path));
  }
  written.append(JournalSummary{"ab", "status 3", 1ms});
  CHECK(Journal{path}.summary->command == "status 3");
  for (std::size_t size = ends.back(); size >= ends.front(); --size) {
    resize_file(path, size);
    const Journal read{path};
    const auto complete = std::ranges::upper_bound(ends, size) - ends.begin() - 1;
    std::int64_t position = 0;
    for (int i = 1; i <= complete; ++i) CHECK(read.bytes(read.read(position)->position, i) == std::string(i, 'x'));
    const std::optional<Input> last = read.read(position);
    CHECK((last->kind == Input::Kind::end && last->at == kStart + complete * 1s && !read.read(position)));
    CHECK((read.ports == written.ports && read.host == written.host && !read.summary));
  }
  resize_file(path, ends.front() - 1);
  CHECK_THROWS_AS(Journal{path}, BadInput);
}

TEST_CASE("a journal keeps its inputs when its file cannot be written", "[serve]") {
  Journal journal;
  journal.write_to(::open("/dev/null", O_RDONLY));
  CHECK(!journal.append(Input{.kind = Input::Kind::frame, .bytes = "abc"}).empty());
  std::int64_t position = 0;
  CHECK(journal.read(position)->bytes == "abc");
}

}  // namespace kafkasim::sim::wire::wire_test
