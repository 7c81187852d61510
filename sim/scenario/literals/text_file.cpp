#include "sim/scenario/literals/text_file.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "sim/common/util/input_files.hpp"

namespace kafkasim::sim {

std::optional<std::string> read_text_file(const std::string& path, std::size_t most_bytes) {
  std::ifstream file{path, std::ios::binary};
  if (!file.is_open()) return std::nullopt;
  note_input(path);
  std::string text;
  for (char chunk[1 << 14]; file && text.size() <= most_bytes;)
    text.append(chunk, static_cast<std::size_t>(file.read(chunk, sizeof chunk).gcount()));
  if (file.bad() || text.size() > most_bytes) return std::nullopt;
  normalize_line_ends(text);
  return text;
}

void normalize_line_ends(std::string& text) {
  if (text.find('\n') == std::string::npos) std::replace(text.begin(), text.end(), '\r', '\n');
}

std::string unreadable_reason(const std::string& path) {
  std::error_code error;
  const auto status = std::filesystem::status(path, error);
  if (status.type() == std::filesystem::file_type::not_found) return "there is no such file";
  if (std::filesystem::is_directory(status)) return "this is a directory; name the files in it: " + path + "/*.yaml";
  const auto size = std::filesystem::file_size(path, error);
  return !error && size > kMaxFileBytes ? "the file is larger than 1 MiB" : "cannot read this file";
}

}  // namespace kafkasim::sim
