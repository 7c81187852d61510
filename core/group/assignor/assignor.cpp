#include "core/group/assignor/assignor.hpp"

#include "core/base/lookup.hpp"

namespace kafkasim::core {

const std::vector<Assignor>& assignors() {
  static const std::vector<Assignor> kAll = {{"range", assign_range},
                                             {"roundrobin", assign_round_robin},
                                             {"sticky", assign_sticky},
                                             {"cooperative-sticky", assign_cooperative_sticky, true}};
  return kAll;
}

const Assignor* find_assignor(std::string_view name) {
  const auto& all = assignors();
  return find_element(all, [name](const Assignor& one) { return one.name == name; });
}

}  // namespace kafkasim::core
