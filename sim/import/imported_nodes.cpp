#include "sim/import/imported_nodes.hpp"

#include <algorithm>
#include <set>

#include "core/base/lookup.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/import/compose/text.hpp"
#include "sim/scenario/literals/number_parser.hpp"

namespace kafkasim::sim {
namespace {

// Returns the security protocol of a listener, in lower case.
std::string protocol_of(const ImportedNode& node, const std::string& listener) {
  for (const std::string& item : list_items(lower_case(raw_value(node, "listener.security.protocol.map"))))
    if (const auto parts = list_items(item, ":"); parts.size() == 2 && parts[0] == listener) return parts[1];
  return listener;
}

std::string_view secure_protocol(const std::string& protocol) {
  return protocol == "ssl"              ? "SSL"
         : protocol == "sasl_ssl"       ? "SASL_SSL"
         : protocol == "sasl_plaintext" ? "SASL_PLAINTEXT"
                                        : "";
}

// Returns the secure protocols of the listeners in a setting, such as "SASL_SSL or SSL", or "".
std::string secure_protocols(const ImportedNode& node, std::string_view setting) {
  std::set<std::string_view> protocols;
  for (const std::string& listener : list_items(lower_case(raw_value(node, setting))))
    protocols.insert(secure_protocol(protocol_of(node, listener.substr(0, listener.find(':')))));
  protocols.erase("");
  return joined(protocols, " or ");
}

bool has_valid_roles(const ImportedNode& node) {
  const std::vector<std::string> roles = list_items(lower_case(raw_value(node, "process.roles")));
  return std::ranges::all_of(roles, [](const auto& role) { return role == "broker" || role == "controller"; });
}

// Whether the setting decides the nodes, the mode, the racks or the disks of the scenario.
bool shapes_cluster(const std::string& name, bool is_kraft) {
  if (name == "process.roles" || name == "controller.quorum.voters" || name == "controller.quorum.bootstrap.servers")
    return is_kraft;
  return name == "log.dirs" || name == "log.dir" || name == "broker.rack" || (name == "zookeeper.connect" && !is_kraft);
}

void check_node_setting(const ImportedNode& node, const RawSetting& setting, ImportedSettings& config,
                        ImportedConfig& imported) {
  const std::string& name = setting.name;
  const std::string& written = setting.written.empty() ? name : setting.written;
  imported.note_unset_variables(written, setting.unset_variables, "");
  const auto list = [&](OmissionKind kind) {
    if (!setting.written.empty()) imported.omit(written, "", kind);
  };
  const bool is_kraft = imported.release.zookeeper_servers == 0;
  const std::string_view between_brokers =
      name == "inter.broker.listener.name" ? secure_protocol(protocol_of(node, lower_case(raw_value(node, name)))) : "";
  if (shapes_cluster(name, is_kraft)) {
    if (!setting.value) return imported.omit_undetermined(written);
    if (name == "process.roles" && !has_valid_roles(node)) {
      imported.remark("Kafka does not start with the process.roles of " + node.name +
                      ". In the scenario, the node starts.");
      return imported.omit(written, "the roles are broker and controller; Kafka does not start with another one");
    }
    const bool is_one_directory = name.starts_with("log.dir") && list_items(*setting.value).size() < 2;
    list(is_one_directory ? OmissionKind::deployment : OmissionKind::converted);
  } else if (!between_brokers.empty()) {
    config.try_emplace("security.inter.broker.protocol", between_brokers);
    list(OmissionKind::converted);
  } else if ((name == "listeners" || name == "advertised.listeners") && !secure_protocols(node, name).empty()) {
    imported.omit(written, "the example clients use PLAINTEXT; a secure listener needs security.protocol: " +
                               secure_protocols(node, name));
  } else if (name == "cluster.id") {
    list(OmissionKind::deployment);
  } else if (!setting.written.empty() || is_modelled(Section::broker, name) || name == "authorizer.class.name") {
    imported.add_setting(Section::broker, name, setting.value, written, config);
  }
}

}  // namespace

std::optional<std::string> usable_broker_value(std::string_view name, std::string text) {
  const std::vector<std::string> items = list_items(text);
  // An item that is only a variable may stand for several items.
  const bool has_known_items = std::ranges::all_of(
      items, [](const std::string& item) { return item.find_first_not_of(kUnknownText) != std::string::npos; });
  if (has_known_items &&
      compose::has_any_part(name, "listeners quorum.voters quorum.bootstrap.servers zookeeper.connect log.dir"))
    std::ranges::replace(text, kUnknownText, '_');
  return compose::if_determined(text);
}

ImportedSettings checked_settings(const ImportedNode& node, ImportedConfig& imported) {
  ImportedSettings config;
  std::set<std::string_view> seen;
  for (const RawSetting& setting : node.settings)
    if (seen.insert(setting.name).second)
      check_node_setting(node, setting, config, imported);
    else if (!setting.written.empty())
      imported.omit(setting.written + " (overridden)", "", OmissionKind::unused);
  return config;
}

std::string node_id(const ImportedNode& node) {
  std::string id = raw_value(node, "node.id");
  if (id.empty()) id = raw_value(node, "broker.id");
  return id.find_first_not_of("0123456789") == std::string::npos ? id : "";
}

const RawSetting* find_raw(const ImportedNode& node, std::string_view name) {
  return find_element(node.settings, [&](const RawSetting& setting) { return setting.name == name; });
}

std::string raw_value(const ImportedNode& node, std::string_view name) {
  const RawSetting* setting = find_raw(node, name);
  return setting != nullptr && setting->value ? std::string{trimmed(*setting->value)} : "";
}

bool is_controller(const ImportedNode& node) {
  return lower_case(raw_value(node, "process.roles")).contains("controller");
}

bool is_broker(const ImportedNode& node) {
  return !is_controller(node) || lower_case(raw_value(node, "process.roles")).contains("broker");
}

}  // namespace kafkasim::sim
