// The key `client`, and the messages for settings that belong to another client library.
#pragma once

#include <string>

#include "sim/scenario/sections/section.hpp"

namespace kafkasim::sim {

/// Reads the key `client` of a producer, a consumer group or a pipeline. `name` is remembered for the timeline.
ClientKind read_client(Context& context, const SectionReader& section, const std::string& name);

/// Reports a setting that `section` lacks, if it belongs to the other library or to librdkafka's other client. Returns
/// whether it did.
bool report_foreign_setting(Context& context, const Field& field, Section section);

/// Completes the settings of a librdkafka client, and reports the combinations that the library rejects.
void finish_librdkafka(Context& context, const UserSettings& user, const Place& place, ProducerConfig& config);
void finish_librdkafka(Context& context, const UserSettings& user, const Place& place, ConsumerConfig& config);

/// Report the settings that are not modelled together with `on.refused: use_retry` or `heartbeats: between_records`.
void check_refusals(Context& context, const UserSettings& user, const ProducerConfig& config);
void check_heartbeats(Context& context, const UserSettings& user, const ConsumerConfig& config);

}  // namespace kafkasim::sim
