// Explains the failures of serializers and deserializers from the events of the schema registry.
#pragma once

#include "sim/analysis/causes/analyzer.hpp"

namespace kafkasim::sim {

struct SchemaEvent;

/// A message with the fields of the event as its arguments.
Message schema_message(const FactIndex& index, std::string_view id, const SchemaEvent& event);
/// Explains the failure that a client's serializer or deserializer had last at a time. Empty if it had none.
Explanation explain_schema_failure(const Analyzer& analyzer, HostIndex client, Instant at);
/// Explains all records that the members of a group could not deserialize. The most frequent reason is the cause.
Explanation explain_unreadable_records(const Analyzer& analyzer, const std::string& group);
/// Adds a finding for each series of send() or poll() calls that threw.
void find_schema_failures(Analyzer& analyzer);

}  // namespace kafkasim::sim
