// A step of an explanation. Code reads its typed fields, and only prints its clause.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/ids.hpp"
#include "core/base/special_members.hpp"
#include "core/protocol/decision.hpp"
#include "sim/common/text/message.hpp"
#include "sim/record/facts/impairment.hpp"
#include "sim/record/facts/waits.hpp"
#include "sim/record/result/cause.hpp"

namespace kafkasim::sim {

struct Span {
  Instant begin{};
  Instant end{};
};

/// The time from the earliest begin to the latest end. `spans` is not empty.
Span envelope(const std::vector<Span>& spans);

/// The time that both spans cover. It is negative if they are apart.
Duration shared_time(Span a, Span b);

/// What a step states. The names are part of the JSON output.
enum class StepKind : std::uint8_t {
#define KAFKASIM_STEP(name) name,
#include "sim/record/result/steps/step_kinds.inc"
#undef KAFKASIM_STEP
};

std::string_view name(StepKind kind);

/// What a fault did to the records of a finding. Another step proves it.
enum class FaultEffect : std::uint8_t {
  none,               // no step proves an effect
  led_to_step,        // the other step says what followed
  before_flush,       // the broker had the records only in its page cache
  before_append,      // the broker never appended them
  follower_stopped,   // the next leader did not run
  fetches_blocked,    // the next leader could not reach the leader
  fetches_delayed,    // its link to the leader was slow
  before_fetch,       // the leader failed before the next one had fetched them
  before_response,    // the response to an append did not reach the producer
  before_processing,  // the consumer failed between the commit and the processing
  before_output,      // the pipeline failed between the commit and its output
  before_commit,      // the consumer failed between the delivery and the commit
  isolated,           // the producer could not reach the broker until the records expired
};

struct FindingStep {
  /// A brief reason has the leading step and the detail.
  enum class Emphasis : std::uint8_t { none, lead, detail };
  /// What it compares the rate of written records with.
  enum class Rates : std::uint8_t { none, measured, capacity };

  FindingStep();
  /// The next two constructors make a fact.
  FindingStep(std::string_view id, std::initializer_list<MessageArgument> arguments = {});
  FindingStep(Message fact);
  FindingStep(StepKind step_kind, Message wording, Stamp time = {}, std::vector<HostIndex> machines = {});
  SPECIAL_MEMBERS(FindingStep);

  StepKind kind = StepKind::fact;
  Message clause;
  Stamp stamp;                          // of the event, or the begin of the state; unknown if the step has no own time
  std::vector<HostIndex> hosts;         // the machines of the step
  std::vector<std::string> host_names;  // their names, for code that has only the result
  Emphasis emphasis = Emphasis::none;

  ImpairmentId fault;  // of a fault: itself; of another step: the fault that has led to it
  FaultEffect effect = FaultEffect::none;
  StepKind proof = StepKind::fault;  // the kind of the step that proves `effect`

  Decision decision = Decision::none;

  // Of a step in Finding::causes.
  Cause cause = Cause::unknown;
  std::optional<Span> period;  // from the first to the last sample in which it held

  Rates rates = Rates::none;
  Span rate_period{};

  std::optional<WaitKind> state;  // that the clause describes
  /// Of a state: Wait::limit, if that is a time, such as linger.ms or a latency.
  Duration duration{};

  explicit operator bool() const { return static_cast<bool>(clause); }
  bool is(StepKind other) const { return kind == other; }
  bool is_fault() const { return kind == StepKind::fault; }
  /// Whether it states something that lasts, and not an event or a constant fact.
  bool is_state() const { return is(StepKind::state); }
  bool leads() const { return emphasis == Emphasis::lead; }
  bool is_about(HostIndex host) const;

  /// Merges a step whose clause differs at most in the names of one argument. Returns false, and changes nothing,
  /// otherwise.
  bool absorb(const FindingStep& other);
};

/// Whether a member loses its partitions with this decision.
bool ends_membership(Decision decision);
/// Whether the decision follows a timeout of a member.
bool follows_silence(Decision decision);

}  // namespace kafkasim::sim
