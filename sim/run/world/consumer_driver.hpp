// The application above one consumer: poll, process, commit, poll again.
#pragma once

#include <algorithm>
#include <boost/container/deque.hpp>
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "core/base/ring_buffer.hpp"
#include "core/protocol/effects.hpp"
#include "sim/run/history/processing_state.hpp"
#include "sim/run/kernel/distribution.hpp"
#include "sim/run/kernel/random.hpp"
#include "sim/run/net/topology.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

struct ConsumerDriver {
  /// calling: inside commitSync() or offsetsForTimes() that the timeline asked for. listening: in its rebalance
  /// listener, which a call of its own has called.
  enum class Step : std::uint8_t { idle, polling, processing, committing, waiting, calling, closing, ended, listening };

  /// A rebalance listener at work.
  struct Listener {
    Step within = Step::polling;  // what goes on after it
    ListenerCalled::Event event = ListenerCalled::Event::revoked;
    bool begun = false;
    friend bool operator==(const Listener&, const Listener&) = default;
    FIELDS(within, event, begun)
  };

  /// A commit that the application will make at its next event.
  struct PlannedCommit {
    std::optional<std::vector<OffsetCommitRequest::Partition>> offsets;  // none: all positions
    bool waits = false;                                                  // commitSync()
    friend bool operator==(const PlannedCommit&, const PlannedCommit&) = default;
    FIELDS(offsets, waits)
  };

  HostIndex host = 0;
  std::size_t group = 0;  // in Scenario::consumers
  MemberSpec member;      // as it runs now
  Distribution process;   // per record; changed by `slow`
  Distribution process_poll;
  std::optional<Distribution> next_process;  // replaces `process` when poll() next returns records
  Stream stream;

  Step step = Step::idle;
  Listener listener;       // while listening
  std::uint32_t wake = 0;  // number of the application event it waits for; others are stale
  std::int32_t next_call = 1;
  std::int32_t awaited_call = 0;
  Instant poll_began{};
  Instant processing_began{};
  Instant record_began{};  // of the first record that is not counted; it is in the future during `process.poll`
  Instant frozen_at{};
  Instant kept_until{};  // the end of a record that has kept its time through a change of `process`
  Duration kept_time{};  // `per_record` when that record began
  Duration sleep{};                                     // to be slept between two polls
  RingBuffer<PolledRecords> to_process;                 // handed out, not worked through
  std::int64_t done_of_front = 0;                       // records of the front range already counted as processed
  RingBuffer<std::pair<std::int64_t, Instant>> finish;  // (records, instant) when each part of this round is done
  Duration per_record{};                                // of a part with several: they are done that far apart
  Instant able_from = kStart;                           // a frozen process has worked through nothing until then
  boost::container::deque<std::size_t> calls;           // timeline entries whose call comes before the next poll
  std::optional<std::size_t> calling;                   // the entry whose call is being made
  std::map<std::int32_t, std::size_t> unheard;  // commitAsync() of the timeline without an answer: call -> entry
  bool first_of_poll = false;                   // process.poll is still to be spent
  bool asleep = false;                          // process: manual: inside a `sleep`
  bool commit_due = false;          // `commit: before`: what was handed out is committed, then worked through
  std::int32_t unanswered = 0;      // commits it asked for
  bool joins_later = false;         // its host waits for a `join`
  bool close_after = false;         // leave: close once the current step ends
  bool commit_threw = false;        // `on.commit.error` ends the process at the next event
  RecordWork work;                  // of one that looks at its records one by one: `to_process` stays empty then
  std::optional<HostIndex> sender;  // the producer in its process
  std::int64_t group_ids = 0;       // with `group: random`: how many its processes have taken
  std::optional<PlannedCommit> planned_commit;  // the step is `committing`, but the client has not been called yet

  /// Records of this round that are done before `until`, each at its own instant: visit(records, instant), in order.
  /// Returns when the next one is done, or kNever.
  template <class Visit>
  Instant each_done(Instant until, Visit&& visit) const {
    for (const auto& [count, end] : finish) {
      const std::int64_t at_once = per_record == Duration{} ? count : 1;
      for (std::int64_t left = count; left > 0; left -= at_once) {
        const Instant at = std::max(end - per_record * (left - at_once), able_from);
        if (at >= until) return at;
        visit(at_once, at);
      }
    }
    return kNever;
  }

  friend bool operator==(const ConsumerDriver&, const ConsumerDriver&) = default;
  FIELDS(host, group, member, process, process_poll, stream, step, wake, next_call, awaited_call, poll_began,
         processing_began, sleep, to_process, done_of_front, finish, calls, calling, unheard, first_of_poll, asleep,
         commit_due, unanswered, joins_later, close_after, per_record, able_from, work, sender, listener, next_process,
         record_began, frozen_at, kept_until, kept_time, group_ids, commit_threw, planned_commit)
};

struct Host;

/// Records that the member has worked through before `until` and that are not counted yet: of one partition, or of all.
std::int64_t done_before(const Host& host, const ConsumerDriver& driver, Instant until,
                         std::optional<TopicPartition> partition);
/// When each of them was done, as far as it lies in [from, until).
void done_instants(const Host& host, const ConsumerDriver& driver, Instant from, Instant until,
                   std::vector<Instant>& out);

}  // namespace kafkasim::sim
