#include "sim/common/util/json_writer.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

#include "core/base/invariant.hpp"
#include "sim/common/util/utf8.hpp"

namespace kafkasim::sim {
namespace {

// The bytes that json_string() may change.
constexpr std::array<bool, 256> kMayNeedEscape = [] {
  std::array<bool, 256> table{};
  for (std::size_t byte = 0; byte < table.size(); ++byte)
    table[byte] = byte < 0x20 || byte == '"' || byte == '\\' || byte >= 0x7F;
  return table;
}();

}  // namespace

std::string json_string(std::string_view text) {
  static constexpr char kDigits[] = "0123456789abcdef";
  std::string result = "\"";
  for (std::size_t i = 0; i < text.size(); ++i) {
    const Utf8Character character = first_character(text.substr(i));
    if (character.bytes == 0 || stands_for_byte(character.code)) {
      const auto raw = static_cast<unsigned char>(text[i]);
      result += "\\uf7";
      result += {kDigits[raw / 16], kDigits[raw % 16]};
      continue;
    }
    if (character.code > 0x9F) {
      result += text.substr(i, character.bytes);
      i += character.bytes - 1;
      continue;
    }
    // U+0080 to U+009F are control characters too. UTF-8 writes them as 0xC2 and their own number.
    const bool c1 = character.bytes == 2;
    if (c1) ++i;
    const char c = text[i];
    const auto byte = static_cast<unsigned char>(c);
    if (c == '"' || c == '\\') {
      result.append({'\\', c});
    } else if (c == '\n') {
      result += "\\n";
    } else if (c == '\t') {
      result += "\\t";
    } else if (byte < 0x20 || byte == 0x7F || c1) {
      result += "\\u00";
      result += {kDigits[byte / 16], kDigits[byte % 16]};
    } else {
      result += c;
    }
  }
  return result + '"';
}

// Returns the end of the text, with space for `bytes` more.
inline char* JsonWriter::reserve(std::size_t bytes) {
  if (buffer_.size() - size_ < bytes) [[unlikely]]
    buffer_.resize(size_ + bytes + std::min<std::size_t>(size_, 1 << 16));
  return buffer_.data() + size_;
}

inline void JsonWriter::put(char c) {
  *reserve(1) = c;
  ++size_;
}

inline void JsonWriter::put(std::string_view text) {
  std::copy(text.begin(), text.end(), reserve(text.size()));
  size_ += text.size();
}

inline void JsonWriter::put_quoted(std::string_view text) {
  char* out = reserve(text.size() + 2);
  *out++ = '"';
  for (const char c : text) {
    if (kMayNeedEscape[static_cast<unsigned char>(c)]) [[unlikely]]
      return put(json_string(text));
    *out++ = c;
  }
  *out = '"';
  size_ += text.size() + 2;
}

inline void JsonWriter::separate() {
  if (std::exchange(after_key_, false) || levels_.empty()) return;
  Level& level = levels_.back();
  if (!std::exchange(level.empty, false)) {
    put(',');
    if (level.flat && style_ == Style::indented) put(' ');
  }
  if (!level.flat) new_line();
}

JsonWriter& JsonWriter::key(std::string_view name) {
  INVARIANT(!levels_.empty(), "a key stands in an object");
  INVARIANT(!after_key_, "a key is followed by its value");
  separate();
  put_quoted(name);
  put(':');
  if (style_ == Style::indented) put(' ');
  after_key_ = true;
  return *this;
}

void JsonWriter::string(std::string_view text) {
  separate();
  put_quoted(text);
}

void JsonWriter::integer(std::int64_t value) {
  constexpr std::size_t kLongest = 20;
  separate();
  char* const first = reserve(kLongest);
  size_ += static_cast<std::size_t>(std::to_chars(first, first + kLongest, value).ptr - first);
}

void JsonWriter::raw(std::string_view text) {
  separate();
  put(text);
}

void JsonWriter::value(const JsonScalar& scalar) {
  if (scalar.kind_ == JsonScalar::Kind::integer) return integer(scalar.number_);
  if (scalar.kind_ == JsonScalar::Kind::string) return string(scalar.text_);
  if (scalar.kind_ == JsonScalar::Kind::raw) return raw(scalar.text_);
  list(*scalar.texts_, [this](const std::string& text) { string(text); }, true);
}

void JsonWriter::fields(std::initializer_list<JsonField> all) {
  for (const JsonField& one : all) field(one.key, one.value);
}

void JsonWriter::record(std::initializer_list<JsonField> all, bool flat) {
  begin_object(flat);
  fields(all);
  end_object();
}

void JsonWriter::row(std::initializer_list<JsonScalar> all) {
  list(all, [this](const JsonScalar& scalar) { value(scalar); }, true);
}

std::string JsonWriter::take() {
  if (style_ == Style::indented) put('\n');
  buffer_.resize(size_);
  clear();
  return std::exchange(buffer_, {});
}

void JsonWriter::clear() {
  INVARIANT(levels_.empty(), "a document is complete when it is taken");
  size_ = 0;
}

void JsonWriter::begin(char bracket, bool flat) {
  separate();
  put(bracket);
  const bool inherited = style_ == Style::one_line || (!levels_.empty() && levels_.back().flat);
  levels_.push_back({flat || inherited, true});
}

void JsonWriter::end(char bracket) {
  INVARIANT(!levels_.empty(), "what ends has begun");
  const Level level = levels_.back();
  levels_.pop_back();
  if (!level.flat && !level.empty) new_line();
  put(bracket);
}

void JsonWriter::new_line() {
  put('\n');
  const std::size_t indent = 2 * levels_.size();
  std::fill_n(reserve(indent), indent, ' ');
  size_ += indent;
}

}  // namespace kafkasim::sim
