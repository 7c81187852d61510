// The batches of one producer, by their ids, which come in ascending order and mostly leave in it.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>

#include "core/base/fields.hpp"
#include "core/base/invariant.hpp"
#include "core/base/shared_deque.hpp"
#include "core/protocol/batch.hpp"

namespace kafkasim::sim {

/// A map from PayloadId that finds an entry by its distance from the first one: serials of a process are consecutive.
template <class T>
class PayloadTable {
 public:
  /// An empty one, to be filled in. `id` is greater than all before it.
  T& append(PayloadId id) {
    INVARIANT(entries_.empty() || entries_.back().id < id, "batches are numbered in the order in which they are fixed");
    if (entries_.empty()) first_ = id;
    ++size_;
    return entries_.emplace_back(id).value;
  }

  /// Null when it is not held, or not any more.
  T* find(PayloadId id) {
    const std::size_t at = locate(id);
    return at == kNowhere ? nullptr : &entries_.edit(at).value;
  }
  const T* find(PayloadId id) const {
    const std::size_t at = locate(id);
    return at == kNowhere ? nullptr : &entries_[at].value;
  }

  T& at(PayloadId id) {
    T* found = find(id);
    INVARIANT(found != nullptr, "the batch is known");
    return *found;
  }

  void erase(PayloadId id) {
    const std::size_t at = locate(id);
    INVARIANT(at != kNowhere, "what is forgotten was held");
    Entry& entry = entries_.edit(at);
    entry.held = false;

    --size_;
    if (at > 0) return;
    std::size_t gone = 1;
    while (gone < entries_.size() && !entries_[gone].held) ++gone;
    entries_.pop_front(gone);
    first_ = entries_.empty() ? PayloadId{} : entries_.front().id;
  }

  std::size_t size() const { return size_; }

  /// visit(id, value), ascending.
  template <class Visit>
  void each(Visit&& visit) const {
    for (const Entry& entry : entries_)
      if (entry.held) visit(entry.id, entry.value);
  }
  /// visit(id, value), descending, as long as it returns true.
  template <class Visit>
  void each_from_the_end(Visit&& visit) const {
    for (std::size_t i = entries_.size(); i > 0; --i)
      if (const Entry& entry = entries_[i - 1]; entry.held && !visit(entry.id, entry.value)) return;
  }

  /// The greatest id whose value satisfies `wanted`; null when there is none.
  template <class Predicate>
  const T* last(Predicate&& wanted) const {
    for (std::size_t i = entries_.size(); i > 0; --i)
      if (const Entry& entry = entries_[i - 1]; entry.held && wanted(entry.value)) return &entry.value;
    return nullptr;
  }

  FIELDS(entries_)
  NOT_STATE(first_, size_)  // of the entries held
  friend bool operator==(const PayloadTable&, const PayloadTable&) = default;

 private:
  struct Entry {
    explicit Entry(PayloadId its = {}) : id{its} {}
    PayloadId id;
    bool held = true;
    T value{};
    friend bool operator==(const Entry&, const Entry&) = default;
    FIELDS(id, held, value)
  };

  static constexpr std::size_t kNowhere = ~std::size_t{0};

  // Where it is held.
  std::size_t locate(PayloadId id) const {
    if (entries_.empty() || id < first_) return kNowhere;
    const std::size_t distance = id.serial - first_.serial;
    if (distance < entries_.size())
      if (const Entry& entry = entries_[distance]; entry.id == id) return entry.held ? distance : kNowhere;
    return search(id);
  }
  [[gnu::noinline]] std::size_t search(PayloadId id) const {
    const auto at = std::lower_bound(entries_.begin(), entries_.end(), id,
                                     [](const Entry& entry, PayloadId wanted) { return entry.id < wanted; });
    const bool here = at != entries_.end() && at->id == id && at->held;
    return here ? static_cast<std::size_t>(at - entries_.begin()) : kNowhere;
  }

  SharedDeque<Entry> entries_;  // ascending; the first one is held
  PayloadId first_;             // of the first one
  std::size_t size_ = 0;        // held ones
};

}  // namespace kafkasim::sim
