#include "sim/serve/security/password_mask.hpp"

#include <algorithm>
#include <cctype>
#include <fstream>

#include "sim/common/util/output_error.hpp"
#include "sim/serve/security/listeners.hpp"

extern char** environ;  // NOLINT(readability-redundant-declaration): only some systems declare it

namespace kafkasim::sim::wire {
namespace {

constexpr std::string_view kHiddenPassword = "[hidden]";
constexpr std::size_t kShortestCollected = 6;  // a shorter value, such as "true", is hidden only after its name
constexpr std::size_t kShortestInsideWord = 8;

bool is_alphanumeric_at(std::string_view text, std::size_t at) {
  return at < text.size() && std::isalnum(static_cast<unsigned char>(text[at])) != 0;
}

std::size_t end_of_name(std::string_view text, std::size_t at) {
  while (at < text.size() && (is_alphanumeric_at(text, at) || text[at] == '.' || text[at] == '_' || text[at] == '-'))
    ++at;
  return at;
}

std::size_t after_all(std::string_view text, std::size_t at, std::string_view characters) {
  return std::min(text.find_first_not_of(characters, at), text.size());
}

// In a sentence, words such as "pass" and "token" are no names, so they count alone only in an assignment.
bool names_secret(std::string_view name, bool is_assigned) {
  std::string plain = is_assigned && name != "PWD" ? "_" : "";
  for (const unsigned char letter : name)
    plain += letter == '.' || letter == '-' ? '_' : static_cast<char>(std::tolower(letter));
  for (const std::string_view end : {"password", "passwd", "passphrase", "secret", "storepass", "_pass", "_pwd", "_pw",
                                     "_token", "api_key", "apikey", "secret_key", "access_key", "user_info", "key_pem"})
    if (plain.ends_with(end)) return true;
  return false;
}

// The text up to the first `quote` that has no backslash before it. The quote may itself begin with backslashes.
std::string_view until_quote(std::string_view text, std::string_view quote) {
  std::size_t end = 0;
  while (end < text.size() && !text.substr(end).starts_with(quote)) end += text[end] == '\\' ? 2 : 1;
  return text.substr(0, end);
}

// `outer` is the quote that is open since the beginning of the value's name, or "".
std::string_view leading_value(std::string_view text, std::string_view outer) {
  const std::size_t quote = after_all(text, 0, "\\");
  if (quote < text.size() && (text[quote] == '"' || text[quote] == '\''))
    return until_quote(text.substr(quote + 1), text.substr(0, quote + 1));
  if (!outer.empty()) return until_quote(text, outer);
  std::size_t end = 0;
  while (end < text.size() && !std::string_view{" \t\r\n;&|"}.contains(text[end])) end += text[end] == '\\' ? 2 : 1;
  return text.substr(0, text.substr(0, end).find_last_not_of("\"'),") + 1);
}

// `text` follows "://".
std::string_view password_of_url(std::string_view text) {
  const std::string_view authority = text.substr(0, text.find_first_of("/ \t\n"));
  const std::size_t colon = authority.find(':');
  const std::size_t end = authority.rfind('@');
  return end != std::string_view::npos && colon < end ? authority.substr(colon + 1, end - colon - 1) : "";
}

// The secret after the name from `begin` to `end`, or "".
std::string_view secret_after(std::string_view text, std::size_t begin, std::size_t end) {
  if (text.substr(end).starts_with("://")) return password_of_url(text.substr(end + 3));
  const std::size_t after_quote = after_all(text, end, "\\\"']");
  const std::size_t next = after_all(text, after_quote, " \t");
  if (next == text.size()) return "";
  const bool has_separator = text[next] == '=' || text[next] == ':' || (text[next] == ',' && after_quote > end);
  const bool is_option = text[begin] == '-' && next > after_quote && text[next] != '-';
  if (!(has_separator || is_option) || !names_secret(text.substr(begin, end - begin), text[next] == '=')) return "";
  const bool is_quoted = begin > 0 && after_quote == end && (text[begin - 1] == '"' || text[begin - 1] == '\'');
  return leading_value(text.substr(has_separator ? after_all(text, next + 1, " \t") : next),
                       is_quoted ? text.substr(begin - 1, 1) : "");
}

// Such a value only says where the password is, and the command does not work without it.
bool reads_variable(std::string_view value) {
  for (const std::string_view start : {"${", "$(", "os.environ", "os.getenv", "process.env"})
    if (value.starts_with(start)) return true;
  return value.starts_with('$') && after_all(value, 1, "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_") == value.size();
}

// The results refer to `text`.
std::vector<std::string_view> named_secrets(std::string_view text) {
  std::vector<std::string_view> secrets;
  for (std::size_t begin = 0, end = 0; begin < text.size(); begin = end + 1) {
    end = end_of_name(text, begin);
    const std::string_view value = end > begin ? secret_after(text, begin, end) : "";
    if (value.empty() || reads_variable(value)) continue;
    secrets.push_back(value);
    end = static_cast<std::size_t>(value.data() - text.data()) + value.size();
  }
  return secrets;
}

// The end of a word, if it is a secret as a whole. No shell reads such a word, so it can have any characters.
std::string_view secret_argument(const std::vector<std::string>& words, std::size_t index) {
  const std::string_view word = words[index];
  const std::string_view before = index > 0 ? std::string_view{words[index - 1]} : "";
  if (before.starts_with('-') && end_of_name(before, 0) == before.size()) {
    if (names_secret(before, false) && !word.starts_with("--")) return word;
    if (before.ends_with('c')) return "";  // the script of `sh -c`
  }
  for (std::size_t begin = 0, end = end_of_name(word, 0); word.substr(end).starts_with('=');
       begin = end + 1, end = end_of_name(word, begin))
    if (names_secret(word.substr(begin, end - begin), true)) return word.substr(end + 1);
  return "";
}

}  // namespace

PasswordMask::PasswordMask(const std::string& users_file, const std::vector<std::string>& words) {
  for (const auto& [user, password] : read_passwords(users_file)) passwords_.insert(password);
  std::vector<std::string> sources;
  for (char** entry = environ; *entry != nullptr; ++entry) sources.emplace_back(*entry);
  sources.append_range(words);
  for (std::size_t i = 0; i < sources.size(); ++i) {
    std::vector<std::string_view> secrets = named_secrets(sources[i]);
    secrets.push_back(secret_argument(sources, i));
    for (const std::string_view secret : secrets)
      if (secret.size() >= kShortestCollected) passwords_.insert(std::string{secret});
  }
}

std::string PasswordMask::hide(std::string_view text) const {
  std::vector<std::string_view> secrets = named_secrets(text);
  for (const std::string& password : passwords_)
    for (std::size_t at = text.find(password); at != std::string_view::npos; at = text.find(password, at + 1)) {
      const bool in_word =
          (at > 0 && is_alphanumeric_at(text, at - 1)) || is_alphanumeric_at(text, at + password.size());
      if (!in_word || password.size() >= kShortestInsideWord) secrets.push_back(text.substr(at, password.size()));
    }
  if (secrets.empty()) return std::string{text};
  std::vector<bool> is_secret(text.size());  // the secrets can overlap
  for (const std::string_view secret : secrets)
    std::fill_n(is_secret.begin() + (secret.data() - text.data()), secret.size(), true);
  std::string shown;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (!is_secret[i])
      shown += text[i];
    else if (i == 0 || !is_secret[i - 1])
      shown += kHiddenPassword;
  }
  return shown;
}

std::vector<std::string> PasswordMask::hide_in_words(const std::vector<std::string>& words) const {
  std::vector<std::string> shown;
  for (std::size_t i = 0; i < words.size(); ++i) {
    const std::size_t length = secret_argument(words, i).size();
    shown.push_back(hide(words[i].substr(0, words[i].size() - length)));
    if (length > 0) shown.back() += kHiddenPassword;
  }
  return shown;
}

void PasswordMask::hide_in_file(const std::filesystem::path& file) const {
  std::ifstream in{file};
  if (!in) return;
  std::filesystem::remove(file);  // `in` stays readable, and a remaining process cannot write to the new file
  std::ofstream out{file};
  for (std::string line; std::getline(in, line);) out << hide(line) << '\n';
  if (!out.flush()) throw OutputError{"cannot write '" + file.string() + "'"};
}

}  // namespace kafkasim::sim::wire
