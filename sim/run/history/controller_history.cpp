#include "sim/run/history/controller_history.hpp"

namespace kafkasim::sim {

void ControllerHistory::activated(const ControllerTerm& term) {
  if (!terms_.empty()) {
    ControllerTerm& last = terms_.back();
    const bool open = last.end == kNever;
    if (open && (term.epoch < last.epoch || (term.epoch == last.epoch && term.node == last.node))) return;
    if (open) last.end = term.begin;
  }
  terms_.push_back(term);
}

void ControllerHistory::deactivated(HostIndex host, Instant now) {
  if (!terms_.empty() && terms_.back().host == host && terms_.back().end == kNever) terms_.back().end = now;
}

[[gnu::cold]] void ControllerHistory::forget_warm_up() {
  if (terms_.empty()) return;
  terms_.erase(terms_.begin(), terms_.end() - 1);
  terms_.front().begin = kStart;
}

}  // namespace kafkasim::sim
