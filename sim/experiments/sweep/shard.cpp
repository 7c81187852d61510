#include "sim/experiments/sweep/shard.hpp"

#include <algorithm>
#include <cerrno>
#include <charconv>
#include <cstring>
#include <fstream>

#include <fmt/format.h>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/input_files.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/utf8.hpp"
#include "sim/common/util/version.hpp"
#include "sim/run/kernel/fingerprint.hpp"
#include "sim/scenario/literals/number_parser.hpp"

namespace kafkasim::sim {
namespace {

constexpr const char* kShardFormat = "kafkasim-shard";

// A JSON string must be UTF-8, so any other content is written as hexadecimal digits.
void write_input(JsonWriter& json, const SweepInput& input) {
  json.begin_object();
  json.key("name").string(input.name);
  if (find_invalid_utf8(input.text) == std::string::npos) {
    json.key("text").string(input.text);
  } else {
    std::string digits;
    for (const unsigned char byte : input.text)
      digits += {"0123456789abcdef"[byte / 16], "0123456789abcdef"[byte % 16]};
    json.key("hex").string(digits);
  }
  json.end_object();
}

SweepInput read_input(const JsonValue& json, const std::string& file) {
  SweepInput input{json["name"].string(), json["text"].string()};
  const std::string digits = json["hex"].string();
  for (std::size_t i = 0; i + 1 < digits.size(); i += 2) {
    unsigned byte = 0;
    std::from_chars(&digits[i], &digits[i] + 2, byte, 16);
    input.text += static_cast<char>(byte);
  }
  const std::string path = input.name + "/";
  if (!input.name.starts_with("scenario/") || path.contains("/../") || input.name.ends_with('/') ||
      std::ranges::any_of(path, [](unsigned char next) { return next < 0x20 || next == 0x7F; }))
    throw OutputError{file + ": is damaged: it names a file outside of the folder 'scenario'"};
  return input;
}

std::string definition_line(const SweepDefinition& sweep) {
  JsonWriter json{JsonWriter::Style::one_line};
  json.begin_object();
  write_definition(json, sweep);
  json.end_object();
  return json.text();
}

}  // namespace

bool ShardId::contains(const SweepDefinition& sweep, std::size_t task) const {
  Fingerprint hash;
  hash.absorb(sweep.cell_text(sweep.cell_of(task)));
  hash.absorb(sweep.seed_of(task));
  return hash.first_half() % count == index;
}

ShardId read_shard_id(const std::string& text) {
  const std::size_t slash = text.find('/');
  const auto index = read_integer(text.substr(0, slash));
  const auto count = read_integer(slash == std::string::npos ? "" : text.substr(slash + 1));
  if (!index || !count || *index < 0 || *index >= *count || *count > std::int64_t{kMaxShards})
    throw OutputError{"--shard " + text + ": write I/N with I from 0 to N-1, such as 0/8; N is at most 100,000"};
  return {static_cast<std::uint64_t>(*index), static_cast<std::uint64_t>(*count)};
}

void write_shard(std::ostream& out, const ShardId& shard, const std::vector<SweepInput>& inputs,
                 const RunStore& store) {
  JsonWriter header{JsonWriter::Style::one_line};
  header.begin_object();
  header.key("format").string(kShardFormat);
  header.key("format_version").integer(kSweepFormatVersion);
  header.key("shard").raw(std::to_string(shard.index));
  header.key("shards").raw(std::to_string(shard.count));
  header.key("commit").string(program_commit());
  header.key("sweep").raw(definition_line(store.sweep()));
  header.key("inputs").begin_array();
  for (const SweepInput& input : inputs) write_input(header, input);
  header.end_array();
  header.end_object();
  Fingerprint hash;
  const auto write_line = [&](const std::string& line) {
    hash.absorb(line);
    out << line;
  };
  write_line(header.text() + "\n");
  store.for_each([&](const RunRecord& record) { write_line(record_line(record, store.sweep())); });
  out << R"({"end":true,"runs":)" << store.size() << R"(,"hash":")" << hash.hex() << "\"}\n";
}

