// Everything a run consists of, as plain data. The folders next to this file act on it; Simulation wraps it.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/base/boxed.hpp"
#include "core/base/special_members.hpp"
#include "core/protocol/catalogue.hpp"
#include "sim/run/history/controller_history.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/history/interval_set.hpp"
#include "sim/run/history/latency_split.hpp"
#include "sim/run/history/processing_state.hpp"
#include "sim/run/history/single_copies.hpp"
#include "sim/run/kernel/random_streams.hpp"
#include "sim/run/kernel/scheduler.hpp"
#include "sim/run/net/network.hpp"
#include "sim/run/world/applied_metadata.hpp"
#include "sim/run/world/consumer_driver.hpp"
#include "sim/run/world/costs.hpp"
#include "sim/run/world/domains.hpp"
#include "sim/run/world/hooks.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/invariants.hpp"
#include "sim/run/world/lag_cache.hpp"
#include "sim/run/world/metric_history.hpp"
#include "sim/run/world/producer_driver.hpp"
#include "sim/run/world/queue_state.hpp"
#include "sim/run/world/slow_records.hpp"
#include "sim/run/world/timeline.hpp"
#include "sim/run/world/view.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::core {
class ZooKeeper;
}

namespace kafkasim::sim {

/// Phases of a run: traffic until the duration is over, then settling, then over.
enum class Phase : std::uint8_t { traffic, settling, over };

struct NameIndex;
struct TimelineConditions;

/// What never changes during a run; shared by copies.
struct Plan {
  std::shared_ptr<const Scenario> scenario;
  CataloguePtr names;
  std::shared_ptr<const NameIndex> index;
  Hooks hooks;
  HostCosts costs;
  Distribution fsync;
  /// Old records are freed: see sim/run/simulation/history_gc.hpp and gc_roots.hpp.
  bool gc_enabled = false;
  bool no_broker_faults = false;         // the same: no process of theirs ends, and no disk loses anything
  bool each_send_seen = false;           // a `when` or `wait` for `sent`: no record is handed over later than it is due
  bool each_record_seen = false;         // the same of `processed`: an application wakes after each record
  bool compresses = false;               // some batch may be compressed
  bool one_by_one = false;               // some application looks at each of its records
  bool splits_keys = false;              // a producer can write one key or record to several partitions or topics
  std::vector<TopicId> compacted;        // topics of clients that are compacted at some time
  std::vector<KeyModel> preloaded_keys;  // by topic
  std::vector<std::size_t> acting;       // timeline entries that do more than look, in order: events name them by
  std::vector<std::uint32_t> acting_number;  // ... their number there, [entry]: one more `expect` renames none
  std::vector<std::size_t> watchful;         // entries that look at the world after each event
  std::shared_ptr<const TimelineConditions> conditions;

  bool compacts(TopicId topic) const { return std::find(compacted.begin(), compacted.end(), topic) != compacted.end(); }
};

struct Alerts;
class EventObserver;
struct SecurityState;
class ShareHistory;
struct MirrorState;
struct OmittedLoad;
class OutsideClients;
struct OutsideHistory;
struct QuotaState;
struct RegistryState;
struct StateStores;

struct World {
  World();
  SPECIAL_MEMBERS(World);

  std::shared_ptr<const Plan> plan;
  Scheduler scheduler;
  SeededStreams rng;
  Network network;
  std::vector<Host> hosts;
  Boxed<core::ZooKeeper> zookeeper;  // the state that all ZooKeeper servers share; empty in KRaft mode
  std::vector<ProducerDriver> producers;
  std::vector<ConsumerDriver> consumers;
  /// Members that may still process records of a partition from which another member has received records since.
  std::vector<HostIndex> overtaken_members;
  QueueSystems queues;
  Boxed<RegistryState> registry;  // empty without a schema registry
  Boxed<MirrorState> mirror;      // empty without a mirror
  Timeline timeline;
  Boxed<SecurityState> security;  // empty without `acl` and `expire`
  ControllerHistory controllers;
  TopicIncarnations incarnations;  // the topic ids after the deletions that were committed so far
  bool fetches_cross_racks = false;
  History history;
  Boxed<ShareHistory> shares;               // empty without a share group
  Boxed<QuotaState> quotas;                 // empty before the first `quota` entry
  Boxed<OutsideHistory> outside_history;    // empty without real applications
  std::shared_ptr<OutsideClients> outside;  // likewise; a world that has it must not be copied
  Invariants invariants;
  LatencySplits splits;
  std::shared_ptr<const OmittedLoad> omitted;  // null until `--focus` leaves load out; only metrics read it
  SingleCopies single_copies;
  LoadSampler load;
  MetricHistory metric_history;
  Boxed<Alerts> alerts;                      // empty without alert rules
  std::optional<HostIndex> metadata_holder;  // the running KRaft controller that has the committed truth
  MetadataImage last_metadata;               // the committed truth without such a controller
  AppliedMetadata applied_metadata;
  std::vector<std::map<RecordSource, IntervalSet>> processed;  // [group]: what one that deduplicates has written down
  SlowRecords slow_records;
  Boxed<StateStores> state_stores;  // empty without a pipeline that has one
  Phase phase = Phase::traffic;
  Instant active_at{};  // of the last note that an idle cluster does not make
  Duration skipped{};   // the idle time that the run has skipped
  Domains touched = domain::all;
  Domains awaited = domain::all;  // by the timeline, as of its last look; all: an entry has moved on since
  std::uint64_t next_incarnation = 1;
  std::int32_t next_client_node = 1001;
  Outbox outbox;                             // scratch; empty between events
  EventObserver* observer = nullptr;         // not state: sees, never acts
  mutable PartitionCounts partition_counts;  // the cache of View::partition_counts()
  mutable LagCache lag_cache;

  const Scenario& scenario() const { return *plan->scenario; }
  const Hooks& hooks() const { return plan->hooks; }
  Instant now() const { return scheduler.now(); }

  FIELDS(scheduler, rng, network, hosts, zookeeper, producers, consumers, queues, mirror, timeline, history, shares,
         invariants, splits, load, metric_history, alerts, metadata_holder, last_metadata, processed, slow_records,
         phase, touched, quotas, registry, security, state_stores, active_at, skipped, next_incarnation,
         next_client_node, outside_history, controllers, incarnations, fetches_cross_racks, single_copies,
         applied_metadata, overtaken_members)
  NOT_STATE(plan, outside, awaited, outbox, observer, partition_counts, lag_cache, omitted)
};

}  // namespace kafkasim::sim
