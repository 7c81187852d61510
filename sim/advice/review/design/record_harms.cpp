#include "sim/advice/review/design/record_harms.hpp"

#include <algorithm>
#include <set>
#include <string>
#include <tuple>

#include "sim/advice/review/design/record_flow.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

// Whether the application repairs the harm by sending the records again. A member does so when it processes the input
// again, and a producer with `on.failure: resend` does so at once. If such a record stays missing, a figure of the
// consuming group or of the pipeline shows that.
bool is_sent_again(const Scenario& scenario, const FigureValue& harm) {
  if (is_output_of_members(scenario, harm)) return harm_kind(harm.figure) == HarmKind::missing;
  return harm.figure == Figure::failed && std::ranges::any_of(scenario.producers, [&](const ProducerSpec& producer) {
           return producer.on_failure == OnSendFailure::resend && without_instance(producer.name) == harm.client;
         });
}

bool aborts_by_choice(const Scenario& scenario, const std::string& client) {
  return std::ranges::any_of(scenario.producers, [&](const ProducerSpec& producer) {
    return producer.transaction && producer.transaction->aborted.numerator > 0 &&
           without_instance(producer.name) == client;
  });
}

// The failed records that the client's own aborts removed before they were sent.
std::int64_t records_aborted_by_choice(const Scenario& scenario, const FaultRun& run, const std::string& client) {
  if (!aborts_by_choice(scenario, client) || !run.aborted_unsent.contains(client)) return 0;
  return run.aborted_unsent.at(client);
}

bool group_has_retry_topics(const Scenario& scenario, const std::string& name) {
  for (const GroupSpec& group : scenario.consumers)
    for (const MemberSpec& member : group.members)
      if (group.name == name && !member.failure.retry_topics.empty()) return true;
  return false;
}

// The records that are out of key order only between topics, where Kafka guarantees no order. A group with retry topics
// has no such records, because a retried record had an order in its original topic.
std::int64_t unordered_by_design(const Scenario& scenario, std::span<const FigureValue> figures,
                                 const std::string& client) {
  if (group_has_retry_topics(scenario, client)) return 0;
  for (const FigureValue& value : figures)
    if (value.figure == Figure::out_of_key_order_across_topics && value.client == client) return value.amount;
  return 0;
}

// The part of the figure's amount that the design intends, and that is therefore no harm.
std::int64_t intended_amount(const Scenario& scenario, const FaultRun& run, const FigureValue& value) {
  if (value.figure == Figure::out_of_key_order) return unordered_by_design(scenario, run.figures, value.client);
  if (value.figure == Figure::failed) return records_aborted_by_choice(scenario, run, value.client);
  return 0;
}

// The topics to which the harm's client has written the duplicates.
std::set<std::string> topics_with_duplicates(const Scenario& scenario, const FigureValue& harm) {
  std::set<std::string> topics;
  for (const ProducerSpec& producer : scenario.producers)
    if (without_instance(producer.name) == harm.client) topics.insert_range(producer.topics);
  for (const GroupSpec& group : scenario.consumers)
    for (const MemberSpec& member : group.members) {
      // Figure::twice counts the duplicates in the output topic of a pipeline.
      if (member.pipeline.name == harm.client && harm.figure == Figure::twice) topics = {member.pipeline.to};
      // No group of the design processes dead letters, so their topic counts only if the client has no other one.
      if (group.name == harm.client && topics.size() > 1) topics.erase(member.failure.dead_letter);
    }
  return topics;
}

// Whether the harm is about duplicates that every consuming group skips.
bool is_skipped_by_readers(const Scenario& scenario, const FigureValue& harm) {
  if (harm.figure != Figure::duplicated && harm.figure != Figure::twice) return false;
  const std::set<std::string> topics = topics_with_duplicates(scenario, harm);
  return !topics.empty() &&
         std::ranges::all_of(topics, [&](const std::string& topic) { return is_deduplicated(scenario, topic); });
}

}  // namespace

bool ReviewedHarm::is_deduplicated() const {
  return kind == HarmKind::repeated_work && harm_kind(value.figure) == HarmKind::duplicates;
}

bool is_output_of_members(const Scenario& scenario, const FigureValue& value) {
  if (value.role == ClientRole::group_producers) return true;
  if (value.role != ClientRole::producer) return false;
  return std::ranges::any_of(scenario.producers, [&](const ProducerSpec& producer) {
    return !producer.pipeline.empty() && producer.pipeline == value.client;
  });
}

std::vector<ReviewedHarm> harms_to_records(const Scenario& scenario, const FaultRun& run) {
  std::vector<ReviewedHarm> harms;
  for (FigureValue value : run.figures) {
    value.amount -= intended_amount(scenario, run, value);
    const bool is_harm_to_records = !row_of(value.figure).word.empty();
    if (value.amount <= 0 || !is_harm_to_records || is_sent_again(scenario, value)) continue;
    const HarmKind kind = is_skipped_by_readers(scenario, value) ? HarmKind::repeated_work : harm_kind(value.figure);
    harms.push_back({.value = value, .kind = kind});
  }
  return harms;
}

HarmKind harm_kind(Figure figure) {
  const FigureRow& row = row_of(figure);
  if (row.harm == Harm::repeated_work) return HarmKind::repeated_work;
  if (row.harm != Harm::wrong_data) return HarmKind::missing;
  // Wrong data is classified by its symptom. For example, a count that is too low has skipped records.
  if (row.why == SymptomKind::skipped) return HarmKind::missing;
  if (row.why == SymptomKind::reordered) return HarmKind::order;
  return HarmKind::duplicates;
}

const ReviewedHarm* worst_harm(std::span<const ReviewedHarm> harms, std::optional<HarmKind> of_kind) {
  // The lower rank is the worse harm. The figure only breaks ties.
  const auto rank = [](const ReviewedHarm& harm) {
    return std::tuple{harm.is_accepted, harm.kind, -harm.value.amount, harm.value.figure};
  };
  const ReviewedHarm* worst = nullptr;
  for (const ReviewedHarm& harm : harms) {
    if (of_kind && harm.kind != *of_kind) continue;
    if (worst == nullptr || rank(harm) < rank(*worst)) worst = &harm;
  }
  return worst;
}

std::int64_t amount_of(std::span<const FigureValue> figures, Figure figure, std::string_view client) {
  std::int64_t sum = 0;
  for (const FigureValue& value : figures)
    if (value.figure == figure && (client.empty() || value.client == client)) sum += value.amount;
  return sum;
}

const FigureValue* highest_value(std::span<const FigureValue> figures, Figure figure) {
  const FigureValue* highest = nullptr;
  for (const FigureValue& value : figures)
    if (value.figure == figure && (highest == nullptr || value.amount > highest->amount)) highest = &value;
  return highest;
}

}  // namespace kafkasim::sim
