// An upper bound on the simulator's speed. This benchmark runs the message flow of the two large workloads over flat
// arrays, with the simulator's own event queue, fingerprint, random draws, gap meters and histograms. It has no faults,
// no rare paths and no copyable state, and its events differ slightly from the simulator's. A real run can approach its
// speed but not reach it.
#include <algorithm>
#include <array>
#include <cstddef>
#include <deque>
#include <string>
#include <utility>
#include <vector>

#include "core/base/invariant.hpp"
#include "sim/run/history/gap_meter.hpp"
#include "sim/run/history/histogram.hpp"
#include "sim/run/kernel/chooser.hpp"
#include "sim/run/kernel/distribution.hpp"
#include "sim/run/kernel/scheduler.hpp"
#include "sim/scenario/model/values.hpp"
#include "tests/bench/benchmark.hpp"

namespace kafkasim::bench {
namespace {

constexpr std::size_t kBrokers = 3, kProducers = 3, kPartitions = 6;
constexpr std::size_t kFirstProducer = kBrokers, kFirstConsumer = kBrokers + kProducers;
constexpr std::size_t kMachines = kFirstConsumer + kPartitions;
constexpr Duration kSpan{2'000'000'000};
constexpr std::int64_t kFetchBytes = 120;  // the size of a fetch request, or of a response without records

struct Flow {
  Duration spacing;          // between the records of a producer
  std::int64_t records = 0;  // per batch
  std::int64_t bytes = 0;
  bool acks_all = false;
  bool consumed = false;  // each partition has one consumer
};

enum class Step : std::uint16_t { full, at_broker, served, at_producer, at_follower, replicated, at_consumer };

/// Records that were passed to send() at equal intervals. Each response that arrives in between starts a new run, so a
/// batch has three runs.
struct RecordRun {
  Instant first{};
  std::int64_t count = 0;
};
using Runs = std::array<RecordRun, 3>;

struct StoredBatch {
  std::int64_t base = 0, records = 0;
  std::size_t producer = 0;
  Runs runs;
  std::int64_t end() const { return base + records; }
  friend bool operator==(const StoredBatch& a, const StoredBatch& b) {
    return a.base == b.base && a.runs[0].first == b.runs[0].first;
  }
};

/// The newest batches of one replica.
class Log {
 public:
  std::uint64_t size() const { return size_; }
  std::int64_t end() const { return end_; }
  const StoredBatch& operator[](std::uint64_t number) const { return batches_[number % kCapacity]; }
  void push(const StoredBatch& batch) {
    batches_[size_++ % kCapacity] = batch;
    end_ = batch.end();
  }

 private:
  static constexpr std::size_t kCapacity = 1024;
  std::vector<StoredBatch> batches_ = std::vector<StoredBatch>(kCapacity);
  std::uint64_t size_ = 0;
  std::int64_t end_ = 0;
};

struct Message {
  enum class Kind : std::uint8_t { produce, replicate, consume } kind = Kind::produce;
  std::size_t from = 0;       // a machine
  std::size_t partition = 0;  // for a replica fetch: the leader
  StoredBatch batch;
  std::array<std::uint64_t, kPartitions> upto{};  // the response carries the batches before this index
};

class Cluster {
 public:
  explicit Cluster(const Flow& flow) : flow_{flow} {
    for (std::size_t p = 0; p < kProducers; ++p) start_batch(p);
    for (std::size_t leader = 0; leader < kBrokers; ++leader)
      for (std::size_t follower = 0; follower < kBrokers; ++follower)
        if (follower != leader) fetch(Message::Kind::replicate, follower, leader, leader);
    for (std::size_t tp = 0; flow_.consumed && tp < kPartitions; ++tp)
      fetch(Message::Kind::consume, kFirstConsumer + tp, tp % kBrokers, tp);
  }

  void run() {
    sim::Event event;
    while (scheduler_.next(event) && event.at < kStart + kSpan) step(event);
  }
  const sim::Scheduler& scheduler() const { return scheduler_; }

 private:
  void step(const sim::Event& event) {
    const std::size_t at = event.target;
    switch (static_cast<Step>(event.kind)) {
      case Step::full:
        return close_batch(at - kFirstProducer);
      case Step::at_broker:
        return queue(at, event.payload);
      case Step::served:
        return serve(at, event.payload);
      case Step::at_producer:
        return acknowledge(event.payload);
      case Step::at_follower:
        return schedule(scheduler_.now() + append_time(event.payload), at, Step::replicated, event.payload);
      case Step::replicated:
        return append_replicated(at, event.payload);
      case Step::at_consumer:
        return deliver(event.payload);
    }
  }

  // --- machines and messages ----------------------------------------------------------------------------------------
  Duration draw(const sim::Distribution& distribution, Choice choice) {
    return Duration{distribution.draw(chooser_.below(choice, ~std::uint64_t{0}))};
  }
  void schedule(Instant when, std::size_t machine, Step kind, std::uint32_t message) {
    scheduler_.schedule(when, static_cast<std::uint16_t>(machine), static_cast<std::uint16_t>(kind), message);
  }
  void send(std::size_t from, std::size_t to, Step kind, std::uint32_t message, std::int64_t bytes) {
    link_[from] = std::max(scheduler_.now(), link_[from]) + Duration{bytes * 8 / 10};  // 10 Gbit/s
    schedule(link_[from] + Duration{500'000} + draw(jitter_, Choice::network_delay), to, kind, message);
  }
  std::uint32_t new_message() {
    if (free_.empty()) {
      messages_.emplace_back();
      return static_cast<std::uint32_t>(messages_.size() - 1);
    }
    const std::uint32_t message = free_.back();
    free_.pop_back();
    return message;
  }

  // --- producers ----------------------------------------------------------------------------------------------------
  void start_batch(std::size_t producer) {
    began_[producer] = scheduler_.now();
    schedule(scheduler_.now() + flow_.spacing * flow_.records, kFirstProducer + producer, Step::full, 0);
  }

  void close_batch(std::size_t producer) {
    const std::uint32_t handle = new_message();
    Message& message = messages_[handle];
    message.kind = Message::Kind::produce;
    message.from = kFirstProducer + producer;
    message.partition = static_cast<std::size_t>(chooser_.below(Choice::sticky_partition, kPartitions));
    message.batch = {.records = flow_.records, .producer = producer, .runs = {}};
    Instant first = began_[producer];
    for (std::size_t i = 0; i < message.batch.runs.size(); ++i) {
      const std::int64_t count =
          flow_.records * static_cast<std::int64_t>(i + 1) / 3 - flow_.records * static_cast<std::int64_t>(i) / 3;
      message.batch.runs[i] = {first, count};
      first += flow_.spacing * count;
    }
    for (sim::GapMeter* gap : gaps(message)) gap->due(flow_.records, began_[producer]);
    send(message.from, message.partition % kBrokers, Step::at_broker, handle, flow_.bytes);
    start_batch(producer);
  }

  std::array<sim::GapMeter*, 3> gaps(const Message& message) {
    const std::size_t producer = message.batch.producer;
    return {&gap_[producer], &gap_by_partition_[producer][message.partition], &unavailable_[message.partition]};
  }

  void acknowledge(std::uint32_t handle) {
    const Message& message = messages_[handle];
    const Instant now = scheduler_.now();
    for (sim::GapMeter* gap : gaps(message)) gap->answered(flow_.records, now);
    for (const RecordRun& run : message.batch.runs)
      latency_[message.batch.producer].add_run(now - run.first, flow_.spacing, run.count);
    free_.push_back(handle);
  }

  // --- brokers ------------------------------------------------------------------------------------------------------
  // The time that an I/O thread or a fetcher thread needs to append the batches of a message.
  Duration append_time(std::uint32_t handle) {
    const Message& message = messages_[handle];
    std::uint64_t batches = message.kind == Message::Kind::produce ? 1 : 0;
    for (std::size_t tp = message.partition; message.kind == Message::Kind::replicate && tp < kPartitions;
         tp += kBrokers)
      batches += message.upto[tp] - logs_[message.from][tp].size();
    Duration work{};
    for (; batches > 0; --batches) work += draw(append_, Choice::service_time) + Duration{flow_.bytes / 2};
    return work;
  }

  void queue(std::size_t broker, std::uint32_t handle) {
    const Message& message = messages_[handle];
    Instant& network = network_threads_[broker][message.from % network_threads_[broker].size()];
    network = std::max(network, scheduler_.now()) + Duration{5'000};
    Duration work = draw(request_, Choice::service_time);
    if (message.kind == Message::Kind::produce) work += append_time(handle);
    auto& io = io_threads_[broker];
    Instant& thread = *std::min_element(io.begin(), io.end());
    thread = std::max(thread, network) + work;
    schedule(thread, broker, Step::served, handle);
  }

  void serve(std::size_t broker, std::uint32_t handle) {
    Message& message = messages_[handle];
    if (message.kind == Message::Kind::produce) return append(broker, handle);
    if (message.kind == Message::Kind::replicate) advance_high_watermarks(broker, message.from);
    pending_fetches_[broker].push_back(handle);
    complete_fetches(broker);
  }

  void append(std::size_t broker, std::uint32_t handle) {
    Message& message = messages_[handle];
    Log& log = logs_[broker][message.partition];
    message.batch.base = log.end();
    log.push(message.batch);
    pending_produces_[message.partition].push_back(handle);
    complete_produces(message.partition, flow_.acks_all ? high_watermark_[message.partition] : log.end());
    complete_fetches(broker);
  }

  void complete_produces(std::size_t tp, std::int64_t upto) {
    auto& waiting = pending_produces_[tp];
    for (; !waiting.empty() && messages_[waiting.front()].batch.end() <= upto; waiting.pop_front()) {
      const Message& message = messages_[waiting.front()];
      send(tp % kBrokers, message.from, Step::at_producer, waiting.front(), kFetchBytes);
    }
  }

  // A new fetch request tells the leader the log end offsets of the follower.
  void advance_high_watermarks(std::size_t leader, std::size_t follower) {
    for (std::size_t tp = leader; tp < kPartitions; tp += kBrokers) {
      known_end_[follower][tp] = logs_[follower][tp].end();
      std::int64_t replicated_end = logs_[leader][tp].end();
      for (std::size_t other = 0; other < kBrokers; ++other)
        if (other != leader) replicated_end = std::min(replicated_end, known_end_[other][tp]);
      if (replicated_end == high_watermark_[tp]) continue;
      INVARIANT(replicated_end > high_watermark_[tp], "a high watermark does not go back");
      high_watermark_[tp] = replicated_end;
      while (readable_[tp] < logs_[leader][tp].size() && logs_[leader][tp][readable_[tp]].end() <= replicated_end)
        ++readable_[tp];
      if (flow_.acks_all) complete_produces(tp, replicated_end);
    }
  }

  // Responds to the waiting fetch requests for which there is data now.
  void complete_fetches(std::size_t broker) {
    std::erase_if(pending_fetches_[broker], [&](std::uint32_t handle) {
      Message& message = messages_[handle];
      const bool is_replica_fetch = message.kind == Message::Kind::replicate;
      std::uint64_t batches = 0;
      for (std::size_t tp = message.partition; tp < kPartitions; tp += is_replica_fetch ? kBrokers : kPartitions) {
        message.upto[tp] = is_replica_fetch ? logs_[broker][tp].size() : readable_[tp];
        batches += message.upto[tp] - (is_replica_fetch ? logs_[message.from][tp].size() : delivered_[tp]);
      }
      if (batches == 0) return false;
      send(broker, message.from, is_replica_fetch ? Step::at_follower : Step::at_consumer, handle,
           kFetchBytes + static_cast<std::int64_t>(batches) * flow_.bytes);
      return true;
    });
  }

  // --- followers and consumers --------------------------------------------------------------------------------------
  void fetch(Message::Kind kind, std::size_t from, std::size_t leader, std::size_t partition) {
    const std::uint32_t handle = new_message();
    messages_[handle].kind = kind;
    messages_[handle].from = from;
    messages_[handle].partition = partition;
    send(from, leader, Step::at_broker, handle, kFetchBytes);
  }

  void append_replicated(std::size_t follower, std::uint32_t handle) {
    const std::size_t leader = messages_[handle].partition;
    for (std::size_t tp = leader; tp < kPartitions; tp += kBrokers) {
      Log& log = logs_[follower][tp];
      for (const std::uint64_t end = messages_[handle].upto[tp]; log.size() < end;) {
        const std::uint64_t next = log.size();
        log.push(logs_[leader][tp][next]);
        for (std::size_t other = 0; other < kBrokers; ++other)
          if (logs_[other][tp].size() > next) INVARIANT(logs_[other][tp][next] == log[next], "replicas hold the same");
      }
    }
    free_.push_back(handle);
    fetch(Message::Kind::replicate, follower, leader, leader);
  }

  void deliver(std::uint32_t handle) {
    const std::size_t tp = messages_[handle].partition;
    const Log& log = logs_[tp % kBrokers][tp];
    for (; delivered_[tp] < messages_[handle].upto[tp]; ++delivered_[tp])
      for (const RecordRun& run : log[delivered_[tp]].runs)
        end_to_end_.add_run(scheduler_.now() - run.first, flow_.spacing, run.count);
    free_.push_back(handle);
    fetch(Message::Kind::consume, kFirstConsumer + tp, tp % kBrokers, tp);
  }

  template <class T>
  using PerPartition = std::array<T, kPartitions>;

  Flow flow_;
  sim::Scheduler scheduler_;
  sim::SeededChooser chooser_{1};
  sim::Distribution request_ = sim::Distribution::lognormal(50'000, sim::Ratio{99, 100}, 300'000);
  sim::Distribution append_ = sim::Distribution::lognormal(20'000, sim::Ratio{99, 100}, 200'000);
  sim::Distribution jitter_ = sim::Distribution::uniform(0, 50'000);
  std::vector<Message> messages_;
  std::vector<std::uint32_t> free_;
  std::array<Instant, kMachines> link_{};  // the time until which each link is busy
  std::array<std::array<Instant, 3>, kBrokers> network_threads_{};
  std::array<std::array<Instant, 8>, kBrokers> io_threads_{};
  std::array<PerPartition<Log>, kBrokers> logs_;
  std::array<std::vector<std::uint32_t>, kBrokers> pending_fetches_;
  PerPartition<std::deque<std::uint32_t>> pending_produces_;
  std::array<PerPartition<std::int64_t>, kBrokers> known_end_{};
  PerPartition<std::int64_t> high_watermark_{};
  PerPartition<std::uint64_t> readable_{}, delivered_{};  // counted in batches
  std::array<Instant, kProducers> began_{};
  std::array<sim::GapMeter, kProducers> gap_;
  std::array<PerPartition<sim::GapMeter>, kProducers> gap_by_partition_;
  PerPartition<sim::GapMeter> unavailable_;
  std::array<sim::LatencyHistogram, kProducers> latency_;
  sim::LatencyHistogram end_to_end_;
};

class Lane final : public Program {
 public:
  explicit Lane(const Flow& flow) : flow_{flow} {}

  Round round() override {
    Cluster cluster{flow_};
    const double begin = cpu_nanoseconds();
    cluster.run();
    const double cpu = cpu_nanoseconds() - begin;
    digest_ = cluster.scheduler().fingerprint().hex();
    return {static_cast<double>(kSpan.count()) / cpu, cluster.scheduler().executing()};
  }
  std::string digest() const override { return digest_; }

 private:
  Flow flow_;
  std::string digest_;
};

}  // namespace

std::vector<Benchmark> lane_benchmarks() {
  const auto lane = [](std::string name, const Flow& flow) {
    return Benchmark{std::move(name), "x-real-time", [flow] { return std::make_unique<Lane>(flow); }};
  };
  return {lane("lane/2m", {Duration{1'482}, 75, 8'150, false, false}),
          lane("lane/1m", {Duration{3'000}, 150, 16'300, true, true})};
}

}  // namespace kafkasim::bench
