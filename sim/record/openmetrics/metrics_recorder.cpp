#include "sim/record/openmetrics/metrics_recorder.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "core/replication/partition.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/run/kernel/event_kind.hpp"
#include "sim/run/kernel/wide.hpp"
#include "sim/run/world/alert_state.hpp"
#include "sim/run/world/world.hpp"
#include "sim/scenario/model/monitoring_spec.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kDefaultScrapeInterval = 5s;
// The interval doubles after this many samples, so that the file of a long run grows only logarithmically.
// A sample has about 120 bytes. A scenario without the section `monitoring` gets the smaller file.
constexpr std::int64_t kSamplesPerInterval = 500'000, kDefaultSamplesPerInterval = 50'000;
constexpr std::int64_t kWholeFraction = 1'000'000;

enum class FamilyType : std::uint8_t { gauge, counter, fraction };
struct FamilyRow {
  std::string_view name;
  FamilyType type;
  std::string_view help;
};
constexpr FamilyRow kFamilyRows[] = {
#define FAMILY(id, name, type, help) {name, FamilyType::type, help},
#include "sim/run/monitoring/families.inc"
#undef FAMILY
};

// The value has no control characters, so OpenMetrics escapes it as JSON does.
std::string metric_label(std::string_view key, std::string_view value) {
  return "," + std::string{key} + "=" + json_string(value);
}

std::string instance_name(const Host& host) {
  std::string text = host.name;
  std::ranges::replace(text, ' ', '-');
  return text;
}

std::string instance_labels(const Host* host) {
  if (host == nullptr) return R"(job="kafka-exporter",instance="kafka-exporter")";
  return R"(job="kafka")" + metric_label("instance", instance_name(*host));
}

std::string sample_labels(const Catalogue& names, const ScrapedSample& sample) {
  std::string text = instance_labels(sample.host);
  if (sample.group.known()) text += metric_label("consumergroup", printable_line(names.group(sample.group)));
  if (sample.partition.topic.known())
    text += metric_label("topic", names.topics[sample.partition.topic.value()]) +
            metric_label("partition", std::to_string(sample.partition.partition));
  if (sample.directory >= 0)
    text +=
        metric_label("persistentvolumeclaim", fmt::format("data-{}-{}", sample.directory, instance_name(*sample.host)));
  return text;
}

// `value` is not negative, and `unit` is a power of ten.
std::string fixed_point_text(std::int64_t value, std::int64_t unit) {
  return std::to_string(value / unit) + "." + std::to_string(unit + value % unit).substr(1);
}

std::int64_t idle_fraction(Duration busy, Duration span, std::size_t threads) {
  if (span <= Duration{} || threads == 0) return kWholeFraction;
  const Wide share = static_cast<Wide>(busy.count()) * kWholeFraction / (static_cast<Wide>(span.count()) * threads);
  return kWholeFraction - static_cast<std::int64_t>(std::min<Wide>(share, kWholeFraction));
}

// Kafka counts only failures of the append itself, and not those that it expects, such as a batch that is too large.
bool counts_as_failed_produce(Decision decision) {
  return decision == Decision::not_enough_replicas || decision == Decision::sequence_out_of_order ||
         decision == Decision::key_missing || decision == Decision::timestamp_too_old ||
         decision == Decision::timestamp_too_new;
}

// These failures of an append have no Decision, so only the response shows them.
bool is_producer_state_error(ErrorCode error) {
  return error == ErrorCode::INVALID_PRODUCER_EPOCH || error == ErrorCode::UNKNOWN_PRODUCER_ID ||
         error == ErrorCode::INVALID_TXN_STATE;
}

// Visits the error codes of the partitions, of the topics of a Metadata response, and of the whole response.
template <class Visit>
void each_error(const Response& response, Visit visit) {
  std::size_t parts = 0;
  const auto report = [&](ErrorCode error, std::size_t count) {
    parts += count;
    if (count > 0) visit(error, static_cast<std::int64_t>(count));
  };
  response.visit([&report](const auto& body) {
    if constexpr (requires { ErrorCode{body.partitions.begin()->error}; })
      for (const auto& part : body.partitions) report(part.error, 1);
  });
  if (const auto* fetched = get_if<FetchResponse>(&response))
    report(ErrorCode::NONE, static_cast<std::size_t>(fetched->unchanged));
  if (const auto* metadata = get_if<MetadataResponse>(&response)) {
    report(ErrorCode::UNKNOWN_TOPIC_OR_PARTITION, metadata->unknown.size());
    if (metadata->unauthorized) report(ErrorCode::TOPIC_AUTHORIZATION_FAILED, metadata->unauthorized->size());
  }
  const ErrorCode whole = error_of(response);
  if (parts == 0 || whole != ErrorCode::NONE || holds_alternative<FetchResponse>(response)) report(whole, 1);
}

}  // namespace

