#include "sim/record/replay/promises.hpp"

#include <algorithm>
#include <tuple>

#include "core/base/stable_order.hpp"
#include "sim/record/replay/logs.hpp"
#include "sim/record/replay/write.hpp"
#include "sim/record/result/finding.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim::page {
namespace {

constexpr Duration kSoon = 50ms;              // a copy that comes sooner is no risk worth a word
constexpr std::size_t kMostStretches = 3000;  // of a producer
constexpr std::size_t kLooksWorthIt = 4096;   // batches

void follow(Curve& curve, const std::map<std::int64_t, std::int64_t>& changes, Duration step) {
  std::int64_t total = 0;
  curve.add(kStart, 0);
  for (const auto& [at, change] : changes) curve.add(kStart + step * at, total += change);
}

// The time at which the analysis dates the loss of an acknowledged batch.
Instant lost_at(const std::vector<Finding>& findings, const std::string& producer, const Payload& batch) {
  for (const Finding& finding : findings) {
    if (finding.kind != SymptomKind::lost || !matches_client(producer, finding.client)) continue;
    const auto& partitions = finding.partitions;
    if (finding.from <= batch.done && batch.done <= finding.to &&
        std::find(partitions.begin(), partitions.end(), batch.partition) != partitions.end())
      return std::max(batch.done, finding.stamp.at);
  }
  return batch.done;
}

}  // namespace

Promises::Promises(const World& world, Duration rest, Duration step) : rest_{rest}, step_{step} {
  for (const Host& host : world.hosts)
    if (host.role == Role::producer)
      producers_.emplace(
          host.index, Producer{.placed = {}, .acknowledged = Curve{rest}, .alone = Curve{rest}, .lost = Curve{rest}});
}

Promises::Producer* Promises::find(PayloadId batch) {
  const auto node = nodes_.find(batch.client);
  return node == nodes_.end() ? nullptr : &producers_.at(node->second);
}

void Promises::hand_over(Producer& producer, const RecordRun& run) const {
  const auto bucket = [&](Instant at) {
    return static_cast<std::size_t>(std::max<std::int64_t>(0, nanoseconds(at)) / step_.count());
  };
  const std::size_t last = bucket(run.timestamp(run.count - 1));
  if (producer.handed.size() <= last) producer.handed.resize(last + 1, 0);
  if (bucket(run.handed_over) == last)
    producer.handed[last] += run.count;
  else
    for (std::int32_t i = 0; i < run.count; ++i) ++producer.handed[bucket(run.timestamp(i))];
}

void Promises::sample(const World& world, Instant at) {
  const auto steps = static_cast<std::size_t>(nanoseconds(at) / step_.count());
  for (auto& [who, producer] : producers_)
    if (producer.total.size() < steps) producer.total.resize(steps, world.history.producer(who)->counts.sent);
}

void Promises::on(const World& world, HostIndex who, const BatchClosed& note) {
  Producer& producer = producers_.at(who);
  // Before the new one is there: the history has not heard of that yet.
  if (producer.placed.size() > 2 * producer.checked + kLooksWorthIt) forget(world, producer);
  nodes_[note.payload.client] = who;
  producer.placed.append(note.payload);
  for (const RecordRun& run : note.runs) hand_over(producer, run);
}

void Promises::on(const World& /*world*/, HostIndex who, const RecordsRejected& note) {
  hand_over(producers_.at(who), note.run);
}

// What the run itself has forgotten lies on every replica, in order.
void Promises::forget(const World& world, Producer& producer) const {
  std::vector<PayloadId> gone;
  producer.placed.each([&](PayloadId id, const Placed&) {
    if (world.history.payload(id) == nullptr) gone.push_back(id);
  });
  for (const PayloadId id : gone) producer.placed.erase(id);
  producer.checked = producer.placed.size();
}

void Promises::on(const World& world, HostIndex who, const BatchAcked& note, Logs& logs) {
  const Payload* payload = world.history.payload(note.payload);
  if (payload == nullptr) return;
  Producer& producer = producers_.at(who);
  producer.acknowledged.add(world.now(), producer.acknowledged.last() + payload->records);
  const Placed* placed = producer.placed.find(note.payload);
  Logs::Partition* log = logs.find(note.partition);
  if (placed == nullptr || !placed->home || log == nullptr) return;
  if (Logs::Replica* replica = log->replica(*placed->home))
    replica->acknowledged.add(world.now(), std::max(replica->acknowledged.last(), placed->offset + payload->records));
}

