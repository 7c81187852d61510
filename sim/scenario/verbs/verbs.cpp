// The table of verbs. A new verb needs a row here, its keys in option_rows_timeline.cpp, and its action in
// sim/run/timeline/verb_actions.cpp.
#include "sim/scenario/verbs/verbs.hpp"

#include <array>

#include "sim/scenario/verbs/timeline_parts.hpp"

namespace kafkasim::sim {
namespace {

constexpr auto kNoKeys = nullptr;  // there is nothing but targets and `for`
constexpr bool kUndoable = true, kFinal = false;
constexpr auto kLetsGo = nullptr;  // of records that everybody has passed
constexpr bool kFault = true;

// Why the run keeps its old records for an entry; "" = it need not.
namespace keeps {

std::string power_loss(const Entry& /*entry*/, const Scenario& scenario) {
  return scenario.consumers.empty() ? "" : "a power loss can take a group's commits with it";
}
std::string lost_data(const Entry& /*entry*/, const Scenario& /*scenario*/) {
  return "a replica that lost its data reads the log from its start";
}
std::string resend(const Entry& /*entry*/, const Scenario& /*scenario*/) {
  return "records are sent again that were answered already";
}
std::string seek(const Entry& entry, const Scenario& /*scenario*/) {
  return entry.call.to == CallSpec::To::end ? "" : "a seek can go back to any record";
}
std::string commit(const Entry& entry, const Scenario& /*scenario*/) {
  return entry.call.offsets.empty() ? "" : "any offset can be committed";
}
std::string deleted(const Entry& /*entry*/, const Scenario& /*scenario*/) {
  return "records are deleted one by one, wherever a segment ends";
}
std::string moved(const Entry& /*entry*/, const Scenario& /*scenario*/) {
  return "a new replica copies the log from its start";
}
std::string reset(const Entry& entry, const Scenario& /*scenario*/) {
  const bool end =
      entry.verb == Verb::reset_offsets && entry.call.offsets.empty() && entry.call.to == CallSpec::To::end;
  return end ? "" : "a group can be set back to any record";
}

}  // namespace keeps

// clang-format off
constexpr VerbRow kVerbRows[] = {
    // verb, name, reads, can be undone, who keeps old records, weight in the story, its words, part, a fault
    {Verb::crash, "crash", kNoKeys, kUndoable, kLetsGo, 100,
     {"crashes", "crash"}, Part::none, kFault},
    {Verb::power_loss, "power_loss", kNoKeys, kUndoable, keeps::power_loss, 100,
     {"loses power", "lose power"}, Part::none, kFault},
    {Verb::shutdown, "shutdown", kNoKeys, kUndoable, kLetsGo, 95,
     {"shuts down gracefully", "shut down gracefully"}, Part::none, kFault},
    {Verb::start, "start", reads::start, kFinal, kLetsGo, 70, {"is started", "are started"}},
    {Verb::freeze, "freeze", kNoKeys, kUndoable, kLetsGo, 100,
     {"is paused (frozen)", "are paused (frozen)", "resumes", "resume"}, Part::none, kFault},
    {Verb::thaw, "thaw", kNoKeys, kFinal, kLetsGo, 85, {"resumes", "resume"}},
    {Verb::restart, "restart", reads::restart, kFinal, kLetsGo, 95,
     {"is restarted", "are restarted", "is running again", "are running again"}, Part::none, kFault},

    {Verb::isolate, "isolate", reads::isolate, kUndoable, kLetsGo, 100,
     {"is isolated", "are isolated", "is no longer isolated", "are no longer isolated"}, Part::links, kFault},
    {Verb::cut, "cut", reads::cut, kUndoable, kLetsGo, 100,
     {"is partitioned", "are partitioned", "is no longer partitioned", "are no longer partitioned"},
     Part::links, kFault},
    {Verb::partition, "partition", reads::partition, kUndoable, kLetsGo, 100,
     {"", "are split by a network partition"}, Part::links, kFault},
    {Verb::degrade, "degrade", reads::degrade, kUndoable, kLetsGo, 100,
     {"has a degraded link", "have degraded links", "has a normal link again", "have normal links again"},
     Part::links, kFault},
    {Verb::hold, "hold", reads::messages, kUndoable, kLetsGo, 95,
     {"has messages held back", "have messages held back"}, Part::links, kFault},
    {Verb::drop, "drop", reads::messages, kUndoable, kLetsGo, 95,
     {"has messages dropped", "have messages dropped"}, Part::links, kFault},
    {Verb::release, "release", reads::other_entry, kFinal, kLetsGo, 85},
    {Verb::heal, "heal", reads::other_entry, kFinal, kLetsGo, 85},
    {Verb::undo, "undo", reads::other_entry, kFinal, kLetsGo, 60},

    {Verb::slow_disk, "slow_disk", reads::slow_disk, kUndoable, kLetsGo, 95,
     {"has a slow disk", "have slow disks", "has normal disk speed again", "have normal disk speed again"},
     Part::disks, kFault},
    {Verb::fill_disk, "fill_disk", reads::disk_fault, kUndoable, keeps::lost_data, 100,
     {"has a full disk", "have full disks", "has free disk space again", "have free disk space again"},
     Part::disks, kFault},
    {Verb::fail_disk, "fail_disk", reads::disk_fault, kUndoable, keeps::lost_data, 100,
     {"has a disk failure", "have disk failures", "has a working disk again", "have working disks again"},
     Part::disks, kFault},
    {Verb::lose_data, "lose_data", reads::lose_data, kFinal, keeps::lost_data, 100,
     {"loses data", "lose data"}, Part::none, kFault},
    {Verb::clock, "clock", reads::clock, kUndoable, kLetsGo, 90,
     {"has clock skew", "have clock skew", "has the correct time again", "have the correct time again"},
     Part::none, kFault},

    {Verb::slow, "slow", reads::slow, kUndoable, kLetsGo, 90,
     {"processes slowly", "process slowly", "processes at normal speed again", "process at normal speed again"},
     Part::none, kFault},
    {Verb::sleep, "sleep", reads::sleep, kFinal, kLetsGo, 90,
     {"stops calling poll()", "stop calling poll()"}, Part::none, kFault},
    {Verb::rate, "rate", reads::rate, kUndoable, kLetsGo, 85,
     {"changes its rate", "change their rate", "returns to its previous rate", "return to their previous rate"}},
    {Verb::join, "join", reads::join, kFinal, kLetsGo, 90, {"joins", "join"}},
    {Verb::leave, "leave", reads::leave, kFinal, kLetsGo, 90, {"leaves", "leave"}},
    {Verb::send, "send", reads::send, kFinal, kLetsGo, 45, {"sends", "send"}},
    {Verb::resend, "resend", reads::resend, kFinal, keeps::resend, 60, {"resends", "resend"}},
    {Verb::flush, "flush", reads::flush, kFinal, kLetsGo, 45, {"calls flush()", "call flush()"}},
    {Verb::poll, "poll", reads::poll, kFinal, kLetsGo, 45, {"polls", "poll"}},
    {Verb::commit, "commit", reads::commit, kFinal, keeps::commit, 60, {"commits", "commit"}},
    {Verb::seek, "seek", reads::seek, kFinal, keeps::seek, 60, {"seeks", "seek"}},
    {Verb::pause, "pause", reads::pause, kFinal, kLetsGo, 85, {"calls pause()", "call pause()"}},
    {Verb::resume, "resume", reads::pause, kFinal, kLetsGo, 80, {"calls resume()", "call resume()"}},
    {Verb::unsubscribe, "unsubscribe", reads::pause, kFinal, kLetsGo, 90,
     {"unsubscribes", "unsubscribe"}},
    {Verb::subscribe, "subscribe", reads::subscribe, kFinal, kLetsGo, 90, {"subscribes", "subscribe"}},
    {Verb::begin, "begin", reads::transaction_call, kFinal, kLetsGo, 45,
     {"begins a transaction", "begin transactions"}},
    {Verb::abort, "abort", reads::transaction_call, kFinal, kLetsGo, 60,
     {"aborts its transaction", "abort their transactions"}},
    {Verb::send_offsets, "send_offsets", reads::send_offsets, kFinal, keeps::commit, 60,
     {"adds offsets to its transaction", "add offsets to their transactions"}},

    {Verb::elect, "elect", reads::elect, kFinal, kLetsGo, 90},
    {Verb::create_topic, "create_topic", reads::create_topic, kFinal, kLetsGo, 90},
    {Verb::add_partitions, "add_partitions", reads::add_partitions, kFinal, kLetsGo, 90},
    {Verb::alter_config, "alter_config", reads::alter_config, kFinal, kLetsGo, 90},
    {Verb::delete_records, "delete_records", reads::delete_records, kFinal, keeps::deleted, 90},
    {Verb::reset_offsets, "reset_offsets", reads::reset_offsets, kFinal, keeps::reset, 90},
    {Verb::delete_group, "delete_group", reads::delete_group, kFinal, keeps::reset, 90},
    {Verb::reassign, "reassign", reads::reassign, kFinal, keeps::moved, 90},

    {Verb::fence, "fence", reads::transaction_call, kFinal, kLetsGo, 90},
    {Verb::abort_transaction, "abort_transaction", reads::abort_transaction, kFinal, kLetsGo, 90},

    {Verb::wait, "wait", reads::wait, kFinal, kLetsGo, 45},
    {Verb::expect, "expect", reads::expect, kFinal, kLetsGo, 0},
    {Verb::note, "note", reads::note, kFinal, kLetsGo, 98},
};
// clang-format on

// By number, for the hot path.
constexpr auto kByVerb = [] {
  std::array<std::uint8_t, std::size(kVerbRows)> rows{};
  for (std::size_t i = 0; i < std::size(kVerbRows); ++i)
    rows[static_cast<std::size_t>(kVerbRows[i].verb)] = static_cast<std::uint8_t>(i);
  return rows;
}();

static_assert(
    [] {
      for (std::size_t verb = 0; verb < kByVerb.size(); ++verb)
        if (static_cast<std::size_t>(kVerbRows[kByVerb[verb]].verb) != verb) return false;
      return true;
    }(),
    "each verb has one row");

}  // namespace

std::span<const VerbRow> verb_rows() { return kVerbRows; }

const VerbRow& row_of(Verb verb) { return kVerbRows[kByVerb[static_cast<std::size_t>(verb)]]; }

}  // namespace kafkasim::sim
