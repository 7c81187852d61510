#include "sim/cli/plot/picture_file.hpp"

#include <algorithm>
#include <filesystem>
#include <ostream>
#include <string_view>

#include "sim/cli/temporary_result.hpp"
#include "sim/common/util/files.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/course/lessons/installed_files.hpp"
#include "sim/present/plot/gnuplot.hpp"

namespace kafkasim::sim {
namespace {

namespace fs = std::filesystem;

// The text chunk "Software: kafkasim" with its checksum. It follows the signature and the first chunk of a PNG file.
constexpr std::string_view kPngSoftware{"\0\0\0\x11tEXtSoftware\0kafkasim\xea\xa6\x06\x94", 29};
constexpr std::size_t kPngHeader = 33;

FileAuthor any_author(std::string_view /*start*/) { return FileAuthor::unknown; }

FileAuthor png_author(std::string_view start) {
  return start.find(kPngSoftware) == kPngHeader ? FileAuthor::kafkasim : FileAuthor::user;
}

std::string picture_format(const fs::path& file) {
  const std::string extension = lower_case(file.extension().string());
  if (extension != ".png" && extension != ".svg" && extension != ".pdf")
    throw OutputError{file.string() + ": the name of the picture must end with .png, .svg or .pdf"};
  return extension.substr(1);
}

}  // namespace

PictureFile::PictureFile(const std::string& name, bool is_chosen)
    : name_{name}, format_{picture_format(name)}, file_{name, "-o", is_chosen ? any_author : png_author} {}

void PictureFile::write(const Slide& chart, const Terminal& terminal) const {
  const Plot plot{fs::path{name_}.stem().string(), lay_out(chart), "run"};
  const auto lacks_glyphs = [&](const Glyphs& known) {
    return format_ != "svg" &&
           std::ranges::any_of(plot.data_files, [&](const auto& file) { return !known.covers(file.second); });
  };
  const bool needs_fonts = lacks_glyphs({});  // most plots have only ASCII text, and listing the fonts takes time
  const Glyphs glyphs = needs_fonts ? Glyphs::installed() : Glyphs{};
  if (needs_fonts && lacks_glyphs(glyphs))
    terminal.err << "kafkasim: warning: the installed fonts lack some characters, so the picture has boxes in their "
                    "place; install a font with them, or write an SVG file\n";
  const TemporaryResult work;
  draw(plot, format_, glyphs, fs::absolute(shipped("plots")), work.folder(), work.folder() / "drawn");
  std::string content = read_file(work.folder() / "drawn");
  if (format_ == "png" && content.size() > kPngHeader) content.insert(kPngHeader, kPngSoftware);
  file_.write(content);
}

}  // namespace kafkasim::sim
