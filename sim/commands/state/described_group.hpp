// A group at one instant, as `kafka-consumer-groups --describe` shows it, and what Burrow says of it.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/base/time.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

struct DescribedPartition {
  std::string topic;
  std::int32_t partition = 0;
  std::optional<std::int64_t> committed, log_end;  // none: no commit; no leader that could be asked
  std::string member, host, client;                // "" = nobody owns it
  std::string burrow;
  /// None when one of the two is.
  std::optional<std::int64_t> lag() const;
};

struct DescribedMember {
  std::string id, instance, host, client;  // instance "" = a dynamic member
  std::vector<std::string> partitions;
};

struct DescribedGroup {
  Instant at{};
  std::string name;
  std::string remark;       // what the tool says beside its tables; "" = nothing
  std::string state;        // "" = its coordinator cannot be asked, or knows of no such group
  std::string assignor;     // "" = none chosen
  std::string coordinator;  // "broker 2"
  std::string burrow;       // "" = it has committed nothing
  std::vector<DescribedPartition> partitions;
  std::vector<DescribedMember> members;
};

/// Runs the scenario until then. Nothing when it is over before.
std::optional<DescribedGroup> group_at(std::shared_ptr<const Scenario> scenario, Instant at, const std::string& group);

/// The tool's tables of offsets, members and state, in its columns.
std::string described_text(const DescribedGroup& group);
std::string described_json(const DescribedGroup& group);

}  // namespace kafkasim::sim
