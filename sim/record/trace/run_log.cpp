// The log on standard error, through spdlog, with the simulated clock.
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/record/trace/trace_log.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {
namespace {

template <class... What>
constexpr bool is_one_of(std::size_t kind) {
  return ((kind == kNoteKind<What>) || ...);
}

LogLevel level_of(std::size_t kind) {
  const bool turn = is_one_of<PartitionChanged, BrokerFencing, BrokerRegistered, LogTruncated, BatchFailed,
                              RecordsRejected, ConsumerException, BecameLeader, BecameFollower, BrokerStateChanged,
                              GroupStateChanged, ConnectionLost, PartitionsAssigned, PartitionsRevoked,
                              ProducerIdentity, Decided, ControllerChanged, QuorumRoleChanged, ZooKeeperEvent>(kind);
  return turn ? LogLevel::info : LogLevel::debug;
}

// The verdict tells what a run did: a warning is only what an operator chose and may regret.
LogLevel level_of(const Note& note) {
  // Decisions about single batches and segments are as frequent as those.
  const auto* decided = get_if<Decided>(&note);
  if (decided != nullptr && is_frequent(decided->decision)) return LogLevel::debug;
  const auto* change = get_if<PartitionChanged>(&note);
  return change != nullptr && change->unclean ? LogLevel::warn : level_of(note.index());
}

}  // namespace

RunLog::RunLog(std::ostream& stream, const std::string& level) : sink_{stream, level} {}

bool RunLog::watches_events() const { return sink_.accepts(LogLevel::trace); }

bool RunLog::watches(std::size_t note_kind) const {
  const bool may_warn = note_kind == kNoteKind<PartitionChanged>;
  return sink_.accepts(may_warn ? LogLevel::warn : level_of(note_kind));
}

void RunLog::executing(const World& world, std::uint64_t number, const Event& event) {
  if (!sink_.accepts(LogLevel::trace)) return;
  sink_.write(LogLevel::trace, clock_text(event.at) + " #" + std::to_string(number) + " " +
                                   std::string{event_name(event.kind)} + " " + std::string{actor_text(world, event)} +
                                   " " + message_text(world, event));
}

void RunLog::noted(const World& world, HostIndex who, const Note& note) {
  const LogLevel level = level_of(note);
  if (!sink_.accepts(level)) return;
  JsonWriter json{JsonWriter::Style::one_line};
  write_note(json, world, who, note);
  sink_.write(level, clock_text(world.now()) + " " + world.hosts.at(who).name + " " + json.take());
}

}  // namespace kafkasim::sim
