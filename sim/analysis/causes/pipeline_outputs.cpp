// Finds the input records of a pipeline that have several outputs, or none. The findings of its consumers and producers
// explain them.
#include <algorithm>

#include "sim/analysis/causes/analyzer.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

// Input ranges that one fault affected in the same way.
struct AffectedRanges {
  std::int64_t outputs = 0, records = 0;
  ImpairmentId fault{};
  std::vector<AffectedInputs> ranges{};
  Span span{kNever, kStart};  // of AffectedInputs::until

  void add(const AffectedInputs& inputs) {
    records += inputs.records;
    span = envelope({span, {inputs.until, inputs.until}});
    if (ranges.empty() || ranges.back().last.partition != inputs.first.partition ||
        ranges.back().last.offset + 1 != inputs.first.offset)
      return ranges.push_back(inputs);
    ranges.back().last = inputs.last;
    ranges.back().records += inputs.records;
  }
};

class EffectAnalysis {
 public:
  EffectAnalysis(Analyzer& analyzer, const GroupSpec& group, const MemberSpec& member)
      : analyzer_{analyzer}, group_{group}, member_{member}, pipeline_{member.pipeline} {}

  std::vector<AffectedInputFigures> find(const PipelineVerdict& verdict) {
    if (verdict.unfounded > 0)
      analyzer_.add({.kind = SymptomKind::duplicated,
                     .client = pipeline_.name,
                     .symptom = {FindingType::from_aborted, {{"pipeline", pipeline_.name}}},
                     .amount = verdict.unfounded,
                     .stamp = {verdict.unfounded_from, 0},
                     .explanation = member_.config.read_committed ? Explanation{}
                                                                  : Explanation{.cause = Cause::aborted_input_was_read,
                                                                                .steps = {{"reason.read-uncommitted"}}},
                     .weight = 97});
    std::vector<AffectedRanges> by_fault;
    for (const AffectedInputs& inputs : verdict.affected) {
      const ImpairmentId fault = fault_during(inputs);
      auto matching = std::ranges::find_if(by_fault, [&](const AffectedRanges& known) {
        return known.outputs == inputs.outputs && known.fault == fault;
      });
      if (matching == by_fault.end()) matching = by_fault.insert(matching, {.outputs = inputs.outputs, .fault = fault});
      matching->add(inputs);
    }
    std::vector<AffectedInputFigures> figures;
    for (const AffectedRanges& affected : by_fault) figures.push_back(add(affected));
    return figures;
  }

 private:
  // Finds the fault of the instance that had the inputs first, else that of the next instance while it held them.
  ImpairmentId fault_during(const AffectedInputs& inputs) const {
    if (!inputs.by) return std::nullopt;
    for (std::size_t id = 0; id < analyzer_.facts.impairments.size(); ++id) {
      const Impairment& fault = analyzer_.facts.impairments[id];
      if (is_process_outage(fault.kind) && fault.host == analyzer_.index.host_fact(*inputs.by).process &&
          fault.begin.at >= inputs.from && fault.begin.at <= inputs.until)
        return id;
    }
    return inputs.next ? analyzer_.index.outage_of(*inputs.next, inputs.from, inputs.from) : std::nullopt;
  }

  AffectedInputFigures add(const AffectedRanges& affected) {
    constexpr std::size_t kNamed = 3;
    const bool duplicated = affected.outputs > 0;
    AffectedInputFigures figures{
        affected.records, affected.outputs, {}, analyzer_.index.describe(affected.fault).text(), kNever};
    Finding finding{.kind = duplicated ? SymptomKind::duplicated : SymptomKind::skipped,
                    .client = pipeline_.name,
                    .symptom = {duplicated ? FindingType::output_twice : FindingType::output_missing,
                                {{"pipeline", pipeline_.name}}},
                    .amount = affected.records,
                    .stamp = {std::min(affected.ranges.front().until, analyzer_.facts.end.at), 0},
                    .weight = 97};
    std::vector<Message> places;
    for (const AffectedInputs& range : affected.ranges) {
      places.push_back({range.records == 1 ? "place.offset" : "place.offsets",
                        {{"first", range.first.offset.value()},
                         {"last", range.last.offset.value()},
                         {"partition", analyzer_.index.name(range.first.partition)}}});
      figures.places.push_back(places.back().text());
      finding.partitions.push_back(range.first.partition);
    }
    if (places.size() <= kNamed) finding.symptom.set({"places", std::move(places)});
    if (affected.fault) figures.at = analyzer_.facts.impairments[*affected.fault].begin.at;
    // A duplicate has the time of its second output. An output is missing from the fault on.
    if (duplicated) {
      finding.stamp.at = finding.from = std::min(affected.span.begin, analyzer_.facts.end.at);
      finding.to = std::min(affected.span.end, analyzer_.facts.end.at);
    } else if (affected.fault) {
      finding.stamp = analyzer_.facts.impairments[*affected.fault].begin;
    }
    finding.explanation = duplicated ? explain_duplicates(affected) : explain_missing(affected, finding.stamp);
    analyzer_.cite(finding.explanation, affected.fault);
    analyzer_.add(std::move(finding));
    return figures;
  }

