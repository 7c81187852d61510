#include "sim/record/recorder/pictures/order_recorder.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "core/base/stable_order.hpp"
#include "core/replication/partition.hpp"
#include "sim/record/recorder/trail/numbered_records.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/run/progress/log_records.hpp"
#include "sim/run/progress/omitted_load.hpp"
#include "sim/run/world/world.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace order_recorder {
namespace {

constexpr std::size_t kFewestPassages = 64, kMaxGroups = 4, kMaxProducers = 12;

std::size_t choice_index(std::int32_t group) { return group < 0 ? 0 : static_cast<std::size_t>(group) + 1; }

std::int64_t acts_of(const GroupHistory& group, WorkAct act) {
  std::int64_t records = 0;
  for (const auto& [what, incident] : group.work) records += what.first == act ? incident.records : 0;
  return records;
}

// The passages with the appends marked that the log does not have now. After a failover, the second cluster has other
// offsets, and only the verdict knows the missing records.
std::vector<Passage> as_in_the_logs(const View& view, std::vector<Passage> passages) {
  PartitionMap<const core::Log*> logs;
  for (std::size_t i = 0, count = passages.size(); i < count && view.mirror() == nullptr; ++i) {
    Passage& passage = passages[i];
    if (passage.stage != OrderStage::stored) continue;
    if (!logs.contains(passage.partition)) logs[passage.partition] = authoritative_log(view, passage.partition);
    const core::Log* log = logs.at(passage.partition);
    if (log == nullptr || Offset{passage.offset} < log->log_start()) continue;
    const auto is_kept = [&](std::int64_t skip) {
      const Offset offset{passage.offset + skip};
      const LeaderEpoch epoch{passage.owner};
      return offset < log->log_end() && log->epochs().epoch_at(offset).value_or(epoch) == epoch;
    };
    std::int64_t kept = is_kept(0) ? passage.count : 0;
    while (kept > 0 && !is_kept(kept - 1)) --kept;
    if (kept == passage.count) continue;
    const Passage tail{OrderStage::removed, 0, passage.partition, passage.number + kept, passage.offset + kept,
                       passage.count - kept};
    passage.count = kept;
    if (kept == 0)
      passage = tail;
    else
      passages.push_back(tail);
  }
  remove_replaced(passages);
  return passages;
}

// The groups that have received records of the producer, those with the most records out of order first. Without such a
// group, the list has -1.
std::vector<std::int32_t> readers_of(const View& view, const std::vector<Passage>& passages) {
  std::vector<bool> reads(view.scenario().consumers.size());
  for (const Passage& passage : passages)
    if (passage.stage == OrderStage::delivered) reads[static_cast<std::size_t>(passage.owner)] = true;
  std::vector<std::int32_t> groups;
  std::vector<std::pair<std::int64_t, std::int64_t>> harm;
  for (std::int32_t group = 0; group < std::ssize(reads); ++group) {
    const GroupHistory& history = view.history().group(GroupId{group});
    harm.emplace_back(history.out_of_key_order.total() + acts_of(history, WorkAct::overtaken), history.redelivered);
    if (reads[static_cast<std::size_t>(group)]) groups.push_back(group);
  }
  stable_order(groups, [&](std::int32_t a, std::int32_t b) {
    return harm[static_cast<std::size_t>(a)] > harm[static_cast<std::size_t>(b)];
  });
  groups.resize(std::clamp<std::size_t>(groups.size(), 1, kMaxGroups), -1);
  return groups;
}

// The history has the first record that the group has processed out of order in each partition. Returns the lowest
// number of such a record of this producer, or -1.
std::int64_t first_late_record(const GroupHistory& group, const OrderSource& source) {
  PartitionMap<IntervalSet> offsets;
  for (const auto& [what, incident] : group.work)
    if (what.first == WorkAct::overtaken || what.first >= WorkAct::after_other_topic)
      offsets[what.second].insert(incident.offset.value(), incident.offset.value() + 1);
  std::int64_t first = -1;
  for (const Passage& passage : source.passages) {
    if (passage.stage != OrderStage::delivered || !offsets.contains(passage.partition)) continue;
    for (const auto& [offset, end] : offsets.at(passage.partition).intervals())
      if (const std::int64_t number = passage.number + offset - passage.offset;
          offset >= passage.offset && offset < passage.offset + passage.count && number >= source.first)
        first = first < 0 ? number : std::min(first, number);
  }
  return first;
}

IntervalSet failed_records(const ProducerHistory& history) {
  IntervalSet failed;
  history.payloads.each([&](PayloadId, const Payload& payload) {
    for (const RecordRun& run : payload.runs)
      if (payload.state == Payload::State::failed) failed.insert(run.first, run.first + run.count);
  });
  for (const UnsentRecords& unsent : history.unsent)
    if (unsent.error != ErrorCode::NONE) failed.insert(unsent.first, unsent.first + unsent.count);
  return failed;
}

std::string client_name(const View& view, HostIndex host) {
  return without_instance(view.host(host).name);
}

// The instances of a producer share their totals, as in the summary.
OrderTotals producer_totals(const View& view, const Verdict& verdict, const std::string& client) {
  OrderTotals totals;
  for (const auto& [host, judged] : verdict.producers) {
    if (client_name(view, host) != client) continue;
    totals.failed += view.history().producer(host)->counts.failed;
    totals.reordered += judged.all.reordered.total();
    totals.reordered_by_key += judged.reordered_by_key.total();
    totals.duplicated += judged.all.duplicated.total();
    totals.split_keys += judged.split_keys;
    totals.lost += judged.all.lost.total();
  }
  return totals;
}

std::array<std::int64_t, 2> harm_of(const OrderExcerpt& excerpt) {
  const OrderTotals& totals = excerpt.totals;
  return {static_cast<std::int64_t>(excerpt.choice.harm),
          totals.reordered + std::max(totals.out_of_key_order, totals.processed_out_of_order)};
}

}  // namespace
}  // namespace order_recorder

