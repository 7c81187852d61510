#include "tests/chaos/scenario.hpp"

#include <algorithm>
#include <vector>

#include "sim/run/expect/condition.hpp"
#include "sim/scenario/reader/reader.hpp"
#include "tests/chaos/clients.hpp"
#include "tests/chaos/control_plane.hpp"
#include "tests/chaos/faults.hpp"
#include "tests/chaos/features.hpp"

namespace kafkasim::chaos {
namespace {

std::string number(int value) { return std::to_string(value); }

class Writer {
 public:
  Writer(std::uint64_t seed, const Options& options)
      : seed_{seed},
        all_clients_{options.clients == Clients::all},
        operations_{options.operations},
        overlapping_{options.overlapping},
        draws_{seed} {
    cast_.brokers = draws_.of(std::vector<int>{1, 2, 3, 3, 3, 3, 4, 5});
    unclean_ = draws_.one_in(10);
    duration_ =
        draws_.between(8, 45) + (all_clients_ ? 10 : 0);  // the newer protocols take longer to assign partitions
    plane_ = generate_control_plane(options, cast_, draws_);
    all_clients_ = all_clients_ && cast_.release >= 206;
    if (operations_) cast_.added_brokers = draws_.between(0, 1);
  }

  std::string write() {
    const std::string seed = std::to_string(seed_);
    // After a deletion, a consumer can keep old metadata for 5 min and then retry its commit for another 5 min.
    const std::string settle = operations_ ? "15min" : "10min";
    return text({"name: chaos ", seed, "\nseed: ", seed, "\nduration: ", number(duration_), "s\nsettle: ", settle, "\n",
                 plane_.top_keys, cluster(), topics(), producers(), consumers(), timeline(), promises()});
  }

  Draft draft() {
    std::string scenario = write();
    return {std::move(scenario), cast_, duration_};
  }

 private:
  std::string cluster() {
    std::string config = "unclean.leader.election.enable: " + std::string{unclean_ ? "true" : "false"};
    const auto maybe = [&](const std::string& setting) {
      if (draws_.one_in(3)) config += ", " + setting;
    };
    maybe("replica.lag.time.max.ms: " + draws_.word({"2000", "6000", "15000"}));
    if (!cast_.zookeeper)
      maybe("broker.session.timeout.ms: " + draws_.word({"3000", "6000"}) + ", broker.heartbeat.interval.ms: 500");
    maybe("log.segment.bytes: " + draws_.word({"1048576", "2000000"}));
    maybe("num.io.threads: 1");
    maybe("queued.max.requests: 2");
    if (all_clients_ && cast_.release >= 400)
      config += ", group.consumer.min.session.timeout.ms: 6000, group.consumer.min.heartbeat.interval.ms: 1000";
    config += plane_.config;
    std::string world = plane_.keys;
    racks_ = draws_.one_in(4);
    if (racks_) world += ", racks: [a, b]";
    if (draws_.one_in(4))
      world += ", network: " + draws_.word({"{ jitter: 20ms }", "{ latency: 40ms }", "{ bandwidth: 20Mbit/s }",
                                            "{ between.racks: +5ms, clients: +10ms }"});
    if (draws_.one_in(6)) world += ", disk: { fsync: 20ms, writeback: 5s }";
    return text({"cluster: { brokers: ", number(cast_.brokers), world, ", config: { ", config, " } }\n"});
  }

  std::string topics() {
    std::string lines = "topics:\n";
    min_isr_ = 9;
    for (const char* name : {"a", "b"}) {
      if (*name == 'b' && draws_.one_in(2)) break;
      const int partitions = draws_.between(1, 3);
      const int replicas = draws_.between(1, std::min(3, cast_.brokers));
      const int min_isr = draws_.between(1, std::max(1, replicas - (draws_.one_in(4) ? 0 : 1)));
      min_isr_ = std::min(min_isr_, min_isr);
      topics_.push_back(name);
      for (int p = 0; p < partitions; ++p) cast_.partitions.push_back(std::string{name} + "-" + number(p));
      lines += "  " + std::string{name} + ": { partitions: " + number(partitions) +
               ", replication.factor: " + number(replicas) + ", config: { min.insync.replicas: " + number(min_isr) +
               " } }\n";
    }
    if (all_clients_)
      lines += "  out: { partitions: 2, replication.factor: " + number(std::min(3, cast_.brokers)) +
               ", config: { min.insync.replicas: " + number(std::min(2, cast_.brokers)) + " } }\n";
    return lines;
  }

