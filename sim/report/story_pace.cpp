// How writing went: silences of producers, what their records waited for, what they knew of partitions.
#include <algorithm>

#include "core/protocol/topic_settings.hpp"
#include "sim/check/history.hpp"
#include "sim/check/latency_split.hpp"
#include "sim/check/outages.hpp"
#include "sim/host/host.hpp"
#include "sim/net/topology.hpp"
#include "sim/record/awaited.hpp"
#include "sim/record/chronicle.hpp"
#include "sim/report/story.hpp"
#include "sim/report/story_causes.hpp"
#include "sim/scenario/scenario.hpp"
#include "sim/text/number_text.hpp"
#include "sim/verdict/verdict.hpp"
#include "sim/view.hpp"
#include "sim/workload/producer_driver.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kLongestOnes = 3;  // silences of one producer that are told as such
constexpr Duration kLongSilence = 5s;
constexpr Duration kReconnects = 2s;    // from the end of a connection to the next answer
constexpr Duration kSurplus = 2s;       // more than clients need to notice
constexpr Duration kSlowAnswer = 20ms;  // what most records wait less than needs no reason
constexpr Duration kLongQueue = 100ms;
constexpr Duration kFar = 5ms;  // a distance that tells

// Two digits, 45 and 50 but not 47: runs that hardly differ tell the same.
std::string roughly(Duration value) {
  std::int64_t unit = 1;
  while (value.count() / unit >= 100) unit *= 10;
  if (value.count() / unit >= 40) unit *= 5;
  return short_duration(Duration{(value.count() + unit / 2) / unit * unit});
}

std::string where(const std::vector<std::string>& names) {
  constexpr std::size_t kNamed = 3;
  return names.size() <= kNamed ? joined(names) : std::to_string(names.size()) + " partitions";
}

// Whoever had waited from the start would wait since the last acknowledgement; kStart: there was none.
Instant last_answer(GapMeter of) {
  of.due(1, kStart);
  return of.open(kNever)->begin;
}

class PaceTeller {
 public:
  PaceTeller(const Tale& tale, std::vector<StoryLine>& lines) : tale_{tale}, lines_{lines} {}

  void tell() {
    for (const auto& [host, producer] : tale_.view.history().producers()) {
      const ProducerSpec& spec = tale_.view.scenario().producers[tale_.view.producer_driver(host)->spec];
      const std::vector<GapMeter::Window> silent = silences(spec, host, producer);
      silent_partitions(spec, host, producer, silent);
      waits(spec, host, producer);
      rates(spec);
      learns(host, spec);
    }
  }

 private:
  StoryLine& add(Instant at, StoryKind kind, std::string text, std::string why, int weight) {
    return lines_.emplace_back(StoryLine{at, kind, std::move(text), std::move(why), weight});
  }

  std::vector<GapMeter::Window> silences(const ProducerSpec& spec, HostIndex host, const ProducerHistory& producer) {
    std::vector<GapMeter::Window> windows = producer.gap.windows(tale_.view.now());
    // A batch that waits for more records is no silence.
    std::erase_if(windows, [&](const auto& window) {
      return window.answered && window.end - window.begin < spec.config.linger + GapMeter::kWindow;
    });
    std::vector<Duration> longest;
    for (const GapMeter::Window& window : windows) longest.push_back(window.end - window.begin);
    std::sort(longest.rbegin(), longest.rend());
    for (const GapMeter::Window& window : windows) {
      const Duration span = window.end - window.begin;
      const bool long_one =
          span >= kLongSilence && (longest.size() <= kLongestOnes || span >= longest[kLongestOnes - 1]);
      if (window.answered) {
        const bool first = window.begin <= producer.first_sent;
        StoryLine& line =
            add(window.end, StoryKind::good,
                spec.name + " is acknowledged " + (first ? "for the first time" : "again") + " after " +
                    short_duration(span),
                long_one ? what_it_still_waited_for(host, partitions_of(host), window) : taken_over(host, window),
                long_one ? 84 : 50);
        line.cause = long_one ? what_ended(partitions_of(host), window) : 0;
        line.tells_of("outage", spec.name);
      } else if (producer.last_acked <= window.begin)  // else its process ended, and the next one went on
        ends(window, last_answer(producer.gap), spec.name, "");
    }
    return windows;
  }

