#include "sim/run/kernel/random_streams.hpp"

namespace kafkasim::sim {

StreamId SeededStreams::stream_id(std::string_view name) {
  const auto [found, added] = ids_.try_emplace(hash_name(seed_, name), static_cast<StreamId>(choosers_.size()));
  if (added) choosers_.emplace_back(seed_, name);
  return found->second;
}

SeededStreams::SeededStreams(std::uint64_t seed) : seed_{seed} {}
DEFINE_SPECIAL_MEMBERS(SeededStreams)

}  // namespace kafkasim::sim
