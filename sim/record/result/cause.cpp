#include "sim/record/result/cause.hpp"

#include <algorithm>
#include <iterator>

namespace kafkasim::sim {

bool has_property(Cause cause, CauseProperty property) {
  using enum CauseProperty;
  // The unused elements of a row are `none`.
  static constexpr CauseProperty kProperties[][2] = {
      {none},
#define KAFKASIM_CAUSE(name, ...) {__VA_ARGS__},
#include "sim/record/result/causes.inc"
#undef KAFKASIM_CAUSE
  };
  const auto& properties = kProperties[static_cast<std::size_t>(cause)];
  return property != none && std::ranges::contains(properties, property);
}

std::string id_of(Cause cause) {
  static constexpr std::string_view kNames[] = {
      "",
#define KAFKASIM_CAUSE(name, ...) #name,
#include "sim/record/result/causes.inc"
#undef KAFKASIM_CAUSE
  };
  std::string id{kNames[static_cast<std::size_t>(cause)]};
  std::ranges::replace(id, '_', '-');
  return id;
}

Message label_of(Cause cause) { return cause == Cause::unknown ? Message{} : Message{"label." + id_of(cause)}; }

}  // namespace kafkasim::sim
