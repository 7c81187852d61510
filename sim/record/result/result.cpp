#include "sim/record/result/result.hpp"

#include <algorithm>
#include <map>
#include <tuple>

#include "core/client/producer.hpp"
#include "core/group/coordinator.hpp"
#include "sim/record/result/alert_figures.hpp"
#include "sim/record/result/bottleneck.hpp"
#include "sim/record/result/coverage.hpp"
#include "sim/record/result/field_reader.hpp"
#include "sim/record/result/lost_deliveries.hpp"
#include "sim/record/result/outside_figures.hpp"
#include "sim/record/result/share_figures.hpp"
#include "sim/record/result/start_up.hpp"
#include "sim/record/result/table/measurements.hpp"
#include "sim/record/result/warnings/entry_report.hpp"
#include "sim/record/result/warnings/warnings.hpp"
#include "sim/run/check/divergence.hpp"
#include "sim/run/check/failover.hpp"
#include "sim/run/check/outages.hpp"
#include "sim/run/check/pauses.hpp"
#include "sim/run/check/stuck_records.hpp"
#include "sim/run/history/controller_history.hpp"
#include "sim/run/history/group_terms.hpp"
#include "sim/run/metrics/metric_table.hpp"
#include "sim/run/metrics/outcome_fingerprint.hpp"
#include "sim/run/progress/group_view.hpp"
#include "sim/run/progress/omitted_load.hpp"
#include "sim/run/progress/progress.hpp"
#include "sim/run/simulation/settled.hpp"
#include "sim/run/simulation/simulation.hpp"
#include "sim/run/world/consumer_driver.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/mirror_state.hpp"
#include "sim/run/world/producer_driver.hpp"
#include "sim/run/world/queue_state.hpp"
#include "sim/run/world/registry_state.hpp"
#include "sim/run/world/timeline.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

LatencyFigures latency_of(const LatencyHistogram& of) {
  return {of.count(),
          of.mean(),
          of.percentile(50, 100),
          of.percentile(90, 100),
          of.percentile(99, 100),
          of.percentile(999, 1000),
          of.max()};
}

// The subject of the metrics of a queue, or of one of its clients.
Subject numbered_subject(std::size_t number) {
  Subject subject;
  subject.number = static_cast<std::int64_t>(number);
  return subject;
}

// What a fault does to which targets. Its time and its strength are left out, because the same events then follow.
std::string fault_key(const Entry& entry) {
  std::string key{entry.verb().name};
  for (const Target& target : entry.targets) key += "," + target.text;
  return key;
}

void add_parsed_conditions(ExpectationResult& check) {
  check.measured_condition = check.condition = shared_line(check.text);
  if (const std::size_t label = check.text.find(": "); !check.condition && label != std::string::npos)
    check.measured_condition = shared_line(check.text.substr(label + 2));
}

class Filler {
 public:
  Filler(const Simulation& simulation, const Verdict& verdict, Result& result)
      : view_{simulation.view()}, verdict_{verdict}, result_{result} {}

  void expectations(const std::vector<Outcome>& outcomes) {
    // Timeline lines come first, as judged; the scenario's own ones come last, judged at the end.
    const auto& checks = view_.timeline().checks;
    const std::size_t final_from = outcomes.size() - view_.scenario().expect.size();
    for (std::size_t i = 0; i < outcomes.size(); ++i) {
      std::optional<Instant> at;
      if (i < checks.size()) at = checks[i].at;
      if (i >= final_from) at = view_.now();
      const Place& place = outcomes[i].place;
      if (const std::optional<std::size_t> entry = outcomes[i].gets)
        if (const Instant applied = view_.timeline().entries[*entry].applied_at; applied != kNever) at = applied;
      result_.expectations.push_back({outcomes[i].text, outcomes[i].holds, outcomes[i].value, at,
                                      place.line > 0 ? place.file + ":" + std::to_string(place.line) : "", place.line,
                                      outcomes[i].measured, outcomes[i].dimension, outcomes[i].kind,
                                      outcomes[i].gets.has_value()});
      add_parsed_conditions(result_.expectations.back());
    }
  }

