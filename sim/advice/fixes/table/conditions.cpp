#include "sim/advice/fixes/table/conditions.hpp"

#include <algorithm>

#include "sim/advice/fixes/design_facts.hpp"
#include "sim/common/text/catalogue.hpp"

namespace kafkasim::sim::fixes::when {
namespace {

// An empty bootstrap list stands for all brokers.
bool lacks_a_broker(const std::vector<int>& bootstrap, const Scenario& scenario) {
  return !bootstrap.empty() && std::ssize(bootstrap) < scenario.cluster.brokers;
}

bool selects_records_by_offset(const GroupSpec& group) {
  return !group.prototype.slow.records.places.empty() || !group.prototype.failure.records.places.empty();
}

bool blames_slow_record(const FixSubject& subject) {
  return subject.finding.explanation.find(StepKind::slow_work) != nullptr;
}

}  // namespace

bool uses_kraft(const FixSubject& subject) { return subject.cluster().zookeeper == 0; }

bool uses_zookeeper(const FixSubject& subject) { return subject.cluster().zookeeper > 0; }

bool has_kraft_failover(const FixSubject& subject) { return uses_kraft(subject) && !subject.is_about_controller; }

bool has_combined_nodes(const FixSubject& subject) { return uses_kraft(subject) && subject.cluster().combined; }

bool has_one_or_two_racks(const FixSubject& subject) {
  const std::size_t racks = racks_of(subject.cluster()).size();
  return !subject.is_about_controller && (racks == 1 || racks == 2);
}

bool has_disk_capacity(const FixSubject& subject) { return subject.cluster().disk.capacity_bytes.value_or(0) > 0; }

bool has_disk_stalls(const FixSubject& subject) { return subject.cluster().disk.stalls.has_value(); }

bool lacks_heartbeat_thread(const FixSubject& subject) { return !subject.cluster().config.rules.heartbeat_thread; }

bool lacks_delivery_timeout(const FixSubject& subject) { return !subject.cluster().config.rules.delivery_timeout; }

bool expires_offsets_of_active_groups(const FixSubject& subject) {
  return !subject.cluster().config.rules.active_groups_keep_offsets;
}

bool isr_ignores_broker_epoch(const FixSubject& subject) {
  return uses_kraft(subject) && !subject.cluster().config.rules.isr_checks_broker_epoch;
}

bool lacks_eligible_leader_replicas(const FixSubject& subject) {
  return uses_kraft(subject) && !subject.cluster().config.rules.elr;
}

bool cleaner_removes_last_batch(const FixSubject& subject) {
  return uses_kraft(subject) && !subject.cluster().config.rules.cleaner_keeps_last_batch;
}

bool ignores_unclean_election_setting(const FixSubject& subject) {
  const bool topic_allows_election = has_topic(subject) && subject.topic->config.unclean_leader_election_enable;
  return topic_allows_election && uses_kraft(subject) && !subject.cluster().config.rules.kraft_unclean_election;
}

bool has_topic(const FixSubject& subject) { return subject.topic != nullptr; }

bool has_explicit_assignment(const FixSubject& subject) {
  return has_topic(subject) && !subject.topic->assignment.empty();
}

bool has_no_explicit_assignment(const FixSubject& subject) {
  return has_topic(subject) && subject.topic->assignment.empty();
}

bool has_replicas_in_one_rack(const FixSubject& subject) {
  return has_topic(subject) && assignment_across_racks(*subject.topic, subject.cluster()) != subject.topic->assignment;
}

bool has_spare_brokers(const FixSubject& subject) {
  constexpr int kUsualReplicas = 3;
  if (!has_no_explicit_assignment(subject)) return false;
  const int replicas = subject.topic->replication_factor;
  return replicas >= kUsualReplicas && replicas < subject.cluster().brokers;
}

bool can_add_one_replica(const FixSubject& subject) {
  return has_topic(subject) && replica_count(*subject.topic) > 1 && !has_spare_brokers(subject);
}

bool has_replica_on_each_broker(const FixSubject& subject) {
  return has_topic(subject) && replica_count(*subject.topic) >= subject.cluster().brokers;
}

bool has_traffic_to_throttle(const FixSubject& subject) {
  constexpr std::int64_t kLeastBytesPerSecond = 1'000'000;  // less saturates no disk and no link
  return has_topic(subject) && replica_count(*subject.topic) > 1 &&
         bytes_for_each_broker(*subject.topic, subject.scenario) >= kLeastBytesPerSecond;
}

bool gets_more_partitions(const FixSubject& subject) {
  return has_topic(subject) && last_added_partitions(*subject.topic, subject.scenario) != nullptr;
}

bool has_schemas(const FixSubject& subject) { return subject.scenario.registry.topics.contains(subject.topic_name); }

bool has_unused_topic(const FixSubject& subject) { return topic_without_producer(subject.scenario) != nullptr; }

bool can_raise_throttle(const FixSubject& subject) {
  const std::int64_t rate = lowest_throttle(subject.scenario);
  constexpr std::int64_t kIncrease = 10;  // the factor of to::ten_times_the_throttle
  return rate > 0 && rate <= kUnlimited / kIncrease;
}

bool has_transaction_loop(const FixSubject& subject) {
  return subject.producer->transaction || !subject.producer->pipeline.empty();
}

bool is_idempotent_librdkafka(const FixSubject& subject) {
  return subject.producer->config.client.is_librdkafka() && subject.producer->config.enable_idempotence;
}

bool is_uncompressed(const FixSubject& subject) { return subject.producer->config.compression == Codec::none; }

bool awaits_each_send(const FixSubject& subject) { return subject.producer->rate.kind == RateSpec::Kind::await; }

bool has_no_key(const FixSubject& subject) { return subject.producer->key.kind == KeySpec::Kind::none; }

bool has_skewed_keys(const FixSubject& subject) {
  constexpr std::int64_t kFewKeys = 20;
  const KeySpec& key = subject.producer->key;
  const bool is_even = key.kind == KeySpec::Kind::uniform || key.kind == KeySpec::Kind::sequence;
  return !has_no_key(subject) && (!is_even || key.keys < kFewKeys);
}

bool has_salted_key(const FixSubject& subject) { return salted_key(*subject.producer).has_value(); }

bool sticks_to_one_partition(const FixSubject& subject) {
  const bool uses_partitioner = subject.producer->partition.kind == PartitionChoice::Kind::partitioner;
  const bool has_several_partitions = has_topic(subject) && partition_count(*subject.topic) > 1;
  return has_no_key(subject) && uses_partitioner && has_several_partitions;
}

bool bypasses_partitioner(const FixSubject& subject) {
  const PartitionChoice::Kind choice = subject.producer->partition.kind;
  const bool needs_offsets = std::ranges::any_of(subject.scenario.consumers, selects_records_by_offset);
  const bool chooses_itself = choice == PartitionChoice::Kind::fixed || choice == PartitionChoice::Kind::round_robin;
  return chooses_itself && !needs_offsets;
}

bool bypasses_sticky_partitioner(const FixSubject& subject) {
  // The model has no client kind for sarama. A scenario imitates sarama with `on.refused: use_retry`.
  const bool is_sarama = subject.producer->config.refusals_use_retries;
  return bypasses_partitioner(subject) && !is_sarama;
}

bool producer_lacks_bootstrap_broker(const FixSubject& subject) {
  return lacks_a_broker(subject.producer->bootstrap, subject.scenario);
}

bool uses_consumer_protocol(const FixSubject& subject) { return subject.finding.variant == kConsumerProtocolVariant; }

bool uses_classic_protocol(const FixSubject& subject) { return !uses_consumer_protocol(subject); }

bool is_share_group(const FixSubject& subject) { return subject.group->share(); }

bool has_several_members(const FixSubject& subject) {
  return subject.group->members.size() > 1 && !is_share_group(subject);
}

bool has_short_session(const FixSubject& subject) {
  return !is_share_group(subject) && subject.member().config.session_timeout <= 10s;
}

bool has_default_session(const FixSubject& subject) { return subject.member().config.session_timeout == 45s; }

bool heartbeats_between_records(const FixSubject& subject) {
  return subject.member().config.heartbeats_between_records;
}

bool has_rack(const FixSubject& subject) { return !subject.member().rack.empty(); }

bool is_in_one_of_several_racks(const FixSubject& subject) {
  return has_rack(subject) && racks_of(subject.cluster()).size() > 1;
}

bool group_lacks_bootstrap_broker(const FixSubject& subject) {
  return lacks_a_broker(subject.group->bootstrap, subject.scenario);
}

bool commits_asynchronously(const FixSubject& subject) { return subject.member().commit == CommitMode::async; }

bool commits_each_record(const FixSubject& subject) { return subject.member().commits_between_records(); }

bool workers_commit_own_records(const FixSubject& subject) { return subject.member().commits_own_records(); }

bool commits_work_on_revocation(const FixSubject& subject) {
  return has_workers(subject) && subject.member().on_revoked.commits;
}

bool ends_at_failed_commit(const FixSubject& subject) { return subject.member().on_commit_error.ends_process(); }

bool has_workers(const FixSubject& subject) { return subject.member().workers.threads > 0; }

bool has_no_workers(const FixSubject& subject) { return !has_workers(subject); }

bool has_cost_for_each_poll(const FixSubject& subject) {
  return nominal_time(subject.member().process_poll) > Duration{};
}

bool blames_usual_processing(const FixSubject& subject) {
  return !blames_slow_record(subject) && !subject.group->members.empty() &&
         nominal_time(subject.group->members.front().process) > Duration{};
}

bool blames_constant_slow_record(const FixSubject& subject) {
  const DistributionSpec& time = subject.member().slow.process;
  return blames_slow_record(subject) && time.kind == DistributionSpec::Kind::constant &&
         nominal_time(time) != Duration{};
}

bool has_common_processing_time(const FixSubject& subject) {
  return std::ranges::all_of(subject.group->members, [&](const MemberSpec& member) {
    return nominal_time(member.process) == nominal_time(subject.member().process);
  });
}

bool has_failing_records(const FixSubject& subject) { return subject.member().failure.has_failing_records(); }

bool has_transient_failures(const FixSubject& subject) {
  const RecordSelection& failing = subject.member().failure.records;
  return has_failing_records(subject) && (failing.during || failing.times > 0);
}

bool retries_during_failures(const FixSubject& subject) {
  const FailureSpec& failure = subject.member().failure;
  return failure.given && failure.retries > 0 && failure.records.during;
}

bool has_no_retry_topics(const FixSubject& subject) { return subject.member().failure.retry_topics.empty(); }

bool lacks_topic_for_dead_letters(const FixSubject& subject) {
  return subject.member().failure.dead_letter.empty() && !has_unused_topic(subject);
}

bool several_applications_must_leave(const FixSubject& subject) { return applications_that_leave(subject).size() > 1; }

bool has_quiet_topic(const FixSubject& subject) { return quiet_topic(subject).has_value(); }

bool has_visibility_timeout(const FixSubject& subject) {
  return subject.queue->kind == QueueKind::sqs && subject.queue->sqs.visibility_timeout > Duration{};
}

}  // namespace kafkasim::sim::fixes::when