OrderRecorder::OrderRecorder(const World& world, std::size_t passages)
    : limit_{std::max(order_recorder::kFewestPassages,
                      passages / std::max<std::size_t>(1, world.history.producers().size()))},
      routes_(world.hosts.size()),
      polled_(world.hosts.size()) {
  for (const ProducerSpec& producer : world.scenario().producers)
    keys_can_split_ = keys_can_split_ || keys_can_split(world.scenario(), producer);
  watches_records = keys_can_split_;
  for (const GroupSpec& group : world.scenario().consumers) watches_records = watches_records || group.one_by_one();
}

void OrderRecorder::add(const World& world, HostIndex producer, const Passage& passage) {
  Route& route = routes_.at(producer);
  const std::int64_t end = passage.number + passage.count;
  if (end <= route.first && route.kept.count(passage.number, end) == 0) return;
  route.end = std::max(route.end, end);
  if (Passage* last = route.passages.empty() ? nullptr : &route.passages.back();
      last != nullptr && last->stage == passage.stage && last->owner == passage.owner &&
      last->partition == passage.partition && last->number + last->count == passage.number &&
      last->offset + last->count == passage.offset)
    last->count += passage.count;
  else
    route.passages.push_back(passage);
  if (route.passages.size() > std::max(limit_, 2 * route.remained)) forget_older_half(world, producer);
}

void OrderRecorder::noted(const World& world, HostIndex broker, const Note& note) {
  if (const auto* deleted = get_if<TopicDeleted>(&note)) {
    for (Route& route : routes_)
      for (Passage& passage : route.passages)
        if (passage.stage == OrderStage::stored && passage.partition.topic == deleted->topic)
          passage.stage = OrderStage::removed;
    return;
  }
  const LogAppended& appended = get<LogAppended>(note);
  each_numbered(world.history, appended, [&](const NumberedRecords& range) {
    if (const core::Log* log = View{world}.log(appended.partition, BrokerId{world.hosts[broker].node.value()}))
      add(world, range.producer,
          {OrderStage::stored, log->last_batch_epoch().value(), appended.partition, range.number, range.offset,
           range.count});
  });
}

