#include "sim/course/search/question_text.hpp"

#include <algorithm>

#include "sim/common/util/strings.hpp"
#include "sim/course/search/words.hpp"

namespace kafkasim::sim {
namespace {

// Each word of these lists has a space on both sides.
constexpr std::string_view kFillerWords =
    " actually also am anybody anyone anything asked basically being concept detail diff exact example examples "
    "getting give goes going got guys hello help hey hi im imagine info interview interviewer just kindly know "
    "let like ll m might need newbie now play pls plz question quick re role said saw say says seeing someone "
    "something sorry stuff suppose term thank thanks thing things throws thx u ur urgent us ve walk want warn way "
    "ways went whats wondering ";
constexpr std::string_view kGeneralWords =
    "already always another best better case check come correct data different each ensure even every find first go "
    "good high important issue keep kind last level main make many more most much multiple need new often only option "
    "other particular people problem proper put real same see show simple single sometimes specific still system take "
    "too try type very whole work";
constexpr std::string_view kNegationWords = " arent cannot cant couldnt didnt doesnt dont isnt unable wont ";
constexpr std::string_view kFailureWords =
    " crash crashed crashes dead die died dies down fail failed fails failure failures kill killed outage unavailable ";
constexpr std::string_view kSeveralWords = " 2 3 4 5 two three four five all both every majority multiple several ";

constexpr std::string_view kKafkaTerms =
    " acks batch broker brokers client cluster commit committed connect connector group key kraft offset offsets "
    "partition partitions replica replicas retention schema streams throughput topic topics transaction zookeeper ";

constexpr std::string_view kFillerPhrases[] = {
    "can you explain",    "could you explain", "can you tell me",   "me through", "in a cluster",
    "in a kafka cluster", "in simple words",   "rd kafka resp err", "any idea",   "any ideas",
    "at a high level"};

struct FailingRole {
  std::string_view name;
  std::string_view words;
};

constexpr FailingRole kFailingRoles[] = {
    {"broker", " broker brokers leader leaders node nodes server servers "},
    {"follower", " follower followers replica replicas "},
    {"consumer", " consumer consumers member members "},
    {"producer", " producer producers "},
    {"controller", " controller controllers quorum zk zookeeper "},
    {"coordinator", " coordinator "},
    {"disk", " disk disks "},
    {"site", " az center datacenter dc rack region zone "},
    {"downstream", " api database db downstream "},
    {"worker", " connector task worker "},
};

// Such as "orders-3", "10.0.0.1:9092" or "60000", but not "acks=1" or "KIP-848".
bool is_pasted_value(std::string_view token) {
  constexpr std::string_view kDigits = "0123456789";
  if (token.contains("Id=") || token.starts_with("id=")) return true;
  const std::size_t digit = token.find_first_of(kDigits);
  if (digit == std::string_view::npos || token.find('=') < digit) return false;
  const std::string prefix = joined_words(token.substr(0, digit), false);
  if (prefix.empty()) return token.find_last_of(kDigits) > digit;
  return prefix != "kip" && (token[digit - 1] == '-' || token[digit - 1] == ':');
}

std::string_view without_values(std::string_view token) {
  if (token.starts_with("(org.") || token.starts_with("(kafka.")) return {};  // the name of a logger
  // librdkafka logs "3/3 brokers are down".
  if (token.size() == 3 && token[1] == '/' && is_pasted_value(token))
    return token[0] == token[2] ? "all" : token.substr(0, 1);
  if (token.starts_with("[thrd:")) return {};
  // .NET appends the type arguments to a class name, as in "ProduceException`2[System.String,System.String]".
  if (token.contains("Exception`") && token.contains('[')) {
    const std::string_view name = token.substr(0, token.find('`'));
    return name.substr(name.rfind('.') + 1);
  }
  if (token.starts_with("org.") || token.starts_with("java.") || token.ends_with("Exception:") ||
      token.ends_with("Error:"))
    return token.substr(token.rfind('.', token.size() - 2) + 1);
  return is_pasted_value(token) ? std::string_view{} : token;
}

bool is_stack_frame(std::string_view line) {
  const std::size_t start = line.find_first_not_of(" \t");
  if (start == 0 || start == std::string_view::npos) return false;
  return line.substr(start).starts_with("at ") || line.substr(start).starts_with("File \"");
}

void drop_final_filler_phrase(std::vector<std::string>& words) {
  for (const std::string_view phrase : kFillerPhrases) {
    if (words.empty() || !phrase.ends_with(words.back())) continue;
    const std::vector<std::string> filler = split_words(phrase);
    if (filler.size() <= words.size() && std::equal(filler.begin(), filler.end(), words.end() - std::ssize(filler)))
      words.resize(words.size() - filler.size());
  }
}

std::string_view role_named_by(const std::string& word) {
  for (const FailingRole& role : kFailingRoles)
    if (has_word(role.words, word)) return role.name;
  return {};
}

// The nearest number before the verb counts. In "one of my three brokers", the number before "of" counts.
bool several_fail(const std::vector<std::string>& words, std::size_t subject, std::size_t verb) {
  constexpr std::size_t kReach = 5;
  bool several = false;
  for (std::size_t i = std::max(subject, verb); i-- > 0 && i + kReach >= subject;) {
    const bool is_part = words[i + 1] == "of" || words[i + 1] == "out";
    const bool is_many = has_word(kSeveralWords, words[i]);
    if (!is_many && word_stem(words[i]) != "1") continue;
    if (i == subject + 1 && !words[subject].ends_with('s')) return false;  // "broker 2" is an id
    if (is_part || i > subject) return is_many;
    if (i + 2 >= subject) several |= is_many && (words[subject].ends_with('s') || i + 1 == subject);
  }
  return several;
}

bool has_any_word(const std::vector<std::string>& words, std::string_view list) {
  for (const std::string& word : words)
    if (has_word(list, word)) return true;
  return false;
}

bool is_negated(const std::vector<std::string>& words) { return has_any_word(words, " never no not without "); }

bool asks_for_reason(const std::vector<std::string>& words) {
  return has_any_word(words, " benefits cause causes matter purpose triggers why ");
}

unsigned role_bits(const std::vector<std::string>& words) {
  unsigned bits = 0;
  for (std::size_t i = 0; i < words.size(); ++i) {
    // A consumer group is not a consumer, so it has a bit of its own.
    const bool is_group = i + 1 < words.size() && words[i + 1].starts_with("group");
    for (std::size_t role = 0; role < std::size(kFailingRoles); ++role)
      if (has_word(kFailingRoles[role].words, words[i])) bits |= is_group ? 1U : 2U << role;
  }
  return bits;
}

std::string stem_after_more(const std::vector<std::string>& words) {
  for (std::size_t i = 1; i < words.size(); ++i)
    if (words[i - 1] == "more") return word_stem(words[i]);
  return "";
}

}  // namespace

std::vector<std::string> question_words(std::string_view text) {
  std::vector<std::string> words;
  for (const std::string_view line : split_at(text, "\n")) {
    if (is_stack_frame(line)) continue;
    for (const std::string_view token : split_at(line, " "))
      for (const std::string& word : split_words(without_values(token))) {
        if (word == "t" && !words.empty())
          words.back() = "not";
        else if (word == "down" && !words.empty() && words.back() == "go")  // otherwise "go" may be the language
          words.back() = word;
        else if (word == "reason" || word == "reasons")
          words.emplace_back("why");
        else if (!has_word(kFillerWords, word))
          words.push_back(has_word(kNegationWords, word) ? "not" : word);
        drop_final_filler_phrase(words);
      }
  }
  return words;
}

bool is_general_stem(const std::string& stem) {
  static const std::string kStems = [] {
    std::string stems = " ";
    for (const std::string& word : split_words(kGeneralWords)) stems += word_stem(word) + " ";
    return stems;
  }();
  return has_word(kStems, stem);
}

QuestionKind question_kind(const std::vector<std::string>& words) {
  constexpr std::size_t kShortestStatement = 6;  // fewer words are usually the name of a subject
  constexpr std::string_view kAskingWords =
      " are can compare define describe difference do does explain how is must should what when where which who ";
  if (has_any_word(words, " causes never no not why ") ||
      (words.size() >= kShortestStatement && !has_any_word(words, kAskingWords)))
    return QuestionKind::problem;
  std::string text = " ";
  for (const std::string& word : words) text += word + " ";
  for (const char* phrase : {" how to ", " how do i ", " how do you ", " how can ", " how would "})
    if (text.contains(phrase) || text.starts_with(" can i ")) return QuestionKind::task;
  for (const char* start : {" what is ", " what are ", " explain ", " describe ", " define "})
    if (text.starts_with(start)) return QuestionKind::meaning;
  return QuestionKind::other;
}

bool is_in_plain_words(const std::vector<std::string>& words) {
  constexpr std::size_t kShortestSymptom = 6;
  return words.size() >= kShortestSymptom && !has_any_word(words, kKafkaTerms);
}

std::string_view first_question(std::string_view text) {
  std::size_t end = text.find("? ");
  for (const char* next : {" and how ", " and what ", " and why ", " and when ", " and where ", " and which "})
    end = std::min(end, text.find(next));
  const bool compares =
      text.find("differ", end) != std::string_view::npos || text.find("compar", end) != std::string_view::npos;
  return compares ? text : text.substr(0, end);
}

std::vector<std::string_view> question_clauses(std::string_view text) {
  std::vector<std::string_view> clauses;
  while (!text.empty()) {
    std::size_t end = text.size();
    for (const char* mark : {", ", ". ", "? ", "! ", ": "}) end = std::min(end, text.find(mark));
    clauses.push_back(text.substr(0, end + 2));
    text.remove_prefix(clauses.back().size());
  }
  return clauses;
}

std::vector<std::string> named_errors(std::string_view text) {
  constexpr std::string_view kLibrdkafkaPrefix = "RD_KAFKA_RESP_ERR_";
  constexpr std::string_view kSeparators = " \n\t.,:;=?'\"()[]{}";
  std::vector<std::string> errors;
  while (!text.empty()) {
    std::string_view name = text.substr(0, text.find_first_of(kSeparators));
    text.remove_prefix(std::min(text.size(), name.size() + 1));
    if (name.starts_with(kLibrdkafkaPrefix)) name.remove_prefix(kLibrdkafkaPrefix.size());
    if (name.ends_with("Exception") || name.ends_with("Error"))
      name = name.substr(0, name.rfind('E'));
    else if (name.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ_") != std::string_view::npos)
      continue;
    if (name.starts_with("SASL_")) continue;  // usually a security protocol
    // TimeoutException and IllegalStateException have too many causes to identify an answer.
    if (split_words(name).size() > 1 && !name.starts_with("Illegal")) errors.push_back(joined_words(name, false));
  }
  return errors;
}

bool questions_conflict(const std::vector<std::string>& a, const std::vector<std::string>& b) {
  if (is_negated(a) != is_negated(b)) return true;
  if (has_any_word(b, " why ") && !asks_for_reason(a)) return true;
  if (const unsigned both = role_bits(a) | role_bits(b); both != role_bits(a) && both != role_bits(b)) return true;
  return !stem_after_more(a).empty() && !stem_after_more(b).empty() && stem_after_more(a) != stem_after_more(b);
}

NamedFailure named_failure(const std::vector<std::string>& words) {
  for (std::size_t verb = 0; verb < words.size(); ++verb) {
    if (!has_word(kFailureWords, words[verb])) continue;
    if (verb > 0 &&
        has_word(" authentication commit handshake request send shut shuts slow slows scale ", words[verb - 1]))
      continue;
    // "fails to start" is an error of an operation, and not an outage.
    if (words[verb].starts_with("fail") && verb + 1 < words.size() && words[verb + 1] == "to") continue;
    // An index below 0 wraps around, and is skipped.
    for (std::size_t subject : {verb - 1, verb - 2, verb - 3, verb - 4, verb - 5, verb + 1, verb + 2, verb + 3}) {
      if (subject >= words.size() || role_named_by(words[subject]).empty()) continue;
      if (subject > 0 && !role_named_by(words[subject - 1]).empty()) --subject;  // "the controller node"
      return {role_named_by(words[subject]), several_fail(words, subject, verb)};
    }
  }
  return {};
}

}  // namespace kafkasim::sim
