#include "sim/cli/review/review_output.hpp"

#include <filesystem>
#include <ostream>
#include <utility>

#include <fmt/format.h>

#include "sim/course/lessons/installed_files.hpp"
#include "sim/present/advice/review_picture.hpp"
#include "sim/scenario/change/shell_text.hpp"

namespace kafkasim::sim {

ReviewOutput::ReviewOutput(const ReviewOptions& options, const Terminal& terminal)
    : options_{options}, terminal_{terminal}, table_{options.table, options.json ? "--json" : nullptr} {
  if (!options.picture.empty()) picture_.emplace(options.picture, true);
}

void ReviewOutput::check_for(const Review& pending) const {
  if (!picture_) return;
  picture_->check();
  require_room_for_designs(pending);
}

TextOptions ReviewOutput::text_options(std::vector<SuggestedCommand> next) const {
  return {terminal_.out_colours, static_cast<std::size_t>(terminal_.columns), std::move(next)};
}

int ReviewOutput::finish(const ReviewDocuments& documents) const {
  const Review& review = documents.review;
  const std::optional<RunStopped>& stop = documents.stop;
  const WritingResults writing;
  if (options_.json) {
    JsonWriter json;
    write_review(json, review, documents.json_members);
    terminal_.out << json.take() << "\n";
  } else if (table_.is_printed()) {
    write_table(documents);
  } else {
    terminal_.out << documents.text(text_options(stop ? std::vector<SuggestedCommand>{} : documents.next));
  }
  terminal_.out.flush();

  const bool writes_files = !stop || stop->reason() != StopReason::interrupt;
  if (writes_files && table_.is_requested() && !table_.is_printed()) write_table(documents);
  if (writes_files && picture_) picture_->write(review_chart(review), terminal_);
  if (stop)
    throw RunStopped{stop->reason(),
                     fmt::format("{}{}the output has only what was finished{}", stop->what(),
                                 *stop->what() == '\0' ? "" : "\n  ", writes_files ? "" : ", and no file was written")};
  const RowVerdict verdict = review.verdict();
  return verdict == RowVerdict::failed   ? exit_code::fails
         : verdict == RowVerdict::passed ? exit_code::holds
                                         : exit_code::limit;
}

void ReviewOutput::write_table(const ReviewDocuments& documents) const {
  namespace fs = std::filesystem;
  std::string picture = options_.picture.ends_with(".pdf") ? "" : options_.picture;
  if (!picture.empty() && !table_.is_printed())
    picture = fs::proximate(picture, fs::absolute(options_.table).parent_path()).string();
  table_.write(table_.is_csv() ? review_csv(documents.review) : documents.markdown(picture), terminal_.out);
}

std::string file_argument(const std::string& file) { return file == "-" ? "FILE" : shell_path(short_name(file)); }

std::string review_command_line(const std::string& files, const Overrides& overrides, const ReviewOptions& options) {
  std::string words = "kafkasim review " + files + override_options(overrides) + variant_options(options.variants);
  if (!options.fault.empty()) words += " --fault " + shell_word(options.fault);
  if (options.scale) words += " --scale " + std::to_string(*options.scale);
  return options.seeds ? fmt::format("{} --seeds {}..{}", words, options.seeds->first, options.seeds->second) : words;
}

}  // namespace kafkasim::sim
