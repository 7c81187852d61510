// Joins the waits that overlap into incidents, and gives each incident its figures and the findings on its main waits.
#include <algorithm>
#include <cstdlib>

#include "core/base/id_map.hpp"
#include "core/base/invariant.hpp"
#include "core/base/stable_order.hpp"
#include "sim/analysis/causes/measured_waits.hpp"
#include "sim/analysis/causes/waits/wait_steps.hpp"

namespace kafkasim::sim {
namespace {

using WaitList = std::vector<const MeasuredWait*>;

struct JoinedWaits {
  Span span;
  WaitList waits;
};

// Bursts of records and single polls leave short breaks in the waits of one backlog.
constexpr Duration kBreakInIncident = 2s;

// Joins the waits whose periods overlap, or have at most `longest_break` between them. A brief wait joins only the
// first of the resulting periods that it overlaps.
std::vector<JoinedWaits> join_waits(WaitList waits, Duration longest_break) {
  stable_order(waits, [](const MeasuredWait* a, const MeasuredWait* b) { return a->period.begin < b->period.begin; });
  std::vector<JoinedWaits> joined;
  for (const MeasuredWait* wait : waits) {
    if (wait->is_brief) continue;
    if (joined.empty() || later(joined.back().span.end, longest_break) < wait->period.begin)
      joined.push_back({wait->period, {}});
    joined.back().span.end = std::max(joined.back().span.end, wait->period.end);
    joined.back().waits.push_back(wait);
  }
  auto next = joined.begin();
  for (const MeasuredWait* wait : waits) {
    while (next != joined.end() && next->span.end < wait->period.begin) ++next;
    if (wait->is_brief && next != joined.end() && next->span.begin <= wait->period.end) next->waits.push_back(wait);
  }
  return joined;
}

// The time of `span` in which this client has an explained wait already.
Duration explained_part(const Incident& incident, const Message& subject, Span span) {
  Duration covered{};
  for (const ExplainedWait& wait : incident.waits)
    if (wait.subject == subject) covered += std::max(Duration{}, shared_time(wait.span, span));
  return covered;
}

// Whether an earlier figure of the same client is shown, and is about as long.
bool repeats_a_figure(const Incident& incident, const IncidentFigure& figure) {
  if (figure.measure != WaitMeasure::acknowledgement && figure.measure != WaitMeasure::delivery_gap) return false;
  return std::any_of(incident.figures.begin(), incident.figures.end(), [&](const IncidentFigure& earlier) {
    return !earlier.is_minor && earlier.subject == figure.subject && figure.time <= earlier.time + earlier.time / 4;
  });
}

class IncidentFinder {
 public:
  explicit IncidentFinder(const Analyzer& analyzer) : analyzer_{analyzer}, measured_{measure_waits(analyzer)} {
    for (const Finding& finding : analyzer.findings)
      if (is_time(finding.kind) && finding.only_for.empty())
        (finding.scope == Finding::Scope::maximum ? maxima_ : by_end_).push_back(&finding);
    stable_order(by_end_, [](const Finding* a, const Finding* b) { return a->to < b->to; });
  }

  void find(Result& result) const {
    std::vector<WaitList> lists(measured_.clients.size() + 1);  // the start-up of each client, and the rest
    for (const MeasuredWait& wait : measured_.waits)
      (wait.of_start_up ? lists[wait.client] : lists.back()).push_back(&wait);
    for (WaitList& list : lists)
      for (JoinedWaits& joined : join_waits(std::move(list), kBreakInIncident))
        result.incidents.push_back(incident_of(joined));
    stable_order(result.incidents, [](const Incident& a, const Incident& b) { return a.span.begin < b.span.begin; });
    for (const WaitingClient& client : measured_.clients)
      result.shortest_incident = std::max(result.shortest_incident, client.shortest);
  }

