#include "sim/common/text/catalogue.hpp"

#include <algorithm>
#include <cstring>

namespace kafkasim::sim {
namespace {

bool has_parameter(const char* list, std::string_view name) {
  for (std::string_view rest = list == nullptr ? "" : list; !rest.empty();) {
    const std::string_view word = rest.substr(0, rest.find(' '));
    if (word == name) return true;
    rest.remove_prefix(std::min(word.size() + 1, rest.size()));
  }
  return false;
}

}  // namespace

bool Template::lists(std::string_view name) const { return has_parameter(parameters, name); }

bool Template::is_detail(std::string_view name) const {
  return parameters != nullptr && has_parameter(std::strchr(parameters, '|'), name);
}

std::string variant_id(std::string id, std::string_view variant) {
  std::string special = id + "." + std::string{variant};
  if (find_template(special) != nullptr) id = std::move(special);
  return id;
}

const Template* find_template(std::string_view id) {
  const std::vector<Template>& sorted = templates();
  const auto found = std::ranges::lower_bound(sorted, id, {}, &Template::id);
  return found != sorted.end() && found->id == id ? &*found : nullptr;
}

}  // namespace kafkasim::sim
