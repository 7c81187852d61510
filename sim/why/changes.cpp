#include "sim/why/changes.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdint>
#include <limits>
#include <utility>

#include "sim/scenario/kafka_settings.hpp"
#include "sim/scenario/scenario.hpp"
#include "sim/why/settings_in_force.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::string_view kOneCopy = "an acknowledgement means one copy";
constexpr std::string_view kOneLess = "one copy less";
constexpr std::string_view kOneWillDo = "one replica in sync is enough to acknowledge";
constexpr std::string_view kMayLose = "a replica without the latest records may lead";
constexpr std::string_view kAborted = "records of aborted transactions are read, too";

// {p}, {t}, {g}: producer, topic, group. {loop}: the producer, if it cuts its records into transactions. {heir}:
// another one that comes later, {its id}: the first one's transactional.id; {own id}: one that nobody else has. {10c},
// {c/4}: of a disk. {unused}: a topic that nobody writes to. {calm}: stalls that hardly are any, if it has some.
// {pipe}: a pipeline; {q}, {r}: a queue beside the cluster, and its consumers. A number with < or > stands where the
// setting is greater, or smaller, so far: else nobody would think of it. {2p}: twice the topic's partitions; {2m}:
// twice the members; {fit}: records whose work takes half of max.poll.interval.ms; {10v}: ten times what SQS hides a
// message for; {roll}: a rolling restart of the timeline; {by hand}: an unclean election there; {4w}, {w/4}: work on a
// record; {all}: a member for each partition.
struct Row {
  std::string_view causes;  // ids, parted by blanks
  std::string_view set;
  std::string_view gives_up{};
};

