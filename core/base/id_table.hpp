// The storage of IdMap. It does not know the type of the entries, so it is compiled once.
#pragma once

#include <boost/intrusive/set.hpp>
#include <cstddef>
#include <cstdint>

namespace kafkasim {

/// Nodes that never move. A tree keeps them in the order of their ranks, and an index by rank finds them.
class IdTable {
 public:
  struct Node : boost::intrusive::set_base_hook<boost::intrusive::link_mode<boost::intrusive::normal_link>,
                                                boost::intrusive::optimize_size<true>> {
    std::int64_t rank = 0;
    Node* same_slot = nullptr;  // the next node in its slot of the index
  };
  using CopyNode = Node* (*)(const Node*);
  using DeleteNode = void (*)(Node*);

  /// The part of an iterator that does not depend on the type. Only end() needs the table, to step back.
  struct Position {
    const IdTable* table = nullptr;
    Node* node = nullptr;  // null at the end

    void advance();
    void retreat();
    friend bool operator==(const Position& a, const Position& b) { return a.node == b.node; }
  };

  IdTable() noexcept;
  IdTable(const IdTable& other, CopyNode copy);
  IdTable(IdTable&& other) noexcept;
  IdTable& operator=(IdTable&& other) noexcept;
  ~IdTable();

  std::size_t size() const { return tree_.size(); }
  bool empty() const { return size() == 0; }
  void clear();

 protected:
  // These three return null if there is no such node.
  Node* first() const { return empty() ? nullptr : const_cast<Node*>(&*tree_.begin()); }
  Node* first_from(std::int64_t rank) const;
  Node* node_of(std::int64_t rank) const;
  /// Throws std::out_of_range if there is no such node, as std::map::at() does.
  Node* known_node(std::int64_t rank) const;

  /// Takes ownership of a node with a new rank, and returns it.
  Node* add(std::int64_t rank, Node* node, DeleteNode deleter);
  /// Returns the next node.
  Node* remove(Node* node);
  std::size_t remove(std::int64_t rank);

 private:
  struct RankOfNode {
    using type = std::int64_t;
    const type& operator()(const Node& node) const { return node.rank; }
  };
  using Tree = boost::intrusive::multiset<Node, boost::intrusive::key_of_value<RankOfNode>>;

  void swap(IdTable& other) noexcept;
  Node*& slot(std::int64_t rank) const;

  Node** slots_ = nullptr;  // 2^slot_bits_ of them, and at least two for each node
  unsigned slot_bits_ = 0;
  Tree tree_;
  DeleteNode delete_node_ = nullptr;
};

}  // namespace kafkasim
