// The words that `kafkasim explain` knows. Their texts come from the glossary, the list of errors and the tables of
// settings, scenario keys and metrics.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace kafkasim::sim {

struct Definition {
  std::string heading, kind;
  std::vector<std::string> names;  // the first one is the main name
  std::vector<std::string> paragraphs;

  /// False for the terms, keys, verbs and metrics of kafkasim.
  bool is_of_kafka() const { return kind == "term" || kind == "error" || kind.ends_with("setting"); }
  /// Whether the word is one of the names, apart from case and punctuation.
  bool is_named(std::string_view word) const;
};

/// The terms of the glossary alone.
std::vector<Definition> glossary_definitions();
/// The terms come first.
std::vector<Definition> all_definitions();
/// Only those for which `is_of_kafka` holds.
std::vector<Definition> kafka_definitions();

/// The definitions of a word. It may be a plural, an abbreviation or a synonym. With `guess`, it may also have a typo,
/// or be the end of a longer name.
std::vector<Definition> find_definitions(const std::vector<Definition>& definitions, std::string_view word, bool guess);

/// "what is an offset?" gives "offset". The result is empty for a query that does not ask for a meaning.
std::string asked_term(std::string_view query);

}  // namespace kafkasim::sim
