// Binds the arguments of a metric to the topics, clients and brokers of a scenario, and describes a wrong argument.
#include <algorithm>
#include <cctype>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/base/error_names.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/run/history/latency_split.hpp"
#include "sim/run/history/pauses/pause_parts.hpp"
#include "sim/run/metrics/metric_table.hpp"
#include "sim/run/metrics/metrics_outside.hpp"
#include "sim/scenario/literals/hints.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/model/call_outcomes.hpp"
#include "sim/scenario/model/client_names.hpp"
#include "sim/scenario/model/client_verbs.hpp"
#include "sim/scenario/model/monitoring_spec.hpp"
#include "sim/scenario/model/network_verbs.hpp"
#include "sim/scenario/model/outside_spec.hpp"
#include "sim/scenario/model/outside_verbs.hpp"

namespace kafkasim::sim {
namespace {

// Jepsen's ids. The checker detects those in kDetectedAnomalies.
constexpr std::string_view kAnomalies[] = {"lost-write",
                                           "duplicate",
                                           "nonmonotonic-send",
                                           "poll-skip",
                                           "nonmonotonic-poll",
                                           "unseen",
                                           "inconsistent-offsets",
                                           "aborted-read",
                                           "precommitted-read",
                                           "int-send-skip",
                                           "int-poll-skip",
                                           "int-nonmonotonic-send",
                                           "int-nonmonotonic-poll",
                                           "G0",
                                           "G1a",
                                           "G1b",
                                           "G1c",
                                           "G-single",
                                           "G-nonadjacent",
                                           "G2"};

int count_of(const TopicSpec& topic) {
  return topic.assignment.empty() ? topic.partitions : static_cast<int>(topic.assignment.size());
}

// The largest number of partitions that the topic has during the run.
int partitions_ever(const Scenario& scenario, std::string_view name) {
  int count = 0;
  for (const TopicSpec& topic : scenario.topics)
    if (topic.name == name) count = count_of(topic);
  for (const TopicSpec& topic : scenario.automatic_topics)
    if (topic.name == name) count = std::max(count, topic.partitions);
  for (const Entry& entry : scenario.timeline) {
    const auto* request = entry.get_if<verbs::TopicRequest>();
    if (request == nullptr || request->topic.name != name) continue;
    if (entry.is<verbs::CreateTopic>()) count = std::max(count, count_of(request->topic));
    if (entry.is<verbs::AddPartitions>()) count = std::max(count, request->topic.partitions);
  }
  return count;
}

// Looks up one argument as the kind that the signature requires at its position.
struct Binder {
  const Scenario& scenario;
  Subject subject;

  // Partitions the topic has at some time of the run; 0: there never is such a topic.
  int partitions(std::string_view name) const { return partitions_ever(scenario, name); }
  bool offsets(std::string_view name) const { return name == "__consumer_offsets"; }

  std::vector<std::string> producers(std::string_view name) const {
    std::vector<std::string> found;
    for (const ProducerSpec& producer : scenario.producers)
      if (producer.name == name || producer.name.compare(0, name.size() + 1, std::string{name} + "/") == 0)
        found.push_back(producer.name);
    if (scenario.outside && scenario.outside->has_application(name)) found.emplace_back(name);
    return found;
  }

  const GroupSpec* group(std::string_view name) const {
    for (const GroupSpec& group : scenario.consumers)
      if (group.name == name) return &group;
    return nullptr;
  }

  // Members can join it later.
  bool grows(const GroupSpec& group) const {
    return std::ranges::any_of(scenario.timeline, [&](const Entry& entry) {
      return entry.is<verbs::Join>() &&
             std::ranges::any_of(entry.targets, [&](const Target& target) { return target.name == group.name; });
    });
  }

  bool member(std::string_view name) const {
    const std::size_t slash = name.rfind('/');
    const GroupSpec* of = slash == std::string_view::npos ? nullptr : group(name.substr(0, slash));
    const auto number = read_integer(name.substr(slash + 1));
    return of != nullptr && number && *number >= 1 && (*number <= std::ssize(of->members) || grows(*of));
  }

  // A group, or an application that has the key `group`. A group has priority, so NAME/1 also names its application.
  bool set_consumer(const std::string& name) {
    if (group(name) != nullptr) return subject.group = name, true;
    for (const GroupSpec& spec : scenario.consumers)
      for (const GroupApplication& application : spec.applications)
        if (name == application.name || name == application.name + "/1")
          return subject.group = spec.name, subject.member = application.name, true;
    return false;
  }

