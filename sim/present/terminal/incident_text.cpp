// Words the entry of an incident: its heading, its grid, and the sentences of each client.
#include <algorithm>
#include <cstdlib>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/base/stable_order.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/present/terminal/incident_entries.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kVariantShift = 300ms;  // different settings shift later events slightly

// A sentence, or an event, and the variants for which it holds.
struct SharedSentence {
  Message sentence;
  std::vector<std::string> variants;
};

bool is_time_argument(const MessageArgument& argument) { return argument.type == MessageArgument::Type::time; }

// Whether two sentences differ at most in their times, and only slightly.
bool says_the_same(const Message& sentence, Message other) {
  for (const MessageArgument& argument : sentence.arguments())
    if (const MessageArgument* time = other.find(argument.name);
        is_time_argument(argument) && time != nullptr && is_time_argument(*time) &&
        std::abs(time->number - argument.number) <= kVariantShift.count())
      other.set(argument);
  return sentence.text() == other.text();
}

// The first of sentences that say the same. It has "about" before each time that they print differently.
Message common_wording(const std::vector<Message>& sentences) {
  Message common = sentences.front();
  for (const MessageArgument& argument : sentences.front().arguments())
    for (const Message& other : sentences)
      if (const Instant at = kStart + Duration{argument.number};
          is_time_argument(argument) && other.find(argument.name) != nullptr &&
          instant_text(at) != instant_text(kStart + Duration{other.find(argument.name)->number}))
        common.set({argument.name, Message{"incident.about", {{"at", at}}}});
  return common;
}

// Variants share their sentences up to the first one that differs, so those of each variant keep their order.
void share_sentences(const std::vector<Result>& variants, const std::vector<std::vector<Message>>& lists,
                     std::vector<std::size_t> rest, std::size_t position, std::vector<SharedSentence>& shared) {
  std::erase_if(rest, [&](std::size_t variant) { return position >= lists[variant].size(); });
  while (!rest.empty()) {
    const Message& first = lists[rest.front()][position];
    std::vector<std::size_t> same;
    std::vector<Message> wordings;
    std::vector<std::string> names;
    for (const std::size_t variant : std::exchange(rest, {})) {
      const bool is_same = says_the_same(first, lists[variant][position]);
      (is_same ? same : rest).push_back(variant);
      if (!is_same) continue;
      wordings.push_back(lists[variant][position]);
      names.push_back(variants[variant].variant);
    }
    shared.push_back({common_wording(wordings), std::move(names)});
    share_sentences(variants, lists, std::move(same), position + 1, shared);
  }
}

// When the partitions of one episode begin to wait, if that differs.
Message onsets_of(const IncidentFigure& figure) {
  constexpr std::size_t kMostOnsets = 4;
  std::vector<Message> onsets;
  for (auto first = figure.partitions.begin(), end = first; first != figure.partitions.end(); first = end) {
    Duration longest{};
    for (; end != figure.partitions.end() && end->span.begin < first->span.begin + 1s; ++end)
      longest = std::max(longest, end->span.end - end->span.begin);
    const bool is_exact = instant_text(first->span.begin) == instant_text(std::prev(end)->span.begin);
    onsets.push_back(
        {end - first == 1 ? "incident.onset-of-one" : "incident.onset",
         {{"partition", first->partition},
          {"count", end - first},
          {"at", is_exact ? instant_text(first->span.begin) : say("incident.about", {{"at", first->span.begin}})},
          {"time", longest}}});
  }
  if (onsets.size() < 2 || onsets.size() > kMostOnsets || figure.episodes > 1) return {};
  return {figure.measure == WaitMeasure::pause ? "incident.pause-onsets" : "incident.outage-onsets",
          {{"onsets", onsets}}};
}

