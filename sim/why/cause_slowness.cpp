// Where the time of acknowledged records goes, and why a group cannot keep up.
#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <set>
#include <string>

#include "sim/check/history.hpp"
#include "sim/check/latency_split.hpp"
#include "sim/fault/timeline.hpp"
#include "sim/host/host.hpp"
#include "sim/record/awaited.hpp"
#include "sim/text/number_text.hpp"
#include "sim/why/cause.hpp"
#include "sim/why/examined.hpp"

namespace kafkasim::sim {
namespace {

// Whose disk an entry of the timeline has made slow; "" = nobody's.
std::string slow_disk(const Examined& run) {
  const std::vector<Entry>& timeline = run.scenario().timeline;
  for (std::size_t i = 0; i < timeline.size(); ++i)
    if (timeline[i].verb == Verb::slow_disk && !run.view().timeline().entries[i].hosts.empty())
      return run.view().host(run.view().timeline().entries[i].hosts.front()).name;
  return "";
}

bool loses_packets(const Scenario& scenario) {
  return std::any_of(scenario.timeline.begin(), scenario.timeline.end(),
                     [](const Entry& entry) { return entry.degrade.loss.numerator > 0; });
}

const ProducerSpec* producer_of(const Examined& run, std::string_view of) {
  for (const ProducerSpec& spec : run.scenario().producers)
    if (belongs(spec.name, of)) return &spec;
  return nullptr;
}

// Who of the followers in sync is far away or slow; "" = none that is known.
std::string slow_replica(const Examined& run, const ProducerSpec& producer) {
  std::vector<const PartitionRegistration*> partitions;
  for (const std::string& topic : producer.topics)
    for (const TopicPartition tp : run.view().partitions(run.view().topic(topic))) {
      const PartitionRegistration* now = run.view().metadata().partition(tp);
      if (now != nullptr && now->leader.known()) partitions.push_back(now);
      for (const Happening& one : run.chronicle().all())
        if (std::holds_alternative<EntryTurn>(one.what) && now->leader.known())
          for (const BrokerId id : now->isr)
            if (id != now->leader &&
                run.causes().trouble(run.causes().host_of(id), run.causes().host_of(now->leader), one.at))
              return "broker " + std::to_string(id.value());
    }
  const Distant far = farthest_follower(run.view(), partitions);
  return far.follower.known() ? "broker " + std::to_string(far.follower.value()) : "another replica";
}

bool flushes(const Examined& run, const ProducerSpec& producer) {
  for (const TopicSpec& topic : run.scenario().topics)
    if (topic.config.flush_messages < kUnlimited &&
        std::find(producer.topics.begin(), producer.topics.end(), topic.name) != producer.topics.end())
      return true;
  return false;
}

// The way itself takes longer than what happens at its ends.
Cause on_its_way(const Examined& run, const ProducerSpec& producer, Duration way) {
  const Host* const host = run.view().find(producer.name);
  if (host == nullptr) return {};
  if (const Reason burden = burden_on(run, host->index))
    return {"slow-on-the-way", {{"slow", producer.name}, {"how", burden.text}}};
  std::int64_t bytes = 0, batches = 0;
  for (const auto& [size, count] : run.view().history().producer(host->index)->batch_bytes) {
    bytes += size * count;
    batches += count;
  }
  constexpr std::int64_t kBits = 8;
  const double load = static_cast<double>(bytes * kBits) / static_cast<double>(std::max<std::int64_t>(1, batches)) /
                      static_cast<double>(run.scenario().cluster.network.bandwidth_bits);
  return {load * 2 > std::chrono::duration<double>(way).count() ? "full-links" : "far-away"};
}

// Batches of all partitions, and what followers fetch of them, are more than a leader's link carries.
bool fills_links(const Examined& run, const ProducerSpec& producer) {
  const Host* const host = run.view().find(producer.name);
  const ProducerHistory* const history = host == nullptr ? nullptr : run.view().history().producer(host->index);
  if (history == nullptr || history->first_sent >= history->last_acked) return false;
  std::int64_t bytes = 0, copies = 1;
  for (const auto& [size, count] : history->batch_bytes) bytes += size * count;
  std::set<std::int32_t> led;
  for (const std::string& topic : producer.topics)
    for (const TopicPartition tp : run.view().partitions(run.view().topic(topic)))
      if (const PartitionRegistration* now = run.view().metadata().partition(tp)) {
        copies = std::max<std::int64_t>(copies, static_cast<std::int64_t>(now->replicas.size()) - 1);
        led.insert(now->leader.value());
      }
  const auto leaders = std::max<std::int64_t>(1, static_cast<std::int64_t>(led.size()));
  constexpr double kBits = 8, kNearlyFull = 0.8;
  const double span = std::chrono::duration<double>(history->last_acked - history->first_sent).count();
  const double load = static_cast<double>(bytes) * kBits * static_cast<double>(copies) / static_cast<double>(leaders);
  return load / span > kNearlyFull * static_cast<double>(run.scenario().cluster.network.bandwidth_bits);
}

Cause slow_answer(const Examined& run, const ProducerSpec& producer, const SplitFigures& split) {
  const auto mean = [&](LatencyPart part) { return split[static_cast<std::size_t>(part)].mean; };
  const auto longest = [&](std::initializer_list<LatencyPart> parts) {
    return *std::max_element(parts.begin(), parts.end(),
                             [&](LatencyPart a, LatencyPart b) { return mean(a) < mean(b); });
  };
  using enum LatencyPart;
  LatencyPart part = longest({client_queue, retries, network, broker_queue, append, replication, purgatory});
  if (part == client_queue && mean(part) <= producer.config.linger + 1ms) return {"linger-for-a-full-batch"};
  if (fills_links(run, producer)) return {"full-links"};
  if (part == network && !loses_packets(run.scenario())) return on_its_way(run, producer, mean(network));
  // A queue grows because something behind it is slow, and one request of a connection is served at a time.
  if (part == client_queue || part == broker_queue || part == purgatory)
    part = longest({retries, network, append, replication});
  const std::string disk = slow_disk(run);
  const bool stalls = run.scenario().cluster.disk.stalls.has_value() && (part == append || part == replication);
  if (stalls || part == append || (!disk.empty() && part != network) || (part == replication && flushes(run, producer)))
    return {"slow-disk", {{"slow", disk}}};
  const bool follows = mean(replication) > 5 * mean(append) && mean(replication) > 20ms;
  if (part == replication && follows) return {"isr-waits-for-the-slowest", {{"slow", slow_replica(run, producer)}}};
  return {loses_packets(run.scenario()) ? "lossy-link" : "one-round-trip-at-a-time"};
}

// Records a second, exact enough to compare.
struct Load {
  double able = 0;     // of one member
  double busiest = 0;  // partition
  double all = 0;
  std::size_t partitions = 0, members = 0;
  bool rarely = false;   // polls bound it, not the work
  bool commits = false;  // answers to commits bound it
};

double seconds(Duration span) { return std::chrono::duration<double>(span).count(); }

// From a client to a broker and back, about.
double round_trip(const NetworkSpec& network) {
  constexpr Duration kServed = 500us;
  return seconds(2 * (Duration{network.latency.first} + Duration{network.jitter.first} / 2 + network.clients) +
                 kServed);
}

// How many records it works on at a time.
double hands(const WorkerSpec& workers, std::size_t partitions, std::size_t members) {
  if (workers.threads <= 1) return 1;
  const auto threads = static_cast<double>(workers.threads);
  const double owned = static_cast<double>(partitions) / static_cast<double>(std::max<std::size_t>(1, members));
  return workers.order == WorkerSpec::Order::partition ? std::max(1.0, std::min(threads, owned)) : threads;
}

Load load_of(const Examined& run, const GroupSpec& group) {
  Load load;
  Instant begin = kNever, end = kStart;
  std::map<TopicPartition, std::int64_t> written;
  for (const auto& [host, history] : run.view().history().producers()) {
    begin = std::min(begin, history.first_sent);
    end = std::max(end, history.last_acked);
    for (const auto& [tp, counts] : history.by_partition) written[tp] += counts.acked;
  }
  for (const std::string& topic : group.topics)
    for (const TopicPartition tp : run.view().partitions(run.view().topic(topic))) {
      const double rate = begin >= end ? 0 : static_cast<double>(written[tp]) / std::max(1.0, seconds(end - begin));
      load.busiest = std::max(load.busiest, rate);
      load.all += rate;
      ++load.partitions;
    }
  load.members = group.members.size();
  const MemberSpec& member = group.members.empty() ? group.prototype : group.members.front();
  const double records = member.config.max_poll_records;
  const double work =
      records * seconds(Duration{member.process.first}) / hands(member.workers, load.partitions, load.members) +
      seconds(Duration{member.process_poll.first});
  const double answers =
      member.commit == CommitMode::sync_record ? records * round_trip(run.scenario().cluster.network) : 0;
  const double turn = std::max(work + answers, seconds(member.poll_every));
  load.able = turn <= 0 ? 1e18 : records / turn;
  const double each_poll = seconds(Duration{member.process_poll.first});  // whatever it brings
  load.rarely = seconds(member.poll_every) > work + answers || each_poll * 2 > turn;
  load.commits = answers > work;
  return load;
}

// What comes a second into all that one member owns, half way through the run.
double busiest_member(const Examined& run, const GroupSpec& group) {
  const std::vector<Pace>& paces = run.chronicle().paces();
  if (paces.size() < 4) return 0;
  const Pace& begin = paces[paces.size() / 4];
  const Pace& end = paces[paces.size() * 3 / 4];
  double most = 0;
  for (const Pace::Member& member : end.members)
    for (const Pace::Member& before : begin.members)
      if (member.who == before.who && member.owned == before.owned && member.owned.size() > 1 &&
          belongs(run.view().host(member.who).name, group.name))
        most = std::max(most, static_cast<double>(member.there - before.there) / seconds(end.at - begin.at));
  return most;
}

// Somebody has narrowed the way to a member.
bool thin_link(const Examined& run, const GroupSpec& group) {
  const std::vector<Entry>& timeline = run.scenario().timeline;
  for (std::size_t i = 0; i < timeline.size(); ++i)
    for (const HostIndex host : run.view().timeline().entries[i].hosts)
      if (timeline[i].verb == Verb::degrade && timeline[i].degrade.bandwidth_bits > 0 &&
          belongs(run.view().host(host).name, group.name))
        return true;
  return false;
}

bool retries_in_place(const Examined& run, const GroupSpec& group) {
  return std::any_of(run.result().delivery.begin(), run.result().delivery.end(),
                     [&](const auto& one) { return one.first == group.name && one.second.retried > 0; });
}

// Its members do not poll in time, and who takes over does not, either.
bool put_out_again_and_again(const Examined& run, const GroupSpec& group) {
  const auto& all = run.chronicle().rebalances();
  return std::count_if(all.begin(), all.end(),
                       [&](const RebalanceTurn& one) { return one.group == group.name && one.rarely_polled; }) > 1;
}

// Most of what it had not read could not be read yet: replicas in sync lacked it.
Cause behind_followers(const Examined& run, const GroupSpec& group) {
  constexpr std::int64_t kMany = 50;  // fewer are always under way
  std::size_t all = 0, hidden = 0;
  BrokerId slow;
  for (const Pace& pace : run.chronicle().paces())
    for (const Pace::Member& member : pace.members) {
      if (!belongs(run.view().host(member.who).name, group.name) || member.backlog() < kMany) continue;
      ++all;
      if (member.awaited.behind.empty()) continue;
      ++hidden;
      slow = member.awaited.behind.front();
    }
  if (hidden == 0 || hidden * 2 <= all) return {};
  const std::string name = "broker " + std::to_string(slow.value());
  return {slow_disk(run) == name ? "slow-disk" : "isr-waits-for-the-slowest", {{"slow", name}}};
}

// The timeline made one of them work slowly.
Cause slow_member(const Examined& run, const GroupSpec& group) {
  const std::vector<Entry>& timeline = run.scenario().timeline;
  for (std::size_t i = 0; i < timeline.size(); ++i)
    for (const HostIndex host : run.view().timeline().entries[i].hosts)
      if ((timeline[i].verb == Verb::slow || timeline[i].verb == Verb::sleep) &&
          belongs(run.view().host(host).name, group.name))
        return {
            "member-slowed",
            {{"slow", run.view().host(host).name}, {"since", instant_text(run.view().timeline().entries[i].struck)}}};
  return {};
}

// Who reads committed records waits for the end of a transaction, however well all goes.
Cause read_when_committed(const Examined& run, const GroupSpec& group, std::int64_t much) {
  if (group.members.empty() || !group.members.front().config.read_committed) return {};
  const ProducerSpec* writer = nullptr;
  for (const ProducerSpec& one : run.scenario().producers) {
    const bool writes = std::any_of(one.topics.begin(), one.topics.end(), [&](const std::string& topic) {
      return std::find(group.topics.begin(), group.topics.end(), topic) != group.topics.end();
    });
    if (!writes || !one.transaction) continue;
    if (writer == nullptr || one.transaction->span > writer->transaction->span) writer = &one;
  }
  if (writer == nullptr || writer->transaction->span.count() * 2 < much) return {};
  return {"open-transaction",
          {{"slow", writer->name}, {"how", ""}, {"length", short_duration(writer->transaction->span)}}};
}

// Records a second that come in at the end, where writers keep to one rate at a time; else the mean of the run.
std::int64_t coming_in(const Examined& run, const GroupSpec& group, const Load& load) {
  double all = 0;
  for (const ProducerSpec& producer : run.scenario().producers) {
    const bool writes = std::any_of(producer.topics.begin(), producer.topics.end(), [&](const std::string& topic) {
      return std::find(group.topics.begin(), group.topics.end(), topic) != group.topics.end();
    });
    if (!writes) continue;
    const RateSpec* rate = &producer.rate;
    for (std::size_t i = 0; i < run.scenario().timeline.size(); ++i) {
      const Entry& entry = run.scenario().timeline[i];
      if (entry.verb != Verb::rate || run.view().timeline().entries[i].struck == kNever) continue;
      if (entry.lasts) return static_cast<std::int64_t>(load.all);
      for (const Target& target : entry.targets)
        if (belongs(producer.name, target.name)) rate = &entry.rate;
    }
    if (rate->kind != RateSpec::Kind::even) return static_cast<std::int64_t>(load.all);
    all += static_cast<double>(rate->per_second.numerator) / static_cast<double>(rate->per_second.denominator);
  }
  return all > 0 ? std::llround(all) : static_cast<std::int64_t>(load.all);
}

// Below the default of one partition: a round trip brings less than it could.
bool small_fetches(const ConsumerConfig& config) {
  constexpr std::int32_t kUsual = 1 << 20;
  return config.max_partition_fetch_bytes < kUsual || config.fetch_max_bytes < kUsual;
}

}  // namespace

Cause cause_of_latency(const Examined& run, const Complaint& complaint) {
  for (const GroupSpec& group : run.scenario().consumers)
    if (group.name == complaint.of) {
      const std::int64_t much = amount(run.result(), complaint.harm, complaint.of);
      for (const MemberSpec& member : group.members)
        if (member.config.fetch_min_bytes > 1 && much < 4 * member.config.fetch_max_wait.count())
          return {"fetch-waits-for-bytes"};
      if (Cause open = read_when_committed(run, group, much)) return open;
      // One long wait, with all that came meanwhile, can be more than a hundredth of the run.
      const std::vector<Silence> waits = silences_of(run.view(), complaint.of);
      const auto longest = std::max_element(waits.begin(), waits.end(),
                                            [](const Silence& a, const Silence& b) { return a.length() < b.length(); });
      if (longest != waits.end() && longest->length().count() * 2 > much)
        if (Cause wait = cause_of_wait(run, complaint, *longest); wait && wait.id != "initial-rebalance-delay")
          return wait;
      // Readers wait for what writers wait for, if that explains it.
      for (const ProducerSpec& producer : run.scenario().producers) {
        const bool writes = std::any_of(producer.topics.begin(), producer.topics.end(), [&](const std::string& topic) {
          return std::find(group.topics.begin(), group.topics.end(), topic) != group.topics.end();
        });
        Complaint writer{Harm::outage, producer.name, 0, std::nullopt};
        if (writes && amount(run.result(), writer) * 2 < much) writer.harm = Harm::latency;
        if (!writes || amount(run.result(), writer) * 2 < much) continue;
        Cause cause = writer.harm == Harm::outage ? cause_of_outage(run, writer) : cause_of_latency(run, writer);
        cause.words.emplace("who", producer.name);
        return cause;
      }
      if (Cause load = cause_of_load(run, complaint)) return load;
      const MemberSpec& member = group.members.empty() ? group.prototype : group.members.front();
      const bool works = !member.process.is_zero() || !member.process_poll.is_zero() || member.poll_every > Duration{};
      return {works ? "worked-through-first" : ""};
    }
  const ProducerSpec* producer = producer_of(run, complaint.of);
  if (producer == nullptr) return {};
  // The slowest records are those that were caught in an outage.
  Complaint outage = complaint;
  outage.harm = Harm::outage;
  const std::int64_t silent = amount(run.result(), Harm::outage, complaint.of);
  const std::int64_t slowest = amount(run.result(), Harm::latency, complaint.of);
  // ... and of what comes meanwhile; who waits for much longer has another reason.
  if (silent > Duration{1s}.count() && slowest > silent / 2 && slowest < 3 * silent)
    if (Cause cause = cause_of_outage(run, outage)) return cause;
  for (const auto& [name, split] : run.result().latency_split)
    if (name == producer->name) return slow_answer(run, *producer, split);
  return {};
}

Cause cause_of_load(const Examined& run, const Complaint& complaint) {
  for (const GroupSpec& group : run.scenario().consumers) {
    if (group.name != complaint.of) continue;
    if (Cause hidden = behind_followers(run, group)) return hidden;
    if (retries_in_place(run, group)) return {"failing-record"};
    if (put_out_again_and_again(run, group)) return {"poll-interval-exceeded"};
    const Load load = load_of(run, group);
    const double members = static_cast<double>(std::max<std::size_t>(1, load.members));
    const double partitions = static_cast<double>(std::max<std::size_t>(1, load.partitions));
    // More members would do, and were turned away.
    if (const GroupHistory* const history = run.view().history().group(group.name);
        history->errors.contains(ErrorCode::GROUP_MAX_SIZE_REACHED) && load.members < load.partitions)
      return {"group-is-full", {{"most", std::to_string(run.scenario().cluster.config.group_max_size)}}};
    if (load.commits && (load.busiest > load.able || load.all > load.able * members)) return {"commit-for-each-record"};
    if (load.rarely && load.all > load.able * members) return {"few-records-per-poll"};
    if (load.busiest > load.able) {
      const bool hot = partitions > 1 && load.busiest > 2 * load.all / partitions;
      return {hot                              ? "hot-key"
              : load.members < load.partitions ? "reader-too-slow"
                                               : "too-few-partitions",
              {{"able", grouped(static_cast<std::int64_t>(load.able * std::min(members, partitions)))},
               {"due", grouped(coming_in(run, group, load))}}};
    }
    if (load.all > load.able * members)
      return {"reader-too-slow",
              {{"able", grouped(static_cast<std::int64_t>(load.able * members))},
               {"due", grouped(coming_in(run, group, load))}}};
    if (busiest_member(run, group) > load.able) return {"uneven-assignment"};
    // Who has one partition more than others may have too much.
    const double owned = std::ceil(partitions / members);
    if (members > 1 && load.all / partitions * owned > load.able) return {"uneven-assignment"};
    if (Cause slowed = slow_member(run, group)) return slowed;
    if (thin_link(run, group)) return {"thin-link"};
    if (!group.members.empty() && small_fetches(group.members.front().config)) return {"small-fetches"};
    for (const Host& host : run.view().hosts())
      if (host.role == Role::consumer && belongs(host.name, group.name))
        if (const Reason burden = burden_on(run, host.index))
          return {"slow-on-the-way", {{"slow", host.name}, {"how", burden.text}}};
  }
  return {};
}

Cause cause_of_lag(const Examined& run, const Complaint& complaint) {
  if (Cause long_work = cause_of_long_work(run, complaint.of)) return long_work;
  // Who reads nothing of a partition for long is not slow.
  constexpr Duration kLong = 10s;
  const std::vector<Silence> all = silences_of(run.view(), complaint.of);
  const auto longest = std::max_element(all.begin(), all.end(),
                                        [](const Silence& a, const Silence& b) { return a.length() < b.length(); });
  // ... but what came in a short wait long ago is no reason to be far behind.
  double rate = 0;
  for (const GroupSpec& group : run.scenario().consumers)
    if (group.name == complaint.of) rate = load_of(run, group).all;
  const double behind = rate <= 0 ? 0 : static_cast<double>(amount(run.result(), complaint)) / rate;
  if (longest != all.end() && longest->length() >= kLong && seconds(longest->length()) * 2 > behind)
    if (Cause cause = cause_of_wait(run, complaint, *longest)) return cause;
  if (Cause load = cause_of_load(run, complaint)) return load;
  for (const GroupSpec& group : run.scenario().consumers) {
    if (group.name != complaint.of) continue;
    const Load load = load_of(run, group);
    if (load.members > 1 && load.all / static_cast<double>(load.members) > load.able * 0.5)
      return {"uneven-assignment"};
    Complaint outage = complaint;
    outage.harm = Harm::outage;
    return cause_of_outage(run, outage);
  }
  return {};
}

}  // namespace kafkasim::sim