  void shown() {
    const std::vector<Shown> values = evaluate_shown(view_, verdict_);
    for (std::size_t i = 0; i < values.size(); ++i) {
      const ShowLine& line = view_.scenario().show[i];
      result_.shown.push_back({line.label.empty() ? line.text : line.label, values[i].text, values[i].value,
                               values[i].dimension, line.text});
    }
  }

  void asked() {
    for (const AskSpec& ask : view_.scenario().ask) {
      AskedResult& one = result_.asked.emplace_back();
      one.question = ask.question;
      one.overlooked = ask.overlooked;
      one.next = ask.next;
      one.next_answer = ask.next_answer;
      one.concerned = ask.concerns(view_.scenario().variant);
      one.until = applied_at(ask.until);
      for (const AnswerSpec& offered : ask.answers) {
        AnswerResult& answer = one.answers.emplace_back();
        answer.text = offered.text;
        answer.holds = true;
        for (const Outcome& line : evaluate_answer(offered, view_, verdict_)) {
          answer.holds = answer.holds && line.holds;
          answer.figures.emplace_back(line.text, line.value);
        }
      }
    }
  }

  void timeline() {
    for (std::size_t i = 0; i < view_.scenario().timeline.size(); ++i) {
      const Entry& entry = view_.scenario().timeline[i];
      const EntryState& state = view_.timeline().entries[i];
      EntryResult one{entry.id, std::nullopt, std::string{entry.verb().name}, {}, state.got};
      one.outcome = entry_report(view_, i).outcome;
      if (state.applied_at != kNever) one.at = state.applied_at;
      for (const HostIndex host : state.hosts) one.hosts.push_back(view_.host(host).name);
      result_.timeline.push_back(std::move(one));
      if (entry.verb().fault) result_.planned_faults.push_back(fault_key(entry));
    }
  }

  void records() {
    std::map<std::string, LatencyHistogram> latencies;  // by client
    for (const ProducerSpec& spec : view_.scenario().producers) {
      const Host* host = view_.find(spec.name);
      const ProducerHistory* history = host == nullptr ? nullptr : view_.history().producer(host->index);
      if (history == nullptr) continue;
      RecordFigures one = producer_figures(host->index);
      one.keyed = spec.key.kind != KeySpec::Kind::none;
      one.awaits_followers = spec.config.acks == Acks::all;
      one.resends = history->pending_resends + (spec.on_failure == OnSendFailure::resend ? one["failed"] : 0);
      for (const auto& [producer, median] : view_.timeline().medians_before_fault)
        if (producer == host->index) one.median_before_fault = median;
      Duration outage{one["gap"]};
      for (const auto& [tp, gap] : history->gap_by_partition)
        outage = std::max(outage, outages_of(view_, host->index, tp).longest(view_.now()));
      one.set("outage", outage.count());
      if (spec.rate.kind == RateSpec::Kind::await && one["acked"] > 0)
        one.set("awaited_rate", one["acked"] * 1'000'000 /
                                    std::max<std::int64_t>(1, (history->last_acked - history->first_sent) / 1us));
      const auto& codecs = view_.history().compression();
      if (const auto work = codecs.find(host->index); work != codecs.end()) {
        one.uncompressed_bytes = work->second.uncompressed_bytes;
        one.compressed_bytes = work->second.compressed_bytes;
        one.assumes_payload = !spec.has_payload && one.compressed_bytes + one["recompressed"] > 0;
      }
      const ProducerDriver* driver = view_.producer_driver(host->index);
      const ClientKind kind =
          driver == nullptr ? ClientKind::java : view_.scenario().producers[driver->spec].config.client.kind;
      for (const auto& [code, count] : history->exceptions)
        one.exceptions[std::string{reported_name(kind, code)}] += count;
      result_.total.add(one);
      result_.records.emplace_back(spec.name, std::move(one));
      result_.produce_latency.emplace_back(spec.name, latency_of(history->latency));
      latencies[without_instance(spec.name)].merge(history->latency);
      SplitFigures split;
      if (const auto found = view_.splits().producers().find(host->index); found != view_.splits().producers().end())
        for (std::size_t i = 0; i < kLatencyParts; ++i) split[i] = latency_of(found->second.parts[i]);
      result_.latency_split.emplace_back(spec.name, split);
    }
    for (const auto& [client, latency] : latencies) result_.client_latency[client] = latency_of(latency);
  }

