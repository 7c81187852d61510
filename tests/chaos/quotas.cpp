#include "tests/chaos/quotas.hpp"

namespace kafkasim::chaos {

std::vector<std::pair<int, std::string>> quota_and_upgrade_entries(std::uint64_t seed, const Cast& cast, int release,
                                                                   int duration) {
  Draws draws{seed ^ 0x71756f746173ULL};
  std::vector<std::pair<int, std::string>> entries;
  const int last = duration * 1000 - 500;
  std::vector<std::string> entities = {"default client", "default user", "default user, client: default"};
  for (const std::string& group : cast.groups) entities.push_back(group);
  // Every quota is removed before the traffic ends, so that the run can settle.
  for (int left = release < 11 ? 0 : draws.between(0, 2); left > 0; --left) {
    const std::string key = draws.word({"producer_byte_rate", "consumer_byte_rate", "request_percentage"});
    const std::string quota = text({"quota: ", draws.of(entities), ", ", key, ": "});
    const std::string limit =
        key == "request_percentage" ? draws.word({"0.05", "0.5"}) : draws.word({"5KB/s", "50KB/s", "1MB/s"});
    const int at = draws.between(0, last - 1);
    entries.emplace_back(at, quota + limit);
    entries.emplace_back(draws.between(at + 1, last), quota + "none");
  }
  // A `start` changes the version only of a server that another entry has stopped.
  if (cast.zookeeper || release < 402 || !draws.one_in(3)) return entries;
  const std::vector<std::string> versions = {"4.1", "4.2"};
  for (int left = draws.between(1, 4); left > 0; --left) {
    const int at = draws.between(500, last);
    entries.emplace_back(at, draws.one_in(2) ? "finalize: " + draws.of(versions)
                                             : text({"start: ", draws.word({"all brokers", "all controllers"}),
                                                     ", version: ", draws.of(versions)}));
  }
  return entries;
}

}  // namespace kafkasim::chaos
