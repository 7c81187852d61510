#include "sim/record/result/symptom_kind.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "sim/common/text/number_format.hpp"
#include "sim/record/result/outside_figures.hpp"
#include "sim/record/result/result.hpp"
#include "sim/scenario/model/mirror_spec.hpp"

namespace kafkasim::sim {
namespace {

struct SymptomKindRow {
  std::string_view name;
  SymptomSeverity severity;
  bool time;
};
constexpr std::array<SymptomKindRow, kSymptomKinds> kSymptomKindRows = {{
    {"lost", SymptomSeverity::loss, false},
    {"failed", SymptomSeverity::loss, false},
    {"removed", SymptomSeverity::loss, false},
    {"passed over", SymptomSeverity::loss, false},
    {"skipped", SymptomSeverity::loss, false},
    {"reordered", SymptomSeverity::reordering, false},
    {"uncertain", SymptomSeverity::duplication, false},
    {"duplicated", SymptomSeverity::duplication, false},
    {"outage", SymptomSeverity::delay, true},
    {"pause", SymptomSeverity::delay, true},
    {"lag", SymptomSeverity::delay, false},
    {"latency", SymptomSeverity::delay, true},
    {"aborted", SymptomSeverity::duplication, false},
    {"errors", SymptomSeverity::delay, false},
    {"blocked", SymptomSeverity::delay, true},
    {"retained", SymptomSeverity::delay, false},
    {"split", SymptomSeverity::reordering, false},
    {"controller", SymptomSeverity::delay, true},
    {"reassignment", SymptomSeverity::delay, true},
    {"diverged", SymptomSeverity::loss, false},
}};
const SymptomKindRow& row(SymptomKind kind) { return kSymptomKindRows[static_cast<std::size_t>(kind)]; }

// The sum of the counts that the table of figures gives to a kind of harm to records.
std::int64_t harmed_records(std::span<const FieldRow> fields, std::span<const std::optional<std::int64_t>> values,
                            SymptomKind kind) {
  if (severity_of(kind) == SymptomSeverity::delay || kind == SymptomKind::split) return 0;
  std::int64_t total = 0;
  for (std::size_t i = 0; i < fields.size(); ++i)
    if (const Figure figure = fields[i].figure;
        figure != Figure::none && row_of(figure).why == kind && row_of(figure).is_problem())
      total += values[i].value_or(0);
  return total;
}

// The functions below leave out the records that suffer no lasting harm, or that two figures count.
std::int64_t producer_amount(const RecordFigures& figures, SymptomKind kind) {
  switch (kind) {
    case SymptomKind::failed:
      // A record that was still in flight at the end, or that was resent and stored, has not failed.
      return figures["lost_unacked"] - figures.under_way + figures["not_taken"];
    case SymptomKind::removed:
      return figures["removed"];
    case SymptomKind::reordered:
      return figures["reordered"] > figures["duplicated"] ? figures["reordered"] : 0;  // duplicates alone do not count
    case SymptomKind::uncertain:
      return figures.uncertain;
    case SymptomKind::outage:
      return figures["outage"];
    default:
      return harmed_records(figures.kRows, figures.values, kind);
  }
}

std::int64_t group_amount(const DeliveryFigures& figures, SymptomKind kind) {
  switch (kind) {
    case SymptomKind::skipped:
      return harmed_records(figures.kRows, figures.values, kind) - figures["given_up"] + figures.abandoned;
    case SymptomKind::reordered:  // redeliveries alone do not count
      return std::max(
          {figures["processed_out_of_order"], figures["out_of_key_order"],
           !figures.share && figures["out_of_order"] > figures["redelivered"] ? figures["out_of_order"] : 0});
    case SymptomKind::duplicated: {
      // If the application handles each record itself, the history knows which records it processed twice.
      const bool handles_each_record =
          figures["deduplicated"] + figures["retried"] + figures["dead_lettered"] + figures["sent_on"] > 0;
      return handles_each_record && !figures.share ? figures["processed_again"]
                                                   : figures["redelivered"] + figures.all_further_copies();
    }
    case SymptomKind::outage:
      return figures.waited.count();
    default:
      return harmed_records(figures.kRows, figures.values, kind);
  }
}

std::int64_t real_group_amount(const OutsideGroupFigures& figures, SymptomKind kind) {
  switch (kind) {
    case SymptomKind::duplicated:
      return figures.repeats();
    case SymptomKind::pause:
      return figures["pause_s"];
    case SymptomKind::lag:
      return figures["unread"];
    default:
      return harmed_records(figures.kRows, figures.values, kind);
  }
}

std::int64_t sender_amount(const SenderFigures& figures, SymptomKind kind) {
  return kind == SymptomKind::failed ? figures["failed"] : harmed_records(figures.kRows, figures.values, kind);
}

std::int64_t receiver_amount(const ReceiverFigures& figures, SymptomKind kind) {
  switch (kind) {
    case SymptomKind::reordered:  // messages without keys have no order to keep
      return figures.keyed ? figures["processed_out_of_order"] : 0;
    case SymptomKind::duplicated:
      return figures["processed_again"];
    case SymptomKind::lag:
      return figures["unread"];
    default:
      return 0;
  }
}

// Only the output of a pipeline counts. Duplicates from its producers and redeliveries to its group are intermediate
// steps.
std::int64_t pipeline_amount(const EffectFigures& figures, SymptomKind kind) {
  return kind == SymptomKind::duplicated ? figures["twice"] + figures["unfounded"]
         : kind == SymptomKind::skipped  ? figures["missing"]
                                         : 0;
}

bool is_measured_by_output(const Result& result, std::string_view client, SymptomKind kind) {
  return std::ranges::any_of(result.effects, [&](const auto& pipeline) {
    // A pipeline resends failed records, or repeats their transaction.
    const bool repeatable =
        kind == SymptomKind::duplicated || kind == SymptomKind::failed || kind == SymptomKind::uncertain;
    return (repeatable && matches_client(client, pipeline.first)) ||
           ((kind == SymptomKind::duplicated || kind == SymptomKind::skipped) && client == pipeline.second.group);
  });
}

// A divergence belongs to a partition. Its finding names the producer of the first affected record.
std::int64_t count_diverged_offsets(const Result& result, std::string_view filter) {
  std::int64_t total = 0;
  for (const auto& [name, figures] : result.partitions) total += figures.diverged;
  for (const Finding& finding : result.findings)
    if (finding.kind == SymptomKind::diverged && !matches_client(finding.client, filter)) total -= finding.amount;
  return std::max<std::int64_t>(0, total);
}

std::string_view without_member(std::string_view client) { return client.substr(0, client.find('/')); }

void add_amount(std::int64_t& total, SymptomKind kind, std::int64_t value) {
  total = row(kind).time ? std::max(total, value) : total + value;
}

// Calls `visit(client, amount)` for each figure of this kind whose client matches the filter. End-to-end latency
// includes the waits of the producers, so it counts only `for_one_client`.
template <class Visit>
void each_amount(const Result& result, SymptomKind kind, std::string_view filter, bool for_one_client, Visit&& add) {
  const auto visit = [&](std::string_view name, std::int64_t value) {
    if (matches_client(name, filter)) add(name, value);
  };
  const auto counts = [&](std::string_view name) {
    return matches_client(name, filter) && !is_measured_by_output(result, name, kind);
  };
  if (kind == SymptomKind::reassignment)
    for (const Finding& finding : result.findings)  // its client is a topic
      if (finding.kind == kind) visit(finding.client, finding.amount);
  for (const auto& [name, figures] : result.records)
    if (counts(name)) add(name, producer_amount(figures, kind));
  for (const auto& [name, figures] : result.delivery)
    if (counts(name)) add(name, group_amount(figures, kind));
  for (const auto& [name, figures] : result.effects)
    if (figures.same_as.empty() || !matches_client(figures.same_as, filter))
      visit(name, pipeline_amount(figures, kind));
  if (result.outside) {
    for (const auto& [name, figures] : result.outside->groups) visit(name, real_group_amount(figures, kind));
    for (const auto& [name, figures] : result.outside->applications) {
      if (kind == SymptomKind::duplicated) visit(name, figures["resent"]);
      if (kind == SymptomKind::aborted) visit(name, figures["aborted_reads"]);
    }
  }
  if (result.mirror && kind == SymptomKind::skipped) visit(kMirrorName, result.mirror->deleted);
  for (const auto& [name, figures] : result.senders) visit(name, sender_amount(figures, kind));
  for (const auto& [name, figures] : result.receivers) visit(name, receiver_amount(figures, kind));
  if (kind == SymptomKind::lag) {
    // A group that never commits has no lag, but it can still leave records unread.
    std::map<std::string_view, std::int64_t> unread;
    for (const auto& [name, figures] : result.delivery)
      if (matches_client(name, filter)) unread.try_emplace(name, figures["unread"]);
    for (const auto& [name, figures] : result.lag)
      if (matches_client(name, filter)) add(name, std::max(figures.with_traffic.value_or(0), unread[name]));
  }
  if (kind == SymptomKind::pause)
    for (const auto& [name, figures] : result.groups) visit(name, figures.longest_pause().count());
  if (kind == SymptomKind::latency)
    for (const auto& [name, figures] : result.produce_latency) visit(name, figures.p99.count());
  if (for_one_client && (kind == SymptomKind::latency || kind == SymptomKind::outage))
    for (const auto& [name, figures] : result.first_delivery)
      visit(name, (kind == SymptomKind::latency ? figures.p99 : figures.max).count());
}

}  // namespace

std::string_view name(SymptomKind kind) { return row(kind).name; }
SymptomSeverity severity_of(SymptomKind kind) { return row(kind).severity; }
bool is_time(SymptomKind kind) { return row(kind).time; }

bool matches_client(std::string_view client, std::string_view filter) {
  if (filter.empty() || client == filter) return true;
  return client.size() > filter.size() && client.substr(0, filter.size()) == filter && client[filter.size()] == '/';
}

std::int64_t amount(const Result& result, SymptomKind kind, std::string_view filter) {
  if (kind == SymptomKind::controller) return result.longest_controller_outage.count();
  if (kind == SymptomKind::diverged) return count_diverged_offsets(result, filter);
  std::int64_t total = 0;
  each_amount(result, kind, filter, !filter.empty(),
              [&](std::string_view, std::int64_t value) { add_amount(total, kind, value); });
  return total;
}

Message amount_message(SymptomKind kind, std::int64_t amount) {
  const std::string_view id = is_time(kind)                   ? "amount.time"
                              : kind == SymptomKind::errors   ? "amount.errors"
                              : kind == SymptomKind::split    ? "amount.keys"
                              : kind == SymptomKind::diverged ? "amount.offsets"
                                                              : "amount.records";
  return {id, {{"time", Duration{amount}}, {"count", amount}}};
}

std::vector<std::string> clients_of(const Result& result) {
  std::vector<std::string> clients;
  std::set<std::string_view> seen;
  const auto add = [&](const std::string& name) {
    if (seen.insert(without_member(name)).second) clients.emplace_back(without_member(name));
  };
  for (const auto& [name, figures] : result.records) add(name);
  for (const auto& [name, figures] : result.delivery) add(name);
  if (result.outside)
    for (const auto& [name, figures] : result.outside->groups) add(name);
  if (result.mirror && result.mirror->deleted > 0) clients.emplace_back(kMirrorName);
  for (const auto& [name, figures] : result.senders) add(name);
  for (const auto& [name, figures] : result.receivers) add(name);
  return clients;
}

std::vector<std::pair<std::string, std::int64_t>> amounts_by_client(const Result& result, SymptomKind kind) {
  std::map<std::string_view, std::int64_t> totals;
  each_amount(result, kind, "", true, [&](std::string_view name, std::int64_t value) {
    add_amount(totals[without_member(name)], kind, value);
  });
  const bool of_cluster = kind == SymptomKind::controller || kind == SymptomKind::diverged;
  std::vector<std::pair<std::string, std::int64_t>> amounts;
  for (const std::string& client : clients_of(result))
    amounts.emplace_back(client, of_cluster ? amount(result, kind, client) : totals[client]);
  return amounts;
}

}  // namespace kafkasim::sim
