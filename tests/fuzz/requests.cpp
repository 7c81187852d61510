// Sends random requests to a whole cluster with faults. No request may reach an invariant, each response must have its
// layout, each loss must have a cause, and the replay with all observers must be the same run.
//
//   kafkasim_requests FIRST_SEED LAST_SEED
//
// Values come from earlier responses, so that groups, producers and transactions get beyond their first request.
#include <algorithm>
#include <bit>
#include <filesystem>
#include <iostream>
#include <random>

#include "core/base/client_quota.hpp"
#include "sim/api/run.hpp"
#include "sim/present/documents/run_documents.hpp"
#include "sim/scenario/reader/reader.hpp"
#include "tests/support/scripted_client.hpp"

namespace kafkasim::sim {
namespace {

using wire::Data;
using wire::Layout;

// The end of the scenario. Indented lines belong to `cluster`.
constexpr const char* kClusters[] = {
    "",
    "  controllers: 3\n",
    "  zookeeper: 3\nkafka: '3.9'\n",
    ("producers: { p: { topic: a, rate: 20/s, key: uniform(3) } }\n"
     "consumers: { sim: { topics: [a, b], deduplicate: id, config: { auto.offset.reset: earliest } } }\n"),
};

std::string scenario_text(std::uint64_t seed) {
  return std::string{R"(name: random requests
settle: 30s
outside: { app: { groups: [g] } }
topics:
  a: { partitions: 2, preload: { records: 30 } }
  b: { config: { cleanup.policy: compact, segment.ms: 500, min.cleanable.dirty.ratio: 0.01, delete.retention.ms: 100 } }
timeline:
  - { at: 1s..8s, drop: Produce response, to: app, count: 2 }
  - { at: 2s..9s, power_loss: random broker, for: 1s }
  - { at: 1s..9s, freeze: random broker, for: 1s }
  - { at: 1s..9s, isolate: app, for: 500ms }
  - { at: 1s..9s, reject: Produce, error: REQUEST_TIMED_OUT, topic: a, count: 3 }
  - { at: 1s..9s, reject: Produce, error: NOT_LEADER_OR_FOLLOWER, topic: b, for: 300ms }
  - { at: 1s..9s, reject: Fetch, error: OFFSET_OUT_OF_RANGE, topic: b, count: 3 }
cluster:
  config: { offsets.topic.num.partitions: 2, transaction.state.log.num.partitions: 2, log.cleaner.backoff.ms: 500,
    group.initial.rebalance.delay.ms: 0, group.min.session.timeout.ms: 100, log.retention.check.interval.ms: 1000 }
)"} + kClusters[seed % std::size(kClusters)];
}

class RandomClient {
 public:
  RandomClient(std::shared_ptr<const Scenario> scenario, std::uint64_t seed)
      : client_{std::move(scenario)}, random_{seed} {}

  testing::ScriptedClient& run() {
    constexpr int kRequests = 1500;
    for (int i = 0; i < kRequests; ++i) {
      if (client_.open.size() < 6) client_.connect(static_cast<std::int32_t>(below(3)));
      if (!client_.open.empty()) send(pick(std::vector(client_.open.begin(), client_.open.end())));
      client_.wait(1ms * below(chance(50) ? 500 : 12));
      for (const auto& reply : std::exchange(client_.replies, {})) learn(reply.api->response, reply.data);
    }
    return client_;
  }

 private:
  std::int64_t below(std::size_t bound) { return static_cast<std::int64_t>(random_() % bound); }
  bool chance(std::size_t one_in) { return below(one_in) == 0; }
  template <class T>
  T pick(const std::vector<T>& values) {
    return values[static_cast<std::size_t>(below(values.size()))];
  }

  void send(std::int32_t connection) {
    static const std::vector<int> kFrequent{0, 0, 0, 0, 1, 1, 3, 8, 11, 11, 11, 12, 14, 14, 22, 24, 26, 28, 68, 68};
    if (chance(60)) return client_.disconnect(connection);
    if (chance(60))
      return client_.hand_in(
          {.kind = wire::Input::Kind::witness, .bytes = "g a-0@" + std::to_string(below(40)) + "\n"});
    const wire::Api& api = chance(3) ? wire::apis()[below(wire::apis().size())] : *wire::find_api(pick(kFrequent));
    const int version = chance(2) ? api.last : api.first + static_cast<int>(below(api.last - api.first + 1));
    Data request{api.request};
    fill(api.request, request, "");
    if (!chance(15)) return client_.send(connection, api, version, request);
    std::string bytes = testing::ScriptedClient::frame(api, version, -1, request);
    for (std::int64_t changes = 1 + below(3); changes > 0; --changes) {
      const auto at = static_cast<std::size_t>(below(bytes.size()));
      if (at < 4 || at >= 8) bytes[at] = static_cast<char>(pick<std::int64_t>({0, 1, 127, 128, 255, below(256)}));
    }
    if (chance(4)) bytes.resize(below(bytes.size()));
    client_.hand_in({.kind = wire::Input::Kind::frame, .connection = connection, .bytes = bytes});
  }

