#include "sim/run/timeline/verb_actions.hpp"

#include "core/base/invariant.hpp"
#include "sim/run/timeline/strikes.hpp"

namespace kafkasim::sim {

VerbAction action_of(Verb verb) {
  // clang-format off
  switch (verb) {
    case Verb::crash: return {strikes::crash, undoes::stop};
    case Verb::power_loss: return {strikes::power_loss, undoes::stop};
    case Verb::shutdown: return {strikes::shutdown, undoes::stop};
    case Verb::start: return {strikes::start};
    case Verb::freeze: return {strikes::freeze, undoes::freeze};
    case Verb::thaw: return {strikes::thaw};
    case Verb::restart: return {strikes::restart};
    case Verb::isolate: return {strikes::isolate, undoes::link};
    case Verb::cut: return {strikes::cut, undoes::link};
    case Verb::partition: return {strikes::partition, undoes::link};
    case Verb::degrade: return {strikes::degrade, undoes::link};
    case Verb::hold: return {strikes::catch_messages, undoes::link};
    case Verb::drop: return {strikes::catch_messages, undoes::link};
    case Verb::release: return {strikes::undo};
    case Verb::heal: return {strikes::heal};
    case Verb::undo: return {strikes::undo};
    case Verb::slow_disk: return {strikes::disk, undoes::disk};
    case Verb::fill_disk: return {strikes::disk, undoes::disk};
    case Verb::fail_disk: return {strikes::disk, undoes::disk};
    case Verb::lose_data: return {strikes::lose_data};
    case Verb::clock: return {strikes::clock, undoes::clock};
    case Verb::slow: return {strikes::slow, undoes::slow};
    case Verb::sleep: return {strikes::sleep};
    case Verb::rate: return {strikes::rate, undoes::rate};
    case Verb::join: return {strikes::join};
    case Verb::leave: return {strikes::leave};
    case Verb::send: return {strikes::send};
    case Verb::resend: return {strikes::send};
    case Verb::flush: return {strikes::call_producers};
    case Verb::poll: return {strikes::call};
    case Verb::commit: return {strikes::commit};
    case Verb::seek: return {strikes::call};
    case Verb::pause: return {strikes::call};
    case Verb::resume: return {strikes::call};
    case Verb::unsubscribe: return {strikes::call};
    case Verb::subscribe: return {strikes::call};
    case Verb::begin: return {strikes::call_producers};
    case Verb::abort: return {strikes::call_producers};
    case Verb::send_offsets: return {strikes::call_producers};
    case Verb::elect: return {strikes::ask_controller};
    case Verb::create_topic: return {strikes::ask_controller};
    case Verb::add_partitions: return {strikes::ask_controller};
    case Verb::alter_config: return {strikes::ask_controller};
    case Verb::delete_records: return {strikes::ask_controller};
    case Verb::reset_offsets: return {strikes::ask_controller};
    case Verb::delete_group: return {strikes::ask_controller};
    case Verb::reassign: return {strikes::ask_controller};
    case Verb::fence: return {strikes::fence};
    case Verb::abort_transaction: return {strikes::abort_transaction};
    case Verb::wait: return {strikes::wait};
    case Verb::expect: return {strikes::expect};
    case Verb::note: return {nullptr};
  }
  // clang-format on
  INVARIANT(false, "every verb has an action");
  return {};
}

}  // namespace kafkasim::sim
