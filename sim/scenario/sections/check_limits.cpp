#include "sim/scenario/sections/check_limits.hpp"

#include <algorithm>
#include <array>
#include <initializer_list>
#include <iterator>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/model/client_names.hpp"
#include "sim/scenario/model/client_verbs.hpp"
#include "sim/scenario/model/control_verbs.hpp"
#include "sim/scenario/model/limits.hpp"

namespace kafkasim::sim {

namespace {

std::int64_t estimated_bytes(const std::vector<std::string>& texts) {
  std::size_t bytes = texts.size() * 32;
  for (const std::string& text : texts) bytes += text.size();
  return static_cast<std::int64_t>(bytes);
}

constexpr std::int64_t kListItemBytes = 64;

std::int64_t estimated_bytes(const RecordSelection& selection) {
  return estimated_bytes(selection.keys) + kListItemBytes * std::ssize(selection.places);
}

std::int64_t estimated_bytes(const MemberSpec& member) {
  const FailureSpec& failure = member.failure;
  const std::int64_t samples = std::ssize(member.process.samples) + std::ssize(member.process_poll.samples) +
                               std::ssize(member.on_revoked.takes.samples) +
                               (member.on_lost ? std::ssize(member.on_lost->takes.samples) : 0) +
                               std::ssize(member.on_assigned.takes.samples) + std::ssize(member.slow.process.samples);
  return kClientSpecBytes + estimated_bytes(member.topics) + estimated_bytes(failure.records) +
         estimated_bytes(member.slow.records) + 8 * samples + kListItemBytes * std::ssize(failure.retry_topics) +
         std::ssize(member.rack) + std::ssize(member.pattern) + std::ssize(member.pipeline.name) +
         std::ssize(failure.dead_letter);
}

std::int64_t estimated_bytes(const ProducerSpec& producer) {
  const std::int64_t samples = std::ssize(producer.value_size.samples) + std::ssize(producer.key_size.samples) +
                               std::ssize(producer.timestamp_offset.samples);
  return kClientSpecBytes + estimated_bytes(producer.topics) + 8 * samples + 4 * std::ssize(producer.bootstrap) +
         kListItemBytes * std::ssize(producer.rate.steps) + std::ssize(producer.key.constant) +
         std::ssize(producer.rack) + std::ssize(producer.name) + std::ssize(producer.transactional_id);
}

/// The place of the deepest key of `path` that the tree has.
Place place_of_path(const Node& root, std::initializer_list<std::string_view> path) {
  const Node* node = &root;
  Place place = root.place;
  for (const std::string_view key : path) {
    const Field* field = node->is_map() ? node->find_field(key) : nullptr;
    if (field == nullptr) break;
    node = &field->value;
    place = field->place;
  }
  return place;
}

/// The largest size among the parameters of the distribution. A larger random value from its tail fails in send().
std::int64_t largest_parameter(const DistributionSpec& size) {
  return std::max({size.first, size.second, size.samples.empty() ? std::int64_t{0} : size.samples.back()});
}

/// The largest value that a setting has anywhere in the tree, or 0.
std::int64_t largest_setting(const Node& node, std::string_view name) {
  std::int64_t largest = 0;
  for (const Node& item : node.items) largest = std::max(largest, largest_setting(item, name));
  for (const Field& field : node.fields)
    largest = std::max(
        largest, field.key == name ? read_integer(field.value.text).value_or(0) : largest_setting(field.value, name));
  return largest;
}

void require_days(std::int64_t nanos, const Place& place) {
  constexpr std::int64_t kDay = 86'400'000'000'000;
  require_within(InputLimit::summed_days, nanos / kDay, place);
}

class ScenarioCounter {
 public:
  ScenarioCounter(Context& context, const Node& root, const Scenario& scenario)
      : context_{context}, usage_{context.usage}, root_{root}, scenario_{scenario} {}

