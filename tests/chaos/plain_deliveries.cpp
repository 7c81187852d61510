#include "tests/chaos/plain_deliveries.hpp"

#include <algorithm>
#include <cstdlib>
#include <map>

#include <fmt/format.h>

#include "sim/record/result/result.hpp"
#include "sim/run/progress/progress.hpp"
#include "sim/run/simulation/simulation.hpp"
#include "sim/run/world/observer.hpp"
#include "sim/scenario/reader/reader.hpp"
#include "tests/chaos/corruptions.hpp"
#include "tests/chaos/properties.hpp"

namespace kafkasim::chaos {
namespace {

// One record at one step. All lists have this type.
struct Row {
  std::string record;  // "p#17"
  std::string origin;  // differs from `record` only for a copy in a retry topic
  std::string key;     // with the producer of its origin; empty for a null key
  std::int64_t number = 0;
  Instant sent{}, origin_sent{}, at{};
  TopicPartition partition{};
  std::int64_t offset = 0;
  sim::HostIndex member = 0;
  bool is_processed = false;  // of a finished record; otherwise the application has skipped or forwarded it

  std::string place() const { return fmt::format("{}-{}@{}", partition.topic.value(), partition.partition, offset); }
};
using Rows = std::vector<Row>;
using Names = std::set<std::string>;

struct GroupLists {
  Rows deliveries, finished;
  Rows positions;  // only with the partition, the offset and the time
};

class Lists : public sim::EventObserver {
 public:
  explicit Lists(const sim::World& world) : groups(world.scenario().consumers.size()), held_(world.hosts.size()) {
    watches_records = true;
  }

  void executing(const sim::World& world, std::uint64_t /*number*/, const sim::Event& /*event*/) override {
    for (const sim::ConsumerDriver& member : world.consumers)
      if (!holds_records(member)) held_[member.host].clear();
  }

  void noted(const sim::World& world, sim::HostIndex who, const Note& note) override {
    if (const auto* closed = get_if<BatchClosed>(&note))
      for (const RecordRun& run : closed->runs)
        for (std::int32_t i = 0; i < run.count; ++i)
          sends[closed->payload].push_back(sent_row(world, who, run.first + i, run.timestamp(i)));
    if (const auto* append = get_if<LogAppended>(&note))
      for (const Row& row : stored(append->payload, append->partition, append->from, world.now()))
        appends.push_back(row);
    if (const auto* set = get_if<PositionSet>(&note))
      lists_of(world, who).positions.push_back(offset_row(set->partition, set->position, world.now()));
  }

  void poll_returned(const sim::World& world, sim::HostIndex member, const PollReturned& returned) override {
    for (const PolledRecords& range : returned.records)
      for (Row& row : stored(range.batch->payload, range.partition, range.batch->base_offset, world.now())) {
        if (row.offset < range.first.value() || row.offset >= range.first.value() + range.count) continue;
        row.member = member;
        lists_of(world, member).deliveries.push_back(row);
        held_[member].push_back(row);
      }
  }

  void record_finished(const sim::World& world, sim::HostIndex member, TopicPartition tp, Offset offset,
                       const sim::RecordOrigin* origin, bool is_processed) override {
    Rows& held = held_[member];
    const auto row = std::ranges::find_if(held, [&](const Row& other) {
      return other.partition == tp && other.offset == offset.value() &&
             (origin == nullptr || other.origin == name_of(world, origin->source.producer, origin->number));
    });
    INVARIANT(row != held.end(), "a member finishes only records that it holds");
    row->at = world.now();
    row->is_processed = is_processed;
    lists_of(world, member).finished.push_back(*row);
    held.erase(row);
  }

  // The records of a batch that has this base offset.
  Rows stored(PayloadId batch, TopicPartition tp, Offset base, Instant at) const {
    Rows rows = sends.contains(batch) ? sends.at(batch) : Rows{};
    for (std::int64_t offset = base.value(); Row & row : rows) {
      row.partition = tp;
      row.offset = offset++;
      row.at = at;
    }
    return rows;
  }

  Rows held_by(const sim::ConsumerDriver& member) const { return holds_records(member) ? held_[member.host] : Rows{}; }

  std::map<PayloadId, Rows> sends;
  Rows appends;
  std::vector<GroupLists> groups;

 private:
  static bool holds_records(const sim::ConsumerDriver& member) {
    return !member.to_process.empty() || member.work.unprocessed > 0;
  }

  static std::string name_of(const sim::World& world, sim::HostIndex producer, std::int64_t number) {
    return world.hosts[producer].name + "#" + std::to_string(number);
  }

  static Row offset_row(TopicPartition tp, Offset offset, Instant at) {
    return {.record = "", .origin = "", .key = "", .at = at, .partition = tp, .offset = offset.value()};
  }

