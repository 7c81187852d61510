// Runs that share their beginning are those that go the whole way alone.
#include "sim/why/shared_beginning.hpp"

#include <fstream>
#include <map>
#include <sstream>
#include <string>
#include <utility>

#include "sim/kernel/state_hash.hpp"
#include "sim/report/number_text.hpp"
#include "sim/report/observers.hpp"
#include "sim/scenario/reader.hpp"
#include "sim/why/cause.hpp"
#include "sim/why/changes.hpp"
#include "sim/why/entries.hpp"
#include "sim/why/examined.hpp"
#include "sim/why/own_settings.hpp"
#include "sim/why/trials.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"

namespace kafkasim::sim::shared_beginning_test {

// A blow at a fixed instant, one behind another, one that waits for a condition; a run that ends by itself.
constexpr const char* kYaml = R"(
name: three blows
topics: { t: { assignment: [[1, 2, 3], [2, 3, 1]], config: { min.insync.replicas: 2 } } }
producers: { p: { topic: t, rate: 50/s, config: { acks: 1, enable.idempotence: false } } }
consumers: { g: { topics: [t], members: 2 } }
timeline:
  - { at: 5s, freeze: broker 3, for: 2s }
  - { id: kill, at: 12s, crash: leader of t-0, for: 15s }
  - { after: kill, delay: 3s, crash: g/1 }
  - { when: acked(p) > 700, pause: g }
  - { when: acked(p) > 1500, isolate: broker 2, for: 5s }
)";

// What is left out is an event all the same where its instant has come in a run that is under way.
std::string figures(TriedRun run) {
  run.result.fingerprint.clear();
  run.result.events = 0;
  return result_document({run.result}) + " left " + std::to_string(run.left);
}

// Does a run that has come up to that instant take the settings over? Else it is run anew, which costs time.
bool takes(const std::shared_ptr<const Scenario>& before, const std::shared_ptr<const Scenario>& after, Instant from) {
  const Simulation was{before}, shall{after};
  Simulation now = was;
  while (now.next_at() < from && now.step()) {
  }
  return now.change_settings(was, shall);
}

std::shared_ptr<const Scenario> scenario() { return testing::load_text(kYaml).at(0); }

TEST_CASE("an entry that is left out", "[why][shared_beginning]") {
  Complaint complaint;
  complaint.harm = Harm::outage;
  complaint.of = "p";
  const TriedRun whole = try_run(scenario(), complaint);
  SharedBeginning beginning{scenario()};
  for (const std::size_t entry : {4u, 1u, 2u, 0u}) {
    CAPTURE(entry);
    auto quiet = std::make_shared<Scenario>(*scenario());
    be_quiet(quiet->timeline[entry]);
    const std::optional<Instant> struck = whole.result.timeline.at(entry).at;
    REQUIRE(struck);
    CHECK(figures(beginning.without(entry, *struck, complaint)) == figures(try_run(std::move(quiet), complaint)));
  }
}

TEST_CASE("an entry that strikes at other instants", "[why][shared_beginning]") {
  Complaint complaint;
  complaint.harm = Harm::lost;
  complaint.of = "p";
  constexpr std::size_t kKill = 1;
  SharedBeginning beginning = SharedBeginning::waiting_for(*scenario(), kKill);
  for (const Duration at : {12s, 30s, 4s, 20s}) {
    CAPTURE(at / 1s);
    auto moved = std::make_shared<Scenario>(*scenario());
    moved->timeline[kKill].when.at = {at, at};
    CHECK(figures(beginning.struck(kKill, kStart + at, complaint)) == figures(try_run(std::move(moved), complaint)));
  }
}

// Everything that processes say of themselves: who, when and what.
class Said final : public EventObserver {
 public:
  bool watches_events() const override { return false; }
  void executing(const World&, std::uint64_t, const Event&) override {}
  void noted(const World& world, HostIndex who, const Note& note) override {
    said_.absorb(static_cast<std::uint64_t>(nanoseconds(world.now())), who, note.index(),
                 hash_state(note).first_half());
  }
  std::string hex() const { return said_.hex(); }

 private:
  Fingerprint said_;
};

