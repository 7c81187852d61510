// The building blocks of the *_verbs.hpp headers, which define the verbs of the timeline.
//
// A verb is a final struct that derives from Action and is named in the VerbList at the end of its header. Its data
// members are its parameters. It also has these members, which it may inherit from a base that several verbs share:
//
//   kVerb     Its name and its properties (verb.hpp).
//   kKeys     Its rows of the option table. The first row is the verb itself.
//   read()    Reads the parameters, and is defined in sim/scenario/verbs. The targets, `for` and `gets` are read for
//             every verb, so a verb without other keys needs no read().
//   apply()   Performs the action, and is defined in sim/run/timeline. `index` is the entry's position in the timeline.
//             It returns false if the action is still in progress.
//   revert()  Ends the effect on the hosts in `ended`. Only an undoable verb has it. The faults of other entries on the
//             same hosts must stay in force.
//
// These functions are not virtual, so that the model does not link to the reader or to the simulation. Each of those
// modules builds its own table from the list of verbs. A missing function is a compile error or a link error.
#pragma once

#include <cstdint>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/scenario/model/option.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

struct ActionReader;
struct FaultOn;
struct World;

template <class... Verbs>
struct VerbList {};

template <class... First, class... Second>
constexpr VerbList<First..., Second...> operator+(VerbList<First...> /*first*/, VerbList<Second...> /*second*/) {
  return {};
}

/// A point in time. With a sign it is relative to now. Without a sign it is counted from the start of the run.
struct TimeSpec {
  Duration time{};
  bool from_now = false;
};

using PartitionOffsets = std::vector<std::pair<AssignedPartition, std::int64_t>>;

/// The new position of a `seek` or of a `reset_offsets`.
struct SeekTarget {
  enum class To : std::uint8_t { offset, beginning, end, time };
  PartitionOffsets offsets;                   // if it is not empty, the other members are unused
  std::vector<AssignedPartition> partitions;  // empty: all partitions of the member or the group
  To to = To::offset;
  std::int64_t offset = 0;
  TimeSpec time;
};

namespace verbs {

// Descriptions that several keys share.
inline constexpr std::string_view kGets =
    "The result that the call must have: `ok`, an exception name or an error code.";
inline constexpr std::string_view kNoResult =
    "The result that the entry must have. It is `ok` when the entry completes.";

}  // namespace verbs
}  // namespace kafkasim::sim