  void count() {
    machines(scenario_.cluster.brokers + std::ssize(scenario_.cluster.added_brokers) + scenario_.cluster.controllers,
             root_.place);
    for (const QueueSpec& queue : scenario_.queues) machines(1, queue.place);
    for (const TopicSpec& spec : scenario_.topics) topic(spec);
    for (const TopicSpec& spec : scenario_.automatic_topics) topic(spec);
    internal_topics();
    for (const Entry& entry : scenario_.timeline) topic_change(entry);
    for (const TopicSpec& spec : scenario_.automatic_topics) create_automatically(spec.name, spec.place);
    for (const Entry& entry : scenario_.timeline)
      if (entry.is<verbs::Reassign>()) reassignment(entry.get<verbs::Reassign>(), entry.place);
    for (const TopicSpec& spec : scenario_.topics) preload(spec);
    for (const ProducerSpec& spec : scenario_.producers) producer(spec);
    for (const GroupSpec& spec : scenario_.consumers) group(spec);
    for (const SenderSpec& sender : scenario_.senders) {
      usage_.add(InputLimit::producers, 1, sender.place);
      machines(1, sender.place);
      usage_.add(InputLimit::burst_records, sender.burst * std::ssize(sender.queues), sender.place);
      rate(sender.rate, 1, sender.place);
      keys(sender.key, sender.place);
    }
    for (const QueueGroupSpec& receiver : scenario_.receivers) {
      usage_.add(InputLimit::members, receiver.members, receiver.place);
      machines(receiver.members, receiver.place);
      const std::int64_t bytes_per_member =
          estimated_bytes(receiver.failing_keys) + 8 * std::ssize(receiver.process.samples);
      usage_.add(InputLimit::startup_bytes, bytes_per_member * receiver.members, receiver.place);
    }
    timeline();
  }

 private:
  struct Shape {
    std::int64_t partitions = 0, factor = 1;
  };

  void machines(std::int64_t more, const Place& place) {
    usage_.add(InputLimit::startup_bytes, kMachinePairBytes * more * (2 * machines_ + more), place);
    machines_ += more;
  }

  /// Raises the topic's partition count and replication factor to at least these values.
  void grow(const std::string& name, std::int64_t partitions, std::int64_t factor, const Place& place) {
    const auto [found, fresh] = shapes_.try_emplace(name);
    if (fresh) usage_.add(InputLimit::topics, 1, place);
    const Shape old = found->second;
    const std::int64_t brokers = scenario_.cluster.brokers + std::ssize(scenario_.cluster.added_brokers);
    const Shape shape{std::max(old.partitions, partitions), std::max(old.factor, std::min(factor, brokers))};
    found->second = shape;
    require_within(InputLimit::topic_partitions, shape.partitions, place);
    usage_.add(InputLimit::partitions, shape.partitions - old.partitions, place);
    usage_.add(InputLimit::replicas, shape.partitions * shape.factor - old.partitions * old.factor, place);
  }

  void topic(const TopicSpec& spec) { grow(spec.name, spec.partitions, spec.replication_factor, spec.place); }

  /// Any broker may create the topic, with the defaults that it has at that time.
  void create_automatically(const std::string& name, const Place& place) {
    if (!largest_defaults_)
      largest_defaults_ = {largest_setting(root_, "num.partitions"),
                           largest_setting(root_, "default.replication.factor")};
    grow(name, largest_defaults_->partitions, largest_defaults_->factor, place);
  }

  void preload(const TopicSpec& spec) {
    if (!spec.preload) return;
    const PreloadSpec& preload = *spec.preload;
    const Place place = place_of_path(root_, {"topics", spec.name, "preload", "records"});
    const std::int64_t replicas = spec.partitions * shapes_.at(spec.name).factor;
    const std::int64_t batches = (preload.records + preload.batch - 1) / preload.batch;
    usage_.add(InputLimit::preloaded_batches, capped_product(batches, replicas), place);
    if (preload.key.kind != KeySpec::Kind::none)
      usage_.add(InputLimit::preloaded_keys, capped_product(preload.records, replicas), place);
    keys(preload.key, place_of_path(root_, {"topics", spec.name, "preload", "key"}));
  }

