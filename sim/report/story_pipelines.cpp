// What a pipeline did twice, and what it never did, and which blow is to blame.
#include <algorithm>
#include <cctype>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "core/base/invariant.hpp"
#include "sim/check/history.hpp"
#include "sim/host/host.hpp"
#include "sim/record/chronicle.hpp"
#include "sim/report/result.hpp"
#include "sim/report/story.hpp"
#include "sim/report/story_causes.hpp"
#include "sim/report/story_parts.hpp"
#include "sim/scenario/scenario.hpp"
#include "sim/text/number_text.hpp"
#include "sim/verdict/verdict.hpp"
#include "sim/view.hpp"
#include "sim/workload/consumer_driver.hpp"

namespace kafkasim::sim {
namespace {

// What struck the process that was at work on some inputs.
struct StruckBy {
  Instant at = kNever;
  std::uint64_t event = 0;
  std::string text{};  // "biller/1 crashed at 10 s"; "": nothing did
};

StruckBy struck_at(const View& view, const Causes& causes, const Happening& one) {
  const Reason reason = causes.silence(one.who, one.who, one.at);
  return {one.at, one.event, instance_name(view, one.who) + " " + (reason ? reason.text : "stopped")};
}

// The first blow on whoever had the inputs first; else whoever came second had slept with them in its hands.
StruckBy blow_on(const View& view, const Chronicle& chronicle, const Causes& causes, const HarmedInputs& harmed) {
  const Happening* slept = nullptr;
  for (const Happening& one : chronicle.all()) {
    const auto* turn = std::get_if<ProcessTurn>(&one.what);
    if (turn == nullptr || !harmed.by) continue;
    const bool runs = turn->state == ProcessTurn::State::running;
    if (one.who == *harmed.by && !runs && one.at >= harmed.from && one.at <= harmed.until)
      return struck_at(view, causes, one);
    if (one.who == harmed.next && one.at <= harmed.from) slept = runs ? nullptr : &one;
  }
  return slept == nullptr ? StruckBy{} : struck_at(view, causes, *slept);
}

// Inputs that one blow did the same to.
struct Damage {
  std::optional<HostIndex> by, next;  // of the first of them
  StruckBy blow;
  std::int64_t records = 0, outputs = 0;
  std::vector<HarmedInputs> ranges;

