#include "sim/commands/cli/learn/student_progress.hpp"

#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <optional>
#include <ostream>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/files.hpp"
#include "sim/common/util/folder_lock.hpp"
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

StudentProgress::StudentProgress(const Terminal& terminal) : terminal_{terminal}, file_{progress_file()} { load(); }

bool StudentProgress::is_done(const std::string& step) const {
  return std::count(done_.begin(), done_.end(), step) > 0;
}

bool StudentProgress::was_missed(const std::string& question) const {
  return std::count(missed_.begin(), missed_.end(), question) > 0;
}

void StudentProgress::begin_step(const std::string& step) {
  update([&] { step_ = step; });
}

void StudentProgress::finish_step(const std::string& step, const std::string& next) {
  update([&] {
    if (!is_done(step)) done_.push_back(step);
    step_ = next;
  });
}

void StudentProgress::record_answer(const std::string& question, bool is_right) {
  update([&] {
    std::erase(missed_, question);
    if (!is_right) missed_.push_back(question);
  });
}

void StudentProgress::load() {
  constexpr std::uintmax_t kMaxBytes = 1 << 20;
  std::error_code error;
  if (!std::filesystem::exists(file_, error)) {  // another session may have reset the progress
    step_.clear();
    done_.clear();
    missed_.clear();
    return;
  }
  const JsonValue stored = JsonValue::parse(read_first_bytes(file_, kMaxBytes));
  const std::uint64_t format = stored["format"].unsigned_integer().value_or(0);
  if (format > kProgressFormat) {
    stop_saving(file_.string() + " was written by a newer kafkasim");
  } else if (format == 0 || !is_string_list(stored["done"]) || !is_string_list(stored["missed"])) {
    stop_saving(file_.string() + " is damaged or cannot be read; kafkasim learn --reset removes it");
  } else {
    step_ = stored["step"].string();
    done_ = stored["done"].strings();
    missed_ = stored["missed"].strings();
  }
}

void StudentProgress::stop_saving(const std::string& problem) {
  terminal_.err << "kafkasim: warning: your progress is not saved: " << printable_line(problem) << "\n";
  saves_ = false;
}

// The lock is on the folder, because each write replaces the file.
void StudentProgress::update(const std::function<void()>& change) {
  if (saves_ && file_.empty()) stop_saving("set HOME or XDG_STATE_HOME");
  std::error_code error;
  std::optional<FolderLock> lock;
  if (saves_) {
    std::filesystem::create_directories(file_.parent_path(), error);
    try {
      lock.emplace(file_.parent_path());
      load();
    } catch (const OutputError& failure) {
      stop_saving(failure.what());
    }
  }
  change();
  if (!saves_) return;
  // A rename would replace a file that the user has protected.
  const auto permissions = std::filesystem::status(file_, error).permissions();
  if (!error && ((permissions & std::filesystem::perms::owner_write) == std::filesystem::perms::none ||
                 access(file_.c_str(), W_OK) != 0))
    return stop_saving(file_.string() + " is not writable");
  JsonWriter json;
  json.record({{"format", kProgressFormat}, {"step", step_}, {"done", done_}, {"missed", missed_}}, false);
  try {
    replace_file(file_, json.take() + "\n");
  } catch (const std::exception& failure) {
    stop_saving(failure.what());
  }
}

void StudentProgress::reset() {
  std::error_code error;
  const std::filesystem::path file = progress_file();
  if (std::filesystem::symlink_status(file, error).type() == std::filesystem::file_type::not_found) return;
  const FolderLock lock{file.parent_path()};  // a session that is saving would restore the old content
  if (!std::filesystem::remove(file, error) && error)
    throw OutputError{file.string() + ": cannot remove it: " + error.message()};
}

}  // namespace kafkasim::sim