  std::string java_producer(Producer& made) {
    made.acks = draws_.word({"all", "all", "all", "1", "0"});
    made.idempotent = made.acks == "all" && !draws_.one_in(3) && cast_.release >= 200;
    std::string config = "acks: " + made.acks;
    if (cast_.release >= 11) config += text({", enable.idempotence: ", made.idempotent ? "true" : "false"});
    const auto maybe = [&](const std::string& setting) {
      if (draws_.one_in(3)) config += ", " + setting;
    };
    maybe("linger.ms: " + draws_.word({"0", "20", "100"}));
    maybe("batch.size: " + draws_.word({"1000", "16384"}));
    maybe(text({"request.timeout.ms: ", draws_.word({"1000", "5000"}),
                cast_.release >= 201 ? ", delivery.timeout.ms: " + draws_.word({"6000", "20000"}) : ""}));
    maybe("max.in.flight.requests.per.connection: " + draws_.word({"1", "3"}));
    maybe("retries: " + draws_.word({"1", "5"}));
    maybe("buffer.memory: 40000, max.block.ms: 500");
    const std::vector<std::string> rates{"20/s", "100/s", all_clients_ ? "40/s" : "400/s",
                                         all_clients_ ? "poisson(30/s)" : "poisson(100/s)"};
    return text({"  ", made.name, ": { topic: ", draws_.of(topics_), ", rate: ", draws_.word(rates),
                 draws_.word({"", "", ", key: uniform(20)"}), ", config: { ", config, " } }\n"});
  }

  std::string producers() {
    std::string lines = "producers:\n";
    for (int i = 1, count = draws_.between(1, 2); i <= count; ++i) {
      Producer made;
      made.name = "p" + number(i);
      if (all_clients_ && draws_.one_in(2))
        lines += librdkafka_producer(made, draws_.of(topics_), draws_);
      else
        lines += java_producer(made);
      cast_.producers.push_back(made.name);
      producers_.push_back(made);
    }
    return lines;
  }

  std::string consumers() {
    if (all_clients_) {
      const Consumers generated = generate_consumers(topics_, cast_, draws_);
      delivery_expectations_ = generated.expectations;
      return generated.sections;
    }
    std::string lines;
    for (int i = 1, groups = draws_.between(0, 2); i <= groups; ++i) {
      const std::string name = "g" + number(i);
      const std::string commit = draws_.word({"auto", "auto", "sync", "async", "before"});
      const int members = draws_.between(1, 3);
      std::string config = "auto.offset.reset: earliest";
      const auto maybe = [&](const std::string& setting) {
        if (draws_.one_in(3)) config += ", " + setting;
      };
      maybe("session.timeout.ms: 6000, heartbeat.interval.ms: 1000");
      maybe("max.poll.records: 20");
      maybe("max.poll.interval.ms: 8000");
      maybe("partition.assignment.strategy: roundrobin");
      const std::string second = topics_.size() > 1 && draws_.one_in(2) ? ", " + topics_.back() : "";
      lines += text({"  ", name, ": { topics: [", topics_.front(), second, "], members: ", number(members),
                     ", process: ", draws_.word({"0ms", "1ms", "exp(2ms)"}), ", commit: ", commit, ", config: { ",
                     config, " } }\n"});
      cast_.groups.push_back(name);
      if (commit != "before") delivery_expectations_.push_back("skipped(" + name + ") == 0");
      for (int m = 1; m <= members; ++m) cast_.members.push_back(name + "/" + number(m));
    }
    return lines.empty() ? "" : "consumers:\n" + lines;
  }