  void internal_topics() {
    const BrokerConfig& config = scenario_.cluster.config;
    if (!scenario_.consumers.empty())
      grow("__consumer_offsets", config.offsets_topic_num_partitions, config.offsets_topic_replication_factor,
           place_of_path(root_, {"cluster", "config", "offsets.topic.num.partitions"}));
    if (!context_.transactional.empty())
      grow("__transaction_state", config.transaction_state_log_num_partitions,
           config.transaction_state_log_replication_factor,
           place_of_path(root_, {"cluster", "config", "transaction.state.log.num.partitions"}));
    if (std::ranges::any_of(scenario_.consumers, [](const GroupSpec& group) { return group.share(); }))
      grow("__share_group_state", config.share.state_topic_num_partitions, config.share.state_topic_replication_factor,
           place_of_path(root_, {"cluster", "config", "share.coordinator.state.topic.num.partitions"}));
  }

  void topic_change(const Entry& entry) {
    if (!entry.is<verbs::CreateTopic, verbs::AddPartitions, verbs::DeleteTopic>()) return;
    const TopicSpec& spec = entry.get<verbs::TopicRequest>().topic;
    if (entry.is<verbs::DeleteTopic>()) return create_automatically(spec.name, entry.place);
    if (entry.is<verbs::AddPartitions>()) extended_.insert(spec.name);
    const bool keeps_factor = entry.is<verbs::AddPartitions>() && shapes_.contains(spec.name);
    grow(spec.name, spec.partitions, keeps_factor ? 1 : spec.replication_factor, entry.place);
  }

  /// New partitions get as many replicas as the first partition of their topic has.
  void reassignment(const verbs::Reassign& action, const Place& place) {
    for (const AssignedPartition& target : action.partitions)
      if (target.partition < 0 || (target.partition == 0 && extended_.contains(target.topic)))
        grow(target.topic, 0, std::ssize(action.replicas), place);
      else if (const auto found = shapes_.find(target.topic); found != shapes_.end())
        usage_.add(InputLimit::replicas, std::max<std::int64_t>(0, std::ssize(action.replicas) - found->second.factor),
                   place);
  }

  std::int64_t partitions_in(const std::vector<std::string>& names) const {
    std::int64_t sum = 0;
    for (const std::string& name : names)
      if (const auto found = shapes_.find(name); found != shapes_.end()) sum += found->second.partitions;
    return sum;
  }

  /// Equal zipf distributions share one table.
  void keys(const KeySpec& key, const Place& place) {
    if (key.kind != KeySpec::Kind::zipf) return;
    const std::array<std::int64_t, 3> table{key.keys, key.shape.numerator, key.shape.denominator};
    if (zipf_tables_.insert(table).second) usage_.add(InputLimit::zipf_keys, key.keys, place);
  }

  void rate(const RateSpec& spec, std::int64_t instances, const Place& place) {
    usage_.add(InputLimit::await_loops, spec.loops * instances, place);
    std::int64_t length = 0;
    for (const RateStep& step : spec.steps) length = capped_sum(length, step.length.count());
    require_days(length, place);
  }

  void producer(const ProducerSpec& spec) {
    machines(1, spec.place);
    usage_.add(InputLimit::client_partitions, partitions_in(spec.topics), spec.place);
    usage_.add(InputLimit::burst_records, spec.burst, spec.place);
    rate(spec.rate, 1, spec.place);
    keys(spec.key, spec.place);
    const std::int64_t key = std::max<std::int64_t>(largest_parameter(spec.key_size), std::ssize(spec.key.constant));
    const std::int64_t value = largest_parameter(spec.value_size);
    if (const std::int64_t bytes = capped_sum(key, value); bytes > limit_of(InputLimit::record_bytes)) {
      const std::string name = without_instance(spec.name);
      require_within(InputLimit::record_bytes, bytes,
                     place_of_path(root_, {"producers", name, key > value ? "key.size" : "value.size"}));
    }
  }

  void members(const MemberSpec& member, std::int64_t copies, const Place& place) {
    machines(copies, place);
    usage_.add(InputLimit::client_partitions, partitions_in(member.topics) * copies, place);
    usage_.add(InputLimit::worker_threads, member.workers.threads * copies, place);
  }

  void group(const GroupSpec& spec) {
    require_within(InputLimit::group_members, std::ssize(spec.members), spec.place);
    for (const MemberSpec& member : spec.members) members(member, 1, spec.place);
    usage_.add(InputLimit::client_partitions, std::ssize(spec.assign) * std::ssize(spec.members), spec.place);
    prototypes_.try_emplace(spec.name, &spec.prototype);
    group_sizes_[spec.name] = std::ssize(spec.members);
  }