constexpr Row kRows[] = {
    {"acked-by-leader-alone acked-by-the-socket zombie-leader isr-shrunk-to-one", "producers.{p}.config.acks=all"},
    {"acked-by-the-socket", "producers.{p}.config.acks=1", kOneCopy},
    {"isr-shrunk-to-one unclean-election acked-by-leader-alone acked-by-the-socket zombie-leader "
     "unclean-election-by-hand",
     "topics.{t}.config.min.insync.replicas=2"},
    {"unclean-election-by-hand", "timeline.{by hand}.type=preferred"},
    {"never-flushed-anywhere isr-shrunk-to-one acked-by-leader-alone only-one-copy",
     "topics.{t}.config.flush.messages=1"},
    {"unclean-election acked-by-leader-alone zombie-leader isr-shrunk-to-one",
     "topics.{t}.config.unclean.leader.election.enable=false"},
    {"never-flushed-anywhere", "topics.{t}.config.min.insync.replicas=3"},
    {"never-flushed-anywhere", "cluster.disk.writeback=5s"},
    {"only-one-copy", "topics.{t}.replication.factor=3"},
    {"only-one-copy", "topics.{t}.assignment={more}"},
    {"only-one-copy", "cluster.config.offsets.topic.replication.factor=3"},
    {"unclean-election unclean-election-by-hand last-in-sync-replica-away min-isr-not-met",
     "cluster.config.replica.lag.time.max.ms>60000"},
    {"min-isr-not-met last-in-sync-replica-away leader-dead-until-session-ends", "timeline.{roll}.between=15s"},
    {"no-offsets-topic", "cluster.config.offsets.topic.replication.factor=1"},
    {"no-transactions-topic", "cluster.config.transaction.state.log.replication.factor=1"},
    {"group-is-full", "cluster.config.group.max.size>1000"},

    {"data-deleted", "topics.{t}.replication.factor=3"},
    {"data-deleted", "topics.{t}.assignment={more}"},
    {"data-deleted", "topics.{t}.config.min.insync.replicas=2"},
    {"data-deleted", "cluster.features.eligible.leader.replicas.version=1"},

    {"wrong-clock retention-by-size-or-age retention-faster-than-reader retention-before-the-reader",
     "topics.{t}.config.retention.ms=-1"},
    {"wrong-clock retention-by-size-or-age", "topics.{t}.config.message.timestamp.type=LogAppendTime"},
    {"time-refused", "topics.{t}.config.message.timestamp.type=LogAppendTime"},
    {"time-refused", "topics.{t}.config.message.timestamp.after.max.ms=9223372036854775807"},
    {"disk-full", "cluster.disk.capacity={10c}"},
    {"disk-full", "topics.{t}.config.retention.bytes={c/4}"},
    {"retention-faster-than-reader retention-before-the-reader", "topics.{t}.config.retention.ms={10r}"},
    {"retention-by-size-or-age retention-faster-than-reader", "topics.{t}.config.retention.bytes=-1"},

    {"delivery-timeout-too-short given-up-and-sent-again reported-failed-yet-stored",
     "producers.{p}.config.delivery.timeout.ms>120000"},
    {"min-isr-not-met delivery-timeout-too-short", "producers.{p}.config.delivery.timeout.ms>300000"},
    {"no-retries delivery-timeout-too-short min-isr-not-met buffer-full record-too-large",
     "producers.{p}.config.retries>2147483647"},
    {"buffer-full", "producers.{p}.config.buffer.memory>33554432"},
    {"buffer-full topic-missing", "producers.{p}.config.max.block.ms>60000"},
    {"buffer-full topic-missing", "producers.{p}.config.buffer.memory>268435456"},
    {"record-too-large", "topics.{t}.config.max.message.bytes>1048588"},
    {"record-too-large", "producers.{p}.config.max.request.size>5242880"},
    {"record-too-large", "topics.{t}.config.max.message.bytes>10485760"},

    {"client-not-running client-cut-off", "producers.{p}.config.delivery.timeout.ms>120000"},
    {"key-missing", "producers.{p}.key=sequence(1000)"},
    {"key-missing", "topics.{t}.config.cleanup.policy=delete"},

    {"sent-again-by-the-application given-up-and-sent-again", "producers.{p}.on.failure=ignore"},
    {"sent-again-by-the-application given-up-and-sent-again", "producers.{p}.config.retries>2147483647"},
    {"retry-after-lost-answer several-in-flight-without-idempotence", "producers.{p}.config.enable.idempotence=true"},
    {"retry-after-lost-answer reported-failed-yet-stored", "producers.{p}.config.request.timeout.ms>30000"},
    {"retry-after-lost-answer several-in-flight-without-idempotence",
     "producers.{p}.config.max.in.flight.requests.per.connection=1"},
    {"retry-after-lost-answer several-in-flight-without-idempotence reported-failed-yet-stored",
     "producers.{p}.config.retries=0"},
    {"order-only-within-a-partition", "topics.{t}.partitions=1"},
    {"order-only-within-a-partition key-moved-by-new-partitions", "consumers.{g}.config.max.poll.records<1"},

    {"order-only-within-a-partition", "producers.{p}.config.partitioner.ignore.keys<false"},

    {"threads-without-order", "consumers.{g}.workers.order=key"},
    {"tried-again-later", "consumers.{g}.on.failure.then=retry"},

    {"commits-expired", "cluster.config.offsets.retention.minutes>10080"},
    {"commits-lost", "cluster.config.offsets.topic.replication.factor=3"},
    {"nothing-committed", "consumers.{g}.commit=sync"},
    {"nothing-committed commit-for-each-record", "consumers.{g}.commit=auto"},
    {"commit-for-each-record", "consumers.{g}.commit=sync"},
    {"partition-not-seen", "consumers.{g}.config.metadata.max.age.ms<10000"},
    {"output-before-offsets offsets-before-output went-on-after-an-abort", "pipelines.{pipe}.delivery=transactional"},
    {"offsets-before-output", "pipelines.{pipe}.delivery=at_least_once"},
    {"output-before-offsets", "pipelines.{pipe}.delivery=at_most_once"},
    {"went-on-after-an-abort", "pipelines.{pipe}.on.abort=seek"},
    {"aborted-input-was-read", "pipelines.{pipe}.consumer.config.isolation.level=read_committed"},
    {"transaction-timed-out", "pipelines.{pipe}.transaction.every=10 records"},
    {"queue-not-flushed queue-away", "queues.{q}.kind=quorum"},
    {"hidden-for-too-short", "queues.{q}.visibility.timeout={10v}"},
    {"queue-saved-later", "queues.{q}.saves=always"},
    {"pending-until-claimed", "consumers.{r}.claim=60s"},
    {"unconfirmed-in-hand hidden-for-too-short", "consumers.{r}.confirm=each"},
    {"unconfirmed-in-hand hidden-for-too-short", "consumers.{r}.prefetch=1"},
    {"taken-by-whoever-is-free", "queues.{q}.single.active.consumer=true"},

    {"no-offset-and-latest commits-expired", "consumers.{g}.config.auto.offset.reset=earliest"},
    {"committed-before-processing", "consumers.{g}.commit=sync"},
    {"committed-before-processing", "consumers.{g}.commit=auto"},
    {"killed-before-the-next-commit", "consumers.{g}.config.auto.commit.interval.ms<100"},
    {"killed-before-the-next-commit", "consumers.{g}.commit=sync"},
    {"killed-before-the-next-commit", "consumers.{g}.commit=sync.record"},
    {"poll-interval-exceeded busy-member-holds-the-rebalance killed-before-the-next-commit",
     "consumers.{g}.config.max.poll.records<20"},
    {"poll-interval-exceeded", "consumers.{g}.config.max.poll.records<{fit}"},
    {"poll-interval-exceeded", "consumers.{g}.config.max.poll.interval.ms>1800000"},
    {"session-expired-while-alive", "consumers.{g}.config.session.timeout.ms>90000"},
    {"dead-member-until-session-ends poll-interval-exceeded busy-member-holds-the-rebalance",
     "consumers.{g}.config.session.timeout.ms<10000"},
    {"dead-member-until-session-ends session-expired-while-alive busy-member-holds-the-rebalance",
     "consumers.{g}.config.heartbeat.interval.ms<1000"},
    {"initial-rebalance-delay", "cluster.config.group.initial.rebalance.delay.ms<3000"},
    {"initial-rebalance-delay", "cluster.config.group.initial.rebalance.delay.ms=0"},

    {"leader-dead-until-session-ends disk-full isr-waits-for-the-slowest leader-silent-not-reset controller-down "
     "last-in-sync-replica-away min-isr-not-met delivery-timeout-too-short only-one-copy",
     "cluster.config.broker.session.timeout.ms<3000"},
    {"leader-silent-not-reset leader-silent", "producers.{p}.config.request.timeout.ms<10000"},
    {"leader-dead-until-session-ends controller-down last-in-sync-replica-away",
     "producers.{p}.config.request.timeout.ms<5000"},
    {"follower-paused-at-a-new-leader", "cluster.config.replica.fetch.backoff.ms<100"},
    {"isr-waits-for-the-slowest", "cluster.config.replica.lag.time.max.ms<3000"},
    {"isr-waits-for-the-slowest", "cluster.config.replica.lag.time.max.ms<10000"},
    {"isr-waits-for-the-slowest", "producers.{p}.config.request.timeout.ms>30000"},
    {"isr-waits-for-the-slowest min-isr-not-met leader-dead-until-session-ends slow-disk lossy-link controller-down "
     "leader-silent-not-reset last-in-sync-replica-away delivery-timeout-too-short one-round-trip-at-a-time",
     "producers.{p}.config.acks=1", kOneCopy},
    {"min-isr-not-met isr-waits-for-the-slowest", "topics.{t}.config.min.insync.replicas=1", kOneWillDo},
    {"min-isr-not-met", "topics.{t}.config.min.insync.replicas=2"},
    {"last-in-sync-replica-away leader-dead-until-session-ends controller-down",
     "topics.{t}.config.unclean.leader.election.enable=true", kMayLose},
    {"isr-waits-for-the-slowest slow-disk min-isr-not-met", "topics.{t}.assignment={without}", kOneLess},

    {"open-transaction", "producers.{heir}.config.transactional.id={its id}"},
    {"open-transaction", "producers.{p}.config.transaction.timeout.ms<10000"},
    {"open-transaction transaction-timed-out", "producers.{loop}.transaction.every=100ms"},
    {"hanging-transaction", "cluster.config.transaction.partition.verification.enable=true"},
    {"open-transaction hanging-transaction", "consumers.{g}.config.isolation.level=read_uncommitted", kAborted},
    {"fenced-by-its-twin", "producers.{p}.config.transactional.id={own id}"},
    {"transaction-timed-out", "producers.{p}.config.transaction.timeout.ms>900000"},

    {"heard-with-the-next-heartbeat busy-member-holds-the-rebalance rebalance-before-the-next-commit",
     "consumers.{g}.config.partition.assignment.strategy=cooperative-sticky"},
    {"two-step-hand-over", "consumers.{g}.config.partition.assignment.strategy=sticky"},
    {"rebalance-before-the-next-commit", "consumers.{g}.config.partition.assignment.strategy=range"},
    {"rebalance-before-the-next-commit", "consumers.{g}.on.revoked=commit"},
    {"heard-with-the-next-heartbeat two-step-hand-over", "consumers.{g}.config.heartbeat.interval.ms<1000"},
    {"heard-with-the-next-heartbeat two-step-hand-over dead-member-until-session-ends "
     "two-members-with-one-instance-id rebalance-before-the-next-commit",
     "consumers.{g}.static=true"},
    {"listener-takes-long", "consumers.{g}.on.revoked=0s"},
    {"listener-takes-long", "consumers.{g}.config.partition.assignment.strategy=cooperative-sticky"},
    {"static-member-away", "consumers.{g}.config.session.timeout.ms<10000"},
    {"static-member-away", "consumers.{g}.static=false"},
    {"rebalance-before-the-next-commit two-members-with-one-instance-id", "consumers.{g}.commit=sync"},
    {"two-members-with-one-instance-id", "consumers.{g}.members.2.config.group.instance.id={g}-2"},
    {"reader-ended", "consumers.{g}.on.error=retry"},
    {"failing-record ended-by-a-record given-up-by-the-application",
     "consumers.{g}.on.failure.then=dead_letter({unused})"},
    {"failing-record ended-by-a-record", "consumers.{g}.on.failure.then=skip"},
    {"failing-record", "consumers.{g}.on.failure.backoff=10ms"},
    {"reader-ended offset-out-of-range retention-faster-than-reader",
     "consumers.{g}.config.auto.offset.reset=earliest"},
    {"offset-out-of-range", "consumers.{g}.config.auto.offset.reset=latest"},

    {"linger-for-a-full-batch client-ended", "producers.{p}.config.linger.ms=0"},
    {"linger-for-a-full-batch lossy-link slow-disk client-ended", "producers.{p}.config.linger.ms<5"},
    {"linger-for-a-full-batch one-round-trip-at-a-time", "producers.{p}.config.batch.size>262144"},
    {"one-round-trip-at-a-time", "producers.{p}.config.max.in.flight.requests.per.connection>5"},
    {"one-round-trip-at-a-time too-few-partitions uneven-assignment hot-key reader-too-slow",
     "topics.{t}.partitions={2p}"},
    {"slow-disk", "topics.{t}.config.flush.messages=9223372036854775807"},
    {"slow-disk", "cluster.disk.fsync=2ms"},
    {"slow-disk", "cluster.disk.stalls={calm}"},
    {"far-away full-links", "cluster.network.clients=300us"},
    {"full-links", "cluster.network.bandwidth=10Gbit/s"},
    {"small-fetches", "consumers.{g}.config.max.partition.fetch.bytes>1048576"},
    {"small-fetches", "consumers.{g}.config.fetch.max.bytes>52428800"},
    {"fetch-waits-for-bytes", "consumers.{g}.config.fetch.min.bytes=1"},
    {"fetch-waits-for-bytes", "consumers.{g}.config.fetch.max.wait.ms<50"},

    {"reader-too-slow uneven-assignment too-few-partitions hot-key member-slowed worked-through-first",
     "consumers.{g}.members={all}"},
    {"uneven-assignment", "consumers.{g}.config.partition.assignment.strategy=roundrobin"},
    {"worked-through-first", "consumers.{g}.config.max.poll.records<10"},
    {"worked-through-first", "consumers.{g}.poll.every=0ms"},
    {"reader-too-slow", "consumers.{g}.members={2m}"},
    {"few-records-per-poll reader-too-slow too-few-partitions", "consumers.{g}.config.max.poll.records>5000"},
    {"few-records-per-poll", "consumers.{g}.poll.every=1s"},
    {"hot-key", "producers.{p}.key=none"},
    {"reader-too-slow uneven-assignment too-few-partitions hot-key retention-faster-than-reader "
     "key-moved-by-new-partitions poll-interval-exceeded worked-through-first",
     "consumers.{g}.process={w/4}"},
};

