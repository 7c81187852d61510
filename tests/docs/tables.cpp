// Prints the program's tables as JSON. tests/docs/refresh makes the references of the manual from them.
#include <initializer_list>
#include <iostream>
#include <ranges>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "sim/advice/symptoms/subject.hpp"
#include "sim/cli/command_help.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/course/lessons/lessons.hpp"
#include "sim/run/expect/type_check.hpp"
#include "sim/run/metrics/metric_table.hpp"
#include "sim/scenario/literals/text_file.hpp"
#include "sim/scenario/model/limits.hpp"
#include "sim/scenario/model/plot_names.hpp"
#include "sim/scenario/schema/kafka_settings.hpp"
#include "sim/scenario/schema/librdkafka_settings.hpp"
#include "sim/scenario/schema/option_table.hpp"
#include "sim/scenario/schema/releases.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {
namespace {

std::string_view type_name(ValueKind kind) {
  switch (kind) {
    case ValueKind::text:
      return "text";
    case ValueKind::boolean:
      return "boolean";
    case ValueKind::count:
      return "integer";
    case ValueKind::duration:
      return "duration";
    case ValueKind::added_duration:
      return "signed duration";
    case ValueKind::draw:
      return "duration or range";
    case ValueKind::size:
      return "size";
    case ValueKind::bandwidth:
      return "bandwidth";
    case ValueKind::throughput:
      return "bytes per second";
    case ValueKind::share:
      return "share";
    case ValueKind::duration_distribution:
      return "duration or distribution";
    case ValueKind::offset_distribution:
      return "signed duration or distribution";
    case ValueKind::size_distribution:
      return "size or distribution";
    case ValueKind::rate:
      return "rate";
    case ValueKind::key_model:
      return "key model";
    case ValueKind::partition_choice:
      return "partition choice";
    case ValueKind::words:
      return "words";
    case ValueKind::name:
      return "name";
    case ValueKind::names:
      return "name or list";
    case ValueKind::targets:
      return "target or list";
    case ValueKind::condition:
      return "condition";
    case ValueKind::lines:
      return "condition or list";
    case ValueKind::section:
      return "map";
    case ValueKind::named:
      return "map by name";
    case ValueKind::entries:
      return "list";
    case ValueKind::config:
      return "Kafka settings";
    case ValueKind::free_form:
      break;
  }
  return "see the example";
}

/// Begins an object with these fields. The caller ends it.
void begin_row(JsonWriter& json, std::initializer_list<std::pair<const char*, std::string_view>> fields) {
  json.begin_object();
  for (const auto& [key, text] : fields) json.key(key).string(text);
}

void write_language(JsonWriter& json) {
  json.key("options").begin_array();
  for (const Option& option : option_table()) {
    begin_row(json, {{"path", option.path},
                     {"type", type_name(option.kind)},
                     {"default", option.fallback},
                     {"doc", option.doc},
                     {"example", option.example},
                     {"words", option.words}});
    json.key("low").integer(option.low);
    json.key("high").integer(option.high);
    json.key("modelled").boolean(option.modelled);
    json.key("verb").boolean(is_verb(option));
    json.end_object();
  }
  json.end_array();
  json.key("targets").begin_array();
  for (const TargetForm& target : target_forms()) {
    begin_row(json, {{"form", target.form}, {"doc", target.doc}, {"example", target.example}});
    json.end_object();
  }
  json.end_array();
}

void write_metrics(JsonWriter& json) {
  json.key("metrics").begin_array();
  for (const MetricTable& table : metric_tables())
    for (const Name& row : table.rows) {
      begin_row(json, {{"subject", table.subject},
                       {"kind", kind_of(row)},
                       {"value", text_of(element_dimension(row.dimension))},
                       {"doc", row.doc}});
      json.key("calls").begin_array();
      for (const std::string& call : calls_of(row)) json.string(call);
      json.end_array();
      json.end_object();
    }
  json.end_array();
}

void write_figures(JsonWriter& json) {
  json.key("figures").begin_array();
  for (const FigureRow& row : figure_rows())
    if (row.section != TableSection::scenario && row.kind != RowKind::note)
      json.record({{"section", name(row.section)},
                   {"label", row.label},
                   {"call", row.is_metric ? figure_usage(row) : ""},
                   {"is_detail", row.presence == RowPresence::detail},
                   {"harm", name(row.harm)},
                   {"doc", row.definition}});
  json.end_array();
}

void write_settings(JsonWriter& json) {
  json.key("settings").begin_array();
  std::vector<KafkaSetting> settings{std::from_range, kafka_settings()};
  settings.append_range(librdkafka_settings());
  for (const KafkaSetting& setting : settings) {
    begin_row(json, {{"section", section_name(setting.section)},
                     {"name", setting.name},
                     {"default", setting.fallback},
                     {"alias_of", is_librdkafka(setting.section) && canonical_name(setting.name) != setting.name
                                      ? canonical_name(setting.name)
                                      : ""},
                     {"doc", setting_doc(setting.section, setting.name)}});
    json.key("modelled").boolean(is_modelled(setting.section, setting.name));
    json.end_object();
  }
  json.end_array();
}

void write_limits(JsonWriter& json) {
  json.key("limits").begin_array();
  const auto write = [&](const char* scope, std::string_view description, std::int64_t most, std::int64_t bytes = 0) {
    begin_row(json, {{"scope", scope}, {"description", description}});
    json.key("max").integer(most);
    json.key("bytes").integer(bytes);
    json.end_object();
  };
  write("file", "bytes in a scenario, properties or samples file", kMaxFileBytes);
  write("file", "YAML values in a scenario file", kMaxValues);
  write("file", "levels of nesting in a scenario file", kMaxDepth);
  for (const LimitRow& row : limit_rows())
    write(row.limit < InputLimit::startup_bytes      ? "file"
          : row.limit < InputLimit::topic_partitions ? "variant"
                                                     : "value",
          row.description, row.max, row.limit == InputLimit::description_bytes ? 0 : row.bytes);
  write("", "pairs of machines", 0, kMachinePairBytes);
  write("", "descriptions of a producer instance or member", 0, kClientSpecBytes);
  write("", "descriptions of a timeline entry", 0, kEntrySpecBytes);
  json.end_array();
}

void write_examples(JsonWriter& json, const std::vector<CommandExample>& examples) {
  json.key("examples").begin_array();
  for (const CommandExample& example : examples) {
    begin_row(json, {{"comment", example.comment}, {"command", example.command}});
    json.end_object();
  }
  json.end_array();
}

void write_commands(JsonWriter& json) {
  json.key("commands").begin_array();
  for (const CommandHelp& help : command_help()) {
    begin_row(json, {{"name", help.text->name},
                     {"summary", help.text->summary},
                     {"usage", help.usage},
                     {"description", help.text->description},
                     {"statuses", help.text->statuses}});
    json.key("options").begin_array();
    for (const OptionHelp& option : help.options) {
      begin_row(json, {{"names", option.names}, {"text", option.text}, {"type", option.type}});
      json.field("spellings", option.spellings);
      json.end_object();
    }
    json.end_array();
    write_examples(json, help.text->examples);
    json.end_object();
  }
  json.end_array();
}

// The words that the shells complete.
void write_words(JsonWriter& json) {
  std::vector<std::string> plots{"overview"}, releases;
  for (const PlotName& plot : kPlotNames) plots.emplace_back(plot.name);
  for (int number = 0; number <= series_number(kNewestRelease); ++number) {
    const std::string name = fmt::format("{}.{}", number / 256, number % 256);
    if (read_release(name).has_value()) releases.push_back(name);
  }
  json.key("words").record({{"plots", plots}, {"problems", subject_words()}, {"releases", releases}});
}

void write_lessons(JsonWriter& json) {
  json.key("lessons").begin_array();
  for (const Lesson& lesson : shipped_lessons()) {
    begin_row(json, {{"folder", lesson.file.folder}, {"name", lesson.file.name}, {"question", lesson.question()}});
    json.end_object();
  }
  json.end_array();
}

}  // namespace
}  // namespace kafkasim::sim

int main() {
  using namespace kafkasim::sim;
  JsonWriter json;
  begin_row(json, {{"description", kProgramDescription}, {"statuses", kProgramStatuses}});
  write_examples(json, program_examples());
  write_language(json);
  write_metrics(json);
  write_figures(json);
  write_settings(json);
  write_limits(json);
  write_commands(json);
  write_lessons(json);
  write_words(json);
  json.end_object();
  std::cout << json.text();
}