// The weight of a request falls by 1.5 % a second. Without new requests the quantiles stay as they are.
void MetricsRecorder::RequestTimes::merge(Instant now) {
  if (fresh.empty()) return;
  constexpr std::int64_t kOne = 1 << 16;
  std::int64_t kept = kOne;
  for (; merged_at + 1s <= now && kept > 0; merged_at += 1s) kept = kept * 985 / 1000;
  if (kept == 0) merged_at = now;
  for (auto& [millis, weight] : weights) weight = weight * kept / kOne;
  std::erase_if(weights, [](const auto& bucket) { return bucket.second == 0; });
  for (const auto& [millis, count] : std::exchange(fresh, {})) weights[millis] += count * 1024;
}

std::int64_t MetricsRecorder::RequestTimes::quantile(std::int64_t per_mille) const {
  std::int64_t total = 0, below = 0;
  for (const auto& [millis, weight] : weights) total += weight;
  for (const auto& [millis, weight] : weights) {
    below += weight;
    if (below * 1000 >= total * per_mille) return millis;
  }
  return 0;
}

MetricsRecorder::MetricsRecorder(const World& world)
    : next_{world.scenario().monitoring ? first_scrape(world.scenario()) : kStart},
      every_{world.scenario().monitoring ? world.scenario().monitoring->every : kDefaultScrapeInterval},
      samples_per_interval_{world.scenario().monitoring ? kSamplesPerInterval : kDefaultSamplesPerInterval} {
  watches_responses = true;
}

bool MetricsRecorder::watches(std::size_t note_kind) const {
  return note_kind == kNoteKind<LogAppended> || note_kind == kNoteKind<BatchKnown> ||
         note_kind == kNoteKind<PartitionChanged> || note_kind == kNoteKind<Decided>;
}

MetricsRecorder::Process& MetricsRecorder::process_of(const World& world, HostIndex host) {
  const auto [at, fresh] = processes_.try_emplace(host);
  const std::uint16_t generation = world.hosts[host].generation;
  if (fresh || at->second.generation != generation) {
    at->second = {};
    at->second.generation = generation;
    at->second.since = at->second.scraped_at = std::min(world.now(), next_);
    at->second.io_busy = io_threads_busy(world.hosts[host], world.now());
    at->second.network_busy = network_threads_busy(world.hosts[host], world.now());
  }
  return at->second;
}

void MetricsRecorder::executing(const World& world, std::uint64_t /*number*/, const Event& event) {
  if (event.at > next_) scrape_before(world, event.at);
  if (event.kind != event_kind::served) return;
  const Envelope& envelope = world.network.envelopes().at(event.payload);
  const Connection& on = world.network.connection(envelope.connection);
  const Host& host = world.hosts[on.server];
  if (!responds_to_scrape(host) || host.generation != on.server_generation) return;
  const auto& request = get<Request>(envelope.body);
  const auto* fetch = get_if<FetchRequest>(&request);
  requests_[envelope.connection] = {request.index(), std::max(envelope.arrived, on.readable_from),
                                    fetch != nullptr && fetch->replica_id.known()};
  process_of(world, on.server);  // the idle fractions start no later than the first request
}

