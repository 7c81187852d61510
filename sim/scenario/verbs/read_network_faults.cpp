// Faults between machines: cuts, worse links, messages kept back or dropped.
#include <algorithm>

#include "core/protocol/message.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/verbs/timeline_parts.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"

namespace kafkasim::sim {

namespace {

void read_direction(const SectionReader& section, Entry& entry) {
  std::string word;
  if (section.read("direction", word))
    entry.direction = word == "out" ? Direction::out : word == "in" ? Direction::in : Direction::both;
}

std::vector<std::string> message_kinds() {
  std::vector<std::string> kinds;
  for (std::size_t i = 0; i < std::variant_size_v<Request::variant>; ++i)
    for (const char* side : {" request", " response"}) {
      std::string kind = std::string(kafka_api_name(i)) + side;
      if (std::find(kinds.begin(), kinds.end(), kind) == kinds.end()) kinds.push_back(std::move(kind));
    }
  return kinds;
}

void read_message_kind(Context& context, const SectionReader& section, const Field& head, Entry& entry) {
  const Node* node = section.text(head.key);
  if (node == nullptr) return;
  entry.text = std::string(trimmed(node->text));
  const std::size_t blank = entry.text.rfind(' ');
  const std::string name = entry.text.substr(0, blank);
  const std::string side = blank == std::string::npos ? "" : entry.text.substr(blank + 1);
  entry.messages.responses = side == "response";
  for (std::size_t i = 0; i < std::variant_size_v<Request::variant>; ++i)
    if (kafka_api_name(i) == name) entry.messages.kinds.push_back(i);
  if (side.empty() && !entry.messages.kinds.empty())
    context.error(node->place,
                  in_quotes(name) + " is ambiguous; write '" + name + " request' or '" + name + " response'");
  else if (entry.messages.kinds.empty() || (side != "request" && side != "response"))
    context.error(node->place, "unknown message type " + in_quotes(entry.text) + hint(entry.text, message_kinds()));
}

}  // namespace

namespace reads {

void partition(ActionReader& in) {
  const Node& node = in.head.value;
  if (!node.is_list() || node.items.size() < 2) {
    in.context.error(node.place, "'partition' needs at least two lists, such as [[broker 1], [broker 2, broker 3]]");
    return;
  }
  for (const Node& side : node.items) {
    if (!side.is_list()) in.context.error(side.place, "each side must be a list of machines, such as [broker 1]");
    if (side.is_list()) in.entry.sides.push_back(read_target_list(in.context, side));
  }
}

void isolate(ActionReader& in) {
  std::string word;
  in.entry.except_clients = in.section.read("except", word);
}

void cut(ActionReader& in) {
  read_direction(in.section, in.entry);
  in.entry.from = read_targets(in.context, in.section, "from");
  if (!in.section.wrote("from"))
    in.section.error("cut", "'cut' needs 'from': the machines on the other side; to cut all links, use 'isolate'");
}

void degrade(ActionReader& in) {
  const SectionReader& section = in.section;
  in.entry.to = read_targets(in.context, section, "to");
  read_direction(section, in.entry);
  DegradeSpec& worse = in.entry.degrade;
  if (section.read("latency", worse.latency)) {
    const bool shortened =
        worse.latency.first < 0 || (!worse.latency.samples.empty() && worse.latency.samples.front() < 0);
    if (shortened)
      in.context.error(section.field("latency")->value.place,
                       "'latency' is added to the link's latency and cannot be negative");
  }
  section.read("jitter", worse.jitter);
  section.read("loss", worse.loss);
  section.read("bandwidth", worse.bandwidth_bits);
  const auto wrote = [&](std::string_view key) { return section.wrote(key); };
  if (!wrote("latency") && !wrote("jitter") && !wrote("loss") && !wrote("bandwidth"))
    section.error("degrade", "'degrade' needs at least one of 'latency', 'jitter', 'loss' and 'bandwidth'");
}

void messages(ActionReader& in) {
  read_message_kind(in.context, in.section, in.head, in.entry);
  in.entry.from = read_targets(in.context, in.section, "from");
  in.entry.to = read_targets(in.context, in.section, "to");
  in.section.read("count", in.entry.messages.count);
}

}  // namespace reads

}  // namespace kafkasim::sim