  void applications() {
    for (const auto& [host, history] : view_.history().producers()) {
      if (!history.outside) continue;
      RecordFigures one = producer_figures(host);
      one.outside = true;
      result_.total.add(one);
      result_.records.emplace_back(view_.host(host).name, std::move(one));
      result_.produce_latency.emplace_back(view_.host(host).name, latency_of(history.latency));
      result_.client_latency[view_.host(host).name] = result_.produce_latency.back().second;
    }
  }

  void add_ledger(const GroupLedger& ledger, DeliveryFigures& figures) const {
    for (const auto& [sender, records] : ledger.further_copies) {
      const bool is_pipeline = view_.history().producer(sender)->forwards_for.empty();
      const ClientRole role = is_pipeline ? ClientRole::pipeline : ClientRole::group;
      figures.further_copies[{role, without_instance(view_.host(sender).name)}] += records;
    }
    std::int64_t unfinished = 0;
    for (const auto& [tp, partition] : ledger.partitions) {
      unfinished += partition.unfinished;
      if (partition.unfinished > 0) figures.unfinished_partitions.push_back(view_.names().name(tp));
    }
    if (!figures.share) figures.set("unfinished", unfinished);
    figures.abandoned = ledger[Fate::given_up];
    figures.set("once", ledger[Fate::once]);
    figures.set("twice", ledger[Fate::twice]);
    figures.set("waiting", ledger[Fate::waiting]);
    figures.set("not_meant", ledger.not_meant());
    figures.set("missing", ledger.missing());
    figures.set("missing_failed", ledger[Fate::failed]);
    figures.set("missing_aborted", ledger[Fate::failed_commit]);
    figures.set("missing_lost", ledger[Fate::lost]);
    figures.set("missing_before_start", ledger[Fate::before_start]);
    figures.set("missing_deleted", ledger[Fate::deleted]);
    figures.set("missing_skipped", ledger[Fate::skipped]);
    figures.set("missing_dropped", ledger[Fate::dropped]);
    figures.set("missing_archived", ledger[Fate::archived]);
    figures.set("missing_forwarded", ledger[Fate::forwarded]);
    figures.set("missing_dead_letter_lost", ledger[Fate::dead_letter_lost]);
    figures.set("missing_deduplicated", ledger[Fate::deduplicated]);
    figures.set("missing_given_up", ledger[Fate::given_up]);
    figures.set("missing_dead_lettered", ledger[Fate::dead_lettered]);
  }