  // The name that a client has in the run, if it is named after its application.
  std::string own_name(const std::string& client) const {
    for (const GroupSpec& spec : scenario.consumers)
      if (std::string name = spec.own_name_of(client); !name.empty() && client != spec.name) return name;
    return client;
  }

  bool set_partition(std::string_view word, bool whole_topic) {
    if (whole_topic && (partitions(word) > 0 || offsets(word))) {
      subject.topic = word;
      subject.by_partition = true;
      return true;
    }
    const std::size_t dash = word.rfind('-');
    if (dash == std::string_view::npos || dash + 1 == word.size()) return false;
    const std::string_view name = word.substr(0, dash), digits = word.substr(dash + 1);
    if (digits.find_first_not_of("0123456789") != std::string_view::npos || digits.size() > 6) return false;
    const int count = partitions(name);
    const int number = std::stoi(std::string{digits});
    if (count == 0 && !offsets(name)) return false;
    if (count > 0 && number >= count) return false;
    subject.topic = name;
    subject.partition = number;
    subject.by_partition = true;
    return true;
  }

  bool set_broker(const std::vector<std::string>& words) {
    if (words.size() != 2 || words[0] != "broker") return false;
    const auto id = read_integer(words[1]);
    if (!id || !scenario.cluster.has_broker(*id)) return false;
    subject.broker = static_cast<int>(*id);
    subject.process = "broker " + words[1];
    return true;
  }

  bool set_process(const std::vector<std::string>& words) {
    if (set_broker(words)) return true;
    if (words.size() == 2 && words[0] == "controller") {
      const auto id = read_integer(words[1]);
      if (!id || !std::in_range<int>(*id) || !scenario.cluster.is_voter(static_cast<int>(*id))) return false;
      subject.process = (scenario.cluster.combined ? "broker " : "controller ") + std::to_string(*id);
      return true;
    }
    if (words.size() != 1) return false;
    if (scenario.outside && scenario.outside->has_application(words[0])) return false;
    if (!producers(words[0]).empty() || member(words[0]) || group(words[0]) != nullptr ||
        (scenario.mirror && words[0] == kMirrorName)) {
      subject.process = words[0];
      return true;
    }
    return false;
  }

  // Keeps the index of the rule in the scenario.
  bool set_alert(const std::string& name) {
    for (std::size_t i = 0; scenario.monitoring && i < scenario.monitoring->alerts.size(); ++i)
      if (scenario.monitoring->alerts[i].name == name) return subject.number = static_cast<std::int64_t>(i), true;
    return false;
  }

  // Finds a queue, its sender or its receivers, and keeps the index in the scenario.
  bool set_queue_part(std::string_view kind, const std::string& name) {
    const auto place = [&](const auto& specs) {
      for (std::size_t i = 0; i < specs.size(); ++i)
        if (specs[i].name == name) return subject.number = static_cast<std::int64_t>(i), true;
      return false;
    };
    if (kind == "sender") return place(scenario.senders);
    return kind == "queue" ? place(scenario.queues) : place(scenario.receivers);
  }

  bool accept(std::string_view kind, const Argument& argument) {
    const auto& words = argument.words;
    if (kind == "consumer") return words.size() == 1 && set_consumer(words[0]);
    const std::string only = words.size() == 1 ? own_name(words[0]) : "";
    if (kind == "P") return !(subject.producers = producers(only)).empty();
    if (kind == "R") {  // records: a producer, a topic or a partition
      if (!(subject.producers = producers(only)).empty()) return true;
      return set_partition(only, true);
    }
    if (kind == "G") return group(only) != nullptr && (subject.group = only, true);
    if (kind == "M")
      return member(only) && (subject.member = only, subject.group = only.substr(0, only.rfind('/')), true);
    if (kind == "share_group" || kind == "share_member")
      return accept(kind == "share_group" ? "G" : "M", argument) && group(subject.group)->share();
    if (kind == "sender" || kind == "receivers" || kind == "queue") return set_queue_part(kind, only);
    if (kind == "tp") return words.size() == 1 && set_partition(only, true);
    if (kind == "replica") {
      return words.size() == 4 && words[1] == "on" && set_partition(words[0], true) && set_broker({words[2], words[3]});
    }
    if (kind == "alert") return set_alert(only);
    if (kind == "broker") return set_broker(words);
    if (kind == "X") return set_process(words.size() == 1 ? std::vector{only} : words);
    if (kind == "pipeline") {
      subject.process = only;
      return std::ranges::any_of(
          scenario.producers, [&](const ProducerSpec& producer) { return !only.empty() && producer.pipeline == only; });
    }
    if (kind == "leader") {
      return argument.call.size() == 1 && argument.call[0].text == "leader" && argument.call[0].arguments.size() == 1 &&
             argument.call[0].arguments[0].words.size() == 1 &&
             set_partition(argument.call[0].arguments[0].words[0], false);
    }
    return words.size() == 1 && accept_word(kind, only);
  }

