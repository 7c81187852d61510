#include "core/queue/sqs_queue.hpp"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "core/base/invariant.hpp"

namespace kafkasim::queue {
namespace {
constexpr Duration kDeduplicationInterval = 5min;
constexpr Duration kLongestHidden = 12h;
}  // namespace

bool SqsQueue::send(const Message& message, Instant now) {
  if (settings_.fifo) {
    if (sends_.next() > now) return false;
    sends_.use(now);
    if (repeated(message, now)) return true;
  }
  put_visible(Stored{.place = next_place_++, .message = message, .sent = now, .visible = now});
  return true;
}

std::vector<Delivery> SqsQueue::receive(WorkerId worker, std::int32_t most, Instant now) {
  INVARIANT(most >= 1, "a call asks for a message at least");
  catch_up(now);
  const auto limit = static_cast<std::size_t>(std::min(most, kMostPerCall));
  std::vector<std::int64_t> places;
  if (!settings_.fifo) {
    for (auto next = visible_.begin(); next != visible_.end() && places.size() < limit; ++next)
      places.push_back(next->first);
  } else if (!heads_.empty() && unthrottled_at() <= now) {
    receives_.use(now);
    for (auto head = heads_.begin(); head != heads_.end() && places.size() < limit; ++head) {
      const Group& group = groups_.at(visible_.at(*head).message.group);
      for (auto next = group.places.begin(); next != group.places.end() && places.size() < limit; ++next)
        places.push_back(*next);
    }
  }
  std::vector<Delivery> deliveries;
  for (const std::int64_t place : places) {
    Stored one = take_visible(place);
    ++one.receives;
    one.received = now;
    one.visible = later(now, settings_.visibility_timeout);
    one.handle = next_handle_++;
    deliveries.push_back({worker, one.handle, one.message, one.receives});
    put_in_flight(one);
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
  Stored one = take_in_flight(handle);
  one.visible = std::min(later(now, timeout), later(one.received, kLongestHidden));
  put_in_flight(one);
  return true;
}

std::int64_t SqsQueue::stored(Instant now) const {
  auto count = static_cast<std::int64_t>(visible_.size());
  for (auto next = visible_.begin(); next != visible_.end() && too_old(next->second, now); ++next) --count;
  return count + std::count_if(in_flight_.begin(), in_flight_.end(),
                               [&](const auto& entry) { return !too_old(entry.second, now); });
}

template <class Change>
void SqsQueue::change_group(const Stored& stored, Change change) {
  if (!settings_.fifo) return;
  Group& group = groups_[stored.message.group];
  if (!group.places.empty()) heads_.erase(*group.places.begin());
  change(group);
  // While messages of a group are in flight, its other messages wait (SQ-8).
  if (group.in_flight > 0) return;
  if (group.places.empty())
    groups_.erase(stored.message.group);
  else
    heads_.insert(*group.places.begin());
}

void SqsQueue::put_visible(const Stored& stored) {
  visible_.emplace(stored.place, stored);
  if (stored.handle >= 0) lapsed_.emplace(stored.handle, stored.place);
  change_group(stored, [&stored](Group& group) { group.places.insert(stored.place); });
}

SqsQueue::Stored SqsQueue::take_visible(std::int64_t place) {
  const Stored one = visible_.at(place);
  visible_.erase(place);
  lapsed_.erase(one.handle);
  change_group(one, [place](Group& group) { group.places.erase(place); });
  return one;
}

void SqsQueue::put_in_flight(const Stored& stored) {
  in_flight_.emplace(stored.handle, stored);
  deadlines_.emplace(stored.visible, stored.handle);
  change_group(stored, [](Group& group) { ++group.in_flight; });
}

SqsQueue::Stored SqsQueue::take_in_flight(std::int64_t handle) {
  const Stored one = in_flight_.at(handle);
  in_flight_.erase(handle);
  deadlines_.erase(std::make_pair(one.visible, handle));
  change_group(one, [](Group& group) { --group.in_flight; });
  return one;
}

void SqsQueue::catch_up(Instant now) {
  while (!deadlines_.empty() && deadlines_.begin()->first <= now) {
    const Stored one = take_in_flight(deadlines_.begin()->second);
    if (settings_.max_receive_count && one.receives >= *settings_.max_receive_count)
      dead_letters_.push_back(one.message);
    else
      put_visible(one);
  }
  // Places are in order of sending.
  while (!visible_.empty() && too_old(visible_.begin()->second, now)) take_visible(visible_.begin()->first);
}

bool SqsQueue::repeated(const Message& message, Instant now) {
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
