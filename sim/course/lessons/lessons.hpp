// The scenarios that come with the program.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/course/search/lesson_search.hpp"

namespace kafkasim::sim {

/// The folder of the experiments that were recorded on a real cluster. They are not lessons.
inline constexpr std::string_view kRecordings = "reality";

enum class Level : std::uint8_t { basic, intermediate, advanced };
inline constexpr std::string_view kLevels[] = {"basic", "intermediate", "advanced"};

struct Lesson {
  LessonFile file;
  std::string chapter;
  Level level = Level::advanced;

  /// Relative to the folder of the shipped scenarios.
  std::string path() const { return file.folder + "/" + file.name + ".yaml"; }
  /// The question in its first comment, or else its title.
  std::string question() const;
};

/// The name of a lesson about a myth states that myth. Returns the words that say so after the name, or "".
std::string myth_mark(const std::string& lesson);

/// All lessons in the order of scenarios/chapters.txt. Those that the file does not name come last.
std::vector<Lesson> shipped_lessons();
/// The scenarios in the folder kRecordings.
std::vector<Lesson> shipped_recordings();

/// The lessons that are relevant to the words, the best first. Without words, all of them.
std::vector<Lesson> search_lessons(const std::vector<Lesson>& lessons, const std::vector<std::string>& words);

}  // namespace kafkasim::sim
