#include "tests/chaos/features.hpp"

#include <array>
#include <string_view>
#include <vector>

namespace kafkasim::chaos {
namespace {

bool changes_partitions(const Draft& draft) {
  return draft.contains("add_partitions") || draft.contains("delete_topic");
}

void add_state_store(Draft& draft, Draws& draws) {
  if (!draft.has_owner("pipe") || changes_partitions(draft) || draft.contains("subscribe: pipe")) return;
  draft.add_key("pipe", text({"state.store: { restore.process: ", draws.word({"10us", "10us", "5ms"}),
                              ", persistent: ", draws.word({"true", "true", "false"}),
                              ", num.standby.replicas: ", draws.word({"0", "2"}), " }"}));
  if (draft.contains("effects(pipe, twice) == 0"))  // the metric is none without keys
    draft.add_line("expect", "- any: [overcounted(pipe) == 0, overcounted(pipe) == none]");
}

void add_compression(Draft& draft, Draws& draws) {
  for (const char* topic : {"a", "b"})
    if (draft.has_owner(topic) && draws.one_in(4))
      draft.configure(topic, "compression.type", draws.word({"uncompressed", "lz4", "zstd"}));
  for (const std::string& producer : draft.cast().producers) {
    draft.add_key(producer, "payload: " + draws.word({"json", "log", "random", "20x", "log then random at 6s"}));
    if (draws.one_in(3)) draft.add_key(producer, "headers: { traceparent: 55B }");
    draft.configure(producer, "compression.type", draws.word({"none", "gzip", "snappy", "lz4", "zstd"}));
  }
}

// The schemas and the partition table have their own topic, producer and group.
void add_schemas(Draft& draft, Draws& draws) {
  draft.add_line("registry", "compatibility: " + draws.word({"BACKWARD", "FORWARD", "FULL_TRANSITIVE", "NONE"}));
  const std::string change = draws.word({"add optional", "remove required", "add required", "change type"});
  draft.add_line("topics", "avro: { partitions: 3, schemas: { 2: " + change + " } }");
  const std::string table =
      draws.word({"", ", partition: { k0: [0, 1, 2] }", ", partition: { k0: 2, others: [0, 1] }"});
  draft.add_line("producers", "writer: { topic: avro, rate: 20/s, key: \"hot(50%, 5)\"" + table + " }");
  // A group that is stuck at a record would never settle, so the consumer closes or skips it.
  draft.add_line("consumers", text({"reader: { topics: [avro], members: ", draws.word({"1", "2"}),
                                    draws.word({"", ", on.failure: { fail: unreadable, then: skip }"}),
                                    ", config: { auto.offset.reset: earliest } }"}));
  for (const std::string client : {"writer", "reader"})
    if (!draws.one_in(4)) draft.add_entry(draft.draw_time(draws), "restart: " + client + ", schema: 2");
  if (draws.one_in(3)) return;
  const int at = draft.draw_time(draws);
  draft.add_entry(at, text({draws.word({"crash", "shutdown", "power_loss", "freeze", "isolate"}),
                            ": registry, for: ", draws.word({"2s", "9s"})}));
}

// Each fault ends within the shortest duration of a scenario.
void add_security(Draft& draft, Draws& draws) {
  std::vector<std::string> faults = {"acl: topic a, deny: [write]", "acl: topic a, principal: p1, deny: [all]",
                                     "expire: credential of p1", "expire: certificate of p1",
                                     "expire: certificate of broker 1"};
  if (draft.has_owner("g1")) {
    faults.push_back("acl: group g1, deny: [" + draws.word({"read", "all"}) + "]");
    if (!draft.cast().has_share_group) faults.emplace_back("acl: topic a, deny: [read]");
  }
  for (int left = draws.between(1, 3); left > 0; --left) {
    const int at = draws.between(0, 3000);
    draft.add_entry(at, text({draws.of(faults), ", for: ", std::to_string(draws.between(100, 4500)), "ms"}));
  }
  draft.configure("p1", "security.protocol", draws.word({"SASL_SSL", "SASL_SSL", "SSL"}));
  if (draws.one_in(2)) draft.configure("cluster", "security.inter.broker.protocol", "SSL");
  if (draws.one_in(2)) draft.configure("cluster", "connections.max.reauth.ms", "2000");
}

void add_transport_costs(Draft& draft, Draws& draws) {
  if (draws.one_in(2)) draft.add_to_map("cluster", "host", draws.word({"zero.copy: false", "page.cache: 0B"}));
  if (draws.one_in(2)) draft.add_to_map("cluster", "disk", draws.word({"seek: 1ms", "seek: 100us, access: random"}));
  if (draws.one_in(2)) draft.configure("cluster", "security.inter.broker.protocol", "SSL");
  for (const char* client : {"p1", "p2", "g1", "g2"})
    if (draft.has_owner(client) && draws.one_in(2)) draft.configure(client, "security.protocol", "SSL");
}

// Every quota is removed before the traffic ends, so that the run can settle.
void add_quotas(Draft& draft, Draws& draws) {
  std::vector<std::string> entities = {"default client", "default user", "default user, client: default"};
  for (const std::string& group : draft.cast().groups) entities.push_back(group);
  for (int left = draws.between(1, 2); left > 0; --left) {
    const std::string key = draws.word({"producer_byte_rate", "consumer_byte_rate", "request_percentage"});
    const std::string quota = text({"quota: ", draws.of(entities), ", ", key, ": "});
    const std::string limit =
        key == "request_percentage" ? draws.word({"0.05", "0.5"}) : draws.word({"5KB/s", "50KB/s", "1MB/s"});
    const int last = draft.duration_ms() - 500, at = draws.between(0, last - 1);
    draft.add_entry(at, quota + limit);
    draft.add_entry(draws.between(at + 1, last), quota + "none");
  }
}

// A `start` changes the version only of a server that another entry has stopped.
void add_upgrade(Draft& draft, Draws& draws) {
  for (int left = draws.between(1, 4); left > 0; --left) {
    const int at = draft.draw_time(draws);
    draft.add_entry(at, text({draws.word({"finalize: ", "finalize: ", "start: all brokers, version: ",
                                          "start: all controllers, version: "}),
                              draws.word({"4.1", "4.2"})}));
  }
}

void add_monitoring(Draft& draft, Draws& draws) {
  draft.add_line("monitoring", "every: " + draws.word({"500ms", "1s", "5s", "15s"}));
  if (draws.one_in(3)) draft.add_line("monitoring", "phase: 0s");
  draft.add_line("monitoring", "collection: " + draws.word({"strimzi", "awesome-prometheus-alerts", "all"}));
  draft.add_line(
      "monitoring",
      text({"alerts: { UnderReplicatedPartitions: { for: ", draws.word({"0s", "2s"}),
            ", threshold: ", draws.word({"0", "1"}), " }, Custom: { when: \"",
            draws.word({"offline() > 0", "max(under_min_isr()) > 0", "elections() > 1", "alerts_fired() > 0"}),
            "\", for: ", draws.word({"0s", "3s"}), " } }"}));
}

void add_mirror(Draft& draft, Draws& draws) {
  if (changes_partitions(draft)) return;
  draft.add_line("mirror", "latency: " + draws.word({"5ms", "40ms", "300ms"}));
  draft.add_line("mirror",
                 text({"config: { emit.checkpoints.interval.seconds: 2, sync.group.offsets.interval.seconds: 3",
                       ", sync.group.offsets.enabled: ", draws.word({"true", "false"}),
                       ", offset.flush.interval.ms: ", draws.word({"1000", "60000"}),
                       ", exactly.once.source.support: ", draws.word({"disabled", "disabled", "enabled"}), " }"}));
  for (int left = draws.between(1, 2); left > 0; --left) {
    const int at = draft.draw_time(draws);
    draft.add_entry(at, text({draws.word({"crash", "freeze", "shutdown", "isolate", "power_loss"}),
                              ": mirror, for: ", draws.word({"100ms", "2s", "5s"})}));
  }
  // Only the scenarios with all kinds of client have the topic `out`. Some of those clients cannot fail over.
  if (draft.has_owner("out") || draft.has_owner("avro") || draws.one_in(3)) return;
  // No other entry may act on a client after its failover, so the failover is the last one.
  draft.add_entry(draft.duration_ms() - 200,
                  "fail_over: clients, offsets: " + draws.word({"synced", "translated", "same", "earliest", "latest"}));
  draft.drop_expectations("-");  // they hold for one cluster
}

constexpr std::array kFeatures{
    Feature{"state store", 1, 0, add_state_store},
    Feature{"compression", 2, 201, add_compression},
    Feature{"schemas", 3, 0, add_schemas},
    Feature{"security", 2, 202, add_security},
    Feature{"transport costs", 2, 0, add_transport_costs},
    Feature{"quotas", 2, 11, add_quotas},
    Feature{"upgrade", 3, 403, add_upgrade},
    Feature{"monitoring", 2, 0, add_monitoring},
    Feature{"mirror", 3, 305, add_mirror},
};

}  // namespace

std::span<const Feature> optional_features() { return kFeatures; }

void add_features(Draft& draft, std::span<const Feature> features, std::uint64_t seed) {
  for (const Feature& feature : features) {
    std::uint64_t state = seed;
    for (const char letter : feature.name) state = Draws{state + static_cast<std::uint64_t>(letter)}.next();
    Draws draws{state};
    if (draws.one_in(feature.one_in) && draft.release() >= feature.since) feature.add(draft, draws);
  }
}

}  // namespace kafkasim::chaos
