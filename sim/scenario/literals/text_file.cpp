#include "sim/scenario/literals/text_file.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <utility>

#include <fmt/format.h>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/input_files.hpp"
#include "sim/common/util/utf8.hpp"
#include "sim/scenario/literals/hints.hpp"

namespace kafkasim::sim {
namespace {

thread_local const MemoryFiles* active_memory_files = nullptr;

std::string memory_file_key(const std::string& path) { return std::filesystem::path{path}.lexically_normal().string(); }

std::optional<std::string> read_from_file_system(const std::string& path, std::size_t most_bytes) {
  if (std::error_code error; path == "-" && !std::filesystem::exists(path, error)) {
    // A command can load its scenario several times, but a pipe has the text only once.
    static const std::optional<std::string> kStandardInput = read_from_file_system("/dev/stdin", kMaxFileBytes);
    return kStandardInput;
  }
  std::ifstream file{path, std::ios::binary};
  if (!file.is_open()) return std::nullopt;
  note_input(path);
  std::string text;
  for (char chunk[1 << 14]; file && text.size() <= most_bytes;)
    text.append(chunk, static_cast<std::size_t>(file.read(chunk, sizeof chunk).gcount()));
  if (file.bad()) return std::nullopt;
  return text;
}

}  // namespace

MemoryFiles::MemoryFiles() { active_memory_files = this; }

MemoryFiles::~MemoryFiles() { active_memory_files = nullptr; }

bool MemoryFiles::is_active() { return active_memory_files != nullptr; }

void MemoryFiles::add(const std::string& path, std::string text) { texts_[memory_file_key(path)] = std::move(text); }

std::optional<std::string> MemoryFiles::find(const std::string& path) const {
  const auto found = texts_.find(memory_file_key(path));
  if (found == texts_.end()) return std::nullopt;
  return found->second;
}

TextFile read_text_file(const std::string& path, TextEncoding encoding, std::size_t most_bytes) {
  const std::optional<std::string> bytes =
      active_memory_files != nullptr ? active_memory_files->find(path) : read_from_file_system(path, most_bytes);
  if (!bytes) return {};
  if (auto problem = find_text_problem(*bytes, encoding, most_bytes)) return {std::nullopt, std::move(problem)};
  const std::string_view text = without_byte_order_mark(*bytes);
  return {std::string{text}, std::nullopt, text.size() < bytes->size()};
}

std::optional<TextProblem> find_text_problem(std::string_view text, TextEncoding encoding, std::size_t most_bytes) {
  if (text.size() > most_bytes)
    return TextProblem{1, 1, "the file is larger than " + std::to_string(most_bytes >> 20) + " MiB"};
  if (text.contains('\0'))
    return TextProblem{1, 1, "the file contains a zero byte, as UTF-16 and binary files do; save it as UTF-8 text"};
  const std::size_t broken = encoding == TextEncoding::utf8 ? find_invalid_utf8(text) : std::string_view::npos;
  if (broken == std::string_view::npos) return std::nullopt;
  const std::string_view before = text.substr(0, broken);
  const std::size_t line_start = before.rfind('\n') + 1;  // npos + 1 = 0
  return TextProblem{static_cast<int>(std::ranges::count(before, '\n')) + 1, static_cast<int>(broken - line_start) + 1,
                     "this is not UTF-8 text; save it as UTF-8"};
}

std::string_view without_byte_order_mark(std::string_view text) {
  constexpr std::string_view kMark = "\uFEFF";
  return text.substr(text.starts_with(kMark) ? kMark.size() : 0);
}

std::string problem_text(const std::string& path, const TextProblem& problem) {
  return fmt::format("{}:{}:{}: {}", printable_line(path), problem.line, problem.column, problem.message);
}

std::string similar_file_hint(const std::string& path) {
  namespace fs = std::filesystem;
  constexpr std::size_t kMostEntries = 10'000;
  if (active_memory_files != nullptr) return {};  // a request must not learn the names of files
  const fs::path written{path}, folder = written.parent_path();
  std::error_code error;
  std::vector<std::string> stems{written.filename().string(), written.stem().string()}, others;
  for (fs::directory_iterator entry{folder / ".", error}, end; entry != end && others.size() < kMostEntries;
       entry.increment(error))
    others.push_back(entry->path().stem().string());
  std::ranges::sort(others);
  if (const auto stem = nearest(stems.back(), others)) stems.push_back(*stem);
  for (const std::string& stem : stems)
    for (const std::string& extension : std::vector<std::string>{".yaml", ".yml", written.extension().string()})
      if (const fs::path file = folder / (stem + extension); !extension.empty() && fs::is_regular_file(file, error))
        return "; did you mean " + in_quotes(file.string()) + "?";
  return {};
}

std::string unreadable_reason(const std::string& path) {
  std::error_code error;
  const auto status = std::filesystem::status(path, error);
  if (status.type() == std::filesystem::file_type::not_found) return "there is no such file" + similar_file_hint(path);
  if (std::filesystem::is_directory(status)) return "this is a directory; name the files in it: " + path + "/*.yaml";
  return "cannot read this file";
}

}  // namespace kafkasim::sim
