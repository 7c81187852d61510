#include "sim/present/advice/page_remedies.hpp"

#include "sim/advice/symptoms/subject.hpp"
#include "sim/advice/why/answer.hpp"
#include "sim/advice/why/remedy_search.hpp"
#include "sim/api/run.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/present/advice/page_causes.hpp"
#include "sim/present/advice/remedy_text.hpp"

namespace kafkasim::sim {

std::string page_remedies(const std::shared_ptr<const Scenario>& scenario, const WhatIfPlan& plan) {
  const Result result = *run_scenario(scenario, {});
  JsonWriter json{JsonWriter::Style::one_line};
  json.begin_array();
  for (const Symptom& reported : reported_symptoms(result)) {
    if (reported.number > 0) continue;  // only the longest outage or pause gets remedies
    Answer answer = explain(result, reported);
    Reruns reruns{plan, scenario, result, answer.symptom};
    const Symptom& symptom = reruns.symptom;
    const SymptomKind kind = symptom.kind;
    std::vector<Remedy> remedies;
    std::vector<std::string> needed;
    if (begin_reruns_and_choose_metric(reruns, answer.finding)) {
      needed = test_blame(reruns, answer.finding).needed;
      remedies = find_remedies(reruns, answer.finding);
    }
    json.begin_object();
    json.field("harm",
               kind == SymptomKind::passed ? "skipped" : symptom_name(symptom));  // the same name as in page_causes()
    json.field("of", symptom.client);
    json.field("metric", symptom.metric.expression());
    json.key("changes").begin_array();
    for (const Remedy* listed : in_order_of_use(remedies)) {
      const Remedy& remedy = *listed;
      if (remedy.is<outcomes::Rejected>()) continue;
      json.begin_object();
      json.field("set", remedy.proposal.change.text());
      if (remedy.proposal.prerequisite) json.field("with", remedy.proposal.prerequisite->text());
      json.fields({{"helps", remedy.is<outcomes::Prevents>()}, {"says", outcome_message(remedy, kind).text()}});
      json.key("warnings").list(remedy_warnings(remedy), [&](const std::string& warning) { json.string(warning); });
      json.end_object();
    }
    json.end_array();
    json.field("confirmed", answer.finding.explanation.cause != Cause::unknown);
    json.key("needs").list(needed, [&](const std::string& entry) { json.string(entry); });
    json.end_object();
  }
  json.end_array();
  return json.take();
}

}  // namespace kafkasim::sim