  void groups() {
    const FieldReader groups{result_fields::kGroup, {"G", "consumer"}},
        share_groups{result_fields::kGroup, {"share_group", "G", "consumer"}};
    std::int64_t all_omitted = 0;
    for (const auto& [host, producer] : view_.history().producers()) all_omitted += omitted_records(view_, host);
    for (const GroupSpec& spec : view_.scenario().consumers) {
      const GroupHistory* history = view_.history().group(spec.name);
      if (history == nullptr) continue;
      Subject subject;
      subject.group = spec.name;
      DeliveryFigures delivery;
      (spec.share() ? share_groups : groups).read(view_, verdict_, subject, delivery.values);
      if (!history->has_keys) delivery.values[DeliveryFigures::Key{"out_of_key_order"}.row].reset();
      delivery.set("delivered_and_lost", delivered_and_lost(view_.history(), verdict_, *history));
      delivery.has_several_partitions = history->partitions.size() > 1;
      for (const auto& [what, incident] : history->work)
        delivery.across_topics += what.first == WorkAct::after_other_topic ? incident.records : 0;
      delivery.is_scripted = spec.prototype.manual;
      delivery.share = spec.share();
      add_ledger(verdict_.groups.at(spec.name).ledger, delivery);
      const std::int64_t omitted = omitted_records(view_, view_.group(spec.name));
      delivery.set("once", delivery["once"] + omitted);
      delivery.set("not_meant", delivery["not_meant"] + all_omitted - omitted);
      for (const auto& [tp, meter] : history->gap_by_partition)
        delivery.waited = std::max(delivery.waited, meter.longest(view_.now()));
      if (spec.share()) result_.share_groups.emplace_back(spec.name, share_figures(view_, spec, delivery));
      result_.delivery.emplace_back(spec.name, delivery);
      result_.end_to_end_latency.emplace_back(spec.name, latency_of(history->end_to_end));
      result_.first_delivery.emplace_back(spec.name, step_figures(history->first_delivery));
      result_.time_to_processed.emplace_back(spec.name, step_figures(history->time_to_processed));
      if (history->along_chain)
        result_.time_from_first_send.emplace_back(spec.name, latency_of(history->along_chain->histogram()));
      if (spec.assign.empty() && !spec.share()) result_.groups.emplace_back(spec.name, group(spec.name, *history));
    }
  }

  void mirror() {
    if (view_.mirror() == nullptr) return;
    MirrorFigures& all = result_.mirror.emplace();
    FieldReader{result_fields::kMirror, {"tp"}}.read(view_, verdict_, {}, all.values);
    for (const auto& [tp, partition] : view_.mirror()->partitions)
      all.deleted += mirror_counts(view_, tp).deleted.size();
  }

  void schemas() {
    if (view_.registry() == nullptr) return;
    for (const SchemaEvent& event : view_.registry()->events)
      if (const bool reads = event.kind == SchemaEvent::Kind::reads; reads || event.kind == SchemaEvent::Kind::writes)
        result_.schemas.push_back({view_.host(event.host).name, view_.names().topic(event.partition.topic),
                                   event.version, reads ? event.other : 0});
  }

  void effects() {
    const FieldReader pipelines{result_fields::kPipeline, {"pipeline"}};
    std::map<std::tuple<std::string, std::vector<std::string>, std::string>, std::string> names;
    for (const auto& [pipeline, of] : verdict_.pipelines) {
      Subject subject;
      subject.process = pipeline;
      EffectFigures one;
      pipelines.read(view_, verdict_, subject, one.values);
      one.set("waiting", of.waiting);
      one.set("unfounded", of.unfounded);
      for (const GroupSpec& group : view_.scenario().consumers)
        for (const MemberSpec& member : group.members)
          if (member.pipeline.name == pipeline) {
            one.group = group.name;
            const auto first = names.try_emplace({group.name, member.topics, member.pipeline.to}, pipeline).first;
            if (first->second != pipeline) one.same_as = first->second;
          }
      result_.effects.emplace_back(pipeline, std::move(one));
    }
  }

  void partitions() {
    for (const TopicId topic : view_.topics_of_interest())
      for (const TopicPartition tp : view_.partitions(topic))
        result_.partitions.emplace_back(view_.names().name(tp), partition(tp));
  }

