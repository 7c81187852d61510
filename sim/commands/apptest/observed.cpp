#include "sim/commands/apptest/observed.hpp"

#include <cctype>
#include <span>

#include "sim/common/util/files.hpp"
#include "sim/run/expect/evaluate.hpp"
#include "sim/scenario/model/outside_verbs.hpp"

namespace kafkasim::sim::apptest {
namespace {

// Reads the counts and flags that `object` has.
void read_figures(const JsonValue& object, std::span<const FigureRow> rows,
                  std::span<std::optional<std::int64_t>> values) {
  for (std::size_t i = 0; i < rows.size(); ++i) {
    const JsonValue value = object[std::string{rows[i].key}];
    if (const std::optional<std::uint64_t> number = value.unsigned_integer())
      values[i] = static_cast<std::int64_t>(*number);
    else if (value && rows[i].unit == FigureUnit::flag)
      values[i] = value.text() == "true" ? 1 : 0;
  }
}

std::string as_sentence(std::string text) {
  if (text.empty()) return text;
  text.front() = static_cast<char>(std::toupper(static_cast<unsigned char>(text.front())));
  return text.ends_with('.') ? text : text + ".";
}

}  // namespace

std::optional<Observed> read_observed(const std::filesystem::path& file) {
  const JsonValue result = read_json(file);
  Observed observed;
  for (const std::string& name : result["applications"].keys()) {
    ObservedApplication& application = observed.applications.emplace_back();
    application.name = name;
    application.topics = result["applications"][name]["topics"].strings();
    application.acks = result["applications"][name]["acks"].strings();
    for (const char* section : {"applications", "records"})
      read_figures(result[section][name], figure_table::kApplication, application.values);
  }
  if (observed.applications.empty()) return std::nullopt;
  for (const std::string& name : result["real_groups"].keys()) {
    ObservedGroup& group = observed.groups.emplace_back();
    group.name = name;
    read_figures(result["real_groups"][name], figure_table::kRealGroup, group.values);
  }
  for (const JsonValue& expectation : result["expectations"].elements()) {
    if (expectation["holds"].text() == "true") continue;
    const std::string id = expectation["id"].string();
    if (id == outcome_id(Outcome::Kind::command_succeeds))
      observed.failure = expectation["value"].string();
    else if (id == outcome_id(Outcome::Kind::entry_applied))
      observed.has_idle_entry = true;
    else
      observed.failed_expectations.push_back(expectation["text"].string());
  }
  for (const JsonValue& entry : result["timeline"].elements())
    if (entry["struck"].elements().empty() || entry["got"].string() == verbs::RemoveMembers::kNoMembers)
      observed.has_idle_entry = true;
  for (const char* list : {"findings", "story"})
    for (const JsonValue& line : result[list].elements())
      observed.reasons.try_emplace(line["message"]["id"].string(), as_sentence(line["why"].string()));
  return observed;
}

}  // namespace kafkasim::sim::apptest