// A run that goes on with other settings from some instant on, or has them from the start.
struct Run {
  Simulation simulation;
  LagMeter lag;
  Said said;

  explicit Run(const std::shared_ptr<const Scenario>& scenario) : simulation{scenario}, lag{simulation.world()} {}
  void go_on(Instant until) {
    ObserverList observers;
    observers.add(lag);
    observers.add(said);
    simulation.observe(&observers);
    while (simulation.next_at() < until && simulation.step()) {
    }
    simulation.observe(nullptr);
  }
  std::string figures() {
    go_on(kNever);
    const View view = simulation.view();
    const Verdict verdict = judge(view);
    return said.hex() + " " +
           sim::shared_beginning_test::figures(
               {make_result(simulation, verdict, evaluate_expectations(view, verdict), lag)});
  }
};

// The scenario that stands in causes.txt for that cause, the n-th of them.
std::string scenario_of(const std::string& cause, int n) {
  std::ifstream file{KAFKASIM_SOURCE_DIR "/tests/sim/why/causes.txt"};
  std::string scenario;
  bool found = false;
  for (std::string line; std::getline(file, line);) {
    if (line.starts_with("=== "))
      found = line.ends_with(" " + cause) && n-- == 0;
    else if (found)
      scenario += line + "\n";
  }
  return scenario;
}

// Clients that come later than the cluster; what retention takes; a group that is full.
constexpr const char* kLateClients = R"(
name: late clients
duration: 30s
cluster: { config: { log.retention.check.interval.ms: 4000, group.max.size: 2 } }
topics: { t: { partitions: 3, config: { segment.ms: 2000, retention.bytes: 5000 } } }
producers:
  p: { topic: t, rate: 40/s, start: 5s, key: sequence(7) }
  bank: { topic: t, rate: 20/s, start: 6s, transaction: { every: 1s }, config: { transactional.id: bank } }
consumers: { g: { topics: [t], members: 2, start: 7s, process: 1ms } }
timeline: [{ at: 20s, join: g }]
)";