  void queues() {
    const Scenario& scenario = view_.scenario();
    const QueueSystems& systems = view_.queues();
    if (systems.servers.empty()) return;
    const FieldReader senders{result_fields::kSender, {"sender"}}, receivers{result_fields::kReceivers, {"receivers"}},
        queues{result_fields::kQueue, {"queue"}};
    for (std::size_t i = 0; i < systems.senders.size(); ++i) {
      SenderFigures& figures = result_.senders.emplace_back(scenario.senders[i].name, SenderFigures{}).second;
      senders.read(view_, verdict_, numbered_subject(i), figures.values);
    }
    for (std::size_t i = 0; i < systems.groups.size(); ++i) {
      ReceiverFigures& figures = result_.receivers.emplace_back(scenario.receivers[i].name, ReceiverFigures{}).second;
      receivers.read(view_, verdict_, numbered_subject(i), figures.values);
      figures.keyed = has_keys(systems.groups[i].server);
    }
    for (std::size_t i = 0; i < systems.servers.size(); ++i) {
      if (scenario.queues[i].kind == QueueKind::service) continue;
      QueueFigures& figures = result_.queues.emplace_back(scenario.queues[i].name, QueueFigures{}).second;
      queues.read(view_, verdict_, numbered_subject(i), figures.values);
      figures.set("unconsumed", is_read(i) ? 0 : figures["messages"]);
    }
  }

 private:
  // The figures that simulated producers and real applications have in common.
  RecordFigures producer_figures(HostIndex host) const {
    Subject subject;
    subject.producers = {view_.host(host).name};
    RecordFigures figures;
    producers_.read(view_, verdict_, std::move(subject), figures.values);
    for (const auto& [code, count] : view_.history().producer(host)->errors)
      figures.errors[std::string{name(code)}] += count;
    if (const auto found = verdict_.producers.find(host); found != verdict_.producers.end()) {
      figures.uncertain = found->second.all.uncertain.total();
      figures.under_way = found->second.under_way;
    }
    return figures;
  }

  StepLatencyFigures step_figures(const RecordLatency& latency) const {
    StepLatencyFigures figures{latency_of(latency.histogram())};
    if (const TimedRecords* slowest = latency.slowest())
      figures.slowest = {view_.host(slowest->producer).name + "#" + std::to_string(slowest->number),
                         view_.names().name(slowest->partition),
                         view_.host(slowest->member).name,
                         slowest->offset.value(),
                         {slowest->sent, slowest->reached}};
    return figures;
  }

  bool is_read(std::size_t queue) const {
    const std::vector<QueueGroup>& groups = view_.queues().groups;
    return std::any_of(groups.begin(), groups.end(), [queue](const QueueGroup& one) { return one.server == queue; });
  }

  bool has_keys(std::size_t queue) const {
    const std::vector<QueueSender>& senders = view_.queues().senders;
    return std::any_of(senders.begin(), senders.end(), [queue](const QueueSender& one) {
      return one.keys.keyed() && std::find(one.queues.begin(), one.queues.end(), queue) != one.queues.end();
    });
  }

  // When the entry with that id took effect.
  std::optional<Instant> applied_at(const std::string& id) const {
    const std::vector<Entry>& entries = view_.scenario().timeline;
    for (std::size_t i = 0; i < entries.size(); ++i)
      if (!id.empty() && entries[i].id == id && view_.timeline().entries[i].applied_at != kNever)
        return view_.timeline().entries[i].applied_at;
    return std::nullopt;
  }

