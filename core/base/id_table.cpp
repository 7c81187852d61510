#include "core/base/id_table.hpp"

#include <stdexcept>
#include <utility>

namespace kafkasim {

// An iterator stays valid when its map is moved, so this must not use `table`.
void IdTable::Position::advance() {
  const Tree::iterator next = ++Tree::s_iterator_to(*node);
  node = Tree::node_algorithms::is_header(next.pointed_node()) ? nullptr : &*next;
}

void IdTable::Position::retreat() {
  node = node == nullptr ? const_cast<Node*>(&*table->tree_.rbegin()) : &*--Tree::s_iterator_to(*node);
}

IdTable::IdTable() noexcept = default;

IdTable::IdTable(const IdTable& other, CopyNode copy) : IdTable{} {
  for (const Node& node : other.tree_) add(node.rank, copy(&node), other.delete_node_);
}

IdTable::IdTable(IdTable&& other) noexcept { swap(other); }

IdTable& IdTable::operator=(IdTable&& other) noexcept {
  IdTable{std::move(other)}.swap(*this);
  return *this;
}

IdTable::~IdTable() { clear(); }

void IdTable::swap(IdTable& other) noexcept {
  std::swap(slots_, other.slots_);
  std::swap(slot_bits_, other.slot_bits_);
  std::swap(delete_node_, other.delete_node_);
  tree_.swap(other.tree_);
}

void IdTable::clear() {
  if (slots_ == nullptr) return;
  tree_.clear_and_dispose(delete_node_);
  delete[] std::exchange(slots_, nullptr);
  slot_bits_ = 0;
}

// The partitions of a topic get consecutive slots. Multiples of the golden ratio spread the topics evenly, and also
// numbers beyond the size of the index.
IdTable::Node*& IdTable::slot(std::int64_t rank) const {
  const auto low = static_cast<std::uint32_t>(rank), high = static_cast<std::uint32_t>(rank >> 32);
  const std::uint32_t start = (high + (low >> slot_bits_)) * 0x9e37'79b9U >> (32 - slot_bits_);
  return slots_[(start + low) & ((1U << slot_bits_) - 1)];
}

IdTable::Node* IdTable::first_from(std::int64_t rank) const {
  const Tree::const_iterator found = tree_.lower_bound(rank);
  return found == tree_.end() ? nullptr : const_cast<Node*>(&*found);
}

IdTable::Node* IdTable::node_of(std::int64_t rank) const {
  Node* node = empty() ? nullptr : slot(rank);
  while (node != nullptr && node->rank != rank) node = node->same_slot;
  return node;
}

IdTable::Node* IdTable::known_node(std::int64_t rank) const {
  Node* const node = node_of(rank);
  if (node == nullptr) throw std::out_of_range{"IdMap::at"};
  return node;
}

IdTable::Node* IdTable::add(std::int64_t rank, Node* node, DeleteNode deleter) {
  delete_node_ = deleter;
  if (2 * (size() + 1) > std::size_t{1} << slot_bits_) {
    delete[] std::exchange(slots_, new Node* [std::size_t{4} << slot_bits_] {});
    slot_bits_ += 2;
    for (Node& known : tree_) known.same_slot = std::exchange(slot(known.rank), &known);
  }
  node->rank = rank;
  node->same_slot = std::exchange(slot(rank), node);
  tree_.insert(tree_.end(), *node);  // most ids come in ascending order
  return node;
}

IdTable::Node* IdTable::remove(Node* node) {
  Node** link = &slot(node->rank);
  while (*link != node) link = &(*link)->same_slot;
  *link = node->same_slot;
  const Tree::iterator next = tree_.erase_and_dispose(tree_.iterator_to(*node), delete_node_);
  return next == tree_.end() ? nullptr : &*next;
}

std::size_t IdTable::remove(std::int64_t rank) {
  Node* const node = node_of(rank);
  if (node == nullptr) return 0;
  remove(node);
  return 1;
}

}  // namespace kafkasim
