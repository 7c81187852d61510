#include "sim/course/lessons/student_progress.hpp"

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
#include "sim/present/stored/stored_documents.hpp"

namespace kafkasim::sim {
namespace {

// The XDG specification ignores relative paths. The result is empty without a home directory.
std::filesystem::path progress_file() {
  const char *const state = std::getenv("XDG_STATE_HOME"), *const home = std::getenv("HOME");
  if (state != nullptr && *state == '/') return std::filesystem::path{state} / "kafkasim/progress.json";
  return home != nullptr && *home == '/' ? std::filesystem::path{home} / ".local/state/kafkasim/progress.json" : "";
}

bool is_string_list(const JsonValue& list) {
  return list.text().starts_with('[') && list.strings().size() == list.elements().size();
}

bool is_repetition_table(const JsonValue& repetitions) {
  constexpr std::uint64_t kTooLarge = 1'000'000'000;
  for (const std::string& question : repetitions.keys())
    for (const char* field : {"streak", "due"})
      if (repetitions[question][field].unsigned_integer().value_or(kTooLarge) >= kTooLarge) return false;
  return repetitions.is_object();
}

bool is_exercise_table(const JsonValue& exercises) {
  for (const std::string& key : exercises.keys())
    if (const JsonValue entry = exercises[key]; !is_string_list(entry["changes"]) ||
                                                !entry["hints"].unsigned_integer() ||
                                                (entry["solved"].text() != "true" && entry["solved"].text() != "false"))
      return false;
  return exercises.is_object();
}

ExerciseProgress stored_exercise(const JsonValue& entry) {
  return {entry["solved"].text() == "true", entry["hints"].unsigned_integer().value_or(0), entry["changes"].strings()};
}

Repetition stored_repetition(const JsonValue& repetition) {
  return {static_cast<std::int64_t>(repetition["streak"].unsigned_integer().value_or(0)),
          static_cast<std::int64_t>(repetition["due"].unsigned_integer().value_or(0))};
}

}  // namespace

StudentProgress::StudentProgress(const Terminal& terminal) : terminal_{terminal}, file_{progress_file()} { load(); }

bool StudentProgress::is_done(const std::string& step) const { return std::ranges::contains(done_, step); }

std::int64_t StudentProgress::due_day(const std::string& question) const {
  const auto repetition = repetitions_.find(question);
  return repetition == repetitions_.end() ? today_ : repetition->second.due;
}

RepeatState StudentProgress::state_of(const std::string& question) const {
  if (std::ranges::contains(missed_, question)) return RepeatState::missed;
  if (!repetitions_.contains(question)) return RepeatState::unseen;
  return due_day(question) <= today_ ? RepeatState::due : RepeatState::not_due;
}

bool StudentProgress::comes_before(const std::string& question, const std::string& other) const {
  const RepeatState state = state_of(question), other_state = state_of(other);
  return state != other_state ? state < other_state : due_day(question) < due_day(other);
}

std::string StudentProgress::next_repeat_text(const std::string& question) const {
  if (!saves_) return "";
  const std::int64_t days = due_day(question) - today_;
  if (days <= 0) return "This question returns in your next session.";
  return days == 1 ? "This question returns tomorrow." : "This question returns in " + std::to_string(days) + " days.";
}

void StudentProgress::finish_step(const std::string& step, const std::optional<std::string>& next) {
  update([&] {
    if (!is_done(step)) done_.push_back(step);
    if (next) step_ = *next;
  });
}

void StudentProgress::reopen_step(const std::string& step, const std::optional<std::string>& next) {
  update([&] {
    std::erase(done_, step);
    if (next) step_ = *next;
  });
}

void StudentProgress::record_answer(const std::string& question, bool is_right) {
  update([&] {
    std::erase(missed_, question);
    if (is_right) {
      repetitions_[question] = after_right_answer(repetitions_[question], today_);
    } else {
      repetitions_.erase(question);
      missed_.push_back(question);
    }
  });
}

void StudentProgress::postpone(const std::string& question) {
  update([&] {
    std::erase(missed_, question);
    Repetition& repetition = repetitions_[question];
    repetition.due = std::max(repetition.due, today_ + 1);
  });
}

ExerciseProgress StudentProgress::exercise(const std::string& key) const {
  const auto found = exercises_.find(key);
  return found == exercises_.end() ? ExerciseProgress{} : found->second;
}

void StudentProgress::change_exercise(const std::string& key, const std::function<void(ExerciseProgress&)>& change) {
  update([&] { change(exercises_[key]); });
}

std::string StudentProgress::json_text() const {
  JsonWriter json;
  json.begin_object();
  json.fields({{"format", kProgressFormat}, {"step", step_}, {"done", done_}, {"missed", missed_}});
  json.key("reviews").named(repetitions_, [&](const Repetition& repetition) {
    json.record({{"streak", repetition.streak}, {"due", repetition.due}});
  });
  json.key("exercises").named(exercises_, [&](const ExerciseProgress& state) {
    json.record({{"solved", state.is_solved}, {"hints", state.hints}, {"changes", state.changes}});
  });
  json.end_object();
  return json.take() + "\n";
}

void StudentProgress::load() {
  constexpr std::uintmax_t kMaxBytes = 1 << 20;
  std::error_code error;
  if (!std::filesystem::exists(file_, error)) {  // another session may have reset the progress
    step_.clear();
    done_.clear();
    missed_.clear();
    repetitions_.clear();
    exercises_.clear();
    return;
  }
  const JsonValue stored = stored_progress(JsonValue::parse(read_first_bytes(file_, kMaxBytes)));
  const std::uint64_t format = stored["format"].unsigned_integer().value_or(0);
  const JsonValue repetitions = stored["reviews"], exercises = stored["exercises"];
  if (format > kProgressFormat) {
    stop_saving(file_.string() + " was written by a newer kafkasim");
  } else if (format == 0 || !is_string_list(stored["done"]) || !is_string_list(stored["missed"]) ||
             !is_repetition_table(repetitions) || !is_exercise_table(exercises)) {
    stop_saving(file_.string() + " is damaged or cannot be read; kafkasim learn --reset removes it");
  } else {
    step_ = stored["step"].string();
    done_ = stored["done"].strings();
    missed_ = stored["missed"].strings();
    repetitions_.clear();
    for (const std::string& question : repetitions.keys())
      repetitions_[question] = stored_repetition(repetitions[question]);
    exercises_.clear();
    for (const std::string& key : exercises.keys()) exercises_[key] = stored_exercise(exercises[key]);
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
  today_ = local_day();
  change();
  if (!saves_) return;
  // A rename would replace a file that the user has protected.
  const auto permissions = std::filesystem::status(file_, error).permissions();
  if (!error && ((permissions & std::filesystem::perms::owner_write) == std::filesystem::perms::none ||
                 access(file_.c_str(), W_OK) != 0))
    return stop_saving(file_.string() + " is not writable");
  try {
    replace_file(file_, json_text());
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
