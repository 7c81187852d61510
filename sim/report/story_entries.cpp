#include <algorithm>
#include <map>
#include <utility>

#include "sim/fault/timeline.hpp"
#include "sim/host/host.hpp"
#include "sim/record/chronicle.hpp"
#include "sim/report/story.hpp"
#include "sim/report/story_causes.hpp"
#include "sim/scenario/kafka_settings.hpp"
#include "sim/scenario/scenario.hpp"
#include "sim/scenario/verbs.hpp"
#include "sim/text/number_text.hpp"
#include "sim/view.hpp"
#include "sim/workload/drivers.hpp"

namespace kafkasim::sim {
namespace {

std::string targets_text(const std::vector<Target>& targets) {
  std::vector<std::string> texts;
  for (const Target& target : targets) texts.push_back(target.text);
  return joined(texts);
}

std::string how_long(const Entry& entry, const EntryState& state) {
  if (!entry.lasts) return "";
  const Duration span = state.ended != kNever ? state.ended - state.struck : entry.lasts->low;
  return " for " + short_duration(span);
}

// The role a target had, when that says more than its name.
std::string role(const Entry& entry) {
  const bool named = std::all_of(entry.targets.begin(), entry.targets.end(), [](const Target& target) {
    return target.kind == TargetKind::broker || target.kind == TargetKind::client ||
           target.kind == TargetKind::clients || target.kind == TargetKind::all_brokers;
  });
  return named ? "" : targets_text(entry.targets);
}

// What the struck brokers led: "leader of orders-0"; where others are named beside it, "broker 2 leads orders-0".
std::string led_by(const Tale& tale, const std::vector<HostIndex>& hosts, bool alone, Instant at) {
  std::vector<std::pair<HostIndex, std::vector<std::string>>> led;
  for (const TopicId topic : tale.view.topics_of_interest())
    for (const TopicPartition tp : tale.view.partitions(topic)) {
      // Just before the blow: what follows from it may be of the same instant.
      const PartitionRegistration* then = tale.causes.registration(tp, at - Duration{1});
      if (then == nullptr || !then->leader.known()) continue;
      const HostIndex leader = tale.causes.host_of(then->leader);
      if (std::find(hosts.begin(), hosts.end(), leader) == hosts.end()) continue;
      auto of = std::find_if(led.begin(), led.end(), [&](const auto& one) { return one.first == leader; });
      if (of == led.end()) of = led.insert(led.end(), {leader, {}});
      of->second.push_back(tale.view.names().name(tp));
    }
  std::vector<std::string> texts;
  for (const auto& [leader, names] : led) {
    const std::string what = names.size() <= 3 ? joined(names) : std::to_string(names.size()) + " partitions";
    texts.push_back((alone ? "leader of " : tale.view.host(leader).name + " leads ") + what);
  }
  return joined(texts);
}

std::string degraded(const Entry& entry) {
  const DegradeSpec& worse = entry.degrade;
  std::vector<std::string> parts;
  if (worse.latency.first > 0) parts.push_back("+" + short_duration(Duration{worse.latency.first}));
  if (worse.jitter.first > 0) parts.push_back("jitter " + short_duration(Duration{worse.jitter.first}));
  if (worse.loss.numerator > 0)
    parts.push_back("loss " + std::to_string(worse.loss.numerator) + "/" + std::to_string(worse.loss.denominator));
  if (worse.bandwidth_bits > 0) parts.push_back(size_text(worse.bandwidth_bits / 8) + "/s");
  return joined(parts);
}

// "Fetch requests from broker 2 are held back".
std::string messages(const Entry& entry) {
  std::string text = (entry.messages.count ? grouped(*entry.messages.count) + " " : "") + entry.text;
  if (entry.messages.count != 1) text += "s";
  if (!entry.from.empty()) text += " from " + targets_text(entry.from);
  if (!entry.to.empty()) text += " to " + targets_text(entry.to);
  text += entry.messages.count == 1 ? " is" : " are";
  return text + (entry.verb == Verb::hold ? " held back" : " dropped");
}

std::string setting_in(const TopicConfig& config, const std::string& setting) {
  for (const auto& [name, value] : setting_values(config))
    if (name == setting) return value;
  return "";
}

// "min.insync.replicas from 1 to 3": what it was when the topic was made, or changed before.
std::string altered(const View& view, const Entry& entry, const std::string& setting) {
  std::string before;
  for (const TopicSpec& topic : view.scenario().topics)
    if (topic.name == entry.topic.name) before = setting_in(topic.config, setting);
  const auto& entries = view.scenario().timeline;
  const auto& states = view.timeline().entries;
  const Instant struck = states[static_cast<std::size_t>(&entry - entries.data())].struck;
  for (std::size_t i = 0; i < entries.size(); ++i) {
    const Entry& other = entries[i];
    const bool sets = other.verb == Verb::create_topic ||
                      (other.verb == Verb::alter_config &&
                       std::find(other.settings.begin(), other.settings.end(), setting) != other.settings.end());
    if (sets && other.topic.name == entry.topic.name && states[i].struck < struck)
      before = setting_in(other.topic.config, setting);
  }
  const std::string after = setting_in(entry.topic.config, setting);
  return setting + (before.empty() ? "" : " from " + before) + (after.empty() ? "" : " to " + after);
}

std::string offsets_text(const CallSpec& call) {
  std::vector<std::string> parts;
  for (const auto& [at, offset] : call.offsets)
    parts.push_back(at.topic + "-" + std::to_string(at.partition) + " at " + grouped(offset));
  return joined(parts);
}

// "orders, audit-0"
std::string partitions_text(const std::vector<AssignedPartition>& partitions) {
  std::vector<std::string> names;
  for (const AssignedPartition& one : partitions)
    names.push_back(one.partition < 0 ? one.topic : one.topic + "-" + std::to_string(one.partition));
  return joined(names);
}

std::string seek_text(const CallSpec& call) {
  if (!call.offsets.empty()) return offsets_text(call);
  const std::string where = call.partitions.empty() ? "" : partitions_text(call.partitions) + " ";
  if (call.to == CallSpec::To::beginning) return where + "to the beginning";
  if (call.to == CallSpec::To::end) return where + "to the end";
  if (call.to == CallSpec::To::offset) return where + "to " + grouped(call.offset);
  const std::string span = short_duration(std::max(call.time.time, -call.time.time));
  if (!call.time.from_now) return where + "to the time " + span;
  return where + "to " + span + (call.time.time < Duration{} ? " ago" : " from now");
}

// Why a broker said no, where its answer alone leaves that open.
std::string refusal(const Entry& entry, const std::string& got) {
  if (got == "INVALID_REPLICATION_FACTOR") return ": fewer brokers are there than copies are wanted";
  if (got == "INVALID_PARTITIONS" && entry.verb == Verb::add_partitions) return ": a topic can only grow";
  if (got == "OFFSET_OUT_OF_RANGE" && entry.verb == Verb::delete_records) return ": the log ends below that offset";
  if (got == "ELECTION_NOT_NEEDED") return ": it leads already";
  if (got == "PREFERRED_LEADER_NOT_AVAILABLE") return ": the preferred leader is away, or not in sync";
  if (got == "GROUP_ID_NOT_FOUND") return ": there is no such group any more";
  return "";
}

// What came of a call that did not go well.
std::string outcome_text(const Entry& entry, const std::string& got) {
  if (got == "no such open transaction") return "no transaction was open there";
  if (got.starts_with("has not ")) return "it " + got;
  if (got.find(" is no") != std::string::npos) return got;
  if (got == "not running") return "it was not running";
  if (got == "the process ended") return "its process ended before";
  const bool in_use = got == "UNKNOWN_MEMBER_ID" || got == "NON_EMPTY_GROUP";
  if (in_use && entry.verb == Verb::reset_offsets)
    return "gets " + got + ": offsets are reset only while nobody is in the group";
  if (in_use && entry.verb == Verb::delete_group) return "gets " + got + ": somebody is in the group";
  return "gets " + got + refusal(entry, got);
}

// A member that has no partition yet pauses none.
bool pauses_nothing(const Tale& tale, const EntryState& state, Instant at) {
  const auto& all = tale.chronicle.paused();
  return std::none_of(all.begin(), all.end(), [&](const PausedPartition& one) {
    return one.until > at && std::find(state.hosts.begin(), state.hosts.end(), one.who) != state.hosts.end();
  });
}

// What he asked for and did not get, or heard nothing of, did not happen.
class OperatorAction {
 public:
  OperatorAction(const View& view, const Entry& entry, const EntryState& state)
      : view_{view},
        entry_{entry},
        in_vain_{!state.got.empty() ? state.got != "ok" : state.status == EntryStatus::started} {}

