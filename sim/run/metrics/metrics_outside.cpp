// The metrics of real applications and their groups.
#include "sim/run/metrics/metrics_outside.hpp"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/group/coordinator.hpp"
#include "sim/run/check/outside.hpp"
#include "sim/run/history/outside_history.hpp"
#include "sim/run/progress/progress.hpp"
#include "sim/scenario/model/outside_spec.hpp"

namespace kafkasim::sim {
namespace {

const OutsideGroup& outside_group_of(const Asked& asked) {
  return asked.view.outside()->groups.at(asked.view.group(asked.subject.group));
}

Value integer_if_known(std::optional<std::int64_t> value) { return value ? Value::integer(*value) : Value::none(); }

template <std::int64_t OutsideReading::*count, bool OutsideGroup::*unknown>
Value outside_counter(const Asked& asked) {
  const OutsideGroup& group = outside_group_of(asked);
  std::int64_t total = 0;
  for (const auto& [tp, reading] : group.partitions) total += reading.*count;
  return group.*unknown ? Value::none() : Value::integer(total);
}

template <auto figure>
Value outside_final(const Asked& asked) {
  return integer_if_known(judge_outside_group(asked.view, asked.view.group(asked.subject.group)).*figure);
}

// These figures are known only at the end of the run.
template <auto figure>
void outside_dates(const Asked& asked, std::map<Instant, std::int64_t>& dates) {
  const std::optional<std::int64_t> count =
      judge_outside_group(asked.view, asked.view.group(asked.subject.group)).*figure;
  dates[asked.view.now()] += count.value_or(0);
}

Value outside_rebalances(const Asked& asked) {
  return Value::integer(std::max<std::int64_t>(0, std::ssize(outside_group_of(asked).rebalances) - 1));
}

template <std::int32_t core::GroupSummary::*member>
Value outside_summary(const Asked& asked) {
  const GroupId group = asked.view.group(asked.subject.group);
  const core::GroupCoordinator* coordinator = asked.view.coordinator(group);
  if (coordinator == nullptr) return Value::none();
  return Value::integer(coordinator->summary(group).value_or(core::GroupSummary{}).*member);
}

Value outside_committed(const Asked& asked) {
  return per_partition(asked, [](const Asked& of, TopicPartition tp) {
    const Offset committed = GroupProgress{of.view, of.subject.group}.committed(tp);
    return committed.known() ? Value::integer(committed.value()) : Value::none();
  });
}

template <std::int64_t OutsideApplication::*count>
Value application_counter(const Asked& asked) {
  return Value::integer(asked.view.outside()->applications.at(producers_of(asked).front()).*count);
}

template <std::int64_t OutsideApplicationVerdict::*... counts>
Value application_final(const Asked& asked) {
  const OutsideApplicationVerdict verdict = judge_outside_application(asked.view, producers_of(asked).front());
  return Value::integer(((verdict.*counts) + ...));
}

template <std::int64_t OutsideApplicationVerdict::*... counts>
void application_dates(const Asked& asked, std::map<Instant, std::int64_t>& dates) {
  dates[asked.view.now()] += application_final<counts...>(asked).number;
}

Value poll_timeouts(const Asked& asked) {
  return Value::integer(std::ssize(asked.view.outside()->applications.at(producers_of(asked).front()).poll_timeouts));
}

constexpr auto kRejected = &OutsideApplicationVerdict::abandoned_rejected;
constexpr auto kUnfinished = &OutsideApplicationVerdict::abandoned_unfinished;
constexpr Domains kOutsideGroups = domain::groups | domain::metadata | domain::hosts;

constexpr Name kOutsideMetrics[] = {
    {"fetched", "real_group", Measure::counter, Dimension::count, domain::consumers,
     "The number of records in the fetch responses that the group's consumers received, including repeated ones.",
     outside_counter<&OutsideReading::fetches, &OutsideGroup::shared_fetches>},
    {"refetched", "real_group", Measure::counter, Dimension::count, domain::consumers,
     "The number of records that the group fetched again. Clients fetch ahead, so the application may have received "
     "fewer records twice.",
     outside_counter<&OutsideReading::refetches, &OutsideGroup::shared_fetches>},
    {"skipped", "real_group", Measure::final, Dimension::count, domain::consumers,
     "The number of records in the final log that are below the group's committed offset, and that it never fetched. "
     "Records before its first position do not count. Without a commit, the offset at which the partition's last "
     "owner started takes the place of the committed offset.",
     outside_final<&OutsideGroupVerdict::skipped>, outside_dates<&OutsideGroupVerdict::skipped>},
    {"fetched_and_lost", "real_group", Measure::final, Dimension::count, domain::consumers,
     "The number of records that the group fetched, and that were then truncated from the log.",
     outside_final<&OutsideGroupVerdict::fetched_and_lost>, outside_dates<&OutsideGroupVerdict::fetched_and_lost>},
    {"processed", "real_group", Measure::counter, Dimension::count, domain::consumers,
     "The number of the group's lines in the file of `serve --witness`.",
     outside_counter<&OutsideReading::witnessed, &OutsideGroup::shared_witness>},
    {"processed_again", "real_group", Measure::counter, Dimension::count, domain::consumers,
     "The number of those lines that name a record again.",
     outside_counter<&OutsideReading::witnessed_again, &OutsideGroup::shared_witness>},
    {"committed_early", "real_group", Measure::counter, Dimension::count, domain::consumers,
     "The number of records that the group committed outside a transaction before their witness lines were written.",
     outside_counter<&OutsideReading::committed_early, &OutsideGroup::shared_witness>},
    {"unprocessed", "real_group", Measure::final, Dimension::count, domain::consumers,
     "The number of records that the group fetched and committed, but that the file of `serve --witness` lacks. "
     "Without a commit, it counts those before the offset at which the partition's last owner started.",
     outside_final<&OutsideGroupVerdict::unprocessed>, outside_dates<&OutsideGroupVerdict::unprocessed>},
    {"committed_lag", "real_group", Measure::state, Dimension::count, kOutsideGroups | domain::logs,
     "The high watermark minus the committed offset, summed over the partitions with a commit and a leader.",
     lag_metric<LagKind::committed>},
    {"committed", "real_group, tp", Measure::state, each_partition(Dimension::count), kOutsideGroups,
     "The group's committed offset.", outside_committed},
    {"rebalances", "real_group", Measure::counter, Dimension::count, kOutsideGroups,
     "The number of rebalances after the first one, without those that leave the group empty.", outside_rebalances},
    {"members", "real_group", Measure::state, Dimension::count, kOutsideGroups,
     "The number of members that the coordinator knows.", outside_summary<&core::GroupSummary::members>},
    {"generation", "real_group", Measure::state, Dimension::count, kOutsideGroups,
     "The generation of a classic group, or the epoch of a group with the consumer protocol.",
     outside_summary<&core::GroupSummary::epoch>},
    {"committed_transactions", "application", Measure::counter, Dimension::count, domain::groups,
     "The number of the application's transactions that their coordinator has decided to commit.",
     application_counter<&OutsideApplication::commits>},
    {"aborted_transactions", "application", Measure::counter, Dimension::count, domain::groups,
     "The number of the application's transactions that their coordinator has decided to abort.",
     application_counter<&OutsideApplication::aborts>},
    {"received", "application", Measure::counter, Dimension::count, domain::consumers,
     "The number of records in the fetch responses that reached the application, including repeated ones.",
     application_counter<&OutsideApplication::received>},
    {"offset_commits", "application", Measure::counter, Dimension::count, domain::consumers,
     "The number of the application's commit requests that move an offset forward. A request counts when it is sent.",
     application_counter<&OutsideApplication::offset_commits>},
    {"poll_timeouts", "application", Measure::counter, Dimension::count, domain::consumers,
     "The number of times that a consumer of the application left its group because of max.poll.interval.ms.",
     poll_timeouts},
    {"aborted_reads", "application", Measure::final, Dimension::count, domain::consumers,
     "The number of records of aborted transactions that the application fetched with read_uncommitted.",
     application_final<&OutsideApplicationVerdict::aborted_reads>,
     application_dates<&OutsideApplicationVerdict::aborted_reads>},
    {"resent", "application", Measure::final, Dimension::count, domain::producers,
     "The number of stored records that equal a stored one which had no acknowledgement when they were sent. The "
     "application has probably sent them again.",
     application_final<&OutsideApplicationVerdict::resent>, application_dates<&OutsideApplicationVerdict::resent>},
    {"abandoned", "application", Measure::final, Dimension::count, domain::producers,
     "The number of records in the application's requests that were neither acknowledged, nor stored, nor sent again.",
     application_final<kRejected, kUnfinished>, application_dates<kRejected, kUnfinished>},
    {"stored", "application", Measure::final, Dimension::count, domain::producers,
     "The number of the application's distinct records in the logs, without those of aborted transactions, plus those "
     "that were removed.",
     application_final<&OutsideApplicationVerdict::stored>, application_dates<&OutsideApplicationVerdict::stored>},
};

bool is_one_of(std::string_view name, std::initializer_list<std::string_view> names) {
  return std::ranges::contains(names, name);
}

}  // namespace

std::span<const Name> outside_names() { return kOutsideMetrics; }

bool needs_witness(const Name& row) {
  return row.signature == "real_group" &&
         is_one_of(row.name, {"processed", "processed_again", "committed_early", "unprocessed"});
}

std::string bind_applications(const Scenario& scenario, const Name& row, Subject& subject) {
  const OutsideSpec* outside = scenario.outside.get();
  if (outside == nullptr || row.signature == "application") return "";
  const std::string unknown = "'" + std::string{row.name} + "' cannot be known from the requests of ";
  const std::string known =
      "; an application has sent, acked, in_log, lost, duplicated, reordered, removed, errors and batches";
  const bool of_producers =
      row.signature.starts_with('P') || row.signature.starts_with('R') || row.name == "unavailable";
  if (!of_producers || !subject.group.empty()) return "";
  const bool named = !subject.producers.empty() && outside->has_application(subject.producers.front());
  if (subject.word != "key" && is_one_of(row.name, {"sent", "acked", "in_log", "lost", "duplicated", "reordered",
                                                    "removed", "errors", "batches", "batch_records", "batch_bytes"})) {
    if (!subject.producers.empty()) return "";
    for (const ProducerSpec& producer : scenario.producers) subject.producers.push_back(producer.name);
    for (const ApplicationSpec& application : outside->applications) subject.producers.push_back(application.name);
    return "";
  }
  if (named) return unknown + "the real application '" + subject.producers.front() + "'" + known;
  return scenario.producers.empty() ? unknown + "real applications" + known : "";
}

std::string unknown_for_outside_group(const Scenario& scenario, const Expression& call) {
  if (!scenario.outside || call.arguments.empty() || call.arguments.front().words.size() != 1) return "";
  const std::string& name = call.arguments.front().words.front();
  if (!scenario.outside->has_group(name)) return "";
  std::vector<std::string> known;
  for (const Name& row : kOutsideMetrics) {
    if (row.name == call.text) return "";
    if (row.signature.starts_with("real_group")) known.emplace_back(row.name);
  }
  return fmt::format("'{}' cannot be known from the requests of the real group '{}'; it has {}", call.text, name,
                     fmt::join(known, ", "));
}

}  // namespace kafkasim::sim
