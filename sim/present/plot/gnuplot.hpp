// gnuplot as a process. It is given a script of ours and columns; nothing that a user wrote is ever part of a command.
#pragma once

#include <filesystem>
#include <string>

#include "sim/present/plot/glyphs.hpp"
#include "sim/present/plot/sheet.hpp"

namespace kafkasim::sim {

/// Draws into `file` ("svg" or "png" by `format`) with SCRIPTS/NAME.gp, by way of the empty folder `work`. Throws
/// OutputError when there is no gnuplot, or no whole picture in the end. `glyphs`: of pixels; an SVG is drawn by
/// whoever looks at it.
void draw(const Picture& picture, const std::string& format, const Glyphs& glyphs, const std::filesystem::path& scripts,
          const std::filesystem::path& work, const std::filesystem::path& file);

}  // namespace kafkasim::sim