bool mentions(std::string_view list, std::string_view id) {
  for (std::size_t at = list.find(id); at != std::string_view::npos; at = list.find(id, at + 1)) {
    const std::size_t end = at + id.size();
    if ((at == 0 || list[at - 1] == ' ') && (end == list.size() || list[end] == ' ')) return true;
  }
  return false;
}

// What the rows' words stand for in this scenario; "" = there is no such thing, and the row does not fit.
class Words {
 public:
  Words(const Cause& cause, const Complaint& complaint, const Scenario& scenario) {
    for (const GroupSpec& one : scenario.consumers)
      if (one.name == complaint.of) group_ = &one;
    for (const ProducerSpec& one : scenario.producers)
      if (producer_ == nullptr && (group_ == nullptr ? belongs(one.name, complaint.of) : shares_topic(one)))
        producer_ = &one;
    for (const ProducerSpec& one : scenario.producers)
      if (const auto slow = cause.words.find("slow"); slow != cause.words.end() && slow->second == one.name)
        producer_ = &one;
    for (const QueueGroupSpec& one : scenario.receivers)
      if (one.name == complaint.of) receivers_ = one.name;
    if (const auto queue = cause.words.find("queue"); queue != cause.words.end()) queue_ = queue->second;
    for (const QueueSpec& one : scenario.queues)
      if (one.name == queue_ && one.kind == QueueKind::sqs) hidden_ = one.sqs.visibility_timeout;
    all_ = &scenario.producers;
    topics_ = &scenario.topics;
    std::string topic;
    if (const auto partition = cause.words.find("partition"); partition != cause.words.end())
      topic = partition->second.substr(0, partition->second.rfind('-'));
    else if (group_ != nullptr && !group_->topics.empty())
      topic = group_->topics.front();
    else if (producer_ != nullptr && !producer_->topics.empty())
      topic = producer_->topics.front();
    for (const TopicSpec& one : scenario.topics)
      if (one.name == topic) topic_ = &one;
    for (const Entry& one : scenario.timeline)
      if (one.verb == Verb::restart && one.one_by_one && !one.targets.empty() &&
          one.targets.front().text.find("broker") != std::string::npos)
        rolling_ = one.id;
    for (const Entry& one : scenario.timeline)
      if (one.verb == Verb::elect && one.unclean) by_hand_ = one.id;
    brokers_ = scenario.cluster.brokers;
    stalls_ = scenario.cluster.disk.stalls.has_value();
    capacity_ = scenario.cluster.disk.capacity_bytes.value_or(0);
    if (const auto slow = cause.words.find(cause.words.contains("slow") ? "slow" : "leader"); slow != cause.words.end())
      if (slow->second.rfind("broker ", 0) == 0) blamed_ = std::stoi(slow->second.substr(7));
  }

