// The sampled graph of waits and the impairments, for small scenarios whose causes are known.
#include <algorithm>
#include <map>
#include <set>
#include <sstream>
#include <string>

#include <fmt/format.h>

#include "sim/common/util/strings.hpp"
#include "sim/record/facts/control_facts.hpp"
#include "sim/record/recorder/activity.hpp"
#include "sim/record/recorder/impairment_tracker.hpp"
#include "sim/record/recorder/waits/wait_sampler.hpp"
#include "sim/run/simulation/simulation.hpp"
#include "sim/scenario/reader/reader.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim {
namespace waits_test {

// Warnings are allowed, because many cases are doubtful on purpose.
std::shared_ptr<const Scenario> scenario_of(const std::string& yaml) {
  Loaded loaded = load_scenario("test.yaml", "name: waits\n" + yaml);
  if (loaded.scenarios.empty()) FAIL(render(loaded.diagnostics, false));
  return std::make_shared<const Scenario>(std::move(loaded.scenarios.front()));
}

// A run with the tracker and the sampler.
class Sampled : EventObserver {
 public:
  explicit Sampled(const std::string& yaml) : simulation_{scenario_of(yaml)} {
    simulation_.observe(this);
    simulation_.run();
    tracker.finish(world());
    sampler_.finish(world());
  }
  const World& world() const { return simulation_.world(); }
  HostIndex host(std::string_view name) const { return simulation_.view().find(name)->index; }

  // "crashed:broker 1".
  std::string label(std::size_t id) const {
    static const char* const kKinds[] = {"crashed",    "power_lost",      "shut_down", "halted",      "exited",
                                         "frozen",     "partitioned",     "held",      "dropped",     "slow_link",
                                         "lossy_link", "narrow_link",     "slow_disk", "disk_full",   "disk_failed",
                                         "data_lost",  "slow_processing", "sleeping",  "wrong_clock", "log_damaged"};
    return kKinds[static_cast<int>(impairments[id].kind)] + (":" + world().hosts[impairments[id].host].name);
  }

  // The share of each chain in the time that roots of this kind waited in [from, to).
  std::map<std::string, double> chains(std::string_view root, Instant from, Instant to) const {
    std::map<std::string, double> shares;
    double total = 0;
    for (const WaitRoot& candidate : facts.roots)
      for (const Backlog& backlog : candidate.backlog) {
        const Instant at = facts.samples[backlog.sample].at;
        if (name(facts.waits[candidate.wait].kind) != root || at < from || at >= to) continue;
        const Instant previous = backlog.sample == 0 ? kStart : facts.samples[backlog.sample - 1].at;
        const auto time = static_cast<double>((at - previous).count());
        walk(candidate.wait, backlog.sample, "", time, shares);
        total += time;
      }
    for (auto& [chain, share] : shares) share /= total;
    return shares;
  }

 private:
  void executing(const World& world, std::uint64_t number, const Event& event) override {
    tracker.before(world, {event.at, number}, event);
    sampler_.before(world, {event.at, number}, event);
  }
  void noted(const World& world, HostIndex host_index, const Note& note) override {
    if (const auto* failed = get_if<LogDirFailed>(&note)) tracker.log_dir_failed(world, host_index, failed->dir);
    if (sampler_.watches(note.index())) sampler_.noted(world, host_index, note);
  }
  void walk(WaitId id, std::uint32_t sample, std::string chain, double time,
            std::map<std::string, double>& shares) const {
    const Wait& wait = facts.waits[id];
    chain += wait.kind == WaitKind::impaired ? label(static_cast<std::size_t>(wait.impairment))
                                             : std::string{name(wait.kind)};
    std::vector<WaitId> targets;
    const auto covers = [sample](SampleRange range) { return range.first <= sample && sample < range.end; };
    for (const WaitEdge& edge : facts.edges)
      if (edge.from == id && std::ranges::any_of(edge.samples, covers)) targets.push_back(edge.to);
    if (targets.empty()) shares[chain] += time;
    for (const WaitId target : targets)
      walk(target, sample, chain + " ", time / static_cast<double>(targets.size()), shares);
  }

  Simulation simulation_;

 public:
  std::vector<Impairment> impairments;
  WaitFacts facts;
  ImpairmentTracker tracker{simulation_.world(), impairments};

