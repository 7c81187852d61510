// Reads the payload and the headers of a producer, and finds the codecs of a scenario.
#pragma once

#include "sim/scenario/sections/section_readers.hpp"

namespace kafkasim::sim {

/// Reads `payload` and `headers`. Call it after the producer's config has been read.
void read_record_contents(Context& context, const SectionReader& section, ProducerSpec& producer);

/// Whether the tree sets a codec anywhere, including in the timeline.
bool sets_a_codec(const Node& node);

}  // namespace kafkasim::sim