  std::string of(std::string_view word) const {
    if (word == "p") return producer_ == nullptr ? "" : producer_->name.substr(0, producer_->name.find('/'));
    if (word == "g") return group_ == nullptr ? "" : group_->name;
    if (word == "t") return topic_ == nullptr ? "" : topic_->name;
    if (word == "pipe") return producer_ == nullptr ? "" : producer_->pipeline;
    if (word == "q") return queue_;
    if (word == "r") return receivers_;
    if (word == "10v") return hidden_ == Duration{} ? "" : std::to_string(hidden_ / 1ms * 10) + "ms";
    if (word == "loop") return producer_ == nullptr || !producer_->transaction ? "" : of("p");
    if (word == "heir") return heir();
    if (word == "roll") return rolling_;
    if (word == "by hand") return by_hand_;
    if (word == "unused") return unused();
    if (word == "its id") return producer_ == nullptr ? "" : producer_->transactional_id;
    if (word == "own id") return producer_ == nullptr ? "" : producer_->transactional_id + "-of-its-own";
    if (word == "2p") return topic_ == nullptr ? "" : std::to_string(partitions() * 2);
    if (word == "all") return topic_ == nullptr ? "" : std::to_string(partitions());
    if (word == "2m") return group_ == nullptr ? "" : std::to_string(group_->members.size() * 2);
    if (word == "fit") return fitting();
    if (word == "w/4") return group_ == nullptr ? "" : faster();
    if (word == "10r") return topic_ == nullptr ? "" : std::to_string(topic_->config.retention / 1ms * 10);
    if (word == "calm") return stalls_ ? "p99.99 1ms" : "";
    if (word == "10c") return capacity_ == 0 ? "" : std::to_string(capacity_ * 10) + "B";
    if (word == "c/4") return topic_ == nullptr || capacity_ == 0 ? "" : share_of_disk();
    if (word == "without") return assignment(true);
    if (word == "more") return assignment(false);
    return "";
  }

