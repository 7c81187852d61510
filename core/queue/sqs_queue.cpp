#include "core/queue/sqs_queue.hpp"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "core/base/invariant.hpp"

namespace kafkasim::queue {
namespace {
constexpr Duration kDeduplicationInterval = 5min;
constexpr Duration kMaxVisibilityTimeout = 12h;
}  // namespace

bool SqsQueue::send(const Message& message, Instant now) {
  if (settings_.fifo) {
    if (sends_.next() > now) return false;
    sends_.use(now);
    if (is_duplicate(message, now)) return true;
  }
  put_visible(Stored{.position = next_position_++, .message = message, .sent = now, .visible = now});
  return true;
}

std::vector<Delivery> SqsQueue::receive(WorkerId worker, std::int32_t max_count, Instant now) {
  INVARIANT(max_count >= 1, "a call asks for a message at least");
  catch_up(now);
  const auto limit = static_cast<std::size_t>(std::min(max_count, kMaxMessagesPerCall));
  std::vector<std::int64_t> positions;
  if (!settings_.fifo) {
    for (auto next = visible_.begin(); next != visible_.end() && positions.size() < limit; ++next)
      positions.push_back(next->first);
  } else if (!heads_.empty() && unthrottled_at() <= now) {
    receives_.use(now);
    for (auto head = heads_.begin(); head != heads_.end() && positions.size() < limit; ++head) {
      const Group& group = groups_.at(visible_.at(*head).message.group);
      for (auto next = group.positions.begin(); next != group.positions.end() && positions.size() < limit; ++next)
        positions.push_back(*next);
    }
  }
  std::vector<Delivery> deliveries;
  for (const std::int64_t position : positions) {
    Stored stored = take_visible(position);
    ++stored.receives;
    stored.received = now;
    stored.visible = later(now, settings_.visibility_timeout);
    stored.handle = next_handle_++;
    deliveries.push_back({worker, stored.handle, stored.message, stored.receives});
    put_in_flight(stored);
  }
  return deliveries;
}

Instant SqsQueue::next_receive() const {
  return heads_.empty() ? next_visible() : std::min(next_visible(), unthrottled_at());
}

bool SqsQueue::remove(std::int64_t handle, Instant now) {
  if (const auto held = in_flight_.find(handle); held != in_flight_.end()) {
    if (settings_.fifo && held->second.visible <= now) return false;
    take_in_flight(handle);
    return true;
  }
  const auto lapsed = lapsed_.find(handle);
  if (settings_.fifo || lapsed == lapsed_.end()) return false;
  take_visible(lapsed->second);
  return true;
}

bool SqsQueue::change_visibility(std::int64_t handle, Duration timeout, Instant now) {
  const auto held = in_flight_.find(handle);
  if (held == in_flight_.end() || held->second.visible <= now) return false;
  Stored stored = take_in_flight(handle);
  stored.visible = std::min(later(now, timeout), later(stored.received, kMaxVisibilityTimeout));
  put_in_flight(stored);
  return true;
}

std::int64_t SqsQueue::stored(Instant now) const {
  auto count = static_cast<std::int64_t>(visible_.size());
  for (auto next = visible_.begin(); next != visible_.end() && too_old(next->second, now); ++next) --count;
  return count + std::ranges::count_if(in_flight_, [&](const auto& entry) { return !too_old(entry.second, now); });
}

template <class Change>
void SqsQueue::change_group(const Stored& stored, Change change) {
  if (!settings_.fifo) return;
  Group& group = groups_[stored.message.group];
  if (!group.positions.empty()) heads_.erase(*group.positions.begin());
  change(group);
  // While messages of a group are in flight, its other messages wait (SQ-8).
  if (group.in_flight > 0) return;
  if (group.positions.empty())
    groups_.erase(stored.message.group);
  else
    heads_.insert(*group.positions.begin());
}

void SqsQueue::put_visible(const Stored& stored) {
  visible_.emplace(stored.position, stored);
  if (stored.handle >= 0) lapsed_.emplace(stored.handle, stored.position);
  change_group(stored, [&stored](Group& group) { group.positions.insert(stored.position); });
}

SqsQueue::Stored SqsQueue::take_visible(std::int64_t position) {
  const Stored stored = visible_.at(position);
  visible_.erase(position);
  lapsed_.erase(stored.handle);
  change_group(stored, [position](Group& group) { group.positions.erase(position); });
  return stored;
}

void SqsQueue::put_in_flight(const Stored& stored) {
  in_flight_.emplace(stored.handle, stored);
  deadlines_.emplace(stored.visible, stored.handle);
  change_group(stored, [](Group& group) { ++group.in_flight; });
}

SqsQueue::Stored SqsQueue::take_in_flight(std::int64_t handle) {
  const Stored stored = in_flight_.at(handle);
  in_flight_.erase(handle);
  deadlines_.erase(std::make_pair(stored.visible, handle));
  change_group(stored, [](Group& group) { --group.in_flight; });
  return stored;
}

void SqsQueue::catch_up(Instant now) {
  while (!deadlines_.empty() && deadlines_.begin()->first <= now) {
    const Stored stored = take_in_flight(deadlines_.begin()->second);
    if (settings_.max_receive_count && stored.receives >= *settings_.max_receive_count)
      dead_letters_.push_back(stored.message);
    else
      put_visible(stored);
  }
  // Positions are in the order of sending, so the oldest message is first.
  while (!visible_.empty() && too_old(visible_.begin()->second, now)) take_visible(visible_.begin()->first);
}

bool SqsQueue::is_duplicate(const Message& message, Instant now) {
  if (now - ids_swept_ >= kDeduplicationInterval) {
    std::erase_if(sent_ids_, [&](const auto& entry) { return now - entry.second >= kDeduplicationInterval; });
    ids_swept_ = now;
  }
  const auto [known, is_new] = sent_ids_.try_emplace({message.sender, message.number}, now);
  if (is_new) return false;
  if (now - known->second < kDeduplicationInterval) return true;
  known->second = now;
  return false;
}

}  // namespace kafkasim::queue
