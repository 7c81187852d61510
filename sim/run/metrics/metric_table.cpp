#include "sim/run/metrics/metric_table.hpp"

#include <algorithm>

#include "sim/common/util/output_error.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/metrics/metrics_outside.hpp"
#include "sim/run/progress/lag_sum.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/producer_driver.hpp"
#include "sim/scenario/model/limits.hpp"

namespace kafkasim::sim {

std::vector<MetricTable> metric_tables() {
  return {{"Records and durability", record_names()},
          {"Clients, batches and latency", client_names()},
          {"Consumer groups", group_names()},
          {"Group members", member_names()},
          {"Compression and headers", compression_names()},
          {"Rebalance pauses", pause_names()},
          {"Record processing", work_names()},
          {"Schema registry", schema_names()},
          {"State stores", state_store_names()},
          {"Cluster and logs", cluster_names()},
          {"Throughput and utilization", load_names()},
          {"Alerts", alert_names()},
          {"Transactions", transaction_names()},
          {"Quotas", quota_names()},
          {"Mirroring", mirror_names()},
          {"Share groups", share_names()},
          {"Queues", queue_names()},
          {"Real applications", outside_names()}};
}

std::string_view kind_of(const Name& row) {
  static constexpr std::string_view kKinds[] = {"state", "counter", "final", "statistic"};
  return kKinds[static_cast<std::size_t>(row.measure)];
}

std::vector<const Name*> find_names(std::string_view name) {
  std::vector<const Name*> found;
  for (const MetricTable& table : metric_tables())
    for (const Name& row : table.rows)
      if (row.name == name) found.push_back(&row);
  for (const Name& row : figure_metrics())
    if (row.name == name) found.push_back(&row);
  return found;
}

std::vector<std::string> all_names() {
  std::vector<std::string> names;
  for (const MetricTable& table : metric_tables())
    for (const Name& row : table.rows) names.emplace_back(row.name);
  std::sort(names.begin(), names.end());
  names.erase(std::unique(names.begin(), names.end()), names.end());
  return names;
}

std::optional<TopicId> topic_of(const Asked& asked) {
  return asked.subject.topic.empty() ? std::nullopt : std::optional{asked.view.topic(asked.subject.topic)};
}

std::vector<TopicPartition> partitions_of(const Asked& asked) {
  const View& view = asked.view;
  const Subject& subject = asked.subject;
  if (!subject.topic.empty()) {
    const TopicId topic = view.topic(subject.topic);
    if (subject.partition >= 0) return {{topic, subject.partition}};
    return view.partitions(topic);
  }
  std::vector<TopicPartition> all;
  for (const TopicId topic : view.topics_of_interest())
    for (const TopicPartition tp : view.partitions(topic)) all.push_back(tp);
  return all;
}

Value lag_of(const Asked& asked, LagKind kind) {
  const View& view = asked.view;
  const GroupId group = view.group(asked.subject.group);
  std::optional<std::int64_t> total;
  if (!asked.subject.by_partition) total = lag_sum(view, group, kind);
  for (const TopicPartition tp : asked.subject.by_partition ? partitions_of(asked) : std::vector<TopicPartition>{})
    if (const std::optional<std::int64_t> part = lag_part(view, group, kind, tp)) total = total.value_or(0) + *part;
  return total ? Value::integer(*total) : Value::none();
}

std::vector<HostIndex> producers_of(const Asked& asked) {
  std::vector<HostIndex> hosts;
  if (asked.subject.producers.empty())
    for (const Host& host : asked.view.hosts())
      if (host.role == Role::producer) hosts.push_back(host.index);
  for (const std::string& name : asked.subject.producers)
    if (const Host* host = asked.view.find(name);
        host != nullptr && (host->role == Role::producer || host->role == Role::outside))
      hosts.push_back(host->index);
  std::sort(hosts.begin(), hosts.end());
  hosts.erase(std::unique(hosts.begin(), hosts.end()), hosts.end());
  return hosts;
}

std::int64_t records_not_taken(const View& view, HostIndex producer) {
  if (view.producer_driver(producer) == nullptr) return 0;  // a real application
  const ProducerDriver& driver = *view.producer_driver(producer);
  const std::optional<Duration>& duration = view.scenario().duration;
  const Instant until = duration ? std::min(view.now(), kStart + *duration) : view.now();
  return view.history().producer(producer)->not_taken + held_up_by_hand(driver) +
         held_up(view.host(producer), view.scenario().producers[driver.spec], driver, until);
}

Value per_second(std::int64_t records, Instant from, Instant to) {
  return to > from ? Value::ratio(records * 1'000'000'000, nanoseconds(to - from)) : Value::none();
}

static void require_short(std::size_t items) {
  require_within(InputLimit::list_items, static_cast<std::int64_t>(items), {});
}

Value BoundName::evaluate(const View& view, const Verdict* verdict) const {
  try {
    return name->evaluate({view, subject, verdict});
  } catch (const InputTooLarge&) {
    throw OutputError{origin + ": " + limit_problem(InputLimit::list_items)};
  }
}

void count_stored(const Value& value, const std::string& origin, std::int64_t& stored) {
  stored += std::ssize(value.items);
  for (const Value& item : value.items) stored += std::ssize(item.items);
  if (stored > limit_of(InputLimit::stored_items))
    throw OutputError{origin + ": " + limit_problem(InputLimit::stored_items)};
}

void append_item(std::vector<Value>& list, Value item) {
  require_short(list.size() + 1);
  list.push_back(std::move(item));
}

Value per_partition(const Asked& asked, Value (*one)(const Asked&, TopicPartition)) {
  if (asked.subject.partition >= 0) return one(asked, partitions_of(asked).front());
  std::vector<Value> list;
  std::size_t items = 0;
  for (const TopicPartition tp : partitions_of(asked))
    require_short(items += list.emplace_back(one(asked, tp)).items.size());
  return Value::list(std::move(list));
}

Value value_of(const View& view, HostIndex producer, std::int64_t index) {
  static const decltype(ProducerDriver::given) kNone;
  const ProducerDriver* driver = view.producer_driver(producer);
  const auto& given = driver == nullptr ? kNone : driver->given;
  const auto found = given.find(index);
  if (found == given.end()) return Value::word(view.history().host_name(producer) + "#" + std::to_string(index));
  return found->second.value ? Value::word(*found->second.value) : Value::none();
}

void ages(const Asked& asked, Instant from, Instant to, std::vector<Instant>& out) {
  const Duration step = std::max<Duration>(100ms, asked.view.scenario().duration.value_or(Duration{}) / 36'000);
  const std::int64_t steps = (from - kStart + step - Duration{1}) / step;
  for (Instant at = kStart + steps * step; at < to; at += step) out.push_back(at);
}

}  // namespace kafkasim::sim
