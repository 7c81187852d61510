// controller.jsonl: single requests and broker events against controller state (R2.23, R2.24, R2.48, R3.16-R3.18,
// R3.27).
#include <algorithm>
#include <stdexcept>
#include <string>

#include "core/controller/alter_partition.hpp"
#include "core/controller/partition_changes.hpp"
#include "core/controller/reassignment.hpp"
#include "tests/golden/controller_cases.hpp"
#include "tests/golden/replicas.hpp"

namespace kafkasim::golden {
namespace {

MetadataImage image_of(const Json& c) {
  MetadataImage image;
  for (const Json& one : c.at("brokers")) {
    BrokerRegistration& entry = image.brokers[broker(one.at("id"))];
    entry.epoch = BrokerEpoch{integer(one.at("epoch"))};
    entry.fenced = one.at("fenced").get<bool>();
    entry.in_controlled_shutdown = one.at("controlled_shutdown").get<bool>();
  }
  if (!c.contains("min_isr")) return image;  // no such topic
  TopicConfig config;
  config.min_insync_replicas = c.at("min_isr").get<std::int32_t>();
  config.unclean_leader_election_enable = c.at("unclean_allowed").get<bool>();
  image.topics[kPartition.topic] = config;
  if (!c.at("partition").is_null()) image.partitions[kPartition] = partition_of(c.at("partition"));
  return image;
}

/// A replica is both added and removed. Kafka 4.3 never completes such a reassignment.
bool comes_and_goes(const Json& c) {
  const Json partition = c.value("partition", Json::object());
  if (!partition.is_object()) return false;
  const Json adding = partition.value("adding", Json::array()), removing = partition.value("removing", Json::array());
  const auto has = [](const Json& list, const Json& replica) {
    return std::find(list.begin(), list.end(), replica) != list.end();
  };
  if (std::any_of(adding.begin(), adding.end(), [&](const Json& replica) { return has(removing, replica); }))
    return true;
  // A new target without new replicas keeps the old `adding` list, even if it removes one of them. Before KAFKA-19975
  // such a reassignment could complete at once.
  const Json target = c.at("request").value("target", Json());
  const Json after = c.at("expected").value("after", Json());
  if (!target.is_array() || !after.is_object() || !after.at("adding").empty()) return false;
  const auto present = [&](const Json& replica) { return has(partition.at("replicas"), replica); };
  return std::all_of(target.begin(), target.end(), present) &&
         std::any_of(adding.begin(), adding.end(), [&](const Json& replica) { return !has(target, replica); });
}

/// The cases were recorded before 4.0. Those whose outcome has changed since then run with the rules of that time.
core::ElectionRules controller_rules(const Json& c) {
  core::ElectionRules rules{c.value("elr_enabled", false), c.value("bump_leader_epoch_on_isr_shrink", false), true};
  if (over_since_4(c) || comes_and_goes(c)) rules.reassignment_end = core::ReassignmentEnd::all;
  return rules;
}

/// Up to 4.0 a decision that left the leader alone made the partition forget its last known one, and wrote that much
/// (R3.25). Now such a partition cannot be, and nothing is written.
bool only_forgets_last_known_leader(const Json& c) {
  const Json after = c.at("expected").value("after", Json());
  if (after.is_null() || c.at("partition").is_null()) return false;
  Json old_rule = partition_text(partition_of(c.at("partition")));
  if (old_rule.at("last_known_elr").empty()) return false;
  old_rule["last_known_elr"] = Json::array();
  old_rule["partition_epoch"] = integer(old_rule.at("partition_epoch")) + 1;
  return old_rule == partition_text(partition_of(after));
}

void compare_after(const Json& c, MetadataImage image, const core::Write& write, Comparison& comparison) {
  if (only_forgets_last_known_leader(c)) {
    comparison.same("records", 0, write.size());
    return;
  }
  for (const core::PendingRecord& record : write) image.replay(record.record);
  comparison.same("after", expected_partition(c, c.at("expected").at("after")),
                  seen_partition(c, image.partitions.at(kPartition)));
}

Verdict judge_alter_partition(const Json& c) {
  const Json& asked = c.at("request");
  AlterPartitionRequest::Partition proposal;
  proposal.partition = kPartition;
  proposal.leader_epoch = leader_epoch(asked.at("leader_epoch"));
  proposal.partition_epoch = PartitionEpoch{asked.at("partition_epoch").get<std::int32_t>()};
  proposal.recovering = asked.at("recovery") == "RECOVERING";
  for (const Json& member : asked.at("new_isr"))
    proposal.new_isr.push_back({broker(member.at(0)), BrokerEpoch{integer(member.at(1))}});
  AlterPartitionRequest request;
  request.broker_id = broker(asked.at("broker"));
  request.broker_epoch = BrokerEpoch{integer(asked.at("broker_epoch"))};
  request.partitions.push_back(std::move(proposal));

  const MetadataImage image = image_of(c);
  core::Write write;
  const AlterPartitionResponse response = core::alter_partition(image, request, controller_rules(c), write);
  const ErrorCode error = response.error != ErrorCode::NONE ? response.error : response.partitions.at(0).error;
  Comparison comparison;
  const Json& expected = c.at("expected");
  comparison.same("error", expected.at("error"), error_text(error));
  if (!expected.value("after", Json()).is_null() && !c.at("partition").is_null())
    compare_after(c, image, write, comparison);
  return comparison.verdict();
}

Verdict judge_broker_event(const Json& c) {
  const std::string event = c.at("request").at("event").get<std::string>();
  const BrokerId who = broker(c.at("request").at("broker"));
  const MetadataImage image = image_of(c);
  const core::ElectionRules rules = controller_rules(c);
  core::Write write;
  if (event == "fence") {
    core::add_fencing(image, who, rules, write);
  } else if (event == "unfence") {
    core::add_unfencing(image, who, rules, write);
  } else if (event == "controlled_shutdown") {
    core::add_controlled_shutdown(image, who, rules, write);
  } else if (event == "unclean_shutdown") {
    core::add_previous_incarnation_end(image, who, false, rules, write);
  } else {
    throw std::invalid_argument("event " + event);
  }
  Comparison comparison;
  compare_after(c, image, write, comparison);
  return comparison.verdict();
}

Verdict judge_elect_leaders(const Json& c) {
  const MetadataImage image = image_of(c);
  core::Write write;
  const ErrorCode error =
      core::elect_leader(image, kPartition, c.at("request").at("type") == "unclean", controller_rules(c), write);
  Comparison comparison;
  if (!only_forgets_last_known_leader(c)) comparison.same("error", c.at("expected").at("error"), error_text(error));
  if (!c.at("partition").is_null()) compare_after(c, image, write, comparison);
  return comparison.verdict();
}

Verdict judge_reassignment(const Json& c) {
  const MetadataImage image = image_of(c);
  const Json& target = c.at("request").at("target");
  core::Write write;
  const std::vector<BrokerId> replicas = target.is_null() ? std::vector<BrokerId>{} : brokers(target);
  const ErrorCode error =
      core::reassign_partition(image, kPartition, target.is_null() ? nullptr : &replicas, controller_rules(c), write);
  Comparison comparison;
  comparison.same("error", c.at("expected").at("error"), error_text(error));
  if (!c.at("partition").is_null()) compare_after(c, image, write, comparison);
  return comparison.verdict();
}

Verdict judge_controller(const Json& c) {
  if (c.at("kind") == "reassign") return judge_reassignment(c);
  if (c.at("kind") == "alter_partition") return judge_alter_partition(c);
  return c.at("kind") == "elect_leaders" ? judge_elect_leaders(c) : judge_broker_event(c);
}

bool unregisters(const Json& c) { return c.at("request").value("event", "") == "unregister"; }

}  // namespace

Adapter controller_adapter() {
  return {"controller", judge_controller, {{unregisters, "brokers are not unregistered here"}}};
}

}  // namespace kafkasim::golden
