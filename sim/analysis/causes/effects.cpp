// Input records of a pipeline that have several outputs, or none. The findings of its consumers and producers tell why.
#include <algorithm>

#include "sim/analysis/causes/analyzer.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

// Inputs to which one fault did the same.
struct HarmedRanges {
  std::int64_t outputs = 0, records = 0;
  ImpairmentId fault{};
  std::vector<HarmedInputs> ranges{};

  void add(const HarmedInputs& inputs) {
    records += inputs.records;
    if (ranges.empty() || ranges.back().last.partition != inputs.first.partition ||
        ranges.back().last.offset + 1 != inputs.first.offset)
      return ranges.push_back(inputs);
    ranges.back().last = inputs.last;
    ranges.back().records += inputs.records;
  }
};

class EffectAnalysis {
 public:
  EffectAnalysis(Analyzer& run, const GroupSpec& group, const MemberSpec& member)
      : run_{run}, group_{group}, member_{member}, pipeline_{member.pipeline} {}

  std::vector<HarmedFigures> find(const PipelineVerdict& verdict) {
    if (verdict.unfounded > 0)
      run_.add({.harm = Harm::duplicated,
                .of = pipeline_.name,
                .symptom = {"finding.from-aborted", {{"pipeline", pipeline_.name}}},
                .amount = verdict.unfounded,
                .stamp = {verdict.unfounded_from, 0},
                .why = member_.config.read_committed ? Explanation{}
                                                     : Explanation{.cause = Cause::aborted_input_was_read,
                                                                   .reasons = {{"reason.read-uncommitted"}}},
                .weight = 97});
    std::vector<HarmedRanges> by_fault;
    for (const HarmedInputs& inputs : verdict.harmed) {
      const ImpairmentId fault = fault_during(inputs);
      auto same = std::find_if(by_fault.begin(), by_fault.end(), [&](const HarmedRanges& known) {
        return known.outputs == inputs.outputs && known.fault == fault;
      });
      if (same == by_fault.end()) same = by_fault.insert(same, {.outputs = inputs.outputs, .fault = fault});
      same->add(inputs);
    }
    std::vector<HarmedFigures> figures;
    for (const HarmedRanges& harmed : by_fault) figures.push_back(add(harmed));
    return figures;
  }

 private:
  // It hit the instance that had the inputs first, or the next one was frozen while it held them.
  ImpairmentId fault_during(const HarmedInputs& inputs) const {
    if (!inputs.by) return std::nullopt;
    for (std::size_t id = 0; id < run_.facts.impairments.size(); ++id) {
      const Impairment& fault = run_.facts.impairments[id];
      if (fault.kind <= ImpairmentKind::frozen && fault.host == run_.index.node(*inputs.by).process &&
          fault.begin.at >= inputs.from && fault.begin.at <= inputs.until)
        return id;
    }
    return inputs.next ? run_.index.outage_of(*inputs.next, inputs.from, inputs.from) : std::nullopt;
  }

  HarmedFigures add(const HarmedRanges& harmed) {
    constexpr std::size_t kNamed = 3;
    const bool twice = harmed.outputs > 0;
    HarmedFigures figures{harmed.records, harmed.outputs, {}, run_.index.describe(harmed.fault).text(), kNever};
    Finding finding{
        .harm = twice ? Harm::duplicated : Harm::skipped,
        .of = pipeline_.name,
        .symptom = {twice ? "finding.output-twice" : "finding.output-missing", {{"pipeline", pipeline_.name}}},
        .amount = harmed.records,
        .stamp = {std::min(harmed.ranges.front().until, run_.facts.end.at), 0},
        .weight = 97};
    std::vector<Message> places;
    for (const HarmedInputs& range : harmed.ranges) {
      places.push_back({range.records == 1 ? "place.offset" : "place.offsets",
                        {{"first", range.first.offset.value()},
                         {"last", range.last.offset.value()},
                         {"partition", run_.index.name(range.first.partition)}}});
      figures.places.push_back(places.back().text());
      finding.partitions.push_back(range.first.partition);
    }
    if (places.size() <= kNamed) finding.symptom.set({"places", std::move(places)});
    if (harmed.fault) finding.stamp = run_.facts.impairments[*harmed.fault].begin;
    if (harmed.fault) figures.at = finding.stamp.at;
    finding.why = twice ? explain_twice(harmed) : explain_missing(harmed);
    run_.cite(finding.why, harmed.fault);
    run_.add(std::move(finding));
    return figures;
  }