  /// The number of producer instances that an entry targets.
  std::int64_t instances_of(const Entry& entry) const {
    std::int64_t sum = 0;
    for (const Target& target : entry.targets) {
      const auto found = context_.producers.find(target.name);
      sum += found == context_.producers.end() ? 1 : std::max(1, found->second);
    }
    return sum;
  }

  /// The end of the traffic. Without `duration` it is an estimate from the times in the file, at least a minute.
  Duration traffic_end() const {
    const std::vector<Entry>& entries = scenario_.timeline;
    std::map<std::string, std::int64_t> by_id;
    std::int64_t latest = Duration{1min}.count(), previous = 0;
    for (const Entry& entry : entries) {
      const When& when = entry.when;
      std::int64_t start = when.kind == When::Kind::previous ? previous : 0;
      if (when.kind == When::Kind::after && by_id.contains(when.id)) start = by_id.at(when.id);
      start = capped_sum(start, std::max(when.at.high, when.from).count());
      if (!entry.id.empty()) by_id.try_emplace(entry.id, start);
      previous = capped_sum(start, verbs::wait_duration(entry).high.count());
      require_days(previous, entry.place);
      const std::int64_t undone = capped_sum(start, entry.lasts.value_or(DurationRange{}).high.count());
      latest = std::max<std::int64_t>({latest, previous, undone, when.until.count()});
    }
    if (const RecoverySpec& recovery = scenario_.recovery; recovery.wait)
      latest = std::max<std::int64_t>(recovery.earliest_end.count(), capped_sum(latest, recovery.wait->count()));
    return scenario_.duration.value_or(Duration{latest});
  }

  void timeline() {
    const Duration end = traffic_end();
    for (const Entry& entry : scenario_.timeline)
      if (entry.is<verbs::Join>()) join(entry);
    for (const Entry& entry : scenario_.timeline) {
      usage_.add(InputLimit::description_bytes, kEntrySpecBytes, entry.place);
      const std::int64_t times = repetitions_of(entry.when, end);
      if (entry.is<verbs::Join>()) continue;  // a join has its own, lower limit on repetitions
      if (entry.when.kind == When::Kind::every) usage_.add(InputLimit::repetitions, times, entry.place);
      if (const auto* subscribe = entry.get_if<verbs::Subscribe>())
        for (const Target& target : entry.targets)
          usage_.add(InputLimit::client_partitions,
                     partitions_in(subscribe->topics) * std::max<std::int64_t>(1, group_sizes_[target.name]),
                     entry.place);
      if (entry.is<verbs::Rate>()) rate(entry.get<verbs::Rate>().to, instances_of(entry), entry.place);
      const auto* send = entry.get_if<verbs::SendRecords>();
      const std::int64_t records = capped_product(send == nullptr ? 0 : send->record_count(), instances_of(entry));
      usage_.add(InputLimit::send_records, records, entry.place);
      usage_.add(InputLimit::repeated_send_records, capped_product(records, times), entry.place);
    }
  }

  void join(const Entry& entry) {
    const int copies = joining_members(entry, scenario_.duration);
    for (const Target& target : entry.targets) {
      const auto found = prototypes_.find(target.name);
      if (found == prototypes_.end()) continue;
      require_within(InputLimit::group_members, group_sizes_[target.name] += copies, entry.place);
      members(entry.targets.size() == 1 ? entry.get<verbs::Join>().member : *found->second, copies, entry.place);
    }
  }

