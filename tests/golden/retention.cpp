// retention.jsonl: which old segments one run of the retention task deletes (R1.14-R1.18).
#include "core/log/log.hpp"
#include "tests/golden/compare.hpp"
#include "tests/golden/replicas.hpp"

namespace kafkasim::golden {
namespace {

Instant retention_instant(std::int64_t ms) { return kStart + Duration{ms * 1'000'000}; }

bool empty(const Json& segment) { return segment.at("base") == segment.at("next"); }

/// Builds a log with one batch per segment.
core::Log log_of(const Json& segments) {
  core::Log log{TopicConfig{}, offset(segments.front().at("base"))};
  for (const Json& segment : segments) {
    if (empty(segment)) continue;
    Batch whole = batch(LeaderEpoch{0}, log.log_end(),
                        static_cast<std::int32_t>(integer(segment.at("next")) - integer(segment.at("base"))));
    whole.size_bytes = segment.at("bytes").get<std::int32_t>();
    whole.max_timestamp = retention_instant(integer(segment.at("largest_timestamp")));
    log.append_as_follower(whole);
    if (&segment != &segments.back()) log.roll();
  }
  return log;
}

TopicConfig retention_config(const Json& settings) {
  TopicConfig config;
  config.deletes = settings.at("cleanup.policy").get<std::string>().contains("delete");
  config.retention_bytes = integer(settings.at("retention.bytes"));
  const std::int64_t ms = integer(settings.at("retention.ms"));
  config.retention = ms < 0 ? kNever.time_since_epoch() : Duration{ms * 1'000'000};
  return config;
}

Verdict judge_retention(const Json& golden_case) {
  core::Log log = log_of(golden_case.at("segments"));
  log.increment_log_start(offset(golden_case.at("log_start")));
  log.configure(retention_config(golden_case.at("config")));
  log.delete_old_segments(retention_instant(integer(golden_case.at("now"))), offset(golden_case.at("hw")));

  const Json& expected = golden_case.at("expected");
  Comparison comparison;
  Json bases = Json::array();
  for (const core::Segment& segment : log.segments()) bases.push_back(segment.base.value());
  comparison.same("segments", expected.at("segments"), bases);
  comparison.same("log start", expected.at("log_start"), log.log_start().value());
  return comparison.verdict();
}

bool moves_log_start(const Json& golden_case) { return golden_case.at("kind") == "move_log_start"; }

}  // namespace

Adapter retention_adapter() {
  return {"retention", judge_retention, {{moves_log_start, "nobody deletes records above the high watermark here"}}};
}

}  // namespace kafkasim::golden