 private:
  Incident incident_of(JoinedWaits& joined) const {
    WaitList& waits = joined.waits;
    Incident incident{.span = joined.span, .of_start_up = waits.front()->of_start_up};
    stable_order(waits, [](const MeasuredWait* a, const MeasuredWait* b) {
      if (a->client != b->client) return a->client < b->client;
      if (a->measure != b->measure) return a->measure < b->measure;
      // Of two equal waits, the one with a partition has the better explanation.
      return a->length() != b->length() ? a->length() > b->length()
                                        : a->partition.topic.known() && !b->partition.topic.known();
    });
    for (auto first = waits.begin(); first != waits.end();) {
      const auto end = std::find_if(first, waits.end(), [&](const MeasuredWait* wait) {
        return wait->client != (*first)->client || wait->measure != (*first)->measure;
      });
      const WaitList own(std::exchange(first, end), end);
      IncidentFigure figure = figure_of(own, incident.span);
      figure.is_minor = own.front()->is_brief || repeats_a_figure(incident, figure);
      if (!figure.is_minor && !incident.of_start_up) explain_main_waits(own, incident);
      incident.figures.push_back(std::move(figure));
    }
    return incident;
  }

  // `waits` has one client and one measure, the longest wait first.
  IncidentFigure figure_of(const WaitList& waits, Span during) const {
    const MeasuredWait& longest = *waits.front();
    const WaitingClient& client = measured_.clients[longest.client];
    IncidentFigure figure{longest.measure, client.name, client.subject, reported_time(longest), longest.span};
    figure.is_open = longest.span.end >= analyzer_.facts.end.at && !longest.is_of_record();
    figure.episodes = std::ssize(join_waits(waits, {}));
    IdMap<TopicPartition, bool> is_listed;
    for (const MeasuredWait* wait : waits)
      if (wait->partition.topic.known() && wait->partition.partition >= 0 &&
          !std::exchange(is_listed[wait->partition], true))
        figure.partitions.push_back({analyzer_.index.name(wait->partition), wait->span});
    stable_order(figure.partitions,
                 [](const PartitionWait& a, const PartitionWait& b) { return a.span.begin < b.span.begin; });
    for (const TopicId topic : client.topics) {
      figure.topics.push_back(analyzer_.index.view.names().topic(topic));
      for (TopicPartition tp{topic, 0}; is_listed.contains(tp) || exists(tp, during); ++tp.partition)
        ++figure.all_partitions;
    }
    figure.all_partitions = std::max<std::int64_t>(figure.all_partitions, std::ssize(figure.partitions));
    return figure;
  }

  bool exists(TopicPartition tp, Span during) const {
    return analyzer_.index.registration(tp, during.begin) != nullptr ||
           analyzer_.index.registration(tp, during.end) != nullptr;
  }

  // The maximum after a start-up is known only as a bucket of a histogram, and the summary must not show two numbers.
  Duration reported_time(const MeasuredWait& wait) const {
    if (wait.measure != WaitMeasure::delivery || wait.of_start_up) return wait.length();
    const StartUpFigures& later = *find_figures(analyzer_.result.start_ups, measured_.clients[wait.client].name);
    const bool is_in_bucket = later.is_separate() && wait.length() <= later.latency.max &&
                              later.latency.max - wait.length() <= later.latency.max / 1000;
    return is_in_bucket ? later.latency.max : wait.length();
  }

  // A wait needs its own explanation if the earlier ones leave much of it open, or if it has another cause.
  void explain_main_waits(const WaitList& waits, Incident& incident) const {
    constexpr int kMostWaits = 3, kMostTrials = 12;
    const WaitingClient& client = measured_.clients[waits.front()->client];
    int count = 0, trials = 0;
    for (const MeasuredWait* wait : waits) {
      if (count == kMostWaits || wait->is_brief) return;
      const bool is_longest = wait == waits.front();
      if (!is_longest && !wait->partition.topic.known()) continue;  // its partitions have the same outage
      const Duration open = wait->length() - explained_part(incident, client.subject, wait->span);
      // The much shorter waits of records are the start and the end of the same backlog.
      const bool is_open = open >= std::max<Duration>(1s, wait->length() / (is_longest ? 5 : 2)) &&
                           (!wait->is_of_record() || 4 * wait->length() >= waits.front()->length());
      const bool may_differ = wait->measure == WaitMeasure::delivery || (wait->measure == WaitMeasure::write_outage &&
                                                                         8 * wait->length() >= waits.front()->length());
      const Finding* known = finding_on(*wait);
      if (!is_open && (!may_differ || (known == nullptr && (!wait->is_of_record() || ++trials > kMostTrials))))
        continue;
      Finding finding = known != nullptr ? *known : new_finding(*wait);
      if (!is_open && !has_other_cause(*wait, finding, incident)) continue;
      incident.waits.push_back({wait->measure, client.subject, analyzer_.index.name(wait->partition), wait->span,
                                is_longest, std::move(finding)});
      ++count;
    }
  }

