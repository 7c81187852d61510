#include "sim/advice/why/named_record.hpp"

#include "sim/advice/why/record_events.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/record/recorder/trail/trail_recorder.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/run/simulation/simulation.hpp"
#include "sim/run/world/host.hpp"
#include "sim/scenario/literals/number_parser.hpp"

namespace kafkasim::sim {

std::optional<RecordName> record_named(const ScenarioPtr& scenario, const std::string& text) {
  if (std::optional<RecordName> record = parse_record_name(text)) return record;
  const std::size_t at = text.rfind('@');
  if (at == std::string::npos) throw OutputError{say("why.bad-record", {{"text", text}})};
  const auto offset = read_integer(std::string_view{text}.substr(at + 1));
  if (!offset) throw OutputError{say("why.bad-record", {{"text", text}})};
  OffsetSearch search{text.substr(0, at), *offset};
  Simulation simulation{scenario};
  simulation.observe(&search);
  simulation.run();
  return search.found();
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
