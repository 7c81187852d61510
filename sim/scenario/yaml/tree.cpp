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
