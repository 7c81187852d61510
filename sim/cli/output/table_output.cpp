#include "sim/cli/output/table_output.hpp"

#include <ostream>

#include <fmt/format.h>

#include "sim/common/util/output_error.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/experiments/sweep/definition.hpp"
#include "sim/present/advice/review_json.hpp"
#include "sim/present/terminal/table_export.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMaxTableBytes = std::size_t{8} << 20;

// People add their own text to a Markdown file. This last line shows that the file is unchanged.
std::string markdown_trailer(std::string_view table) {
  return "\n<!-- kafkasim " + content_hash(table).substr(0, 8) + " -->\n";
}

FileAuthor table_author(std::string_view text) {
  const std::string_view table = text.substr(0, text.rfind("\n<!--"));
  const bool is_own = text.substr(table.size()) == markdown_trailer(table) || is_table_csv(text) || is_review_csv(text);
  return is_own ? FileAuthor::kafkasim : FileAuthor::user;
}

}  // namespace

TableOutput::TableOutput(const std::string& value, const char* excluded_option)
    : is_printed_{value == "csv" || value == "md"} {
  if (value.empty()) return;
  if (is_printed_ && excluded_option != nullptr)
    throw OutputError{fmt::format("--table {} and {} both need standard output; give --table a file, such as table.{}",
                                  value, excluded_option, value)};
  const std::string format = lower_case(is_printed_ ? "." + value : std::filesystem::path{value}.extension().string());
  is_csv_ = format == ".csv";
  if (!is_printed_) file_.emplace(value, "--table", table_author, kMaxTableBytes);
  if (!is_csv_ && format != ".md")
    throw OutputError{"--table " + value + ": give a file that ends in .csv or .md, or write csv or md to print it"};
}

void TableOutput::write(const PrintedTable& table, std::ostream& out) const {
  write(is_csv_ ? table_csv(table) : table_markdown(table), out);
}

void TableOutput::write(const std::string& text, std::ostream& out) const {
  if (file_)
    file_->write(is_csv_ ? text : text + markdown_trailer(text));
  else
    out << text;
}

}  // namespace kafkasim::sim