  // Leadership went from one living broker to another: for a moment nobody takes records.
  std::string taken_over(HostIndex host, const GapMeter::Window& window) const {
    for (const TopicPartition tp : partitions_of(host)) {
      const Causes::Change* before = nullptr;
      for (const Causes::Change& change : tale_.causes.changes(tp)) {
        const bool moved = before != nullptr && before->after.leader.known() && change.after.leader.known() &&
                           before->after.leader != change.after.leader;
        before = &change;
        if (moved && change.at + 1s > window.begin && change.at < window.end)
          return brokers_text({change.after.leader}) + " has taken over" + asked_too_early(host, window);
      }
    }
    return "";
  }

  // Everybody is well, and yet it takes a second: a follower had asked the new leader before that knew that it led.
  std::string asked_too_early(HostIndex host, const GapMeter::Window& window) const {
    const Duration backoff = tale_.view.scenario().cluster.config.replica_fetch_backoff;
    const Duration span = window.end - window.begin;
    const ProducerSpec& spec = tale_.view.scenario().producers[tale_.view.producer_driver(host)->spec];
    if (spec.config.acks != Acks::all || span * 10 < backoff * 9 || span > backoff * 2) return "";
    return "; a follower that asked it too early asks again after replica.fetch.backoff.ms, " + short_duration(backoff);
  }

  // What ended the connection was a request without an answer.
  std::string ran_out(HostIndex host, const BreakTurn& turn) const {
    const ProducerDriver* driver = tale_.view.producer_driver(host);
    if (turn.awaited.empty() || driver == nullptr) return "";
    const ProducerConfig& config = tale_.view.scenario().producers[driver->spec].config;
    return "; request.timeout.ms is " + short_duration(config.client.request_timeout);
  }

  // The fault was over, or another broker led, and yet it went on waiting: for the end of a connection, or for TCP.
  std::string what_it_still_waited_for(HostIndex host, const std::vector<TopicPartition>& partitions,
                                       const GapMeter::Window& window) const {
    for (const Happening& one : tale_.chronicle.all()) {
      const auto* turn = std::get_if<BreakTurn>(&one.what);
      if (turn == nullptr || one.who != host || one.at > window.end || window.end - one.at > kReconnects) continue;
      for (const TopicPartition tp : partitions) {
        const Causes::Change* led = new_leader(tp, turn->lost.peer, window.begin, one.at);
        if (led == nullptr || one.at - led->at < kSurplus) continue;
        const Instant before = window.begin - std::min<Duration>(kReconnects, window.begin - kStart);
        const bool dark =
            static_cast<bool>(tale_.causes.power_loss(tale_.causes.host_of(turn->lost.peer), before, one.at));
        return "until " + instant_text(one.at) + " it waited for " + brokers_text({turn->lost.peer}) + ", though " +
               brokers_text({led->after.leader}) + " led since " + instant_text(led->at) +
               (dark ? ": a machine without power closes no connection" : ran_out(host, *turn));
      }
    }
    for (const TopicPartition tp : partitions)
      if (const Instant healed = link_healed(host, tp, window); healed != kNever && window.end - healed >= kSurplus)
        return "the link was back at " + instant_text(healed) + "; TCP sends again at growing intervals";
    for (const TopicPartition tp : partitions) {  // the same broker leads again, and its machine had been dark
      const PartitionRegistration* then = tale_.causes.registration(tp, window.end - Duration{1});
      if (then == nullptr || !then->leader.known()) continue;
      const HostIndex leader = tale_.causes.host_of(then->leader);
      const Instant back = tale_.causes.back(leader, window.begin, window.end);
      if (back != kNever && window.end - back >= kSurplus && tale_.causes.power_loss(leader, window.begin, back))
        return brokers_text({then->leader}) + " was back at " + instant_text(back) +
               "; TCP sends again at growing intervals";
    }
    return "";
  }

