// Runs gnuplot as a child process with a shipped script and data files. Text from the user is never part of a command.
#pragma once

#include <filesystem>
#include <string>

#include "sim/present/plot/glyphs.hpp"
#include "sim/present/plot/layout.hpp"

namespace kafkasim::sim {

/// Draws the plot into `file` with its script in `scripts`. `format` is svg, png or pdf, and `work` is an empty
/// folder for temporary files. `glyphs` does not apply to SVG, whose text the viewer renders. Throws
/// OutputError if gnuplot is missing or writes no complete image.
void draw(const Plot& plot, const std::string& format, const Glyphs& glyphs, const std::filesystem::path& scripts,
          const std::filesystem::path& work, const std::filesystem::path& file);

}  // namespace kafkasim::sim
