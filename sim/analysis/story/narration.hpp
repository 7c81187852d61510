// What the files of this module share.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "sim/analysis/causes/fact_index.hpp"
#include "sim/analysis/story/story.hpp"
#include "sim/record/recorder/labels.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

/// A story that is being written.
struct Narration {
  const FactIndex& index;
  std::vector<StoryLine> lines;

  /// The reference is valid until the next call.
  StoryLine& add(Stamp stamp, StoryKind kind, int weight, Message message, Message reason = {});
  /// The event in which the impairment began, or 0.
  std::uint64_t event_of(ImpairmentId impairment) const;
  /// Whether it is __consumer_offsets or __transaction_state.
  bool is_internal(TopicId topic) const;
};

void narrate_timeline(Narration& story);
void narrate_brokers(Narration& story);
void narrate_partitions(Narration& story);
void narrate_groups(Narration& story);
void narrate_clients(Narration& story);
void narrate_applications(Narration& story);

/// What a timeline entry does, and how it ends. The latter is empty if other lines show the end.
Message action_message(const FactIndex& index, std::size_t entry);
Message end_message(const FactIndex& index, std::size_t entry);

/// The argument, or an absent one.
MessageArgument present_if(bool condition, MessageArgument argument);
/// The argument "until". It is absent if `last` is less than a second after `first`.
MessageArgument until_argument(Instant first, Instant last);
/// Of a decision, this leaves out its impairment or activity.
Message first_clause(const Message& message);
/// The clauses of all messages, each once. Clauses that differ only in one name become one.
std::vector<Message> merged_clauses(const std::vector<Message>& messages);

template <class Range, class Value>
bool has_element(const Range& range, const Value& value) {
  return std::find(range.begin(), range.end(), value) != range.end();
}

/// Groups items that are in the order of time. An item joins a group if it is less than `window` after the group's
/// first item and `alike` holds for the two.
template <class Item, class Alike>
std::vector<std::vector<Item>> bursts_of(const std::vector<Item>& items, Duration window, Alike alike) {
  std::vector<std::vector<Item>> bursts;
  std::size_t oldest = 0;
  for (const Item& item : items) {
    while (oldest < bursts.size() && item.stamp.at - bursts[oldest].front().stamp.at >= window) ++oldest;
    std::size_t own = oldest;
    while (own < bursts.size() && !alike(bursts[own].front(), item)) ++own;
    if (own == bursts.size()) bursts.emplace_back();
    bursts[own].push_back(item);
  }
  return bursts;
}

/// A line, of one story or of several, that competes for room.
struct Candidate {
  int weight = 0;
  std::size_t rows = 1;
  std::vector<std::size_t> causes{};  // they stay if it stays
  std::vector<std::size_t> alike{};   // so do these: the same line of other variants, with other numbers
  bool excluded = false;
};
/// Which candidates stay.
std::vector<bool> choose(const std::vector<Candidate>& candidates, std::size_t rows);
/// The rows that the line takes on a terminal of the usual width.
std::size_t rows_of(const StoryLine& line);

}  // namespace kafkasim::sim