// Whether the wait lies mostly within the longest one of its figure.
bool is_beside_longest(const Incident& incident, const ExplainedWait& wait) {
  return std::any_of(incident.figures.begin(), incident.figures.end(), [&](const IncidentFigure& figure) {
    return figure.subject == wait.subject && figure.measure == wait.measure &&
           2 * shared_time(figure.longest, wait.span) >= wait.span.end - wait.span.begin;
  });
}

// Merges the sentences from `first` on by the begin of their states. A sentence without a state stays behind the one
// before it, and the sentence that names a record stays before the states of that record.
void merge_by_time(std::vector<Message>& sentences, std::size_t first, const ExplainedWait& wait) {
  std::size_t place = first;
  for (std::size_t i = 0; i < wait.sentences.size(); ++i) {
    const std::optional<Span> own = i == 0 ? Span{wait.first_told(), wait.span.end} : times_of(wait.sentences[i]);
    const bool follows_name = i == 1 && !times_of(wait.sentences.front());
    for (; own && !follows_name && place < sentences.size(); ++place) {
      const bool names_record = !times_of(sentences[place]) && sentences[place].find("at") != nullptr &&
                                sentences[place].find("partition") != nullptr;
      const auto other = times_of(sentences[std::min(place + (names_record ? 1 : 0), sentences.size() - 1)]);
      if (other && other->begin > later(own->begin, kVariantShift)) break;
    }
    sentences.insert(sentences.begin() + static_cast<std::ptrdiff_t>(place++), wait.sentences[i]);
  }
}

// A wait at another time than the longest one is introduced. So is the longest one if it follows such a wait.
void add_client_sentences(const Incident& incident, const Message& client, bool is_repeat,
                          std::vector<Message>& sentences) {
  bool follows_other = false;
  std::size_t first = sentences.size();  // of the current period
  for (const ExplainedWait& wait : incident.waits) {
    if (wait.subject != client || wait.sentences.empty()) continue;
    const bool is_other = !is_beside_longest(incident, wait);
    const bool begins_period = std::exchange(follows_other, is_other) || is_other;
    if (begins_period && wait.finding.explanation.find(StepKind::delayed_record) == nullptr)
      sentences.push_back(
          {"incident.further." + std::string{id_of(figure_of(wait.measure))},
           {{"partition", wait.partition}, {"from", wait.span.begin}, {"time", wait.span.end - wait.span.begin}}});
    if (begins_period) first = sentences.size();
    merge_by_time(sentences, first, wait);
  }
  bool is_open = false;
  for (const IncidentFigure& figure : incident.figures) {
    if (figure.subject != client || figure.is_minor) continue;
    if (figure.measure == WaitMeasure::pause || figure.measure == WaitMeasure::write_outage)
      if (const Message onsets = onsets_of(figure); onsets && !is_repeat) sentences.push_back(onsets);
    if (figure.is_open && !std::exchange(is_open, true)) sentences.push_back({"incident.open", {{"client", client}}});
  }
}

// The longest incident of a variant, and its first two others with a new cause, in the order of time.
std::vector<const Incident*> told_incidents(const std::vector<const Incident*>& incidents) {
  constexpr std::size_t kMostTold = 3;
  const auto cause_of_incident = [](const Incident* incident) {
    return incident->waits.empty() ? Cause::unknown : incident->waits.front().finding.explanation.cause;
  };
  std::vector<const Incident*> by_length = incidents, told;
  stable_order(by_length, [](const Incident* a, const Incident* b) { return a->longest_wait() > b->longest_wait(); });
  for (const Incident* incident : by_length)
    if (told.size() < kMostTold && std::none_of(told.begin(), told.end(), [&](const Incident* other) {
          return cause_of_incident(other) == cause_of_incident(incident);
        }))
      told.push_back(incident);
  std::sort(told.begin(), told.end());  // they are elements of one list
  return told;
}

