// Subscriptions by regular expression. A heartbeat starts their resolution, which completes on another thread (R5.53).
#include <algorithm>
#include <utility>

#include "core/group/consumer/consumer_group.hpp"

namespace kafkasim::core {
namespace {

constexpr Duration kMinRefreshInterval = 10s;  // fixed in Kafka
constexpr Duration kResolutionTime = 1ms;      // an estimate

}  // namespace

void ConsumerGroup::refresh_patterns(ConsumerStep& step) const {
  if (patterns_.empty()) return;
  if (!resolved_.empty()) {
    const ResolvedPattern& last = *resolved_.begin()->second;  // all patterns are resolved together
    const Duration age = step.wall - last.resolved_at;
    if (age <= kMinRefreshInterval) return;
    const bool due = patterns_.size() != resolved_.size() || last.version < step.topics.new_topic_version() ||
                     age > step.config.group_consumer_regex_refresh_interval;
    if (!due) return;
  }
  step.timers.push_back({ConsumerTimer::patterns, {}, kResolutionTime, true});
}

void ConsumerGroup::resolve_patterns(ConsumerStep& step) {
  if (patterns_.empty()) return;
  bool changed = false;
  for (const auto& [text, use] : patterns_) {
    ResolvedPattern resolved{use.matching, step.topics.version(), step.wall};
    std::erase_if(resolved.topics, [&step](TopicId topic) { return step.topics.partition_count(topic) == 0; });
    std::ranges::sort(resolved.topics);
    const auto previous = resolved_.find(text);
    if (previous == resolved_.end() ? !resolved.topics.empty() : previous->second->topics != resolved.topics)
      changed = true;
    write(text, SharedValue{std::move(resolved)}, step);
  }
  if (!changed) {
    checked_version_ = -1;
    return update_epoch({}, {}, step);
  }
  step.notes.emplace_back(Decided{.decision = Decision::pattern_resolved, .group = id_});
  raise_epoch(Reason::subscription, step);
}

void ConsumerGroup::delete_if_unused(const std::string& pattern, ConsumerStep& step) {
  if (!pattern.empty() && !patterns_.contains(pattern)) write(pattern, SharedValue<ResolvedPattern>{}, step);
}

}  // namespace kafkasim::core