  // Another leader, or an ISR without whoever was waited for.
  std::uint64_t what_ended(const std::vector<TopicPartition>& partitions, const GapMeter::Window& window) const {
    const Causes::Change* last = nullptr;
    for (const TopicPartition tp : partitions) {
      const Causes::Change* before = nullptr;
      for (const Causes::Change& change : tale_.causes.changes(tp)) {
        const bool moved = before != nullptr && (change.after.leader != before->after.leader ||
                                                 change.after.isr.size() < before->after.isr.size());
        before = &change;
        if (moved && change.at > window.begin && change.at <= window.end && window.end - change.at <= kReconnects &&
            (last == nullptr || change.at > last->at))
          last = &change;
      }
    }
    return last == nullptr ? 0 : last->event;
  }

  std::vector<TopicPartition> partitions_of(HostIndex host) const {
    std::vector<TopicPartition> all;
    for (const TopicId topic : tale_.view.producer_driver(host)->topics)
      for (const TopicPartition tp : tale_.view.partitions(topic)) all.push_back(tp);
    return all;
  }

  // Who took a partition over from that broker between two instants.
  const Causes::Change* new_leader(TopicPartition tp, BrokerId old, Instant from, Instant to) const {
    const Causes::Change* before = nullptr;
    for (const Causes::Change& change : tale_.causes.changes(tp)) {
      if (change.at > to) break;
      const bool taken = before != nullptr && before->after.leader == old && change.after.leader != old;
      if (taken && change.at >= from && change.after.leader.known()) return &change;
      before = &change;
    }
    return nullptr;
  }

  // When the last cut between a partition's leader and its producer, or its followers in sync, was over.
  Instant link_healed(HostIndex host, TopicPartition tp, const GapMeter::Window& window) const {
    const PartitionRegistration* then = tale_.causes.registration(tp, window.end - Duration{1});
    if (then == nullptr || !then->leader.known()) return kNever;
    const HostIndex leader = tale_.causes.host_of(then->leader);
    Instant latest = tale_.causes.healed(leader, host, window.begin, window.end);
    for (const BrokerId id : then->isr)
      if (const Instant healed = tale_.causes.healed(leader, tale_.causes.host_of(id), window.begin, window.end);
          id != then->leader && healed != kNever)
        latest = latest == kNever ? healed : std::max(latest, healed);
    return latest;
  }

  // Nothing is acknowledged any more: told where the last one was, or where one was due first.
  void ends(const GapMeter::Window& outage, Instant last, const std::string& producer, const std::string& in) {
    if (last == kStart)
      add(outage.begin, StoryKind::bad, "no record of " + producer + in + " is ever acknowledged", "", 90)
          .tells_of("outage", producer);
    else
      add(last, StoryKind::bad, producer + " is acknowledged for the last time" + in, "", 90)
          .tells_of("outage", producer);
  }

  // Some partitions are silent while others answer.
  void silent_partitions(const ProducerSpec& spec, HostIndex host, const ProducerHistory& producer,
                         const std::vector<GapMeter::Window>& told) {
    struct Silence {
      GapMeter::Window window;
      std::vector<std::string> where;
      Instant last_answer{};
      std::vector<TopicPartition> partitions{};
    };
    std::vector<Silence> all;
    for (const auto& [tp, gap] : producer.gap_by_partition)
      for (const GapMeter::Window& window : outages_of(tale_.view, host, tp).windows(tale_.view.now())) {
        const Duration span = window.end - window.begin;
        const bool known = std::any_of(told.begin(), told.end(), [&](const GapMeter::Window& other) {
          return (std::min(other.end, window.end) - std::max(other.begin, window.begin)) * 10 >= span * 8;
        });
        const bool goes_on = !window.answered && last_answer(gap) > window.begin;  // with the next process
        if (known || goes_on || span < kLongSilence) continue;
        const auto together = std::find_if(all.begin(), all.end(), [&](const Silence& other) {
          return std::max(other.window.end, window.end) - std::min(other.window.end, window.end) < 1s &&
                 std::max(other.window.begin, window.begin) - std::min(other.window.begin, window.begin) < 1s &&
                 other.window.answered == window.answered;
        });
        Silence& silence = together == all.end() ? all.emplace_back(Silence{window, {}}) : *together;
        silence.last_answer = std::max(silence.last_answer, last_answer(gap));
        silence.where.push_back(tale_.view.names().name(tp));
        silence.partitions.push_back(tp);
      }
    for (const Silence& one : all) {
      const std::string span = short_duration(one.window.end - one.window.begin);
      if (one.window.answered) {
        StoryLine& line = add(one.window.end, StoryKind::good,
                              spec.name + " is acknowledged again in " + where(one.where) + " after " + span,
                              what_it_still_waited_for(host, one.partitions, one.window), 85);
        line.cause = what_ended(one.partitions, one.window);
        line.tells_of("outage", spec.name);
      } else
        ends(one.window, one.last_answer, spec.name, " in " + where(one.where));
    }
  }

