#include "sim/course/lessons/shipped_exercises.hpp"

#include <filesystem>
#include <set>

#include <fmt/format.h>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/course/lessons/installed_files.hpp"
#include "sim/scenario/literals/text_file.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {
namespace {

namespace fs = std::filesystem;

ListedExercise listed_exercise(const fs::path& file, std::string key, std::string argument) {
  const std::string text = read_text_file(file).text.value_or("");
  ListedExercise listed{file.string(), text, "", "", std::move(key), std::move(argument)};
  Diagnostics ignored;  // they are reported when the exercise is opened
  const Node root = parse_yaml(listed.file, listed.text, ignored);
  const Node *const title = root.find("name"), *const section = root.find("exercise");
  listed.title = title == nullptr ? file.stem().string() : title->text;
  if (const Node* chapter = section == nullptr ? nullptr : section->find("chapter")) listed.chapter = chapter->text;
  return listed;
}

}  // namespace

std::vector<ListedExercise> shipped_exercises() {
  std::set<fs::path> files;
  for (const auto& entry : fs::directory_iterator{shipped("scenarios") / "exercises"})
    if (entry.path().extension() == ".yaml") files.insert(entry.path());
  std::vector<ListedExercise> exercises;
  for (const fs::path& file : files) {
    const std::string name = file.stem().string();
    exercises.push_back(listed_exercise(file, name.substr(name.find('-') + 1), std::to_string(exercises.size() + 1)));
  }
  return exercises;
}

ListedExercise find_exercise(const std::string& word) {
  const std::vector<ListedExercise> exercises = shipped_exercises();
  std::error_code error;
  const bool is_file = fs::is_regular_file(word, error);
  for (const ListedExercise& exercise : exercises)
    if (word == exercise.argument || word == "0" + exercise.argument || fs::equivalent(word, exercise.file, error) ||
        (!is_file && (word == exercise.key || word == fs::path{exercise.file}.stem())))
      return exercise;
  const std::string file =
      word.starts_with('-') ? "./" + word : word;  // a printed command must not take it for an option
  if (is_file) return listed_exercise(file, fs::canonical(word).string(), file);
  throw OutputError{fmt::format("there is no exercise {}; write a number from 1 to {} or the name of a file{}",
                                in_quotes(word), exercises.size(), similar_file_hint(word))};
}

std::string exercises_of_chapter(const std::string& title) {
  std::vector<std::string> offers;
  for (const ListedExercise& exercise : shipped_exercises())
    if (exercise.chapter == title) offers.push_back(exercise.argument + " (" + exercise.title + ")");
  return offers.empty() ? "" : "Now repair a cluster, with kafkasim exercise NUMBER: " + joined(offers) + ".";
}

}  // namespace kafkasim::sim
