// Reads a line from left to right. A reader can only advance the cursor, so the text that it has not read remains.
#pragma once

#include <string>
#include <string_view>

namespace kafkasim::sim::pasted {

inline constexpr std::size_t kAbsent = std::string_view::npos;
inline constexpr std::string_view kDigits = "0123456789";
inline constexpr std::string_view kSettingLetters = "abcdefghijklmnopqrstuvwxyz0123456789._-";
inline constexpr std::string_view kNameLetters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-";

class Cursor {
 public:
  explicit Cursor(std::string_view text) : rest_{text} {}

  /// Advances if the text continues with the pattern. `captured` gets the text of the pattern's last placeholder:
  /// `#` is a number, `@` a list of numbers that may be empty, `%` a name, and `*` a word. Spaces are optional.
  bool take(std::string_view pattern, std::string* captured = nullptr);
  /// Takes the text up to one of these characters, or up to the end.
  std::string take_until(std::string_view ends);
  /// Takes a word, and further words while the last one ends with a comma.
  std::string take_list();

  std::string_view rest() const;
  bool at_end() const { return rest().empty(); }

 private:
  std::string_view rest_;
};

/// Whether the text contains one of the parts, which `|` separates.
bool has_any(std::string_view text, std::string_view parts);
/// Whether the text begins with one of the patterns of Cursor::take(), which `|` separates.
bool begins_with_any(std::string_view text, std::string_view patterns);
/// Whether the text is not empty and has only these letters.
bool consists_of(std::string_view text, std::string_view letters);

/// Returns "" if the mark is missing.
std::string_view after(std::string_view text, std::string_view mark);
/// Returns the whole text if the mark is missing.
std::string_view before(std::string_view text, std::string_view mark);

/// Returns -1 for anything but a number from 0 on.
int id_in(std::string_view text);

}  // namespace kafkasim::sim::pasted
