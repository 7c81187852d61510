// The outcome of each timeline entry, with its reason.
#pragma once

#include <cstddef>

#include "sim/record/result/warnings/run_warning.hpp"

namespace kafkasim::sim {

class View;
struct Entry;

struct EntryReport {
  EntryOutcome outcome = EntryOutcome::applied;
  Message reason{};  // an applied entry has one if a part of it missed its target, or if its call failed
  Message advice{};
};

/// Call it when the run is over.
EntryReport entry_report(const View& view, std::size_t index);

/// "'kill'", or "crash in line 8".
Message entry_label(const Entry& entry);
/// "thaw in line 8 has no effect", followed by the reason unless that is empty.
Message outcome_message(const Entry& entry, EntryOutcome outcome, const Message& reason);
/// Says why the entry could not act on the targets of its `miss`. It is empty if there is none.
Message miss_reason(const View& view, std::size_t index);
/// Names a process that stayed down when the entry ended, and the entry that kept it down. Empty if there is none.
Message kept_down_reason(const View& view, std::size_t index);
/// Whether the settle phase has ended the entry's fault.
bool is_repaired(const View& view, std::size_t index);
/// The report of an entry with `for` that runs from `begin` to `end`, beyond the traffic.
EntryReport cut_short(Instant begin, Instant end, Instant traffic_end);

}  // namespace kafkasim::sim
