// What a host has to tell the applications above clients, and what these have to tell the timeline. Those who are told
// stand above; whoever tells knows this table, not them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "core/protocol/effects.hpp"

namespace kafkasim::sim {

struct World;
struct Host;

/// Filled in when a world is built. Hosts without an application are left alone by whoever is told.
struct Hooks {
  /// Something is about to happen to a client's process: records due by now are handed over first, so that a producer
  /// is woken once a batch, not once a record, with the same outcome.
  void (*catch_up)(World&, Host&);
  /// The same before an answer that brings nothing but success. True: that makes no difference to records, those that
  /// are due wait on, and after_step would find nothing new.
  bool (*hear_success)(World&, Host&);
  /// Something happened to it: when the next record matters may have changed.
  void (*after_step)(World&, Host&);
  void (*process_started)(World&, Host&);
  /// The process is still there, and its connections are, unless it closed them itself.
  void (*process_ending)(World&, Host&);
  void (*process_ended)(World&, Host&);
  /// A client is about to close.
  void (*shutdown_begun)(World&, Host&);
  /// The process is about to stand still.
  void (*freezing)(World&, Host&);
  void (*thawed)(World&, Host&);
  void (*send_unblocked)(World&, Host&);
  void (*producer_note)(World&, Host&, const Note&);
  /// A client writes a request to a connection: what only the world knows of its records is put in.
  void (*request_written)(World&, Host&, Request&);
  void (*poll_returned)(World&, Host&, PollReturned&&);
  void (*call_returned)(World&, Host&, const CallReturned&);
  void (*listener_called)(World&, Host&, const ListenerCalled&);

  /// A message has arrived: true when a `hold` or `drop` has taken it (asked only while one is in force).
  bool (*caught)(World&, std::uint32_t envelope);
  /// A call of a timeline entry, or a record of its `send`, has its answer: what was thrown, or nothing. Where there
  /// will be none: why, in a few words.
  void (*call_answered)(World&, std::size_t entry, std::string_view exception);
  /// commitAsync() returned; its answer comes later.
  void (*call_made)(World&, std::size_t entry);
  /// The operator's tool has its answer.
  void (*operator_answered)(World&, std::size_t entry, ErrorCode error);
};

}  // namespace kafkasim::sim