void MetricsRecorder::responded(const World& world, ConnectionId connection, const Response* response, Instant sent) {
  const auto open = requests_.take(connection);
  if (!open) return;
  const OpenRequest& request = *open;
  const Connection& on = world.network.connection(connection);
  Process& process = process_of(world, on.server);
  const std::string_view api = kafka_api_name(request.api);
  const std::int64_t millis = (sent - request.read + 500us) / 1ms;
  ++process.times[api].fresh[millis];
  if (response == nullptr) return;
  each_error(*response, [&](ErrorCode error, std::int64_t count) { process.errors[{api, error}] += count; });
  if (const auto* produce = get_if<ProduceResponse>(response))
    for (const ProduceResponse::Partition& part : produce->partitions) {
      if (!is_producer_state_error(part.error)) continue;
      TopicCounters& topic = process.topics[part.partition.topic];
      if (topic.unverified > 0)
        --topic.unverified;
      else
        ++topic.failed_produces;
    }
  if (const auto* shared = get_if<ShareFetchResponse>(response))
    for (const auto& part : shared->partitions)
      process.topics[part.partition.topic].bytes_out += part.records.size_bytes();
  const auto* fetch = get_if<FetchResponse>(response);
  if (fetch == nullptr) return;
  ++process.times[request.from_follower ? "FetchFollower" : "FetchConsumer"].fresh[millis];
  for (const FetchResponse::Partition& part : fetch->partitions) {
    if (part.error != ErrorCode::NONE) continue;
    if (!request.from_follower)
      process.topics[part.partition.topic].bytes_out += part.sent_bytes();
    else if (world.hosts[on.client].broker() != nullptr)  // the follower may have crashed
      process_of(world, on.client).leader_high_watermarks[part.partition] = part.high_watermark;
  }
}

void MetricsRecorder::noted(const World& world, HostIndex who, const Note& note) {
  if (const auto* change = get_if<PartitionChanged>(&note)) {
    if (change->unclean) count_unclean_election(world, who);
    return count_isr_change(world, *change);
  }
  if (const auto* decided = get_if<Decided>(&note)) return count_rejection(world, who, *decided);
  // Kafka also counts a batch that it recognizes as a duplicate.
  const auto* appended = get_if<LogAppended>(&note);
  const TopicPartition tp = appended != nullptr ? appended->partition : get<BatchKnown>(note).partition;
  const Offset from = appended != nullptr ? appended->from : get<BatchKnown>(note).from;
  const core::Broker* broker = world.hosts[who].broker();
  const core::Partition* replica = broker == nullptr ? nullptr : broker->partition(tp);
  if (replica == nullptr || !replica->is_leader() || from < replica->log().first_held()) return;
  const Batch* batch = replica->log().batch_at(from);
  if (batch == nullptr) return;
  TopicCounters& topic = process_of(world, who).topics[tp.topic];
  topic.messages_in += batch->last_offset_delta + 1;
  topic.bytes_in += batch->size_bytes;
}

void MetricsRecorder::count_rejection(const World& world, HostIndex who, const Decided& decided) {
  if (counts_as_failed_produce(decided.decision))
    ++process_of(world, who).topics[decided.partition.topic].failed_produces;
  if (decided.decision == Decision::transaction_not_verified && is_producer_state_error(decided.error))
    ++process_of(world, who).topics[decided.partition.topic].unverified;
}

// Every running KRaft controller counts the election when it replays it. In ZooKeeper mode, only the active one does.
void MetricsRecorder::count_unclean_election(const World& world, HostIndex who) {
  const View view{world};
  if (const core::Controller* reporter = world.hosts[who].controller()) {
    for (const Host& host : world.hosts)
      if (host.controller() != nullptr)
        process_of(world, host.index).unclean_elections.push_back(reporter->image().end);
  } else if (const Host* active = view.node_host(view.active_controller())) {
    process_of(world, active->index).unclean_elections.push_back(0);
  }
}

// A leader counts only its own requests. It does not count a follower that the controller removes when it fences it.
void MetricsRecorder::count_isr_change(const World& world, const PartitionChanged& change) {
  const View view{world};
  const BrokerId id = change.before.leader;
  const core::Partition* leader =
      id.known() && id == change.after.leader ? view.replica(change.partition, id) : nullptr;
  if (leader == nullptr || !leader->pending() || change.before.isr == change.after.isr) return;
  const core::PendingIsr& pending = *leader->pending();
  if (!std::ranges::is_permutation(pending.isr, change.after.isr)) return;
  Process& process = process_of(world, view.broker_host(id)->index);
  ++(pending.kind == core::PendingIsr::Kind::shrink ? process.isr_shrinks : process.isr_expands);
}

void MetricsRecorder::add(Family family, std::string labels, std::int64_t value) {
  series_[family][std::move(labels)].emplace_back(next_, value);
  ++samples_;
}

void MetricsRecorder::scrape_before(const World& world, Instant end) {
  while (next_ < end) {
    const View view{world, next_};
    for (const ScrapedSample& sample : scrape(view))
      add(sample.family, sample_labels(view.names(), sample), sample.value);
    for (const Host& host : world.hosts)
      if (responds_to_scrape(host)) add_process(world, host);
    if (world.alerts) add_alerts(world);
    if (samples_ >= samples_per_interval_) {
      every_ *= 2;
      samples_ = 0;
    }
    next_ += every_;
  }
}