 private:
  bool shares_topic(const ProducerSpec& producer) const {
    return std::any_of(producer.topics.begin(), producer.topics.end(), [&](const std::string& topic) {
      return std::find(group_->topics.begin(), group_->topics.end(), topic) != group_->topics.end();
    });
  }
  // It goes on where the other one, which is gone, has left a transaction open.
  std::string heir() const {
    for (const ProducerSpec& one : *all_) {
      const bool later = one.manual_start || one.start.low > Duration{};
      if (producer_ != nullptr && &one != producer_ && later && !one.transactional_id.empty() &&
          one.transactional_id != producer_->transactional_id && one.topics == producer_->topics)
        return one.name;
    }
    return "";
  }
  // A topic that lies there and that nobody writes to: it may take dead letters.
  std::string unused() const {
    for (const TopicSpec& topic : *topics_) {
      const auto writes = [&](const ProducerSpec& one) {
        return std::find(one.topics.begin(), one.topics.end(), topic.name) != one.topics.end();
      };
      if (std::none_of(all_->begin(), all_->end(), writes)) return topic.name;
    }
    return "";
  }
  std::size_t partitions() const {
    return topic_->assignment.empty() ? static_cast<std::size_t>(topic_->partitions) : topic_->assignment.size();
  }
  std::string share_of_disk() const {
    return std::to_string(capacity_ / 4 / static_cast<std::int64_t>(std::max<std::size_t>(1, partitions())));
  }
  std::string fitting() const {
    const std::int64_t work = group_ == nullptr || group_->members.empty() ? 0 : group_->members.front().process.first;
    if (work <= 0) return "";
    const std::int64_t half = group_->members.front().config.max_poll_interval.count() / 2;
    return std::to_string(std::max<std::int64_t>(1, half / work));
  }
  std::string faster() const {
    // Members that say how long they take are not asked.
    const bool own = std::any_of(group_->members.begin(), group_->members.end(), [&](const MemberSpec& member) {
      return member.process.first != group_->prototype.process.first;
    });
    const std::int64_t work = group_->members.empty() || own ? 0 : group_->members.front().process.first;
    return work == 0 ? "" : std::to_string(std::max<std::int64_t>(1, work / 4 / 1000)) + "us";
  }

