// The causes of a wait that lie in the requests of a client: retries, and limits on fetches, requests and bytes.
#include <algorithm>

#include "core/protocol/catalogue.hpp"
#include "sim/analysis/causes/waits/listed_causes.hpp"
#include "sim/record/recorder/activity.hpp"
#include "sim/run/history/latency_split.hpp"
#include "sim/run/world/consumer_driver.hpp"
#include "sim/scenario/model/client_verbs.hpp"

namespace kafkasim::sim {
namespace listed_causes {

// Whether the broker rejects a batch that is pending at this time in three attempts or more, and has not stopped yet.
bool is_rejected_repeatedly(Chain chain, const Wait& rejected) {
  const auto has_error = [&](const BatchTrail::Attempt& attempt) {
    return attempt.broker == rejected.peer && attempt.error == rejected.error;
  };
  const auto continues = [&](const FailureFact& failure) {
    return failure.host == rejected.host && failure.broker_error == rejected.error && failure.stamp.at <= chain.at &&
           chain.at < failure.last;
  };
  if (std::ranges::none_of(chain.analyzer.facts.failures, continues)) return false;
  for (const auto& [payload, trail] : chain.analyzer.index.producer_facts(rejected.host).trails)
    if (std::ranges::count_if(trail.attempts, has_error) >= 3 && trail.attempts.front().sent.at <= chain.at &&
        chain.at <= trail.done.at)
      return true;
  return false;
}

// A rejection whose reason lasts, such as a small ISR, has an earlier place in the list.
ListedCause retried_batch(Chain chain) {
  const FactIndex& index = chain.analyzer.index;
  const Wait* rejected = chain.find(WaitKind::rejected);
  const Wait* wait = rejected != nullptr ? rejected : chain.find(WaitKind::retry_backoff);
  if (wait == nullptr || (rejected != nullptr && chain.fault != nullptr) ||
      chain.find(WaitKind::coordinator) != nullptr)
    return {};
  const MessageArgument host{"host", index.name(wait->host)}, peer{"peer", index.name(wait->peer)},
      error{"error", rejected != nullptr ? name(wait->error) : ""};
  const Cause of_rejection = chain.is_state(WaitKind::rejected) ? chain.details.cause : Cause::unknown;
  // A sequence gap is common after a leader change. It makes a wait only if the rejections continue.
  const bool is_reason_of_wait = of_rejection != Cause::unknown && of_rejection != Cause::sequence_gap;
  if (rejected != nullptr && is_rejected_repeatedly(chain, *rejected))
    return worded(is_reason_of_wait ? of_rejection : Cause::repeated_rejections,
                  about(index, "cause.rejections", wait->partition, {host, peer, error}), wait->partition);
  const Duration backoff = index.producer_spec(wait->host).config.client.retry_backoff;
  Message sentence{"cause.backoff", {host, {"backoff", backoff}}};
  if (rejected != nullptr) sentence.set(peer).set(error);
  return worded(Cause::retry_backoff, std::move(sentence));
}

// A slow link lengthens each round trip, but only the size of a fetch lets the backlog grow.
ListedCause fetch_limit(Chain chain) {
  const FactIndex& index = chain.analyzer.index;
  const Wait* wait = chain.find(WaitKind::fetch_size);
  if (wait == nullptr || (!chain.is_state(WaitKind::fetch_size) && !chain.has_fault(ImpairmentKind::slow_link)))
    return {};
  const bool is_per_partition =
      wait->limit == index.view.consumer_driver(wait->host)->member.config.max_partition_fetch_bytes;
  return worded(Cause::small_fetches, {is_per_partition ? "cause.partition-fetch-limit" : "cause.fetch-limit",
                                       {{"host", index.name(wait->host)}, {"size", Bytes{wait->limit}}}});
}

// The bytes per second that a producer passes to send(), or else all producers of a topic. 0 unless that is constant.
std::int64_t offered_bytes(const FactIndex& index, const ProducerSpec* only, const std::string& topic) {
  for (const Entry& entry : index.view.scenario().timeline)
    if (entry.is<verbs::Rate>()) return 0;
  std::int64_t bytes = 0;
  for (const ProducerSpec& spec : index.view.scenario().producers) {
    if (only != nullptr ? &spec != only : !std::ranges::contains(spec.topics, topic)) continue;
    const bool is_constant = spec.rate.kind == RateSpec::Kind::even || spec.rate.kind == RateSpec::Kind::poisson;
    if (!is_constant || (only == nullptr && (spec.topics.size() > 1 || spec.stop || spec.count || spec.has_start)))
      return 0;
    bytes += mean_time(spec.value_size).count() * spec.rate.per_1000s / 1000;
  }
  return bytes;
}

ListedCause limit_of_bytes(Chain chain) {
  const FactIndex& index = chain.analyzer.index;
  const Wait* wait = nullptr;
  for (const WaitKind kind : {WaitKind::bandwidth, WaitKind::produce_quota, WaitKind::fetch_quota})
    if (wait == nullptr) wait = chain.find(kind);
  if (wait == nullptr) return {};
  const Cause id = wait->kind != WaitKind::bandwidth                                     ? Cause::quota_exceeded
                   : !chain.has_fault(ImpairmentKind::narrow_link)                       ? Cause::full_links
                   : index.host_fact(chain.fault->host).kind == HostFact::Kind::consumer ? Cause::thin_link
                                                                                         : Cause::slow_on_the_way;
  Message sentence{"cause.limit", {{"limit", chain.analyzer.step_of(*wait).clause}}};
  const bool is_producer = index.host_fact(wait->host).kind == HostFact::Kind::producer;
  const TopicId topic = chain.root().partition.topic;
  if (!is_producer && !topic.known()) return worded(id, std::move(sentence));
  const std::int64_t offered = is_producer ? offered_bytes(index, &index.producer_spec(wait->host), "")
                                           : offered_bytes(index, nullptr, index.view.names().topic(topic));
  // Below the limit, other traffic has filled the link or the quota.
  if (offered > (wait->kind == WaitKind::bandwidth ? wait->limit / 8 : wait->limit) / 10 * 9)
    sentence.set({"offered", Bytes{offered}})
        .set(is_producer ? MessageArgument{"host", index.name(wait->host)}
                         : MessageArgument{"topic", index.view.names().topic(topic)});
  return worded(id, std::move(sentence));
}

}  // namespace listed_causes

// More requests in flight help only if the broker is idle while the others travel.
FindingStep queued_batches(const Analyzer& analyzer, const Wait& state) {
  const SplitFigures* parts = find_figures(analyzer.result.latency_split, analyzer.index.host_fact(state.host).name);
  if (parts == nullptr || state.limit == 0) return analyzer.step_of(state);
  const auto median = [&](LatencyPart part) { return (*parts)[static_cast<std::size_t>(part)].p50; };
  const Duration append = median(LatencyPart::append), replication = median(LatencyPart::replication);
  const Duration at_broker = append + replication, round_trip = at_broker + median(LatencyPart::network);
  if (at_broker == Duration{} || at_broker * std::min<std::int64_t>(state.limit, 1'000) < round_trip / 5 * 4)
    return analyzer.step_of(state);
  return {replication >= append ? "cause.serial-replication" : "cause.serial-append",
          {{"host", analyzer.index.name(state.host)}, {"time", std::max(replication, append)}}};
}

}  // namespace kafkasim::sim
