// Short labels of timeline entries for the story, plots and files.
#pragma once

#include <string>
#include <vector>

#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {

class View;
struct Entry;
struct RateSpec;
struct Ratio;

/// The verb as scenario files write it.
std::string verb_name(const Entry& entry);
/// The word for an entry's effect on one or several hosts: "crashes", "crash". Empty if it does not act on hosts.
std::string verb_word(const Entry& entry, bool several);
/// verb_word() for these hosts. A broker shuts down gracefully only with controlled.shutdown.enable.
std::string action_word(const View& view, const Entry& entry, const std::vector<HostIndex>& hosts, bool several);
/// Lists hosts: "broker 1", "brokers 2 and 3", "checkout and billing/1".
std::string hosts_text(const View& view, const std::vector<HostIndex>& hosts);
/// Formats a rate: "2,000/s". Empty if the rate is not a single number.
std::string rate_text(const RateSpec& rate);
/// Formats `scale` times the ratio with at most three decimals.
std::string ratio_label(Ratio ratio, double scale);

struct EntryLabel {
  std::string full, brief;  // `brief` is for narrow plots
};
/// Says what an entry does to `hosts`, with its values: "billing/1 takes 50 ms per record".
EntryLabel plot_label(const View& view, const Entry& entry, const std::vector<HostIndex>& hosts);

}  // namespace kafkasim::sim
