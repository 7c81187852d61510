// The outputs that all forms of `review` have: JSON, a table in CSV or Markdown, a picture, and the exit status.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "sim/advice/review/review.hpp"
#include "sim/cli/output/table_output.hpp"
#include "sim/cli/plot/picture_file.hpp"
#include "sim/cli/review/review_command.hpp"
#include "sim/present/advice/review_json.hpp"
#include "sim/present/terminal/summary_text.hpp"

namespace kafkasim::sim {

/// The result of one form of the command.
struct ReviewDocuments {
  const Review& review;
  /// The text for the terminal. A stopped command gets no suggestions.
  std::function<std::string(const TextOptions&)> text;
  std::function<std::string(const std::string& picture)> markdown;
  JsonMembers json_members{};
  std::vector<SuggestedCommand> next{};
  std::optional<RunStopped> stop{};
};

class ReviewOutput {
 public:
  /// Throws OutputError if an output cannot be written.
  ReviewOutput(const ReviewOptions& options, const Terminal& terminal);

  /// Checks the outputs again, now that the inputs are known.
  void check_for(const Review& pending) const;

  /// Whether standard output gets text, and not JSON or a table.
  bool prints_text() const { return !options_.json && !table_.is_printed(); }
  bool has_files() const { return table_.is_requested() || picture_; }
  bool prints_csv() const { return table_.is_printed() && table_.is_csv(); }
  TextOptions text_options(std::vector<SuggestedCommand> next = {}) const;

  /// Prints and writes everything, and returns the exit status. After a stop it throws RunStopped instead. Ctrl-C
  /// leaves the files as they were.
  int finish(const ReviewDocuments& documents) const;

 private:
  void write_table(const ReviewDocuments& documents) const;

  const ReviewOptions& options_;
  const Terminal& terminal_;
  TableOutput table_;
  std::optional<PictureFile> picture_;
};

/// A scenario as an argument of a suggested command. A user must save standard input to a file first.
std::string file_argument(const std::string& file);

/// The command that reviews the files, with these changes and the other options of this command.
std::string review_command_line(const std::string& files, const Overrides& overrides, const ReviewOptions& options);

}  // namespace kafkasim::sim