  void add(const HarmedInputs& harmed) {
    records += harmed.records;
    const bool follows = !ranges.empty() && ranges.back().last.partition == harmed.first.partition &&
                         ranges.back().last.offset + 1 == harmed.first.offset;
    if (!follows) return ranges.push_back(harmed);
    ranges.back().last = harmed.last;
    ranges.back().records += harmed.records;
  }
};

std::string place_text(const View& view, const HarmedInputs& harmed) {
  const std::string first = grouped(harmed.first.offset.value()), last = grouped(harmed.last.offset.value());
  return (harmed.records == 1 ? "record " + first : "records " + first + " to " + last) + " of " +
         view.names().name(harmed.first.partition);
}

std::vector<std::string> places_text(const View& view, const Damage& damage) {
  std::vector<std::string> places;
  for (const HarmedInputs& range : damage.ranges) places.push_back(place_text(view, range));
  return places;
}

std::vector<Damage> damages_of(const View& view, const Chronicle& chronicle, const Causes& causes,
                               const PipelineVerdict& verdict) {
  std::vector<Damage> all;
  for (const HarmedInputs& harmed : verdict.harmed) {
    StruckBy blow = blow_on(view, chronicle, causes, harmed);
    auto same = std::find_if(all.begin(), all.end(), [&](const Damage& one) {
      return one.outputs == harmed.outputs && one.blow.event == blow.event;
    });
    if (same == all.end())
      same = all.insert(all.end(), {harmed.by, harmed.next, std::move(blow), 0, harmed.outputs, {}});
    same->add(harmed);
  }
  return all;
}

struct Instance {
  const GroupSpec* group = nullptr;
  const MemberSpec* member = nullptr;
};

Instance instance_of(const Scenario& scenario, const std::string& pipeline) {
  for (const GroupSpec& group : scenario.consumers)
    for (const MemberSpec& member : group.members)
      if (member.pipeline.name == pipeline) return {&group, &member};
  INVARIANT(false, "a pipeline that is judged has instances");
  return {};
}

// Some of its group make something else of the records that they are handed.
bool shares_its_input(const GroupSpec& group, const PipelineSpec& pipeline) {
  return std::any_of(group.members.begin(), group.members.end(),
                     [&](const MemberSpec& member) { return member.pipeline.to != pipeline.to; });
}

bool lost_its_place(const View& view, const GroupSpec& group, HostIndex member) {
  const auto& members = view.history().group(group.name)->members;
  const auto found = members.find(member);
  return found != members.end() && found->second.exceptions.contains("CommitFailedException");
}

std::string why_twice(const View& view, const GroupSpec& group, const Damage& damage) {
  if (damage.blow.event != 0) return "its output was written, and its offset not committed yet";
  if (damage.by && damage.next && damage.by != damage.next)
    return instance_name(view, *damage.next) + " was given the partition before " + instance_name(view, *damage.by) +
           " had committed them";
  if (damage.by && lost_its_place(view, group, *damage.by))
    return "it could not commit them, as the group had gone on without it";
  return "no answer had come, so it was sent again";
}

// Why the blow had that effect; without one, what else it was.
std::string why(const View& view, const GroupSpec& group, const MemberSpec& member, const Damage& damage) {
  const PipelineSpec& pipeline = member.pipeline;
  if (damage.outputs > 0) return why_twice(view, group, damage);
  if (damage.blow.event == 0 && shares_its_input(group, pipeline))
    return "others in " + group.name + " were handed them, and do something else";
  if (member.deduplicate != Deduplicate::none) return "its own database had them already, so they were left out";
  if (pipeline.mode == DeliveryMode::at_most_once) return "their offsets were committed before the work";
  if (pipeline.transactional() && !pipeline.seeks_back)
    return "after an aborted transaction it went on behind them (on.abort)";
  return "";
}

void tell_damage(const Tale& tale, const Instance& of, const Damage& damage, std::vector<StoryLine>& lines) {
  constexpr std::size_t kNamed = 3;
  const std::string& name = of.member->pipeline.name;
  StoryLine line{damage.blow.at == kNever ? tale.view.now() : damage.blow.at, StoryKind::bad,
                 damage.outputs > 0 ? name + " does " + records_text(damage.records) + " of its input more than once"
                                    : name + " will never do " + records_text(damage.records) + " of its input"};
  std::vector<std::string> places = places_text(tale.view, damage);
  if (places.size() > kNamed) {
    places.resize(kNamed);
    places.emplace_back("others");
  }
  line.why = joined(places);
  for (const std::string& more : {damage.blow.text, why(tale.view, *of.group, *of.member, damage)})
    if (!more.empty()) line.why += "; " + more;
  line.weight = 97;
  line.cause = damage.blow.event;
  lines.push_back(std::move(line));
}

// Whole words: "g/1" is no part of "g/12".
bool holds_name(const std::string& text, std::size_t at, const std::string& name) {
  const auto goes_on = [&text](std::size_t i) {
    return i < text.size() &&
           (std::isalnum(static_cast<unsigned char>(text[i])) != 0 || text[i] == '-' || text[i] == '_');
  };
  return !goes_on(at + name.size()) && (at == 0 || !goes_on(at - 1));
}

void put_name(std::string& text, const std::string& from, const std::string& to) {
  for (std::size_t at = text.find(to); at != std::string::npos; at = text.find(to, at + 1))
    if (holds_name(text, at, to)) return;  // both of its clients are named here
  for (std::size_t at = text.find(from); at != std::string::npos; at = text.find(from, at + 1))
    if (holds_name(text, at, from)) text.replace(at, from.size(), to);
}

}  // namespace

void name_instances(const View& view, std::vector<StoryLine>& lines) {
  const auto& entries = view.scenario().timeline;
  for (const Host& host : view.hosts()) {
    const std::string name = instance_name(view, host.index);
    if (name == host.name) continue;
    for (StoryLine& line : lines) {
      const bool noted = std::any_of(entries.begin(), entries.end(), [&line](const Entry& entry) {
        return entry.verb == Verb::note && entry.text == line.text;
      });
      if (noted) continue;  // the user's own words
      put_name(line.text, host.name, name);
      put_name(line.why, host.name, name);
    }
  }
}

std::string instance_name(const View& view, HostIndex host) {
  const ConsumerDriver* driver = view.consumer_driver(host);
  return view.host(driver != nullptr && driver->member.pipeline.on() ? *driver->sender : host).name;
}

void tell_pipelines(const Tale& tale, std::vector<StoryLine>& lines) {
  for (const auto& [pipeline, verdict] : tale.verdict.pipelines) {
    if (verdict.unfounded > 0) {
      StoryLine& line = lines.emplace_back(StoryLine{
          verdict.unfounded_from, StoryKind::bad,
          pipeline + " writes " + records_text(verdict.unfounded) + " that " + (verdict.unfounded == 1 ? "is" : "are") +
              " made from aborted ones",
          "its consumer has isolation.level=read_uncommitted: it is handed records before their transaction ends"});
      line.weight = 97;
      line.tells_of("duplicated", pipeline);
    }
    for (const Damage& damage : damages_of(tale.view, tale.chronicle, tale.causes, verdict))
      tell_damage(tale, instance_of(tale.view.scenario(), pipeline), damage, lines);
  }
}

void name_blows(const View& view, const Verdict& verdict, const Chronicle& chronicle, Result& result) {
  if (verdict.pipelines.empty()) return;
  const Causes causes{view, chronicle};
  for (auto& [pipeline, figures] : result.effects)
    for (const Damage& damage : damages_of(view, chronicle, causes, verdict.pipelines.at(pipeline)))
      figures.harmed.push_back(
          {damage.records, damage.outputs, places_text(view, damage), damage.blow.text, damage.blow.at});
}

}  // namespace kafkasim::sim
