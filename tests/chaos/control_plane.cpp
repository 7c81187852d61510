#include "tests/chaos/control_plane.hpp"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace kafkasim::chaos {
namespace {

int draw_release(const Options& options, Draws& draws) {
  const bool zookeeper = options.control == Control::zookeeper;
  if (!options.old_releases) return zookeeper ? 309 : 403;
  return draws.of(zookeeper ? std::vector<int>{10, 11, 101, 200, 201, 204, 207, 208, 300, 303, 307, 309}
                            : std::vector<int>{303, 307, 309, 400, 401, 402});
}

void add_quorum(ControlPlane& plane, Cast& cast, Draws& draws) {
  const bool combined = draws.one_in(2);
  int count = draws.of(std::vector<int>{2, 3, 3, 3, 3, 4, 5});
  if (combined) count = std::min(count, cast.brokers);
  for (int i = 0; i < count; ++i) cast.servers.push_back("controller " + std::to_string((combined ? 1 : 101) + i));
  cast.controller_is_broker = combined;
  plane.keys = ", controllers: " + std::to_string(count) + (combined ? ", combined: true" : "");
  // A longer linger time would let every registration time out with a heartbeat interval of 500 ms.
  for (const char* setting : {"fetch.timeout.ms: 800", "election.timeout.ms: 200", "append.linger.ms: 100"})
    if (draws.one_in(5)) plane.config += std::string{", controller.quorum."} + setting;
}

void add_zookeeper(ControlPlane& plane, Cast& cast, Draws& draws) {
  const int count = draws.of(std::vector<int>{1, 3, 3, 5});
  cast.servers = {"zookeeper"};
  for (int server = 1; count > 1 && server <= count; ++server)
    cast.single_servers.push_back("zookeeper " + std::to_string(server));
  cast.controller_is_broker = true;
  cast.zookeeper = true;
  plane.keys = ", zookeeper: " + std::to_string(count);
  if (draws.one_in(2)) plane.config = ", zookeeper.session.timeout.ms: 6000";
}

std::string server_or_active(const Cast& cast, Draws& draws) {
  if (!cast.single_servers.empty() && draws.one_in(3)) return draws.of(cast.single_servers);
  return draws.one_in(2) ? "controller" : draws.of(cast.servers);
}

std::string control_message(const Cast& cast, Draws& draws) {
  const std::string api = cast.zookeeper ? draws.word({"LeaderAndIsr", "UpdateMetadata", "ControlledShutdown"})
                                         : draws.word({"Vote", "Vote", "BeginQuorumEpoch", "EndQuorumEpoch"});
  return api + draws.word({" request", " response"});
}

/// Up to three different brokers.
std::string replica_list(const Cast& cast, Draws& draws) {
  const int brokers = cast.brokers + cast.added_brokers;
  const int first = draws.between(0, brokers - 1);
  std::vector<int> ids;
  for (int i = 0, count = draws.between(std::min(2, brokers), std::min(3, brokers)); i < count; ++i)
    ids.push_back((first + i) % brokers + 1);
  return fmt::format("[{}]", fmt::join(ids, ", "));
}

}  // namespace

ControlPlane generate_control_plane(const Options& options, Cast& cast, Draws& draws) {
  ControlPlane plane;
  cast.release = draw_release(options, draws);
  if (cast.release != Cast{}.release)
    plane.top_keys =
        text({"kafka: \"", std::to_string(cast.release / 100), ".", std::to_string(cast.release % 100), "\"\n"});
  if (options.control == Control::quorum) add_quorum(plane, cast, draws);
  if (options.control == Control::zookeeper) add_zookeeper(plane, cast, draws);
  return plane;
}

const std::vector<FaultKind>& control_fault_kinds() {
  static const std::vector<FaultKind> kKinds = {
      {"server ends", Takes::controller,
       [](const Cast& c, Draws& d) {
         return lasting(text({d.word({"crash: ", "crash: ", "shutdown: "}), server_or_active(c, d)}), d);
       }},
      {"server is silent", Takes::nothing,
       [](const Cast& c, Draws& d) {
         return lasting(text({d.word({"freeze: ", "isolate: "}), server_or_active(c, d)}), d);
       }},
      {"cut from a server", Takes::nothing,
       [](const Cast& c, Draws& d) {
         const std::string who = d.one_in(2) ? server_or_active(c, d) : c.broker(d);
         return lasting(text({"cut: ", who, ", from: ", d.of(c.servers), direction(d)}), d);
       }},
      {"disk of a controller", Takes::controller,
       [](const Cast& c, Draws& d) {
         if (c.zookeeper) return std::string{};
         if (d.one_in(2)) return lasting(text({"slow_disk: ", server_or_active(c, d), ", fsync: +400ms"}), d);
         return lasting(text({c.controller_is_broker ? "fail_disk: " : "power_loss: ", server_or_active(c, d)}), d);
       }},
      {"control messages", Takes::nothing,
       [](const Cast& c, Draws& d) {
         return lasting(text({d.word({"hold: ", "drop: "}), control_message(c, d)}), d);
       }},
  };
  return kKinds;
}

const std::vector<FaultKind>& operation_kinds() {
  static const std::vector<FaultKind> kKinds = {
      {"reassign", Takes::nothing,
       [](const Cast& c, Draws& d) {
         return text({"reassign: ", d.of(c.partitions), ", to: ", replica_list(c, d),
                      d.word({"", ", throttle: 200KB/s", ", throttle: 5MB/s"})});
       }},
      {"cancel", Takes::nothing,
       [](const Cast& c, Draws& d) { return "reassign: " + d.of(c.partitions) + ", cancel: true"; }},
      {"delete_topic", Takes::topic, [](const Cast&, Draws&) { return std::string{"delete_topic: a"}; }},
  };
  return kKinds;
}

}  // namespace kafkasim::chaos
