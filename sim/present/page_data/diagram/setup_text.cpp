#include "sim/present/page_data/diagram/setup_text.hpp"

#include <algorithm>

#include "sim/common/util/strings.hpp"
#include "sim/record/recorder/activity.hpp"
#include "sim/record/result/result.hpp"
#include "sim/run/world/consumer_driver.hpp"
#include "sim/run/world/view.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim::page {
namespace {

constexpr std::size_t kMaxDescribedClients = 3;  // of each kind
constexpr std::size_t kMaxVariantCharacters = 200, kMaxTraitCharacters = 90;

// The differences that the summary lists for a variant or a client, as far as they fit.
std::string listed_traits(const std::vector<Trait>& traits, const std::string& name, std::size_t characters) {
  std::vector<std::string> texts;
  for (const Trait& trait : traits)
    if (trait.of == name) texts.push_back(trait.text);
  std::erase(texts, "");
  std::string text = joined(texts, ", ");
  // A condition of the timeline means nothing without the file.
  for (const char* comparison : {" == ", " != ", " < ", " <= ", " > ", " >= "})
    for (std::size_t at = text.find(comparison); at != std::string::npos; at = text.find(comparison)) {
      const std::size_t before = text.rfind(", ", text.rfind('=', at)), after = text.find(", ", at);
      if (before == std::string::npos)
        text.erase(0, after == std::string::npos ? after : after + 2);
      else
        text.erase(before, after - before);
    }
  if (text.size() <= characters) return text;
  const std::size_t end = text.rfind(", ", characters);
  return end == std::string::npos ? "" : text.substr(0, end) + ", ...";
}

Message describe_keys(const KeySpec& key) {
  if (key.kind == KeySpec::Kind::none) return {"diagram.setup.no-keys"};
  if (key.kind == KeySpec::Kind::constant || key.keys == 1) return {"diagram.setup.one-key"};
  if (key.kind != KeySpec::Kind::hot) return {"diagram.setup.keys"};
  return {"diagram.setup.hot-key", {{"percent", 100 * key.shape.numerator / key.shape.denominator}}};
}

// The instances of a producer follow each other, and have equal settings.
Message describe_producer(const StepSources& run, const ProducerSpec& spec, std::int64_t instances,
                          const Frame& frame) {
  const std::string name = without_instance(spec.name);
  Message message{"diagram.setup.producer",
                  {{"name", name},
                   {"topics", spec.topics},
                   {"traits", listed_traits(run.view.scenario().traits, name, kMaxTraitCharacters)},
                   {"load", Message{"diagram.setup.records"}}}};
  if (spec.count)
    message.set({"load", Message{"diagram.setup.count", {{"count", *spec.count * instances}}}});
  else if (spec.rate.kind == RateSpec::Kind::even || spec.rate.kind == RateSpec::Kind::poisson)
    message.set({"load", Message{"diagram.setup.rate", {{"rate", Rate{spec.rate.per_1000s * instances}}}}});
  if (message.find("traits") != nullptr) return message;
  if (spec.rate.kind != RateSpec::Kind::none) message.set({"keys", describe_keys(spec.key)});
  for (const MachineFrame& machine : frame.machines)
    if (machine.kind == MachineFrame::Kind::producer && machine.name == spec.name) message.set({"acks", machine.acks});
  return message;
}

Message describe_speed(const MemberSpec& member) {
  const Duration per_record = mean_time(member.process);
  if (per_record == Duration{} || member.manual) return {};
  Message message{"diagram.setup.speed", {{"time", per_record}}};
  if (member.workers.threads > 0)
    message.set({"threads", member.workers.threads});
  else if (member.process_poll.is_zero() && per_record <= 100ms)
    message.set({"rate", Rate{(Duration{1000s} / per_record + 50) / 100 * 100}});  // the text of a rate does not round
  return message;
}

// The time of the commits matters only if records are repeated or skipped.
Message describe_commits(const Result& result, const GroupSpec& group, const MemberSpec& member) {
  const bool matters =
      amount(result, SymptomKind::duplicated, group.name) > 0 || amount(result, SymptomKind::skipped, group.name) > 0;
  if (!matters || member.manual || member.share || member.pipeline.on()) return {};
  switch (member.commit) {
    case CommitMode::automatic:
      return {"diagram.setup.auto-commit", {{"time", member.config.auto_commit_interval}}};
    case CommitMode::before:
      return {"diagram.setup.commit-before"};
    case CommitMode::sync:
    case CommitMode::async:
      return member.workers.threads > 0 ? Message{} : Message{"diagram.setup.commit-after"};
    default:
      return {};
  }
}

void add_group(const StepSources& run, std::size_t index, const Frame& frame, std::vector<Message>& sentences) {
  const GroupSpec& group = run.view.scenario().consumers[index];
  const MemberSpec* first = nullptr;
  std::int64_t members = 0, partitions = 0;
  bool are_equal = true;
  for (const MachineFrame& machine : frame.machines) {
    const ConsumerDriver* driver = run.view.consumer_driver(machine.host);
    if (driver == nullptr || driver->group != index) continue;
    if (!machine.is_present || machine.state == "not started") continue;
    if (members++ == 0) first = &driver->member;
    are_equal = are_equal && driver->member.process == first->process && driver->member.commit == first->commit;
  }
  for (const ReadingFrame& reading : frame.readings) partitions += reading.group == index && !reading.member ? 1 : 0;
  if (first == nullptr || partitions == 0) return;
  Message size{"diagram.setup.group",
               {{"name", group.name},
                {"members", members},
                {"partitions", partitions},
                {"traits", listed_traits(run.view.scenario().traits, group.name, kMaxTraitCharacters)}}};
  if (members > partitions && !group.share() && group.assign.empty()) size.set({"idle", members - partitions});
  const bool has_traits = size.find("traits") != nullptr;
  sentences.push_back(std::move(size));
  if (!are_equal || has_traits) return;
  for (const Message& detail : {describe_speed(*first), describe_commits(run.result, group, *first)})
    if (detail) sentences.push_back(detail);
}

}  // namespace

Message variant_difference(const Result& result) {
  if (result.variant.empty()) return {};
  const std::string traits = listed_traits(result.traits, result.variant, kMaxVariantCharacters);
  return traits.empty() ? Message{} : Message{"diagram.setup.variant", {{"name", result.variant}, {"traits", traits}}};
}

std::vector<Message> setup_sentences(const StepSources& run, const Frame& frame) {
  std::vector<Message> sentences;
  const std::vector<ProducerSpec>& producers = run.view.scenario().producers;
  for (std::size_t i = 0, next = 0; i < producers.size() && sentences.size() < kMaxDescribedClients; i = next) {
    const std::string name = without_instance(producers[i].name);
    while (next < producers.size() && matches_client(producers[next].name, name)) ++next;
    if (producers[i].member.empty() && !producers[i].topics.empty() && !producers[i].manual_start)
      sentences.push_back(describe_producer(run, producers[i], static_cast<std::int64_t>(next - i), frame));
  }
  for (std::size_t i = 0; i < std::min(run.view.scenario().consumers.size(), kMaxDescribedClients); ++i)
    add_group(run, i, frame, sentences);
  return sentences;
}

}  // namespace kafkasim::sim::page
