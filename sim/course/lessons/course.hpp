// The chapters and steps of the course, as scenarios/course.txt orders them.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

namespace kafkasim::sim {

struct Course {
  struct Chapter {
    std::string title;
    std::vector<std::string> practice;  // names of lessons
  };
  struct Step {
    std::string name, number;        // such as "committed-offsets" and "3.2"
    std::size_t chapter = 0;         // an index
    std::vector<std::string> terms;  // those that the step defines

    std::string file() const;
    /// The name of its question in the student's progress.
    std::string question_id() const { return "course/" + name; }
  };
  std::vector<Chapter> chapters;
  std::vector<Step> steps;

  /// Throws OutputError if there is no step with this name.
  const Step& step(const std::string& name) const;
};

/// Throws OutputError if the file is missing.
Course shipped_course();

}  // namespace kafkasim::sim