void Promises::on(const World& world, HostIndex who, const LogAppended& note, Logs& logs) {
  Logs::Partition* log = logs.find(note.partition);
  if (log == nullptr) return;
  if (note.payload.client >= 0) {
    Producer* producer = find(note.payload);
    const Payload* payload = world.history.payload(note.payload);
    Placed* placed = producer == nullptr ? nullptr : producer->placed.find(note.payload);
    if (placed == nullptr || payload == nullptr) return;
    *placed = {who, note.from.value(), world.now(), log->replicas.size() > 1 ? kNever : world.now()};
    std::int64_t offset = note.from.value();
    for (const RecordRun& run : payload->runs) {
      place(*producer, note.partition, run, offset);
      offset += run.count;
    }
    if (payload->state == Payload::State::acked)  // acks=0: it was promised before it was stored
      if (Logs::Replica* replica = log->replica(who)) replica->acknowledged.add(world.now(), offset);
    if (log->replicas.size() > 1) single_[{who, note.partition}].emplace_back(note.to.value(), note.payload);
    return;
  }
  const Logs::Replica* copy = log->replica(who);
  const auto waiting =
      copy == nullptr || copy->source == who ? single_.end() : single_.find({copy->source, note.partition});
  if (waiting == single_.end()) return;
  for (; !waiting->second.empty() && waiting->second.front().first <= note.to.value(); waiting->second.pop_front()) {
    const PayloadId id = waiting->second.front().second;
    Producer* producer = find(id);
    Placed* placed = producer == nullptr ? nullptr : producer->placed.find(id);
    if (placed == nullptr || placed->safe != kNever) continue;
    placed->safe = world.now();
    const Payload* payload = world.history.payload(id);
    if (payload == nullptr || payload->state != Payload::State::acked || placed->safe - payload->done < kSoon) continue;
    change(producer->alone_changes, payload->done, payload->records);
    change(producer->alone_changes, placed->safe, -payload->records);
  }
}

void Promises::on(HostIndex who, const LogTruncated& note) {
  const auto waiting = single_.find({who, note.partition});
  if (waiting == single_.end()) return;
  while (!waiting->second.empty() && waiting->second.back().first > note.to.value()) waiting->second.pop_back();
}

void Promises::place(Producer& producer, TopicPartition tp, const RecordRun& run, std::int64_t offset) const {
  if (producer.too_many) return;
  if (const auto latest = producer.latest.find(tp); latest != producer.latest.end()) {
    Stretch& last = producer.stretches[latest->second];
    if (last.end == run.first && last.offset + last.end - last.first == offset) {
      last.end += run.count;
      return;
    }
  }
  producer.latest[tp] = producer.stretches.size();
  producer.stretches.push_back({run.first, run.first + run.count, tp, offset});
  producer.too_many = producer.stretches.size() > kMostStretches;
  if (producer.too_many) producer.stretches.clear();
}

void Promises::change(std::map<std::int64_t, std::int64_t>& changes, Instant at, std::int64_t count) const {
  changes[nanoseconds(at) / step_.count()] += count;
}

// --- the end ---------------------------------------------------------------------------------------------------------

void Promises::finish(const View& view, const Verdict& verdict, const Logs& logs,
                      const std::vector<Finding>& findings) {
  for (auto& [who, producer] : producers_) {
    judge_lost(view, who, verdict, findings);
    follow(producer.alone, producer.alone_changes, step_);
    follow(producer.lost, producer.lost_changes, step_);
  }
  judge_order(view, logs);
}

void Promises::judge_lost(const View& view, HostIndex who, const Verdict& verdict,
                          const std::vector<Finding>& findings) {
  const ProducerHistory* history = view.history().producer(who);
  const auto judged = verdict.producers.find(who);
  if (history == nullptr || judged == verdict.producers.end()) return;
  Producer& producer = producers_.at(who);
  std::vector<Lost> pieces;
  history->payloads.each([&](PayloadId id, const Payload& payload) {
    const Placed* placed = producer.placed.find(id);
    if (payload.state != Payload::State::acked || placed == nullptr) return;
    std::int64_t lost = 0;
    for (const RecordRun& run : payload.runs)
      lost += judged->second.lost_records.count(run.first, run.first + run.count);
    const Instant gone = lost > 0 ? lost_at(findings, view.host(who).name, payload) : kNever;
    if (placed->home && placed->safe == kNever) {  // no second broker ever had it
      change(producer.alone_changes, payload.done, payload.records);
      if (gone != kNever) change(producer.alone_changes, gone, -payload.records);
    }
    if (lost == 0) return;
    change(producer.lost_changes, gone, lost);
    pieces.push_back({who, payload.partition, placed->home, placed->offset, lost, payload.runs.front().first,
                      payload.done, payload.done, gone});
  });
  stable_order(pieces, [](const Lost& a, const Lost& b) {
    return std::tuple{a.tp, a.home, a.from} < std::tuple{b.tp, b.home, b.from};
  });
  for (const Lost& piece : pieces) {
    Lost* last = lost_.empty() ? nullptr : &lost_.back();
    if (last != nullptr && last->who == who && last->tp == piece.tp && last->home == piece.home &&
        (!piece.home || last->from + last->records == piece.from)) {
      last->records += piece.records;
      last->first = std::min(last->first, piece.first);
      last->since = std::min(last->since, piece.since);
      last->until = std::max(last->until, piece.until);
      last->gone = std::max(last->gone, piece.gone);
    } else {
      lost_.push_back(piece);
    }
  }
}

