// Fixed answers to the random choices of a state machine under test.
#pragma once

#include <map>

#include "core/base/choices.hpp"

namespace kafkasim {

class LowestChoices : public Choices {
 public:
  std::uint64_t below(Choice, std::uint64_t) override { return 0; }
};

class MidpointChoices : public Choices {
 public:
  std::uint64_t below(Choice, std::uint64_t bound) override { return bound / 2; }
};

/// Backoffs have no jitter. Every other answer is 0, unless `fixed` has one.
class SteadyChoices : public Choices {
 public:
  std::uint64_t below(Choice what, std::uint64_t bound) override {
    if (const auto answer = fixed.find(what); answer != fixed.end()) return answer->second % bound;
    return what == Choice::backoff_jitter ? bound / 2 : 0;
  }
  std::map<Choice, std::uint64_t> fixed;
};

}  // namespace kafkasim