  // Written by hand: the same without the broker that was to blame, or with two more.
  std::string assignment(bool without) const {
    if (topic_ == nullptr || topic_->assignment.empty()) return "";
    std::vector<std::vector<int>> all = topic_->assignment;
    for (std::vector<int>& replicas : all) {
      if (without) replicas.erase(std::remove(replicas.begin(), replicas.end(), blamed_), replicas.end());
      for (int id = 1; !without && id <= brokers_ && replicas.size() < 3; ++id)
        if (std::find(replicas.begin(), replicas.end(), id) == replicas.end()) replicas.push_back(id);
      if (replicas.empty()) return "";
    }
    return assignment_text(all);
  }

  const ProducerSpec* producer_ = nullptr;
  const std::vector<ProducerSpec>* all_ = nullptr;
  const std::vector<TopicSpec>* topics_ = nullptr;
  const GroupSpec* group_ = nullptr;
  const TopicSpec* topic_ = nullptr;
  std::string queue_, receivers_;
  std::string rolling_;        // the entry that restarts brokers one by one
  std::string by_hand_;        // ... that elects whom an operator wants
  Duration hidden_{};          // by an SQS queue
  bool stalls_ = false;        // disks stand still now and then
  std::int64_t capacity_ = 0;  // of a log directory, in bytes
  int brokers_ = 0, blamed_ = 0;
};

