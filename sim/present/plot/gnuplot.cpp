#include "sim/present/plot/gnuplot.hpp"

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/files.hpp"
#include "sim/common/util/output_error.hpp"

namespace kafkasim::sim {
namespace {

namespace fs = std::filesystem;

constexpr int kNotFound = 127;
constexpr const char* kSaid = "said";          // file of gnuplot's words: they speak of our scripts, not of the result
constexpr std::uintmax_t kFullDisk = 1 << 20;  // with less left a picture has no room

// Exit status of gnuplot.
int run_gnuplot(const fs::path& folder, const std::string& script, const std::string& format,
                const std::string& scripts) {
  const pid_t child = fork();
  if (child < 0) throw OutputError{std::string{"cannot start gnuplot: "} + std::strerror(errno)};
  if (child == 0) {
    // -d: whatever the user's own start file says, pictures look the same.
    if (chdir(folder.c_str()) != 0) _exit(126);
    if (const int said = open(kSaid, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600); said >= 0)
      dup2(said, STDERR_FILENO);
    execlp("gnuplot", "gnuplot", "-d", "-c", script.c_str(), format.c_str(), scripts.c_str(),
           static_cast<char*>(nullptr));
    _exit(kNotFound);
  }
  int status = 0;
  while (waitpid(child, &status, 0) < 0 && errno == EINTR) {
  }
  return WIFEXITED(status) ? WEXITSTATUS(status) : 128;
}

bool is_whole(const fs::path& picture, const std::string& format) {
  std::error_code error;
  if (!fs::is_regular_file(picture, error)) return false;
  const std::string bytes = read_file(picture);
  return bytes.find(format == "svg" ? "</svg>" : "IEND") != std::string::npos;
}

[[noreturn]] void no_picture(const std::string& shown, const fs::path& work) {
  std::error_code error;
  if (const fs::space_info space = fs::space(work, error); !error && space.available < kFullDisk)
    throw OutputError{shown + ": cannot write it: " + std::strerror(ENOSPC)};
  std::string said = fs::is_regular_file(work / kSaid, error) ? printable(read_file(work / kSaid)) : "";
  while (said.ends_with('\n')) said.pop_back();
  throw OutputError{shown + ": gnuplot did not write a complete image" +
                    (said.empty() ? "" : "; its output was: " + said)};
}

}  // namespace

void draw(const Picture& picture, const std::string& format, const Glyphs& glyphs, const fs::path& scripts,
          const fs::path& work, const fs::path& file) {
  for (const auto& [name, text] : picture.sheet)
    write_file(work / name, format == "png" ? glyphs.drawable(text) : text);
  const int status = run_gnuplot(work, (scripts / (picture.name + ".gp")).string(), format, scripts.string());
  if (status == kNotFound) throw OutputError{"gnuplot is not installed, or not on the PATH"};
  const std::string shown = picture.name + "." + format;
  if (status != 0 || !is_whole(work / "picture", format)) no_picture(shown, work);
  fs::rename(work / "picture", file);
}

}  // namespace kafkasim::sim