  // These come before all faults, because they need a certain state. A damaged log counts as a power loss.
  std::vector<std::pair<int, std::string>> planned_operations() {
    std::vector<std::pair<int, std::string>> entries;
    if (cast_.added_brokers > 0)
      entries.emplace_back(100, "add_broker: " + number(cast_.brokers + 1) + (racks_ ? ", rack: a" : ""));
    if (operations_ && !all_clients_ && draws_.one_in(4)) {  // the newer consumers do not support `damage`
      entries.emplace_back(400, lasting("id: damaged, crash: leader of a-0", draws_));
      entries.emplace_back(410, "damage: damaged, partition: a-0, " + draws_.word({"cut: 30B", "append: 50B"}));
      ++power_losses_;
    }
    return entries;
  }

  // The run refuses this if the quorum still depends on the disk, which main.cpp accepts.
  void erase_voter(std::vector<std::pair<int, std::string>>& entries) {
    if (cast_.controller_is_broker || cast_.servers.size() < 3 || !draws_.one_in(3)) return;
    const int at = draws_.between(500, duration_ * 1000 - 2500);
    entries.emplace_back(at, "id: erased, crash: " + draws_.of(cast_.servers) + ", for: 2s");
    entries.emplace_back(at + draws_.between(1, 1900), "lose_data: erased, all: true");
  }

  // Half of the kinds are switched off; the others share up to eight entries.
  std::string timeline() {
    std::vector<const FaultKind*> on;
    for (const FaultKind& kind : fault_kinds())
      if (draws_.one_in(2)) on.push_back(&kind);
    for (const FaultKind& kind : client_fault_kinds())
      if (all_clients_ && !draws_.one_in(4)) on.insert(on.end(), 2, &kind);
    for (const FaultKind& kind : control_fault_kinds())
      if (!cast_.servers.empty() && !draws_.one_in(4)) on.insert(on.end(), 3, &kind);
    for (const FaultKind& kind : operation_kinds())
      if (operations_ && !draws_.one_in(3) && (cast_.release >= 204 || std::string_view{kind.name} != "cancel"))
        on.insert(on.end(), 3, &kind);
    std::vector<std::pair<int, std::string>> entries = planned_operations();
    const int first = overlapping_ ? draws_.between(500, duration_ * 1000 - 5500) : 500;
    const int last = overlapping_ ? first + 5000 : duration_ * 1000 - 500;
    for (int left = on.empty() ? 0 : draws_.between(overlapping_ ? 2 : 0, overlapping_ ? 3 : 8); left > 0; --left) {
      const FaultKind& kind = *draws_.of(on);
      const int at = draws_.between(first, last);
      const std::string what = kind.write(cast_, draws_);
      if (what.empty() || (kind.takes == Takes::topic && cast_.has_share_group)) continue;
      if (kind.takes == Takes::unflushed_data) ++power_losses_;
      if (kind.takes == Takes::broker) ++brokers_ended_;
      if (kind.takes == Takes::controller && cast_.controller_is_broker) ++brokers_ended_;
      if (kind.takes == Takes::topic) topic_deleted_ = true;
      if (kind.takes == Takes::producer) producer_crashed_ = true;
      entries.emplace_back(at, what);
    }
    erase_voter(entries);
    if (entries.empty()) return "";
    std::sort(entries.begin(), entries.end());
    std::string lines = "timeline:\n";
    for (const auto& [at, what] : entries) lines += "  - { at: " + number(at) + "ms, " + what + " }\n";
    return lines;
  }