  // One part of the way that takes most of the time.
  void waits(const ProducerSpec& spec, HostIndex host, const ProducerHistory& producer) {
    static constexpr const char* kPlaces[kLatencyParts] = {"in the client before they are sent",
                                                           "for another attempt",
                                                           "on the network",
                                                           "in the broker's queue",
                                                           "for the broker's log",
                                                           "for the followers",
                                                           "for other partitions of their request"};
    const Duration half = producer.latency.percentile(50, 100);
    const auto split = tale_.view.splits().producers().find(host);
    if (half < kSlowAnswer || outages_explain(spec, producer) || split == tale_.view.splits().producers().end()) return;
    for (std::size_t i = 0; i < kLatencyParts; ++i) {
      const auto place = static_cast<LatencyPart>(i);
      const Duration part = split->second.parts[i].percentile(50, 100);
      const bool queued = place == LatencyPart::broker_queue && part >= kLongQueue;
      if (part * 10 < half * (queued ? 4 : 8)) continue;
      const Instant since = waits_since(host, producer, i, part);
      std::string text = kPlaces[i];
      Reason why = why_slow(spec, host, place, since);
      if (queued) {
        text = "behind earlier requests";
        why = a_request_takes(spec, host, split->second, LatencyPart::append, since);  // so long it holds the others up
        why.text += std::string{why ? "; " : ""} + "a broker serves one request of a connection at a time";
      } else if (place == LatencyPart::client_queue && spec.config.linger * 11 >= part * 10) {
        why.text = "linger.ms is " + short_duration(spec.config.linger);
      } else if (place == LatencyPart::client_queue) {  // the first calls wait for metadata
        why = a_request_takes(spec, host, split->second, LatencyPart::network, since);
        why.text = (producer.blocked.count() > 10 ? "its buffer is full: more comes than is sent"
                                                  : "more comes than is sent") +
                   std::string{spec.config.max_in_flight == 1
                                   ? "; one request at a time, max.in.flight.requests.per.connection is 1"
                                   : ""} +
                   (why ? "; " + why.text : "");
      }
      StoryLine& line =
          add(since, StoryKind::action, "most records of " + spec.name + " wait " + roughly(part) + " " + text,
              std::move(why.text), 84);
      line.cause = why.event;
      line.tells_of("latency", spec.name);
    }
  }

  // A queue grows because of what those in front wait for: that part of their way, or a later one.
  Reason a_request_takes(const ProducerSpec& spec, HostIndex host, const LatencySplits::Producer& split,
                         LatencyPart slow, Instant at) const {
    const auto usual = [&](LatencyPart part) {
      return split.parts[static_cast<std::size_t>(part)].percentile(50, 100);
    };
    for (const LatencyPart part : {LatencyPart::append, LatencyPart::replication})
      if (usual(part) > usual(slow)) slow = part;
    if (usual(slow) < kSlowAnswer) return {};
    Reason why = why_slow(spec, host, slow, at);
    why.text = "a request takes " + roughly(usual(slow)) + (why ? ": " + why.text : "");
    return why;
  }

