#include "sim/present/terminal/progress.hpp"

#include <algorithm>
#include <cmath>
#include <ostream>
#include <utility>

#include "sim/common/text/number_format.hpp"
#include "sim/scenario/model/outside_spec.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

bool Progress::due() {
  if (!terminal_.err_is_terminal || Clock::now() < next_) return false;
  next_ = Clock::now() + std::chrono::milliseconds{200};
  return true;
}

Duration Progress::spent() const { return std::chrono::duration_cast<Duration>(Clock::now() - begin_); }

std::string time_left(Duration spent, double share) {
  if (share < 0.01 || share >= 1) return "";
  const double left = static_cast<double>(spent.count()) / 1e9 * (1 - share) / share;
  // What is read at a glance, and does not jump: whole seconds, then tens, then minutes.
  const double step = left < 20 ? 1 : left < 120 ? 10 : 60;
  const auto seconds = static_cast<std::int64_t>(std::max(1.0, std::ceil(left / step)) * step);
  return ", about " + short_duration(std::chrono::seconds{seconds}) + " left";
}

std::string Progress::count_text(std::size_t done, std::size_t of, const char* noun, std::size_t failed,
                                 double under_way) const {
  std::string line =
      grouped(static_cast<std::int64_t>(done)) + " of " + grouped(static_cast<std::int64_t>(of)) + " " + noun;
  if (failed > 0) line += ", " + grouped(static_cast<std::int64_t>(failed)) + " failed";
  const auto spent_in_step = std::chrono::duration_cast<Duration>(Clock::now() - step_begin_);
  return line + time_left(spent_in_step, (static_cast<double>(done) + under_way) / static_cast<double>(of));
}

void Progress::show_runs(std::size_t done, std::size_t of, std::size_t failed, double under_way) {
  if (due()) put(count_text(done, of, "runs", failed, under_way));
}

void Progress::show_bar(std::size_t done, std::size_t of, const char* noun, std::size_t failed) {
  constexpr std::size_t kBarWidth = 20;
  if (!due()) return;
  put("[" + pad_right(std::string(kBarWidth * done / of, '#'), kBarWidth) + "] " +
      count_text(done, of, noun, failed, 0));
}

void Progress::show_search(const std::string& what) {
  if (due()) put(what + ": " + short_duration(std::chrono::floor<std::chrono::seconds>(spent())) + " so far");
}

// Only the row that the cursor is in can be taken back.
void Progress::put(const std::string& line) {
  terminal_.err << "\r\x1b[K" << cut_short(line, room()) << std::flush;
  shown_ = true;
}

std::size_t Progress::room() const { return static_cast<std::size_t>(std::max(20, terminal_.err_columns)) - 1; }

namespace {

std::optional<Duration> length_of_traffic(const Scenario& scenario) {
  return scenario.outside && scenario.outside->replayed ? scenario.outside->replayed : scenario.duration;
}

}  // namespace

double share_done(const Scenario& scenario, Instant now) {
  const std::optional<Duration> length = length_of_traffic(scenario);
  if (!length || *length <= Duration{}) return 0;
  return std::min(1.0, static_cast<double>((now - kStart).count()) / static_cast<double>(length->count()));
}

void Progress::show(const Scenario& scenario, std::uint64_t events, Instant now, double share) {
  if (!due()) return;
  std::string line = scenario.variant.empty() ? "" : scenario.variant + ", ";
  line += (scenario.outside ? "replay" : "seed " + std::to_string(scenario.seed)) + ": " + short_duration(now - kStart);
  const std::optional<Duration> length = length_of_traffic(scenario);
  const bool settles = length && now - kStart > *length;  // the traffic is over
  if (length && !settles) line += " of " + short_duration(*length);
  line += settles ? " simulated, in the settle phase" : " simulated";
  const std::string work = ", " + grouped(static_cast<std::int64_t>(events)) + " events";
  std::string left = length ? time_left(spent(), share) : "";
  if (!scenario.outside && (spent() > 1min || (share > 0 && spent() / share > 1min))) {
    if (find_quicker_) quicker_ = std::exchange(find_quicker_, nullptr)();
    if (!quicker_.empty()) left += "; " + quicker_;
  }
  if (width(line) + width(work) + width(left) <= room()) line += work;
  put(line + left);
}

void Progress::clear() {
  if (shown_) terminal_.err << "\r\x1b[K" << std::flush;
  shown_ = false;
}

}  // namespace kafkasim::sim
