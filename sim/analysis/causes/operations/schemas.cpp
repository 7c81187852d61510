#include "sim/analysis/causes/operations/schemas.hpp"

#include <algorithm>

#include "core/protocol/catalogue.hpp"
#include "sim/run/world/registry_state.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

bool is_schema_failure(const SchemaEvent& event) { return event.kind >= SchemaEvent::Kind::rejected; }

// The faults that stopped the registry or separated it from the client while the lookups failed.
void cite_registry_faults(const Analyzer& analyzer, const SchemaEvent& event, Explanation& explanation) {
  const HostIndex registry = analyzer.index.view.registry()->host;
  const auto separates = [&](const std::pair<HostIndex, HostIndex>& link) {
    return link == std::pair{registry, event.host} || link == std::pair{event.host, registry};
  };
  for (std::size_t id = 0; id < analyzer.facts.impairments.size(); ++id) {
    const Impairment& fault = analyzer.facts.impairments[id];
    const bool hits = is_process_outage(fault.kind)
                          ? fault.host == registry
                          : fault.kind == ImpairmentKind::partitioned && std::ranges::any_of(fault.links, separates);
    if (hits && fault.begin.at <= event.last && fault.end.at > event.since) analyzer.cite(explanation, id);
  }
}

Explanation explain_schema_event(const Analyzer& analyzer, const SchemaEvent& event) {
  Explanation explanation{.host = event.host, .partition = event.partition};
  const auto cite = [&](std::string_view id) {
    Analyzer::cite(explanation, schema_message(analyzer.index, id, event), {event.first, event.event});
  };
  if (event.kind == SchemaEvent::Kind::unavailable) {
    explanation.cause = Cause::registry_unavailable;
    cite("reason.schema-not-cached");
    cite(event.timed_out ? "reason.registry-timed-out" : "reason.registry-refused");
    cite_registry_faults(analyzer, event, explanation);
    return explanation;
  }
  const bool rejected = event.kind == SchemaEvent::Kind::rejected;
  explanation.cause = rejected ? Cause::schema_rejected : Cause::schema_unreadable;
  cite(rejected ? "reason.schema-rejected" : "reason.schema-unreadable");
  const auto& changes =
      analyzer.index.view.scenario().registry.topics.at(analyzer.index.view.names().topic(event.partition.topic));
  std::string change =
      kSchemaChangeWords[static_cast<std::size_t>(changes[static_cast<std::size_t>(event.breaking) - 2])];
  std::ranges::replace(change, ' ', '-');
  cite("reason.schema." + change);
  return explanation;
}

std::string client_of_schema_event(const FactIndex& index, const SchemaEvent& event) {
  const HostFact& host = index.host_fact(event.host);
  return host.kind == HostFact::Kind::consumer ? index.group_spec(host.spec).name : host.name;
}

}  // namespace

Message schema_message(const FactIndex& index, std::string_view id, const SchemaEvent& event) {
  return {id,
          {{"host", index.name(event.host)},
           {"topic", index.view.names().topic(event.partition.topic)},
           {"partition", index.name(event.partition)},
           {"offset", event.offset.value()},
           {"version", std::int64_t{event.version}},
           {"other", std::int64_t{event.other}},
           {"breaking", std::int64_t{event.breaking}},
           {"mode", index.view.scenario().registry.compatibility}}};
}

Explanation explain_schema_failure(const Analyzer& analyzer, HostIndex client, Instant at) {
  const SchemaEvent* latest = nullptr;
  for (const SchemaEvent& event : analyzer.index.view.registry()->events)
    if (event.host == client && is_schema_failure(event) && event.first <= at &&
        (latest == nullptr || std::min(event.last, at) >= std::min(latest->last, at)))
      latest = &event;
  return latest == nullptr ? Explanation{} : explain_schema_event(analyzer, *latest);
}

Explanation explain_unreadable_records(const Analyzer& analyzer, const std::string& group) {
  std::map<SchemaEvent::Kind, std::pair<std::int64_t, const SchemaEvent*>> kinds;  // the count and the first event
  for (const SchemaEvent& event : analyzer.index.view.registry()->events)
    if (is_schema_failure(event) && client_of_schema_event(analyzer.index, event) == group)
      kinds.try_emplace(event.kind, 0, &event).first->second.first += event.count;
  Explanation explanation;
  std::int64_t most = 0;
  for (const auto& [kind, series] : kinds) {
    const Explanation part = explain_schema_event(analyzer, *series.second);
    explanation.append(part);
    if (series.first > most) explanation.cause = part.cause;
    most = std::max(most, series.first);
  }
  return explanation;
}

void find_schema_failures(Analyzer& analyzer) {
  if (analyzer.index.view.registry() == nullptr) return;
  for (const SchemaEvent& event : analyzer.index.view.registry()->events) {
    if (!is_schema_failure(event)) continue;
    const bool sends = analyzer.index.host_fact(event.host).kind == HostFact::Kind::producer;
    const ErrorCode error = !sends            ? ErrorCode::DESERIALIZATION_FAILED
                            : event.timed_out ? ErrorCode::SERIALIZATION_TIMED_OUT
                                              : ErrorCode::SERIALIZATION_FAILED;
    Finding finding{.kind = sends ? SymptomKind::failed : SymptomKind::errors,
                    .client = client_of_schema_event(analyzer.index, event),
                    .symptom = {sends ? FindingType::send_threw : FindingType::poll_threw_at,
                                {{"client", analyzer.index.name(event.host)},
                                 {"exception", exception_name(error)},
                                 {"partition", analyzer.index.name(event.partition)},
                                 {"offset", event.offset.value()}}},
                    .amount = event.count,
                    .stamp = {event.first, event.event},
                    .from = event.first,
                    .to = event.last,
                    .partitions = {event.partition},
                    .explanation = explain_schema_event(analyzer, event),
                    .weight = 95};
    for (const FailureFact& failure : analyzer.facts.failures)
      if (failure.fatal && failure.host == event.host && failure.error == error && failure.last == event.last)
        finding.symptom.set({"fatal", Message{"finding.fatal"}});
    analyzer.add(std::move(finding));
  }
}

}  // namespace kafkasim::sim
