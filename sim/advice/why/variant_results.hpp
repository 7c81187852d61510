// The first runs of all variants. They decide which variant an answer explains, and which variants it names as
// unaffected. A subject is what the user asks about, such as "lost" or "outage:2".
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/advice/symptoms/subject.hpp"
#include "sim/advice/why/answer.hpp"

namespace kafkasim::sim {

struct VariantResults {
  std::vector<Result> results;  // in the order of the variants
  std::string client{};         // the client that the user asks about; empty for the most affected client

  /// The index of the variant in which the subject is worst, if any variant has it. Throws OutputError if the subject
  /// is an expectation that no variant has.
  std::optional<std::size_t> most_affected(const WhySubject& subject) const;

  /// Describes the other variants that have the symptom's client, but not the symptom.
  std::vector<std::string> unaffected_variants(const Result& result, const Symptom& symptom) const;
};

}  // namespace kafkasim::sim
