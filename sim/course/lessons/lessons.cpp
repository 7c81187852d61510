#include "sim/course/lessons/lessons.hpp"

#include <filesystem>
#include <fstream>
#include <set>
#include <utility>

#include "sim/common/util/files.hpp"
#include "sim/common/util/input_files.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/course/lessons/installed_files.hpp"
#include "sim/scenario/reader/reader.hpp"

namespace kafkasim::sim {
namespace {

namespace fs = std::filesystem;

bool has_lessons(const fs::path& folder) {
  return folder != "studies" && folder != "course" && folder != "exercises" && folder != "challenges";
}

std::set<fs::path> files_of(const fs::path& root, bool recordings) {
  std::set<fs::path> files;
  for (const auto& folder : fs::directory_iterator{root})
    if (folder.is_directory() && has_lessons(folder.path().filename()) &&
        (folder.path().filename() == kRecordings) == recordings)
      for (const auto& file : fs::directory_iterator{folder})
        if (file.is_regular_file() && file.path().extension() == ".yaml") files.insert(file.path());
  return files;
}

Lesson read_lesson(const fs::path& file, std::string chapter) {
  return {{file.parent_path().filename().string(), file.stem().string(), read_file(file)}, std::move(chapter)};
}

}  // namespace

std::string Lesson::question() const {
  if (std::string asked = question_of(file.text); !asked.empty()) return asked;
  const Loaded loaded = load_scenario((shipped("scenarios") / path()).string(), file.text);
  return loaded.scenarios.empty() ? "(The file has errors; kafkasim check shows them.)" : loaded.scenarios.front().name;
}

std::string myth_mark(const std::string& lesson) {
  std::error_code error;
  return fs::is_regular_file(shipped("scenarios") / "myths" / (lesson + ".yaml"), error) ? " (a myth)" : "";
}

std::vector<Lesson> shipped_lessons() {
  const fs::path root = shipped("scenarios");
  std::set<fs::path> unlisted = files_of(root, false);
  std::vector<Lesson> lessons;
  for (const char* name : {"answers.txt", "chapters.txt", "course.txt", "synonyms.txt"}) note_input(root / name);
  std::ifstream chapters{root / "chapters.txt"};
  std::string folder, chapter;
  Level level = Level::basic;
  for (std::string line; std::getline(chapters, line);) {
    if (const std::size_t end = line.find("] "); line.starts_with('[') && end != std::string::npos) {
      folder = line.substr(1, end - 1);
      chapter = line.substr(end + 2);
    } else if (line.starts_with("level: ")) {
      level = line.ends_with("basic")      ? Level::basic
              : line.ends_with("advanced") ? Level::advanced
                                           : Level::intermediate;
    } else if (const fs::path file = root / folder / (line + ".yaml"); unlisted.erase(file) > 0) {
      lessons.push_back(read_lesson(file, chapter));
      lessons.back().level = level;
    }
  }
  for (const fs::path& file : unlisted) lessons.push_back(read_lesson(file, file.parent_path().filename().string()));
  return lessons;
}

std::vector<Lesson> shipped_recordings() {
  std::vector<Lesson> recordings;
  for (const fs::path& file : files_of(shipped("scenarios"), true))
    recordings.push_back(read_lesson(file, "Recorded experiments"));
  return recordings;
}

std::vector<Lesson> search_lessons(const std::vector<Lesson>& lessons, const std::vector<std::string>& words) {
  if (words.empty()) return lessons;
  const std::string query = joined(words, " ");
  LessonSearch search{{}, read_file(shipped("scenarios") / "synonyms.txt")};
  for (const Lesson& lesson : lessons) search.add(lesson.file);
  std::vector<Lesson> hits;
  for (const std::size_t hit : search.find(query)) hits.push_back(lessons[hit]);
  return hits;
}

}  // namespace kafkasim::sim
