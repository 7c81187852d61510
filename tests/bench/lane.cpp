// The ceiling: the message flow of the two large workloads over flat arrays, with the simulator's own event queue,
// fingerprint, draws, gap meters and histograms. There is no fault, no rare path and no state that could be copied half
// way, and its events are not quite those of the simulator: what a whole run can get near, not reach.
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
constexpr std::int64_t kSmall = 120;  // bytes of a fetch

struct Flow {
  Duration spacing;          // between the records of a producer
  std::int64_t records = 0;  // of a batch
  std::int64_t bytes = 0;
  bool acks_all = false;
  bool consumed = false;  // by a consumer a partition
};

enum class Step : std::uint16_t { full, at_broker, served, at_producer, at_follower, copied, at_consumer };

/// Records handed over at equal distances. Each answer in between begins a run of its own: three a batch.
struct Spaced {
  Instant first{};
  std::int64_t count = 0;
};
using Runs = std::array<Spaced, 3>;

struct Held {
  std::int64_t base = 0, records = 0;
  std::size_t producer = 0;
  Runs runs;
  std::int64_t end() const { return base + records; }
  friend bool operator==(const Held& a, const Held& b) {
    return a.base == b.base && a.runs[0].first == b.runs[0].first;
  }
};

/// The newest batches of one replica.
class Log {
 public:
  std::uint64_t size() const { return size_; }
  std::int64_t end() const { return end_; }
  const Held& operator[](std::uint64_t number) const { return held_[number % kHeld]; }
  void push(const Held& batch) {
    held_[size_++ % kHeld] = batch;
    end_ = batch.end();
  }

 private:
  static constexpr std::size_t kHeld = 1024;
  std::vector<Held> held_ = std::vector<Held>(kHeld);
  std::uint64_t size_ = 0;
  std::int64_t end_ = 0;
};

struct Message {
  enum class Kind : std::uint8_t { produce, copy, consume } kind = Kind::produce;
  std::size_t from = 0;       // a machine
  std::size_t partition = 0;  // of a copy: its leader
  Held batch;
  std::array<std::uint64_t, kPartitions> upto{};  // batches that an answer brings
};

