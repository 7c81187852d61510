#include "sim/record/result/cause.hpp"

#include <algorithm>

namespace kafkasim::sim {

std::string id_of(Cause cause) {
  static constexpr std::string_view kNames[] = {
      "",
#define KAFKASIM_CAUSE(name) #name,
#include "sim/record/result/causes.inc"
#undef KAFKASIM_CAUSE
  };
  std::string id{kNames[static_cast<std::size_t>(cause)]};
  std::replace(id.begin(), id.end(), '_', '-');
  return id;
}

Message rule_of(Cause cause) {
  const bool has_rule = cause != Cause::unknown && cause != Cause::setting_of_its_own;
  return has_rule ? Message{"rule." + id_of(cause)} : Message{};
}

}  // namespace kafkasim::sim
