// Reads a custom partitioner, which a scenario gives as a table from key to partitions.

#include <fmt/format.h>

#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/sections/section_readers.hpp"

namespace kafkasim::sim {
namespace {

// Context::topics includes the partitions that the timeline adds.
std::vector<int> read_table_row(Context& context, const Field& row, const std::vector<std::string>& topics) {
  std::vector<const Node*> items{&row.value};
  if (row.value.is_list() && !row.value.items.empty()) items = sound_items(context, row.value);
  std::vector<int> partitions;
  for (const Node* item : items) {
    const auto number = read_integer(item->is_text() ? item->text : "");
    if (!number || *number < 0 || *number > 1'000'000) {
      context.error(item->place, in_quotes(row.key) + " needs " + (row.key == "others" ? "hash, " : "") +
                                     "a partition number or a list of them, such as [0, 1, 2]");
      continue;
    }
    for (const std::string& topic : topics)
      if (const auto found = context.topics.find(topic); found != context.topics.end() && *number >= found->second)
        context.error(item->place, fmt::format("{} has no partition {}; the last partition is {}", in_quotes(topic),
                                               *number, found->second - 1));
    partitions.push_back(static_cast<int>(*number));
  }
  return partitions;
}

// Whether the key model can generate this key. Generated keys are k0, k1 and so on.
bool generates_key(const KeySpec& model, const std::string& key) {
  if (model.kind == KeySpec::Kind::constant) return key == model.constant;
  const auto number = read_integer(key.empty() ? key : key.substr(1));
  return number && *number >= 0 && *number < model.keys && key == "k" + std::to_string(*number);
}

}  // namespace

bool read_partition_table(Context& context, const SectionReader& section, ProducerSpec& producer) {
  const Field* table = section.field("partition");
  if (table == nullptr || !table->value.is_map()) return false;
  producer.partition.kind = PartitionChoice::Kind::table;
  for (const Field& row : table->value.fields) {
    if (row.key == "others") {
      if (row.value.text != "hash") producer.partition.others = read_table_row(context, row, producer.topics);
      continue;
    }
    producer.partition.by_key[row.key] = read_table_row(context, row, producer.topics);
    if (producer.rate.kind != RateSpec::Kind::none && !generates_key(producer.key, row.key))
      context.warning(row.place, "the producer's 'key' never generates " + in_quotes(row.key) +
                                     "; a model such as hot(80%, 100) generates k0 to k99");
  }
  return true;
}

}  // namespace kafkasim::sim
