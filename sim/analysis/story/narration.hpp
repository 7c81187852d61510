// Declares the functions that add lines to a story, and the helpers that they share.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "sim/analysis/causes/fact_index.hpp"
#include "sim/analysis/story/story.hpp"
#include "sim/record/recorder/labels.hpp"
#include "sim/record/result/finding.hpp"
#include "sim/run/world/timeline.hpp"
#include "sim/scenario/model/outside_verbs.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

/// A story that is being written.
struct Narration {
  const FactIndex& index;
  const Result& result;  // its metrics
  std::vector<StoryLine> lines;

  /// Appends a line. The reference is valid until the next call.
  StoryLine& add(Stamp stamp, StoryKind kind, std::vector<HostIndex> hosts, Message event, const Message& reason = {});
  /// The clause that states the impairment. There is none without an impairment.
  std::vector<StoryClause> fault_clauses(ImpairmentId impairment) const;
  /// The clause that states the decision, followed by that of its fault or of the member's activity.
  std::vector<StoryClause> decision_clauses(std::size_t decision) const;
  /// The event in which the impairment began, or 0.
  std::uint64_t event_of(ImpairmentId impairment) const;
  /// Whether the topic is one of Kafka's own, such as __consumer_offsets.
  bool is_internal(TopicId topic) const;
};

/// Whether the end of a `restart` gets a line. It gets none if a target is down, or if another line says the same.
bool shows_end_of_restart(const FactIndex& index, const ActionFact& end);

/// Each of these functions adds the lines about one part of the run.
void narrate_timeline(Narration& story);
void narrate_brokers(Narration& story);
void narrate_controllers(Narration& story);
void narrate_partitions(Narration& story);
void narrate_quotas_and_versions(Narration& story);
void narrate_access_failures(Narration& story);
void narrate_operations(Narration& story);
void narrate_groups(Narration& story);
void narrate_share_groups(Narration& story);
void narrate_mirror(Narration& story);
void narrate_outside(Narration& story);
Message injection_message(const verbs::Reject& reject);
void narrate_clients(Narration& story);
void narrate_applications(Narration& story);
void narrate_restores(Narration& story);

/// The state of an entry, with the targets that it changed when it first took effect.
EntryState first_state(const FactIndex& index, std::size_t entry);
/// These two describe the action of a timeline entry and its end. `entry` is an index into Scenario::timeline.
/// end_message() is empty if other lines show the end.
Message action_message(const FactIndex& index, std::size_t entry);
Message end_message(const FactIndex& index, std::size_t entry);
/// The action of a `quota` entry.
Message quota_message(const FactIndex& index, std::size_t entry);
/// The message for the start or the end of an `acl` or `expire` entry, without its hosts.
Message security_message(const Entry& entry, bool ends);

/// The clauses on the control plane for the line of a timeline entry: that a fault hits the active controller, or that
/// an admin request has to wait. Empty if neither applies, and with one dedicated controller.
std::vector<StoryClause> control_remarks(const FactIndex& index, std::size_t entry);
/// The fault of the previous controller that led to the election of the next one.
ImpairmentId takeover_fault(const FactIndex& index, const ControllerFact& previous, const ControllerFact& next);
/// A clause that names the brokers because of which a `reassign` failed or got no response. Empty for other entries.
Message reassignment_remark(const FactIndex& index, std::size_t entry);
/// A clause that says when the timeout of an expired session began again. Empty if it began with a heartbeat.
Message session_restart(const FactIndex& index, const FencingFact& fencing);
/// Whether a KRaft broker has started again, and the controller still has the registration of its previous process.
bool runs_unregistered(const FactIndex& index, HostIndex broker, Stamp at);
/// The reason why the session of a running broker expired without a fault of that broker. Empty if there is none.
Message missed_heartbeats(const FactIndex& index, const FencingFact& fencing);
/// The reason why a broker halted at its start.
Message registration_failure(const FactIndex& index, const Impairment& halt);

/// Returns the argument if the condition holds, else an absent argument.
MessageArgument present_if(bool condition, MessageArgument argument);
/// The argument "until". It is absent if `last` is less than a second after `first`.
MessageArgument until_argument(Instant first, Instant last);
/// The argument "by". It is absent if the timeline would print about the same time for `first` and `last`.
MessageArgument by_argument(Instant first, Instant last);
/// One reason for each step of an explanation.
std::vector<StoryClause> step_clauses(const std::vector<FindingStep>& steps);
/// Appends the clauses of `more`.
void append_clauses(std::vector<StoryClause>& clauses, const std::vector<StoryClause>& more);
/// Each clause once. Clauses that differ only in one name become one.
std::vector<StoryClause> merged_clauses(const std::vector<StoryClause>& clauses);

/// Groups items that are in the order of time. An item joins a group if it is less than `window` after the group's
/// first item and `similar` holds for the two.
template <class Item, class Similar>
class Bursts {
 public:
  /// `items` must outlive it.
  Bursts(const std::vector<Item>& items, Duration window, Similar similar)
      : items_{items}, window_{window}, similar_{similar}, is_taken_(items.size()) {}

  /// Advances to the next group, in the order of their first items. Returns false after the last one.
  bool next() {
    current_.clear();
    while (first_ < items_.size() && is_taken_[first_]) ++first_;
    for (std::size_t i = first_; i < items_.size() && items_[i].stamp.at - items_[first_].stamp.at < window_; ++i) {
      if (is_taken_[i] || (i > first_ && !similar_(items_[first_], items_[i]))) continue;
      is_taken_[i] = true;
      current_.push_back(items_[i]);
    }
    return !current_.empty();
  }
  const std::vector<Item>& current() const { return current_; }

 private:
  const std::vector<Item>& items_;
  Duration window_;
  Similar similar_;
  std::vector<bool> is_taken_;
  std::vector<Item> current_;
  std::size_t first_ = 0;
};

}  // namespace kafkasim::sim
