#include "sim/import/code/config_maps.hpp"

#include <map>
#include <set>

#include "sim/common/util/strings.hpp"
#include "sim/import/compose/text.hpp"
#include "sim/import/pasted/cursor.hpp"

namespace kafkasim::sim::code {
namespace {

using Type = Token::Type;

constexpr std::size_t kMostMergedEntries = 200;  // repeated merges would otherwise grow exponentially

std::string role_in(std::string_view name) {
  for (const char* role : {"admin", "producer", "consumer"})
    if (lower_case(name).contains(role)) return role;
  return "";
}

class MapFinder {
 public:
  explicit MapFinder(const std::vector<Token>& tokens) : tokens_{tokens} {}

  std::vector<ConfigMap> find() {
    for (; position_ < std::ssize(tokens_); ++position_) {
      if (at(0).line > at(-1).line && !at(-1).is("(=")) variable_ = role_ = "";
      if (at(0).is("({[")) open_bracket();
      if (at(0).is(")}]")) close_bracket();
      if (at(0).type == Type::word) read_word();
      if (at(0).type != Type::symbol && at(1).is(":") && !at(2).is("={") && !at(-1).is("?"))
        add_entry(brackets_.back().map, 0, 2);
    }
    return std::move(maps_);
  }

 private:
  struct Bracket {
    std::size_t map = 0;
    bool is_call = false;
  };

  Token at(int offset) const {
    const std::ptrdiff_t index = position_ + offset;
    return index >= 0 && index < std::ssize(tokens_) ? tokens_[static_cast<std::size_t>(index)] : Token{};
  }

  std::size_t add_map(std::string_view variable, const std::string& role) {
    maps_.emplace_back().role = role;
    if (!variable.empty()) variables_[std::string{variable}] = maps_.size() - 1;
    return maps_.size() - 1;
  }

  std::size_t map_of(std::string_view variable) {
    const auto found = variables_.find(variable);
    return found != variables_.end() ? found->second : add_map(variable, role_in(variable));
  }

  void open_bracket() { brackets_.push_back({at(0).is("{") ? map_at_brace() : brackets_.back().map, at(0).is("(")}); }

  void close_bracket() {
    closed_map_ = brackets_.back().map;
    if (brackets_.size() > 1) brackets_.pop_back();
  }

  std::size_t map_at_brace() {
    if (at(-2).text == "update" && at(-3).is(".")) return changed_map(-4);
    // node-rdkafka takes the topic-level settings as a second argument. Python and Go nest them.
    if (brackets_.back().is_call && at(-1).is(",") && at(-2).is("}")) return closed_map_;
    if (brackets_.back().is_call && at(-1).is(",") && variables_.contains(at(-2).text)) return map_of(at(-2).text);
    if (at(at(-1).is(":") ? -2 : -5).text == "default.topic.config") return brackets_.back().map;
    if (at(-1).is("|")) return copy_of(-2);
    return add_map(variable_, at(-1).is(":") ? role_in(at(-2).text) : role_);
  }

  std::size_t copy_of(int variable) {
    const std::size_t map = add_map("", role_);
    merge(variable, map);
    if (!variable_.empty()) variables_[variable_] = map;
    return map;
  }

  // A client has the settings that its map had when it was created. Later changes go to a copy.
  std::size_t changed_map(int variable) {
    const std::size_t known = map_of(at(variable).text);
    if (!constructed_.contains(known) || maps_[known].entries.size() > kMostMergedEntries) return known;
    const std::size_t map = add_map(at(variable).text, "");
    maps_[map].entries = maps_[known].entries;
    maps_[map].is_merged = true;  // it is no client unless a constructor takes it
    return map;
  }

