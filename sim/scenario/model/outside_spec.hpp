// The real applications of a scenario, which connect to `kafkasim serve`.
#pragma once

#include <algorithm>
#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/protocol/config.hpp"
#include "sim/scenario/model/values.hpp"

namespace kafkasim::sim {

class OutsideClients;
struct World;

/// The applications of `serve --worker`, `--feed` and `--check`.
inline constexpr std::string_view kWorkerName = "worker", kFeedName = "feed", kCheckName = "check";

struct ApplicationSpec {
  std::string name;
  std::string rack{};
  std::vector<std::string> groups{};  // those that expressions can name; the application may use others, too
  Place place{};
  // Its listener. Texts are empty if the scenario omits them.
  std::optional<SecurityProtocol> protocol{};
  std::string principal{}, mechanism{}, client_auth{};
};

/// What the applications send: their sockets, or a journal.
class OutsideSource {
 public:
  virtual ~OutsideSource() = default;
  /// Called once for each run, at time 0.
  virtual std::shared_ptr<OutsideClients> attach(World& world) const = 0;
};

struct OutsideSpec {
  std::vector<ApplicationSpec> applications;
  std::map<int, std::map<std::string, std::string>> broker_settings;  // the modelled ones of the file, by broker
  /// So many entries at the end of the timeline come from `kafkasim tell`. They wait for their input.
  std::size_t told = 0;
  std::optional<Duration> replayed{};           // the length of the journal, in a replay
  std::shared_ptr<const OutsideSource> source;  // null if the scenario is only checked

  bool has_application(std::string_view name) const {
    return std::ranges::any_of(applications,
                               [name](const ApplicationSpec& application) { return application.name == name; });
  }
  bool has_group(std::string_view name) const {
    return std::ranges::any_of(applications, [name](const ApplicationSpec& application) {
      return std::ranges::contains(application.groups, name);
    });
  }
};

}  // namespace kafkasim::sim
