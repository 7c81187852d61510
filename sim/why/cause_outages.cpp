// Why nothing was acknowledged, or read, for a time: who led, who was in sync, who waited for whom.
#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "sim/check/history.hpp"
#include "sim/fault/timeline.hpp"
#include "sim/host/host.hpp"
#include "sim/text/number_text.hpp"
#include "sim/why/cause.hpp"
#include "sim/why/examined.hpp"

namespace kafkasim::sim {
namespace {

std::string broker_name(BrokerId id) { return id.known() ? "broker " + std::to_string(id.value()) : "no broker"; }

class OutageCause {
 public:
  OutageCause(const Examined& run, const Complaint& complaint) : run_{run}, complaint_{complaint} {}

  Cause find() const {
    const std::optional<Silence> one = silence();
    return one ? why(*one) : Cause{};
  }

  // The longest that lasted then; 0: none did.
  std::size_t number_at(Instant at) const {
    const std::vector<Silence> all = silences_of(run_.view(), complaint_.of);
    std::size_t number = 0;
    for (std::size_t i = 0; i < all.size(); ++i)
      if (all[i].begin <= at && at <= all[i].end && (number == 0 || all[i].length() > all[number - 1].length()))
        number = i + 1;
    return number;
  }

  Cause why(const Silence& one) const {
    const Causes& causes = run_.causes();
    const auto [begin, end] = std::pair{one.begin, one.end};
    const PartitionRegistration* then = causes.registration(one.partition, begin);
    if (then == nullptr) return {"topic-missing", {}, begin, end};
    const BrokerId leader = last_leader(one.partition, begin);
    Cause cause{
        "", {{"partition", run_.view().names().name(one.partition)}, {"leader", broker_name(leader)}}, begin, end};
    const auto named = [&](std::string_view id) {
      cause.id = id;
      return cause;
    };
    if (const std::string_view own = client_away(one); !own.empty()) return named(own);
    if (follows_a_new_leader(one)) return named("follower-paused-at-a-new-leader");
    const HostIndex host = causes.host_of(leader);
    const Instant middle = begin + (end - begin) / 2;
    // It may have gone while somebody else was waited for.
    const Reason gone = causes.silence(host, one.who, middle);
    const bool away =
        !then->leader.known() || causes.silence(host, one.who, std::min(begin + 1s, middle)) || (gone.lasts && gone);
    if (!away) return waits(one, leader, cause);
    const std::optional<DirTurn> disk = lost_disk(host, begin, end);
    if (disk && disk->full) return named("disk-full");
    if (then->replicas.size() == 1) return named("only-one-copy");
    if (disk) return named("disk-failed");
    if (gone.of == one.who) return named("leader-out-of-reach");
    const bool all = std::all_of(then->replicas.begin(), then->replicas.end(), [&](BrokerId id) {
      const Reason reason = causes.silence(causes.host_of(id), one.who, middle);
      return reason && reason.lasts;
    });
    if (all) return named("all-replicas-away");
    const Causes::Change* next = nullptr;
    bool vacant = false;  // nobody led: then the old leader may be the next one
    for (const Causes::Change& change : causes.changes(one.partition)) {
      if (next != nullptr || change.at <= begin || change.at > end) continue;
      if (!change.after.leader.known())
        vacant = true;
      else if (vacant || change.after.leader != leader)
        next = &change;
    }
    // What a controller decides that nobody hears makes nobody leader.
    const bool heard = next != nullptr && !controller_silent(leader, next->at);
    if (controller_away(leader, begin, heard ? next->at : end)) return named("controller-down");
    if (leaderless(one.partition, begin, end) > (end - begin) / 2) return named("last-in-sync-replica-away");
    if (next == nullptr && refused(one, next)) return named("min-isr-not-met");
    if (next == nullptr) {
      const Reason silent = gone ? gone : causes.silence(host, one.who, std::min(begin + 1s, middle));
      if (!silent) return cause;
      cause.words["silent"] = silent.text;
      return named("leader-silent");
    }
    cause.words["next"] = broker_name(next->after.leader);
    cause.words["elected"] = short_duration(next->at - (gone ? std::max(begin, gone.from) : begin));
    if (end - next->at <= next->at - begin) return named("leader-dead-until-session-ends");
    return named(refused(one, next) ? "min-isr-not-met" : "leader-silent-not-reset");
  }

