// The usual rewrites of the text at an error. A rewrite must keep the writer's meaning. It does not have to be valid,
// because try_rewrites() loads it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "sim/scenario/rewrites/error_site.hpp"

namespace kafkasim::sim {

struct LineEdit {
  std::size_t line = 0;
  LineSpan span;
  std::string text;
};

struct Rewrite {
  enum class Kind : std::uint8_t {
    possible,  // matters only if it loads
    partial,   // like `possible`, but further rewrites may complete it
    probable,  // if it does not load, the user is told why
    proposed,  // is probable, and the error message already has it
  };
  std::vector<LineEdit> edits;  // those of one line are ordered from right to left
  Kind kind = Kind::possible;
};

/// The rewrites to try, with the best one first.
std::vector<Rewrite> rewrites_at(const ErrorSite& site);

}  // namespace kafkasim::sim
