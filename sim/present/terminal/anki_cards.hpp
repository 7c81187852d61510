// Writes questions in the text format that Anki imports.
#pragma once

#include <string>

#include "sim/present/terminal/drill_text.hpp"

namespace kafkasim::sim {

/// The first lines of the file.
inline constexpr const char* kAnkiHeader = "#separator:tab\n#html:true\n#notetype:Basic\n#deck:Kafka\n#tags column:3\n";

/// A line for the question if it has one right answer, and a line for its follow-up question if that has an answer.
std::string anki_cards(const DrillQuestion& question, const std::string& tag);
/// A line for an open question.
std::string anki_card(const std::string& question, const std::string& answer, const std::string& tag);

}  // namespace kafkasim::sim