  // What makes that part of a request's way long: whoever is in trouble on it, else the distance.
  Reason why_slow(const ProducerSpec& spec, HostIndex host, LatencyPart part, Instant at) const {
    const Instant by_then = std::min(at + 2 * tale_.chronicle.between_paces(), tale_.view.now());
    std::vector<const PartitionRegistration*> known;
    for (const TopicPartition tp : partitions_of(host))
      if (const PartitionRegistration* then = tale_.causes.registration(tp, by_then);
          then != nullptr && then->leader.known())
        known.push_back(then);
    const auto trouble = [&](HostIndex who, HostIndex by) {
      const Reason reason = tale_.causes.trouble(who, by, by_then);
      return reason.lasts ? reason : Reason{};
    };
    if (part == LatencyPart::replication) {
      const std::string waits = "acks=all waits for ";
      for (const PartitionRegistration* then : known)
        for (const BrokerId id : then->isr)
          if (id != then->leader)
            if (Reason reason = trouble(tale_.causes.host_of(id), tale_.causes.host_of(then->leader))) {
              reason.text = waits + brokers_text({id}) + ", which " + reason.text;
              return reason;
            }
      const Distant far = farthest_follower(tale_.view, known);
      if (const Duration flush = flush_of_each(host); flush >= kFar && 2 * flush > far.latency)
        return {"the leader flushes it to disk, then each follower, " + short_duration(flush) +
                " each time; flush.messages is 1"};
      if (far.latency < kFar) return {waits + "every replica in sync"};
      return {waits + brokers_text({far.follower}) + ", " + short_duration(far.latency) + " away"};
    }
    if (part != LatencyPart::network && part != LatencyPart::append) return {};
    if (Reason own = part == LatencyPart::network ? trouble(host, tale_.causes.controller()) : Reason{}) {
      own.text = spec.name + " " + own.text;
      return own;
    }
    Duration farthest{};
    BrokerId far;
    for (const PartitionRegistration* then : known) {
      const HostIndex leader = tale_.causes.host_of(then->leader);
      if (Reason reason = trouble(leader, host)) {
        reason.text = brokers_text({then->leader}) + " " + reason.text;
        return reason;
      }
      if (const Duration way = tale_.view.topology().latency(host, leader); way > farthest) {
        farthest = way;
        far = then->leader;
      }
    }
    if (part == LatencyPart::append || farthest < kFar) return {};
    return {brokers_text({far}) + ", which leads, is " + short_duration(farthest) + " away"};
  }

  // How long a disk takes for each append, where each is flushed; 0: they are not.
  Duration flush_of_each(HostIndex host) const {
    const ClusterSpec& cluster = tale_.view.scenario().cluster;
    const std::vector<TopicId>& topics = tale_.view.producer_driver(host)->topics;
    const bool each = std::all_of(topics.begin(), topics.end(), [&](TopicId topic) {
      const auto config = tale_.view.metadata().topics.find(topic);
      return config != tale_.view.metadata().topics.end() &&
             on_broker(config->second, cluster.config).flush_messages == 1;
    });
    const bool constant = cluster.disk.fsync.kind == DistributionSpec::Kind::constant;
    return each && constant ? Duration{cluster.disk.fsync.first} : Duration{};
  }

  // Outages that took a good part of the time are told by themselves.
  bool outages_explain(const ProducerSpec& spec, const ProducerHistory& producer) const {
    Duration sum{};
    for (const GapMeter::Window& window : producer.gap.windows(tale_.view.now()))
      if (window.end - window.begin >= spec.config.linger + GapMeter::kWindow) sum += window.end - window.begin;
    return sum * 3 > producer.last_acked - producer.first_sent;
  }

  // When records began to wait at least half as long in that place.
  Instant waits_since(HostIndex host, const ProducerHistory& producer, std::size_t place, Duration usual) const {
    const Instant first_sent = std::min(producer.first_sent, tale_.view.now());
    const Instant since = slow_from(host, place, usual, first_sent);
    // It shows with the first answer after an outage.
    for (const GapMeter::Window& window : producer.gap.windows(tale_.view.now()))
      if (window.answered && window.begin <= since + tale_.chronicle.between_paces() && window.end > since &&
          since > first_sent)
        return window.end;
    return since;
  }

