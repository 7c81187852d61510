// The batches of one producer, by their ids, which come in ascending order and mostly leave in it.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>

#include "core/base/fields.hpp"
#include "core/base/id_map.hpp"
#include "core/base/invariant.hpp"
#include "core/base/prefetch.hpp"
#include "core/base/shared_deque.hpp"
#include "core/protocol/batch.hpp"

namespace kafkasim::sim {

/// A map from PayloadId that finds an entry by its distance from the first one: serials of a process are consecutive.
/// Few stay for long, such as those that were sent twice: they are set aside, so that the places behind them come free.
template <class T>
class PayloadTable {
 public:
  /// An empty one, to be filled in. `id` is greater than all before it.
  T& append(PayloadId id) {
    INVARIANT(latest_ < id, "batches are numbered in the order in which they are fixed");
    latest_ = id;
    if (entries_.empty()) first_ = id;
    ++size_;
    return entries_.emplace_back(id).value;
  }

  /// Null when it is not held, or not any more.
  T* find(PayloadId id) {
    const std::size_t at = locate(id);
    return at == kNowhere ? const_cast<T*>(find_aside(id)) : &entries_.edit(at).value;
  }
  const T* find(PayloadId id) const {
    const std::size_t at = locate(id);
    return at == kNowhere ? find_aside(id) : &entries_[at].value;
  }

  /// It will be asked for soon.
  [[gnu::always_inline]] void look_ahead(PayloadId id) const {
    if (const std::size_t distance = id.serial - first_.serial; distance < entries_.size())
      prefetch(entries_[distance]);
  }

  T& at(PayloadId id) {
    T* found = find(id);
    INVARIANT(found != nullptr, "the batch is known");
    return *found;
  }

  void erase(PayloadId id) {
    const std::size_t at = locate(id);
    if (at == kNowhere) {
      const std::size_t erased = aside_.erase(id);
      INVARIANT(erased == 1, "what is forgotten was held");
      return;
    }
    entries_.edit(at).held = false;
    --size_;
    if (at == 0) move_up(false);
  }
  /// After many were erased: sets the oldest ones aside until a third of the places is in use. Others may move by it.
  void tidy() {
    if (sparse(entries_.size())) move_up(true);
  }

  std::size_t size() const { return size_ + aside_.size(); }
  /// What it takes of memory, in entries: once tidied, that follows its size, not what was forgotten.
  std::size_t places() const { return entries_.size() + aside_.size(); }

  /// visit(id, value), ascending.
  template <class Visit>
  void each(Visit&& visit) const {
    for (const auto& [id, value] : aside_) visit(id, value);
    for (const Entry& entry : entries_)
      if (entry.held) visit(entry.id, entry.value);
  }
  /// visit(id, value), descending, as long as it returns true.
  template <class Visit>
  void each_from_the_end(Visit&& visit) const {
    for (std::size_t i = entries_.size(); i > 0; --i)
      if (const Entry& entry = entries_[i - 1]; entry.held && !visit(entry.id, entry.value)) return;
    for (auto at = aside_.rbegin(); at != aside_.rend() && visit(at->first, at->second);) ++at;
  }

  /// The greatest id whose value satisfies `wanted`; null when there is none.
  template <class Predicate>
  const T* last(Predicate&& wanted) const {
    const T* found = nullptr;
    each_from_the_end([&](PayloadId, const T& value) {
      if (wanted(value)) found = &value;
      return found == nullptr;
    });
    return found;
  }

  FIELDS(aside_, entries_, latest_)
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

  [[gnu::noinline]] const T* find_aside(PayloadId id) const {
    const auto found = aside_.find(id);
    return found == aside_.end() ? nullptr : &found->second;
  }
  // The first one is held from now on.
  void move_up(bool tidies) {
    std::size_t gone = 0;
    for (; gone < entries_.size(); ++gone) {
      const Entry& entry = entries_[gone];
      if (!entry.held) continue;
      if (!tidies || !sparse(entries_.size() - gone)) break;
      aside_.try_emplace(entry.id, entry.value);
      --size_;
    }
    entries_.pop_front(gone);
    first_ = entries_.empty() ? PayloadId{} : entries_.front().id;
  }
  bool sparse(std::size_t places) const { return places > 3 * size_ + 256; }

  IdMap<PayloadId, T> aside_;     // before all others
  SharedDeque<Entry> entries_;    // ascending; the first one is held
  PayloadId first_;               // of the first one
  PayloadId latest_;              // that was appended
  std::size_t size_ = 0;          // held ones among the entries
};

}  // namespace kafkasim::sim
