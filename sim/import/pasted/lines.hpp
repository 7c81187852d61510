// Splits pasted text into lines, and recognizes what mail, Markdown, terminals and log collectors add to them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace kafkasim::sim::pasted {

struct Line {
  std::string text;       // without quotation marks, colours, the container and the time
  std::size_t width = 0;  // as it was pasted
  int number = 0;
  int source = 0;  // identifies the container that logged it; 0 before the first one
};

/// The result has the lines of each container together, because Docker Compose interleaves them.
std::vector<Line> cleaned_lines(std::string_view text);

/// Removes a quotation or the code marks of Markdown around a whole file. The lines keep their numbers.
std::string without_quotation(std::string text);

/// Trims the text, and replaces each run of spaces by one.
std::string with_single_spaces(std::string_view text);

bool has_log_level(std::string_view text);
bool has_prompt(std::string_view text);
bool is_command(std::string_view text);
/// Whether the text is known to describe nothing: a comment, a ruler, a stack trace or a log line without settings.
bool is_noise(std::string_view text);
/// Whether a logger or `grep` may have put this text before a line.
bool is_prefix(std::string_view text);

/// Whether a broker, a topic or a Java client has this setting in any release.
bool is_known_setting(std::string_view name);
/// Whether the text gives a value to a known setting. `sign` stands between the name and the value.
bool assigns_setting(std::string_view text, std::string_view sign = "=");

}  // namespace kafkasim::sim::pasted
