// Brokers: disks that fail, processes that stop by themselves, registrations refused, logs that are cut.
#include <algorithm>
#include <map>
#include <set>

#include "sim/host/host.hpp"
#include "sim/record/chronicle.hpp"
#include "sim/report/story.hpp"
#include "sim/report/story_causes.hpp"
#include "sim/scenario/scenario.hpp"
#include "sim/text/number_text.hpp"
#include "sim/verdict/verdict.hpp"
#include "sim/view.hpp"

namespace kafkasim::sim {
namespace {

class MachineTeller {
 public:
  MachineTeller(const Tale& tale, std::vector<StoryLine>& lines) : tale_{tale}, lines_{lines} {}

  void tell() {
    for (const Happening& one : tale_.chronicle.all()) {
      if (const auto* cut = std::get_if<LogTruncated>(&one.what))
        shortened_log(one, *cut);
      else if (const auto* refused = std::get_if<BrokerRegistered>(&one.what))
        refusal(one, *refused);
      else if (const auto* dir = std::get_if<DirTurn>(&one.what))
        lost_directory(one, *dir);
      else if (const auto* process = std::get_if<ProcessTurn>(&one.what))
        stopped(one, *process);
      else if (const auto* end = std::get_if<TrafficEnded>(&one.what))
        put_right(one, *end);
    }
    for (const Cut& cut : cuts_) tell_cut(cut);
  }

 private:
  struct Cut {
    Happening first;
    std::vector<LogTruncated> parts;
  };

  void refusal(const Happening& one, const BrokerRegistered& refused) {
    Instant& last = refused_.try_emplace(refused.broker, kStart - 1h).first->second;
    const bool again = one.at - last < 30s;
    last = one.at;
    if (again) return;
    StoryLine line{one.at, StoryKind::election,
                   "controller refuses to register broker " + std::to_string(refused.broker.value()) + " again",
                   "its last process counts as alive until it was silent for " +
                       short_duration(tale_.view.scenario().cluster.config.broker_session_timeout)};
    line.weight = 83;
    line.event = line.last_event = one.event;
    lines_.push_back(std::move(line));
  }

  void lost_directory(const Happening& one, const DirTurn& dir) {
    const int dirs = tale_.view.scenario().cluster.disk.dirs;
    const auto& capacity = tale_.view.scenario().cluster.disk.capacity_bytes;
    std::string text = tale_.view.host(one.who).name + "'s ";
    text += dirs > 1 ? "log directory " + std::to_string(dir.dir + 1) : "disk";
    StoryLine line{one.at, StoryKind::bad, text + (dir.full ? " is full" : " fails at a write")};
    if (dir.full && capacity) line.why = "it holds " + size_text(*capacity);
    line.weight = 92;
    line.event = line.last_event = one.event;
    lines_.push_back(std::move(line));
  }

  // Whoever stops again at once has nothing to go on with.
  void put_right(const Happening& one, const TrafficEnded& end) {
    std::vector<HostIndex> back, away;
    for (const HostIndex host : end.started) (tale_.view.host(host).up() ? back : away).push_back(host);
    StoryLine line{one.at, StoryKind::action, "the traffic ends, and what is broken is put right"};
    if (!back.empty()) line.why = hosts_text(tale_.view, back) + (back.size() == 1 ? " runs again" : " run again");
    if (!away.empty())
      line.why += (back.empty() ? "" : "; ") + hosts_text(tale_.view, away) +
                  (away.size() == 1 ? " stays down" : " stay down") + full(away);
    line.weight = away.empty() ? 83 : 89;
    line.event = line.last_event = one.event;
    lines_.push_back(std::move(line));
  }

  std::string full(const std::vector<HostIndex>& hosts) const {
    const bool all = std::all_of(hosts.begin(), hosts.end(), [&](HostIndex host) {
      return std::any_of(tale_.chronicle.all().begin(), tale_.chronicle.all().end(), [&](const Happening& one) {
        const auto* dir = std::get_if<DirTurn>(&one.what);
        return dir != nullptr && dir->full && one.who == host;
      });
    });
    return !all ? "" : hosts.size() == 1 ? ": its disk is full" : ": their disks are full";
  }