Message repeats_of(const std::vector<const Incident*>& incidents) {
  constexpr std::size_t kMostListed = 6;
  std::vector<Message> listed;
  Duration shortest = Duration::max(), longest{};
  for (const Incident* incident : incidents) {
    shortest = std::min(shortest, incident->longest_wait());
    longest = std::max(longest, incident->longest_wait());
    if (incidents.size() <= kMostListed)
      listed.push_back({"incident.repeat", {{"time", incident->longest_wait()}, {"from", incident->span.begin}}});
  }
  return {listed.empty() ? "incident.many-repeats" : "incident.repeats",
          {{"count", incidents.size()},
           {"repeats", listed},
           {"from", incidents.front()->span.begin},
           {"to", incidents.back()->span.end},
           {"shortest", shortest},
           {"longest", longest}}};
}

class IncidentText {
 public:
  IncidentText(const std::vector<Result>& variants, const IncidentEntry& entry) : variants_{variants}, entry_{entry} {}

  std::vector<ResultLine> lines(const TextOptions& options) {
    std::vector<Message> clients;
    lines_ = incident_grid(variants_, entry_, options, clients);
    INVARIANT(!clients.empty(), "an incident has a figure that is not minor");
    lines_.insert(lines_.begin(), {heading(), 2, true});
    std::vector<std::vector<Message>> lists(variants_.size());
    for (std::size_t i = 0; i < variants_.size(); ++i)
      if (entry_.by_variant[i].size() > 1) lists[i] = {repeats_of(entry_.by_variant[i])};
    add_sentences(lists, 4);
    const std::size_t before = lines_.size();
    const Message first_row = clients.front();
    stable_order(clients, [&](const Message& a, const Message& b) { return first_second_of(a) < first_second_of(b); });
    for (const Message& client : clients) add_client(client, client == first_row && lines_.size() == before);
    if (lines_.size() == before) lines_.push_back({say("problem.no-cause")});
    for (std::size_t i = 0; i < variants_.size(); ++i) {
      lists[i].clear();
      for (const Incident* incident : entry_.by_variant[i])
        for (const std::size_t problem : incident->explained_problems)
          lists[i].push_back(variants_[i].problems[problem].statement);
    }
    add_sentences(lists, 4);
    return std::move(lines_);
  }

 private:
  std::string heading() const {
    constexpr std::size_t kMostEvents = 3;
    std::vector<IncidentEvent> events;
    std::vector<std::vector<std::string>> owners;
    const Span span = collect_events(events, owners);
    if (events.empty()) return say("incident.heading.period", {{"from", span.begin}, {"to", span.end}});
    std::vector<Message> parts;
    for (std::size_t i = 0; i < std::min(events.size(), kMostEvents); ++i)
      parts.push_back({"incident.event",
                       {{"at", events[i].at},
                        {"variants", has_event_everywhere(events[i]) ? std::vector<std::string>{} : owners[i]},
                        {"event", events[i].message}}});
    if (events.size() > kMostEvents)
      parts.push_back({"incident.more-events", {{"count", events.size() - kMostEvents}}});
    const bool begins_earlier = later(span.begin, 1s) < events.front().at;
    return say(begins_earlier ? "incident.heading.earlier" : "incident.heading",
               {{"from", span.begin}, {"events", parts}});
  }

  static bool is_same_event(Instant at, const Message& message, const IncidentEvent& event) {
    return instant_text(at) == instant_text(event.at) && message.text() == event.message.text();
  }

  // Lists the distinct events in the order of time, with their variants. Returns the span of the incidents.
  Span collect_events(std::vector<IncidentEvent>& events, std::vector<std::vector<std::string>>& owners) const {
    Span span{kNever, kStart};
    for (std::size_t i = 0; i < variants_.size(); ++i)
      for (const Incident* incident : entry_.by_variant[i]) {
        span = envelope({span, incident->span});
        for (const IncidentEvent& event : incident->events) {
          auto place = std::partition_point(events.begin(), events.end(), [&](const IncidentEvent& earlier) {
            return later(earlier.at, kVariantShift) < event.at;
          });
          while (place != events.end() && place->at <= later(event.at, kVariantShift) &&
                 !is_same_event(event.at, event.message, *place))
            ++place;
          const auto position = place - events.begin();
          if (place == events.end() || !is_same_event(event.at, event.message, *place)) {
            events.insert(place, event);
            owners.emplace(owners.begin() + position);
          }
          owners[static_cast<std::size_t>(position)].push_back(variants_[i].variant);
        }
      }
    return span;
  }

