// The readers of the parts of a scenario file, in the order in which they run.
#pragma once

#include <optional>
#include <vector>

#include "sim/scenario/sections/context.hpp"
#include "sim/scenario/sections/section.hpp"

namespace kafkasim::sim {

/// cluster: fills the specification and what the context knows of brokers and racks.
void read_cluster(Context& context, const Node* node, ClusterSpec& cluster);

/// topics: broker settings of the cluster are their defaults.
void read_topics(Context& context, const Node* node, const ClusterSpec& cluster, std::vector<TopicSpec>& topics);

/// assignment: brokers of each partition; sets the number of partitions and the replication factor too.
void read_assignment(Context& context, const SectionReader& section, TopicSpec& topic);

/// queues, direct.
void read_queues(Context& context, const Node* queues, const Node* services, std::vector<QueueSpec>& specs);

/// The client has `queue:`: it is none of Kafka's.
bool uses_queue(const Node& client);
/// That key, or one below it, means something to such a client: of a queue, or of Kafka.
bool goes_with(const Node& client, std::string_view path);
/// Those producers and consumers.
void read_queue_clients(Context& context, const Node* producers, const Node* consumers, Scenario& scenario);

/// What the timeline cannot do to them.
void check_queue_entries(Context& context, const std::vector<Entry>& timeline);

void read_producers(Context& context, const Node* node, std::vector<ProducerSpec>& producers);

void read_consumers(Context& context, const Node* node, std::vector<GroupSpec>& groups);

/// pipelines: each instance is a member of its group and a producer in the same process.
void read_pipelines(Context& context, const Node* node, Scenario& scenario);

/// Instances that a `join` starts have a producer as well.
void add_joining_instances(Scenario& scenario);
/// Of transactions that take longer than their coordinator waits.
void warn_of_long_transactions(Context& context, const Place& place, Duration span, const ProducerConfig& config);
/// Of keys that are to fail and that no record has.
void warn_of_failing_keys(Context& context, const Scenario& scenario);
/// Warns of consumers with a rack but without client.rack, if the brokers have a rack-aware replica selector.
void warn_of_missing_client_rack(Context& context, const Scenario& scenario);
/// Warns if the partitions exhaust a broker's memory maps or a producer's buffer.
void warn_of_many_partitions(Context& context, const Scenario& scenario);
/// Warns of the declared differences from Kafka that can decide the result of this scenario.
void warn_of_known_differences(Context& context, const Scenario& scenario);
/// Sets GroupSpec::used_by_timeline.
void note_used_groups(Scenario& scenario);

/// One producer; its name and place are known.
void read_producer(Context& context, const SectionReader& section, ProducerSpec& producer);

/// Reads the key `partition` if it is a map, and returns whether it is one.
bool read_partition_table(Context& context, const SectionReader& section, ProducerSpec& producer);

/// `every: 100 records`, `every: 500ms`: when a transaction ends.
void read_transaction_end(Context& context, const SectionReader& section, TransactionSpec& transaction);

/// What members may have of their own: shared by groups, members and `join`.
void read_member(Context& context, const SectionReader& section, MemberSpec& member);

/// Reads `slow.records` of a consumer or a pipeline. `has_offsets` is false for the consumers of a queue.
void read_slow_records(Context& context, const SectionReader& consumer, bool has_offsets, SlowRecordSpec& slow);

/// on.failure, slow.records, workers, deduplicate: the same for all members.
void read_record_work(Context& context, const SectionReader& consumer, GroupSpec& group);

/// What a member's own settings do not allow then.
void check_record_work(const SectionReader& section, const MemberSpec& member);
/// Who sends records to retry topics reads them as well.
void subscribe_to_retries(MemberSpec& member);

/// Members that send records on do so with a producer each.
void add_senders(Scenario& scenario);

/// The group reads what any of its members subscribes to.
void add_topics(GroupSpec& group, const MemberSpec& member);

/// Names the entries and counts who joins, before anything refers to them.
void declare_entries(Context& context, const Node* node);

void read_timeline(Context& context, const Node* node, const std::vector<GroupSpec>& groups,
                   std::vector<Entry>& timeline);

/// Rules between entries: an instant after the end, circles of `after`.
void check_timeline(Context& context, const std::vector<Entry>& timeline, const std::optional<Duration>& duration);

/// Warns about entries that have an effect, but probably not the intended one.
void warn_of_entries(Context& context, const std::vector<Entry>& timeline);

/// One target as written; empty (and reported) when it is none.
std::optional<Target> read_target(Context& context, const Node& node);

/// One target or a list of them.
std::vector<Target> read_targets(Context& context, const SectionReader& section, std::string_view key);
std::vector<Target> read_target_list(Context& context, const Node& node);

/// `orders-0` (or `orders`: partition -1).
std::optional<AssignedPartition> read_partition(Context& context, std::string_view text, const Place& place,
                                                bool whole_topic_too);

/// expect: lines of other variants are left out.
std::vector<ExpectLine> read_expect(Context& context, const Node& node);

/// show: measured values for the verdict's table.
std::vector<ShowLine> read_show(Context& context, const Node& node);

/// Reads `plots` and `labels`.
void read_presentation(Context& context, const Node& root, Scenario& scenario);

/// The other sections have been read.
void read_challenge(Context& context, const Node& node, Scenario& scenario);

/// ask: questions to bet on, with the answers that are offered.
std::vector<AskSpec> read_ask(Context& context, const Node& node);

/// The key `principal` without the prefix "User:", or `fallback` if the key is missing.
std::string read_principal(const SectionReader& section, const std::string& fallback);

/// `[broker 2]`.
std::vector<int> read_bootstrap(Context& context, const SectionReader& section);

/// `start: 10s`, `start: 5s..10s` or `start: manual`; none where no instant is said.
std::optional<DurationRange> read_start(Context& context, const SectionReader& section, bool& manual);

}  // namespace kafkasim::sim
