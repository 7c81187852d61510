// The usual map from ids to values. Unlike std::map, each further type of it adds almost nothing to the build.
#pragma once

#include <cstddef>
#include <initializer_list>
#include <iterator>
#include <optional>
#include <type_traits>
#include <utility>

#include "core/base/id_rank.hpp"
#include "core/base/id_table.hpp"

namespace kafkasim {

/// Has the interface and the order of std::map, and finds a key in constant time. References and iterators stay valid
/// until their entry is erased.
template <class Key, class T>
class IdMap : public IdTable {
 public:
  using key_type = Key;
  using mapped_type = T;
  struct Entry {
    const Key first;
    T second;
  };
  using value_type = Entry;

  /// `Value` is Entry or const Entry.
  template <class Value>
  struct Iterator : Position {
    using iterator_category = std::bidirectional_iterator_tag;
    using value_type = Entry;
    using difference_type = std::ptrdiff_t;
    using pointer = Value*;
    using reference = Value&;

    [[gnu::always_inline]] Value& operator*() const { return entry_of(node); }
    [[gnu::always_inline]] Value* operator->() const { return &entry_of(node); }
    [[gnu::always_inline]] Iterator& operator++() { return advance(), *this; }
    Iterator& operator--() { return retreat(), *this; }
    Iterator operator++(int) { return std::exchange(*this, ++Iterator{*this}); }
    Iterator operator--(int) { return std::exchange(*this, --Iterator{*this}); }
    operator Iterator<const Entry>() const { return {{table, node}}; }
  };
  using iterator = Iterator<Entry>;
  using const_iterator = Iterator<const Entry>;

  IdMap() = default;
  IdMap(std::initializer_list<Entry> entries) {
    for (const Entry& entry : entries) try_emplace(entry.first, entry.second);
  }
  IdMap(const IdMap& other) : IdTable{other, copy_node} {}
  IdMap(IdMap&&) noexcept = default;
  IdMap& operator=(const IdMap& other) {
    if (this != &other) IdTable::operator=({other, copy_node});
    return *this;
  }
  IdMap& operator=(IdMap&&) noexcept = default;
  ~IdMap() = default;

  iterator begin() { return {{this, first()}}; }
  iterator end() { return {{this, nullptr}}; }
  const_iterator begin() const { return {{this, first()}}; }
  const_iterator end() const { return {{this, nullptr}}; }
  auto rbegin() const { return std::reverse_iterator{end()}; }
  auto rend() const { return std::reverse_iterator{begin()}; }

  iterator find(Key key) { return {{this, node_of(rank_of(key))}}; }
  const_iterator find(Key key) const { return {{this, node_of(rank_of(key))}}; }
  bool contains(Key key) const { return node_of(rank_of(key)) != nullptr; }
  iterator lower_bound(Key key) { return {{this, first_from(rank_of(key))}}; }
  const_iterator lower_bound(Key key) const { return {{this, first_from(rank_of(key))}}; }
  iterator upper_bound(Key key) { return contains(key) ? ++find(key) : lower_bound(key); }
  const_iterator upper_bound(Key key) const { return contains(key) ? ++find(key) : lower_bound(key); }
  T& at(Key key) { return entry_of(known_node(rank_of(key))).second; }
  const T& at(Key key) const { return entry_of(known_node(rank_of(key))).second; }

  T& operator[](Key key) {
    Node* const node = node_of(rank_of(key));
    return entry_of(node != nullptr ? node : add_entry(key)).second;
  }
  template <class... Arguments>
  std::pair<iterator, bool> try_emplace(Key key, Arguments&&... arguments) {
    Node* const node = node_of(rank_of(key));
    return {iterator{{this, node != nullptr ? node : add_entry(key, std::forward<Arguments>(arguments)...)}},
            node == nullptr};
  }
  std::pair<iterator, bool> emplace(Key key, T value) { return try_emplace(key, std::move(value)); }
  T& insert_or_assign(Key key, T value) {
    if (Node* const node = node_of(rank_of(key))) return entry_of(node).second = std::move(value);
    return entry_of(add_entry(key, std::move(value))).second;
  }

  iterator erase(Position position) { return {{this, remove(position.node)}}; }
  void erase(Position from, Position to) {
    while (from != to) from.node = remove(from.node);
  }
  std::size_t erase(Key key) { return remove(rank_of(key)); }
  /// Erases the entry and returns its value, if there is one.
  std::optional<T> take(Key key) {
    Node* const node = node_of(rank_of(key));
    if (node == nullptr) return std::nullopt;
    std::optional<T> value{std::move(entry_of(node).second)};
    remove(node);
    return value;
  }
  template <class Predicate>
  friend std::size_t erase_if(IdMap& map, Predicate predicate) {
    const std::size_t before = map.size();
    for (iterator it = map.begin(); it != map.end();) it = predicate(*it) ? map.erase(it) : ++it;
    return before - map.size();
  }

  friend bool operator==(const IdMap& a, const IdMap& b) {
    if (a.size() != b.size()) return false;
    for (const_iterator left = a.begin(), right = b.begin(); left != a.end(); ++left, ++right)
      if (!(left->first == right->first && left->second == right->second)) return false;
    return true;
  }

 private:
  struct EntryNode : Node {
    Entry entry;
  };

  template <class... Arguments>
  Node* add_entry(Key key, Arguments&&... arguments) {
    return add(rank_of(key), new EntryNode{{}, {key, T(std::forward<Arguments>(arguments)...)}}, delete_node);
  }

  [[gnu::always_inline]] static Entry& entry_of(Node* node) { return static_cast<EntryNode*>(node)->entry; }
  static Node* copy_node(const Node* node) { return new EntryNode{{}, static_cast<const EntryNode*>(node)->entry}; }
  static void delete_node(Node* node) { delete static_cast<EntryNode*>(node); }
};

}  // namespace kafkasim