  // Two faults can stop two partitions of a producer at the same time. In a group, one member can be slow while another
  // one is down.
  static bool has_other_cause(const MeasuredWait& wait, const Finding& finding, const Incident& incident) {
    const Explanation& own = finding.explanation;
    return std::none_of(incident.waits.begin(), incident.waits.end(), [&](const ExplainedWait& other) {
      const Explanation& told = other.finding.explanation;
      if (!wait.is_of_record()) return other.finding.client == finding.client && told.cause == own.cause;
      return told.cause == own.cause || std::includes(told.impairments.begin(), told.impairments.end(),
                                                      own.impairments.begin(), own.impairments.end());
    });
  }

  const std::string& client_name(const MeasuredWait& wait) const {
    return wait.is_of_producer() ? analyzer_.index.host_fact(static_cast<HostIndex>(wait.owner)).name
                                 : measured_.clients[wait.client].name;
  }

  // The finding that a rule has made for this wait, or null.
  const Finding* finding_on(const MeasuredWait& wait) const {
    const SymptomKind kind = wait.measure == WaitMeasure::pause ? SymptomKind::pause : SymptomKind::outage;
    if (wait.is_of_record()) {
      for (const Finding* finding : maxima_)
        if (finding->kind == kind && finding->client == client_name(wait) &&
            std::abs(finding->amount - wait.length().count()) <= finding->amount / 1000 &&
            shared_time({finding->from, finding->to}, wait.period) > Duration{})
          return finding;
      return nullptr;
    }
    auto next = std::partition_point(by_end_.begin(), by_end_.end(),
                                     [&](const Finding* finding) { return finding->to < wait.span.end; });
    for (; next != by_end_.end() && (*next)->to == wait.span.end; ++next)
      if (const Finding& finding = **next; finding.kind == kind && finding.client == client_name(wait) &&
                                           !finding.partitions.empty() &&
                                           (finding.partitions.front() == wait.partition ||
                                            ((kind == SymptomKind::pause || !wait.partition.topic.known()) &&
                                             std::chrono::abs(finding.from - wait.span.begin) < 100ms)))
        return &finding;
    return nullptr;
  }

  Finding new_finding(const MeasuredWait& wait) const {
    Finding finding{.kind = wait.measure == WaitMeasure::pause ? SymptomKind::pause : SymptomKind::outage,
                    .client = client_name(wait),
                    .symptom = {},
                    .amount = wait.length().count(),
                    .stamp = {wait.span.begin, 0},
                    .from = wait.span.begin,
                    .to = wait.span.end};
    finding.symptom.reword({"incident.wait", {{"client", measured_.clients[wait.client].subject}}});
    if (wait.partition.topic.known()) finding.partitions = {wait.partition};
    if (analyzer_.index.view.mirror() != nullptr) return finding;  // the samples show only the first cluster
    const std::vector<WaitWindow> windows =
        analyzer_.windows(wait.is_of_producer() ? WaitKind::produce : WaitKind::consume, wait.owner, finding.partitions,
                          wait.span.begin, wait.span.end);
    if (wait.is_of_record()) finding.scope = Finding::Scope::maximum;
    finding.explanation = wait.is_of_record() && !windows.empty()
                              ? explain_typical_wait(analyzer_, {{windows.front(), 1, wait.span.begin}}).second
                              : explain_waits(analyzer_, windows);
    return finding;
  }

  const Analyzer& analyzer_;
  MeasuredWaits measured_;
  std::vector<const Finding*> maxima_, by_end_;
};

}  // namespace

void find_incidents(const Analyzer& analyzer, Result& result) {
  IncidentFinder{analyzer}.find(result);
  const Incident* previous = nullptr;
  for (const Incident& incident : result.incidents) {
    for (const IncidentFigure& figure : incident.figures)
      INVARIANT(figure.episodes == 0 ||
                    (incident.span.begin <= figure.longest.begin && figure.longest.end <= incident.span.end),
                "an incident contains its waits");
    if (incident.of_start_up) continue;
    INVARIANT(previous == nullptr || previous->span.end < incident.span.begin, "incidents do not overlap");
    previous = &incident;
  }
}

}  // namespace kafkasim::sim
