// The runs from which false_sentences_test.cpp takes true sentences.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim::claim_corpus {

struct Run {
  std::string name;
  std::shared_ptr<const Scenario> scenario;
};

/// The cases of causes.txt and sentences.txt, the files of sentences.list, and scripts of real applications. The quick
/// tests get a sample.
std::vector<Run> runs();

}  // namespace kafkasim::sim::claim_corpus
