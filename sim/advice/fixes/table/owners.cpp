#include "sim/advice/fixes/table/owners.hpp"

#include <algorithm>
#include <functional>

#include "sim/advice/fixes/design_facts.hpp"
#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/model/client_names.hpp"
#include "sim/scenario/model/process_verbs.hpp"
#include "sim/scenario/model/quota_verbs.hpp"
#include "sim/scenario/schema/releases.hpp"

namespace kafkasim::sim::fixes::of {
namespace {

template <class Spec>
std::optional<KeyOwner> owner_of(KeyOwner::Kind kind, const Spec* spec) {
  if (spec == nullptr) return std::nullopt;
  return KeyOwner{kind, spec->name};
}

std::optional<KeyOwner> pipeline_of(const ProducerSpec* spec) {
  if (spec == nullptr || spec->pipeline.empty()) return std::nullopt;
  return KeyOwner::pipeline(spec->pipeline);
}

// `records` is 0 if transactions end after a time, and not after a number of records.
bool is_tiny_transaction(std::int64_t records) {
  constexpr std::int64_t kFewRecords = 10;
  return records > 0 && records <= kFewRecords;
}

// A path names an entry by its id, or else by its line if no other entry shares that line.
std::optional<KeyOwner> owner_of_entry(const FixSubject& subject, const Entry* entry) {
  if (entry == nullptr || subject.is_about_controller) return std::nullopt;
  if (!entry->id.empty()) return KeyOwner::entry(entry->id);
  const int line = entry->place.line;
  const auto is_in_line = [&](const Entry& other) { return other.place.line == line; };
  const bool has_own_line = line > 0 && std::ranges::count_if(subject.scenario.timeline, is_in_line) <= 1;
  if (!has_own_line) return std::nullopt;
  return KeyOwner::entry("line-" + std::to_string(line));
}

std::optional<KeyOwner> last_entry(const FixSubject& subject, const std::function<bool(const Entry&)>& fits) {
  const Entry* last = nullptr;
  for (const Entry& entry : subject.scenario.timeline)
    if (fits(entry)) last = &entry;
  return owner_of_entry(subject, last);
}

bool restarts_brokers_one_by_one(const Entry& entry) {
  return verbs::is_rolling_restart(entry) && !entry.targets.empty() && entry.targets.front().text.contains("broker");
}

std::optional<KeyOwner> lowest_quota(const FixSubject& subject, QuotaType type) {
  const Entry* lowest = nullptr;
  std::int64_t lowest_limit = kUnlimited;
  for (const Entry& entry : subject.scenario.timeline) {
    const auto* quota = entry.get_if<verbs::Quota>();
    if (quota == nullptr) continue;
    const std::int64_t limit = quota->limits[static_cast<std::size_t>(type)].value_or(kUnlimited);
    if (limit >= lowest_limit) continue;
    lowest = &entry;
    lowest_limit = limit;
  }
  return owner_of_entry(subject, lowest);
}

}  // namespace

std::optional<KeyOwner> scenario(const FixSubject& /*subject*/) { return KeyOwner{}; }

std::optional<KeyOwner> cluster(const FixSubject& /*subject*/) { return KeyOwner::cluster(); }

std::optional<KeyOwner> registry(const FixSubject& /*subject*/) { return KeyOwner{KeyOwner::Kind::registry}; }

std::optional<KeyOwner> mirror(const FixSubject& /*subject*/) { return KeyOwner{KeyOwner::Kind::mirror}; }

std::optional<KeyOwner> topic(const FixSubject& subject) { return owner_of(KeyOwner::Kind::topic, subject.topic); }

std::optional<KeyOwner> largest_topic(const FixSubject& subject) {
  return owner_of(KeyOwner::Kind::topic, topic_with_most_bytes(subject));
}

std::optional<KeyOwner> new_dead_letter_topic(const FixSubject& /*subject*/) { return KeyOwner::topic("dead-letters"); }

std::optional<KeyOwner> queue(const FixSubject& subject) { return owner_of(KeyOwner::Kind::queue, subject.queue); }

std::optional<KeyOwner> producer(const FixSubject& subject) {
  if (subject.producer == nullptr) return std::nullopt;
  return KeyOwner::producer(without_instance(subject.producer->name));
}

std::optional<KeyOwner> writer_of_tiny_transactions(const FixSubject& subject) {
  if (subject.group != nullptr && is_tiny_transaction(subject.member().pipeline.records))
    return KeyOwner::producer(subject.member().pipeline.name);
  const bool is_tiny = subject.producer != nullptr && subject.producer->transaction &&
                       is_tiny_transaction(subject.producer->transaction->records);
  return is_tiny ? producer(subject) : std::nullopt;
}

std::optional<KeyOwner> successor(const FixSubject& subject) {
  return owner_of(KeyOwner::Kind::producer, successor_of_producer(subject));
}

std::optional<KeyOwner> pipeline_of_successor(const FixSubject& subject) {
  return pipeline_of(successor_of_producer(subject));
}

std::optional<KeyOwner> pipeline(const FixSubject& subject) { return pipeline_of(subject.producer); }

std::optional<KeyOwner> stateful_pipeline(const FixSubject& subject) {
  if (subject.group == nullptr) return std::nullopt;
  for (const MemberSpec& member : subject.group->members)
    if (member.pipeline.stateful()) return KeyOwner::pipeline(member.pipeline.name);
  return std::nullopt;
}

std::optional<KeyOwner> group(const FixSubject& subject) { return owner_of(KeyOwner::Kind::group, subject.group); }

std::optional<KeyOwner> reader(const FixSubject& subject) {
  if (subject.group != nullptr) return group(subject);
  for (const GroupSpec& other : subject.scenario.consumers)
    if (std::ranges::contains(other.topics, subject.topic_name)) return KeyOwner::group(other.name);
  return std::nullopt;
}

std::optional<KeyOwner> leaving_application(const FixSubject& subject) {
  const std::vector<std::string> leaving = applications_that_leave(subject);
  if (leaving.size() != 1) return std::nullopt;
  return KeyOwner::group(leaving.front());
}

std::optional<KeyOwner> queue_consumers(const FixSubject& subject) {
  return owner_of(KeyOwner::Kind::group, subject.queue_consumers);
}

std::optional<KeyOwner> rolling_restart(const FixSubject& subject) {
  return last_entry(subject, restarts_brokers_one_by_one);
}

std::optional<KeyOwner> deployment(const FixSubject& subject) {
  return last_entry(subject, [](const Entry& entry) {
    return verbs::is_rolling_restart(entry) && !restarts_brokers_one_by_one(entry);
  });
}

std::optional<KeyOwner> simultaneous_restart(const FixSubject& subject) {
  return last_entry(subject,
                    [](const Entry& entry) { return entry.is<verbs::Restart>() && !verbs::is_rolling_restart(entry); });
}

std::optional<KeyOwner> unclean_election(const FixSubject& subject) {
  return last_entry(subject,
                    [](const Entry& entry) { return entry.is<verbs::Elect>() && entry.get<verbs::Elect>().unclean; });
}

std::optional<KeyOwner> rollback(const FixSubject& subject) {
  const Release own_series = series_of(subject.scenario.release);  // without the patch number
  return last_entry(subject, [&](const Entry& entry) {
    const auto* start = entry.get_if<verbs::ProcessStart>();
    return start != nullptr && start->version.value_or(own_series) < own_series;
  });
}

std::optional<KeyOwner> new_throttle_entry(const FixSubject& /*subject*/) { return KeyOwner::entry("throttle"); }

std::optional<KeyOwner> throttled_reassignment(const FixSubject& subject) {
  return owner_of_entry(subject, reassignment_with_lowest_throttle(subject.scenario));
}

std::optional<KeyOwner> producer_quota(const FixSubject& subject) { return lowest_quota(subject, QuotaType::produce); }

std::optional<KeyOwner> consumer_quota(const FixSubject& subject) { return lowest_quota(subject, QuotaType::fetch); }

std::optional<KeyOwner> request_quota(const FixSubject& subject) { return lowest_quota(subject, QuotaType::request); }

}  // namespace kafkasim::sim::fixes::of
