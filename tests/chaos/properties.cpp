#include "tests/chaos/properties.hpp"

#include <iostream>

#include "sim/cli/command_line.hpp"

namespace kafkasim::chaos {

std::string violation(Property property, const std::string& detail) { return property.name + (": " + detail); }

void FailureReport::add(const std::string& subject, const std::vector<std::string>& violations) {
  if (violations.empty()) return;
  ++failed_subjects_;
  const std::string prefix = subject.empty() ? "failure: " : "failure: " + subject + " ";
  std::string names;
  for (const std::string& text : violations) {
    std::cout << subject << (subject.empty() ? "" : ": ") << text << "\n";
    const std::string line = prefix + text.substr(0, text.find(':')) + "\n";
    if (!names.contains(line)) names += line;
  }
  std::cout << names << std::flush;
}

int FailureReport::exit_status() const { return failed_subjects_ == 0 ? sim::exit_code::holds : sim::exit_code::fails; }

}  // namespace kafkasim::chaos
