#include "sim/scenario/sections/client_library.hpp"

#include <algorithm>
#include <vector>

#include "sim/scenario/schema/librdkafka_settings.hpp"
#include "sim/scenario/schema/share_settings.hpp"

namespace kafkasim::sim {
namespace {

void report_conflicts(Context& context, const UserSettings& user, const Place& place,
                      const std::vector<SettingConflict>& conflicts) {
  for (const SettingConflict& conflict : conflicts) {
    const auto written = std::find_if(conflict.names.begin(), conflict.names.end(),
                                      [&user](std::string_view name) { return user.has(name); });
    // A conflict among inherited settings has been reported where they were written.
    if (written != conflict.names.end())
      context.error(user.place(*written, place), conflict.text + ": librdkafka refuses to create the client");
  }
}

std::string advice_for_librdkafka(Section role, std::string_view java_setting) {
  if (java_setting == "max.block.ms") return "; its produce() never blocks: see the key 'on.queue.full'";
  const std::string_view equivalent = librdkafka_equivalent(role, java_setting);
  return equivalent.empty() ? ", and librdkafka has no equivalent"
                            : "; librdkafka's equivalent is " + in_quotes(equivalent);
}

std::string advice_for_java(const Context& context, std::string_view equivalent) {
  if (!context.of_share_consumer)
    return "; write 'client: librdkafka'" +
           (equivalent.empty() ? "" : ", or Java's equivalent " + in_quotes(equivalent));
  const bool usable = !equivalent.empty() && !is_refused_by_share_consumers(equivalent);
  return ", and a share group has Java clients; " + (usable ? "write " + in_quotes(equivalent) : "remove it");
}

}  // namespace

ClientKind read_client(Context& context, const SectionReader& section, const std::string& name) {
  std::string word;
  if (!section.read("client", word) || word != "librdkafka") return ClientKind::java;
  context.librdkafka_clients.insert(name);
  return ClientKind::librdkafka;
}

bool report_foreign_setting(Context& context, const Field& field, Section section) {
  const Section role = role_of(section);
  if (role != Section::producer && role != Section::consumer) return false;
  const std::string name = in_quotes(field.key);
  if (!is_librdkafka(section)) {
    if (find_setting(section_of(role, ClientKind::librdkafka), field.key) == nullptr) return false;
    const std::string_view equivalent = java_equivalent(role, field.key);
    if (equivalent.empty() && other_section(section, field.key)) return false;  // more likely in the wrong section
    const std::string text = name + " is a setting of librdkafka" + advice_for_java(context, equivalent);
    // Java ignores unknown names in a properties file. Its values are quoted, or omitted in a saved scenario.
    if (field.value.quoted || field.value.kind == Node::Kind::nothing)
      context.warning(field.place, text + "; the Java client ignores it");
    else
      context.error(field.place, text);
    return true;
  }
  const Section other_role = role == Section::producer ? Section::consumer : Section::producer;
  const bool of_java = find_setting(role, field.key) != nullptr;
  if (find_setting(section_of(other_role, ClientKind::librdkafka), field.key) != nullptr) {
    context.warning(field.place, name + " is a " + std::string{section_name(other_role)} +
                                     " setting in librdkafka, so this " + std::string{section_name(role)} +
                                     " ignores it" + (of_java ? advice_for_librdkafka(role, field.key) : ""));
    return true;
  }
  if (of_java)
    context.error(field.place, name + " is a setting of the Java client" + advice_for_librdkafka(role, field.key));
  return of_java;
}

void finish_librdkafka(Context& context, const UserSettings& user, const Place& place, ProducerConfig& config) {
  report_conflicts(context, user, place, finalize_librdkafka(config));
}

void finish_librdkafka(Context& context, const UserSettings& user, const Place& place, ConsumerConfig& config) {
  report_conflicts(context, user, place, finalize_librdkafka(config));
  if (config.group_protocol == GroupProtocol::consumer && user.has("group.protocol.type"))
    context.error(
        user.place("group.protocol.type", place),
        "'group.protocol.type' cannot be set with group.protocol: consumer: librdkafka refuses to create the client");
}

}  // namespace kafkasim::sim
