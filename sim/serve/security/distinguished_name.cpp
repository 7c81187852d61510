#include "sim/serve/security/distinguished_name.hpp"

#include <charconv>
#include <utility>

#include "sim/common/util/strings.hpp"
#include "sim/scenario/literals/number_parser.hpp"

namespace kafkasim::sim::wire {
namespace {

constexpr std::string_view kCommonName = "2.5.4.3";
constexpr std::string_view kEmailAddress = "1.2.840.113549.1.9.1";
constexpr std::pair<std::string_view, std::string_view> kNameKeywords[] = {{"CN", kCommonName},
                                                                           {"C", "2.5.4.6"},
                                                                           {"L", "2.5.4.7"},
                                                                           {"ST", "2.5.4.8"},
                                                                           {"STREET", "2.5.4.9"},
                                                                           {"O", "2.5.4.10"},
                                                                           {"OU", "2.5.4.11"},
                                                                           {"DC", "0.9.2342.19200300.100.1.25"},
                                                                           {"UID", "0.9.2342.19200300.100.1.1"}};

std::string_view keyword_or_oid(std::string_view oid) {
  for (const auto& [keyword, its_oid] : kNameKeywords)
    if (its_oid == oid) return keyword;
  return oid;
}

// Returns "" if the text is neither a keyword nor an OID.
std::string oid_named(std::string_view text) {
  const std::string name = upper_case(trimmed(text));
  for (const auto& [keyword, oid] : kNameKeywords)
    if (keyword == name) return std::string{oid};
  if (name == "EMAILADDRESS") return std::string{kEmailAddress};
  const bool is_oid = name.contains('.') && name.find_first_not_of("0123456789.") == std::string::npos;
  return is_oid ? name : "";
}

std::string encoded_attribute(std::string_view bytes) {
  constexpr std::string_view kHexDigits = "0123456789abcdef";
  std::string text = "#";
  for (const unsigned char byte : bytes) text += {kHexDigits[byte / 16], kHexDigits[byte % 16]};
  return text;
}

std::string escaped_attribute(std::string_view value) {
  constexpr std::string_view kSpecial = ",=+<>#;\"\\";
  const std::size_t first = value.find_first_not_of(" \r");
  const std::size_t last = value.find_last_not_of(" \r");
  std::string text;
  for (std::size_t i = 0; i < value.size(); ++i) {
    if (i < first || i > last || kSpecial.contains(value[i])) text += '\\';
    text += value[i] == '\0' ? std::string_view{"\\00"} : value.substr(i, 1);
  }
  return text;
}

// Moves one byte from the text to `bytes`, if the text begins with two hexadecimal digits.
bool take_hex_byte(std::string_view& text, std::string& bytes) {
  unsigned byte = 0;
  if (text.size() < 2 || std::from_chars(text.data(), text.data() + 2, byte, 16).ptr != text.data() + 2) return false;
  bytes += static_cast<char>(byte);
  text.remove_prefix(2);
  return true;
}

// Reads up to the next separator.
void take_attribute_value(std::string_view& text, NameAttribute& attribute) {
  while (text.starts_with(' ')) text.remove_prefix(1);
  attribute.is_encoded = text.starts_with('#');
  if (attribute.is_encoded) text.remove_prefix(1);
  std::size_t length = 0;  // without the spaces at the end
  while (!text.empty() && text.front() != ',' && text.front() != '+') {
    const bool is_escaped = text.front() == '\\' && text.size() > 1;
    if (is_escaped) text.remove_prefix(1);
    const bool is_space = !is_escaped && text.front() == ' ';
    if (!(is_escaped || attribute.is_encoded) || !take_hex_byte(text, attribute.value)) {
      attribute.value += text.front();
      text.remove_prefix(1);
    }
    if (!is_space) length = attribute.value.size();
  }
  attribute.value.resize(length);
}

}  // namespace

bool has_keyword(std::string_view oid) { return keyword_or_oid(oid) != oid; }

std::string principal_of(const DistinguishedName& name) {
  std::string principal;
  std::size_t end = 0;  // of the first relative name in the text
  for (const NameAttribute& attribute : name) {
    std::string text = attribute.joins_previous ? "+" : "";
    text.append(keyword_or_oid(attribute.oid)).append("=");
    text += attribute.is_encoded ? encoded_attribute(attribute.value) : escaped_attribute(attribute.value);
    if (!attribute.joins_previous) end = 0;
    principal.insert(end, attribute.joins_previous || principal.empty() ? text : text + ",");
    end += text.size();
  }
  return principal;
}

DistinguishedName subject_for(std::string_view principal) {
  DistinguishedName name;
  for (std::string_view rest = principal;; rest.remove_prefix(1)) {
    const std::size_t equals = rest.find('=');
    NameAttribute attribute{oid_named(rest.substr(0, equals)), ""};
    if (equals == std::string_view::npos || attribute.oid.empty())
      return {{std::string{kCommonName}, std::string{principal}}};
    rest.remove_prefix(equals + 1);
    take_attribute_value(rest, attribute);
    attribute.joins_previous = rest.starts_with('+');
    name.insert(name.begin(), std::move(attribute));
    if (rest.empty()) return name;
  }
}

}  // namespace kafkasim::sim::wire