  Row sent_row(const sim::World& world, sim::HostIndex producer, std::int64_t number, Instant at) {
    const sim::ProducerDriver& driver = *sim::View{world}.producer_driver(producer);
    const std::string name = name_of(world, producer, number);
    const std::optional<std::string> key = key_of(driver, number);
    Row row{name, name, key ? world.hosts[producer].name + " " + *key : "", number, at, at};
    if (!driver.sent_on.contains(number) || !world.scenario().producers[driver.spec].pipeline.empty()) return row;
    const sim::RecordOrigin& origin = driver.sent_on.at(number);
    const std::string original = name_of(world, origin.source.producer, origin.number);
    for (const Row& delivery : lists_of(world, driver.member.value()).deliveries)
      if (delivery.offset == origin.offset.value() && delivery.partition == origin.partition &&
          delivery.record == original)
        row = {name, original, delivery.key, delivery.number, at, delivery.sent};
    return row;
  }

  GroupLists& lists_of(const sim::World& world, sim::HostIndex member) {
    return groups[sim::View{world}.consumer_driver(member)->group];
  }

  std::vector<Rows> held_;  // by host
};

// A known record at a new offset is a duplicate in the log, and a new record at a known offset has replaced another.
std::int64_t repetitions(const Rows& rows) {
  Names seen;
  std::int64_t count = 0;
  for (const Row& row : rows) {
    count += seen.contains(row.record) && seen.contains(row.place()) ? 1 : 0;
    seen.insert({row.record, row.place()});
  }
  return count;
}

Rows first_of_each(const Rows& rows, std::string Row::*name) {
  Names seen;
  Rows first;
  for (const Row& row : rows)
    if (seen.insert(row.*name).second) first.push_back(row);
  return first;
}

std::int64_t after_later_records(const Rows& rows) {
  std::map<std::string, std::int64_t> latest;
  std::int64_t count = 0;
  for (const Row& row : rows) {
    count += !row.key.empty() && row.number < latest[row.key] ? 1 : 0;
    latest[row.key] = std::max(latest[row.key], row.number);
  }
  return count;
}

// The records that some copy in a final log puts into each state. The first of these states counts for a record.
struct UnfinishedRecords {
  Names finished_or_waiting, dropped, skipped;

  std::int64_t count(const Names& records) const {
    return std::ranges::count_if(records,
                                 [this](const std::string& record) { return !finished_or_waiting.contains(record); });
  }
};

void add_copies(const sim::View& view, const Lists& lists, std::int32_t id, TopicPartition tp, Offset position,
                UnfinishedRecords& records) {
  const GroupLists& group = lists.groups[id];
  const auto first = std::ranges::find_if(group.positions, [&](const Row& row) { return row.partition == tp; });
  const bool owes_all = view.scenario().starts_warm || first == group.positions.end();
  std::int64_t start = owes_all ? 0 : first->offset;
  std::map<std::string, int> appends_at;
  for (const Row& row : lists.appends) ++appends_at[row.place()];
  Names delivered, appended_later;
  for (const Row& row : group.deliveries) {
    delivered.insert(row.record);
    // A reused offset can belong to another log. It does not show that the group went back in the final one.
    if (row.partition == tp && appends_at[row.place()] == 1) start = std::min(start, row.offset);
  }
  for (const Row& row : lists.appends)
    if (!owes_all && row.at > first->at) appended_later.insert(row.record + " " + row.place());
  const Offset committed = sim::GroupProgress{view, GroupId{id}}.committed(tp);
  const Offset resumes = committed.known() ? std::min(position, committed) : position;
  for (const Batch& batch : view.leader_replica(tp)->log().batches())
    for (const Row& row : lists.stored(batch.payload, tp, batch.base_offset, {})) {
      if (row.record != row.origin) continue;  // the group has finished the original by sending this copy
      if (delivered.contains(row.record))
        (row.offset < resumes.value() ? records.dropped : records.finished_or_waiting).insert(row.record);
      else if (row.offset >= start || appended_later.contains(row.record + " " + row.place()))
        (row.offset < position.value() ? records.skipped : records.finished_or_waiting).insert(row.record);
    }
}

// Returns nullopt unless each partition of the group ends with a leader that has deleted nothing, and with one owner
// that has a position.
std::optional<UnfinishedRecords> unfinished_records(const sim::View& view, const Lists& lists, std::int32_t group) {
  UnfinishedRecords records;
  for (const Row& row : lists.groups[group].finished) records.finished_or_waiting.insert(row.origin);
  for (const sim::ConsumerDriver& member : view.members(GroupId{group}))
    for (const Row& row : lists.held_by(member)) records.finished_or_waiting.insert(row.origin);
  for (const std::string& topic : view.scenario().consumers[group].prototype.topics)
    for (const TopicPartition tp : view.partitions(view.topic(topic))) {
      std::vector<Offset> positions;
      for (const sim::ConsumerDriver& member : view.members(GroupId{group}))
        if (const core::Consumer* consumer = view.host(member.host).consumer())
          if (consumer->position(tp).known()) positions.push_back(consumer->position(tp));
      const core::Partition* leader = view.leader_replica(tp);
      if (positions.size() != 1 || leader == nullptr || leader->log().log_start() > Offset{0}) return std::nullopt;
      add_copies(view, lists, group, tp, positions.front(), records);
    }
  return records;
}

std::int64_t processed_repeatedly(const Rows& processed) {
  Names seen, repeated;
  for (const Row& row : processed)
    if (!seen.insert(row.origin).second) repeated.insert(row.origin);
  return std::ssize(repeated);
}

struct FigureComparison {
  std::string group;
  DeliveryCheck& check;

