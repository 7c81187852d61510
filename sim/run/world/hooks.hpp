// Callbacks from lower modules to higher ones: from hosts to the workload, and from both to the timeline. The table
// lets a lower module call a higher one without depending on it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "core/protocol/effects.hpp"

namespace kafkasim::sim {

struct World;
struct Host;

/// The table is filled when a world is built. The callbacks ignore hosts that run no application.
struct Hooks {
  /// Runs before a client's process handles an event, and passes the records that are due to send(). A producer
  /// therefore needs one wake-up per batch instead of one per record, with the same result.
  void (*catch_up)(World&, Host&);
  /// Replaces catch_up before a response that reports only success. Returns true if the response cannot affect the due
  /// records. They then keep waiting, and the caller can skip after_step.
  bool (*before_success_response)(World&, Host&);
  /// Runs after a client's process has handled an event, which may have changed the time of the next wake-up.
  void (*after_step)(World&, Host&);
  void (*process_started)(World&, Host&);
  /// The process still exists. So do its connections, unless it closed them itself.
  void (*process_ending)(World&, Host&);
  void (*process_ended)(World&, Host&);
  /// A client is about to close.
  void (*shutdown_begun)(World&, Host&);
  /// The process is about to be frozen.
  void (*freezing)(World&, Host&);
  void (*thawed)(World&, Host&);
  void (*send_unblocked)(World&, Host&);
  void (*producer_note)(World&, Host&, const Note&);
  /// A client writes a request to a connection. The workload adds record data that the client does not model (keys).
  void (*request_written)(World&, Host&, Request&);
  void (*poll_returned)(World&, Host&, PollReturned&&);
  void (*call_returned)(World&, Host&, const CallReturned&);
  void (*listener_called)(World&, Host&, const ListenerCalled&);

  /// A message has arrived. Returns true if a `hold` or `drop` takes it. It is called only while such a fault is
  /// active.
  bool (*caught)(World&, std::uint32_t envelope);
  /// A client call or a `send` record of a timeline entry has completed. `exception` is empty on success. If the call
  /// will never complete, it gives the reason in a few words.
  void (*call_completed)(World&, std::size_t entry, std::string_view exception);
  /// commitAsync() has returned; its response comes later.
  void (*call_made)(World&, std::size_t entry);
  /// The admin client has received the response for a timeline entry.
  void (*admin_responded)(World&, std::size_t entry, ErrorCode error);
};

}  // namespace kafkasim::sim
