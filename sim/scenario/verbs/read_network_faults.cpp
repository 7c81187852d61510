// Faults between machines: cuts, worse links, messages kept back or dropped.
#include <algorithm>

#include "core/protocol/message.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/model/network_verbs.hpp"
#include "sim/scenario/verbs/timeline_parts.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"

namespace kafkasim::sim {

namespace {

void read_direction(const SectionReader& section, verbs::Direction& direction) {
  using verbs::Direction;
  if (const auto word = section.get<std::string>("direction"))
    direction = word == "out" ? Direction::out : word == "in" ? Direction::in : Direction::both;
}

std::vector<std::string> message_kinds() {
  std::vector<std::string> kinds;
  for (std::size_t i = 0; i < kAlternativeCount<Request>; ++i)
    for (const char* side : {" request", " response"}) {
      std::string kind = std::string(kafka_api_name(i)) + side;
      if (std::find(kinds.begin(), kinds.end(), kind) == kinds.end()) kinds.push_back(std::move(kind));
    }
  return kinds;
}

void read_message_kind(Context& context, const SectionReader& section, const Field& head, verbs::MessageFault& fault) {
  const Node* node = section.text(head.key);
  if (node == nullptr) return;
  fault.type = std::string(trimmed(node->text));
  const std::size_t blank = fault.type.rfind(' ');
  const std::string name = fault.type.substr(0, blank);
  const std::string side = blank == std::string::npos ? "" : fault.type.substr(blank + 1);
  fault.responses = side == "response";
  for (std::size_t i = 0; i < kAlternativeCount<Request>; ++i)
    if (kafka_api_name(i) == name) fault.kinds.push_back(i);
  if (side.empty() && !fault.kinds.empty())
    context.error(node->place,
                  in_quotes(name) + " is ambiguous; write '" + name + " request' or '" + name + " response'");
  else if (fault.kinds.empty() || (side != "request" && side != "response"))
    context.error(node->place, "unknown message type " + in_quotes(fault.type) + hint(fault.type, message_kinds()));
}

}  // namespace

void verbs::Partition::read(ActionReader& in) {
  const Node& node = in.head.value;
  if (!node.is_list() || node.items.size() < 2) {
    in.context.error(node.place, "'partition' needs at least two lists, such as [[broker 1], [broker 2, broker 3]]");
    return;
  }
  for (const Node& side : node.items) {
    if (!side.is_list()) in.context.error(side.place, "each side must be a list of machines, such as [broker 1]");
    if (side.is_list()) sides.push_back(read_target_list(in.context, side));
  }
}

void verbs::Isolate::read(ActionReader& in) { except_clients = in.section.get<std::string>("except").has_value(); }

void verbs::Cut::read(ActionReader& in) {
  read_direction(in.section, direction);
  from = read_targets(in.context, in.section, "from");
  if (!in.section.wrote("from"))
    in.section.error("cut", "'cut' needs 'from': the machines on the other side; to cut all links, use 'isolate'");
}

void verbs::Degrade::read(ActionReader& in) {
  const SectionReader& section = in.section;
  to = read_targets(in.context, section, "to");
  read_direction(section, direction);
  if (section.read("latency", latency)) {
    const bool shortened = latency.first < 0 || (!latency.samples.empty() && latency.samples.front() < 0);
    if (shortened)
      in.context.error(section.field("latency")->value.place,
                       "'latency' is added to the link's latency and cannot be negative");
  }
  section.read("jitter", jitter);
  section.read("loss", loss);
  section.read("bandwidth", bandwidth_bits);
  const auto wrote = [&](std::string_view key) { return section.wrote(key); };
  if (!wrote("latency") && !wrote("jitter") && !wrote("loss") && !wrote("bandwidth"))
    section.error("degrade", "'degrade' needs at least one of 'latency', 'jitter', 'loss' and 'bandwidth'");
}

void verbs::MessageFault::read(ActionReader& in) {
  read_message_kind(in.context, in.section, in.head, *this);
  from = read_targets(in.context, in.section, "from");
  to = read_targets(in.context, in.section, "to");
  in.section.read("count", count);
}

}  // namespace kafkasim::sim
