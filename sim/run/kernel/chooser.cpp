#include "sim/run/kernel/chooser.hpp"

#include <algorithm>

#include "core/base/invariant.hpp"

namespace kafkasim::sim {

namespace {

std::size_t index_of(Choice what) {
  const auto index = static_cast<std::size_t>(what);
  INVARIANT(index < kChoiceKinds, "a choice has a kind");
  return index;
}

}  // namespace

std::string_view name_of(Choice what) {
  switch (what) {
    case Choice::backoff_jitter:
      return "backoff_jitter";
    case Choice::sticky_partition:
      return "sticky_partition";
    case Choice::least_loaded_node:
      return "least_loaded_node";
    case Choice::network_delay:
      return "network_delay";
    case Choice::network_loss:
      return "network_loss";
    case Choice::service_time:
      return "service_time";
    case Choice::fault_target:
      return "fault_target";
    case Choice::timeline_instant:
      return "timeline_instant";
    case Choice::timer_phase:
      return "timer_phase";
    case Choice::start_time:
      return "start_time";
    case Choice::metadata_delay:
      return "metadata_delay";
    case Choice::expired_session:
      return "expired_session";
    case Choice::placement:
      return "placement";
    case Choice::group_leader:
      return "group_leader";
    case Choice::retention_phase:
      return "retention_phase";
    case Choice::disk_stall:
      return "disk_stall";
    case Choice::network_thread:
      return "network_thread";
    default:
      return "";  // a test names the kind that is missing here
  }
}

Stream& SeededChooser::begin_stream(Choice what) {
  Stream& fresh = streams_.emplace(what, stream(key_, name_of(what))).first->second;
  std::uint8_t place = 0;
  for (const auto& [kind, draws] : streams_) places_[index_of(kind)] = ++place;
  return fresh;
}

Choices& SeededChooser::about(std::string_view subject) {
  return about_.try_emplace(hash_name(key_, subject), key_, subject).first->second;
}

ScriptedChooser& ScriptedChooser::then(Choice what, std::uint64_t answer) {
  scripts_[index_of(what)].answers.push_back(answer);
  return *this;
}

ScriptedChooser& ScriptedChooser::otherwise(Choice what, std::uint64_t answer) {
  scripts_[index_of(what)].otherwise = answer;
  return *this;
}

std::uint64_t ScriptedChooser::below(Choice what, std::uint64_t bound) {
  INVARIANT(bound > 0, "there is something to choose from");
  Script& script = scripts_[index_of(what)];
  if (script.used == script.answers.size()) return std::min(script.otherwise, bound - 1);
  const std::uint64_t answer = script.answers[script.used++];
  INVARIANT(answer < bound, "a scripted answer is one of those that were open");
  return answer;
}

bool ScriptedChooser::used_up() const {
  return std::all_of(scripts_.begin(), scripts_.end(),
                     [](const Script& script) { return script.used == script.answers.size(); });
}

std::uint64_t EnumeratingChooser::below(Choice what, std::uint64_t bound) {
  INVARIANT(bound > 0, "there is something to choose from");
  if (asked_ == path_.size()) path_.push_back({what, bound, 0});
  const Step& step = path_[asked_++];
  INVARIANT(step.what == what, "the same answers bring the same questions");
  INVARIANT(step.bound == bound, "the same answers bring the same alternatives");
  return step.answer;
}

bool EnumeratingChooser::next_run() {
  // Questions of an earlier run that this one did not reach belong to other branches.
  path_.resize(asked_);
  asked_ = 0;
  while (!path_.empty() && path_.back().answer + 1 == path_.back().bound) path_.pop_back();
  if (path_.empty()) return false;
  ++path_.back().answer;
  ++runs_;
  return true;
}

std::vector<std::uint64_t> EnumeratingChooser::answers() const {
  std::vector<std::uint64_t> given;
  for (std::size_t i = 0; i < asked_; ++i) given.push_back(path_[i].answer);
  return given;
}

SeededChooser::SeededChooser(std::uint64_t seed, std::string_view stream_name) : key_{hash_name(seed, stream_name)} {}
DEFINE_SPECIAL_MEMBERS(SeededChooser)

}  // namespace kafkasim::sim