// "" when a word of it stands for nothing.
std::string worded(std::string_view text, const Words& words) {
  std::string out;
  for (std::size_t open = text.find('{'); open != std::string_view::npos; open = text.find('{')) {
    const std::size_t close = text.find('}', open);
    const std::string word = words.of(text.substr(open + 1, close - open - 1));
    if (word.empty()) return "";
    out += std::string{text.substr(0, open)} + word;
    text.remove_prefix(close + 1);
  }
  return out + std::string{text};
}

// The clients of a pipeline stand below its own name; "" = it has no such key.
std::string below_pipeline(const std::string& set, const Scenario& scenario) {
  for (const GroupSpec& group : scenario.consumers) {
    const std::string& pipeline = group.prototype.pipeline.name;
    if (pipeline.empty()) continue;
    const std::string producer = "producers." + pipeline + ".", consumer = "consumers." + group.name + ".",
                      own = "pipelines." + pipeline + ".";
    for (const auto& [from, to] :
         {std::pair{producer + "config.", own + "producer.config."},
          std::pair{consumer + "config.", own + "consumer.config."}, std::pair{consumer + "process=", own + "process="},
          std::pair{consumer + "members=", own + "instances="}})
      if (set.starts_with(from)) return to + set.substr(from.size());
    if (set.starts_with(producer) || set.starts_with(consumer)) return "";
  }
  return set;
}

// Is it so already? With < or > such a change is nobody's idea then.
enum class Use : std::uint8_t { none, in_force, change };

// Makes PATH=VALUE of what a row says.
Use use_of(std::string& set, const Scenario& scenario) {
  const std::size_t sign = set.find_first_of("=<>");
  if (sign == std::string::npos) return Use::none;
  const char way = std::exchange(set[sign], '=');
  const std::string now = in_force(set.substr(0, sign), scenario), then = set.substr(sign + 1);
  if (now == then) return way == '=' ? Use::in_force : Use::none;
  std::int64_t is = 0, shall = 0;
  const auto whole = [](const std::string& text, std::int64_t& number) {
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    return error == std::errc{} && end == text.data() + text.size();
  };
  if (way == '=' || !whole(now, is) || !whole(then, shall)) return Use::change;
  if (is < 0) is = std::numeric_limits<std::int64_t>::max();  // no limit
  return (way == '<') == (is > shall) ? Use::change : Use::none;
}

}  // namespace

std::vector<Change> changes_for(const Cause& cause, const Complaint& complaint, const Scenario& scenario) {
  const Words words{cause, complaint, scenario};
  std::vector<Change> all;
  for (const Row& row : kRows) {
    if (!mentions(row.causes, cause.id)) continue;
    std::string set = worded(row.set, words);
    if (!follow_timeline(set, scenario)) continue;
    if (set.ends_with("replication.factor=3") && scenario.cluster.brokers < 3) continue;
    const Use use = use_of(set, scenario);
    if (use == Use::none) continue;
    set = below_pipeline(set, scenario);
    const bool known = std::any_of(all.begin(), all.end(), [&](const Change& one) { return one.set == set; });
    if (!set.empty() && !known) all.push_back({std::move(set), row.gives_up, use == Use::in_force});
  }
  return all;
}

}  // namespace kafkasim::sim
