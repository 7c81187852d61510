#include "sim/commands/cli/learn/student_progress.hpp"

#include <unistd.h>

#include <cstdlib>
#include <ostream>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/files.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/common/util/output_error.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::uint64_t kProgressFormat = 1;

// The XDG specification ignores relative paths. The result is empty without a home directory.
std::filesystem::path progress_file() {
  const char *const state = std::getenv("XDG_STATE_HOME"), *const home = std::getenv("HOME");
  if (state != nullptr && *state == '/') return std::filesystem::path{state} / "kafkasim/progress.json";
  return home != nullptr && *home == '/' ? std::filesystem::path{home} / ".local/state/kafkasim/progress.json" : "";
}

bool is_string_list(const JsonValue& list) {
  return list.text().starts_with('[') && list.strings().size() == list.elements().size();
}

}  // namespace

StudentProgress::StudentProgress(const Terminal& terminal) : terminal_{terminal}, file_{progress_file()} {
  constexpr std::uintmax_t kMaxBytes = 1 << 20;
  std::error_code error;
  if (!std::filesystem::exists(file_, error)) return;
  const JsonValue stored = std::filesystem::file_size(file_, error) <= kMaxBytes ? read_json(file_) : JsonValue{};
  const std::uint64_t format = stored["format"].unsigned_integer().value_or(0);
  if (format > kProgressFormat) {
    stop_saving(file_.string() + " was written by a newer kafkasim");
  } else if (format == 0 || !is_string_list(stored["done"]) || !is_string_list(stored["missed"])) {
    stop_saving(file_.string() + " is damaged or cannot be read; kafkasim learn --reset removes it");
  } else {
    step = stored["step"].string();
    done = stored["done"].strings();
    missed = stored["missed"].strings();
  }
}

void StudentProgress::stop_saving(const std::string& problem) {
  terminal_.err << "kafkasim: warning: your progress is not saved: " << printable_line(problem) << "\n";
  saves_ = false;
}

void StudentProgress::save() {
  if (!saves_) return;
  if (file_.empty()) return stop_saving("set HOME or XDG_STATE_HOME");
  std::error_code error;
  std::filesystem::create_directories(file_.parent_path(), error);
  // A rename would replace a file that the user has protected.
  const auto permissions = std::filesystem::status(file_, error).permissions();
  if (!error && ((permissions & std::filesystem::perms::owner_write) == std::filesystem::perms::none ||
                 access(file_.c_str(), W_OK) != 0))
    return stop_saving(file_.string() + " is not writable");
  JsonWriter json;
  json.record({{"format", kProgressFormat}, {"step", step}, {"done", done}, {"missed", missed}}, false);
  try {
    replace_file(file_, json.take() + "\n");
  } catch (const std::exception& failure) {
    stop_saving(failure.what());
  }
}

void StudentProgress::reset() {
  std::error_code error;
  if (const std::filesystem::path file = progress_file();
      !file.empty() && !std::filesystem::remove(file, error) && error)
    throw OutputError{file.string() + ": cannot remove it: " + error.message()};
}

}  // namespace kafkasim::sim