class Cluster {
 public:
  explicit Cluster(const Flow& flow) : flow_{flow} {
    for (std::size_t p = 0; p < kProducers; ++p) fill(p);
    for (std::size_t leader = 0; leader < kBrokers; ++leader)
      for (std::size_t follower = 0; follower < kBrokers; ++follower)
        if (follower != leader) fetch(Message::Kind::copy, follower, leader, leader);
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
        return schedule(scheduler_.now() + work_of(event.payload), at, Step::copied, event.payload);
      case Step::copied:
        return append_copies(at, event.payload);
      case Step::at_consumer:
        return deliver(event.payload);
    }
  }

  // --- machines and messages ----------------------------------------------------------------------------------------
  Duration draw(const sim::Distribution& of, Choice what) {
    return Duration{of.draw(chooser_.below(what, ~std::uint64_t{0}))};
  }
  void schedule(Instant when, std::size_t machine, Step what, std::uint32_t message) {
    scheduler_.schedule(when, static_cast<std::uint16_t>(machine), static_cast<std::uint16_t>(what), message);
  }
  void send(std::size_t from, std::size_t to, Step what, std::uint32_t message, std::int64_t bytes) {
    link_[from] = std::max(scheduler_.now(), link_[from]) + Duration{bytes * 8 / 10};  // 10 Gbit/s
    schedule(link_[from] + Duration{500'000} + draw(jitter_, Choice::network_delay), to, what, message);
  }
  std::uint32_t take() {
    if (free_.empty()) {
      messages_.emplace_back();
      return static_cast<std::uint32_t>(messages_.size() - 1);
    }
    const std::uint32_t message = free_.back();
    free_.pop_back();
    return message;
  }

  // --- producers ----------------------------------------------------------------------------------------------------
  // The next batch of that producer begins.
  void fill(std::size_t producer) {
    began_[producer] = scheduler_.now();
    schedule(scheduler_.now() + flow_.spacing * flow_.records, kFirstProducer + producer, Step::full, 0);
  }

  void close_batch(std::size_t producer) {
    const std::uint32_t handle = take();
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
    fill(producer);
  }

  std::array<sim::GapMeter*, 3> gaps(const Message& message) {
    const std::size_t producer = message.batch.producer;
    return {&gap_[producer], &gap_by_partition_[producer][message.partition], &unavailable_[message.partition]};
  }

  void acknowledge(std::uint32_t handle) {
    const Message& message = messages_[handle];
    const Instant now = scheduler_.now();
    for (sim::GapMeter* gap : gaps(message)) gap->answered(flow_.records, now);
    for (const Spaced& run : message.batch.runs)
      latency_[message.batch.producer].add_run(now - run.first, flow_.spacing, run.count);
    free_.push_back(handle);
  }

  // --- brokers ------------------------------------------------------------------------------------------------------
  // What an io thread, or a fetcher thread, does with the batches of a message.
  Duration work_of(std::uint32_t handle) {
    const Message& message = messages_[handle];
    std::uint64_t batches = message.kind == Message::Kind::produce ? 1 : 0;
    for (std::size_t tp = message.partition; message.kind == Message::Kind::copy && tp < kPartitions; tp += kBrokers)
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
    if (message.kind == Message::Kind::produce) work += work_of(handle);
    auto& io = io_threads_[broker];
    Instant& thread = *std::min_element(io.begin(), io.end());
    thread = std::max(thread, network) + work;
    schedule(thread, broker, Step::served, handle);
  }

  void serve(std::size_t broker, std::uint32_t handle) {
    Message& message = messages_[handle];
    if (message.kind == Message::Kind::produce) return append(broker, handle);
    if (message.kind == Message::Kind::copy) see_progress(broker, message.from);
    waiting_[broker].push_back(handle);
    answer_fetches(broker);
  }

  void append(std::size_t broker, std::uint32_t handle) {
    Message& message = messages_[handle];
    Log& log = logs_[broker][message.partition];
    message.batch.base = log.end();
    log.push(message.batch);
    unanswered_[message.partition].push_back(handle);
    answer_produces(message.partition, flow_.acks_all ? committed_[message.partition] : log.end());
    answer_fetches(broker);
  }

  void answer_produces(std::size_t tp, std::int64_t upto) {
    auto& waiting = unanswered_[tp];
    for (; !waiting.empty() && messages_[waiting.front()].batch.end() <= upto; waiting.pop_front()) {
      const Message& message = messages_[waiting.front()];
      send(tp % kBrokers, message.from, Step::at_producer, waiting.front(), kSmall);
    }
  }

  // A follower fetches again: it has all that its log holds.
  void see_progress(std::size_t leader, std::size_t follower) {
    for (std::size_t tp = leader; tp < kPartitions; tp += kBrokers) {
      known_end_[follower][tp] = logs_[follower][tp].end();
      std::int64_t everywhere = logs_[leader][tp].end();
      for (std::size_t other = 0; other < kBrokers; ++other)
        if (other != leader) everywhere = std::min(everywhere, known_end_[other][tp]);
      if (everywhere == committed_[tp]) continue;
      INVARIANT(everywhere > committed_[tp], "a high watermark does not go back");
      committed_[tp] = everywhere;
      while (readable_[tp] < logs_[leader][tp].size() && logs_[leader][tp][readable_[tp]].end() <= everywhere)
        ++readable_[tp];
      if (flow_.acks_all) answer_produces(tp, everywhere);
    }
  }

  // Those that there is something for now.
  void answer_fetches(std::size_t broker) {
    std::erase_if(waiting_[broker], [&](std::uint32_t handle) {
      Message& message = messages_[handle];
      const bool copies = message.kind == Message::Kind::copy;
      std::uint64_t batches = 0;
      for (std::size_t tp = message.partition; tp < kPartitions; tp += copies ? kBrokers : kPartitions) {
        message.upto[tp] = copies ? logs_[broker][tp].size() : readable_[tp];
        batches += message.upto[tp] - (copies ? logs_[message.from][tp].size() : delivered_[tp]);
      }
      if (batches == 0) return false;
      send(broker, message.from, copies ? Step::at_follower : Step::at_consumer, handle,
           kSmall + static_cast<std::int64_t>(batches) * flow_.bytes);
      return true;
    });
  }

  // --- readers ------------------------------------------------------------------------------------------------------
  void fetch(Message::Kind kind, std::size_t from, std::size_t leader, std::size_t partition) {
    const std::uint32_t handle = take();
    messages_[handle].kind = kind;
    messages_[handle].from = from;
    messages_[handle].partition = partition;
    send(from, leader, Step::at_broker, handle, kSmall);
  }

  void append_copies(std::size_t follower, std::uint32_t handle) {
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
    fetch(Message::Kind::copy, follower, leader, leader);
  }

  void deliver(std::uint32_t handle) {
    const std::size_t tp = messages_[handle].partition;
    const Log& log = logs_[tp % kBrokers][tp];
    for (; delivered_[tp] < messages_[handle].upto[tp]; ++delivered_[tp])
      for (const Spaced& run : log[delivered_[tp]].runs)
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
  std::array<Instant, kMachines> link_{};  // busy until
  std::array<std::array<Instant, 3>, kBrokers> network_threads_{};
  std::array<std::array<Instant, 8>, kBrokers> io_threads_{};
  std::array<PerPartition<Log>, kBrokers> logs_;
  std::array<std::vector<std::uint32_t>, kBrokers> waiting_;  // fetches
  PerPartition<std::deque<std::uint32_t>> unanswered_;        // produce requests
  std::array<PerPartition<std::int64_t>, kBrokers> known_end_{};
  PerPartition<std::int64_t> committed_{};
  PerPartition<std::uint64_t> readable_{}, delivered_{};  // batches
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