  void stopped(const Happening& one, const ProcessTurn& process) {
    const Host& host = tale_.view.host(one.who);
    if (process.state == ProcessTurn::State::running && host.role == Role::controller) {
      StoryLine line{one.at, StoryKind::good, host.name + " is back"};
      line.weight = 75;
      line.event = line.last_event = one.event;
      lines_.push_back(std::move(line));
    }
    if (process.state != ProcessTurn::State::down || process.entry || host.role != Role::broker) return;
    StoryLine line{one.at, StoryKind::bad, host.name + " stops by itself"};
    for (const Happening& other : tale_.chronicle.all())
      if (std::holds_alternative<DirTurn>(other.what) && other.who == one.who && other.event <= one.event) {
        line.why = tale_.view.scenario().cluster.disk.dirs == 1 ? "its only log directory is offline"
                                                                : "the log directory with its metadata is offline";
        line.cause = other.event;
      }
    line.weight = 94;
    line.event = line.last_event = one.event;
    lines_.push_back(std::move(line));
  }

  void shortened_log(const Happening& one, const LogTruncated& cut) {
    const auto same = std::find_if(cuts_.rbegin(), cuts_.rend(), [&](const Cut& other) {
      return other.first.who == one.who && one.at - other.first.at < 1s;
    });
    if (same != cuts_.rend())
      same->parts.push_back(cut);
    else
      cuts_.push_back({one, {cut}});
  }

  void tell_cut(const Cut& cut) {
    std::int64_t records = 0;
    bool internal = true;
    for (const LogTruncated& part : cut.parts) {
      records += part.from - part.to;
      const Catalogue& names = tale_.view.names();
      internal =
          internal && (part.partition.topic == names.offsets_topic || part.partition.topic == names.transactions_topic);
    }
    const std::string who = tale_.view.host(cut.first.who).name;
    const LogTruncated& first = cut.parts.front();
    std::string text = who + " cuts ";
    text += cut.parts.size() == 1
                ? grouped(records) + (records == 1 ? " record" : " records") + " off its log of " +
                      tale_.view.names().name(first.partition) + ", from " + grouped(first.to.value()) + " on"
                : grouped(records) + " records off its logs of " + std::to_string(cut.parts.size()) + " partitions";
    StoryLine line{cut.first.at, StoryKind::cut, std::move(text)};
    std::set<BrokerId> leaders;
    for (const LogTruncated& part : cut.parts)
      if (const PartitionRegistration* now = tale_.causes.registration(part.partition, cut.first.at);
          now != nullptr && now->leader.known())
        leaders.insert(now->leader);
    const bool lost = lost_by_then(cut);
    const std::string what = std::string{" never had "} + (records == 1 ? "it" : "them") +
                             (lost || internal ? ""
                              : records == 1   ? "; it was not acknowledged"
                                               : "; none was acknowledged");
    if (!leaders.empty())
      line.why =
          brokers_text({leaders.begin(), leaders.end()}) + (leaders.size() == 1 ? " leads and" : " lead and") + what;
    line.why_of_all = "whoever leads" + what;
    line.weight = internal ? 10 : lost ? 56 : 20;
    line.event = line.last_event = cut.first.event;
    lines_.push_back(std::move(line));
  }

  // Acknowledged records of these partitions are gone.
  bool lost_by_then(const Cut& cut) const {
    for (const auto& [host, verdict] : tale_.verdict.producers)
      for (const LogTruncated& part : cut.parts)
        if (const auto found = verdict.by_partition.find(part.partition); found != verdict.by_partition.end())
          for (const auto& [acked, count] : found->second.lost.dates())
            if (acked <= cut.first.at) return true;
    return false;
  }

  const Tale& tale_;
  std::vector<StoryLine>& lines_;
  std::vector<Cut> cuts_;
  std::map<BrokerId, Instant> refused_;
};

}  // namespace

void tell_machines(const Tale& tale, std::vector<StoryLine>& lines) { MachineTeller{tale, lines}.tell(); }

}  // namespace kafkasim::sim