  GroupFigures group(const std::string& name, const GroupHistory& history) const {
    GroupFigures result;
    result.state = "none";
    if (const auto summary = group_summary(view_, name)) {
      result.state = state_name(summary->state);
      result.generation = summary->epoch;
      result.consumer_protocol = summary->type == GroupType::consumer;
    }
    for (const ConsumerDriver& member : view_.members(view_.group(name))) {
      const Host& host = view_.host(member.host);
      if (host.consumer() == nullptr) continue;
      std::vector<std::string> owned;
      for (const TopicPartition tp : host.consumer()->assignment()) owned.push_back(view_.names().name(tp));
      for (const TopicPartition tp : host.consumer()->assignment())
        if (GroupProgress{view_, name}.owner(tp) == host.consumer()) result.owners[view_.names().name(tp)] = host.name;
      result.assignment.emplace_back(host.name, std::move(owned));
    }
    for (const Rebalance& one : history.rebalances)
      result.rebalances.push_back(
          {{one.begin, one.end}, std::string{reason_name(one.reason)}, one.generation.value(), one.members, {}});
    // Each stands with the rebalance that ended it; where none did, with the one before. The next rebalance can begin
    // while the owner is in onPartitionsAssigned.
    for (const Rebalance::Pause& pause : pauses_of(view_, history)) {
      const std::string partition = view_.names().name(pause.partition);
      result.pauses.push_back({partition, {pause.begin, pause.end}, pause.on_assigned});
      const auto after =
          std::find_if(result.rebalances.begin(), result.rebalances.end(),
                       [&](const RebalanceFigures& one) { return one.span.begin > pause.end - pause.on_assigned; });
      if (after != result.rebalances.begin())
        std::prev(after)->pauses.emplace_back(partition, Span{pause.begin, pause.end});
    }
    add_anatomy(history, result.rebalances);
    return result;
  }

  // Each way back to a reader stands with the rebalance that assigned the partition; what nobody has yet, with the
  // last.
  void add_anatomy(const GroupHistory& history, std::vector<RebalanceFigures>& rebalances) const {
    if (rebalances.empty()) return;
    for (const PauseSplit& split : pause_splits(history, view_.now())) {
      const auto led_to =
          std::find_if(history.rebalances.begin(), history.rebalances.end() - 1,
                       [&](const Rebalance& one) { return split.member && one.led_to(split.generation.value()); });
      RebalanceFigures& rebalance = rebalances[static_cast<std::size_t>(led_to - history.rebalances.begin())];
      rebalance.anatomy.push_back({view_.names().name(split.partition),
                                   split.member ? view_.host(*split.member).name : "",
                                   {split.begin, split.end},
                                   split.caught_up,
                                   split.parts,
                                   split.consumer_protocol});
    }
  }

  PartitionFigures partition(TopicPartition tp) const {
    PartitionFigures result;
    const PartitionRegistration& truth = *view_.metadata().partition(tp);
    const PartitionHistory& history = view_.history().partition(tp);
    if (truth.leader.known()) result.leader = truth.leader.value();
    result.leader_epoch = truth.leader_epoch.value();
    for (const BrokerId id : truth.isr) result.isr.push_back(id.value());
    for (const BrokerId id : truth.elr) result.elr.push_back(id.value());
    std::sort(result.isr.begin(), result.isr.end());
    std::sort(result.elr.begin(), result.elr.end());
    if (const core::Partition* leader = view_.leader_replica(tp)) {
      result.log_start = leader->log().log_start().value();
      result.high_watermark = leader->high_watermark().value();
      result.log_end = leader->log().log_end().value();
    }
    for (const BrokerId id : truth.replicas) {
      const core::Log* log = view_.log(tp, id);
      if (log == nullptr) continue;
      ReplicaFigures replica{log->log_start().value(), log->log_end().value(), std::nullopt, {}};
      if (const core::Partition* running = view_.replica(tp, id))
        replica.high_watermark = running->high_watermark().value();
      for (const auto& entry : log->epochs().entries())
        replica.epochs.emplace_back(entry.epoch.value(), entry.start.value());
      result.replicas[id.value()] = std::move(replica);
    }
    result.elections_clean = history.elections_clean;
    result.elections_unclean = history.elections_unclean;
    result.isr_shrinks = history.isr_shrinks;
    result.isr_expands = history.isr_expands;
    if (view_.scenario().rules.has_unsafe_replication()) result.diverged = diverged_offsets(divergences(view_, tp));
    const GapMeter outages = outages_of(view_, tp);
    result.unavailable = outages.longest(view_.now());
    for (const GapMeter::Window& window : outages.windows(view_.now()))
      result.windows.push_back({window.begin, window.end});
    Subject subject;
    subject.topic = view_.names().topic(tp.topic);
    subject.partition = tp.partition;
    result.dead = Duration{dead_->evaluate({view_, subject, &verdict_}).number};
    result.unnoticed = Duration{unnoticed_->evaluate({view_, subject, &verdict_}).number};
    const auto until_now = [&](Duration total, Instant since) {
      return since == kNever ? total : total + (view_.now() - since);
    };
    result.under_replicated = until_now(history.under_replicated, history.under_replicated_since);
    result.under_min_isr = until_now(history.under_min_isr, history.under_min_isr_since);
    result.offline = until_now(history.offline, history.offline_since);
    return result;
  }

