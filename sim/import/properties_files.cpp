// Imports the properties files of Kafka's brokers and clients, and those of librdkafka.
#include "sim/import/properties_files.hpp"

#include <algorithm>

#include "sim/common/util/strings.hpp"
#include "sim/import/compose/interpolation.hpp"
#include "sim/import/compose/variables.hpp"
#include "sim/import/foreign_files.hpp"
#include "sim/import/pasted/cursor.hpp"
#include "sim/import/pasted/lines.hpp"
#include "sim/import/readers.hpp"
#include "sim/scenario/literals/properties.hpp"
#include "sim/scenario/schema/librdkafka_settings.hpp"
#include "sim/scenario/schema/releases.hpp"
#include "sim/scenario/schema/unmodelled_settings.hpp"

namespace kafkasim::sim {
namespace {

using Properties = std::vector<Property>;

bool has_setting(Section section, const std::string& name) {
  return find_in_any_release(section, name) != nullptr ||
         (section == Section::broker && (was_removed(name) || is_listener_setting(name)));
}

bool is_java_setting(const std::string& name) {
  return has_setting(Section::producer, name) || has_setting(Section::consumer, name);
}

bool is_librdkafka_setting(const std::string& name) {
  return has_setting(Section::librdkafka_producer, name) || has_setting(Section::librdkafka_consumer, name);
}

bool is_any_setting(const std::string& name) { return has_setting(Section::broker, name) || is_client_setting(name); }

std::size_t count_names(const Properties& properties, const std::function<bool(const std::string&)>& matches) {
  return static_cast<std::size_t>(
      std::ranges::count_if(properties, [&](const Property& it) { return matches(it.key); }));
}

// Any other line may be the rest of a wrapped password, and must not be shown.
bool is_setting_line(Section section, const Property& property) {
  return is_any_setting(property.key) || looks_like_setting(section, property.key, property.value);
}

void warn_of_unused_lines(const InputFile& file, const Properties& properties, Section section,
                          ImportedConfig& imported) {
  Variables used;
  for (const Property& property : properties) used[property.key] = property.value;
  int number = 0;
  std::string entry;
  for (std::string_view rest = file.text; !rest.empty(); rest = pasted::after(rest, "\n")) {
    ++number;
    entry.append(pasted::before(rest, "\n")).append("\n");
    if (entry.ends_with("\\\n") || entry.ends_with("\\\r\n")) continue;
    for (const Property& property : parse_properties(entry))
      if (!is_setting_line(section, property))
        imported.warnings.push_back(
            {file.path, "not a setting; check that the value above is complete", number, number});
      else if (used[property.key] != property.value)
        imported.warnings.push_back({file.path, "not used, because a later line has the same setting", number, number});
      else if (pasted::assigns_setting(property.value))
        imported.warnings.push_back({file.path, "not used; put each setting on its own line", number, number});
    entry.clear();
  }
}

bool configures_broker(const Properties& properties) {
  // Many files of clients still have the ZooKeeper settings of older releases.
  const bool connects =
      count_names(properties, [](const auto& name) { return name == "bootstrap.servers" || name == "group.id"; }) > 0;
  const auto broker = count_names(properties, [&](const auto& name) {
    return has_setting(Section::broker, name) && !is_java_setting(name) && !is_librdkafka_setting(name) &&
           !(connects && name.starts_with("zookeeper."));
  });
  const auto client = count_names(
      properties, [](const auto& name) { return !has_setting(Section::broker, name) && is_client_setting(name); });
  return broker > client;
}

void read_client_properties(const Properties& properties, Section section, Section other, ImportedConfig& imported) {
  const bool consumes = role_of(section) == Section::consumer;
  ImportedClient client;
  client.librdkafka = is_librdkafka(section);
  // The last of two aliases wins.
  for (auto property = properties.rbegin(); property != properties.rend(); ++property) {
    const std::string& written = property->key;
    const std::string name{client.librdkafka ? canonical_name(written) : written};
    const auto value = expand_shell_variables(property->value);
    imported.note_unset_variables(written, unset_shell_variables(property->value), "");
    if (written == "bootstrap.servers" || written == "metadata.broker.list")
      client.cluster.bootstrap = value.value_or("");
    if (!has_setting(section, written) && has_setting(other, written)) continue;  // the file's other client has it
    const bool only_other_uses = !is_modelled(section, name) && is_modelled(other, name);
    const std::string owner = consumes ? " of the consumer" : " of the producer";
    if (consumes && name == "group.id" && value && !value->contains('='))
      client.name = *value;
    else if (consumes && name == "group.id" && !value)
      imported.omit_undetermined(written);
    else if (client.config.contains(name))
      imported.omit(written, "", OmissionKind::unused);
    else if (is_setting_line(role_of(section), *property))
      imported.add_setting(section, name, value, only_other_uses ? written + owner : written, client.config);
  }
  (consumes ? imported.consumers : imported.producers).push_back(std::move(client));
}

}  // namespace

bool is_client_setting(const std::string& name) { return is_java_setting(name) || is_librdkafka_setting(name); }

bool read_clients(const Properties& properties, const std::string& source, const std::string& hints,
                  ImportedConfig& imported) {
  const auto native =
      count_names(properties, [](const auto& it) { return is_librdkafka_setting(it) && !is_java_setting(it); });
  // The Python client of librdkafka also takes serializers.
  const auto java = count_names(properties, [&](const auto& it) {
    return is_java_setting(it) && !is_librdkafka_setting(it) &&
           !(hints.contains("rdkafka") && it.ends_with("serializer"));
  });
  const bool librdkafka = native > java || (java == 0 && hints.contains("rdkafka"));
  imported.remark("The clients of " + source + " are assumed to use " +
                  (librdkafka ? "librdkafka." : "the Java library."));
  if (!librdkafka) imported.remark("For librdkafka, which has other defaults, set client: librdkafka.");
  const Section producer = librdkafka ? Section::librdkafka_producer : Section::producer;
  const Section consumer = librdkafka ? Section::librdkafka_consumer : Section::consumer;
  const auto has_specific = [&](Section section, Section other) {
    return count_names(properties,
                       [&](const auto& it) { return has_setting(section, it) && !has_setting(other, it); }) > 0;
  };
  bool produces = has_specific(producer, consumer), consumes = has_specific(consumer, producer);
  const bool named_producer = hints.contains("producer");
  const bool named_consumer = hints.contains("consumer");
  if (produces == consumes) {
    produces = named_producer || !named_consumer;
    consumes = named_consumer || !named_producer;
    if (produces && consumes) imported.remark(source + " is assumed to configure both a producer and a consumer.");
  }
  if (produces) read_client_properties(properties, producer, consumes ? consumer : producer, imported);
  if (consumes) read_client_properties(properties, consumer, produces ? producer : consumer, imported);
  return consumes;
}

std::vector<RawSetting> settings_in_properties(std::string_view text) {
  std::vector<RawSetting> settings;
  for (const Property& property : parse_properties(text))
    if (is_setting_line(Section::broker, property))
      settings.push_back({property.key, usable_broker_value(property.key, compose::interpolate(property.value, {})),
                          property.key, unset_shell_variables(property.value)});
  return settings;
}

// Other text files can contain a few setting names too, so most lines must look like settings.
bool is_properties_file(const InputFile& file) {
  const Properties properties = parse_properties(file.text);
  const auto known = count_names(properties, is_any_setting);
  const auto malformed = count_names(
      properties, [](const auto& name) { return name.find_first_of("<>(){}\"'#/\\") != std::string::npos; });
  const bool is_nested = std::ranges::any_of(file.documents, [](const Node& document) {
    return std::ranges::any_of(document.fields, [](const Field& it) { return it.value.is_map(); });
  });
  return known > 0 && known * 10 >= properties.size() && malformed * 2 <= properties.size() && !is_nested &&
         !has_property_blocks(file) && file.extension != ".sh" && file.extension != ".json";
}

void read_properties_files(const InputFiles& files, ImportedConfig& imported) {
  for (const InputFile* file : files) {
    imported.place = file->path;
    const Properties properties = parse_properties(file->text);
    if (const std::string name = key_in_first_line(file->text); file->has_byte_order_mark && is_any_setting(name))
      imported.remark("Kafka reads the byte order mark before " + name +
                      " as part of the name. Save that file without it.");
    for (const Property& property : properties)
      if (is_any_setting(property.key) && (property.value.starts_with('"') || property.value.starts_with('\'')))
        imported.remark("Kafka reads the quotes in " + property.key + " as part of the value. Remove them.");
    const std::string file_name = lower_case(file->name);
    const bool only_common = count_names(properties, [](const auto& it) { return has_setting(Section::broker, it); }) ==
                             count_names(properties, is_any_setting);
    if (!configures_broker(properties) &&
        !(only_common && (file_name.starts_with("server") || file_name.starts_with("broker")))) {
      const bool consumes = read_clients(properties, file->name, file_name, imported);
      warn_of_unused_lines(*file, properties, consumes ? Section::consumer : Section::producer, imported);
      continue;
    }
    ImportedNode& node = imported.nodes.emplace_back();
    node.name = file->path;
    node.settings = settings_in_properties(file->text);
    warn_of_unused_lines(*file, properties, Section::broker, imported);
  }
}

}  // namespace kafkasim::sim
