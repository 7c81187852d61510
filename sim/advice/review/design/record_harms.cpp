#include "sim/advice/review/design/record_harms.hpp"

#include <algorithm>
#include <set>
#include <string>
#include <tuple>

#include "sim/advice/review/design/record_flow.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

// Whether the client is a producer with `on.failure: resend`.
bool resends_failed_records(const Scenario& scenario, const std::string& client) {
  return std::ranges::any_of(scenario.producers, [&](const ProducerSpec& producer) {
    return producer.on_failure == OnSendFailure::resend && without_instance(producer.name) == client;
  });
}

// Whether the application repairs the harm by sending the records again. If such a record stays missing, a figure of
// the consuming group or of the pipeline shows that.
bool is_sent_again(const Scenario& scenario, const FigureValue& harm) {
  // A member sends its output again when it processes the input again.
  if (is_output_of_members(scenario, harm)) return harm_kind(harm.figure) == HarmKind::missing;
  return harm.figure == Figure::failed && resends_failed_records(scenario, harm.client);
}

// Whether the client is a producer that aborts a share of its transactions on purpose.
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

// The records that are out of key order only between topics. They are no harm, because Kafka guarantees no order there.
// In a group with retry topics, all reordered records count as a harm, because a retried record had an order in its
// original topic.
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

// The topics of all producers that belong to the client. The producers of a group write its retries and dead letters.
std::set<std::string> topics_of_client_producers(const Scenario& scenario, const std::string& client) {
  std::set<std::string> topics;
  for (const ProducerSpec& producer : scenario.producers)
    if (without_instance(producer.name) == client) topics.insert_range(producer.topics);
  return topics;
}

// Returns null if no pipeline has this name.
const PipelineSpec* pipeline_with_name(const Scenario& scenario, const std::string& name) {
  for (const GroupSpec& group : scenario.consumers)
    for (const MemberSpec& member : group.members)
      if (member.pipeline.name == name) return &member.pipeline;
  return nullptr;
}

// The group does not process its dead letters, so their topic counts only if the group writes to no other topic.
std::set<std::string> group_topics_with_duplicates(const Scenario& scenario, const GroupSpec& group) {
  std::set<std::string> topics = topics_of_client_producers(scenario, group.name);
  for (const MemberSpec& member : group.members)
    if (topics.size() > 1) topics.erase(member.failure.dead_letter);
  return topics;
}

// The topics to which the harm's client has written the duplicates. The client is a pipeline, a group or a producer.
std::set<std::string> topics_with_duplicates(const Scenario& scenario, const FigureValue& harm) {
  // Figure::twice counts the duplicates only in the output topic of a pipeline, and not in its changelog.
  const PipelineSpec* pipeline = pipeline_with_name(scenario, harm.client);
  if (pipeline != nullptr && harm.figure == Figure::twice) return {pipeline->to};

  const auto group = std::ranges::find(scenario.consumers, harm.client, &GroupSpec::name);
  if (group != scenario.consumers.end()) return group_topics_with_duplicates(scenario, *group);

  return topics_of_client_producers(scenario, harm.client);
}

// Whether the harm is about duplicates that every consuming group skips.
bool is_skipped_by_readers(const Scenario& scenario, const FigureValue& harm) {
  if (harm.figure != Figure::duplicated && harm.figure != Figure::twice) return false;
  const std::set<std::string> topics = topics_with_duplicates(scenario, harm);
  return !topics.empty() &&
         std::ranges::all_of(topics, [&](const std::string& topic) { return is_deduplicated(scenario, topic); });
}

// Wrong data is classified by the symptom that `why` explains for the figure.
HarmKind kind_of_wrong_data(const FigureRow& row) {
  if (row.why == SymptomKind::skipped) return HarmKind::missing;  // such as a count in a state store that is too low
  if (row.why == SymptomKind::reordered) return HarmKind::order;
  return HarmKind::duplicates;  // extra copies, and records of aborted transactions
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
  switch (row.harm) {
    case Harm::records_missing:
    case Harm::none:  // the figures that divide a group's missing records by reason, such as Figure::missing_lost
      return HarmKind::missing;
    case Harm::wrong_data:
      return kind_of_wrong_data(row);
    case Harm::repeated_work:
      return HarmKind::repeated_work;
    case Harm::wait:
    case Harm::risk:
      break;  // these figures are no harm to records, so no caller passes them
  }
  return HarmKind::missing;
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

}  // namespace kafkasim::sim