  const Context& context_;
  InputUsage& usage_;
  const Node& root_;
  const Scenario& scenario_;
  std::int64_t machines_ = 0;
  std::map<std::string, Shape> shapes_;
  std::map<std::string, const MemberSpec*> prototypes_;
  std::map<std::string, std::int64_t> group_sizes_;
  std::set<std::string> extended_;  // the topics of `add_partitions`
  std::optional<Shape> largest_defaults_;
  std::set<std::array<std::int64_t, 3>> zipf_tables_;
};

}  // namespace

std::int64_t count_yaml_values(const Node& node) {
  constexpr std::int64_t kTextPerValue = 200;  // a long text takes as much memory as several values
  std::int64_t count = 1 + std::ssize(node.text) / kTextPerValue;
  for (const Field& field : node.fields)
    count += std::ssize(field.key) / kTextPerValue + count_yaml_values(field.value);
  for (const Node& item : node.items) count += count_yaml_values(item);
  return count;
}

void check_sizing_settings(const Node& node) {
  static constexpr std::pair<std::string_view, InputLimit> kSizing[] = {
      {"num.partitions", InputLimit::topic_partitions},
      {"offsets.topic.num.partitions", InputLimit::topic_partitions},
      {"transaction.state.log.num.partitions", InputLimit::topic_partitions},
      {"num.io.threads", InputLimit::broker_threads},
      {"num.network.threads", InputLimit::broker_threads},
      {"num.recovery.threads.per.data.dir", InputLimit::broker_threads}};
  for (const Node& item : node.items) check_sizing_settings(item);
  for (const Field& field : node.fields) {
    check_sizing_settings(field.value);
    for (const auto& [name, limit] : kSizing) {
      if (field.key != name) continue;
      if (const auto number = read_integer(field.value.text)) require_within(limit, *number, field.value.place);
    }
  }
}

void count_member_copies(Context& context, const MemberSpec& member, std::int64_t copies, const Place& place) {
  context.usage.add(InputLimit::description_bytes, capped_product(estimated_bytes(member), copies), place);
}

void count_producer_copies(Context& context, const ProducerSpec& producer, std::int64_t copies, const Place& place) {
  context.usage.add(InputLimit::producers, copies, place);
  context.usage.add(InputLimit::description_bytes, capped_product(estimated_bytes(producer), copies), place);
}

void count_joins_and_senders(Context& context, const Scenario& scenario) {
  const auto senders = [&context](const MemberSpec& member, std::int64_t copies, const Place& place) {
    ProducerSpec sender;
    for (const RetryTopic& retry : member.failure.retry_topics) sender.topics.push_back(retry.topic);
    if (!member.failure.dead_letter.empty()) sender.topics.push_back(member.failure.dead_letter);
    if (!sender.topics.empty()) count_producer_copies(context, sender, copies, place);
  };
  std::map<std::string, const GroupSpec*> groups;
  for (const GroupSpec& group : scenario.consumers) {
    groups.try_emplace(group.name, &group);
    senders(group.prototype, std::ssize(group.members), group.place);
  }
  for (const Entry& entry : scenario.timeline) {
    if (!entry.is<verbs::Join>()) continue;
    const int copies = joining_members(entry, scenario.duration);
    for (const Target& target : entry.targets) {
      const auto found = groups.find(target.name);
      if (found == groups.end()) continue;
      const MemberSpec& member = entry.targets.size() == 1 ? entry.get<verbs::Join>().member : found->second->prototype;
      context.usage.add(InputLimit::members, copies, entry.place);
      count_member_copies(context, member, copies, entry.place);
      senders(member, copies, entry.place);
      if (member.pipeline.on()) count_producer_copies(context, ProducerSpec{}, copies, entry.place);
    }
  }
}

void count_scenario(Context& context, const Node& root, const Scenario& scenario) {
  ScenarioCounter{context, root, scenario}.count();
}

std::int64_t repetitions_of(const When& when, const std::optional<Duration>& end) {
  if (when.kind != When::Kind::every || when.period <= Duration{}) return 1;
  Duration last = when.until == Duration{} ? end.value_or(when.from) : when.until;
  if (end) last = std::min(last, *end);
  return last < when.from ? 1 : capped_sum((last - when.from) / when.period, 1);
}

int joining_members(const Entry& entry, const std::optional<Duration>& duration) {
  // The run builds a member for each repetition up to `until`, even if that is after the end of the traffic.
  const std::optional<Duration> end = entry.when.until == Duration{} ? duration : std::nullopt;
  const std::int64_t count = capped_product(entry.get<verbs::Join>().members, repetitions_of(entry.when, end));
  return count > limit_of(InputLimit::group_members) ? 0 : static_cast<int>(count);
}

}  // namespace kafkasim::sim
