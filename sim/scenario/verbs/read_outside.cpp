#include "sim/scenario/verbs/read_outside.hpp"

#include <algorithm>
#include <sstream>

#include "sim/common/util/strings.hpp"
#include "sim/scenario/model/outside_spec.hpp"
#include "sim/scenario/model/outside_verbs.hpp"
#include "sim/scenario/schema/kafka_settings.hpp"
#include "sim/scenario/sections/section_readers.hpp"
#include "sim/scenario/verbs/timeline_parts.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMaxApplications = 16;  // each has a port for each broker

// The other verbs need machines, names or state that a run has only if its file announces them.
constexpr std::string_view kToldVerbs[] = {"crash",       "power_loss",     "shutdown",     "start",
                                           "restart",     "freeze",         "thaw",         "isolate",
                                           "cut",         "partition",      "degrade",      "hold",
                                           "release",     "drop",           "heal",         "undo",
                                           "clock",       "slow_disk",      "fail_disk",    "fill_disk",
                                           "lose_data",   "damage",         "elect",        "reassign",
                                           "note",        "add_partitions", "alter_config", "delete_records",
                                           "kill_worker", "remove_members", "reject",       "terminate_worker"};

void read_listener(const SectionReader& section, ApplicationSpec& application) {
  application.principal = read_principal(section, "");
  if (const auto protocol = section.get<std::string>("security.protocol"))
    application.protocol = security_protocol_of(*protocol);
  // Without the key, `--security` can give the protocol.
  const SecurityProtocol protocol = application.protocol.value_or(SecurityProtocol::sasl_ssl);
  if (section.read("sasl.mechanism", application.mechanism) && !uses_sasl(protocol))
    section.error("sasl.mechanism", "'sasl.mechanism' needs security.protocol: SASL_PLAINTEXT or SASL_SSL");
  if (section.read("ssl.client.auth", application.client_auth) && !uses_tls(protocol))
    section.error("ssl.client.auth", "'ssl.client.auth' needs security.protocol: SSL or SASL_SSL");
}

ApplicationSpec read_application(Context& context, const Field& field) {
  ApplicationSpec application{.name = field.key, .place = field.place};
  declare_name(context, field.key, "application", field.place);
  if (!field.value.is_map()) {
    context.error(field.value.place, "an application must be a map; write {} for the defaults");
    return application;
  }
  const SectionReader section{context, field.value, "outside/*", "outside." + field.key};
  if (section.read("rack", application.rack)) context.racks.insert(application.rack);
  read_listener(section, application);
  for (const Node* group : section.items("groups")) {
    if (group->text != field.key && !context.outside_groups.contains(group->text) &&
        context.names.contains(group->text))
      context.error(group->place, in_quotes(group->text) + " is already the name of a " +
                                      context.names.at(group->text).what + "; rename one of them");
    application.groups.push_back(group->text);
    context.outside_groups.insert(group->text);
  }
  return application;
}

// The first line is the entry. Each further line has a topic and its number of partitions at that time.
void read_told_entry(Context& context, const std::string& told, Scenario& scenario) {
  std::istringstream lines{told};
  std::string text, topic;
  std::getline(lines, text);
  for (int partitions = 0; lines >> topic >> partitions;) context.topics[topic] = partitions;
  if (!text.contains(':')) {
    return context.error({"tell", 1, 1}, "write VERB: TARGET, as in 'crash: broker 1, for: 5s'; the verbs are " +
                                             joined(kToldVerbs, ", "));
  }
  const bool braced = text.starts_with('{');
  Node entry = parse_yaml("tell", braced ? text : "{ " + text + " }", context.diagnostics);
  if (context.diagnostics.has_errors()) return;
  for (const Field& field : entry.fields)
    if (field.key == "at" || field.key == "after" || field.key == "when" || field.key == "every")
      return context.error(field.place, "this entry is applied at once; remove " + in_quotes(field.key));
  const Place place = entry.place;
  entry.fields.push_back(
      {"at", place, {.kind = Node::Kind::text, .text = "0s", .place = place, .fields = {}, .items = {}}});
  const Node list{.kind = Node::Kind::list, .text = {}, .place = place, .fields = {}, .items = {std::move(entry)}};
  const std::size_t before = scenario.timeline.size();
  declare_entries(context, &list);
  read_timeline(context, &list, scenario.consumers, scenario.timeline);
  if (scenario.timeline.size() == before) return;
  const std::string verb{scenario.timeline.back().verb().name};
  if (!std::ranges::contains(kToldVerbs, verb))
    context.error(place, in_quotes(verb) + " cannot be added during a run; put it into the scenario's timeline");
}

}  // namespace

void verbs::KillWorker::read(ActionReader& in) {
  for (const Target& target : in.entry.targets)
    if (target.name != kWorkerName || !in.context.applications.contains(target.name))
      in.context.error(in.head.value.place, in_quotes(in.entry.verb().name) +
                                                " needs the real application 'worker', not " + in_quotes(target.text));
}

void verbs::RemoveMembers::read(ActionReader& in) {
  for (const Target& target : in.entry.targets)
    if (target.kind != TargetKind::client || !in.context.applications.contains(target.name))
      in.context.error(in.head.value.place, "'remove_members' needs a real application, not " + in_quotes(target.text));
}

void read_outside(Context& context, const Node* node, bool served, Scenario& scenario) {
  if (node == nullptr && !served) return;
  auto outside = std::make_shared<OutsideSpec>();
  if (node == nullptr || node->fields.empty()) {
    std::string name = "app";
    while (context.names.contains(name)) name.insert(0, "real-");
    outside->applications.push_back({.name = name, .place = {scenario.file, 0, 0}});
  } else if (node->fields.size() > kMaxApplications) {
    context.error(node->place, "a scenario can have at most " + std::to_string(kMaxApplications) + " applications");
  } else {
    for (const Field& field : node->fields) outside->applications.push_back(read_application(context, field));
  }
  for (const ApplicationSpec& application : outside->applications) context.applications.insert(application.name);
  // A result directory has no values of the other settings, and a replay must give the same responses.
  for (const auto& [broker, texts] : context.broker_settings)
    for (const auto& [name, text] : texts)
      if (is_modelled(Section::broker, name)) outside->broker_settings[broker][name] = text;
  scenario.outside = std::move(outside);
}

void complete_outside(Context& context, const std::vector<std::string>& told, Scenario& scenario) {
  if (!scenario.outside) return;
  auto outside = std::make_shared<OutsideSpec>(*scenario.outside);
  const std::size_t written = scenario.timeline.size();
  context.told = true;
  for (const std::string& text : told) read_told_entry(context, text, scenario);
  context.told = false;
  outside->told = scenario.timeline.size() - written;
  for (const Entry& entry : scenario.timeline)
    for (const Target& target : entry.targets)
      if (target.kind == TargetKind::client && outside->has_application(target.name) &&
          entry.verb().affects != Affects::links &&
          !entry.is<verbs::KillWorker, verbs::TerminateWorker, verbs::RemoveMembers>())
        context.error(entry.place,
                      in_quotes(target.name) + " is a real application, so " + in_quotes(entry.verb().name) +
                          " cannot act on it; use a network fault or 'kill_worker', or stop its process yourself");
  if (scenario.mirror)
    context.error(scenario.mirror->place, "a scenario with a mirror cannot be served; remove 'mirror'");
  scenario.outside = std::move(outside);
}

}  // namespace kafkasim::sim
