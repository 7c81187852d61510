// Writes messages and findings as JSON.
#pragma once

#include <string_view>

namespace kafkasim::sim {

class JsonWriter;
class Message;
struct Finding;
struct Incident;
struct Problem;
struct Result;

/// Writes {"id": ..., "args": {...}}, or null for an empty message. Times and durations are in seconds, sizes in bytes,
/// and rates in records per second.
void write_message(JsonWriter& json, std::string_view key, const Message& message);

/// The `reason` of a key event in JSON has the states themselves. Their intervals are in the finding.
Message without_intervals(const Message& reason);

/// Writes a finding as a JSON object.
void write_finding(JsonWriter& json, const Finding& finding);
/// Writes a problem of the result as a JSON object.
void write_problem(JsonWriter& json, const Result& result, const Problem& problem);
/// Writes an incident as a JSON object.
void write_incident(JsonWriter& json, const Incident& incident);

}  // namespace kafkasim::sim
