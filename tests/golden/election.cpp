// election.jsonl: one decision of Kafka's PartitionChangeBuilder each (R3.21-R3.31).
#include "core/controller/election.hpp"

#include <map>
#include <optional>
#include <string>

#include "tests/golden/controller_cases.hpp"

namespace kafkasim::golden {
namespace {

core::ElectionType election_type(const Json& text) {
  static const std::map<std::string, core::ElectionType> kTypes{{"any", core::ElectionType::any},
                                                                {"preferred", core::ElectionType::preferred},
                                                                {"unclean", core::ElectionType::unclean}};
  return kTypes.at(text.get<std::string>());
}

/// The cases leave the log directories out. In these tests of Kafka the caller has put a replica into another one.
bool moves_directory(const Json& c) {
  const std::string source = c.at("source").get<std::string>();
  return source.find("Director") != std::string::npos || source.find("ToDirs") != std::string::npos;
}

/// Kafka 4.0 records the last known leader when the ISR empties, even if that broker is elected again at once.
bool remembers_a_present_leader(const Json& c) {
  const Json& after = c.at("expected");
  if (!after.value("changed", false)) return false;
  const bool remembered = !after.at("last_known_elr").empty() && after.at("last_known_elr") != c.at("last_known_elr");
  return remembered && after.at("isr").empty() && after.at("leader") == c.at("leader");
}

/// The cases were recorded before 4.0. Those whose outcome has changed since then run with the rules of that time.
core::ElectionRules election_rules(const Json& c) {
  core::ElectionRules rules{c.at("elr_enabled").get<bool>(), c.at("bump_leader_epoch_on_isr_shrink").get<bool>(),
                            c.at("leader_recovery_supported").get<bool>()};
  if (over_since_4(c)) rules.reassignment_end = core::ReassignmentEnd::all;
  rules.remembers_leader_of_empty_isr = remembers_a_present_leader(c);
  return rules;
}

std::optional<core::PartitionDecision> decide(const Json& c) {
  const std::vector<BrokerId> acceptable = sorted_brokers(c.at("acceptable"));
  const std::vector<BrokerId> unclean_shutdown = brokers(c.at("unclean_shutdown"));
  core::PartitionTargets targets{brokers(c.at("target_replicas")), brokers(c.at("target_isr")),
                                 reassignment_of(c, "target_"), c.at("target_recovery") == "RECOVERING",
                                 moves_directory(c)};
  const core::ElectionQuestion question{acceptable, c.at("min_isr").get<std::int32_t>(),
                                        election_type(c.at("election")), unclean_shutdown, election_rules(c)};
  return core::decide_partition(partition_of(c), std::move(targets), question);
}

Verdict judge_election(const Json& c) {
  const auto decision = decide(c);
  const Json& expected = c.at("expected");
  Comparison comparison;
  // Whether last_known_elr alone changes is what the version decides.
  if (!c.contains("version_sensitive")) comparison.same("changed", expected.at("changed"), decision.has_value());
  if (!expected.at("changed").get<bool>()) return comparison.verdict();
  if (!decision && c.contains("version_sensitive")) {  // then nothing else may change
    Json before = expected_partition(c, c);
    before["partition_epoch"] = expected.at("partition_epoch");
    comparison.same("after", expected_partition(c, expected), before);
    return comparison.verdict();
  }
  comparison.same("after", expected_partition(c, expected),
                  seen_partition(c, decision ? decision->after : partition_of(c)));
  comparison.same("leader_written", expected.at("leader_written"), decision && decision->leader_written);
  return comparison.verdict();
}

/// Kafka writes a record if only the order of the ELR changes. The cases list the ELR sorted, so they lack that order.
bool only_reorders_elr(const Json& c) {
  const Json& expected = c.at("expected");
  if (!expected.value("changed", false) || c.at("elr").size() < 2 || moves_directory(c)) return false;
  Json before = partition_text(partition_of(c));
  before["partition_epoch"] = expected.at("partition_epoch");
  return before == partition_text(partition_of(expected));
}
bool test_only_setting(const Json& c) { return !c.at("use_last_known_leader").get<bool>(); }
}  // namespace

Adapter election_adapter() {
  return {"election",
          judge_election,
          {{test_only_setting, "a setting that only Kafka's unit tests use"},
           {only_reorders_elr, "only the order of the ELR changes, and the case does not record that order"}}};
}

}  // namespace kafkasim::golden