  // The kinds of argument that are a single word and name no process or partition.
  bool accept_word(std::string_view kind, const std::string& only) {
    if (kind == "real_group")
      return scenario.outside && scenario.outside->has_group(only) && (subject.group = only, true);
    if (kind == "application")
      return scenario.outside && scenario.outside->has_application(only) && (subject.producers = {only}, true);
    if (kind == "effect")
      return (only == "once" || only == "twice" || only == "missing") && (subject.word = only, true);
    if (kind == "statistic") {
      subject.word = only;
      return is_statistic(only);
    }
    if (kind == "part") {  // of produce latency
      for (std::size_t i = 0; i < kLatencyParts; ++i)
        if (only == name(static_cast<LatencyPart>(i))) return subject.number = static_cast<std::int64_t>(i), true;
      return false;
    }
    if (kind == "step") return pause_part_named(only).has_value() && (subject.word = only, true);
    if (kind == "error") {
      subject.word = only;
      return parse_error_code(only).has_value();
    }
    if (kind == "hold") {
      for (std::size_t i = 0; i < scenario.timeline.size(); ++i)
        if (scenario.timeline[i].is<verbs::Hold, verbs::Drop, verbs::Reject>() && scenario.timeline[i].id == only &&
            !only.empty())
          return subject.number = static_cast<std::int64_t>(i), true;
      return false;
    }
    if (kind == "key" || kind == "producer") return only == kind && (subject.word = only, true);
    if (kind == "callback") {
      subject.word = only;
      return only == "assigned" || only == "revoked" || only == "lost";
    }
    if (kind == "time") {
      const auto time = read_duration(only);
      subject.instant = kStart + time.value_or(Duration{});
      return time.has_value();
    }
    if (kind == "exception") return is_exception(only) && (subject.word = only, true);
    if (kind == "anomaly") return std::ranges::contains(kAnomalies, only) && (subject.word = only, true);
    if (kind == "word") return (subject.word = only, true);
    if (kind == "number") {
      const auto number = read_integer(only);
      subject.number = number.value_or(0);
      return number && *number >= 0;
    }
    return false;
  }
};

bool fits(const Expression& call, std::string_view signature, const Scenario& scenario, Subject& subject,
          std::size_t& bad) {
  Binder binder{scenario, {}};
  std::size_t given = 0;
  for (std::string_view kind : split_signature(signature, ',')) {
    const bool optional = kind.back() == '?';
    if (optional) kind.remove_suffix(1);
    if (given == call.arguments.size()) {
      if (!optional) return bad = given, false;
      continue;
    }
    if (binder.accept(kind, call.arguments[given])) {
      ++given;
    } else if (!optional) {
      return bad = given, false;
    }
  }
  if (given < call.arguments.size()) return bad = given, false;
  subject = std::move(binder.subject);
  return true;
}

// Whether these signatures have an argument of that kind: "messages(queue)".
bool asks_for(std::string_view wanted, std::string_view kind) {
  const auto part_of_word = [](char c) { return c == '_' || std::isalnum(static_cast<unsigned char>(c)) != 0; };
  for (std::size_t at = wanted.find(kind); at != std::string_view::npos; at = wanted.find(kind, at + 1)) {
    const std::size_t end = at + kind.size();
    if (at > 0 && !part_of_word(wanted[at - 1]) && (end == wanted.size() || !part_of_word(wanted[end]))) return true;
  }
  return false;
}

// The valid words, for a spelling hint. `wanted` holds the signatures of the metric.
std::vector<std::string> known_words(const Scenario& scenario, const std::string& wanted) {
  std::vector<std::string> words;
  const auto asks = [&wanted](std::initializer_list<std::string_view> kinds) {
    return std::ranges::any_of(kinds, [&](std::string_view kind) { return asks_for(wanted, kind); });
  };
  const auto add_all = [&words](const auto& specs) {
    for (const auto& item : specs) words.push_back(item.name);
  };
  if (asks({"error"})) words = error_code_names();
  if (asks({"exception"})) words = exception_names();
  if (asks({"step"}))
    for (std::size_t i = 0; i < kPauseParts; ++i) words.emplace_back(name(static_cast<PausePart>(i)));
  if (asks({"anomaly"})) words.assign(std::begin(kDetectedAnomalies), std::end(kDetectedAnomalies));
  if (asks({"effect"})) words = {"once", "twice", "missing"};
  if (asks({"pipeline"}))
    for (const ProducerSpec& producer : scenario.producers)
      if (!producer.pipeline.empty()) words.push_back(producer.pipeline);
  if (asks({"statistic"})) words.insert(words.end(), std::begin(kUsualStatistics), std::end(kUsualStatistics));
  if (asks({"part"}))
    for (std::size_t i = 0; i < kLatencyParts; ++i) words.emplace_back(name(static_cast<LatencyPart>(i)));
  if (asks({"P", "R", "X"})) add_all(scenario.producers);
  for (const GroupSpec& group : scenario.consumers)
    if (asks({"G", "M", "X", "consumer"}) || (group.share() && asks({"share_group", "share_member"})))
      words.push_back(group.name);
  for (std::size_t i = 0; scenario.outside && i < scenario.outside->applications.size(); ++i) {
    const ApplicationSpec& application = scenario.outside->applications[i];
    if (asks({"P", "R", "application"})) words.push_back(application.name);
    if (asks({"real_group"})) words.append_range(application.groups);
  }
  if (asks({"alert"}) && scenario.monitoring) add_all(scenario.monitoring->alerts);
  if (asks({"queue"})) add_all(scenario.queues);
  if (asks({"sender"})) add_all(scenario.senders);
  if (asks({"receivers"})) add_all(scenario.receivers);
  if (!asks({"tp", "replica", "R", "leader"})) return words;
  const auto add = [&](const TopicSpec& topic) {
    words.push_back(topic.name);
    const int count = partitions_ever(scenario, topic.name);
    for (int p = 0; p < std::min(count, 50); ++p) words.push_back(topic.name + "-" + std::to_string(p));
  };
  for (const TopicSpec& topic : scenario.topics) add(topic);
  for (const TopicSpec& topic : scenario.automatic_topics) add(topic);
  for (const Entry& entry : scenario.timeline)
    if (const auto* create = entry.get_if<verbs::CreateTopic>()) add(create->topic);
  return words;
}

std::string placeholder(std::string_view kind) {
  static constexpr std::pair<std::string_view, std::string_view> kSpecial[] = {
      {"P", "PRODUCER"},   {"G", "GROUP"},           {"M", "MEMBER"},
      {"tp", "PARTITION"}, {"R", "RECORDS"},         {"X", "PROCESS"},
      {"key", "key"},      {"producer", "producer"}, {"leader", "leader(PARTITION)"}};
  for (const auto& [short_form, text] : kSpecial)
    if (kind == short_form) return std::string{text};
  return upper_case(kind);
}

std::vector<std::string_view> signatures_of(const Name& row) {
  return row.signature.empty() ? std::vector<std::string_view>{""} : split_signature(row.signature, '|');
}

// For a topic with a single partition, these give that partition's value instead of a list.
bool takes_only_partition(const Name& row) {
  static constexpr std::string_view kSingle[] = {"owner", "reads_from", "first_offset", "dir", "truncations"};
  return std::ranges::contains(kSingle, row.name);
}

// `p99(latency(p))` is how other tools write `latency(p, p99)`. Empty if the call is not of that form.
std::string statistic_hint(const Expression& call) {
  if (call.arguments.empty()) return "";
  const std::string statistic = call.text == "avg" || call.text == "average" ? "mean"
                                : call.text == "median"                      ? "p50"
                                : call.text == "percentile"                  ? "p99"
                                                                             : call.text;
  if (!is_statistic(statistic)) return "";
  const std::vector<Expression>& inner = call.arguments.front().call;
  std::string text = inner.empty() ? "latency(PRODUCER, " : inner.front().text + "(";
  for (std::size_t i = 0; !inner.empty() && i < inner.front().arguments.size(); ++i)
    for (const std::string& word : inner.front().arguments[i].words) text += word + ", ";
  return "; write " + text + statistic + ")";
}

std::optional<BoundName> bind_figure(const Expression& call, const Scenario& scenario, const Name& row, Subject subject,
                                     ParseError& error) {
  const std::string client =
      call.arguments.empty() ? "" : Binder{scenario, {}}.own_name(call.arguments.front().words.front());
  subject.word = figure_key(row.figure, client);
  if (client == without_instance(client)) return BoundName{&row, std::move(subject)};
  error = {call.arguments.front().column, "'" + call.text + "' covers all instances of a client; write " +
                                              figure_call(row.figure, without_instance(client))};
  return std::nullopt;
}

}  // namespace

std::vector<std::string_view> split_signature(std::string_view text, char at) {
  std::vector<std::string_view> parts;
  for (const std::string_view part : split_at(text, {&at, 1}))
    if (!trimmed(part).empty()) parts.push_back(trimmed(part));
  return parts;
}

std::vector<std::string> calls_of(const Name& row) {
  std::vector<std::string> calls;
  for (const std::string_view signature : signatures_of(row)) {
    std::vector<std::string> arguments;
    for (const std::string_view kind : split_signature(signature, ','))
      arguments.push_back(kind.ends_with('?') ? "[" + placeholder(kind.substr(0, kind.size() - 1)) + "]"
                                              : placeholder(kind));
    calls.push_back(fmt::format("{}({})", row.name, fmt::join(arguments, ", ")));
  }
  return calls;
}

std::optional<BoundName> bind_name(const Expression& call, const Scenario& scenario, ParseError& error) {
  const std::vector<const Name*> rows = find_names(call.text);
  if (rows.empty()) {
    const std::string fix = statistic_hint(call);
    std::vector<std::string> names = all_names();
    for (const Name& row : figure_metrics()) names.emplace_back(row.name);
    error = {call.column, "there is no metric '" + call.text + "'" + (fix.empty() ? hint(call.text, names) : fix)};
    return std::nullopt;
  }
  std::size_t furthest = 0;
  std::string wanted;
  std::vector<std::string> calls;
  std::string share_group;  // the arguments name it, and the row does not apply to it
  for (const Name* row : rows) {
    for (const std::string_view signature : signatures_of(*row)) {
      Subject subject;
      std::size_t bad = 0;
      if (fits(call, signature, scenario, subject, bad)) {
        if (row->figure != Figure::none) return bind_figure(call, scenario, *row, std::move(subject), error);
        const GroupSpec* group = Binder{scenario, {}}.group(subject.group);
        if (group != nullptr && group->share() && !applies_to_share_groups(*row)) {
          share_group = group->name;
          continue;
        }
        if (subject.partition < 0 && takes_only_partition(*row) && partitions_ever(scenario, subject.topic) == 1)
          subject.partition = 0;
        if (std::string unknown = bind_applications(scenario, *row, subject); !unknown.empty()) {
          error = {call.column, std::move(unknown)};
          return std::nullopt;
        }
        return BoundName{row, std::move(subject)};
      }
      furthest = std::max(furthest, bad);
      wanted += "(" + std::string{signature} + ")";
    }
    if (!scenario.outside && rows.size() > 1 && row->signature.starts_with("real_group")) continue;
    calls.append_range(calls_of(*row));
  }
  if (std::string unknown = unknown_for_outside_group(scenario, call); !unknown.empty()) {
    error = {call.column, std::move(unknown)};
    return std::nullopt;
  }
  if (!share_group.empty()) {
    error = {call.column,
             "'" + call.text + "' is not defined for the share group '" + share_group +
                 "'; its progress is measured by lag, committed_lag, start_offset, acquired, archived, delivered "
                 "and processed"};
    return std::nullopt;
  }
  const bool given = furthest < call.arguments.size();
  std::string what = given && !call.arguments[furthest].words.empty() ? call.arguments[furthest].words.front() : "";
  const bool lacks_statistic = !given && asks_for(wanted, "statistic");
  error = {given ? call.arguments[furthest].column : call.column,
           (what.empty() ? "the arguments of '" + call.text + "' are not valid"
                         : "'" + what + "' is not a valid argument here") +
               "; write " + joined(calls, " or ") + (what.empty() ? "" : hint(what, known_words(scenario, wanted))) +
               (lacks_statistic ? "; STATISTIC is mean, mode, min, max or a percentile such as p95" : ""),
           given};
  return std::nullopt;
}

}  // namespace kafkasim::sim