void OrderRecorder::poll_returned(const World& world, HostIndex member, const PollReturned& returned) {
  if (returned.records.empty()) return;
  const auto group = static_cast<std::int32_t>(View{world}.consumer_driver(member)->group);
  std::vector<Polled>& polled = polled_.at(member);
  polled.clear();
  for (const PolledRecords& records : returned.records)
    each_numbered(world.history, records, [&](const NumberedRecords& range) {
      const Passage passage{OrderStage::delivered, group, records.partition, range.number, range.offset, range.count};
      add(world, range.producer, passage);
      if (keys_can_split_) polled.push_back({range.producer, passage});
    });
  std::ranges::reverse(polled);
}

void OrderRecorder::record_finished(const World& world, HostIndex member, TopicPartition tp, Offset offset,
                                    const RecordOrigin* origin, bool is_processed) {
  const auto add_record = [&](HostIndex producer, std::int64_t number) {
    const auto group = static_cast<std::int32_t>(View{world}.consumer_driver(member)->group);
    add(world, producer, {OrderStage::processed, group, tp, number, offset.value(), 1});
  };
  if (origin != nullptr) {
    if (is_processed && !origin->source.preloaded.topic.known()) add_record(origin->source.producer, origin->number);
    return;
  }
  std::vector<Polled>& polled = polled_.at(member);
  if (polled.empty() || polled.back().passage.partition != tp || polled.back().passage.offset != offset.value()) return;
  Passage& rest = polled.back().passage;
  add_record(polled.back().producer, rest.number++);
  ++rest.offset;
  if (--rest.count == 0) polled.pop_back();
}

// An earlier choice stays unless the new one shows a worse harm.
OrderChoice OrderRecorder::choose(const View& view, HostIndex producer, const OrderSource& source,
                                  const IntervalSet& missing) const {
  const std::int64_t late =
      source.group < 0 ? -1 : order_recorder::first_late_record(view.history().group(GroupId{source.group}), source);
  const std::vector<OrderChoice>& earlier = routes_[producer].choices;
  const OrderChoice* kept = nullptr;
  for (const std::int32_t group : {-1, source.group})
    if (const auto place = order_recorder::choice_index(group); place < earlier.size() &&
                                                                !earlier[place].records.empty() &&
                                                                (kept == nullptr || earlier[place].harm >= kept->harm))
      kept = &earlier[place];
  if (kept != nullptr && kept->harm == OrderChoice::Harm::late) {
    OrderExcerpt trial{"", "", *kept};
    if (arrange_records(source, {}, {}, trial)) return *kept;
    kept = nullptr;  // a truncation has removed the inversion
  }
  OrderChoice choice = choose_records(source, late, missing);
  return kept != nullptr && kept->harm >= choice.harm ? *kept : choice;
}

[[gnu::cold]] void OrderRecorder::forget_older_half(const World& world, HostIndex producer) {
  const View view{world};
  Route& route = routes_[producer];
  const std::vector<Passage> passages = order_recorder::as_in_the_logs(view, route.passages);
  IntervalSet missing;
  for (const bool is_removed : {true, false})
    for (const Passage& passage : passages)
      if (passage.stage == (is_removed ? OrderStage::removed : OrderStage::stored))
        is_removed ? missing.insert(passage.number, passage.number + passage.count)
                   : missing.erase(passage.number, passage.number + passage.count);
  route.choices.resize(view.scenario().consumers.size() + 1);
  for (const std::int32_t group : order_recorder::readers_of(view, passages))
    route.choices[order_recorder::choice_index(group)] =
        choose(view, producer, {passages, view.producer_driver(producer), group, route.first, route.end}, missing);
  route.kept = {};
  for (OrderChoice& choice : route.choices) {
    choice.is_complete = false;
    for (const OrderChoice::Record& record : choice.records) route.kept.insert(record.number, record.number + 1);
  }
  while (route.passages.size() > limit_ / 4 * 3 && route.first < route.end) {
    route.first += (route.end - route.first + 1) / 2;
    std::erase_if(route.passages, [&](const Passage& passage) {
      const std::int64_t end = passage.number + passage.count;
      return end <= route.first && route.kept.count(passage.number, end) == 0;
    });
  }
  route.remained = route.first < route.end ? 0 : route.passages.size();
}

