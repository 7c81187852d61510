// Checks that a class with FIELDS lists each of its members there or in NOT_STATE.
#include <algorithm>
#include <filesystem>
#include <fstream>
#include <regex>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

#include "tests/support/catch.hpp"

namespace kafkasim::state_tidy {
namespace {

namespace fs = std::filesystem;
using Names = std::vector<std::string>;

struct StateClass {
  std::string name;
  Names members;
  Names listed;                // in FIELDS and NOT_STATE
  std::string custom_visitor;  // the body of an explicit each_field()
};

// The source without comments, preprocessor lines and literals.
std::string code_of(const std::string& text) {
  static const std::regex noise{R"(//[^\n]*|"(\\.|[^"\\\n])*"|'(\\.|[^'\\\n])'|(^|\n)\s*#[^\n]*)"};
  return std::regex_replace(text, noise, "$4");
}

// The position of the bracket that closes the one at `open`.
std::size_t closing(const std::string& text, std::size_t open) {
  const char begin = text[open], end = begin == '(' ? ')' : '}';
  int depth = 0;
  for (std::size_t i = open; i < text.size(); ++i) {
    if (text[i] == begin) ++depth;
    if (text[i] == end && --depth == 0) return i;
  }
  FAIL("a bracket does not close");
  return text.size();
}

Names words_of(const std::string& list) {
  static const std::regex word{R"([\w.]+)"};
  Names words;
  for (auto at = std::sregex_iterator(list.begin(), list.end(), word); at != std::sregex_iterator(); ++at)
    words.push_back(at->str());
  return words;
}

// The names in a declaration whose brackets are already emptied: `std::map<A, B> by_name_` or `int a = 0, b{}`.
Names declared(std::string statement) {
  static const std::regex access{R"(^\s*(public|private|protected)\s*:)"}, template_arguments{"<[^<>]*>"};
  static const std::regex not_a_member{
      R"(^\s*(using|typedef|friend|static|template|explicit|enum\b[^{]*$|struct\b[^{]*$|class\b[^{]*$)\b)"};
  static const std::regex type{R"(^\s*(enum|struct|class)\b[^{]*\{\})"}, name{R"((\w+)\s*(\[[^\]]*\]|:\s*\d+)?\s*$)"};
  while (std::regex_search(statement, access)) statement = std::regex_replace(statement, access, "");
  if (std::regex_search(statement, not_a_member) || statement.contains(" operator=")) return {};
  statement = std::regex_replace(statement, type, "type");
  for (std::string before; before != statement;) {
    before = statement;
    statement = std::regex_replace(statement, template_arguments, "");
  }
  if (statement.substr(0, statement.find_first_of("={")).contains("()")) return {};  // a function
  Names names;
  std::istringstream parts{statement};
  for (std::string part; std::getline(parts, part, ',');) {
    part = part.substr(0, part.find_first_of("={"));
    std::smatch found;
    if (words_of(part).size() + names.size() > 1 && std::regex_search(part, found, name)) names.push_back(found[1]);
  }
  return names;
}

// Reads the class whose body opens at `open`, and those inside it.
void read_class(const std::string& code, std::size_t open, const std::string& name, std::vector<StateClass>& found) {
  static const std::regex begins_class{R"((^|[\s>;:])(struct|class)\s+(\w+)[^;()={]*$)"};
  static const std::regex begins_list{R"(^(FIELDS|NOT_STATE)\()"};
  static const std::regex ends_head{R"(\(\)[\s\w&>:-]*$)"};
  StateClass current;
  current.name = name;
  std::string statement;
  const std::size_t end = closing(code, open);
  for (std::size_t i = open + 1; i < end; ++i) {
    std::smatch parts;
    const bool starts_word = std::isalnum(static_cast<unsigned char>(code[i - 1])) == 0 && code[i - 1] != '_';
    if (starts_word && (code[i] == 'F' || code[i] == 'N') &&
        std::regex_search(code.begin() + static_cast<std::ptrdiff_t>(i),
                          code.begin() + static_cast<std::ptrdiff_t>(end), parts, begins_list)) {
      const std::size_t bracket = code.find('(', i);
      const std::size_t last = closing(code, bracket);
      for (std::string& word : words_of(code.substr(bracket, last - bracket)))
        current.listed.push_back(std::move(word));
      i = last;
      statement.clear();
    } else if (code[i] == '(') {
      i = closing(code, i);
      statement += "()";
    } else if (code[i] == '{') {
      const std::size_t last = closing(code, i);
      if (std::regex_search(statement, parts, begins_class)) read_class(code, i, name + "::" + parts[3].str(), found);
      if (statement.contains("each_field")) current.custom_visitor = code.substr(i, last - i);
      const bool body = std::regex_search(statement, ends_head) || statement.contains("() :");
      i = last;
      const std::size_t next = code.find_first_not_of(" \n", i + 1);
      if (body && code[next] != ',' && code[next] != '{')
        statement.clear();
      else
        statement += "{}";
    } else if (code[i] == ';') {
      for (std::string& member : declared(statement)) current.members.push_back(std::move(member));
      statement.clear();
    } else {
      statement += code[i];
    }
  }
  if (!current.listed.empty() || !current.custom_visitor.empty()) found.push_back(std::move(current));
}

std::vector<StateClass> classes_of(const std::string& text) {
  static const std::regex head{R"(\b(enum\s+)?(struct|class)\s+(\w+)[^;(){]*\{)"};
  const std::string code = code_of(text);
  std::vector<StateClass> found;
  std::smatch parts;
  for (std::size_t from = 0;
       std::regex_search(code.begin() + static_cast<std::ptrdiff_t>(from), code.end(), parts, head);) {
    const std::size_t open = from + static_cast<std::size_t>(parts.position() + parts.length()) - 1;
    if (!parts[1].matched) read_class(code, open, parts[3], found);
    from = closing(code, open);
  }
  return found;
}

std::string listing_errors(const StateClass& state_class) {
  std::string errors;
  const auto has = [](const Names& names, const std::string& name) { return std::ranges::contains(names, name); };
  for (const std::string& member : state_class.members)
    if (!has(state_class.listed, member) && !state_class.custom_visitor.contains(member))
      errors += state_class.name + "::" + member + " is neither in FIELDS nor in NOT_STATE\n";
  for (const std::string& name : state_class.listed)
    if (!has(state_class.members, name)) errors += state_class.name + " lists " + name + ", which is no member of it\n";
  return errors;
}

}  // namespace

TEST_CASE("the members of a class are found among other declarations", "[tidy][state]") {
  const auto classes = classes_of(R"(
struct Plain {
  std::map<int, std::pair<int, int>> by_number_;  // int commented_out;
  std::string_view text = "int quoted;";
  std::int32_t first = 0, second{1};
  enum class Kind : int { a, b } kind = Kind::a;
  struct Inner {
    int deep[3];
    FIELDS(deep)
  };
  Inner inner{};
  explicit Plain(int first) : first{first}, second{2} {}
  int twice(int by = 2) const { return first * by; }
  auto operator<=>(const Plain&) const = default;
  Plain& operator=(const Plain&);
  static constexpr int kLimit = 3;
  using Numbers = std::vector<int>;
  FIELDS(by_number_, text, first,
         kind)
  NOT_STATE(cache_)  // gone
  int forgotten() const;
})");
  REQUIRE(classes.size() == 2);
  CHECK(classes[0].name == "Plain::Inner");
  CHECK(classes[0].members == Names{"deep"});
  CHECK(classes[1].members == Names{"by_number_", "text", "first", "second", "kind", "inner"});
  CHECK(listing_errors(classes[1]) ==
        "Plain::second is neither in FIELDS nor in NOT_STATE\n"
        "Plain::inner is neither in FIELDS nor in NOT_STATE\n"
        "Plain lists cache_, which is no member of it\n");
}

TEST_CASE("each member of a state class is listed in FIELDS or NOT_STATE", "[tidy][state]") {
  std::string errors;
  std::size_t classes = 0;
  for (const char* const folder : {"core", "sim"})
    for (const auto& entry : fs::recursive_directory_iterator(fs::path{KAFKASIM_SOURCE_DIR} / folder)) {
      if (entry.path().extension() != ".hpp" || entry.path().filename() == "fields.hpp") continue;
      std::ostringstream text;
      text << std::ifstream{entry.path()}.rdbuf();
      for (const StateClass& state_class : classes_of(text.str())) {
        ++classes;
        errors += listing_errors(state_class);
      }
    }
  CHECK(classes > 200);
  CHECK(errors == "");
}

}  // namespace kafkasim::state_tidy
