// The schema registry, the caches of its clients, and a record of what the serializers and deserializers did.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/id_map.hpp"
#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "sim/run/history/interval_set.hpp"
#include "sim/run/kernel/random.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {

/// A request to the registry that has not succeeded at once. It blocks send() or poll().
struct SchemaLookup {
  TopicId topic;
  int version = 0;
  Instant since{};
  Instant next{};             // when the client looks again
  Instant deadline = kNever;  // of the attempt that waits for a response; kNever between attempts
  int failures = 0;
  bool timed_out = false;  // the last failed attempt got no response, and not a refused connection
  bool failed = false;     // all attempts are used up, and the call has not thrown yet
  friend bool operator==(const SchemaLookup&, const SchemaLookup&) = default;
  FIELDS(topic, version, since, next, deadline, failures, timed_out, failed)
};

/// A step of one process, or a series of equal failures.
struct SchemaEvent {
  enum class Kind : std::uint8_t {
    registered,   // the registry accepted the new `version`
    writes,       // the process began to write `version`
    reads,        // the process, which has the version `other`, read its first record of `version`
    rejected,     // the registry rejected `version`, because it is incompatible with the version `other`
    unreadable,   // the process, which has the version `other`, could not read records of `version`
    unavailable,  // lookups of `version` failed
  };
  Kind kind = Kind::writes;
  HostIndex host = 0;
  TopicPartition partition;  // of the first record; a producer knows only the topic
  Offset offset{};
  int version = 0, other = 0;
  int breaking = 0;        // the version whose change makes the two incompatible
  bool timed_out = false;  // of `unavailable`
  Instant since{};         // when the first call began
  Instant first{}, last{};
  std::uint64_t event = 0;
  std::int64_t count = 0;
  friend bool operator==(const SchemaEvent&, const SchemaEvent&) = default;
  FIELDS(kind, host, partition, offset, version, other, breaking, timed_out, since, first, last, event, count)
};

/// The part of a client that ends with its process.
struct SchemaProcess {
  std::set<std::pair<TopicId, int>> cache;
  std::optional<SchemaLookup> lookup;
  std::optional<SchemaEvent> stuck;                     // the incompatible record at which every poll() throws
  std::set<std::pair<TopicPartition, Offset>> failing;  // the records of the last poll that `on.failure` handles
  std::vector<std::size_t> events;                      // its part of RegistryState::events
  bool blocked() const { return lookup && !lookup->failed; }
  friend bool operator==(const SchemaProcess&, const SchemaProcess&) = default;
  FIELDS(cache, lookup, stuck, failing, events)
};

struct SchemaClient {
  int version = 0;  // of its application; 0 if the host is no Kafka client
  Stream backoff;
  std::map<int, IntervalSet> written;  // the indices of a producer's records by version, from version 2 on
  SchemaProcess process;
  friend bool operator==(const SchemaClient&, const SchemaClient&) = default;
  FIELDS(version, backoff, written, process)
};

struct RegistryState {
  HostIndex host = 0;
  IdMap<TopicId, std::vector<int>> subjects;     // the versions of each topic, in the order of their registration
  std::vector<SchemaClient> clients;             // by host
  std::vector<SchemaEvent> events;
  friend bool operator==(const RegistryState&, const RegistryState&) = default;
  FIELDS(host, subjects, clients, events)
};

}  // namespace kafkasim::sim
