// The serializers and deserializers that use the schema registry. Call these functions only if World::registry exists.
#pragma once

#include "sim/run/world/world.hpp"

namespace kafkasim::sim {

/// Creates World::registry, with version 1 of each topic registered. All other hosts must exist.
void create_registry(World& world, Host& host);
/// The application on this host uses the version from its next start on.
void set_schema_version(World& world, HostIndex host, int version);
/// A process has ended, and its cache with it.
void forget_schemas(World& world, HostIndex host);

// --- producers ------------------------------------------------------------------------------------------------------

enum class Serialized : std::uint8_t { done, failed, blocked };
/// Runs the serializer for one record, as the first step of send(). `done`: the run has its serialized size. `failed`:
/// send() has thrown, and the failure is reported. `blocked`: call it again when the application can send again.
Serialized serialize(World& world, ProducerDriver& driver, RecordRun& run, TopicId topic);
/// Continues the lookup that blocks send(), if there is one.
void resume_serializer(World& world, ProducerDriver& driver);
/// When that lookup continues; kNever if there is none.
Instant serializer_due(const World& world, const ProducerDriver& driver);

// --- consumers ------------------------------------------------------------------------------------------------------

/// Runs the deserializer, as the last step of poll(). It removes the records that poll() does not return, and it sets
/// the exception if poll() throws.
void deserialize(World& world, ConsumerDriver& driver, PollReturned& polled);
/// Continues the lookup that blocks poll(), if there is one. Returns whether the member still waits.
bool waits_for_registry(World& world, ConsumerDriver& driver);
/// Whether deserialize() has left this record to `on.failure`.
bool is_unreadable(const World& world, const ConsumerDriver& driver, const UnprocessedRecord& record);

}  // namespace kafkasim::sim