  bool has_event_everywhere(const IncidentEvent& event) const {
    return std::all_of(variants_.begin(), variants_.end(), [&](const Result& result) {
      return std::any_of(result.story.begin(), result.story.end(), [&](const StoryLine& line) {
        return std::chrono::abs(line.at - event.at) <= kVariantShift && is_same_event(line.at, line.message(), event);
      });
    });
  }

  // The second in which the sentences on a client begin.
  std::int64_t first_second_of(const Message& client) const {
    Instant first = entry_.span.end;
    for (const std::vector<const Incident*>& incidents : entry_.by_variant)
      for (const Incident* incident : incidents)
        for (const ExplainedWait& wait : incident->waits)
          if (wait.subject == client && !wait.sentences.empty()) first = std::min(first, wait.first_told());
    return (first - kStart + 500ms) / 1s;
  }

  // If the sentences begin with the client of the first row, they need no heading.
  void add_client(const Message& client, bool is_first) {
    std::vector<std::vector<Message>> lists(variants_.size());
    for (std::size_t i = 0; i < variants_.size(); ++i)
      for (const Incident* incident : told_incidents(entry_.by_variant[i]))
        add_client_sentences(*incident, client, entry_.by_variant[i].size() > 1, lists[i]);
    const std::size_t before = lines_.size();
    add_sentences(lists, is_first ? 4 : 6);
    if (!is_first && lines_.size() > before)
      lines_.insert(lines_.begin() + static_cast<std::ptrdiff_t>(before),
                    {say("incident.for-client", {{"client", client}})});
  }

  // Sentences that hold only for some variants follow the names of those.
  void add_sentences(const std::vector<std::vector<Message>>& lists, std::size_t indent) {
    std::vector<std::size_t> columns;
    for (std::size_t i = 0; i < lists.size(); ++i) columns.push_back(i);
    std::vector<SharedSentence> shared;
    share_sentences(variants_, lists, columns, 0, shared);
    for (std::size_t i = 0; i < shared.size(); ++i) {
      const std::vector<std::string>& names = shared[i].variants;
      const bool continues = i > 0 && shared[i - 1].variants == names;
      const std::string text =
          (continues ? after(shared[i - 1].sentence, shared[i].sentence) : shared[i].sentence).sentence();
      if (names.size() == variants_.size())
        lines_.push_back({text, indent});
      else if (continues)
        lines_.push_back({text, indent + 2});
      else if (i + 1 < shared.size() && shared[i + 1].variants == names)
        lines_.insert(lines_.end(), {{say("problem.variants", {{"variants", names}}), indent}, {text, indent + 2}});
      else
        lines_.push_back({say("problem.variants", {{"variants", names}}) + " " + text, indent});
    }
  }

  // A state does not repeat the times of the state before it.
  static Message after(const Message& previous, const Message& sentence) {
    const MessageArgument* state = sentence.find("state");
    if (state == nullptr || !times_of(sentence) || Message{previous}.set(*state).text() != sentence.text())
      return sentence;
    return {"observed.meanwhile", {*state}};
  }

  const std::vector<Result>& variants_;
  const IncidentEntry& entry_;
  std::vector<ResultLine> lines_;
};

}  // namespace

std::vector<ResultLine> incident_lines(const std::vector<Result>& variants, const IncidentEntry& entry,
                                       const TextOptions& options) {
  return IncidentText{variants, entry}.lines(options);
}

}  // namespace kafkasim::sim