  std::string text() const {
    const CallSpec& call = entry_.call;
    switch (entry_.verb) {
      case Verb::create_topic:
        return in_vain_ ? does("create") + "topic " + entry_.topic.name : "topic " + entry_.topic.name + " is created";
      case Verb::add_partitions: {
        const int count = entry_.topic.partitions;
        const std::string what = " to " + std::to_string(count) + (count == 1 ? " partition" : " partitions");
        return in_vain_ ? does("grow") + entry_.topic.name + what : entry_.topic.name + " grows" + what;
      }
      case Verb::alter_config:
        return settings();
      case Verb::delete_group:
        return does("delete") + "group " + call.group;
      case Verb::reset_offsets:
        return does("reset") + call.group +
               (!call.offsets.empty()     ? ": "
                : call.partitions.empty() ? " "
                                          : " in ") +
               seek_text(call);
      case Verb::delete_records:
        return does("delete") + (call.offset < 0 ? "all records of " : "the records of ") +
               partitions_text(entry_.partitions) + (call.offset < 0 ? "" : " below " + grouped(call.offset));
      case Verb::reassign:
        return move();
      case Verb::fence:
        return does("fence") + targets_text(entry_.targets);
      case Verb::abort_transaction:
        return does("abort") + "a transaction in " + partitions_text(entry_.partitions);
      default:
        return std::string{entry_.unclean ? "unclean" : "preferred"} + " election of " +
               partitions_text(entry_.partitions) + " asked for";
    }
  }

