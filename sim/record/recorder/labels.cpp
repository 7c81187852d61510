#include "sim/record/recorder/labels.hpp"

#include <algorithm>

#include "sim/common/text/message.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/world/consumer_driver.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {

std::string verb_name(const Entry& entry) { return std::string{entry.verb().name}; }

std::string verb_word(const Entry& entry, bool several) {
  const VerbWords& words = entry.verb().words;
  return several ? words.plural : words.singular;
}

std::string hosts_text(const View& view, const std::vector<HostIndex>& hosts) {
  constexpr std::string_view kBroker = "broker ";
  std::vector<std::string> names, brokers;
  for (const HostIndex host : hosts) {
    const ConsumerDriver* driver = view.consumer_driver(host);
    const bool instance = driver != nullptr && driver->member.pipeline.on();  // it has the name of its producer
    const std::string& name = view.history().host_name(instance ? *driver->sender : host);
    if (name.starts_with(kBroker))
      brokers.push_back(name.substr(kBroker.size()));
    else
      names.push_back(name);
  }
  if (!brokers.empty()) names.insert(names.begin(), say("story.brokers", {{"ids", brokers}}));
  return joined(names);
}

std::string rate_text(const RateSpec& rate) {
  const bool constant = rate.kind == RateSpec::Kind::even || rate.kind == RateSpec::Kind::poisson;
  return constant ? rate_text(Rate{rate.per_1000s}) : "";
}

}  // namespace kafkasim::sim
