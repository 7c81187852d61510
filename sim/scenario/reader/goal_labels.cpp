#include "sim/scenario/reader/goal_labels.hpp"

#include <utility>

namespace kafkasim::sim {

bool is_labelled_goal(const Node& root, const Node& item) {
  if (item.fields.size() != 1 || item.fields.front().key == "any") return false;
  const Node* variants = root.find("variants");
  return variants == nullptr || variants->find(item.fields.front().key) == nullptr;
}

void remove_goal_labels(Node& root) {
  Node* expect = root.find("expect");
  if (expect == nullptr || root.find("exercise") == nullptr) return;
  for (const Node& item : std::exchange(expect->items, {})) {
    const Node& conditions = is_labelled_goal(root, item) ? item.fields.front().value : item;
    if (conditions.items.empty()) expect->items.push_back(conditions);
    for (const Node& condition : conditions.items) expect->items.push_back(condition);
  }
}

}  // namespace kafkasim::sim