  Instant slow_from(HostIndex host, std::size_t place, Duration usual, Instant first_sent) const {
    Pace::Producer before;
    Instant since = first_sent;
    for (const Pace& pace : tale_.chronicle.paces()) {
      const auto now = std::find_if(pace.producers.begin(), pace.producers.end(),
                                    [host](const Pace::Producer& one) { return one.who == host; });
      if (now == pace.producers.end() || now->records == before.records) continue;
      if ((now->waited[place] - before.waited[place]) / (now->records - before.records) * 2 >= usual / 1us)
        return since;
      before = *now;
      since = pace.at;
    }
    return first_sent;
  }

  void rates(const ProducerSpec& spec) {
    if (spec.rate.kind != RateSpec::Kind::steps) return;
    Instant at = kStart + spec.start.low;
    const RateStep* before = nullptr;
    for (const RateStep& step : spec.rate.steps) {
      if (before != nullptr && before->to_milli != step.from_milli && at < tale_.view.now()) {
        const auto [low, high] = std::minmax(before->to_milli, step.from_milli);
        add(at, StoryKind::action, spec.name + " sends " + per_second_text(step.from_milli),
            "before that " + per_second_text(before->to_milli), high >= 2 * low ? 84 : 50);
      }
      before = &step;
      at += step.length;
    }
  }

  // Nothing goes to partitions that a producer does not know.
  void learns(HostIndex host, const ProducerSpec& spec) {
    for (const Causes::Growth& growth : tale_.causes.growths())
      for (const Happening& one : tale_.chronicle.all()) {
        const auto* learned = std::get_if<LeaderLearned>(&one.what);
        if (learned == nullptr || one.who != host || one.at < growth.at || learned->partition.topic != growth.topic ||
            learned->partition.partition < growth.before)
          continue;
        const Duration late = one.at - growth.at;
        const std::string& topic = tale_.view.names().topic(growth.topic);
        if (started_after(host, growth.at)) {
          add(one.at, StoryKind::action,
              spec.name + " starts and knows all " + std::to_string(growth.partitions) + " partitions of " + topic, "",
              70)
              .event = one.event;
          break;
        }
        StoryLine& line =
            add(one.at, StoryKind::action,
                spec.name + " learns after " + short_duration(late) + " that " + topic + " has " +
                    std::to_string(growth.partitions) + " partitions",
                late < 1s ? ""
                          : "metadata.max.age.ms is " + short_duration(spec.config.client.metadata_max_age) +
                                by_the_old_count(host, growth.at, one.at, growth.before),
                85);
        line.event = line.last_event = one.event;
        line.cause = growth.event;
        break;
      }
  }

  // Keys go by the number of partitions that a producer knows.
  std::string by_the_old_count(HostIndex host, Instant from, Instant to, std::int32_t partitions) const {
    const auto verdict = tale_.verdict.producers.find(host);
    if (verdict == tale_.verdict.producers.end() || verdict->second.split_keys == 0) return "";
    std::int64_t before = 0, after = 0;
    for (const Pace& pace : tale_.chronicle.paces())
      for (const Pace::Producer& one : pace.producers) {
        if (one.who != host) continue;
        if (pace.at <= from) before = one.records;
        if (pace.at <= to) after = one.records;
      }
    const std::int64_t records = two_digits(after - before);
    if (records == 0) return "";
    return "; until then some " + grouped(records) + " went to partitions as if there were " +
           std::to_string(partitions);
  }

  bool started_after(HostIndex host, Instant at) const {
    for (const Happening& one : tale_.chronicle.all())
      if (const auto* turn = std::get_if<ProcessTurn>(&one.what); turn != nullptr && one.who == host && one.at >= at)
        return turn->state == ProcessTurn::State::running;
    return false;
  }

  const Tale& tale_;
  std::vector<StoryLine>& lines_;
};

}  // namespace

void tell_pace(const Tale& tale, std::vector<StoryLine>& lines) { PaceTeller{tale, lines}.tell(); }

}  // namespace kafkasim::sim