 private:
  std::optional<Silence> silence() const {
    const std::vector<Silence> all = silences_of(run_.view(), complaint_.of);
    if (all.empty()) return std::nullopt;
    if (complaint_.number == 0)
      return *std::max_element(all.begin(), all.end(),
                               [](const Silence& a, const Silence& b) { return a.length() < b.length(); });
    return complaint_.number <= all.size() ? std::optional{all[complaint_.number - 1]} : std::nullopt;
  }

  // Most of the time the producer itself did not run, or reached no broker.
  std::string_view client_away(const Silence& one) const {
    const Causes& causes = run_.causes();
    for (const int quarter : {1, 2, 3})
      for (const Host& host : run_.view().hosts()) {
        if (host.role != Role::broker) continue;
        const Reason reason = causes.silence(one.who, host.index, one.begin + one.length() * quarter / 4);
        if (!reason || !reason.lasts || reason.of) return "";
      }
    return causes.back(one.who, one.begin, one.end) == kNever ? "client-cut-off" : "client-not-running";
  }

  BrokerId last_leader(TopicPartition tp, Instant at) const {
    const PartitionRegistration* then = run_.causes().registration(tp, at);
    if (then->leader.known()) return then->leader;
    BrokerId leader = then->replicas.front();
    for (const Causes::Change& change : run_.causes().changes(tp))
      if (change.at <= at && change.after.leader.known()) leader = change.after.leader;
    return leader;
  }

  // The leader is well and does not answer.
  Cause waits(const Silence& one, BrokerId leader, Cause cause) const {
    const Causes& causes = run_.causes();
    const Instant middle = one.begin + one.length() / 2;
    if (refused(one, nullptr)) {
      cause.id = "min-isr-not-met";
      return cause;
    }
    if (const std::string slow = slow_follower(one.partition, leader, middle); !slow.empty()) {
      const Reason burden =
          causes.trouble(causes.host_of(BrokerId{std::stoi(slow.substr(7))}), causes.host_of(leader), middle);
      cause.id = burden.text.find("slow disk") == std::string::npos ? "isr-waits-for-the-slowest" : "slow-disk";
      cause.words["slow"] = slow;
      return cause;
    }
    for (const HostIndex host : {causes.host_of(leader), one.who})
      if (const Reason burden = causes.trouble(host, one.who, middle)) {
        cause.words["slow"] = run_.view().host(host).name;
        cause.words["how"] = burden.text;
        const auto speaks_of = [&](const char* word) { return burden.text.find(word) != std::string::npos; };
        const bool lossy = speaks_of("link") && loses_packets();
        cause.id = speaks_of("disk") ? "slow-disk" : lossy ? "lossy-link" : "slow-on-the-way";
        return cause;
      }
    for (const ProducerSpec& spec : run_.scenario().producers)
      if (spec.name == run_.view().host(one.who).name && one.length() < spec.config.linger + 100ms) {
        cause.id = "linger-for-a-full-batch";
        return cause;
      }
    return cause;
  }

  // A follower that asks a new leader before that one knows of it meets an error, and pauses: records that wait for
  // every replica in sync wait for it.
  bool follows_a_new_leader(const Silence& one) const {
    const bool waits_for_all =
        std::any_of(run_.scenario().producers.begin(), run_.scenario().producers.end(), [&](const ProducerSpec& spec) {
          return spec.name == run_.view().host(one.who).name && spec.config.acks == Acks::all;
        });
    const Duration pause = run_.scenario().cluster.config.replica_fetch_backoff;
    if (!waits_for_all || one.length() > pause + 500ms) return false;
    for (const Causes::Change& change : run_.causes().changes(one.partition)) {
      const PartitionRegistration* const before = run_.causes().registration(one.partition, change.at - Duration{1});
      const bool turned = before != nullptr && change.after.leader.known() && change.after.leader != before->leader;
      const bool before_most = change.at + pause > one.begin && change.at < one.begin + one.length() / 4;
      if (turned && change.after.isr.size() > 1 && before_most) return true;
    }
    return false;
  }

  bool loses_packets() const {
    const std::vector<Entry>& timeline = run_.scenario().timeline;
    return std::any_of(timeline.begin(), timeline.end(),
                       [](const Entry& entry) { return entry.degrade.loss.numerator > 0; });
  }