MergedShards::MergedShards(const std::vector<std::string>& files) {
  std::string problems;
  for (const std::string& file : files) {
    try {
      read_shard(file);
    } catch (const OutputError& error) {
      problems += "\n  " + printable_line(error.what());
    }
  }
  problems += missing_shards();
  if (problems.empty() && !sweep_.boundary && store_->size() != sweep_.runs())
    problems = "\n  the shards lack some runs of the sweep";
  if (!problems.empty()) throw OutputError{"cannot merge the shards:" + problems};
}

ShardId MergedShards::read_header(const JsonValue& header, const std::string& file) {
  require_known_format(header, file);
  const ShardId shard{header["shard"].unsigned_integer().value_or(kMaxShards),
                      header["shards"].unsigned_integer().value_or(0)};
  if (shard.index >= shard.count || shard.count > kMaxShards) throw OutputError{file + ": has a damaged header"};
  SweepDefinition sweep = read_definition(header["sweep"], file);
  std::vector<SweepInput> inputs;
  for (const JsonValue& input : stored_shard_inputs(header).elements()) inputs.push_back(read_input(input, file));
  if (!store_) {
    first_file_ = file;
    commit_ = header["commit"].string();
    sweep_ = std::move(sweep);
    inputs_ = std::move(inputs);
    complete_.resize(shard.count);
    store_.emplace(sweep_);
    return shard;
  }
  std::string difference = origin_difference(sweep, sweep_);
  if (difference.empty() && header["commit"].string() != commit_)
    difference = "another build of kafkasim (commit " + header["commit"].string() + " instead of " + commit_ + ")";
  sweep.file = sweep_.file;  // the machines may have different names for the file
  if (difference.empty() && definition_line(sweep) != definition_line(sweep_))
    difference = "other axes, other seeds, another baseline or another boundary";
  if (difference.empty() && shard.count != complete_.size())
    difference = fmt::format("{} shards instead of {}", shard.count, complete_.size());
  if (!difference.empty())
    throw OutputError{file + ": is not from the same sweep as " + first_file_ + ": it was made with " + difference};
  return shard;
}

void MergedShards::read_shard(const std::string& file) {
  note_input(file);
  std::ifstream in{file, std::ios::binary};
  std::string line;
  std::getline(in, line);
  if (!in.is_open() || in.bad()) throw OutputError{file + ": cannot read it: " + std::strerror(errno)};
  if (line.empty() && in.eof()) throw OutputError{file + ": is empty; run its shard again"};
  const JsonValue header = JsonValue::parse(line);
  if (header["format"].string() != kShardFormat)
    throw OutputError{file + (line.contains(kShardFormat) ? ": has an incomplete header; run its shard again"
                                                          : ": is not the output of `kafkasim sweep --shard`")};
  const ShardId shard = read_header(header, file);
  const std::string advice = "; run shard " + shard.text() + " again";
  Fingerprint hash;
  for (std::size_t number = 2;; ++number) {
    hash.absorb(line + "\n");
    if (!std::getline(in, line) || in.eof()) throw OutputError{file + ": is incomplete" + advice};
    const JsonValue json = JsonValue::parse(line);
    if (json["end"]) {
      if (json["hash"].string() != hash.hex()) throw OutputError{file + ": was changed after it was written" + advice};
      break;
    }
    const std::optional<RunRecord> record = read_run_record(json, sweep_);
    if (!record) throw OutputError{fmt::format("{}: line {} is damaged{}", file, number, advice)};
    if (!store_->add(*record))
      throw OutputError{
          fmt::format("{}: line {} repeats a run of an earlier file with another fingerprint; use the same build of "
                      "kafkasim for all shards",
                      file, number)};
  }
  if (std::getline(in, line))
    throw OutputError{file + ": has text after its closing line; give each shard its own file"};
  complete_[shard.index] = true;
}

std::string MergedShards::missing_shards() const {
  std::vector<std::string> names;
  for (std::size_t first = 0; first < complete_.size(); ++first) {
    if (complete_[first]) continue;
    std::size_t last = first;
    while (last + 1 < complete_.size() && !complete_[last + 1]) ++last;
    names.push_back(ShardId{first, complete_.size()}.text());
    if (last - first < 2) continue;
    names.back() += " to " + ShardId{last, complete_.size()}.text();
    first = last;
  }
  return names.empty() ? "" : "\n  missing shards: " + joined(names);
}

}  // namespace kafkasim::sim