  // The first finding of the group, or of an instance's producer, that comes after the inputs were first read.
  const Finding* related(SymptomKind kind, const AffectedInputs& inputs, bool about_group) const {
    const Finding* first = nullptr;
    for (const Finding& finding : analyzer_.findings) {
      const bool owner = about_group
                             ? finding.client == group_.name
                             : matches_client(finding.client, pipeline_.name) && !finding.symptom.find("pipeline");
      const bool in_partition = !about_group || finding.partitions.empty() ||
                                std::ranges::contains(finding.partitions, inputs.first.partition);
      const bool in_time = (inputs.from == kNever || finding.to >= inputs.from) &&
                           (kind != SymptomKind::duplicated || finding.from <= inputs.until);
      if (finding.kind == kind && owner && in_partition && in_time && (first == nullptr || finding.from < first->from))
        first = &finding;
    }
    return first;
  }

  Explanation explain_duplicates(const AffectedRanges& affected) const {
    const Finding* redelivery = related(SymptomKind::duplicated, affected.ranges.front(), true);
    if (redelivery == nullptr) {
      const Finding* copy = related(SymptomKind::duplicated, affected.ranges.front(), false);
      return copy != nullptr ? copy->explanation : Explanation{};
    }
    const bool moved = has_property(redelivery->explanation.cause, CauseProperty::moves_position);
    if (moved || pipeline_.mode != DeliveryMode::at_least_once) return redelivery->explanation;
    Explanation explanation{.cause = Cause::output_before_offsets,
                            .steps = {{StepKind::premise, {"reason.output-first"}}}};
    explanation.append(redelivery->explanation);
    return explanation;
  }

  // Advances `since` to the time at which the output was lost or its send failed.
  Explanation explain_missing(const AffectedRanges& affected, Stamp& since) const {
    const AffectedInputs& inputs = affected.ranges.front();
    if (!inputs.by) {
      for (const SymptomKind kind : {SymptomKind::skipped, SymptomKind::passed})
        if (const Finding* skip = related(kind, inputs, true)) return skip->explanation;
      const auto other = [&](const MemberSpec& member) { return member.pipeline.to != pipeline_.to; };
      if (std::ranges::any_of(group_.members, other))
        return {.steps = {{"reason.shared-group", {{"group", group_.name}}}}};
      return {};
    }
    if (affected.fault && member_.deduplicate != Deduplicate::none)
      return {.cause = Cause::dual_write, .steps = {{StepKind::output_pending, {"reason.deduplicated"}}}};
    if (pipeline_.mode == DeliveryMode::at_most_once && affected.fault)
      return {.cause = Cause::offsets_before_output, .steps = {{StepKind::output_pending, {"reason.offsets-first"}}}};
    const HostIndex producer = analyzer_.index.host_fact(*inputs.by).instance.value_or(*inputs.by);
    const Finding* failure = related(SymptomKind::failed, inputs, false);
    if (pipeline_.transactional() && !pipeline_.seeks_back &&
        (failure != nullptr || !analyzer_.index.producer_facts(producer).aborts.empty())) {
      Explanation explanation{.cause = Cause::went_on_after_an_abort,
                              .steps = {{StepKind::outcome, {"reason.no-seek-after-abort"}}}};
      if (failure != nullptr) explanation.append(failure->explanation);
      return explanation;
    }
    for (const SymptomKind kind : {SymptomKind::lost, SymptomKind::failed})
      if (const Finding* output = related(kind, inputs, false)) {
        since = std::max(since, output->stamp);
        return output->explanation;
      }
    return {};
  }

  Analyzer& analyzer_;
  const GroupSpec& group_;
  const MemberSpec& member_;
  const PipelineSpec& pipeline_;
};

}  // namespace

void find_pipeline_problems(Analyzer& analyzer, Result& result) {
  for (auto& [pipeline, figures] : result.effects)
    for (const GroupSpec& group : analyzer.index.view.scenario().consumers) {
      const auto member = std::ranges::find_if(
          group.members, [&, &name = pipeline](const MemberSpec& spec) { return spec.pipeline.name == name; });
      if (member != group.members.end())
        figures.affected = EffectAnalysis{analyzer, group, *member}.find(analyzer.index.verdict.pipelines.at(pipeline));
    }
}

}  // namespace kafkasim::sim
