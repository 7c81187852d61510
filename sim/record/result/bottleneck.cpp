#include "sim/record/result/bottleneck.hpp"

#include <algorithm>

#include "sim/run/world/host.hpp"

namespace kafkasim::sim {
namespace {

Message thought_experiments_of(const ClusterSpec& cluster) {
  std::vector<Message> parts;
  if (cluster.disk.random_access) parts.emplace_back("experiment.random-access");
  if (cluster.host.page_cache_bytes == 0) parts.emplace_back("experiment.no-page-cache");
  if (!cluster.host.zero_copy) parts.emplace_back("experiment.no-zero-copy");
  if (parts.empty()) return {};
  const std::size_t count = parts.size();
  return {"summary.thought-experiment", {{"parts", std::move(parts)}, {"count", count}}};
}

}  // namespace

void add_bottleneck(const View& view, Result& result) {
  static constexpr std::string_view kIds[] = {"bottleneck.network-thread",
                                              "bottleneck.io-threads",
                                              "bottleneck.disk",
                                              "bottleneck.link",
                                              "bottleneck.limited-link",
                                              "bottleneck.compression",
                                              "bottleneck.requests-in-flight"};
  result.thought_experiments = thought_experiments_of(view.scenario().cluster);
  const std::vector<Saturation> found = bottleneck_of(view);
  if (found.empty()) return;
  BottleneckFigures& figures = result.bottleneck.emplace();
  Duration busy{}, time{}, network{}, encrypting{}, copying{};
  std::vector<std::string> labels;
  for (const Saturation& saturation : found) {
    const Host& host = view.host(saturation.host);
    figures.hosts.push_back(host.name);
    labels.push_back((host.role == Role::producer   ? "producer "
                      : host.role == Role::consumer ? "consumer "
                                                    : "") +
                     host.name);
    figures.time = std::max(figures.time, saturation.time);
    busy += saturation.busy;
    time += saturation.time;
    for (const Duration thread : host.load.network) network += thread;
    encrypting += host.load.encrypting;
    copying += host.load.copying;
  }
  const Resource resource = found.front().resource;
  figures.resource = name(resource);
  figures.busy_percent = resource == Resource::requests_in_flight ? 100 : (busy + time / 200) / (time / 100);
  const bool in_turn = resource == Resource::disk && figures.busy_percent < 90;
  figures.message = {in_turn ? "bottleneck.disks-in-turn" : kIds[static_cast<std::size_t>(resource)],
                     {{"hosts", std::move(labels)}, {"percent", figures.busy_percent}, {"time", figures.time}}};
  figures.encrypts = resource == Resource::network_thread && 2 * encrypting > network;
  figures.copies = resource == Resource::network_thread && 2 * copying > network;
  if (figures.encrypts) figures.message.set({"work", Message{"bottleneck.work.tls"}});
  if (figures.copies) figures.message.set({"work", Message{"bottleneck.work.copy"}});
  if (figures.busy_percent < 90 && !in_turn)
    figures.message = Message{"bottleneck.busiest", {{"what", figures.message}}};
}

}  // namespace kafkasim::sim
