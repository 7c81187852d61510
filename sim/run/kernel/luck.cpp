#include "sim/run/kernel/luck.hpp"

namespace kafkasim::sim {

Asker SeededLuck::asker(std::string_view name) {
  const auto [found, added] = numbers_.try_emplace(hash_name(seed_, name), static_cast<Asker>(choosers_.size()));
  if (added) choosers_.emplace_back(seed_, name);
  return found->second;
}

SeededLuck::SeededLuck(std::uint64_t seed) : seed_{seed} {}
DEFINE_SPECIAL_MEMBERS(SeededLuck)

}  // namespace kafkasim::sim
