// Faults of disks and clocks.
#include <algorithm>

#include "sim/common/util/strings.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/model/machine_verbs.hpp"
#include "sim/scenario/verbs/timeline_parts.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"

namespace kafkasim::sim {

namespace {

/// Disks and logs are modelled for brokers and controllers.
void check_brokers(const ActionReader& in) {
  for (const Target& target : in.entry.targets)
    if (target.kind == TargetKind::client || target.kind == TargetKind::clients || target.kind == TargetKind::zookeeper)
      in.context.error(
          in.head.value.place,
          in_quotes(in.head.key) + " applies only to brokers and controllers, not to " + in_quotes(target.text));
}

/// A dedicated controller has one disk, which holds only the metadata log.
void reject_for_controllers(const ActionReader& in, std::string_view key, const std::string& fix) {
  if (!in.context.dedicated_controllers || !in.section.wrote(key)) return;
  const auto& targets = in.entry.targets;
  if (std::any_of(targets.begin(), targets.end(), [](const Target& target) { return target.names_controllers(); }))
    in.section.error(key, "the disk of a controller holds only the metadata log; " + fix);
}

std::optional<AssignedPartition> read_one_partition(Context& context, const Node& node) {
  return read_partition(context, node.text, node.place, false);
}

/// `dir: 2` or `dir: orders-0`.
void read_dir(Context& context, const SectionReader& section, verbs::DiskFault& disk) {
  const Node* node = section.field("dir") == nullptr ? nullptr : section.text("dir");
  if (node == nullptr || node->text == "all") return;
  const auto number = read_integer(node->text);
  if (!number) {
    disk.dir_of = read_one_partition(context, *node);
    return;
  }
  disk.dir = static_cast<int>(std::clamp<std::int64_t>(*number, 0, context.dirs));
  if (*number < 1 || *number > context.dirs)
    context.error(node->place,
                  "there is no directory " + node->text + "; a broker has " +
                      (context.dirs == 1 ? "one (see cluster.disk.dirs)" : "1 to " + std::to_string(context.dirs)));
}

/// `10x`, `1.5x`.
void read_factor(Context& context, const SectionReader& section, verbs::SlowDisk& disk) {
  constexpr std::int64_t kMost = 10'000;
  const Node* node = section.field("by") == nullptr ? nullptr : section.text("by");
  if (node == nullptr) return;
  const std::string_view text = trimmed(node->text);
  const auto times = read_decimal(text.ends_with('x') ? trimmed(text.substr(0, text.size() - 1)) : "");
  const Ratio factor = times ? to_ratio(*times) : Ratio{};
  if (!times || factor.numerator < factor.denominator || factor.numerator > kMost * factor.denominator ||
      factor.denominator > kMost) {
    context.error(node->place, in_quotes(node->text) + " is not a factor from 1x to 10000x, such as 10x");
    return;
  }
  disk.factor = factor;
}

/// `100ppm`, `-2.5ppm`.
void read_drift(Context& context, const SectionReader& section, verbs::Clock& clock) {
  constexpr std::int64_t kMostPpb = 1'000'000'000;
  constexpr Unit kUnits[] = {{"ppm", 1'000}};
  const Node* node = section.field("drift") == nullptr ? nullptr : section.text("drift");
  if (node == nullptr) return;
  const auto value = read_with_unit(node->text, kUnits, "a drift", "100ppm");
  if (!value || *value > kMostPpb || *value < -kMostPpb / 2)
    context.error(node->place, value ? "a drift must be between -500000ppm and 1000000ppm" : value.error());
  else
    clock.drift_ppb = *value;
}

}  // namespace

void verbs::LoseData::read(ActionReader& in) {
  check_brokers(in);
  const SectionReader& section = in.section;
  for (const Node* name : section.items("partitions"))
    if (const auto one = read_one_partition(in.context, *name)) partitions.push_back(*one);
  section.read("to", to);
  const bool all = section.get<bool>("all").value_or(false);
  for (const std::string_view key : {"partitions", "to"}) reject_for_controllers(in, key, "write 'all: true' instead");
  keep_marker = section.get<std::string>("marker").has_value();
  if (all && (section.wrote("partitions") || section.wrote("to")))
    section.error("all", "'all' deletes all data; remove 'partitions' and 'to'");
  if (!all && !section.wrote("partitions") && !section.wrote("to"))
    section.error("lose_data", "'lose_data' needs 'partitions', 'to' or 'all: true'");
}

void verbs::Damage::read(ActionReader& in) {
  for (const Target& target : in.entry.targets)
    if (target.kind == TargetKind::client || target.kind == TargetKind::clients ||
        target.kind == TargetKind::zookeeper || (in.context.dedicated_controllers && target.names_controllers()))
      in.context.error(in.head.value.place, "'damage' applies only to brokers, not to " + in_quotes(target.text));
  const SectionReader& section = in.section;
  if (!section.wrote("partition")) {
    section.error("damage", "'damage' needs 'partition', such as orders-0");
  } else if (const Node* node = section.text("partition")) {
    if (node->text.starts_with("__"))
      in.context.error(node->place, "'damage' is not modelled for internal topics; use 'lose_data'");
    else
      partition = read_one_partition(in.context, *node).value_or(AssignedPartition{});
  }
  section.read("cut", cut);
  section.read("append", append);
  section.read("flip", flip);
  constexpr std::string_view kKinds[] = {"cut", "append", "flip"};
  if (std::count_if(std::begin(kKinds), std::end(kKinds), [&](std::string_view key) { return section.wrote(key); }) !=
      1)
    section.error("damage", "'damage' needs exactly one of 'cut', 'append' and 'flip'");
  const auto is_unmodelled = [](const GroupSpec& group) {
    return group.share() || group.prototype.config.client.is_librdkafka();
  };
  if (std::any_of(in.groups.begin(), in.groups.end(), is_unmodelled))
    section.error("damage", "'damage' is not modelled with share groups or librdkafka's consumer; use 'lose_data'");
}

void verbs::DiskFault::read(ActionReader& in) {
  check_brokers(in);
  reject_for_controllers(in, "dir", "remove 'dir'");
  read_dir(in.context, in.section, *this);
}

void verbs::SlowDisk::read(ActionReader& in) {
  DiskFault::read(in);
  read_factor(in.context, in.section, *this);
  in.section.read("fsync", fsync);
  if (!in.section.wrote("by") && !in.section.wrote("fsync"))
    in.section.error("slow_disk", "'slow_disk' needs 'by' (10x) or 'fsync' (+200ms)");
}

void verbs::Clock::read(ActionReader& in) {
  in.section.read("by", by);
  read_drift(in.context, in.section, *this);
  if (!in.section.wrote("by") && !in.section.wrote("drift"))
    in.section.error("clock", "'clock' needs 'by' (an offset, such as -2h) or 'drift' (such as 100ppm)");
}

}  // namespace kafkasim::sim
