#include "sim/present/plot/gnuplot.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/files.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/subprocess.hpp"

namespace kafkasim::sim {
namespace {

namespace fs = std::filesystem;

constexpr int kNotFound = 127;
// gnuplot's messages concern the scripts, so they are shown only after a failure
constexpr const char* kStderrFile = "said";
constexpr std::uintmax_t kFullDisk = 1 << 20;  // with fewer free bytes, a failure is reported as a full disk

// Returns the exit status of gnuplot, or kNotFound.
int run_gnuplot(const fs::path& folder, const std::string& script, const std::string& format,
                const std::string& scripts) {
  SubprocessOptions options{.directory = folder};
  // gnuplot also starts if a full disk has no room for this file, so that throw_plot_error() names the cause.
  const int messages = ::open((folder / kStderrFile).c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
  if (messages >= 0) options.error = messages;
  // -d skips the user's initialization file, so that it cannot change the plots.
  auto gnuplot = Subprocess::start({"gnuplot", "-d", "-c", script, format, scripts}, options);
  if (messages >= 0) ::close(messages);
  if (gnuplot) {
    const SubprocessEnd end = gnuplot->wait();
    return end.has_exited || end.number == 0 ? end.number : 128;
  }
  if (gnuplot.error() == std::errc::resource_unavailable_try_again || gnuplot.error() == std::errc::not_enough_memory)
    throw OutputError{fmt::format("cannot start gnuplot: {}", gnuplot.error().message())};
  return kNotFound;
}

// gnuplot copies "&#x" and "]]>" into an SVG file, where they are markup. The data files have them in the octal form of
// gnuplot_field(), and this function replaces one character of each with its character reference.
std::string without_markup(std::string text) {
  using Replacement = std::pair<std::string_view, std::string_view>;
  for (const auto& [from, to] : {Replacement{R"(\046\043x)", R"(\046\043x26\073\043x)"},
                                 Replacement{R"(\135\135\076)", R"(\135\135\046\043x3e\073)"}})
    for (std::size_t at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size()))
      text.replace(at, from.size(), to);
  return text;
}

// gnuplot titles each line of an SVG file with its plot command, which a browser shows as a tooltip.
std::string without_titles(std::string_view svg) {
  constexpr std::string_view kOpen = "<title>", kClose = "</title>";
  std::string kept;
  for (std::size_t end = svg.find(kClose); end != std::string_view::npos; end = svg.find(kClose)) {
    kept += svg.substr(0, svg.substr(0, end).rfind(kOpen));
    svg.remove_prefix(end + kClose.size());
  }
  return kept.append(svg);
}

bool is_complete_image(const fs::path& image, const std::string& format) {
  std::error_code error;
  if (!fs::is_regular_file(image, error)) return false;
  const std::string bytes = read_file(image);
  return bytes.contains(format == "svg" ? "</svg>" : format == "pdf" ? "%%EOF" : "IEND");
}

[[noreturn]] void throw_plot_error(const std::string& file_name, const fs::path& work) {
  std::error_code error;
  if (const fs::space_info space = fs::space(work, error); !error && space.available < kFullDisk)
    throw OutputError{file_name + ": cannot write it: " + std::strerror(ENOSPC)};
  std::string output = fs::is_regular_file(work / kStderrFile, error) ? printable(read_file(work / kStderrFile)) : "";
  while (output.ends_with('\n')) output.pop_back();
  throw OutputError{file_name + ": gnuplot did not write a complete image" +
                    (output.empty() ? "" : "; its output was: " + output)};
}

}  // namespace

void draw(const Plot& plot, const std::string& format, const Glyphs& glyphs, const fs::path& scripts,
          const fs::path& work, const fs::path& file) {
  for (const auto& [name, text] : plot.data_files)
    write_file(work / name, format != "svg" ? glyphs.drawable(text) : without_markup(text));
  const int status = run_gnuplot(work, (scripts / (plot.script + ".gp")).string(), format, scripts.string());
  if (status == kNotFound) throw OutputError{"gnuplot is not installed, or not on the PATH"};
  const std::string file_name = plot.name + "." + format;
  if (status != 0 || !is_complete_image(work / "picture", format)) throw_plot_error(file_name, work);
  if (format == "svg") write_file(work / "picture", without_titles(read_file(work / "picture")));
  fs::rename(work / "picture", file);
}

}  // namespace kafkasim::sim
