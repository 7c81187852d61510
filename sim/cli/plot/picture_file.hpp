// The one picture that the option -o names.
#pragma once

#include <string>

#include "sim/cli/output/output_file.hpp"
#include "sim/present/plot/layout.hpp"
#include "sim/present/terminal/terminal.hpp"

namespace kafkasim::sim {

class PictureFile {
 public:
  /// A name that the user has not chosen replaces only a picture of kafkasim. Throws OutputError for a wrong extension
  /// or a protected file.
  PictureFile(const std::string& name, bool is_chosen);

  /// See OutputFile::check().
  void check() const { file_.check(); }
  void write(const Slide& chart, const Terminal& terminal) const;

 private:
  std::string name_, format_;
  OutputFile file_;
};

}  // namespace kafkasim::sim