  std::string slow_follower(TopicPartition tp, BrokerId leader, Instant at) const {
    const Causes& causes = run_.causes();
    const PartitionRegistration* then = causes.registration(tp, at);
    if (then == nullptr) return "";
    for (const bool silent_only : {true, false})
      for (const BrokerId id : then->isr) {
        if (id == leader) continue;
        const HostIndex host = causes.host_of(id), by = causes.host_of(leader);
        if (silent_only ? causes.silence(host, by, at) : causes.trouble(host, by, at)) return broker_name(id);
      }
    return "";
  }

  // For most of the time fewer replicas were in sync than the topic asks for, and the producer wants them.
  bool refused(const Silence& one, const Causes::Change* since) const {
    for (const ProducerSpec& spec : run_.scenario().producers)
      if (spec.name == run_.view().host(one.who).name && spec.config.acks != Acks::all) return false;
    const Instant from = since == nullptr ? one.begin : since->at;
    const PartitionRegistration* then = run_.causes().registration(one.partition, from + (one.end - from) / 2);
    const auto wanted = run_.view().metadata().effective_min_isr(one.partition.topic);
    return then != nullptr && then->leader.known() && std::cmp_less(then->isr.size(), wanted);
  }

  std::optional<DirTurn> lost_disk(HostIndex host, Instant begin, Instant end) const {
    for (const Happening& one : run_.chronicle().all())
      if (const auto* turn = std::get_if<DirTurn>(&one.what))
        if (one.who == host && one.at > begin - 5s && one.at < end)
          return DirTurn{turn->dir, turn->full || was_filled(host, one.at)};
    return std::nullopt;
  }

  // By an entry of the timeline; a directory that reached its capacity says so itself.
  bool was_filled(HostIndex host, Instant at) const {
    const std::vector<Entry>& timeline = run_.scenario().timeline;
    for (std::size_t i = 0; i < timeline.size(); ++i) {
      const auto& entry = run_.view().timeline().entries[i];
      const bool struck = entry.struck != kNever && entry.struck <= at;
      if (timeline[i].verb == Verb::fill_disk && struck &&
          std::find(entry.hosts.begin(), entry.hosts.end(), host) != entry.hosts.end())
        return true;
    }
    return false;
  }

  // Nobody could elect while this was due: no controller ran, or none could be reached.
  bool controller_away(BrokerId leader, Instant begin, Instant end) const {
    const Instant due = std::min(end, begin + run_.scenario().cluster.config.broker_session_timeout);
    return end > due && controller_silent(leader, due);
  }

  // To the brokers that were left.
  bool controller_silent(BrokerId leader, Instant at) const {
    const Causes& causes = run_.causes();
    for (const Host& host : run_.view().hosts())
      if (host.role == Role::broker && host.index != causes.host_of(leader))
        return static_cast<bool>(causes.silence(causes.controller(), host.index, at));
    return false;
  }

  Duration leaderless(TopicPartition tp, Instant begin, Instant end) const {
    Duration all{};
    Instant since = run_.causes().registration(tp, begin)->leader.known() ? kNever : begin;
    for (const Causes::Change& change : run_.causes().changes(tp)) {
      if (change.at <= begin || change.at > end) continue;
      if (change.after.leader.known() && since != kNever) all += change.at - since;
      since = change.after.leader.known() ? kNever : std::min(since, change.at);
    }
    return since == kNever ? all : all + (end - since);
  }

  const Examined& run_;
  const Complaint& complaint_;
};

}  // namespace

std::size_t outage_at(const Examined& run, const Complaint& complaint, Instant at) {
  return OutageCause{run, complaint}.number_at(at);
}

Cause cause_of_silence(const Examined& run, const Complaint& complaint, const Silence& one) {
  return OutageCause{run, complaint}.why(one);
}

Cause cause_of_outage(const Examined& run, const Complaint& complaint) {
  const bool group = std::any_of(run.result().delivery.begin(), run.result().delivery.end(),
                                 [&](const auto& one) { return belongs(one.first, complaint.of); });
  return group ? cause_of_waiting(run, complaint) : OutageCause{run, complaint}.find();
}

}  // namespace kafkasim::sim
