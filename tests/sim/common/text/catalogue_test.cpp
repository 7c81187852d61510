// The message catalogue against the sources: no id lacks a template, and no template is unused.
#include <algorithm>
#include <filesystem>
#include <set>
#include <sstream>
#include <string>

#include "core/protocol/decision.hpp"
#include "sim/analysis/problems/problem_kinds.hpp"
#include "sim/apptest/bugs.hpp"
#include "sim/common/text/catalogue.hpp"
#include "sim/record/facts/waits.hpp"
#include "sim/record/result/cause.hpp"
#include "sim/record/result/symptom_kind.hpp"
#include "sim/run/history/latency_split.hpp"
#include "tests/sim/scenario/reader/load.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim::catalogue_test {

using Ids = std::set<std::string>;

constexpr Cause kCauses[] = {
#define KAFKASIM_CAUSE(name, ...) Cause::name,
#include "sim/record/result/causes.inc"
#undef KAFKASIM_CAUSE
};

std::string first_word(std::string_view id) { return std::string{id.substr(0, id.find('.'))}; }

Ids catalogue_ids() {
  Ids ids;
  for (const Template& entry : templates()) ids.emplace(entry.id);
  return ids;
}

std::string lacking_in(const Ids& known, const Ids& wanted) {
  std::string lacking;
  for (const std::string& id : wanted)
    if (!known.contains(id)) lacking += id + "\n";
  return lacking;
}

void add_literals(const std::string& source, Ids& literals) {
  for (std::size_t open = source.find('"'); open != std::string::npos; open = source.find('"', open + 1)) {
    const std::size_t close = source.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789._-", open + 1);
    if (close != std::string::npos && source[close] == '"') literals.insert(source.substr(open + 1, close - open - 1));
  }
}

// String literals in sim/ that look like ids. File names, scenario keys, Kafka's settings and the metrics that every
// sweep has look the same and are left out.
Ids literal_ids() {
  Ids literals, prefixes;
  for (const auto& file : std::filesystem::recursive_directory_iterator(test::source_path("sim"))) {
    const std::string name = file.path().filename().string();
    if ((name.ends_with(".cpp") || name.ends_with(".hpp") || name == "finding_types.inc" ||
         name == "figure_rows.inc") &&
        !name.starts_with("catalogue_"))
      add_literals(test::read_text(file.path().string()), literals);
  }
  for (const Template& entry : templates()) prefixes.insert(first_word(entry.id));
  Ids others{"run.failed",          "run.not_taken",          "run.throughput",
             "state.store",         "state.store.persistent", "state.store.num.standby.replicas",
             "slow.records.process"};
  for (const std::string rows : {"broker", "topic", "client", "other"})
    add_literals(test::read_text(test::source_path("core/protocol/settings/" + rows + "_rows.cpp")), others);
  add_literals(test::read_text(test::source_path("sim/scenario/schema/librdkafka_settings.inc")), others);
  std::erase_if(literals, [&](const std::string& literal) {
    if (others.contains(literal) || literal.ends_with(".csv") || literal.ends_with(".json")) return true;
    const bool id = literal.contains('.') && prefixes.contains(first_word(literal));
    return literal != "clauses" && (!id || literal.ends_with('.') || literal.ends_with('-'));
  });
  return literals;
}

// Ids that are composed at run time and must have a template.
Ids composed_ids() {
  Ids ids;
  for (const Cause cause : kCauses) ids.insert("label." + id_of(cause));
  for (int i = 1; i < static_cast<int>(Decision::count); ++i)
    ids.insert("decision." + std::string{kafkasim::name(static_cast<Decision>(i))});
  for (std::size_t i = 0; i < kSymptomKinds; ++i) {
    const auto kind = static_cast<SymptomKind>(i);
    ids.insert("total." + std::string{kind == SymptomKind::passed ? "passed" : name(kind)});
  }
  for (std::size_t i = 0; i < kLatencyParts; ++i) ids.insert("split." + std::string{name(static_cast<LatencyPart>(i))});
  for (const FigureRow& row : figure_rows())
    if (row.is_problem()) ids.insert(std::string{ProblemFigure{{row.figure}}.statement().id()});
  for (const std::string change : {"add-required", "remove-required", "make-required", "change-type"})
    ids.insert("reason.schema." + change);
  for (const std::string& kind : apptest::schedule_kinds()) ids.insert("test.schedule." + kind);
  for (const std::string& bug : apptest::bug_ids())
    for (const char* part : {"test.bug.", "test.evidence.", "test.cure."}) ids.insert(part + bug);
  return ids;
}

TEST_CASE("every id in the sources, and every cause, decision and harm, has a template", "[text]") {
  CHECK(lacking_in(catalogue_ids(), literal_ids()) == "");
  CHECK(lacking_in(catalogue_ids(), composed_ids()) == "");
}

TEST_CASE("every template is used", "[text]") {
  Ids used = literal_ids();
  used.merge(composed_ids());
  for (int i = 0; i <= static_cast<int>(WaitKind::previous_session); ++i)  // a kind of wait may lack a template
    used.insert("wait." + std::string{name(static_cast<WaitKind>(i))});
  for (const std::string_view variant :
       {kZooKeeperVariant, kLibrdkafkaVariant, kConsumerProtocolVariant, kShareVariant, kBusyVariant, kTwoPollsVariant})
    for (const std::string& id : Ids{used}) used.insert(variant_id(id, variant));
  for (const std::string& id : Ids{used})  // the wordings of a step in short_history()
    for (const char* context : {"short.", "verb.", "aside.", "minor."}) used.insert(context + id);
  used.insert({"short.position.reset.earliest", "short.position.reset.latest"});  // by auto.offset.reset
  CHECK(lacking_in(used, catalogue_ids()) == "");
}

TEST_CASE("a list of parameters has each argument that its template prints", "[text]") {
  std::string lacking;
  for (const Template& entry : templates())
    for (std::size_t i = 0; entry.parameters != nullptr && i < entry.text.size(); ++i) {
      const std::string_view name = entry.text.substr(i + 1, entry.text.find_first_of(":#?*;}", i) - i - 1);
      if (entry.text[i] == '{' && !entry.lists(name)) lacking += std::string{entry.id} + " " + std::string{name} + "\n";
    }
  CHECK(lacking == "");
}

TEST_CASE("the braces and brackets of every template are balanced", "[text]") {
  for (const Template& entry : templates()) {
    std::string open;
    for (std::size_t i = 0; i < entry.text.size(); ++i) {
      const char next = entry.text[i];
      if (next == '\\')
        ++i;
      else if (open.ends_with(next == '}' ? '{' : '[') && (next == '}' || next == ']'))
        open.pop_back();
      else if (std::string_view{"{}[]"}.contains(next))
        open += next;
    }
    INFO(entry.id);
    CHECK(open == "");
  }
}

TEST_CASE("every released cause id still exists", "[text]") {
  Ids present, released;
  for (const Cause cause : kCauses) present.insert(id_of(cause));
  std::istringstream lines{test::read_text(test::source_path("tests/sim/common/text/released_causes.txt"))};
  for (std::string line; std::getline(lines, line);)
    if (!line.starts_with('#')) released.insert(line);
  REQUIRE(released.size() > 100);
  CHECK(lacking_in(present, released) == "");
}

}  // namespace kafkasim::sim::catalogue_test