  void count(Property property, std::int64_t listed, std::int64_t measured, const std::string& what = "the count",
             std::int64_t tolerance = 0) const {
    if (listed > 0) check.above_zero.insert(property.name);
    if (std::abs(listed - measured) > tolerance)
      check.violations.push_back(
          violation(property, fmt::format("{} of group {} is {}, not {}", what, group, listed, measured)));
  }

  void latency(Property property, const Rows& rows, std::string Row::*name, Instant Row::*sent,
               const sim::StepLatencyFigures& measured) const {
    constexpr std::int64_t kResumption = 1;  // an application gets its event 1 ns after a freeze has ended
    count(property, std::ssize(rows), measured.count);
    std::vector<std::int64_t> times;
    std::int64_t sum = 0, of_slowest = -1;
    for (const Row& row : rows) {
      sum += times.emplace_back(nanoseconds(row.at - row.*sent));
      if (row.*name == measured.slowest.record) of_slowest = times.back();
    }
    if (times.empty()) return;
    std::ranges::sort(times);
    const std::int64_t median = times[(times.size() - 1) / 2];
    count(property, sum / std::ssize(times), nanoseconds(measured.mean), "the mean", kResumption);
    count(property, median, nanoseconds(measured.p50), "the median", median / 1000);  // the width of a bucket
    count(property, times.back(), nanoseconds(measured.max), "the maximum", kResumption);
    count(property, times.back(), of_slowest, "the time of the slowest record", kResumption);
  }
};

sim::Result measured_result(const sim::Scenario& scenario) {
  sim::Simulation simulation{std::make_shared<const sim::Scenario>(scenario)};
  sim::LagMeter lag{simulation.world()};
  while (simulation.step())
    if (corruption().world != nullptr) corruption().world(const_cast<sim::World&>(simulation.world()));
  sim::Verdict verdict = sim::judge(simulation.view());
  return sim::make_result(simulation, verdict, lag);
}

}  // namespace

DeliveryCheck check_deliveries(const std::string& text) {
  sim::Loaded loaded = sim::load_scenario("chaos.yaml", text);
  if (sim::has_errors(loaded.diagnostics)) return {{violation("valid", sim::render(loaded.diagnostics, false))}, {}};
  sim::Scenario& scenario = loaded.scenarios.front();
  const sim::Result result = measured_result(scenario);

  scenario.wakes_for_each_record = true;
  scenario.show.push_back({"", "values(" + scenario.topics.front().name + ")", {}});  // the logs keep all batches
  sim::Simulation simulation{std::make_shared<const sim::Scenario>(scenario)};
  Lists lists{simulation.world()};
  simulation.observe(&lists);
  simulation.run();

  DeliveryCheck check;
  for (std::int32_t i = 0; i < std::ssize(scenario.consumers); ++i) {
    const sim::GroupSpec& spec = scenario.consumers[i];
    const GroupLists& group = lists.groups[i];
    const sim::DeliveryFigures& figures = result.delivery[i].second;
    Rows processed = group.finished;
    std::erase_if(processed, [](const Row& row) { return !row.is_processed; });
    const Rows first_processed = first_of_each(processed, &Row::origin);
    const FigureComparison compare{spec.name, check};
    compare.count("redelivered", repetitions(group.deliveries), figures["redelivered"]);
    compare.count("processed-again", std::ssize(processed) - std::ssize(first_processed), figures["processed_again"]);
    const std::int64_t twice = processed_repeatedly(processed);
    compare.count("processed-again", twice, figures["twice"], "twice");
    compare.count("time-to-processed", std::ssize(first_processed) - twice, figures["once"], "once");
    compare.count("key-order", after_later_records(first_processed), figures["out_of_key_order"]);
    compare.latency("first-delivery", first_of_each(group.deliveries, &Row::record), &Row::record, &Row::sent,
                    result.first_delivery[i].second);
    compare.latency("time-to-processed", first_processed, &Row::origin, &Row::origin_sent,
                    result.time_to_processed[i].second);
    if (spec.share()) continue;  // it has neither positions nor committed offsets
    if (const auto records = unfinished_records(simulation.view(), lists, i)) {
      compare.count("never-processed", records->count(records->dropped), figures["never_processed"]);
      compare.count("skipped", records->count(records->skipped), figures["skipped"]);
    }
  }
  return check;
}

}  // namespace kafkasim::chaos
