// Why something went wrong: one of the causes that are known by name, found in what the run did.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "sim/record/chronicle.hpp"
#include "sim/report/story_causes.hpp"
#include "sim/why/complaint.hpp"
#include "sim/why/silences.hpp"

namespace kafkasim::sim {

class Examined;

struct Cause {
  std::string_view id{};                            // of cause_text.cpp; "" = none that is known
  std::map<std::string_view, std::string> words{};  // what its sentences speak of
  Instant from = kNever, to = kNever;               // when the harm was done
  std::int64_t share = 0, of_all = 0;               // instances that it explains
  explicit operator bool() const { return !id.empty(); }
};

Cause find_cause(const Examined& run, const Complaint& complaint);

/// Which outage or pause lasted at that instant, as complaints number them; 0: none.
std::size_t number_at(const Examined& run, const Complaint& complaint, Instant at);

/// The run shows it; no other run has to prove it.
bool was_seen(const Cause& cause);
/// What happened, and the rule behind it; a person can repeat them.
std::array<std::string, 2> sentences(const Cause& cause);

// --- parts (one file each) ------------------------------------------------------------------------------------------

/// cause_records.cpp: records that are gone, stored twice or out of order.
Cause cause_of_records(const Examined& run, const Complaint& complaint);
/// cause_readers.cpp: what a group was not handed, was handed twice or late.
Cause cause_of_reading(const Examined& run, const Complaint& complaint);
/// A rebalance kept partitions waiting.
Cause cause_of_rebalance(const Examined& run, const Complaint& complaint, const RebalanceTurn& turn);
/// cause_waits.cpp: records lay there, and nobody in the group was handed them.
Cause cause_of_waiting(const Examined& run, const Complaint& complaint);
/// The same of one such time.
Cause cause_of_wait(const Examined& run, const Complaint& complaint, const Silence& wait);
/// What a process did then; one that has not started yet was down.
ProcessTurn::State state_at(const Examined& run, HostIndex who, Instant at);
/// Why the group's coordinator did not hear of a member then; none: it could.
Reason lost_touch(const Examined& run, const std::string& group, HostIndex member, Instant at);
/// What has made its link or its machine worse: "has had a worse link since 10 s"; none: nothing did.
Reason burden_on(const Examined& run, HostIndex who);
/// cause_outages.cpp: nothing was acknowledged for a time.
Cause cause_of_outage(const Examined& run, const Complaint& complaint);
/// Why a client had no answer from a partition's leader.
Cause cause_of_silence(const Examined& run, const Complaint& complaint, const Silence& one);
std::size_t outage_at(const Examined& run, const Complaint& complaint, Instant at);
/// cause_pipelines.cpp: a pipeline did some of its input twice, or never.
Cause cause_of_effects(const Examined& run, const Complaint& complaint);
/// The work of this group's pipelines takes longer than a transaction may; none: it does not.
Cause cause_of_long_work(const Examined& run, const std::string& group);
/// cause_queues.cpp: what befell messages of a queue beside the cluster, or direct calls.
Cause cause_of_messages(const Examined& run, const Complaint& complaint);
/// cause_slowness.cpp: where the time of acknowledged records goes, and who cannot keep up.
Cause cause_of_latency(const Examined& run, const Complaint& complaint);
Cause cause_of_lag(const Examined& run, const Complaint& complaint);
/// Only whether more comes than the group's members can do.
Cause cause_of_load(const Examined& run, const Complaint& complaint);

}  // namespace kafkasim::sim
