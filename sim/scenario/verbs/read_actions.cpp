// What an entry of the timeline does: its verb, the target and what stands beside it.
#include <algorithm>

#include "sim/common/util/strings.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/model/call_outcomes.hpp"
#include "sim/scenario/model/client_verbs.hpp"
#include "sim/scenario/model/control_verbs.hpp"
#include "sim/scenario/model/network_verbs.hpp"
#include "sim/scenario/model/process_verbs.hpp"
#include "sim/scenario/sections/read_racks.hpp"
#include "sim/scenario/verbs/timeline_parts.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"

namespace kafkasim::sim {

namespace {

/// What `gets` may say: ok, an exception's name, an error code.
void read_gets(Context& context, const SectionReader& section, Entry& entry) {
  if (section.option("gets") == nullptr || !section.read("gets", entry.gets)) return;
  if (!is_call_outcome(entry.gets))
    context.error(
        section.field("gets")->value.place,
        in_quotes(entry.gets) +
            " is not ok, an exception (such as CommitFailedException) or an error code (such as OFFSET_OUT_OF_RANGE)" +
            hint(entry.gets, error_names()));
}

}  // namespace

void verbs::Heal::read(ActionReader& in) {
  all_faults = in.head.value.is_text() && in.head.value.text == "all";
  if (!all_faults) Reversal::read(in);
}

/// `heal: ID`, `release: ID`, `undo: ID`.
void verbs::Reversal::read(ActionReader& in) {
  const Node& node = in.head.value;
  Context& context = in.context;
  if (!node.is_text()) {
    context.error(node.place, "the value must be the id of a timeline entry");
    return;
  }
  id = node.text;
  const auto found = context.ids.find(node.text);
  if (found == context.ids.end()) {
    context.error(node.place,
                  "no timeline entry has the id " + in_quotes(node.text) + hint(node.text, keys_of(context.ids)));
    return;
  }
  if (found->second == nullptr) return;  // reported there
  const Verb& other = *found->second;
  if (in.entry.is<verbs::Release>() && !other.is<Hold>())
    context.error(node.place, in_quotes(node.text) + " is not a 'hold' entry, so it has no messages to release");
  else if (in.entry.is<verbs::Heal>() && other.affects != Affects::links)
    context.error(node.place, in_quotes(node.text) + " is not a network fault; use 'undo' instead of 'heal'");
  else if (!other.undoable)
    context.error(node.place, in_quotes(node.text) + " cannot be undone");
}

void verbs::Join::read(ActionReader& in) {
  const SectionReader& section = in.section;
  Entry& entry = in.entry;
  const auto names = section.items("join");
  members = 1;
  section.read("members", members);
  for (const Node* name : names) {
    const GroupSpec* const joined = in.context.group_of_application(name->text);
    const auto found = std::find_if(in.groups.begin(), in.groups.end(),
                                    [&](const GroupSpec& g) { return g.name == name->text || &g == joined; });
    if (found == in.groups.end()) {
      in.context.error(name->place,
                       "unknown group " + in_quotes(name->text) + hint(name->text, keys_of(in.context.groups)));
      continue;
    }
    Target target;
    target.kind = TargetKind::client;
    target.name = target.text = found->name;
    if (entry.targets.empty()) member = found->prototype;
    entry.targets.push_back(std::move(target));
  }
  for (const std::string_view key : {"topics", "pattern", "on.revoked", "on.lost", "on.assigned", "static", "config",
                                     "process", "process.poll", "poll.every", "commit", "rack"})
    if (entry.targets.size() > 1 && section.has(key))
      section.error(key, "'join' allows overrides only with a single group");
  read_member_rack(in.context, section, member);
  read_member(in.context, section, member);
  member.start = DurationRange{};
  member.manual_start = false;
}

void verbs::Leave::read(ActionReader& in) { check_clients(in, false); }

void verbs::Wait::read(ActionReader& in) {
  in.section.read("within", within);
  const Node* node = in.section.text("wait");
  if (node == nullptr) return;
  const std::string_view text = trimmed(node->text);
  const bool comparison = text.find_first_of("(<>=") != std::string_view::npos;
  const bool number = !text.empty() && text[0] >= '0' && text[0] <= '9';
  if (!number || comparison) {
    condition = {std::string(text), node->place};
    if (text.empty()) in.context.error(node->place, "'wait' needs a condition or a duration");
    return;
  }
  const auto draw = read_draw(text);
  if (!draw) {
    in.context.error(node->place, draw.error());
    return;
  }
  duration = *draw;
  if (in.section.has("within")) in.section.error("within", "'within' is allowed only when 'wait' has a condition");
}

void verbs::Restart::read(ActionReader& in) {
  ProcessStart::read(in);
  const SectionReader& section = in.section;
  section.read("down", down);
  section.read("one_by_one", one_by_one);
  section.read("between", between);
  if (const Node* node = section.text("next.when")) {
    next_when = {std::string(trimmed(node->text)), node->place};
    if (next_when.text.empty()) in.context.error(node->place, "'next.when' needs a condition");
  }
  for (const std::string_view key : {"between", "next.when"})
    if (!one_by_one && section.wrote(key)) section.error(key, in_quotes(key) + " needs 'one_by_one: true'");
}

void verbs::Slow::read(ActionReader& in) {
  check_clients(in, false);
  in.section.read("process", process);
  per_poll = in.section.get<std::string>("per") == "poll";
  if (!in.section.wrote("process")) in.section.error("slow", "'slow' needs 'process': the time per record");
}

void verbs::Sleep::read(ActionReader& in) {
  check_clients(in, false);
  if (!in.section.wrote("for")) in.section.error("sleep", "'sleep' needs 'for': the time to block the consumer");
}

void verbs::Rate::read(ActionReader& in) {
  check_clients(in, true);
  in.section.read("to", to);
  if (!in.section.wrote("to")) in.section.error("rate", "'rate' needs 'to': the new rate");
}

void verbs::Expect::read(ActionReader& in) { lines = read_expect(in.context, in.head.value); }

void verbs::Note::read(ActionReader& in) { in.section.read("note", text); }

void read_action(ActionReader& in, const VerbReader& reader) {
  if (in.section.option(in.head.key)->kind == ValueKind::targets)
    in.entry.targets = read_target_list(in.context, in.head.value);
  if (in.section.option("for") != nullptr) in.section.read("for", in.entry.lasts);
  reader.create(in.entry, &in);
  read_gets(in.context, in.section, in.entry);
  if (!in.entry.id.empty()) in.context.entry_targets[in.entry.id] = in.entry.targets;
}

}  // namespace kafkasim::sim
