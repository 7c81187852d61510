// The fingerprint of a result. Equal events can have different outcomes, because an event does not show its content.
#pragma once

#include <string>
#include <string_view>

namespace kafkasim::sim {

class Fingerprint;
class View;
struct Verdict;

/// 32 hexadecimal digits. The first 16 cover the events and the metrics of the finished run. The last 16 are those of
/// `events`. No `expect` or `show` line changes it.
std::string outcome_fingerprint(const Fingerprint& events, const View& view, const Verdict& verdict);

/// Whether two runs had the same events. It also accepts the fingerprints of releases that hashed only the events.
inline bool same_events(std::string_view a, std::string_view b) {
  return a.size() == b.size() && a.substr(a.size() / 2) == b.substr(b.size() / 2);
}

}  // namespace kafkasim::sim