 private:
  ControlFacts control_;  // one dedicated controller
  WaitSampler sampler_{simulation_.world(), tracker, control_, facts};
};

// Empty parts get a default: topic t with replicas 1, 2, 3, and producer p with 20 records per second.
struct Setup {
  std::string cluster{}, topic{}, producer{}, group{}, timeline{};

  std::string yaml(int seconds) const {
    const auto part = [](const std::string& text, const char* otherwise) { return text.empty() ? otherwise : text; };
    return "duration: " + std::to_string(seconds) + "s\nsettle: 0s\ncluster: {" + cluster + "}\n" +  //
           "topics: {t: {" + part(topic, "assignment: [[1, 2, 3]]") + "}}\n" +                       //
           "producers: {p: {topic: t, " + part(producer, "rate: 20/s") + "}}\n" +                    //
           (group.empty() ? "" : "consumers: {g: {topics: [t], " + group + "}}\n") +                 //
           (timeline.empty() ? "" : "timeline: [" + timeline + "]\n");
  }
};

// From second `from` to second `to`, the chain has at least this share of the time that roots of its kind wait.
struct Expected {
  int from = 0, to = 0;
  std::string chain;
  double share = 0.6;
};

struct ChainCase {
  Setup setup;
  std::vector<Expected> expected;
};

void check_chains(const std::vector<ChainCase>& cases) {
  for (const auto& [setup, expected] : cases) {
    const std::string yaml = setup.yaml(expected.back().to);
    const Sampled run{yaml};
    for (const auto& [from, to, chain, share] : expected) {
      auto shares = run.chains(chain.substr(0, chain.find(' ')), kStart + from * 1s, kStart + to * 1s);
      std::ostringstream found;
      for (const auto& [other, part] : shares) found << part << " " << other << "\n";
      INFO(yaml << "from " << from << " s: " << chain << "\nfound:\n" << found.str());
      CHECK(shares[chain] >= share);
    }
  }
}

const std::string kEarliest = "config: {auto.offset.reset: earliest}";
const std::string kTransactions = "rate: 20/s, transaction: {every: 1s}, config: {transactional.id: p}";
const std::string kCommittedOnly = "config: {auto.offset.reset: earliest, isolation.level: read_committed}";

// clang-format off
TEST_CASE("a producer's records wait for its settings and for their leader", "[waits]") {
  check_chains({
    {{.producer = "rate: 5/s, config: {linger.ms: 1000}"}, {{1, 4, "produce linger"}}},
    {{.cluster = "network: {clients: +50ms}",
      .producer = "rate: 100/s, value.size: 4KB, config: {max.in.flight.requests.per.connection: 1}"},
     {{2, 4, "produce in_flight_limit request network"}}},
    {{.producer = "rate: 20/s", .timeline = "{at: 0s, hold: InitProducerId request}"},
     {{1, 3, "produce producer_id request held:p"}}},
    {{.timeline = "{at: 0s, isolate: p}"},
     {{1, 2, "produce metadata request partitioned:p"}, {1, 2, "call metadata request partitioned:p"}}},
    {{.producer = "rate: 20/s, config: {buffer.memory: 20000}", .timeline = "{at: 2s, freeze: broker 1}"},
     {{3, 5, "call produce failover frozen:broker 1"}}},
    {{.timeline = "{at: 2s, drop: Produce request, from: p}"}, {{3, 8, "produce retry_backoff dropped:p"}}},
    {{.timeline = "{at: 2s, crash: broker 1}"}, {{3, 8, "produce failover crashed:broker 1"}}},
    {{.timeline = "{at: 2s, crash: [controller, broker 1]}"},
     {{3, 15, "produce failover controller crashed:controller 101"}}},
    {{.timeline = "{at: 2s, crash: broker 1, for: 1s}"}, {{7, 9, "produce failover starting crashed:broker 1"}}},
    {{.timeline = "{at: 2s, power_loss: broker 1}"},
     {{14, 20, "produce stale_leader request dead_connection power_lost:broker 1"}}},
    {{.timeline = "{at: 2s, isolate: broker 1, except: clients}"},
     {{3, 8, "produce failover partitioned:broker 1"},
      {14, 20, "produce stale_leader controller partitioned:broker 1"}}},
    {{.topic = "assignment: [[1]]", .timeline = "{at: 2s, shutdown: broker 1}"},
     {{5, 8, "produce metadata no_leader shut_down:broker 1"}}},
    {{.cluster = "brokers: 1, disk: {dirs: 2}", .topic = "partitions: 2",
      .producer = "rate: 20/s, partition: round_robin", .timeline = "{at: 2s, fill_disk: broker 1, dir: 2, for: 2s}"},
     {{6, 9, "produce metadata no_leader disk_full:broker 1"}}},
    {{.timeline = "{at: 2s, cut: p, from: broker 1, for: 4s}"},
     {{3, 6, "produce request partitioned:p"}, {7, 8, "produce request retransmission partitioned:p"}}},
  });
}

TEST_CASE("replication waits for the follower that holds the high watermark", "[waits]") {
  check_chains({
    // The slow link to the other follower is not the reason.
    {{.timeline = "{at: 1s, degrade: broker 3, latency: +1ms}, {at: 2s, freeze: broker 2}"},
     {{3, 8, "produce request replication follower frozen:broker 2", 0.99}}},
    {{.timeline = "{at: 2s, crash: [controller, broker 2]}"},
     {{3, 10, "produce request replication follower crashed:broker 2"},
      {12, 20, "produce request replication follower isr_change controller crashed:controller 101"}}},
    {{.topic = "assignment: [[1, 2]], config: {min.insync.replicas: 2}", .producer = "rate: 20/s, start: 4s",
      .timeline = "{at: 2s, shutdown: broker 2}"},
     {{5, 8, "produce rejected min_isr shut_down:broker 2"}}},
    {{.timeline = "{at: 1s, degrade: broker 2, latency: +10ms}"},
     {{2, 8, "produce request replication follower request network slow_link:broker 2"}}},
    {{.timeline = "{at: 2s, drop: Fetch request, from: broker 2, count: 1}"},
     {{2, 3, "produce request replication follower fetch_backoff"}}},
    {{.cluster = "config: {replica.fetch.min.bytes: 100000}"},
     {{2, 5, "produce request replication follower replica_fetch_wait", 0.4}}},
  });
}

TEST_CASE("a request waits for a link, a disk or a thread", "[waits]") {
  check_chains({
    {{.producer = "rate: 20/s, value.size: 10KB", .timeline = "{at: 1s, degrade: p, bandwidth: 1Mbit/s}"},
     {{3, 5, "produce in_flight_limit request bandwidth narrow_link:p"}}},
    {{.producer = "rate: 2/s", .timeline = "{at: 1s, degrade: p, loss: 50%}"},
     {{2, 20, "produce request retransmission lossy_link:p", 0.4}}},
    {{.cluster = "network: {clients: +50ms}", .producer = "rate: 2/s",
      .timeline = "{at: 1s, degrade: p, latency: +1ms}"},
     {{2, 8, "produce request network"}}},
    {{.topic = "assignment: [[1]], config: {flush.messages: 1}", .producer = "rate: 2/s",
      .timeline = "{at: 1s, slow_disk: broker 1, fsync: +200ms}"},
     {{2, 6, "produce request disk slow_disk:broker 1"}}},
    {{.topic = "assignment: [[1, 2]], config: {flush.messages: 1}", .producer = "rate: 2/s",
      .timeline = "{at: 1s, slow_disk: broker 2, fsync: +200ms}"},
     {{2, 6, "produce request replication follower request disk slow_disk:broker 2"}}},
    {{.cluster = "brokers: 1, config: {num.network.threads: 1, offsets.topic.replication.factor: 1}, "
                 "host: {page.cache: 1MiB}, disk: {throughput: 5MB/s}",
      .topic = "preload: {records: 500, value.size: 100KB}", .producer = "rate: 2/s", .group = kEarliest},
     {{7, 12, "produce request request_queue disk cold_read"}}},
    {{.producer = "rate: 20/s, config: {reconnect.backoff.ms: 3000, reconnect.backoff.max.ms: 3000}",
      .timeline = "{at: 5s, drop: Produce request, count: 1}"},
     {{6, 7, "produce request reconnect_backoff"}}},
  });
}

TEST_CASE("a group's records wait for the activity of their partition's owner", "[waits]") {
  check_chains({
    {{.group = "start: 5s, " + kEarliest},
     {{1, 5, "consume not_started"}, {6, 8, "consume rebalance initial_delay"}}},
    {{.group = "process: 1ms, " + kEarliest, .timeline = "{at: 8s, slow: g/1, process: 200ms}"},
     {{9, 12, "consume processing slow_processing:g/1"}}},
    {{.group = "poll.every: 1s, " + kEarliest}, {{12, 15, "consume between_polls"}}},
    {{.group = kEarliest, .timeline = "{at: 8s, sleep: g/1, for: 5s}"},
     {{9, 12, "consume between_polls sleeping:g/1"}}},
    {{.group = kEarliest, .timeline = "{at: 8s, pause: g/1}"}, {{9, 12, "consume paused"}}},
    {{.group = "on.failure: {fail: 100%, then: retry}, " + kEarliest}, {{9, 12, "consume retrying_record"}}},
    {{.group = "commit: sync, " + kEarliest, .timeline = "{at: 8s, hold: OffsetCommit request, from: g/1}"},
     {{9, 12, "consume committing coordinator request held:g/1"}, {9, 12, "call coordinator request held:g/1"}}},
    {{.group = kEarliest, .timeline = "{at: 0s, hold: OffsetFetch request, from: g/1}"},
     {{9, 12, "consume positioning coordinator request held:g/1"}}},
    {{.group = "config: {auto.offset.reset: earliest, fetch.min.bytes: 100000}"}, {{9, 12, "consume fetch_min_bytes"}}},
    {{.cluster = "network: {clients: +50ms}", .topic = "preload: {records: 5000, value.size: 1KB}",
      .group = "config: {auto.offset.reset: earliest, max.partition.fetch.bytes: 4096}"},
     {{9, 12, "consume fetch_size request network"}}},
    {{.topic = "assignment: [[1], [1]]", .producer = "rate: 20/s, partition: 0",
      .group = "config: {auto.offset.reset: earliest, fetch.max.wait.ms: 5000}",
      .timeline = "{at: 8s, pause: g/1, partitions: [t-0]}, {at: 10s, resume: g/1}"},
     {{11, 12, "consume fetch_wait"}}},
    {{.cluster = "racks: [a, b, c], "
                 "config: {replica.selector.class: org.apache.kafka.common.replica.RackAwareReplicaSelector}",
      .producer = "rate: 1/s", .group = "rack: b, config: {client.rack: b, auto.offset.reset: earliest}"},
     {{9, 14, "consume follower_high_watermark"}}},
    {{.producer = "rate: 20/s, config: {acks: 1}", .group = kEarliest, .timeline = "{at: 8s, freeze: broker 2}"},
     {{9, 12, "consume replication follower frozen:broker 2"}}},
    {{.producer = "rate: 5/s, config: {linger.ms: 1000}", .group = kEarliest}, {{9, 12, "consume produce linger"}}},
  });
}

TEST_CASE("a partition without an owner waits for its group", "[waits]") {
  const std::string two = "partitions: 2";
  check_chains({
    {{.group = kEarliest, .timeline = "{at: 8s, crash: g/1}"}, {{9, 12, "consume no_members crashed:g/1"}}},
    {{.topic = two, .group = "members: 2, " + kEarliest, .timeline = "{at: 12s, crash: g/1}, {at: 16s, join: g}"},
     {{13, 16, "consume session crashed:g/1"}, {20, 24, "rebalance session crashed:g/1"}}},
    {{.topic = two, .group = "members: 2, static: true, " + kEarliest, .timeline = "{at: 12s, shutdown: g/1}"},
     {{14, 16, "consume static_session shut_down:g/1"}}},
    {{.topic = two, .group = "on.revoked: 5s, config: {auto.offset.reset: earliest, heartbeat.interval.ms: 10000}",
      .timeline = "{at: 14s, join: g}"},
     {{15, 16, "rebalance rejoin heartbeat"}, {20, 23, "consume rebalance rejoin listener"}}},
    {{.topic = two, .group = kEarliest, .timeline = "{at: 8s, sleep: g/1, for: 20s}, {at: 9s, join: g}"},
     {{10, 16, "rebalance rejoin between_polls sleeping:g/1"}}},
    {{.group = kEarliest, .timeline = "{at: 8s, add_partitions: t, to: 2}"}, {{9, 12, "consume partition_unknown"}}},
    {{.cluster = "brokers: 1, config: {offsets.topic.replication.factor: 3}", .topic = two, .group = kEarliest},
     {{5, 8, "consume rejoin coordinator topic_missing"}}},
  });
}

TEST_CASE("open transactions hold read_committed consumers", "[waits]") {
  check_chains({
    {{.producer = kTransactions, .group = kCommittedOnly, .timeline = "{at: 8500ms, freeze: p}"},
     {{6, 8, "consume transaction", 0.3}, {9, 12, "consume transaction frozen:p"}}},
    {{.producer = "config: {transactional.id: p}", .group = "start: 3s, " + kCommittedOnly,
      .timeline = "{begin: p}, {send_offsets: p, group: g, offsets: {t-0: 0}}"},
     {{9, 12, "consume positioning pending_offsets transaction"}}},
    {{.cluster = "features: {transaction.version: 0}, config: {transaction.partition.verification.enable: false}",
      .producer = "config: {transactional.id: p, request.timeout.ms: 1000, delivery.timeout.ms: 1500, retries: 1}",
      .group = kCommittedOnly,
      .timeline = "{begin: p}, {id: late, hold: Produce request, from: p}, {send: p, records: 1}, {abort: p}, "
                  "{at: 8s, release: late}"},
     {{9, 12, "consume hanging_transaction held:p"}}},
    {{.topic = "assignment: [[1]]", .producer = "config: {transactional.id: p}",
      .timeline = "{begin: p}, {send: p, records: 1}, {at: 1s, crash: [broker 2, broker 3]}, {at: 15s, commit: p}"},
     {{16, 20, "call coordinator replication min_isr crashed:broker 2", 0.4}}},
  });
}

TEST_CASE("impairments follow the state of hosts and links", "[waits]") {
  // Each impairment with the whole seconds of its begin and end. The run ends at 20 s.
  const std::pair<Setup, std::string> cases[] = {
    {{.timeline = "{at: 2s, crash: broker 1, for: 2s}"}, "crashed:broker 1 2-7"},
    {{.timeline = "{at: 2s, crash: broker 1}, {at: 3s, power_loss: broker 1}, "
                  "{at: 4s, lose_data: broker 1, all: true}"},
     "crashed:broker 1 2-, power_lost:broker 1 3-, data_lost:broker 1 4-4"},
    {{.timeline = "{at: 2s, restart: broker 1, down: 2s}"}, "shut_down:broker 1 2-9"},
    {{.timeline = "{every: 8s from 2s, freeze: p, for: 1s}"}, "frozen:p 2-3, frozen:p 10-11, frozen:p 18-19"},
    {{.timeline = "{at: 2s, freeze: p, for: 3s}, {at: 4s, freeze: p, for: 3s}"}, "frozen:p 2-7"},
    {{.timeline = "{at: 2s, fail_disk: broker 1, for: 1s}"}, "disk_failed:broker 1 2-, halted:broker 1 2-"},
    {{.timeline = "{at: 2s, partition: [[broker 1, broker 2], [broker 3]]}, {at: 5s, heal: all}"},
     "partitioned:broker 3 2-5"},
    {{.timeline = "{at: 2s, degrade: p, latency: +5ms, loss: 1%, for: 2s}"}, "slow_link:p 2-4, lossy_link:p 2-4"},
    {{.timeline = "{at: 2s, drop: Produce request, count: 1}"}, "dropped:p 2-2"},
    {{.timeline = "{id: c, at: 2s, clock: p, by: +1h}, {at: 3s, slow_disk: broker 2, by: 10x}, {at: 5s, undo: c}"},
     "wrong_clock:p 2-5, slow_disk:broker 2 3-"},
    {{.group = "process: 2ms", .timeline = "{at: 8s, slow: g/1, process: 5ms}, {at: 9s, slow: g/1, process: 1ms}"},
     "slow_processing:g/1 8-9"},
    {{.group = kEarliest, .timeline = "{at: 8s, sleep: g/1, for: 3s}, {at: 15s, leave: g/1}"},
     "sleeping:g/1 8-11, shut_down:g/1 15-"},
    {{.group = "start: 1s, config: {auto.offset.reset: none}"}, "exited:g/1 4-"},
  };
  for (const auto& [setup, expected] : cases) {
    const Sampled run{setup.yaml(20)};
    std::vector<std::string> found;
    for (std::size_t id = 0; id < run.impairments.size(); ++id) {
      const Impairment& impairment = run.impairments[id];
      found.push_back(fmt::format("{} {}-", run.label(id), (impairment.begin.at - kStart) / 1s));
      if (impairment.end.known()) found.back() += std::to_string((impairment.end.at - kStart) / 1s);
    }
    INFO(setup.yaml(20));
    CHECK(joined(found, ", ") == expected);
  }
}
// clang-format on

TEST_CASE("the end of the traffic repairs impairments, also those of queues and their workers", "[waits]") {
  const Sampled run{R"(
duration: 5s
queues: { jobs: {} }
producers: { api: { queue: jobs, rate: 5/s } }
consumers: { work: { queue: jobs, process: 1ms } }
timeline: [{ at: 1s, slow: work/1, process: 10ms }, { at: 2s, freeze: work/1 }, { at: 3s, crash: jobs }]
)"};
  REQUIRE(run.impairments.size() == 3);
  CHECK(run.label(0) == "slow_processing:work/1");
  CHECK(run.label(1) == "frozen:work/1");
  CHECK(run.label(2) == "crashed:jobs");
  CHECK_FALSE(run.impairments[0].end.known());  // an application stays slow
  CHECK(run.impairments[1].end.at == kStart + 5s);
  CHECK(run.impairments[2].end.at == kStart + 5s);
}

TEST_CASE("queries for impairments respect their time and their order of precedence", "[waits]") {
  const Sampled run{Setup{.timeline = "{at: 1s, degrade: p, latency: +1ms}, {at: 2s, cut: p, from: broker 1, for: 1s}, "
                                      "{at: 4s, freeze: broker 1, for: 1s}"}
                        .yaml(10)};
  const HostIndex producer = run.host("p"), broker = run.host("broker 1");
  CHECK(run.tracker.between(producer, broker, kStart) == 1);
  CHECK(run.tracker.between(broker, producer, kStart) == 2);
  CHECK(run.tracker.between(producer, broker, kStart + 4s) == 2);
  CHECK_FALSE(run.tracker.between(producer, broker, kStart + 6s));  // 1 ms does not explain 4 s
  CHECK(run.tracker.between(producer, broker, kStart + 9900ms) == 0);
  CHECK(run.tracker.process_outage(broker, kStart + 5s) == 2);
  CHECK_FALSE(run.tracker.process_outage(broker, kStart + 6s));
}

TEST_CASE("backlogs, progress and activities have the numbers of the run", "[waits]") {
  const Sampled run{
      Setup{.topic = "preload: {records: 1000}",
            .producer = "rate: 1/s, start: 30s",
            .group = "start: 1s, process: 1s, config: {auto.offset.reset: earliest, max.poll.records: 100}"}
          .yaml(10)};
  const auto root = std::ranges::find_if(run.facts.roots, [&](const WaitRoot& candidate) {
    return run.facts.waits[candidate.wait].kind == WaitKind::consume;
  });
  REQUIRE(root != run.facts.roots.end());
  CHECK(root->backlog.back().records == 995);
  CHECK(root->backlog.back().age == 10s);
  const ProgressPoint& point = run.facts.progress.at(0).points.back();
  CHECK(point.log_end == 1000);
  CHECK(point.position == 5);  // the group forms after 4 s; poll() returned 100 records, and each takes 1 s
  CHECK(point.owner == run.host("g/1"));
  const auto activity = activity_of(run.world(), run.host("g/1"));
  REQUIRE(activity);
  CHECK(activity->first.kind == WaitKind::processing);
  CHECK(Duration{activity->first.limit} == 1s);
  CHECK((activity->second - kStart) / 1s == 4);
}

}  // namespace waits_test
}  // namespace kafkasim::sim
