#include "sim/serve/server/outcome.hpp"

#include <algorithm>
#include <csignal>
#include <utility>

#include "sim/common/util/strings.hpp"

namespace kafkasim::sim::wire {
namespace {

// The command is last, because each text ends with "".
constexpr std::pair<std::string RunOutcome::*, std::string_view> kOutcomeEndings[] = {
    {&RunOutcome::check, " of the check"},
    {&RunOutcome::feed, " of the feed"},
    {&RunOutcome::worker, " of the worker"},
    {&RunOutcome::command, ""}};

}  // namespace

std::string RunOutcome::text() const {
  std::vector<std::string> parts;
  for (const auto& [member, ending] : kOutcomeEndings)
    if (!(this->*member).empty()) parts.insert(parts.begin(), this->*member + std::string{ending});
  return joined(parts, "; ");
}

RunOutcome RunOutcome::of(std::string_view text) {
  RunOutcome outcome;
  for (const auto& [member, ending] : kOutcomeEndings) {
    if (!text.ends_with(ending)) continue;
    const std::size_t cut = text.rfind("; ");
    const std::size_t begin = cut == std::string_view::npos ? 0 : cut + 2;
    outcome.*member = text.substr(begin, text.size() - ending.size() - begin);
    text = text.substr(0, begin == 0 ? 0 : cut);
  }
  return outcome;
}

std::string status_outcome(int status) { return status == 0 ? "" : "status " + std::to_string(status); }

std::string signal_outcome(int number) { return "signal " + std::to_string(number); }

bool is_exit_status(std::string_view outcome) { return outcome.starts_with("status ") && !is_death_by_signal(outcome); }

bool is_death_by_signal(std::string_view outcome) {
  constexpr int kCrashes[] = {SIGILL, SIGABRT, SIGBUS, SIGFPE, SIGKILL, SIGSEGV};
  return outcome.starts_with("signal ") ||
         std::ranges::any_of(kCrashes, [outcome](int number) { return outcome == status_outcome(128 + number); });
}

}  // namespace kafkasim::sim::wire