  void read_word() {
    const std::string_view word = at(0).text;
    const bool is_assigned = at(1).is("=") || (at(1).is(":") && at(2).is("="));
    // The last word of `conf: dict =` is a type.
    if (is_assigned) variable_ = at(-1).is(":") && at(-1).line == at(0).line ? at(-2).text : word;
    if (at(1).is("[") && at(2).type == Type::string && at(3).is("]") && at(4).is("=") && !at(5).is("="))
      add_entry(changed_map(0), 2, 5);
    if (at(1).is(".") && at(2).text == "SetKey" && at(5).is(",")) add_entry(changed_map(0), 4, 6);
    if (at(1).is(".") && at(2).text == "update" && at(4).type == Type::word) merge(4, changed_map(0));
    if (at(1).is(".") && at(2).text == "copy" && variables_.contains(word)) copy_of(0);
    if (word == "createWriteStream" || word == "createReadStream") read_constructor_arguments();
    if (at(-1).is("*.") && at(-2).is("*.") && !brackets_.back().is_call)
      merge(word == "self" || word == "this" ? 2 : 0, brackets_.back().map);
    if (const std::string role = role_in(word); !role.empty()) {
      role_ = role;
      if (at(1).is("(")) read_constructor_arguments();
    }
  }

  void read_constructor_arguments() {
    int first = 2;
    while (at(first).is("&*")) ++first;
    if (at(first + 1).is(".")) first += 2;  // self.conf
    if (!variables_.contains(at(first).text) || at(first + 1).is("|")) return;
    std::size_t map = map_of(at(first).text);
    if (!maps_[map].role.empty() && maps_[map].role != role_) {  // several kinds of client share the map
      map = add_map("", role_);
      merge(first, map);
    }
    maps_[map].role = role_;
    constructed_.insert(map);
    if (!at(first + 1).is(",") || !variables_.contains(at(first + 2).text)) return;
    merge(first + 2, map);
    maps_[map_of(at(first + 2).text)].role.clear();
  }

  void merge(int variable, std::size_t target) {
    const std::size_t source = map_of(at(variable).text);
    const std::vector<MapEntry> entries = maps_[source].entries;
    const bool is_expression = at(variable + 1).is(".[(") && at(variable + 2).text != "copy";
    if (source == target || entries.empty() || entries.size() > kMostMergedEntries || is_expression)
      return maps_[target].unknown_merges.push_back(at(variable).line);
    maps_[source].is_merged = true;
    maps_[target].entries.append_range(entries);
  }

  void add_entry(std::size_t map, int key, int value) {
    if (at(key).text == "default.topic.config" && at(value + 3).is("{")) return;
    maps_[map].entries.push_back(
        {std::string{at(key).text}, literal_at(value), at(key).line, at(key).type == Type::string});
  }

  std::optional<std::string> literal_at(int offset) const {
    if (!ends_value(offset + 1)) return std::nullopt;
    std::string text{at(offset).text};
    if (at(offset).type == Type::string) return pasted::has_any(text, "$|\\|\n") ? std::nullopt : std::optional{text};
    if (has_word("true false True False", text)) return lower_case(text);
    if (!pasted::begins_with_any(text, "#|-#")) return std::nullopt;
    std::erase(text, '_');
    return text;
  }

  // An expression can continue in the next line with an operator or a further string.
  bool ends_value(int offset) const {
    const Token next = at(offset);
    if (next.type == Type::end || next.is(",;})")) return true;
    if (next.line == at(offset - 1).line || next.type == Type::symbol) return false;
    if (next.type == Type::string) return at(offset + 1).is(":");
    return !at(1).is(":") || !has_word("if or and", next.text);
  }

  const std::vector<Token>& tokens_;
  std::ptrdiff_t position_ = 0;
  std::vector<ConfigMap> maps_{ConfigMap{}};  // the first one has the entries outside all braces
  std::vector<Bracket> brackets_ = {Bracket{0, false}};
  std::map<std::string, std::size_t, std::less<>> variables_;
  std::set<std::size_t> constructed_;  // the maps that a constructor has taken
  std::size_t closed_map_ = 0;
  std::string variable_, role_;  // that the current statement has named
};

}  // namespace

std::vector<ConfigMap> config_maps(const std::vector<Token>& tokens) { return MapFinder{tokens}.find(); }

}  // namespace kafkasim::sim::code
