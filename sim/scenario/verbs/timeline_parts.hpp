// The parts of one entry of the timeline.
#pragma once

#include <vector>

#include "sim/scenario/sections/parts.hpp"
#include "sim/scenario/verbs/verbs.hpp"

namespace kafkasim::sim {

/// at, when + lasting, every, after + delay, or none of them.
void read_when(Context& context, const SectionReader& section, When& when);

/// What stands behind the verb and beside it.
void read_action(ActionReader& in);

/// What each verb reads besides its targets and `for`.
namespace reads {

void partition(ActionReader& in);
void isolate(ActionReader& in);
void cut(ActionReader& in);
void degrade(ActionReader& in);
void messages(ActionReader& in);  // hold, drop

void lose_data(ActionReader& in);
void slow_disk(ActionReader& in);
void disk_fault(ActionReader& in);  // fill_disk, fail_disk
void clock(ActionReader& in);

void elect(ActionReader& in);
void create_topic(ActionReader& in);
void add_partitions(ActionReader& in);
void alter_config(ActionReader& in);
void delete_records(ActionReader& in);
void reset_offsets(ActionReader& in);
void delete_group(ActionReader& in);
void reassign(ActionReader& in);
void abort_transaction(ActionReader& in);

void send(ActionReader& in);
void resend(ActionReader& in);
void flush(ActionReader& in);
void poll(ActionReader& in);
void commit(ActionReader& in);
void seek(ActionReader& in);
void pause(ActionReader& in);  // resume too
void subscribe(ActionReader& in);
void transaction_call(ActionReader& in);  // begin, abort; commit of a producer
void send_offsets(ActionReader& in);

void start(ActionReader& in);
void restart(ActionReader& in);
void other_entry(ActionReader& in);  // heal, release, undo
void slow(ActionReader& in);
void sleep(ActionReader& in);
void rate(ActionReader& in);
void join(ActionReader& in);
void leave(ActionReader& in);
void wait(ActionReader& in);
void expect(ActionReader& in);
void note(ActionReader& in);

}  // namespace reads

/// Reports targets that are no producer (or no consumer group or member).
void check_clients(const ActionReader& in, bool producer);

/// `offsets: { orders-0: 20 }`.
void read_offsets(Context& context, const SectionReader& section, CallSpec& call);
/// `to: 20 / beginning / end / timestamp -1h`.
void read_offset_to(Context& context, const SectionReader& section, CallSpec& call);
/// `partitions: [orders-0, orders-1]`; `whole`: a topic stands for all of its own.
void read_partitions(Context& context, const SectionReader& section, std::string_view key, bool whole,
                     std::vector<AssignedPartition>& partitions);

/// Topics and partitions that only come to be during the run, before anything refers to them.
void declare_topics(Context& context, const Node& node, const Field& head, Verb verb);

}  // namespace kafkasim::sim