struct Late {
  std::string cause;  // "" = late clients
  int n;              // of those with this cause
  std::string set;
  bool in_vain = false;  // a timer goes off, or does not, that finds nothing to do: one event more or less
};
const Late kLate[] = {
    {"min-isr-not-met", 0, "cluster.config.broker.session.timeout.ms=3000", true},
    {"isr-waits-for-the-slowest", 4, "cluster.config.broker.session.timeout.ms=3000", true},
    {"min-isr-not-met", 0, "cluster.config.replica.lag.time.max.ms=60000", true},
    {"isr-waits-for-the-slowest", 4, "cluster.config.replica.lag.time.max.ms=3000", true},
    {"min-isr-not-met", 0, "producers.erp.config.delivery.timeout.ms=300000"},
    {"min-isr-not-met", 0, "topics.invoices.config.min.insync.replicas=1"},
    {"killed-before-the-next-commit", 1, "consumers.g.commit=sync.record"},
    {"killed-before-the-next-commit", 1, "consumers.g.config.auto.commit.interval.ms=100"},
    {"killed-before-the-next-commit", 1, "consumers.g.config.max.poll.records=20"},
    {"fetch-waits-for-bytes", 0, "consumers.alarm.config.fetch.max.wait.ms=50"},
    {"fetch-waits-for-bytes", 0, "consumers.alarm.config.fetch.min.bytes=1"},
    {"reader-ended", 0, "consumers.sender.config.auto.offset.reset=latest"},
    {"reader-ended", 0, "consumers.sender.on.error=retry"},
    {"small-fetches", 0, "consumers.stats.config.max.partition.fetch.bytes=1048576"},
    {"failing-record", 0, "consumers.billing.on.failure.backoff=10ms"},
    {"failing-record", 0, "consumers.billing.on.failure.then=skip"},
    {"poll-interval-exceeded", 2, "consumers.workers.config.max.poll.interval.ms=1800000"},
    {"poll-interval-exceeded", 2, "consumers.workers.config.session.timeout.ms=10000", true},
    {"poll-interval-exceeded", 2, "consumers.workers.process=6250us"},
    {"buffer-full", 0, "producers.scanner.config.max.block.ms=60000", true},
    {"retry-after-lost-answer", 0, "producers.pay.config.request.timeout.ms=30000", true},
    {"retry-after-lost-answer", 0, "producers.pay.config.retries=0"},
    {"controller-down", 0, "producers.bot.config.request.timeout.ms=5000", true},
    {"sent-again-by-the-application", 0, "producers.shop.on.failure=ignore"},
    {"record-too-large", 0, "topics.documents.config.max.message.bytes=10485760"},
    {"time-refused", 0, "topics.sales.config.message.timestamp.after.max.ms=9223372036854775807"},
    {"last-in-sync-replica-away", 0, "topics.samples.config.unclean.leader.election.enable=true"},
    {"retention-faster-than-reader", 2, "timeline.space.set.retention.ms=-1"},
    {"wrong-clock", 2, "topics.readings.config.retention.ms=-1", true},
    {"open-transaction", 0, "consumers.careful.config.isolation.level=read_uncommitted"},
    {"", 0, "consumers.g.on.revoked=1s"},
    {"", 0, "consumers.g.config.isolation.level=read_committed"},
    {"", 0, "consumers.g.config.fetch.max.bytes=100000"},
    {"", 0, "consumers.g.poll.every=200ms"},
    {"", 0, "consumers.g.static=true"},
    {"", 0, "consumers.g.config.partition.assignment.strategy=cooperative-sticky"},
    {"", 0, "consumers.g.config.metadata.max.age.ms=5000"},
    {"", 0, "producers.p.config.acks=1"},
    {"", 0, "producers.p.config.enable.idempotence=false"},
    {"", 0, "producers.p.config.linger.ms=50"},
    {"", 0, "producers.p.config.batch.size=400"},
    {"", 0, "producers.p.config.max.request.size=1000"},
    {"", 0, "producers.p.config.max.in.flight.requests.per.connection=1"},
    {"", 0, "producers.p.config.partitioner.ignore.keys=true"},
    {"", 0, "producers.p.config.buffer.memory=268435456"},
    {"", 0, "producers.p.key=none"},
    {"", 0, "producers.bank.config.transaction.timeout.ms=10000"},
    {"", 0, "producers.bank.transaction.every=300ms"},
    {"", 0, "topics.t.config.retention.bytes=-1", true},
    {"", 0, "cluster.config.group.max.size=1000"},
};

TEST_CASE("a setting that matters later may be changed until then", "[why][shared_beginning]") {
  std::map<std::string, LateSettings> known;
  for (const Late& late : kLate) {
    CAPTURE(late.cause, late.n, late.set);
    const std::string yaml = late.cause.empty() ? kLateClients : scenario_of(late.cause, late.n);
    const auto load = [&](std::vector<std::string> sets) {
      Loaded loaded = load_scenario("test.yaml", yaml, {std::move(sets), std::nullopt});
      REQUIRE(!loaded.scenarios.empty());
      return std::make_shared<const Scenario>(std::move(loaded.scenarios.front()));
    };
    const auto before = load({}), after = load({late.set});
    const auto [at, is_new] = known.try_emplace(yaml);
    if (is_new) at->second = try_run(before, {}).late;
    const Instant from = at->second.from(late.set);
    CHECK(from > kStart);
    Run whole{after}, forked{before};
    forked.go_on(from);
    if (from < kNever) CHECK(forked.simulation.change_settings(Simulation{before}, Simulation{after}));
    CHECK(forked.figures() == whole.figures());
    if (!late.in_vain) CHECK(forked.simulation.fingerprint() == whole.simulation.fingerprint());
  }
}

