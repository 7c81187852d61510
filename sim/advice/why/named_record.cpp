#include "sim/advice/why/named_record.hpp"

#include <charconv>
#include <cstdint>
#include <string_view>

#include "sim/common/util/output_error.hpp"
#include "sim/record/recorder/trail/trail_recorder.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/run/simulation/simulation.hpp"
#include "sim/run/world/host.hpp"
#include "sim/scenario/literals/number_parser.hpp"

namespace kafkasim::sim {
namespace {

// Parses "checkout#4711". Returns nothing if the text has another form.
std::optional<RecordName> parse_record_name(std::string_view text) {
  const std::size_t hash = text.rfind('#');
  if (hash == std::string_view::npos || hash == 0) return std::nullopt;
  std::int64_t index = 0;
  const std::string_view digits = text.substr(hash + 1);
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), index);
  const bool is_number = error == std::errc{} && end == digits.data() + digits.size();
  if (!is_number || index < 0) return std::nullopt;
  return RecordName{.producer = std::string{text.substr(0, hash)}, .index = index};
}

// Runs the scenario to find the record that is stored at this offset of the partition.
std::optional<RecordName> record_stored_at(const ScenarioPtr& scenario, const std::string& partition,
                                           std::int64_t offset) {
  OffsetSearch search{partition, offset};
  Simulation simulation{scenario};
  simulation.observe(&search);
  simulation.run();
  return search.found();
}

}  // namespace

std::optional<RecordName> record_named(const ScenarioPtr& scenario, const std::string& text) {
  if (std::optional<RecordName> record = parse_record_name(text)) return record;
  const std::size_t at_sign = text.rfind('@');
  if (at_sign == std::string::npos) throw OutputError{say("why.bad-record", {{"text", text}})};
  const auto offset = read_integer(std::string_view{text}.substr(at_sign + 1));
  if (!offset) throw OutputError{say("why.bad-record", {{"text", text}})};
  return record_stored_at(scenario, text.substr(0, at_sign), *offset);
}

bool was_lost(const ScenarioPtr& scenario, const RecordName& record) {
  Simulation simulation{scenario};
  simulation.run();
  const Verdict verdict = judge(simulation.view());
  const Host* host = simulation.view().find(record.producer);
  if (host == nullptr || !verdict.producers.contains(host->index)) return false;
  return verdict.producers.at(host->index).lost_records.contains(record.index);
}

}  // namespace kafkasim::sim