[[gnu::cold]] void OrderRecorder::add_excerpts(const View& view, const Verdict& verdict, HostIndex producer,
                                               std::vector<OrderExcerpt>& excerpts) {
  using namespace order_recorder;
  Route& route = routes_[producer];
  const IntervalSet &lost = verdict.producers.at(producer).lost_records,
                    failed = failed_records(*view.history().producer(producer));
  const std::vector<Passage> passages = as_in_the_logs(view, std::move(route.passages));
  const std::string client = client_name(view, producer);
  const OrderTotals totals = producer_totals(view, verdict, client);
  for (const std::int32_t group : readers_of(view, passages)) {
    const OrderSource source{passages, view.producer_driver(producer), group, route.first,
                             std::max({route.end, lost.end_value(), failed.end_value()})};
    OrderExcerpt excerpt{client, "", choose(view, producer, source, lost.empty() ? failed : lost)};
    if (excerpt.choice.records.empty()) continue;
    arrange_records(source, lost, failed, excerpt);
    for (const OrderCell& cell : excerpt.stored)
      excerpt.partition_names.push_back(cell.partition.topic.known() ? view.names().name(cell.partition) : "");
    excerpt.totals = totals;
    const ProducerHistory& sender = *view.history().producer(producer);
    excerpt.totals.sent = sender.may_resend ? source.end : sender.counts.sent;
    excerpt.totals.omitted = omitted_records(view, producer);
    excerpt.has_one_partition = sender.by_partition.size() == 1;
    if (group >= 0) {
      const GroupHistory& history = view.history().group(GroupId{group});
      excerpt.group = history.name;
      excerpt.has_workers = view.group_spec(history.name)->prototype.workers.threads > 0;
      excerpt.totals.out_of_key_order = history.out_of_key_order.total();
      excerpt.totals.processed_out_of_order = acts_of(history, WorkAct::overtaken);
      excerpt.totals.redelivered = history.redelivered;
    }
    excerpts.push_back(std::move(excerpt));
  }
}

[[gnu::cold]] std::vector<OrderExcerpt> OrderRecorder::finish(const World& world, const Verdict& verdict) {
  using namespace order_recorder;
  const View view{world};
  std::vector<std::pair<std::array<std::int64_t, 3>, HostIndex>> ranked;
  for (const auto& [host, judged] : verdict.producers) {
    if (is_member_producer(view.host(host).name)) continue;
    const Route& route = routes_[host];
    bool is_late = false;
    for (const OrderChoice& choice : route.choices) is_late = is_late || choice.harm == OrderChoice::Harm::late;
    for (const std::int32_t group : readers_of(view, route.passages))
      is_late =
          is_late || (group >= 0 && first_late_record(view.history().group(GroupId{group}),
                                                      {route.passages, nullptr, group, route.first, route.end}) >= 0);
    ranked.push_back(
        {{is_late ? 1 : 0, judged.all.reordered.total(), judged.all.lost.total() + judged.all.duplicated.total()},
         host});
  }
  stable_order(ranked, [](const auto& a, const auto& b) { return a.first > b.first; });
  std::vector<std::string> clients;  // the worst instance stands for its client
  std::vector<OrderExcerpt> candidates, excerpts;
  for (const auto& [harm, host] : ranked)
    if (clients.size() < kMaxProducers && !std::ranges::contains(clients, client_name(view, host))) {
      clients.push_back(client_name(view, host));
      add_excerpts(view, verdict, host, candidates);
    }
  stable_order(candidates, [](const OrderExcerpt& a, const OrderExcerpt& b) { return harm_of(a) > harm_of(b); });
  for (OrderExcerpt& excerpt : candidates) {
    // A group's totals cover all its producers. They would suggest an inversion of a producer that has none.
    const auto is_covered = [&](const OrderExcerpt& worse) {
      return worse.group == excerpt.group && excerpt.choice.harm != OrderChoice::Harm::late &&
             harm_of(excerpt)[1] > excerpt.totals.reordered;
    };
    if (excerpts.size() < kMaxProducers && std::ranges::none_of(excerpts, is_covered))
      excerpts.push_back(std::move(excerpt));
  }
  return excerpts;
}

}  // namespace kafkasim::sim