  View view_;
  const Verdict& verdict_;
  Result& result_;
  FieldReader producers_{result_fields::kProducer, {"R", "P"}};
  const Name *dead_ = find_names("dead").front(), *unnoticed_ = find_names("unnoticed").front();
};

// A network fault of the controller or of ZooKeeper also hits the brokers at the other end.
bool has_broker_fault(const View& view) {
  for (std::size_t i = 0; i < view.scenario().timeline.size(); ++i) {
    const Verb& verb = view.scenario().timeline[i].verb();
    for (const HostIndex host : view.timeline().entries[i].hosts) {
      const Role role = view.host(host).role;
      const bool is_peer = verb.affects == Affects::links && (role == Role::controller || role == Role::zookeeper);
      if (verb.fault && (role == Role::broker || is_peer)) return true;
    }
  }
  return false;
}

// The meter of the recovery stops with the traffic, but the records of a stuck partition wait until the end.
void add_age_of_stuck_records(const View& view, const Verdict& verdict, Result& result) {
  for (ClientRecovery& client : result.recovery) {
    if (client.role != ClientRole::group || find_figures(result.delivery, client.client)->is_scripted) continue;
    if (const Instant due = stuck_since(view, verdict, client.client); due < view.now())
      client.peak_age = std::max(client.peak_age, view.now() - due);
  }
}

}  // namespace

void RecordFigures::add(const RecordFigures& other) {
  for (std::size_t row = 0; row < values.size(); ++row) {
    const std::int64_t own = values[row].value_or(0), added = other.values[row].value_or(0);
    values[row] = kRows[row].unit == FieldUnit::duration ? std::max(own, added) : own + added;
  }
  for (const auto& [name, count] : other.errors) errors[name] += count;
  for (const auto& [name, count] : other.exceptions) exceptions[name] += count;
  outside = outside || other.outside;
}

Duration GroupFigures::longest_pause() const {
  Duration longest{};
  for (const ListedPause& pause : pauses) longest = std::max(longest, pause.span.end - pause.span.begin);
  return longest;
}

const PauseFigures* GroupFigures::longest_takeover(Instant from) const {
  const PauseFigures* longest = nullptr;
  for (const RebalanceFigures& one : rebalances)
    for (const PauseFigures& pause : one.anatomy)
      if (pause.span.begin >= from &&
          (longest == nullptr || pause.span.end - pause.span.begin > longest->span.end - longest->span.begin))
        longest = &pause;
  return longest;
}

bool Result::is_partial() const { return coverage && coverage->stop; }

bool Result::has_unjudged() const { return coverage && !coverage->unjudged.empty(); }

bool Result::has_estimates() const { return coverage && !coverage->pauses.empty(); }

bool Result::holds() const {
  return !is_partial() &&
         std::all_of(expectations.begin(), expectations.end(), [](const ExpectationResult& one) { return one.holds; });
}

