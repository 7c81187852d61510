#include "sim/course/search/words.hpp"

#include <algorithm>
#include <span>
#include <utility>

#include "sim/common/util/strings.hpp"

namespace kafkasim::sim {
namespace {

// In alphabetical order.
constexpr std::string_view kStopWords =
    "a about an and any apache are as at be been between briefly but by can context could define describe did "
    "difference discuss do does doing elaborate enlist explain explained for from get gets had handle handled "
    "handles happen happens has have how i if in into is it its kafka me mean meaning means meant mention my of on "
    "or our please possible purpose really s should significance so some t tell than that the their them then there "
    "these they this those to understand use used using various versus vs was we were what when where whether which "
    "who why will with would you your";

constexpr std::string_view kNumberWords[] = {"zero", "one",   "two",   "three", "four", "five",
                                             "six",  "seven", "eight", "nine",  "ten"};

struct SuffixRule {
  std::string_view suffix;
  std::string_view replacement;
};

// Each of these rules replaces a whole word.
constexpr SuffixRule kIrregularForms[] = {
    {"chosen", "choose"}, {"consumption", "consume"}, {"deletion", "delete"}, {"kept", "keep"},     {"loss", "lose"},
    {"lost", "lose"},     {"seen", "see"},            {"sent", "send"},       {"written", "write"}, {"wrote", "write"}};

// In each table, the first rule that matches applies.
constexpr SuffixRule kPlurals[] = {{"sses", "ss"}, {"ies", "y"}, {"ss", "ss"}, {"us", "us"}, {"s", ""}};
constexpr SuffixRule kEndings[] = {{"ational", "ate"}, {"ation", "ate"}, {"ctional", "ct"}, {"ction", "ct"},
                                   {"ssion", "ss"},    {"ility", "le"},  {"ency", "ent"},   {"ence", "ent"},
                                   {"ance", "ant"},    {"ment", ""},     {"ied", "y"},      {"eed", "eed"},
                                   {"ing", ""},        {"ed", ""},       {"ure", ""},       {"ly", ""}};
constexpr std::size_t kShortestStem = 3;

bool is_upper(char c) { return c >= 'A' && c <= 'Z'; }
bool is_lower(char c) { return c >= 'a' && c <= 'z'; }
bool is_in_token(char c) { return is_lower(c) || is_upper(c) || (c >= '0' && c <= '9'); }

void replace_suffix(std::string& word, std::span<const SuffixRule> rules) {
  for (const SuffixRule& rule : rules) {
    if (word.size() < rule.suffix.size() + kShortestStem || !word.ends_with(rule.suffix)) continue;
    word.replace(word.size() - rule.suffix.size(), rule.suffix.size(), rule.replacement);
    return;
  }
}

// "ZooKeeper" and "RabbitMQ" stay one word, because people also write them in lower case.
bool is_camel_case(std::string_view token) {
  std::size_t humps = 0;
  for (std::size_t i = 1; i + 1 < token.size(); ++i)
    if (is_lower(token[i - 1]) && is_upper(token[i]) && is_lower(token[i + 1])) ++humps;
  return humps > 0 && token != "ZooKeeper";
}

}  // namespace

bool WordSplitter::next() {
  if (token_.empty()) {
    std::size_t start = 0;
    while (start < text_.size() && !is_in_token(text_[start])) ++start;
    std::size_t end = start;
    bool has_capital = false;
    for (; end < text_.size() && is_in_token(text_[end]); ++end) has_capital |= is_upper(text_[end]);
    word_ = text_.substr(start, end - start);
    text_.remove_prefix(end);
    if (!has_capital) return !word_.empty();
    token_ = word_;
    is_camel_case_ = is_camel_case(token_);
  }
  std::size_t end = is_camel_case_ ? 1 : token_.size();
  while (end < token_.size() && !(is_upper(token_[end]) && is_lower(token_[end - 1]))) ++end;
  lower_case_ = token_.substr(0, end);
  token_.remove_prefix(end);
  for (char& c : lower_case_) c = is_upper(c) ? static_cast<char>(c - 'A' + 'a') : c;
  word_ = lower_case_;
  return true;
}

std::vector<std::string> split_words(std::string_view text) {
  std::vector<std::string> words;
  for (WordSplitter splitter{text}; splitter.next();) words.emplace_back(splitter.word());
  return words;
}

bool is_stop_word(std::string_view word) {
  static const std::vector<std::string_view> kSorted = split_at(kStopWords, " ");
  return std::ranges::binary_search(kSorted, word);
}

std::string word_stem(std::string word) {
  if (!is_lower(word.empty() ? '\0' : word.front())) return word;
  for (std::size_t number = 0; number < std::size(kNumberWords); ++number)
    if (word == kNumberWords[number]) return std::to_string(number);
  for (const SuffixRule& form : kIrregularForms)
    if (word == form.suffix) word = form.replacement;
  replace_suffix(word, kPlurals);
  replace_suffix(word, kEndings);
  if (word.size() > kShortestStem && word.back() == 'e') word.pop_back();
  if (word.size() > kShortestStem && word.back() == word[word.size() - 2]) word.pop_back();  // "committ", "lagg"
  if (word.ends_with("anc")) word.back() = 't';  // "rebalancing" must meet "rebalance", which is "rebalant" by now
  if (word.ends_with("enc") && word.size() > 5) word.back() = 't';
  return word;
}

std::string joined_words(std::string_view text, bool stemmed) {
  std::string result;
  for (WordSplitter splitter{text}; splitter.next();)
    result += stemmed ? word_stem(std::string{splitter.word()}) : splitter.word();
  return result;
}

}  // namespace kafkasim::sim