  // What holds whatever strikes:
  // - acks=all without unclean election loses nothing while page caches survive, and with eligible leader replicas
  //   and min.insync.replicas of 2 nothing to one machine without power while no other process ends: the controller
  //   cannot tell a killed process from lost data, and when both are so the last known leader is elected (KIP-966);
  // - idempotent producers that live neither duplicate nor reorder what is not lost, until they raise their epoch by
  //   themselves: batches in flight then carry new sequences, and what the broker had stored of them is stored again
  //   (P-40, P-42; KAFKA-14034, KAFKA-14397, open);
  // - an idempotent librdkafka producer can report a record as delivered that no broker has written (L-20);
  // - releases before 2.7 can lose records when they truncate or write an ISR, so they guarantee nothing here;
  // - a group that commits what it has worked through skips nothing that stays.
  std::string promises() const {
    const bool elr_protects = cast_.release >= 401 && !operations_ && min_isr_ >= 2 && brokers_ended_ == 0;
    const bool durable = !unclean_ && !topic_deleted_ && cast_.release >= 207 &&
                         (power_losses_ == 0 || (power_losses_ == 1 && elr_protects));
    std::string lines;
    bool all_durable = durable;
    for (const Producer& one : producers_) {
      all_durable = all_durable && one.acks == "all";
      if (!durable || one.acks != "all") continue;
      if (!one.librdkafka || !one.idempotent) lines += "  - lost(" + one.name + ") == 0\n";
      if (one.idempotent && !producer_crashed_)
        for (const char* count : {"duplicated", "reordered"})
          lines += text({"  - any: [", count, "(", one.name, ") == 0, producer_epoch(", one.name, ") > 0]\n"});
    }
    for (const std::string& expectation : delivery_expectations_)
      if (all_durable) lines += "  - " + expectation + "\n";
    return lines.empty() ? "" : "expect:\n" + lines;
  }

