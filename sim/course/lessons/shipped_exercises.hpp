// The exercises that come with the program.
#pragma once

#include <string>
#include <vector>

namespace kafkasim::sim {

struct ListedExercise {
  std::string file, text, title, chapter;
  /// Identifies it in the student's progress. For a shipped one, it is the name of the file without its number.
  std::string key;
  /// What the student types: the number of a shipped exercise, or else the file.
  std::string argument;
};

/// In the order of their numbers.
std::vector<ListedExercise> shipped_exercises();
/// The exercise with this number or name, or in this file. Throws OutputError if there is none.
ListedExercise find_exercise(const std::string& word);
/// A sentence that offers the exercises of a chapter of the course. It is empty if the chapter has none.
std::string exercises_of_chapter(const std::string& title);

}  // namespace kafkasim::sim
