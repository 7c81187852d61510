// What retention, or an operator, took from the logs before somebody had read it; what compaction took.
#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "core/protocol/topic_settings.hpp"
#include "sim/check/history.hpp"
#include "sim/fault/timeline.hpp"
#include "sim/host/host.hpp"
#include "sim/record/chronicle.hpp"
#include "sim/report/story.hpp"
#include "sim/report/story_causes.hpp"
#include "sim/report/story_parts.hpp"
#include "sim/scenario/scenario.hpp"
#include "sim/text/number_text.hpp"
#include "sim/verdict/positions.hpp"
#include "sim/verdict/verdict.hpp"
#include "sim/view.hpp"
#include "sim/workload/producer_driver.hpp"

namespace kafkasim::sim {
namespace {

class RetentionTeller {
 public:
  RetentionTeller(const Tale& tale, std::vector<StoryLine>& lines) : tale_{tale}, lines_{lines} {}

  void tell() {
    deleted();
    deleted_early();
    compacted();
  }

 private:
  StoryLine& add(const Happening& one, StoryKind kind, std::string text, std::string why, int weight) {
    StoryLine& line = lines_.emplace_back(StoryLine{one.at, kind, std::move(text), std::move(why), weight});
    line.event = line.last_event = one.event;
    return line;
  }

  // Retention looks every few minutes: what it took from one group is one line.
  void deleted() {
    std::map<std::string, std::pair<const Happening*, std::int64_t>> taken;
    std::map<std::string, Instant> last;
    std::map<std::string, std::set<TopicId>> topics;
    for (const Happening& one : tale_.chronicle.all())
      if (const auto* turn = std::get_if<DeletedTurn>(&one.what); turn != nullptr && !turn->group.empty()) {
        for (const TopicPartition tp : turn->partitions) topics[turn->group].insert(tp.topic);
        auto& [first, records] = taken[turn->group];
        if (first == nullptr) first = &one;
        records += turn->records;
        last[turn->group] = one.at;
      }
    for (const auto& [group, what] : taken) {
      const Happening* const first = what.first;
      // Some of it was fetched before it was deleted, and is handed out all the same.
      std::int64_t records = what.second;
      if (const auto of = tale_.verdict.groups.find(group); of != tale_.verdict.groups.end())
        if (const std::int64_t missed = of->second.all.skipped.total(); missed > 0) records = std::min(records, missed);
      std::string text = (std::get<DeletedTurn>(first->what).asked ? "the operator deletes " : "retention deletes ") +
                         grouped(records) + (records == 1 ? " record" : " records") + " that " + group +
                         " has not read";
      if (last[group] > first->at) text += ", until " + instant_text(last[group]);
      const std::set<TopicId>& of = topics[group];
      add(*first, StoryKind::bad, std::move(text), of.size() == 1 ? limit_of(*of.begin()) : "", 92)
          .tells_of("skipped", group);
    }
  }

  // What a topic keeps: "retention.ms is 15 s"; "" when that changed on the way.
  std::string limit_of(TopicId topic) const {
    for (const Entry& entry : tale_.view.scenario().timeline) {
      const bool alters = entry.verb == Verb::alter_config || entry.verb == Verb::delete_records;
      if (alters &&
          (entry.broker || entry.verb == Verb::delete_records || entry.topic.name == tale_.view.names().topic(topic)))
        return "";
    }
    const TopicConfig config = kept_as(topic);
    std::vector<std::string> limits;
    if (config.retention_bytes >= 0) limits.push_back("retention.bytes is " + size_text(config.retention_bytes));
    if (config.retention < tale_.view.now() - kStart || limits.empty())
      limits.push_back("retention.ms is " + short_duration(config.retention));
    const Duration looks = tale_.view.scenario().cluster.config.log_retention_check_interval;
    return joined(limits) + (looks > config.retention ? "; the broker looks every " + short_duration(looks) : "");
  }

  TopicConfig kept_as(TopicId topic) const {
    const auto config = tale_.view.metadata().topics.find(topic);
    return config == tale_.view.metadata().topics.end()
               ? TopicConfig{}
               : on_broker(config->second, tale_.view.scenario().cluster.config);
  }

