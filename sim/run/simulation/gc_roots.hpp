// What makes a run keep its old records, and what that costs: those who may still ask for any of them.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/time.hpp"
#include "sim/scenario/model/values.hpp"

namespace kafkasim::sim {

struct GroupSpec;
struct Scenario;

struct Keeper {
  Place place;
  std::string why;                             // "offsets(t-0) reads the whole log"
  Duration until = kNever.time_since_epoch();  // a late reader: until it is there; the others: to the end
  std::string topic{};                         // whose records are kept; "" = all
};

/// Those for whom every record is kept to the end: nothing of the run is forgotten when there is one.
std::vector<Keeper> keepers(const Scenario& scenario);
/// Groups that begin at the start of a topic's log, and late: until then it is kept whole.
std::vector<Keeper> late_readers(const Scenario& scenario);

/// No broker can lose what it has not written to its disk yet: nothing ends its process or strikes its disks.
bool brokers_stay(const Scenario& scenario);

/// Topics of clients that are compacted at some time of the run, by name.
std::vector<std::string> compacted_topics(const Scenario& scenario);

/// Some application looks at its records one by one.
bool looks_at_each_record(const Scenario& scenario);

/// The commits of a group that is away can expire before the run ends: then it begins anew, where auto.offset.reset
/// says.
bool commits_may_expire(const Scenario& scenario, const GroupSpec& group);

struct KeptRecords {
  std::int64_t records = 0;
  std::int64_t bytes = 0;  // of memory, roughly
};
/// What `keeper` makes a run hold at most, by the rates of its producers.
KeptRecords kept_for(const Keeper& keeper, const Scenario& scenario);

}  // namespace kafkasim::sim
