#include "sim/record/recorder/labels.hpp"

#include <algorithm>

#include "sim/common/text/message.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/median.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/world/consumer_driver.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/view.hpp"
#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/model/client_names.hpp"
#include "sim/scenario/model/client_verbs.hpp"
#include "sim/scenario/model/control_verbs.hpp"
#include "sim/scenario/model/machine_verbs.hpp"
#include "sim/scenario/model/network_verbs.hpp"
#include "sim/scenario/model/process_verbs.hpp"
#include "sim/scenario/model/quota_verbs.hpp"
#include "sim/scenario/model/security_verbs.hpp"
#include "sim/scenario/schema/kafka_settings.hpp"

namespace kafkasim::sim {
namespace {

// Returns "" if there are no targets.
std::string targets_label(const char* prefix, const std::vector<Target>& targets) {
  std::vector<std::string> names;
  for (const Target& target : targets) names.push_back(target.text);
  return names.empty() ? "" : prefix + joined(names);
}

std::string distribution_label(const DistributionSpec& time) {
  using enum DistributionSpec::Kind;
  const std::string first =
      short_duration(Duration{time.samples.empty() ? time.first : median_of_sorted(time.samples)});
  if (time.kind == uniform) return first + " to " + short_duration(Duration{time.second});
  return (time.kind == constant ? "" : time.kind == pareto ? "at least " : "about ") + first;
}

std::string degradation_label(const verbs::Degrade& link) {
  std::vector<std::string> parts;
  if (link.loss.numerator > 0) parts.push_back(ratio_label(link.loss, 100) + " % packet loss");
  if (!link.latency.is_zero()) parts.push_back(distribution_label(link.latency) + " delay");
  if (!link.jitter.is_zero()) parts.push_back(distribution_label(link.jitter) + " jitter");
  if (link.bandwidth_bits > 0) parts.push_back(size_text(link.bandwidth_bits / 8) + "/s");
  return joined(parts);
}

EntryLabel network_label(const Entry& entry, const std::string& who, const std::string& brief,
                         const std::string& plain) {
  if (const auto* isolate = entry.get_if<verbs::Isolate>())
    return {plain + (isolate->except_clients ? ", but not from clients" : ""),
            who + (isolate->except_clients ? " isolated from brokers" : " isolated")};
  if (const auto* cut = entry.get_if<verbs::Cut>()) {
    const std::string peers = targets_label("", cut->from);
    if (cut->direction == verbs::Direction::both) return {plain + " from " + peers, who + " cut from " + peers};
    const std::string way = cut->direction == verbs::Direction::out ? who + " to " + peers : peers + " to " + who;
    return {"packets from " + way + " are dropped", "cut: " + way};
  }
  if (const auto* partition = entry.get_if<verbs::Partition>()) {
    std::string sides;
    for (const std::vector<Target>& side : partition->sides)
      sides += targets_label(sides.empty() ? "" : " separated from ", side);
    return {"network partition: " + sides, "network partition"};
  }
  if (const auto* link = entry.get_if<verbs::Degrade>())
    return {plain + targets_label(" to ", link->to) + ": " + degradation_label(*link),
            brief + ": " + degradation_label(*link)};
  const auto* fault = entry.get_if<verbs::MessageFault>();
  if (fault == nullptr || !entry.is<verbs::Hold, verbs::Drop>()) return {plain, ""};
  const std::string messages =
      (fault->count ? grouped(*fault->count) + " " : "") + fault->type + (fault->count == 1 ? "" : "s");
  const char* effect = entry.is<verbs::Hold>() ? " held back" : " dropped";
  return {messages + targets_label(" from ", fault->from) + targets_label(" to ", fault->to) + effect,
          messages + effect};
}

EntryLabel settings_label(const verbs::AlterConfig& change) {
  const SettingValues values =
      change.broker ? setting_values(with_settings({}, change.set_on_brokers)) : setting_values(change.topic.config);
  std::vector<std::string> settings;
  for (const std::string& setting : change.settings) {
    settings.push_back(setting + " changes");
    for (const auto& [name, value] : values)
      if (name == setting) settings.back() = setting + "=" + value;
  }
  const std::string owner = !change.group.empty() ? change.group
                            : !change.broker      ? change.topic.name
                            : *change.broker < 0  ? "all brokers"
                                                  : "broker " + std::to_string(*change.broker);
  return {owner + ": " + joined(settings), joined(settings)};
}

EntryLabel admin_label(const Entry& entry, std::string subject) {
  if (const auto* change = entry.get_if<verbs::AlterConfig>()) return settings_label(*change);
  if (const auto* request = entry.get_if<verbs::TopicRequest>()) subject = request->topic.name;
  if (const auto* request = entry.get_if<verbs::GroupRequest>()) subject = request->group;
  if (const auto* request = entry.get_if<verbs::PartitionRequest>()) {
    std::vector<std::string> names;
    for (const AssignedPartition& named : request->partitions)
      names.push_back(named.topic + (named.partition < 0 ? "" : "-" + std::to_string(named.partition)));
    subject = joined(names);
  }
  std::string action = verb_name(entry);
  std::ranges::replace(action, '_', ' ');
  if (const auto* elect = entry.get_if<verbs::Elect>())
    action = elect->unclean ? "unclean election" : "preferred election";
  if (const auto* add = entry.get_if<verbs::AddPartitions>())
    action = "increase to " + grouped(add->topic.partitions) + " partitions";
  if (const auto* move = entry.get_if<verbs::Reassign>()) {
    std::vector<std::string> ids, parts;
    for (const int broker : move->replicas) ids.push_back(std::to_string(broker));
    if (!ids.empty()) parts.push_back("reassign to " + say("story.brokers", {{"ids", ids}}));
    if (move->throttle)
      parts.push_back(*move->throttle == kUnlimited ? "no throttle" : "throttle " + size_text(*move->throttle) + "/s");
    action = parts.empty() ? "cancel reassignment" : parts.front() + (parts.size() > 1 ? ", " + parts.back() : "");
    if (!ids.empty()) return {subject + ": " + action, "reassign " + subject};
  }
  return {subject.empty() ? action : subject + ": " + action, action};
}

std::string quota_label(const verbs::Quota& quota) {
  constexpr const char* kNames[] = {"produce quota", "fetch quota", "request quota"};
  std::vector<std::string> parts;
  for (std::size_t type = 0; type < std::size(kNames); ++type)
    if (const auto limit = quota.limits[type])
      parts.push_back(kNames[type] + (*limit == kUnlimited ? " removed"
                                      : type == 2          ? " set"
                                                           : " " + size_text(*limit) + "/s"));
  return joined(parts);
}

// Returns what all the hosts are, such as "consumer".
std::string common_host_kind(const View& view, const std::vector<HostIndex>& hosts) {
  std::string common;
  bool only_clients = true;
  for (const HostIndex host : hosts) {
    const Role role = view.host(host).role;
    const std::string kind = role == Role::consumer || role == Role::worker   ? "consumer"
                             : role == Role::producer || role == Role::sender ? "producer"
                             : role == Role::broker                           ? "broker"
                             : role == Role::controller                       ? "controller"
                                                                              : "machine";
    only_clients = only_clients && (kind == "consumer" || kind == "producer");
    common = common.empty() || common == kind ? kind : only_clients ? "client" : "machine";
  }
  return common;
}

// Puts the kind before the names of clients: "consumers billing/1 and billing/2".
std::string hosts_with_kind(const View& view, const std::vector<HostIndex>& hosts) {
  std::string kind = common_host_kind(view, hosts), names = hosts_text(view, hosts);
  if ((kind != "consumer" && kind != "producer") || names.starts_with(kind)) return names;
  for (const HostIndex host : hosts)
    if (const ConsumerDriver* driver = view.consumer_driver(host); driver != nullptr && driver->member.pipeline.on())
      return hosts.size() == 1 ? "pipeline " + names : names;
  return kind + (hosts.size() > 1 ? "s " : " ") + names;
}

// Returns "billing" for several hosts that are all named like "billing/1", and otherwise "".
std::string common_client_name(const View& view, const std::vector<HostIndex>& hosts) {
  std::string common;
  for (const HostIndex host : hosts) {
    const std::string& name = view.host(host).name;
    if (common.empty()) common = without_instance(name);
    if (!name.starts_with(common + "/")) return "";
  }
  return hosts.size() > 1 ? common : "";
}

}  // namespace

std::string ratio_label(Ratio ratio, double scale) {
  std::string text =
      std::to_string(scale * static_cast<double>(ratio.numerator) / static_cast<double>(ratio.denominator));
  text.resize(text.size() - 3);
  text.erase(text.find_last_not_of('0') + 1);
  if (text.back() == '.') text.pop_back();
  return text;
}

std::string verb_name(const Entry& entry) { return std::string{entry.verb().name}; }

std::string verb_word(const Entry& entry, bool several) {
  const VerbWords& words = entry.verb().words;
  return several ? words.plural : words.singular;
}

std::string action_word(const View& view, const Entry& entry, const std::vector<HostIndex>& hosts, bool several) {
  if (entry.is<verbs::Shutdown>() && !view.scenario().cluster.config.controlled_shutdown_enable)
    for (const HostIndex host : hosts)
      if (view.host(host).role == Role::broker)
        return several ? "stop without a controlled shutdown" : "stops without a controlled shutdown";
  return verb_word(entry, several);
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

EntryLabel plot_label(const View& view, const Entry& entry, const std::vector<HostIndex>& hosts) {
  const bool several = hosts.size() != 1;
  const std::string client = common_client_name(view, hosts), of_client = client.empty() ? "" : " of " + client;
  // A whole group gets no number, because its hosts include the members that join later.
  const bool is_whole =
      !client.empty() && std::ssize(hosts) == std::ranges::count_if(view.hosts(), [&](const Host& host) {
                           return host.name.starts_with(client + "/");
                         });
  const bool is_counted = is_whole || hosts.size() > 3;
  const std::string number = is_whole ? "all" : std::to_string(hosts.size());
  const std::string count = number + " " + common_host_kind(view, hosts) + "s" + of_client;
  const std::string names = is_counted ? count : hosts_text(view, hosts);
  const std::string few = !client.empty() ? number + of_client : hosts.size() > 1 ? count : names;
  const std::string who = is_counted ? count : hosts_with_kind(view, hosts);
  const std::string does = " " + verb_word(entry, several);
  if (const auto* note = entry.get_if<verbs::Note>()) return {note->text, ""};
  if (entry.get_if<verbs::NetworkFault>() != nullptr)
    return network_label(entry, names, is_whole ? client : names, who + does);
  if (entry.verb().admin_request) return admin_label(entry, who);
  if (const auto* slow = entry.get_if<verbs::Slow>()) {
    const std::string time = distribution_label(slow->process);
    // A member that starts later has its usual speed.
    const std::string slowed = is_whole && several ? "the running consumers" + of_client : who;
    return {slowed + (several ? " take " : " takes ") + time + " per record",
            (is_whole && several ? client + " takes " : few + ": ") + time + "/record"};
  }
  if (const auto* rate = entry.get_if<verbs::Rate>(); rate != nullptr && !rate_text(rate->to).empty())
    return {who + does + " to " + rate_text(rate->to), "rate " + rate_text(rate->to)};
  if (const auto* disk = entry.get_if<verbs::SlowDisk>()) {
    std::vector<std::string> parts;
    if (disk->factor.numerator != disk->factor.denominator)
      parts.push_back(ratio_label(disk->factor, 1) + " times slower");
    if (disk->fsync > Duration{}) parts.push_back("+" + short_duration(disk->fsync) + " per fsync");
    return {who + does + (parts.empty() ? "" : ": ") + joined(parts), few + ": slow disk"};
  }
  if (const auto* clock = entry.get_if<verbs::Clock>(); clock != nullptr && clock->by != Duration{})
    return {who + ": clock " + short_duration(std::chrono::abs(clock->by)) +
                (clock->by > Duration{} ? " ahead" : " behind"),
            few + ": clock skew"};
  if (const auto* quota = entry.get_if<verbs::Quota>()) return {quota_label(*quota), ""};
  if (const auto* acl = entry.get_if<verbs::Acl>())
    return {(acl->denied != 0 ? "deny ACL on " : "allow ACL on ") + acl->resource_text(), "new ACL"};
  if (const auto* expire = entry.get_if<verbs::Expire>())
    return {who + (expire->certificate ? ": certificate expires" : ": credential is revoked"), ""};
  // The label omits "gracefully", because controlled.shutdown.enable can be false.
  if (const char* stops = several ? " shut down" : " shuts down"; entry.is<verbs::Shutdown>())
    return {who + stops, few + stops};
  if (verbs::is_rolling_restart(entry) && several) return {"rolling restart of " + who, "rolling restart"};
  return {who + does, does == " " ? "" : few + does};
}

}  // namespace kafkasim::sim
