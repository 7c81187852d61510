#include "sim/run/figures/dimension.hpp"

namespace kafkasim::sim {

std::string_view text_of(Dimension dimension) {
  switch (dimension) {
    case Dimension::any:
      return "anything";
    case Dimension::count:
      return "a count";
    case Dimension::duration:
      return "a duration";
    case Dimension::size:
      return "a size";
    case Dimension::share:
      return "a share";
    case Dimension::rate:
      return "a rate";
    case Dimension::broker:
      return "a broker";
    case Dimension::flag:
      return "true or false";
    case Dimension::word:
      return "a word";
    case Dimension::list:
      break;
  }
  return "a list";
}

}  // namespace kafkasim::sim
