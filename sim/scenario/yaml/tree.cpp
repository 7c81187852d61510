#include "sim/scenario/yaml/tree.hpp"

#include <algorithm>
#include <utility>

namespace kafkasim::sim {

const Field* Node::find_field(std::string_view key) const {
  const auto found = std::find_if(fields.begin(), fields.end(), [&](const Field& f) { return f.key == key; });
  return found == fields.end() ? nullptr : &*found;
}

const Node* Node::find(std::string_view key) const {
  const Field* field = find_field(key);
  return field == nullptr ? nullptr : &field->value;
}

Node* Node::find(std::string_view key) { return const_cast<Node*>(std::as_const(*this).find(key)); }

Node scalar_node(std::string text, const Place& place) {
  Node node;
  node.kind = Node::Kind::text;
  node.text = std::move(text);
  node.place = place;
  return node;
}

Node map_node(const Place& place) {
  Node node;
  node.kind = Node::Kind::map;
  node.place = place;
  return node;
}

void erase_field(Node& map, std::string_view key) {
  std::erase_if(map.fields, [&](const Field& field) { return field.key == key; });
}

bool has_same_values(const Node& a, const Node& b) {
  const auto is_in_b = [&](const Field& field) {
    const Node* other = b.find(field.key);
    return other != nullptr && has_same_values(field.value, *other);
  };
  return a.kind == b.kind && a.text == b.text && a.fields.size() == b.fields.size() &&
         std::all_of(a.fields.begin(), a.fields.end(), is_in_b) &&
         std::equal(a.items.begin(), a.items.end(), b.items.begin(), b.items.end(), has_same_values);
}

std::string_view kind_name(const Node& node) {
  switch (node.kind) {
    case Node::Kind::nothing:
      return "nothing";
    case Node::Kind::text:
      return "a single value";
    case Node::Kind::map:
      return "a map";
    case Node::Kind::list:
      return "a list";
  }
  return "";
}

}  // namespace kafkasim::sim
