// The libFuzzer program. KAFKASIM_FUZZ_TARGET names the parser, and tests/fuzz/run provides the first inputs.
//
// A target fails if it crashes, throws anything but OutputError, or ends with an internal error. Targets repair the
// checksums of their inputs, because a mutated input would otherwise never reach the code behind the checksum.
#include <cstdlib>
#include <iostream>
#include <map>
#include <regex>

#include "sim/common/util/files.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/trace_file.hpp"
#include "sim/experiments/sweepplot/sweep_pictures.hpp"
#include "sim/present/files/run_folders.hpp"
#include "sim/present/plot/integrity_warnings.hpp"
#include "sim/present/plot/plots.hpp"
#include "sim/run/kernel/fingerprint.hpp"
#include "sim/scenario/reader/reader.hpp"
#include "sim/serve/security/client_connection.hpp"
#include "tests/fuzz/attempt.hpp"
#include "tests/support/run_cli.hpp"
#include "tests/support/scratch.hpp"
#include "tests/support/scripted_client.hpp"

namespace kafkasim::sim::fuzz {
namespace {

namespace fs = std::filesystem;
using testing::Scratch;

const fs::path kReleased = fs::path{KAFKASIM_SOURCE_DIR} / "tests" / "released";

testing::CliResult command(const std::vector<std::string>& arguments) {
  testing::CliResult result = testing::run_cli(arguments);
  if (result.code == exit_code::broken) throw std::logic_error{result.err};
  return result;
}

struct Section {
  std::string kind, name, text;
};

// Splits an input at lines such as "--- file NAME". It skips the names that could leave the scratch directory.
std::vector<Section> sections_of(std::string_view input) {
  static const std::regex kHeading{R"(--- (file|beside) (([\w-]{1,30}/){0,3}\.?\w[\w.-]{0,40})\n)"};
  std::vector<Section> sections;
  while (!input.empty()) {
    const std::string line{input.substr(0, std::min(input.find('\n'), input.size() - 1) + 1)};
    input.remove_prefix(line.size());
    if (std::smatch match; line.starts_with("--- ") && std::regex_match(line, match, kHeading))
      sections.push_back({match[1], match[2], ""});
    else if (!sections.empty())
      sections.back().text += line;
  }
  return sections;
}

// Writes the sections, and appends the paths of those of the kind `file` to the command.
std::vector<std::string> with_files(std::vector<std::string> words, const std::vector<Section>& sections,
                                    const Scratch& scratch) {
  for (const Section& section : sections) {
    std::error_code ignored;
    fs::create_directories((scratch / section.name).parent_path(), ignored);
    const std::string path = scratch.write(section.text, section.name);
    if (section.kind == "file") words.push_back(path);
  }
  return words;
}

void repair_checksum(std::string& bytes, std::size_t position, std::size_t length) {
  wire::set_integer(bytes, position, wire::crc32c(std::string_view{bytes}.substr(position + 4, length)), 4);
}

std::size_t length_at(std::string_view bytes, std::size_t position) {
  return static_cast<std::uint32_t>(wire::ByteReader{bytes.substr(position)}.integer(4));
}

// Repairs everything that looks like a record batch: it has the magic byte 2, and its length fits.
std::string with_valid_batches(std::string bytes) {
  constexpr std::size_t kHeader = 61, kLength = 8, kMagic = 16, kChecksum = 17;
  for (std::size_t start = 0; start + kHeader <= bytes.size(); ++start)
    if (const std::size_t size = length_at(bytes, start + kLength) + kLength + 4;
        bytes[start + kMagic] == 2 && size >= kHeader && start + size <= bytes.size())
      repair_checksum(bytes, start + kChecksum, size - kChecksum - 4);
  return bytes;
}

void draw_sweep(const fs::path& directory) {
  for (const SweepChart& chart : pictures_of(read_estimates(directory)).charts) sweep_plot(chart);
}

// --- The targets ---

void scenario(std::string_view input) { read_and_run(input, 1000); }

// A scenario that the import prints must be valid.
void import(std::string_view input) {
  const Scratch scratch;
  const testing::CliResult result = command(with_files({"import"}, sections_of(input), scratch));
  if (result.code == exit_code::holds && read(result.out) == Answer::refused)
    throw std::logic_error{"the import wrote an invalid scenario:\n" + result.out};
}

// The input has requests, each after one byte for its broker and delay, and two bytes for its length.
void requests(std::string_view input) {
  static const auto kScenario = std::make_shared<const Scenario>(
      load_scenario("requests.yaml",
                    "name: requests\noutside: { shop: { groups: [mail] } }\ntopics: { orders: {} }\ncluster:\n"
                    "  config: { offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 1,\n"
                    "    group.initial.rebalance.delay.ms: 0 }\n")
          .scenarios.front());
  testing::ScriptedClient client{kScenario};
  std::array<std::int32_t, 3> connections{};
  for (int count = 0; input.size() >= 3 && count < 24; ++count) {
    const auto byte = [input](std::size_t i) { return static_cast<unsigned char>(input[i]); };
    const std::string_view frame = input.substr(3, byte(1) * 256U + byte(2));
    std::int32_t& connection = connections[byte(0) % 3];
    if (!client.open.contains(connection)) connection = client.connect(byte(0) % 3);
    client.wait(1ms * (2 + byte(0) / 3));
    client.hand_in(
        {.kind = wire::Input::Kind::frame, .connection = connection, .bytes = with_valid_batches(std::string{frame})});
    input.remove_prefix(3 + frame.size());
  }
  client.wait(50ms);
}

// The first byte selects SASL, TLS and the size of the pieces in which the others arrive. Without the password, no
// request but ApiVersions may pass SASL, and nothing passes TLS, whose handshake has random values.
void connection(std::string_view input) {
  static const wire::KeyPair kOwn = wire::issue_certificate("fuzz", {}, nullptr);
  static const auto kTls = wire::make_tls_server(kOwn, kOwn.chain);
  static const wire::Users kUsers = [] {
    wire::Users users;
    users.add("alice", "pencil");
    return users;
  }();
  if (input.empty()) return;
  const auto mode = static_cast<unsigned char>(input.front());
  const bool has_sasl = (mode & 1U) != 0, has_tls = (mode & 2U) != 0;
  const bool has_access = !has_tls && (!has_sasl || input.contains("pencil"));
  wire::ClientConnection client{{.tls = has_tls ? kTls.get() : nullptr, .users = has_sasl ? &kUsers : nullptr}, kStart};
  const std::size_t piece = mode < 4 ? input.size() : mode / 4U;
  for (std::size_t at = 1; at < input.size() && client.wants_bytes(); at += piece) {
    client.received() += input.substr(at, piece);
    while (const std::optional<wire::Input> next = client.next(kStart, true)) {
      const bool is_served =
          next->kind == wire::Input::Kind::frame && !next->bytes.starts_with(std::string_view{"\0\x12", 2});
      if (!has_access && (is_served || next->kind == wire::Input::Kind::authenticated))
        throw std::logic_error{"a client has access without its password"};
    }
    client.take_output();
  }
}

void journal(std::string_view input) {
  std::string bytes = with_valid_batches(std::string{input});
  for (std::size_t at = bytes.find('\n') + 1; at + 8 <= bytes.size() && length_at(bytes, at) <= bytes.size() - at - 8;
       at += 8 + length_at(bytes, at))
    repair_checksum(bytes, at + 4, length_at(bytes, at));
  const Scratch scratch;
  fs::copy(kReleased / "journal-1", scratch.path(), fs::copy_options::recursive);
  scratch.write(bytes, "journal");
  command({"run", scratch.path(), "--jobs", "1", "--max-events", "5000"});
}

void shards(std::string_view input) {
  std::vector<Section> sections = sections_of(input);
  for (Section& section : sections) {
    Fingerprint hash;
    std::istringstream lines{section.text};
    for (std::string line; std::getline(lines, line);) hash.absorb(line + "\n");
    section.text += R"({"end":true,"hash":")" + hash.hex() + "\"}\n";
  }
  const Scratch scratch;
  if (command(with_files({"merge", "--out", scratch / "merged"}, sections, scratch)).code != exit_code::usage)
    draw_sweep(scratch / "merged");
}

// The input replaces one file of the result directory `run` or of a sweep directory.
void results(std::string_view input) {
  static const Scratch kOriginal, kCopy;
  if (fs::is_empty(kOriginal.path())) {
    command({"run", kReleased / "result.yaml", "--trace", "--out", kOriginal / "run"});
    fs::copy(kReleased / "sweep-1", kOriginal.path(), fs::copy_options::recursive);
    fs::copy(kOriginal.path(), kCopy.path(), fs::copy_options::recursive);
  }
  const std::vector<Section> sections = sections_of(input);
  if (sections.empty() || !fs::is_regular_file(kOriginal / sections.front().name)) return;
  const std::string& name = sections.front().name;
  const fs::path directory = kCopy / name.substr(0, name.find('/'));
  if (name.ends_with(".zst")) {
    TraceWriter trace{kCopy / name};
    std::istringstream lines{sections.front().text};
    for (std::string line; std::getline(lines, line);) trace.line(line);
    trace.close();
  } else {
    write_file(kCopy / name, sections.front().text);
  }
  try {
    if (!name.starts_with("run/")) {
      draw_sweep(directory);
    } else if (name.ends_with(".zst")) {
      command({"compare", directory, kOriginal / "run"});
    } else if (name.ends_with("page.json")) {
      command({"report", directory});
    } else if (name.ends_with("run.json")) {
      command({"run", directory, "--jobs", "1", "--max-events", "100"});
    } else {
      for (const std::string& run : run_folders(directory)) {
        integrity_warnings(directory / run);
        plots_of({read_run(directory, run)});
      }
    }
  } catch (const OutputError&) {  // NOLINT(bugprone-empty-catch): this is the correct answer to a damaged file
  }
  fs::remove(directory / "report.html");
  fs::copy_file(kOriginal / name, kCopy / name, fs::copy_options::overwrite_existing);
}

}  // namespace
}  // namespace kafkasim::sim::fuzz

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {  // NOLINT(*-identifier-naming)
  using namespace kafkasim::sim::fuzz;
  static const std::map<std::string, void (*)(std::string_view)> kTargets{
      {"scenario", scenario},     {"import", import}, {"requests", requests}, {"journal", journal},
      {"connection", connection}, {"shards", shards}, {"results", results}};
  static const char* const kName = std::getenv("KAFKASIM_FUZZ_TARGET");
  try {
    kTargets.at(kName != nullptr ? kName : "scenario")({reinterpret_cast<const char*>(data), size});
  } catch (const kafkasim::sim::OutputError&) {  // NOLINT(bugprone-empty-catch): the correct answer to bad input
  }
  return 0;
}