TEST_CASE("a trial that needs what the run has forgotten begins anew", "[why][shared_beginning]") {
  const std::string yaml = R"(
name: nobody reads what was written before the group came
duration: 12s
topics: { t: { partitions: 1 } }
producers: { p: { topic: t, rate: 1000/s, config: { linger.ms: 0 } } }
consumers: { g: { topics: [t], config: { auto.offset.reset: latest } } }
)";
  const auto load = [&](std::vector<std::string> sets) {
    return std::make_shared<const Scenario>(
        load_scenario("test.yaml", yaml, {std::move(sets), std::nullopt}).scenarios.at(0));
  };
  const auto latest = load({}), earliest = load({"consumers.g.config.auto.offset.reset=earliest"});
  const Instant from = kStart + 3s;  // the group waits for more members until then
  CHECK_FALSE(takes(latest, earliest, from));
  CHECK(takes(latest, load({"consumers.g.config.auto.offset.reset=none"}), from));
  CHECK(figures(SharedBeginning{latest}.changed(earliest, from, {})) == figures(try_run(earliest, {})));
}

// Some minutes: when a row of sim/why/late_settings.cpp changes, or what a process keeps of a setting.
TEST_CASE("the same of all that is proposed for causes.txt", "[.][shared_beginning-all]") {
  std::ifstream file{KAFKASIM_SOURCE_DIR "/tests/sim/why/causes.txt"};
  std::map<std::string, int> seen;
  for (std::string line; std::getline(file, line);) {
    if (!line.starts_with("=== ")) continue;
    std::istringstream words{line.substr(4)};
    std::string subject, of, cause;
    words >> subject >> of >> cause;
    const std::string yaml = scenario_of(cause, seen[cause]++);
    const auto load = [&](std::vector<std::string> sets) -> std::shared_ptr<const Scenario> {
      Loaded loaded = load_scenario("test.yaml", yaml, {std::move(sets), std::nullopt});
      if (loaded.scenarios.empty()) return nullptr;
      return std::make_shared<const Scenario>(std::move(loaded.scenarios.front()));
    };
    const auto before = load({});
    const ExaminedRun run{before};
    const Complaint complaint{*read_subject(subject).asked.harm, of, 0, std::nullopt};
    std::vector<Change> changes = changes_for(find_cause(*run, complaint), complaint, *before);
    for (Change& one : back_to_defaults(complaint, *before)) changes.push_back(std::move(one));
    for (const Change& one : changes) {
      const Instant from = run.late().from(one.set);
      const auto after = one.in_force || from == kStart ? nullptr : load({one.set});
      if (after == nullptr) continue;
      CAPTURE(cause, seen[cause], one.set, seconds_text(from - kStart));
      Run whole{after}, forked{before};
      forked.go_on(from);
      if (from < kNever && !forked.simulation.change_settings(Simulation{before}, Simulation{after})) continue;
      CHECK(forked.figures() == whole.figures());
    }
  }
}

TEST_CASE("it is known of every setting that a change may propose from when it matters", "[why][shared_beginning]") {
  for (const std::string_view setting : changeable()) {
    CAPTURE(setting);
    CHECK(why_from_then(setting) != "");
  }
}

// Of lessons: what struck them, and what helps, is of other kinds there.
TEST_CASE("the same of lessons", "[why][shared_beginning]") {
  const auto [file, variant, set] = GENERATE(table<std::string, std::string, std::string>({
      {"durability/acks-and-a-leader-crash.yaml", "acks-1", "topics.orders.config.min.insync.replicas=3"},
      {"durability/unclean-election-takes-the-first-replica.yaml", "forgotten",
       "topics.m1.config.unclean.leader.election.enable=false"},
      {"groups/rolling-deploy.yaml", "eager", "consumers.billing.on.revoked=commit"},
  }));
  CAPTURE(file, set);
  TrialPlan plan;
  plan.file = std::string{KAFKASIM_SOURCE_DIR} + "/scenarios/" + file;
  plan.variant = variant;
  const auto load = [&](const std::string& change) {
    return std::make_shared<const Scenario>(planned(plan, change, 1).value());
  };
  Complaint complaint;
  complaint.harm = Harm::lost;
  const Instant from = try_run(load(""), complaint).late.from(set);
  CHECK(from > kStart + 1s);
  CHECK(takes(load(""), load(set), from));
  CHECK(figures(SharedBeginning{load("")}.changed(load(set), from, complaint)) ==
        figures(try_run(load(set), complaint)));
}

}  // namespace kafkasim::sim::shared_beginning_test