// In the log that counts: further copies, and what stands behind a later record of its producer.
void Promises::judge_order(const View& view, const Logs& logs) {
  for (const auto& [tp, registration] : view.metadata().partitions) {
    if (logs.find(tp) == nullptr) continue;
    const core::Partition* leader = view.leader_replica(tp);
    if (leader == nullptr) continue;
    std::map<HostIndex, std::pair<std::int64_t, IntervalSet>> seen;
    for (const Batch& batch : leader->log().batches()) {
      const Payload* payload = view.history().payload(batch.payload);
      Producer* producer = payload == nullptr ? nullptr : find(batch.payload);
      if (producer == nullptr) continue;
      const HostIndex who = nodes_.at(batch.payload.client);
      auto& [latest, records] = seen[who];
      for (const RecordRun& run : payload->runs) {
        const std::int64_t end = run.first + run.count;
        const std::int64_t again = records.insert(run.first, end);
        const std::int64_t late = std::max<std::int64_t>(0, std::min(latest, end) - run.first);
        latest = std::max(latest, end);
        if (again == 0 && late == 0) continue;
        const Placed* placed = producer->placed.find(batch.payload);
        const Instant at = placed == nullptr || placed->stored == kNever ? payload->closed : placed->stored;
        const Stray stray{who, tp, again > 0, batch.base_offset.value(), again > 0 ? again : late, run.first, at};
        Stray* last = strays_.empty() ? nullptr : &strays_.back();
        if (last != nullptr && last->who == who && last->tp == tp && last->twice == stray.twice &&
            stray.at - last->at < 1s)
          last->records += stray.records;
        else
          strays_.push_back(stray);
      }
    }
  }
}

void Promises::write(JsonWriter& json, HostIndex who, const Detail& detail) const {
  const Producer& producer = producers_.at(who);
  Curve handed{rest_};
  std::int64_t closed = 0, total = 0;
  handed.add(kStart, 0);
  for (std::size_t i = 0; i < std::max(producer.handed.size(), producer.total.size()); ++i) {
    if (i < producer.handed.size()) closed += producer.handed[i];
    total = std::max({total, closed, i < producer.total.size() ? producer.total[i] : 0});
    handed.add(std::min(detail.end, kStart + step_ * (static_cast<std::int64_t>(i) + 1)), total);
  }
  const std::int64_t tolerance = detail.tolerance(std::max<std::int64_t>(total, 1));
  write_curve(json.key("handed"), handed, tolerance, detail.end);
  write_curve(json.key("acknowledged"), producer.acknowledged, tolerance, detail.end);
  write_curve(json.key("alone"), producer.alone, tolerance, detail.end);
  write_curve(json.key("lost"), producer.lost, 0, detail.end);
}

void Promises::write_fates(JsonWriter& json, const World& world) const {
  const Catalogue& names = *world.plan->names;
  const auto broker = [&](const std::optional<HostIndex>& home) {
    json.key("broker");
    if (home)
      json.integer(world.hosts[*home].node.value());
    else
      json.null();
  };
  json.key("lost").begin_array();
  for (const Lost& one : lost_) {
    json.begin_object();
    write_text(json, "who", world.hosts[one.who].name);
    write_text(json, "partition", names.name(one.tp));
    broker(one.home);
    write_count(json, "from", one.from);
    write_count(json, "records", one.records);
    write_count(json, "first", one.first);
    write_time(json, "since", one.since);
    write_time(json, "until", one.until);
    write_time(json, "gone", one.gone);
    json.end_object();
  }
  json.end_array();
  json.key("strays").begin_array();
  for (const Stray& one : strays_) {
    json.begin_object();
    write_text(json, "who", world.hosts[one.who].name);
    write_text(json, "partition", names.name(one.tp));
    write_text(json, "kind", one.twice ? "stored twice" : "out of order");
    write_count(json, "from", one.from);
    write_count(json, "records", one.records);
    write_count(json, "first", one.first);
    write_time(json, "t", one.at);
    json.end_object();
  }
  json.end_array();
  json.key("places").begin_object();
  for (const auto& [who, producer] : producers_) {
    if (producer.stretches.empty()) continue;
    json.key(world.hosts[who].name).begin_array();
    for (const Stretch& stretch : producer.stretches) {
      json.begin_array();
      json.integer(stretch.first);
      json.integer(stretch.end);
      json.string(names.name(stretch.tp));
      json.integer(stretch.offset);
      json.end_array();
    }
    json.end_array();
  }
  json.end_object();
}

}  // namespace kafkasim::sim::page