 private:
  std::string does(const std::string& verb) const {
    return "the operator " + (in_vain_ ? "tries to " + verb : verb + "s") + " ";
  }

  std::string settings() const {
    std::string whose = entry_.topic.name;
    std::vector<std::string> changes = entry_.settings;
    if (entry_.broker)
      whose = *entry_.broker == 0 ? "all brokers" : "broker " + std::to_string(*entry_.broker);
    else
      for (std::string& setting : changes) setting = altered(view_, entry_, setting);
    return (in_vain_ ? does("change") + "settings of " + whose : "settings of " + whose + " change") + ": " +
           joined(changes);
  }

  std::string move() const {
    std::vector<std::string> ids;
    for (const int id : entry_.replicas) ids.push_back(std::to_string(id));
    if (ids.empty()) return does("take") + "the move of " + partitions_text(entry_.partitions) + " back";
    return does("move") + partitions_text(entry_.partitions) + " to broker" + (ids.size() == 1 ? " " : "s ") +
           joined(ids);
  }

  const View& view_;
  const Entry& entry_;
  bool in_vain_;
};

// "billing/1 commits orders-0 at 20", "billing/1 seeks to the beginning".
std::string member_call(const View& view, const Entry& entry, const EntryState& state) {
  const std::string who = state.hosts.empty() ? targets_text(entry.targets) : hosts_text(view, state.hosts);
  std::string text = who + " " + verb_word(entry, state.hosts.size() != 1);
  if (entry.verb == Verb::commit && !entry.call.offsets.empty()) text += " " + offsets_text(entry.call);
  if (entry.verb == Verb::seek) text += " " + seek_text(entry.call);
  const bool some = !entry.call.partitions.empty() && (entry.verb == Verb::pause || entry.verb == Verb::resume);
  if (some) text += " " + partitions_text(entry.call.partitions);
  if (!entry.call.topics.empty()) text += " to " + joined(entry.call.topics);
  return text + (entry.call.async ? " without waiting" : "");
}

// "broker 1 and p cannot reach broker 2, broker 3 and controller".
std::string sides_text(const std::vector<std::vector<Target>>& sides) {
  std::vector<std::string> texts;
  for (const std::vector<Target>& side : sides) texts.push_back(targets_text(side));
  if (texts.size() == 2) return texts[0] + " cannot reach " + texts[1];
  std::string text;
  for (const std::string& side : texts) text += (text.empty() ? "" : " | ") + side;
  return text + ": no side can reach another";
}

// Records without a value: " that deletes anna", ", 2 of them delete anna and bob".
std::string deletions(const SendSpec& send) {
  constexpr std::size_t kNamed = 3;
  std::vector<std::string> keys;
  for (const auto& batch : send.batches)
    for (const GivenRecord& record : batch)
      if (record.key && !record.value) keys.push_back(*record.key);
  if (keys.empty()) return "";
  const std::string what = keys.size() <= kNamed ? joined(keys) : std::to_string(keys.size()) + " keys";
  const bool all = static_cast<std::int64_t>(keys.size()) == records_of(send);
  return (all ? std::string{" that "} : ", " + std::to_string(keys.size()) + " of them ") +
         (keys.size() == 1 ? "deletes " : "delete ") + what;
}

std::string action(const View& view, const Entry& entry, const EntryState& state) {
  if (entry.verb == Verb::partition) return sides_text(entry.sides) + how_long(entry, state);
  if (by_operator(entry.verb)) return OperatorAction{view, entry, state}.text();
  if (entry.verb == Verb::hold || entry.verb == Verb::drop) return messages(entry) + how_long(entry, state);
  if (entry.verb == Verb::release) return "what '" + entry.undo_id + "' held back is delivered";
  if (entry.verb == Verb::note) return entry.text;
  if (entry.verb == Verb::heal) return entry.heal_all ? "all links heal" : "'" + entry.undo_id + "' heals";
  if (entry.verb == Verb::undo) return "'" + entry.undo_id + "' is undone";
  if (entry.verb == Verb::send || entry.verb == Verb::resend) {
    const std::int64_t records = records_of(entry.send);
    return targets_text(entry.targets) + (state.hosts.size() > 1 ? " send " : " sends ") + grouped(records) +
           (records == 1 ? " record" : " records") + (entry.verb == Verb::resend ? " again" : "") +
           deletions(entry.send) +
           (!entry.send.commits   ? ""
            : *entry.send.commits ? " in a transaction"
                                  : " in a transaction that it aborts");
  }
  if (on_consumer(entry.verb)) return member_call(view, entry, state);
  if (const std::string rate = entry.verb == Verb::rate ? rate_text(entry.rate) : ""; !rate.empty())
    return hosts_text(view, state.hosts) + (state.hosts.size() == 1 ? " sends " : " send ") + rate +
           how_long(entry, state);
  std::string text = state.hosts.empty() ? targets_text(entry.targets) : hosts_text(view, state.hosts);
  text += " " + verb_word(entry, state.hosts.size() != 1);
  if (entry.verb == Verb::cut && !entry.from.empty()) {
    text += " from " + targets_text(entry.from);
    if (entry.direction == Direction::out) text += " (what it sends)";
    if (entry.direction == Direction::in) text += " (what it is sent)";
  }
  if (entry.verb == Verb::degrade) {
    if (!entry.to.empty()) text += " to " + targets_text(entry.to);
    text += ": " + degraded(entry);
  }
  return text + how_long(entry, state);
}

}  // namespace

std::string verb_word(const Entry& entry, bool several) {
  const VerbWords& words = row_of(entry.verb).words;
  return several ? words.several : words.one;
}
std::string verb_name(const Entry& entry) { return std::string{row_of(entry.verb).name}; }

namespace {

std::string label_of(const Entry& entry) {
  return entry.id.empty() ? verb_name(entry) + " in line " + std::to_string(entry.place.line) : "'" + entry.id + "'";
}

// Those whose turn did not come before the run ended.
std::vector<HostIndex> not_restarted(const Entry& entry, const EntryState& state) {
  const bool under_way = entry.verb == Verb::restart && entry.one_by_one && state.status == EntryStatus::started;
  if (!under_way || state.restarted >= state.hosts.size()) return {};
  return {state.hosts.begin() + static_cast<std::ptrdiff_t>(state.restarted), state.hosts.end()};
}

// A fault of the same kind still has these machines when this one is over.
bool lasts_on(const Tale& tale, std::size_t entry) {
  const auto& entries = tale.view.scenario().timeline;
  const auto& states = tale.view.timeline().entries;
  const EntryState& over = states[entry];
  for (std::size_t i = 0; i < entries.size(); ++i) {
    const EntryState& other = states[i];
    const bool in_force = other.struck <= over.ended && (other.ended == kNever || other.ended > over.ended);
    if (i == entry || entries[i].verb != entries[entry].verb || !in_force) continue;
    if (targets_text(entries[i].from) != targets_text(entries[entry].from)) continue;
    const auto has = [&other](HostIndex host) {
      return std::find(other.hosts.begin(), other.hosts.end(), host) != other.hosts.end();
    };
    if (std::all_of(over.hosts.begin(), over.hosts.end(), has)) return true;
  }
  return false;
}

// An entry below one that is never over does not happen either.
void tell_what_never_happened(const Tale& tale, std::vector<StoryLine>& lines) {
  const auto& entries = tale.view.scenario().timeline;
  const auto& states = tale.view.timeline().entries;
  std::vector<std::string> never, reasons;
  for (std::size_t i = 0; i < entries.size(); ++i) {
    const bool waits = entries[i].verb == Verb::wait;
    if (const std::vector<HostIndex> left = not_restarted(entries[i], states[i]); !left.empty()) {
      never.push_back("the restart of " + hosts_text(tale.view, left));
      if (!entries[i].condition.empty()) reasons.push_back(entries[i].condition + " never held");
    }
    if (states[i].struck != kNever || entries[i].verb == Verb::expect) continue;
    // A wait that ran out of time has failed, and one that never began has nothing to say.
    if (waits && (states[i].status != EntryStatus::started || entries[i].wait_for)) continue;
    never.push_back(label_of(entries[i]));
    std::string why;
    const When& when = entries[i].when;
    if (waits) why = entries[i].condition + " never held";
    if (when.kind == When::Kind::condition && !waits)
      why = when.condition + " never held" + (when.lasting > Duration{} ? " for " + short_duration(when.lasting) : "");
    if (!waits && when.kind == When::Kind::previous && i > 0 &&
        (states[i - 1].struck != kNever || entries[i - 1].verb == Verb::wait))
      why = label_of(entries[i - 1]) + " was never over";
    if (!why.empty() && std::find(reasons.begin(), reasons.end(), why) == reasons.end()) reasons.push_back(why);
  }
  if (never.empty()) return;
  StoryLine line{tale.view.now(), StoryKind::bad, "never happened: " + joined(never), joined(reasons)};
  line.weight = 96;
  lines.push_back(std::move(line));
}

// A failed log directory is opened again with the next process only.
bool stays_offline(const Tale& tale, const std::vector<HostIndex>& hosts, const Happening& end) {
  bool offline = false;
  for (const Happening& one : tale.chronicle.all()) {
    if (one.at > end.at || std::find(hosts.begin(), hosts.end(), one.who) == hosts.end()) continue;
    if (std::holds_alternative<DirTurn>(one.what)) offline = true;
    if (const auto* process = std::get_if<ProcessTurn>(&one.what))
      offline = offline && process->state != ProcessTurn::State::down;
  }
  return offline;
}

}  // namespace

void tell_entries(const Tale& tale, std::vector<StoryLine>& lines) {
  const View& view = tale.view;
  std::map<std::size_t, std::uint64_t> began;  // entry -> event
  for (const Happening& one : tale.chronicle.all()) {
    const auto* turn = std::get_if<EntryTurn>(&one.what);
    if (turn == nullptr || turn->entry == EntryTurn::kNothing) continue;
    const Entry& entry = view.scenario().timeline[turn->entry];
    const EntryState& state = view.timeline().entries[turn->entry];
    const VerbRow& row = row_of(entry.verb);
    if (entry.verb == Verb::expect || entry.verb == Verb::wait) continue;
    StoryLine line{one.at, row.fault ? StoryKind::fault : StoryKind::action, ""};
    line.event = line.last_event = one.event;
    line.reacts = turn->reacts;
    if (turn->ended) {
      const std::string end = state.hosts.size() == 1 ? row.words.end : row.words.end_several;
      if (end.empty() || lasts_on(tale, turn->entry)) continue;
      line.text = hosts_text(view, state.hosts) + " " + end;
      if (entry.verb == Verb::cut && !entry.from.empty()) line.text += " to " + targets_text(entry.from);
      line.why = "after " + short_duration(state.ended - state.struck);
      if (stays_offline(tale, state.hosts, one)) line.why += "; its log directory stays offline until it starts again";
      line.weight = row.weight - 25;
      line.cause = began[turn->entry];
      lines.push_back(std::move(line));
      continue;
    }
    began[turn->entry] = one.event;
    line.text = action(view, entry, state);
    constexpr std::string_view kAll = "everybody else";
    if (const std::size_t at = line.text.find(kAll); entry.except_clients && at != std::string::npos)
      line.text.replace(at, kAll.size(), "everybody but clients");
    // Of a poll that is made again and again the first answer alone would mislead.
    if (const auto got = tale.chronicle.polled().find(turn->entry);
        got != tale.chronicle.polled().end() && entry.when.kind != When::Kind::every)
      line.text += (state.hosts.size() == 1 ? " and gets " : " and get ") + got->second;
    line.why = role(entry);
    const bool brokers = !state.hosts.empty() && view.host(state.hosts.front()).role == Role::broker;
    if (line.why.empty() && brokers && row.fault && entry.verb != Verb::restart)
      line.why = led_by(tale, state.hosts, state.hosts.size() == 1 && entry.from.empty(), one.at);
    if (entry.verb == Verb::degrade && entry.degrade.loss.numerator > 0)
      line.why += std::string{line.why.empty() ? "" : "; "} + "TCP sends again what is lost, after 200 ms or more";
    if (!state.got.empty() && state.got != "ok") line.why = outcome_text(entry, state.got);
    if (entry.verb == Verb::add_partitions && state.got == "ok") line.why = "what was written before stays where it is";
    if (state.got.empty() && by_operator(entry.verb) && state.status == EntryStatus::started)
      line.why = "no answer comes";
    if (entry.verb == Verb::pause && state.got == "ok" && pauses_nothing(tale, state, one.at))
      line.why = "no partition was assigned yet: that pauses nothing";
    if (entry.verb == Verb::note) line.why = "a note";  // what it says need not have happened
    if (entry.when.kind == When::Kind::every)
      line.why += (line.why.empty() ? "" : "; ") + std::string{"every "} + short_duration(entry.when.period);
    line.weight = row.weight;
    line.entry = entry.id;
    lines.push_back(std::move(line));
  }
  tell_what_never_happened(tale, lines);
}

}  // namespace kafkasim::sim
