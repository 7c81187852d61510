#include "sim/course/lessons/definitions.hpp"

#include <algorithm>
#include <set>
#include <sstream>

#include <fmt/format.h>

#include "core/base/error_code.hpp"
#include "sim/common/util/files.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/course/lessons/installed_files.hpp"
#include "sim/course/search/words.hpp"
#include "sim/run/metrics/metric_table.hpp"
#include "sim/scenario/schema/librdkafka_settings.hpp"
#include "sim/scenario/schema/option_table.hpp"
#include "sim/scenario/schema/releases.hpp"

namespace kafkasim::sim {
namespace {

// Removes the Markdown. A link to a page keeps the page's name.
std::string plain_text_of(std::string text) {
  for (std::size_t at = 0; (at = text.find("](", at)) != std::string::npos;) {
    const std::size_t open = text.rfind('[', at), close = text.find(')', at);
    if (open == std::string::npos || close == std::string::npos) break;
    const std::string link = text.substr(at + 2, std::min(close, text.find('#', at)) - at - 2);
    text.replace(open, close - open + 1, link.starts_with("../") ? "docs" + link.substr(2) : "docs/reference/" + link);
    at = open;
  }
  return with_all_replaced(text, "`", "");
}

// An item has the form "- **NAME (ABBREVIATION)** *(kafkasim)*: TEXT".
std::vector<Definition> items_of_page(const char* page, const char* kind) {
  std::vector<Definition> items;
  std::istringstream lines{read_file(shipped("docs") / "reference" / page)};
  bool in_item = false;
  for (std::string line; std::getline(lines, line);) {
    if (const std::size_t end = line.find("**", 4), colon = line.find(": ", end);
        line.starts_with("- **") && colon != std::string::npos) {
      const std::string heading = line.substr(4, end - 4);
      const std::size_t open = heading.find(" (");
      items.push_back(
          {heading, colon > end + 2 ? "term of kafkasim" : kind, {heading.substr(0, open)}, {line.substr(colon + 2)}});
      if (open != std::string::npos) items.back().names.push_back(heading.substr(open + 2, heading.size() - open - 3));
      in_item = true;
    } else if (in_item && line.starts_with("  ")) {
      items.back().paragraphs.front() += line.substr(1);
    } else {
      in_item = false;
    }
  }
  for (Definition& item : items) {
    item.paragraphs.front() = plain_text_of(item.paragraphs.front());
    item.paragraphs.front() = with_all_replaced(item.paragraphs.front(), "*", "");
  }
  return items;
}

void add_errors(std::vector<Definition>& definitions) {
  for (Definition& error : items_of_page("errors.md", "error")) {
    if (const auto code = parse_error_code(error.heading)) {
      error.names.insert(error.names.end(), {std::string{exception_name(*code)}, std::string{librdkafka_name(*code)}});
      // Negative codes are made by a client, and have no number on the wire.
      if (static_cast<int>(*code) >= -1)
        error.paragraphs.push_back(fmt::format("Error code {}. Java: {}{}", static_cast<int>(*code),
                                               exception_name(*code),
                                               retriable(*code) ? ", which is retriable." : "."));
    }
    definitions.push_back(std::move(error));
  }
}

Definition figure_definition(const FigureRow& row) {
  Definition definition{std::string{row.label},
                        "row of the summary",
                        {std::string{row.label}},
                        {plain_text_of(std::string{row.definition})}};
  const std::vector<const Name*> metrics = find_names(row.name);
  if (metrics.empty() || metrics.front()->figure != Figure::none) definition.names.emplace_back(row.name);
  if (row.is_metric) definition.paragraphs.push_back("Metric: " + figure_usage(row));
  return definition;
}

Definition setting_definition(const KafkaSetting& setting) {
  const auto shown = [](std::string_view value) { return value.empty() ? std::string{"empty"} : std::string{value}; };
  const std::string name{setting.name}, doc{setting_doc(setting.section, setting.name)};
  Definition definition{name,
                        std::string{section_name(setting.section)} + " setting",
                        {name},
                        {doc.empty() ? "kafkasim accepts this setting, but does not model it." : plain_text_of(doc),
                         "Default: " + shown(setting.fallback)}};
  if (!setting.valid.empty()) definition.paragraphs.push_back("Valid values: " + std::string{setting.valid});
  const Release added = setting.details.added;
  if (added > Release{0, 10, 0}) definition.paragraphs.push_back("Added in Kafka " + release_name(added) + ".");
  for (const OlderDefault& older : setting.older_defaults())
    definition.paragraphs.push_back("Before Kafka " + release_name(older.changed) +
                                    (older.ticket.empty() ? "" : " (" + std::string{older.ticket} + ")") +
                                    (added == older.changed ? ", it behaved like " : ", the default was ") +
                                    shown(older.value) + ".");
  return definition;
}

void add_settings_and_errors(std::vector<Definition>& definitions) {
  for (const KafkaSetting& setting : kafka_settings()) definitions.push_back(setting_definition(setting));
  for (const KafkaSetting& setting : librdkafka_settings()) definitions.push_back(setting_definition(setting));
  add_errors(definitions);
}

Definition key_definition(const Option& option) {
  std::string path;
  for (const char c : option.path) path += c == '/' ? "." : c == '*' ? "NAME" : std::string{c};
  if (path.starts_with("timeline.NAME.")) path.replace(0, 14, is_verb(option) ? "" : "timeline.");
  Definition definition{path,
                        is_verb(option) ? "verb of the timeline" : "scenario key",
                        {std::string{option.key()}, path},
                        {plain_text_of(std::string{option.doc})}};
  if (!option.fallback.empty()) definition.paragraphs.push_back("Default: " + std::string{option.fallback});
  if (!option.example.empty())
    definition.paragraphs.push_back("Example: " + (is_verb(option) ? "" : std::string{option.key()} + ": ") +
                                    std::string{option.example});
  return definition;
}

std::vector<std::string> synonyms_of(const std::string& stems) {
  for (const std::string& line : list_items(read_file(shipped("scenarios") / "synonyms.txt"), "\n")) {
    std::vector<std::string> phrases;
    for (const std::string_view phrase : split_at(line, ",")) phrases.push_back(joined_words(phrase, true));
    if (!line.starts_with('#') && std::ranges::contains(phrases, stems)) return phrases;
  }
  return {};
}

}  // namespace

bool Definition::is_named(std::string_view word) const {
  return std::ranges::any_of(
      names, [&](const std::string& name) { return joined_words(name, false) == joined_words(word, false); });
}

std::vector<Definition> glossary_definitions() { return items_of_page("glossary.md", "term"); }

std::vector<Definition> kafka_definitions() {
  std::vector<Definition> definitions = glossary_definitions();
  add_settings_and_errors(definitions);
  std::erase_if(definitions, [](const Definition& definition) { return !definition.is_of_kafka(); });
  return definitions;
}

std::vector<Definition> all_definitions() {
  std::vector<Definition> definitions = glossary_definitions();
  add_settings_and_errors(definitions);
  for (const bool verbs : {true, false})
    for (const Option& option : option_table())
      if (option.modelled && !option.doc.empty() && is_verb(option) == verbs)
        definitions.push_back(key_definition(option));
  for (const FigureRow& row : figure_rows())
    if (row.section != TableSection::scenario && row.kind != RowKind::note)
      definitions.push_back(figure_definition(row));
  for (const MetricTable& table : metric_tables())
    for (const Name& row : table.rows)
      definitions.push_back(
          {calls_of(row).front(), "metric", {std::string{row.name}}, {plain_text_of(std::string{row.doc})}});
  return definitions;
}

std::vector<Definition> find_definitions(const std::vector<Definition>& definitions, std::string_view word,
                                         bool guess) {
  const std::string letters = joined_words(word.substr(0, 200), false), stems = joined_words(word.substr(0, 200), true);
  std::vector<Definition> found;
  const auto collect = [&](const auto& matches) {
    for (const Definition& definition : definitions)
      if (std::ranges::any_of(definition.names, [&](const std::string& name) { return matches(definition, name); }))
        found.push_back(definition);
    return !found.empty();
  };
  const auto is_term = [](const Definition& definition) { return definition.kind.starts_with("term"); };
  if (letters.empty()) return found;
  const auto is_named = [&](const Definition& definition, const std::string& name) {
    return joined_words(name, false) == letters || (is_term(definition) && joined_words(name, true) == stems);
  };
  if (collect(is_named)) {
    if (is_term(found.front()) && (found.front().is_of_kafka() || found.back().kind != "metric")) return found;
    // "lag" is a metric and a term of kafkasim, but a student means the consumer lag.
    found.clear();
    collect([&](const Definition& definition, const std::string& name) {
      return is_term(definition) && name.contains(' ') && joined_words(name.substr(name.rfind(' ')), true) == stems;
    });
    if (found.size() > 1) std::erase_if(found, [](const Definition& term) { return !term.is_of_kafka(); });
    if (found.size() > 1) found.clear();

    collect(is_named);
    return found;
  }
  std::vector<std::string> phrases = synonyms_of(stems);
  phrases.insert(phrases.begin(), stems);
  for (const bool terms : {true, false})
    for (const std::string& phrase : phrases)
      if (collect([&](const Definition& definition, const std::string& name) {
            return is_term(definition) == terms && joined_words(name, true) == phrase;
          }))
        return found;
  if (!guess) return found;
  for (std::size_t typos = 1; typos <= std::min<std::size_t>(letters.size() / 4, 3); ++typos)
    if (collect([&](const Definition&, const std::string& name) {
          return typo_distance(joined_words(name, false), letters) == typos;
        }))
      return found;
  collect([&](const Definition&, const std::string& name) {
    const std::string whole = joined_words(name, true);
    return stems.size() > 3 && (whole.starts_with(stems) || whole.ends_with(stems));
  });
  return found;
}

std::string asked_term(std::string_view query) {
  static const std::set<std::string> kAsking{"what", "whats", "define", "definition", "meaning", "explain"};
  static const std::set<std::string> kFillers{"is", "are",  "s",     "a",  "an", "the",    "does",
                                              "do", "mean", "means", "of", "in", "apache", "kafka"};
  std::vector<std::string> words = split_words(query);
  const bool names_kafka = std::ranges::contains(words, "kafka");
  if (std::erase_if(words, [](const std::string& word) { return kAsking.contains(word); }) == 0) return "";
  while (!words.empty() && kFillers.contains(words.back())) words.pop_back();
  std::string term;
  for (std::size_t i = 0; i < words.size(); ++i) {
    // These two words belong to the term in "in-sync replica" and "Kafka Streams".
    const std::string next = i + 1 < words.size() ? words[i + 1] : "";
    const bool belongs =
        next == "sync" || next == "flight" || (words[i] == "kafka" && (next == "streams" || next == "connect"));
    if (!term.empty() || belongs || !kFillers.contains(words[i])) term += (term.empty() ? "" : " ") + words[i];
  }
  return term.empty() && names_kafka ? "kafka" : term;
}

}  // namespace kafkasim::sim