  // The first finding of the group, or of an instance's producer, that comes after the inputs were first read.
  const Finding* related(Harm harm, const HarmedInputs& inputs, bool of_group) const {
    const Finding* first = nullptr;
    for (const Finding& finding : run_.findings) {
      const bool owner = of_group ? finding.of == group_.name
                                  : belongs(finding.of, pipeline_.name) && !finding.symptom.find("pipeline");
      const bool there = !of_group || finding.partitions.empty() ||
                         std::find(finding.partitions.begin(), finding.partitions.end(), inputs.first.partition) !=
                             finding.partitions.end();
      const bool in_time = (inputs.from == kNever || finding.to >= inputs.from) &&
                           (harm != Harm::duplicated || finding.from <= inputs.until);
      if (finding.harm == harm && owner && there && in_time && (first == nullptr || finding.from < first->from))
        first = &finding;
    }
    return first;
  }

  Explanation explain_twice(const HarmedRanges& harmed) const {
    const Finding* redelivery = related(Harm::duplicated, harmed.ranges.front(), true);
    if (redelivery == nullptr) {
      const Finding* copy = related(Harm::duplicated, harmed.ranges.front(), false);
      return copy != nullptr ? copy->why : Explanation{};
    }
    const Cause cause = redelivery->why.cause;
    const bool moved = cause == Cause::told_to_read_again ||
                       (cause >= Cause::offset_out_of_range && cause <= Cause::commit_moved_back);
    if (moved || pipeline_.mode != DeliveryMode::at_least_once) return redelivery->why;
    Explanation why{.cause = Cause::output_before_offsets, .reasons = {{"reason.output-first"}}};
    why.append(redelivery->why);
    return why;
  }

  Explanation explain_missing(const HarmedRanges& harmed) const {
    const HarmedInputs& inputs = harmed.ranges.front();
    if (!inputs.by) {
      for (const Harm harm : {Harm::skipped, Harm::passed})
        if (const Finding* skip = related(harm, inputs, true)) return skip->why;
      const auto other = [&](const MemberSpec& member) { return member.pipeline.to != pipeline_.to; };
      if (std::any_of(group_.members.begin(), group_.members.end(), other))
        return {.reasons = {{"reason.shared-group", {{"group", group_.name}}}}};
      return {};
    }
    if (harmed.fault && member_.deduplicate != Deduplicate::none)
      return {.cause = Cause::dual_write, .reasons = {{"reason.deduplicated"}}};
    if (pipeline_.mode == DeliveryMode::at_most_once && harmed.fault)
      return {.cause = Cause::offsets_before_output, .reasons = {{"reason.offsets-first"}}};
    const HostIndex producer = run_.index.node(*inputs.by).instance.value_or(*inputs.by);
    const Finding* failure = related(Harm::failed, inputs, false);
    if (pipeline_.transactional() && !pipeline_.seeks_back &&
        (failure != nullptr || !run_.index.of(producer).aborts.empty())) {
      Explanation why{.cause = Cause::went_on_after_an_abort, .reasons = {{"reason.no-seek-after-abort"}}};
      if (failure != nullptr) why.append(failure->why);
      return why;
    }
    for (const Harm harm : {Harm::lost, Harm::failed})
      if (const Finding* output = related(harm, inputs, false)) return output->why;
    return {};
  }

  Analyzer& run_;
  const GroupSpec& group_;
  const MemberSpec& member_;
  const PipelineSpec& pipeline_;
};

}  // namespace

void find_effects(Analyzer& run, Result& result) {
  for (auto& [pipeline, figures] : result.effects)
    for (const GroupSpec& group : run.index.view.scenario().consumers) {
      const auto member =
          std::find_if(group.members.begin(), group.members.end(),
                       [&, &name = pipeline](const MemberSpec& spec) { return spec.pipeline.name == name; });
      if (member != group.members.end())
        figures.harmed = EffectAnalysis{run, group, *member}.find(run.index.verdict.pipelines.at(pipeline));
    }
}

}  // namespace kafkasim::sim