void MetricsRecorder::add_process(const World& world, const Host& host) {
  Process& process = process_of(world, host.index);
  const std::string instance = instance_labels(&host);
  if (has_controller_metrics(host)) {
    const std::int64_t replayed = host.controller() != nullptr ? host.controller()->image().end : 0;
    add(Family::unclean_elections, instance,
        std::ranges::count_if(process.unclean_elections, [replayed](std::int64_t end) { return end <= replayed; }));
  }
  add_requests(instance, process);
  const core::Broker* broker = host.broker();
  if (broker == nullptr) return;
  add(Family::isr_shrinks, instance, process.isr_shrinks);
  add(Family::isr_expands, instance, process.isr_expands);
  add(Family::handler_idle, instance,
      idle_fraction(std::max(Duration{}, io_threads_busy(host, next_) - process.io_busy), next_ - process.since,
                    host.io_threads.free_at.size()));
  const Duration network_busy = std::max(process.network_busy, network_threads_busy(host, next_));
  add(Family::network_idle, instance,
      idle_fraction(network_busy - std::exchange(process.network_busy, network_busy),
                    next_ - std::exchange(process.scraped_at, next_), host.network_threads.size()));
  std::int64_t max_lag = 0;
  for (const auto& [tp, high_watermark] : process.leader_high_watermarks)
    if (const core::Partition* replica = broker->partition(tp); replica != nullptr && replica->can_fetch())
      max_lag = std::max(max_lag, high_watermark - replica->log().log_end());
  add(Family::max_lag, instance + metric_label("clientId", "Replica"), max_lag);
  for (const auto& [topic, counters] : process.topics) {
    const std::string labels = instance + metric_label("topic", world.plan->names->topics[topic.value()]);
    add(Family::messages_in, labels, counters.messages_in);
    add(Family::bytes_in, labels, counters.bytes_in);
    add(Family::bytes_out, labels, counters.bytes_out);
    add(Family::failed_produces, labels, counters.failed_produces);
  }
}

void MetricsRecorder::add_requests(const std::string& instance, Process& process) {
  constexpr std::pair<const char*, std::int64_t> kQuantiles[] = {{"0.50", 500}, {"0.95", 950}, {"0.99", 990}};
  for (auto& [request, times] : process.times) {
    times.merge(next_);
    for (const auto& [text, per_mille] : kQuantiles)
      add(Family::total_time, instance + metric_label("request", request) + metric_label("quantile", text),
          times.quantile(per_mille));
  }
  for (const auto& [key, count] : process.errors)
    add(Family::errors, instance + metric_label("request", key.first) + metric_label("error", name(key.second)), count);
}

// The state may be that of a later evaluation, because an observer does not see evaluations.
void MetricsRecorder::add_alerts(const World& world) {
  for (std::size_t i = 0; i < world.alerts->rules.size(); ++i) {
    const std::vector<AlertPeriod>& periods = world.alerts->rules[i].periods;
    const auto period =
        std::ranges::partition_point(periods, [this](const AlertPeriod& earlier) { return earlier.end <= next_; });
    if (period == periods.end() || period->pending > next_) continue;
    add(Family::alerts,
        metric_label("alertname", world.scenario().monitoring->alerts[i].name).substr(1) +
            metric_label("alertstate", period->firing <= next_ ? "firing" : "pending"),
        1);
  }
}

std::string MetricsRecorder::finish(const World& world, std::int64_t start_date) {
  scrape_before(world, world.now());
  std::string text;
  for (const auto& [family, series] : series_) {
    const FamilyRow& row = kFamilyRows[static_cast<std::size_t>(family)];
    const bool counter = row.type == FamilyType::counter;
    text.append("# TYPE ").append(row.name).append(counter ? " counter\n" : " gauge\n");
    text.append("# HELP ").append(row.name).append(" ").append(row.help).append("\n");
    for (const auto& [labels, points] : series)
      for (const auto& [at, value] : points) {
        text.append(row.name).append(counter ? "_total{" : "{").append(labels).append("} ");
        text += row.type == FamilyType::fraction ? fixed_point_text(value, kWholeFraction) : std::to_string(value);
        text.append(" ").append(fixed_point_text(start_date * 1000 + (at - kStart) / 1ms, 1000)).append("\n");
      }
  }
  return text + "# EOF\n";
}

}  // namespace kafkasim::sim
