#include "sim/advice/review/record_harms.hpp"

#include <algorithm>
#include <set>
#include <string>
#include <tuple>

#include "sim/advice/review/record_flow.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

// A member sends a record again when it processes the input again, and `on.failure: resend` does so at once. The
// reading group, or the pipeline, then shows whether the record is missing.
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

// Kafka keeps no order between topics. A retry topic is different, because its records had an order in their first one.
std::int64_t unordered_by_design(const Scenario& scenario, std::span<const FigureValue> figures,
                                 const std::string& client) {
  for (const GroupSpec& group : scenario.consumers)
    for (const MemberSpec& member : group.members)
      if (group.name == client && !member.failure.retry_topics.empty()) return 0;
  for (const FigureValue& value : figures)
    if (value.figure == Figure::out_of_key_order_across_topics && value.client == client) return value.amount;
  return 0;
}

// No group processes a dead letter in the design, so only the other topics of the client count.
bool is_skipped_by_readers(const Scenario& scenario, const FigureValue& harm) {
  if (harm.figure != Figure::duplicated && harm.figure != Figure::twice) return false;
  std::set<std::string> topics;
  for (const ProducerSpec& producer : scenario.producers)
    if (without_instance(producer.name) == harm.client) topics.insert_range(producer.topics);
  for (const GroupSpec& group : scenario.consumers)
    for (const MemberSpec& member : group.members) {
      if (member.pipeline.name == harm.client && harm.figure == Figure::twice) topics = {member.pipeline.to};
      if (group.name == harm.client && topics.size() > 1) topics.erase(member.failure.dead_letter);
    }
  return !topics.empty() &&
         std::ranges::all_of(topics, [&](const std::string& topic) { return is_deduplicated(scenario, topic); });
}

}  // namespace

bool ReviewedHarm::is_deduplicated() const {
  return kind == HarmKind::repeated_work && harm_kind(value.figure) == HarmKind::duplicates;
}

bool is_output_of_members(const Scenario& scenario, const FigureValue& value) {
  if (value.role != ClientRole::producer) return value.role == ClientRole::group_producers;
  return std::ranges::any_of(scenario.producers, [&](const ProducerSpec& producer) {
    return !producer.pipeline.empty() && producer.pipeline == value.client;
  });
}

std::vector<ReviewedHarm> harms_to_records(const Scenario& scenario, const FaultRun& run) {
  std::vector<ReviewedHarm> harms;
  for (FigureValue value : run.figures) {
    if (value.figure == Figure::out_of_key_order)
      value.amount -= unordered_by_design(scenario, run.figures, value.client);
    if (value.figure == Figure::failed && aborts_by_choice(scenario, value.client) &&
        run.aborted_unsent.contains(value.client))
      value.amount -= run.aborted_unsent.at(value.client);
    if (value.amount <= 0 || row_of(value.figure).word.empty() || is_sent_again(scenario, value)) continue;
    const HarmKind kind = is_skipped_by_readers(scenario, value) ? HarmKind::repeated_work : harm_kind(value.figure);
    harms.push_back({value, kind});
  }
  return harms;
}

HarmKind harm_kind(Figure figure) {
  const FigureRow& row = row_of(figure);
  if (row.harm == Harm::repeated_work) return HarmKind::repeated_work;
  if (row.harm != Harm::wrong_data || row.why == SymptomKind::skipped) return HarmKind::missing;
  return row.why == SymptomKind::reordered ? HarmKind::order : HarmKind::duplicates;
}

const ReviewedHarm* worst_harm(std::span<const ReviewedHarm> harms, std::optional<HarmKind> of_kind) {
  const auto rank = [](const ReviewedHarm& harm) {
    return std::tuple{harm.is_accepted, harm.kind, -harm.value.amount, harm.value.figure};
  };
  const ReviewedHarm* worst = nullptr;
  for (const ReviewedHarm& harm : harms)
    if ((!of_kind || harm.kind == *of_kind) && (worst == nullptr || rank(harm) < rank(*worst))) worst = &harm;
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