std::vector<std::size_t> right_answers(const std::vector<Result>& variants, std::size_t question) {
  std::vector<std::size_t> right;
  for (std::size_t i = 0; i < variants.front().asked[question].answers.size(); ++i)
    if (std::all_of(variants.begin(), variants.end(), [&](const Result& one) {
          return !one.asked[question].concerned || one.asked[question].answers[i].holds;
        }))
      right.push_back(i);
  return right;
}

Message describe_control_plane(const ClusterSpec& cluster) {
  if (cluster.zookeeper > 0) return {"name.mode.zookeeper"};
  if (!cluster.combined && cluster.controllers == 1) return {};
  return {cluster.combined ? "name.mode.combined" : "name.mode.controllers", {{"count", cluster.controllers}}};
}

Result measure_run(const Simulation& simulation, const Verdict& verdict, LagMeter& lag) {
  const View view = simulation.view();
  const Scenario& scenario = view.scenario();
  Result result;
  result.scenario = scenario.name;
  result.question = scenario.question;
  result.about = scenario.about;
  result.file = scenario.file;
  result.variant = scenario.variant;
  result.traits = scenario.traits;
  result.kafka = scenario.kafka;
  result.control_plane = describe_control_plane(scenario.cluster);
  if (result.control_plane)
    for (const ControllerTerm& term : view.controllers().terms())
      result.controllers.push_back({view.host(term.host).name, term.epoch, {term.begin, term.end}});
  result.seed = scenario.seed;
  result.has_fault = view.timeline().has_fault;
  result.has_broker_fault = has_broker_fault(view);
  result.fingerprint = outcome_fingerprint(simulation.fingerprint(), view, verdict);
  result.events_fingerprint = simulation.fingerprint().hex();
  Filler filler{simulation, verdict, result};
  filler.timeline();
  filler.records();
  filler.applications();
  filler.groups();
  for (std::size_t group = 0; group < scenario.consumers.size(); ++group) {
    result.lag.emplace_back(scenario.consumers[group].name, lag.finish(simulation.world(), group));
    result.start_ups.emplace_back(scenario.consumers[group].name, start_up_figures(simulation.world(), lag, group));
  }
  result.recovery = simulation.recovery();
  add_age_of_stuck_records(simulation.view(), verdict, result);
  result.waits_for_recovery = simulation.view().scenario().recovery.wait.has_value();
  filler.mirror();
  filler.schemas();
  add_outside_figures(view, verdict, lag.finish_real(simulation.world()), result);
  filler.effects();
  filler.partitions();
  add_bottleneck(view, result);
  filler.queues();
  result.anomalies = verdict.anomalies;
  result.pending = unsettled_work_text(simulation.world());
  result.cut_off = scenario.settle == Duration{};
  result.events = simulation.events();
  result.simulated = simulation.now() - kStart;
  result.traffic = std::min(simulation.now(), simulation.world().timeline.traffic_end) - kStart;
  result.skipped = simulation.world().skipped;
  add_alert_figures(view, result);
  return result;
}

Result make_result(const Simulation& simulation, Verdict& verdict, LagMeter& lag) {
  Result result = measure_run(simulation, verdict, lag);
  const Scenario& scenario = simulation.view().scenario();
  if (!scenario.expect.empty() || !scenario.show.empty() || !scenario.ask.empty())
    for (Measurement& row : measurements_of(result))
      if (row.type->is_metric) verdict.figures[figure_key(row.type->figure, row.client)] = std::move(row.value);
  Filler filler{simulation, verdict, result};
  filler.expectations(evaluate_expectations(simulation.view(), verdict));
  fail_missed_harms(simulation.view(), verdict, result);
  warn_of_cut_off_times(simulation.view(), verdict, result.warnings);
  filler.shown();
  filler.asked();
  return result;
}

Result::Result() = default;
DEFINE_SPECIAL_MEMBERS(Result)

bool shares_counts(const Result& result, std::string_view client) {
  const EffectFigures* figures = find_figures(result.effects, client);
  return figures != nullptr && !figures->same_as.empty();
}

}  // namespace kafkasim::sim
