// A map from ids to values in one array. It is used on the path of every batch.
#pragma once

#include <cstddef>
#include <iterator>
#include <new>
#include <type_traits>
#include <utility>

#include "core/base/dense_table.hpp"
#include "core/base/id_rank.hpp"
#include "core/base/ids.hpp"
#include "core/base/invariant.hpp"
#include "core/base/prefetch.hpp"

namespace kafkasim {

/// Has the interface and the order of std::map, and finds a key in constant time. An insertion or a removal moves
/// other entries, so it invalidates references. IdMap keeps them.
template <class Key, class T>
class DenseMap : public DenseTable {
 public:
  using key_type = Key;
  using mapped_type = T;
  struct Entry {
    Key first;
    T second;
  };
  using value_type = Entry;
  using iterator = Entry*;
  using const_iterator = const Entry*;

  DenseMap() = default;
  DenseMap(const DenseMap& other) : DenseTable{other, copy_entry} {}
  DenseMap(DenseMap&&) noexcept = default;
  DenseMap& operator=(const DenseMap& other) {
    if (this != &other) DenseTable::operator=({other, copy_entry});
    return *this;
  }
  DenseMap& operator=(DenseMap&&) noexcept = default;
  ~DenseMap() = default;

  iterator begin() { return entries(); }
  iterator end() { return entries() + size(); }
  const_iterator begin() const { return entries(); }
  const_iterator end() const { return entries() + size(); }
  auto rbegin() const { return std::reverse_iterator{end()}; }
  auto rend() const { return std::reverse_iterator{begin()}; }
  iterator nth(std::size_t index) { return entries() + index; }
  const_iterator nth(std::size_t index) const { return entries() + index; }
  std::size_t index_of(const_iterator position) const { return static_cast<std::size_t>(position - entries()); }

  iterator find(Key key) { return entries() + locate(key); }
  const_iterator find(Key key) const { return entries() + locate(key); }
  bool contains(Key key) const { return locate(key) != size(); }
  iterator lower_bound(Key key) { return entries() + first_from(rank_of(key)); }
  const_iterator lower_bound(Key key) const { return entries() + first_from(rank_of(key)); }
  iterator upper_bound(Key key) { return lower_bound(key) + (contains(key) ? 1 : 0); }
  const_iterator upper_bound(Key key) const { return lower_bound(key) + (contains(key) ? 1 : 0); }
  /// Prefetches the entry, which a look-up will need soon.
  void look_ahead(Key key) const {
    if (const std::size_t index = locate(key); index < size()) prefetch(entries()[index]);
  }
  T& at(Key key) {
    const std::size_t index = locate(key);
    INVARIANT(index != size(), "the map has the key");
    return entries()[index].second;
  }
  const T& at(Key key) const { return const_cast<DenseMap*>(this)->at(key); }

  T& operator[](Key key) {
    const std::size_t index = locate(key);
    return (index != size() ? entries() + index : add_entry(key))->second;
  }
  template <class... Arguments>
  std::pair<iterator, bool> try_emplace(Key key, Arguments&&... arguments) {
    if (const std::size_t index = locate(key); index != size()) return {entries() + index, false};
    return {add_entry(key, std::forward<Arguments>(arguments)...), true};
  }
  std::pair<iterator, bool> emplace(Key key, T value) { return try_emplace(key, std::move(value)); }

  iterator erase(const_iterator first, const_iterator last) {
    remove(index_of(first), index_of(last));
    return nth(index_of(first));
  }
  iterator erase(const_iterator position) { return erase(position, position + 1); }
  std::size_t erase(Key key) {
    const std::size_t index = locate(key), count = index != size() ? 1 : 0;
    remove(index, index + count);
    return count;
  }

  friend bool operator==(const DenseMap& a, const DenseMap& b) {
    if (a.size() != b.size()) return false;
    for (std::size_t i = 0; i < a.size(); ++i)
      if (!(a.nth(i)->first == b.nth(i)->first && a.nth(i)->second == b.nth(i)->second)) return false;
    return true;
  }

 private:
  [[gnu::always_inline]] Entry* entries() const { return reinterpret_cast<Entry*>(bytes()); }

  [[gnu::always_inline]] std::size_t locate(Key key) const { return DenseTable::locate(rank_of(key)); }

  template <class... Arguments>
  [[gnu::noinline]] Entry* add_entry(Key key, Arguments&&... arguments) {
    static constexpr EntryType kType{sizeof(Entry), rank_of_entry,
                                     std::is_trivially_copyable_v<Entry> ? nullptr : relocate_entry};
    // The arguments can refer to other entries, which add() moves.
    alignas(Entry) std::byte made[sizeof(Entry)];
    return static_cast<Entry*>(add(new (made) Entry{key, T(std::forward<Arguments>(arguments)...)}, kType));
  }

  static std::int64_t rank_of_entry(const void* from) { return rank_of(static_cast<const Entry*>(from)->first); }
  static void copy_entry(const void* from, void* to) { new (to) Entry(*static_cast<const Entry*>(from)); }
  static void relocate_entry(void* from, void* to) noexcept {
    if (to != nullptr) new (to) Entry(std::move(*static_cast<Entry*>(from)));
    static_cast<Entry*>(from)->~Entry();
  }
};

template <class T>
using PartitionMap = DenseMap<TopicPartition, T>;

}  // namespace kafkasim
