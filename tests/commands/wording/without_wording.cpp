// The command line of kafkasim, with the text of each template replaced by its id in angle brackets.
#include <iostream>
#include <string>
#include <vector>

#include "sim/cli/command_line.hpp"
#include "sim/common/text/catalogue.hpp"

int main(int argc, char** argv) {
  using kafkasim::sim::Template;
  const std::vector<Template>& catalogue = kafkasim::sim::templates();
  static std::vector<std::string> texts(catalogue.size());
  for (std::size_t i = 0; i < catalogue.size(); ++i) {
    texts[i] = "<" + std::string{catalogue[i].id} + ">";
    const_cast<Template&>(catalogue[i]).text = texts[i];  // the elements of a const vector are no const objects
  }
  return kafkasim::sim::run_command_line(argc, argv, std::cout, std::cerr);
}
