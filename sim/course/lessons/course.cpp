#include "sim/course/lessons/course.hpp"

#include <algorithm>
#include <filesystem>

#include <fmt/format.h>

#include "sim/common/util/files.hpp"
#include "sim/common/util/input_files.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/course/lessons/installed_files.hpp"
#include "sim/scenario/literals/number_parser.hpp"

namespace kafkasim::sim {
namespace {

std::vector<std::string> items_after(const std::string& line, char mark, std::string_view separator) {
  return list_items(line.substr(std::min(line.find(mark), line.size() - 1) + 1), separator);
}

}  // namespace

std::string Course::Step::file() const { return (shipped("scenarios") / "course" / (name + ".yaml")).string(); }

const Course::Step& Course::step(const std::string& name) const {
  const auto found = std::ranges::find_if(steps, [&](const Step& other) { return other.name == name; });
  if (found == steps.end()) throw OutputError{"the course has no step '" + name + "'; install kafkasim again"};
  return *found;
}

Course shipped_course() {
  Course course;
  const std::filesystem::path file = shipped("scenarios") / "course.txt";
  note_input(file);
  std::size_t in_chapter = 0;
  for (const std::string& line : list_items(read_file(file), "\n")) {
    if (line.starts_with('[')) {
      course.chapters.push_back({line.substr(1, line.find(']') - 1), items_after(line, ']', " ")});
      in_chapter = 0;
    } else if (!course.chapters.empty()) {
      course.steps.push_back({line.substr(0, line.find(':')),
                              fmt::format("{}.{}", course.chapters.size(), ++in_chapter), course.chapters.size() - 1,
                              items_after(line, ':', ",")});
    }
  }
  return course;
}

}  // namespace kafkasim::sim
