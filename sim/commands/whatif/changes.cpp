#include "sim/commands/whatif/changes.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdint>
#include <limits>
#include <utility>

#include "sim/commands/whatif/fix_table.hpp"
#include "sim/commands/whatif/settings_in_force.hpp"
#include "sim/scenario/model/scenario.hpp"
#include "sim/scenario/schema/kafka_settings.hpp"

namespace kafkasim::sim {
namespace {

// What the rows' words stand for in this scenario; "" = there is no such thing, and the row does not fit.
class Words {
 public:
  Words(const Finding& finding, const Complaint& complaint, const Scenario& scenario) {
    for (const GroupSpec& one : scenario.consumers)
      if (one.name == complaint.of) group_ = &one;
    for (const ProducerSpec& one : scenario.producers)
      if (producer_ == nullptr && (group_ == nullptr ? matches_client(one.name, complaint.of) : shares_topic(one)))
        producer_ = &one;
    for (const ProducerSpec& one : scenario.producers)
      if (finding.deciding_host == one.name) producer_ = &one;
    for (const QueueGroupSpec& one : scenario.receivers)
      if (one.name == complaint.of) receivers_ = one.name;
    for (const QueueSpec& one : scenario.queues)
      if (one.name == finding.deciding_host) queue_ = one.name;
    for (const QueueSpec& one : scenario.queues)
      if (one.name == queue_ && one.kind == QueueKind::sqs) hidden_ = one.sqs.visibility_timeout;
    all_ = &scenario.producers;
    topics_ = &scenario.topics;
    std::string topic;
    if (!finding.deciding_topic.empty())
      topic = finding.deciding_topic;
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
    blamed_ = finding.deciding_broker.value();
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
    if (word == "successor") return successor();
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
  std::string successor() const {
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

std::vector<Change> changes_for(const Finding& finding, const Complaint& complaint, const Scenario& scenario) {
  const Words words{finding, complaint, scenario};
  std::vector<Change> all;
  for (const FixRow& row : fix_rows()) {
    const Cause cause = finding.explanation.cause;
    if (cause == Cause::unknown || std::find(row.causes.begin(), row.causes.end(), cause) == row.causes.end()) continue;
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
