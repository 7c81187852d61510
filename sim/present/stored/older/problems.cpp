// Version 1 has a list of findings beside its problems, or instead of them. Today they are the problems' occurrences.
#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "sim/present/stored/older/older_run.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim::older {
namespace {

// The first releases with findings have only the id of the message, such as "finding.write-outage".
std::string type_of_finding(const Json& finding) {
  if (std::string type = text_at(finding, "type"); !type.empty()) return type;
  const std::string id = text_at(finding, "message/id");
  std::string type = id.substr(id.find('.') + 1);
  std::ranges::replace_if(type, [](char next) { return next == '-' || next == '.'; }, '_');
  return type;
}

// The stored cause has no times of its own, so it gets no label, and no picture draws it.
Json converted_part(const Json& stored, const std::string& sentences) {
  const Json &from = at(stored, "from"), &to = at(stored, "to");
  Json causes = Json::array();
  if (!sentences.empty())
    causes.push_back({{"id", at(stored, "cause")},
                      {"subject", Json::array()},
                      {"from", from},
                      {"to", to},
                      {"text", string_of(sentences)},
                      {"label", nullptr},
                      {"again", Json::array()}});
  return {{"text", nullptr}, {"amount", at(stored, "amount")}, {"from", from},
          {"to", to},        {"causes", std::move(causes)},    {"occurrences", Json::array()}};
}

Json problem_of_finding(const Json& finding) {
  return {{"metric", nullptr},
          {"kind", at(finding, "harm")},
          {"client", string_of(without_instance(text_at(finding, "of")))},
          {"text", at(finding, "text")},
          {"total", at(finding, "amount")},
          {"is_sum", false},
          {"unexplained", 0},
          {"parts", Json::array({converted_part(finding, text_at(finding, "why"))})}};
}

}  // namespace

void move_findings_into_problems(Run& run) {
  if (!run.result.is_object()) return;
  Json problems = Json::array();
  std::map<std::pair<std::string, std::string>, std::size_t> places;  // of the worst problem of each kind and client
  each_at(run.result, "problems/*", [&](Json& problem) {
    if (!problem.is_object()) return;
    Json parts = Json::array();
    each_at(problem, "parts/*", [&](Json& part) { parts.push_back(converted_part(part, text_at(part, "text"))); });
    if (!parts.empty()) places.try_emplace({text_at(problem, "kind"), text_at(problem, "client")}, problems.size());
    problem["parts"] = std::move(parts);
    problems.push_back(std::move(problem));
  });
  each_at(run.result, "findings/*", [&](Json& finding) {
    const auto known = places.find({text_at(finding, "harm"), without_instance(text_at(finding, "of"))});
    if (known == places.end()) problems.push_back(problem_of_finding(finding));
    Json& parts = (known == places.end() ? problems.back() : problems[known->second])["parts"];
    const auto contains_it = [&](const Json& part) {
      return at(part, "from") <= at(finding, "from") && at(finding, "to") <= at(part, "to");
    };
    const auto part = std::ranges::find_if(parts, contains_it);
    (part == parts.end() ? parts.front() : *part)["occurrences"].push_back({{"type", type_of_finding(finding)},
                                                                           {"client", at(finding, "of")},
                                                                           {"partitions", at(finding, "partitions")},
                                                                           {"from", at(finding, "from")},
                                                                           {"to", at(finding, "to")},
                                                                           {"amount", at(finding, "amount")}});
  });
  run.result["problems"] = std::move(problems);
  run.result.erase("findings");
  run.result.erase("incidents");
}

}  // namespace kafkasim::sim::older