  void learn(const Layout& layout, const Data& data) {
    for (const Layout& field : layout.members) {
      const Data& value = data[field.name];
      if (field.type == Layout::Type::structure)
        for (const Data& item : value) learn(field, item);
      if (field.type == Layout::Type::integer && !field.list && value.number() >= 0)
        remember(numbers_[field.name], value.number());
      if (!value.view().empty() && field.type != Layout::Type::bytes) remember(texts_[field.name], value.text());
    }
  }

  template <class T>
  static void remember(std::vector<T>& latest, T value) {
    std::erase(latest, value);
    if (latest.size() == 3) latest.erase(latest.begin());
    latest.push_back(std::move(value));
  }

  std::int64_t number(std::string_view name, int width) {
    const std::int64_t most = static_cast<std::int64_t>(~std::uint64_t{0} >> (65 - 8 * width));
    if (chance(40)) return pick<std::int64_t>({most, most - 1, -most - 1, -1, -2, -3, 0, 100'000 % most});
    if (name == "replica" || name == "current_epoch" || name == "last_epoch") return chance(30) ? below(3) : -1;
    if (name == "acks") return below(3) - 1;
    if (name == "max_bytes") return chance(4) ? 100 : 1 << 20;
    if (name == "offset") return below(chance(2) ? 5 : 60);
    if (name == "pattern" || name == "permission" || name == "match") return 1 + below(3);
    if (name == "operation" && chance(2)) return 1 + below(8);
    if (name == "iterations") return 4096;
    if (name == "value") return std::bit_cast<std::int64_t>(pick<double>({0.5, 300, 20'000}));
    if (name == "type" && width == 1) return pick<std::int64_t>({0, 0, 1, 1, 2, 2, 3, 4, 32});
    if (name.ends_with("timeout")) return pick<std::int64_t>({0, 200, 1000, 3000});
    if (name == "max_wait") return below(200);
    if (name == "index") return below(chance(8) ? 4 : 2);
    const auto known = numbers_.find(name);
    return known != numbers_.end() && !chance(4) ? (chance(2) ? known->second.back() : pick(known->second))
                                                 : below(5) - 1;
  }

  std::string records() {
    wire::BatchHeader header;
    if (chance(2)) {
      header.producer_id = number("producer_id", 8);
      header.producer_epoch = static_cast<std::int16_t>(number("producer_epoch", 2));
      header.base_sequence = static_cast<std::int32_t>(chance(2) ? 0 : number("sequence", 4));
      header.transactional = chance(2);
    }
    std::vector<std::string> values(1 + below(3));
    for (std::string& value : values) value = std::to_string(below(4));
    return testing::batch_of(values, header, chance(10) ? number("time", 8) : milliseconds_so_far());
  }

  std::int64_t milliseconds_so_far() const { return (client_.simulation().now() - kStart) / 1ms; }

  std::string embedded(const Layout& layout) {
    Data data{layout};
    fill(layout, data, "");
    const int version = static_cast<int>(below(4));
    std::string bytes{'\0', static_cast<char>(version)};
    data.write(bytes, {version, false});
    return bytes;
  }

  std::string text(const Layout& field, std::string_view parent) {
    const std::string_view name = field.name;
    const auto known = texts_.find(name);
    if (field.type == Layout::Type::uuid) return known == texts_.end() ? std::string(16, 'x') : pick(known->second);
    if (chance(50))
      return pick<std::string>({"", "\x1b[2J\xff<script>", "__consumer_offsets", std::string(300, 'n'), "sim"});
    if (name == "records") return records();
    if (field.type == Layout::Type::bytes && name == "metadata") return embedded(wire::subscription_layout());
    if (name == "assignment") return embedded(wire::assignment_layout());
    if (name == "principal") return pick<std::string>({"User:*", "User:ANONYMOUS", "User:p"});
    if (name == "host") return "*";
    if (name == "kind") return pick<std::string>({"user", "client-id", "ip"});
    if (parent == "quotas") return std::string{kQuotaNames[below(kQuotaTypes)]};
    if (name == "protocol_type") return "consumer";
    if (name == "regex") return pick<std::string>({"", "a|c", ".*", "("});
    if (name == "assignor") return pick<std::string>({"uniform", "range"});
    if (name == "protocol" || parent == "protocols") return chance(5) ? "sticky" : "range";
    if (parent == "configs" && name == "name")
      return pick<std::string>({"cleanup.policy", "retention.ms", "min.insync.replicas", "segment.ms",
                                "max.message.bytes", "message.timestamp.type", "compression.type", "num.io.threads",
                                "preallocate", "consumer.session.timeout.ms"});
    if (parent == "configs")
      return pick<std::string>({"compact", "delete", "1", "2", "100", "LogAppendTime", "gzip", "-1", "50000"});
    if (name == "name" || name == "names" || name == "subscription")
      return pick<std::string>({"a", "a", "b", "b", "c", "d"});
    if (name == "member")
      return known == texts_.end() || chance(4) ? pick<std::string>({"", "", "m"}) : pick(known->second);
    return chance(4) ? "h" : "g";
  }

  void fill(const Layout& layout, Data& data, std::string_view parent) {
    for (const Layout& field : layout.members) {
      const bool needed = field.name == "records" || field.name == "name" || field.name == "topics";
      if (field.nullable != Layout::kNoVersion && chance(needed ? 10 : 2)) continue;
      const bool is_number = field.type == Layout::Type::integer;
      if (!field.list && is_number) data.set(field.name, number(field.name, field.width));
      if (!field.list && !is_number) data.set_text(field.name, text(field, parent));
      if (!field.list) continue;
      data.edit(field.name);
      for (std::int64_t count = chance(4) ? 0 : 1 + below(2); count > 0; --count)
        if (field.type == Layout::Type::structure)
          fill(field, data.add(field.name), field.name);
        else if (is_number)
          data.push(field.name, number(field.name == "partitions" ? "index" : "node", field.width));
        else
          data.push_text(field.name, text(field, parent));
    }
  }

  testing::ScriptedClient client_;
  std::mt19937_64 random_;
  std::map<std::string_view, std::vector<std::int64_t>> numbers_;
  std::map<std::string_view, std::vector<std::string>> texts_;
};

// Returns what went wrong, or "".
std::string try_seed(std::uint64_t seed, const std::filesystem::path& folder) {
  Loaded loaded = load_scenario("requests.yaml", scenario_text(seed), {{}, seed});
  if (loaded.scenarios.empty()) return loaded.diagnostics.front().message;
  try {
    RandomClient random{std::make_shared<const Scenario>(std::move(loaded.scenarios.front())), seed};
    testing::ScriptedClient& client = random.run();
    RunDocuments documents;
    RunWatch watch{.output = &documents};
    documents.folder = folder;
    documents.files.trace = true;
    const Result result = *run_scenario(client.finish(), watch);
    if (result.total["acked"] > result.total["sent"]) return "more records are acknowledged than sent";
    for (const Finding& finding : result.findings)
      if (finding.kind == SymptomKind::lost && finding.explanation.cause == Cause::unknown)
        return "a loss has no cause: " + finding.symptom.text();
    return result.events_fingerprint == client.simulation().fingerprint().hex() ? "" : "the replay differs";
  } catch (const std::exception& error) {
    return error.what();
  }
}

}  // namespace
}  // namespace kafkasim::sim

int main(int argc, char** argv) {
  if (argc != 3) return std::cerr << "usage: kafkasim_requests FIRST_SEED LAST_SEED\n", 2;
  const auto folder =
      std::filesystem::temp_directory_path() / ("kafkasim-requests-" + std::to_string(std::random_device{}()));
  std::filesystem::create_directory(folder);
  int failures = 0;
  for (std::uint64_t seed = std::stoull(argv[1]); seed <= std::stoull(argv[2]); ++seed)
    if (const std::string problem = kafkasim::sim::try_seed(seed, folder); !problem.empty()) {
      std::cout << "seed " << seed << ": " << problem << std::endl;
      ++failures;
    }
  std::filesystem::remove_all(folder);
  return failures > 0 ? 1 : 0;
}