  // Retention goes by timestamps: whoever has them wrong loses what he has just written. What nobody reads has no
  // reader who would miss it.
  void deleted_early() {
    for (const auto& [host, producer] : tale_.view.history().producers()) {
      const auto mine = [&parts = producer.by_partition](TopicPartition tp) {
        const auto part = parts.find(tp);
        return part != parts.end() && part->second.removed > 0;
      };
      const Happening* first = nullptr;
      TopicId topic;
      for (const Happening& one : tale_.chronicle.all())
        if (const auto* turn = std::get_if<DeletedTurn>(&one.what);
            turn != nullptr && turn->group.empty() && first == nullptr && mine(turn->partitions.front())) {
          first = &one;
          topic = turn->partitions.front().topic;
        }
      const std::string limit = first == nullptr ? "" : limit_of(topic);
      if (limit.empty()) continue;
      const std::string wrong = wrong_time(host, kept_as(topic));
      if (wrong.empty() && is_read(topic)) continue;
      const std::string& name = tale_.view.host(host).name;
      add(*first, wrong.empty() ? StoryKind::action : StoryKind::bad,
          "retention begins to delete what " + name + " wrote: " + records_text(producer.counts.removed) +
              " by the end",
          wrong.empty() ? "nobody reads it; " + limit : wrong, wrong.empty() ? 60 : 92)
          .tells_of("removed", name);
    }
  }

  // By plan, in all its passes together. Whoever reads late is handed the newest record of each key.
  void compacted() {
    for (const CompactedTopic& topic : tale_.chronicle.compacted()) {
      std::string text = "compaction removes " + records_text(topic.records) +
                         (topic.group.empty() ? " of " + tale_.view.names().topic(topic.topic)
                                              : " that " + topic.group + " has not read");
      if (topic.last > topic.first) text += ", until " + instant_text(topic.last);
      StoryLine& line = lines_.emplace_back(StoryLine{topic.first, StoryKind::action, std::move(text),
                                                      deletes_keys(topic.topic)
                                                          ? "newer ones of their keys came, or the keys were deleted"
                                                          : "newer ones of their keys are there",
                                                      topic.group.empty() ? 55 : 80});
      line.event = line.last_event = topic.event;
    }
  }

  // Some record of it is a tombstone: a key without a value.
  bool deletes_keys(TopicId topic) const {
    for (const auto& [host, history] : tale_.view.history().producers()) {
      const ProducerDriver* driver = tale_.view.producer_driver(host);
      if (driver == nullptr || std::find(driver->topics.begin(), driver->topics.end(), topic) == driver->topics.end())
        continue;
      for (const auto& [index, given] : driver->given)
        if (!given.value) return true;
    }
    return false;
  }

  bool is_read(TopicId topic) const {
    for (const GroupSpec& group : tale_.view.scenario().consumers)
      for (const TopicPartition tp : partitions_read(tale_.view, group))
        if (tp.topic == topic) return true;
    return false;
  }

  // "its timestamps are 10 d old; retention.ms is 7 d"; "" when what is deleted is as old as it should be.
  std::string wrong_time(HostIndex producer, const TopicConfig& config) const {
    if (config.log_append_time) return "";
    const DistributionSpec& offset =
        tale_.view.scenario().producers[tale_.view.producer_driver(producer)->spec].timestamp_offset;
    Duration old{offset.kind == DistributionSpec::Kind::constant ? -offset.first : 0};
    const auto& entries = tale_.view.scenario().timeline;
    for (std::size_t i = 0; i < entries.size(); ++i) {
      const EntryState& state = tale_.view.timeline().entries[i];
      if (entries[i].verb != Verb::clock || state.struck == kNever) continue;
      for (const HostIndex host : state.hosts) {
        if (host == producer) old = std::max(old, -entries[i].clock.by);
        const bool ahead = tale_.view.host(host).role == Role::broker && entries[i].clock.by >= config.retention / 2;
        if (ahead)
          return "the clock of " + tale_.view.host(host).name + " is " + short_duration(entries[i].clock.by) +
                 " ahead, and retention.ms is " + short_duration(config.retention);
      }
    }
    if (old < config.retention / 2) return "";
    return "its timestamps are " + short_duration(old) + " old; retention.ms is " + short_duration(config.retention);
  }

  const Tale& tale_;
  std::vector<StoryLine>& lines_;
};

}  // namespace

void tell_retention(const Tale& tale, std::vector<StoryLine>& lines) { RetentionTeller{tale, lines}.tell(); }

}  // namespace kafkasim::sim