  std::uint64_t seed_;
  bool all_clients_;
  bool operations_;
  bool overlapping_;
  Draws draws_;
  Cast cast_;
  ControlPlane plane_;
  bool racks_ = false;
  bool topic_deleted_ = false;
  bool unclean_ = false;
  int duration_ = 10;
  int min_isr_ = 1;
  int power_losses_ = 0;
  int brokers_ended_ = 0;
  bool producer_crashed_ = false;
  std::vector<std::string> topics_, delivery_expectations_;
  std::vector<Producer> producers_;
};

// Moves the traffic and the timeline to the second day of a run of two days.
std::string on_the_second_day(Draft draft) {
  constexpr int kShiftMs = 40 * 3'600'000;
  for (const std::string& producer : draft.cast().producers) draft.add_key(producer, "start: 40h, count: 1000");
  std::string scenario = draft.scenario();
  const std::string entry = "\n  - { at: ", duration = "\nduration: ";
  for (std::size_t at = scenario.find(entry); at != std::string::npos; at = scenario.find(entry, at)) {
    at += entry.size();
    scenario.replace(at, scenario.find("ms", at) - at, number(std::stoi(scenario.substr(at, 9)) + kShiftMs));
  }
  const std::size_t value = scenario.find(duration) + duration.size();
  return scenario.replace(value, scenario.find('\n', value) - value, "48h");
}

// Before Kafka 4.3, the first member that subscribes by pattern under the consumer protocol ends with INVALID_REQUEST.
bool can_start_warm(const Draft& draft) {
  for (const std::string& group : draft.cast().groups)
    if (draft.release() < 403 && draft.has_owner(group) && draft.has(group, "pattern:") &&
        draft.has(group, "group.protocol: consumer"))
      return false;
  return !draft.contains("preload:");
}

// Half of the scenarios that can start warm do so. The choice has its own random stream.
std::string with_drawn_start(const Draft& draft, std::string scenario, std::uint64_t seed) {
  Draws draws{Draws{seed}.next()};
  if (draws.one_in(2) && can_start_warm(draft)) scenario.insert(scenario.find("\nduration: "), "\nstart: warm");
  return scenario;
}

}  // namespace

std::string overlapping_scenario(std::uint64_t seed) {
  Draws draws{~seed};
  const bool two_days = seed % 10 == 0;
  Options options{.overlapping = true};
  options.control = draws.of(std::vector{Control::single, Control::single, Control::quorum, Control::zookeeper});
  const bool newest = options.control != Control::zookeeper && !two_days;
  if (newest && draws.one_in(2)) options.clients = Clients::all;
  options.operations = draws.one_in(6);
  Draft draft = Writer{seed, options}.draft();
  if (newest && draws.one_in(2)) add_features(draft, optional_features(), seed);
  for (const std::string& group : draft.cast().groups)
    if (draws.one_in(4) && draft.has_owner(group) && !draft.has(group, "start:") && !draft.contains(group + "/"))
      draft.add_key(group, "start: " + number(draft.draw_time(draws)) + "ms");
  return with_drawn_start(draft, two_days ? on_the_second_day(draft) : draft.scenario(), seed);
}

std::string single_feature_scenario(std::uint64_t seed) {
  // Of eight seeds, two each are plain, have all clients and have features. One has a quorum, and one has ZooKeeper.
  const std::uint64_t round = (seed - 1) / 8, place = (seed - 1) % 8;
  const std::uint64_t kind = place < 6 ? place % 3 : place - 3,
                      number = 1 + (place < 6 ? 2 * round + place / 3 : round);
  const Options options{.clients = kind == 1 ? Clients::all : Clients::classic,
                        .control = kind == 3   ? Control::quorum
                                   : kind == 4 ? Control::zookeeper
                                               : Control::single};
  Draft draft = Writer{number, options}.draft();
  if (kind == 2) add_features(draft, optional_features(), number);
  return with_drawn_start(draft, draft.scenario(), seed);
}

namespace {

// The scenario stays as it is if it names the last broker, which would no longer exist.
std::string with_brokers_from_zero(const std::string& text) {
  constexpr std::string_view kCluster = "\ncluster: { ";
  const std::size_t at = text.find(kCluster);
  if (at == std::string::npos) return text;
  const std::string changed = std::string{text}.insert(at + kCluster.size(), "first.broker: 0, ");
  sim::Loaded loaded = sim::load_scenario("chaos.yaml", changed);
  for (const sim::Scenario& scenario : loaded.scenarios) sim::check_conditions(scenario, loaded.diagnostics);
  return sim::has_errors(loaded.diagnostics) ? text : changed;
}

// These choices have their own random stream.
void add_recovery_and_controller_racks(Draft& draft, std::uint64_t seed) {
  Draws draws{Draws{~seed}.next()};
  if (draft.has("cluster", "racks:") && draft.has("cluster", "controllers:") && !draft.has("cluster", "combined:"))
    draft.add_key("cluster", "controllers.rack: " + draws.word({"a", "[a, b]"}));
  if (!draws.one_in(2)) return;
  const std::string key = draws.word({"wait: 15s", "limits: { p1: 2s }"});
  // The traffic cannot wait for the clients of a queue.
  if (!key.starts_with("wait") || !draft.contains("queue: ")) draft.add_key_at_top("recovery: { " + key + " }");
}

}  // namespace

std::string scenario_text(std::uint64_t seed) {
  Draws draws{~seed};
  Options options;
  options.control = draws.of(std::vector{Control::single, Control::quorum, Control::zookeeper});
  options.old_releases = draws.one_in(options.control == Control::zookeeper ? 2 : 4);
  options.clients = draws.one_in(2) ? Clients::all : Clients::classic;
  options.operations = draws.one_in(3);
  Draft draft = Writer{seed, options}.draft();
  if (draft.cast().brokers == 1 && draft.release() >= 11)
    draft.configure("cluster", "transaction.state.log.min.isr", "1");
  // On a slow network, a commit after each single record is slower than the producers.
  for (const std::string& group : draft.cast().groups)
    if (draft.contains("network:") && draft.has(group, "librdkafka")) draft.add_key(group, "consume: 50");
  if (draws.one_in(2)) add_features(draft, optional_features(), seed);
  // Not every client of the applications can fail over or read a damaged log.
  if (draws.one_in(2) && !draft.contains("fail_over") && !draft.contains("damage"))
    add_features(draft, applications(), seed);
  if (seed % 4 == 3) add_recovery_and_controller_racks(draft, seed);
  const std::string scenario = with_drawn_start(draft, draft.scenario(), seed);
  return seed % 3 == 0 && draft.cast().brokers > 1 ? with_brokers_from_zero(scenario) : scenario;
}

}  // namespace kafkasim::chaos
