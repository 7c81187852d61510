// Imports the services of a Compose project that start.
#include <algorithm>
#include <filesystem>

#include "sim/common/util/strings.hpp"
#include "sim/import/compose/interpolation.hpp"
#include "sim/import/compose/project.hpp"
#include "sim/scenario/literals/text_file.hpp"

namespace kafkasim::sim {
namespace compose {
namespace {

// The image in the last FROM line of a Dockerfile, or "".
std::string base_image(const std::string& dockerfile) {
  std::error_code error;
  if (!std::filesystem::is_regular_file(dockerfile, error)) return "";
  std::string image;
  Variables arguments;
  for (const std::string& line : list_items(read_text_file(dockerfile, TextEncoding::latin1).text.value_or(""), "\n")) {
    const Words words = list_items(line, " \t");
    const std::string instruction = words.size() < 2 ? "" : lower_case(words[0]);
    if (instruction == "arg") arguments.merge(parse_environment_file(words[1], {}));
    if (instruction == "from")
      image = interpolate(words[1].starts_with("--") && words.size() > 2 ? words[2] : words[1], arguments);
  }
  return image;
}

void read_service(const Service& service, ImportedConfig& imported) {
  imported.place = service.name;
  Container container = service.container;
  if (const std::string image = base_image(service.dockerfile); !image.empty()) container.image = image;
  container.label = "service " + service.name;
  container.count = std::max(parse_count(service.replicas), 1);
  const std::size_t nodes = imported.nodes.size();
  if (!read_container(container, imported)) {
    if (!has_any_part(service.name, "kafka broker"))
      return imported.omit(container.label, "", OmissionKind::possible_client);
    imported.omit(container.label, "it mentions Kafka or a broker; if it is a client, import its configuration, too");
  }
  for (const auto& [written, reason] : service.gaps) imported.omit(written, reason);
  if (!service.replicas.empty() && parse_count(service.replicas) == 0)
    imported.omit("replicas", "not a number from 1 to 100; one container is assumed");
  if (imported.nodes.size() == nodes) return;
  imported.nodes.back().hosts = service.hosts;
  if (!service.dockerfile.empty())
    imported.omit("build", base_image(service.dockerfile).empty()
                               ? "the Dockerfile is missing or names no base image, so the image is unknown"
                               : "only the base image is read from the Dockerfile");
  if (!is_determined(container.image))
    imported.omit("image", "its name or version comes from a variable without a value; define it in the .env file");
}

// Whether the document has only the parts of a Compose file other than services.
bool is_fragment(const Node& document) {
  bool has_definitions = false;
  for (const Field& field : document.fields)
    if (has_word("networks volumes configs secrets", field.key) || field.key.starts_with("x-"))
      has_definitions = true;
    else if (!has_word("version name services", field.key))
      return false;
  return has_definitions || (document.find("version") != nullptr && document.find("name") == nullptr);
}

bool is_active(const Service& service, const Words& profiles) {
  return service.profiles.empty() || std::ranges::contains(profiles, "*") ||
         std::ranges::find_first_of(profiles, service.profiles) != profiles.end();
}

// If every Kafka node needs a profile and none is active, the first such profile is used.
Words active_profiles(const Project& project, ImportedConfig& imported) {
  if (!imported.options.profiles.empty()) return imported.options.profiles;
  Words profiles = list_items(value_in(project.variables, "COMPOSE_PROFILES"), ",");
  std::string first;
  for (const Service& service : project.services) {
    ImportedConfig trial;
    read_service(service, trial);
    if (trial.nodes.empty()) continue;
    if (is_active(service, profiles)) return profiles;
    if (first.empty()) first = service.profiles.front();
  }
  if (first.empty()) return profiles;
  imported.remark("No broker starts without a Compose profile, so the import uses the profile " + first +
                  ". Choose another with --profile.");
  profiles.push_back(first);
  return profiles;
}

void read_project(const Project& project, ImportedConfig& imported) {
  const Words profiles = active_profiles(project, imported);
  for (const Service& service : project.services) {
    imported.place = service.name;
    if (is_active(service, profiles) && service.replicas != "0")
      read_service(service, imported);
    else
      imported.omit(
          "service " + service.name,
          service.replicas == "0" ? "it has no replicas" : "it starts only with --profile " + service.profiles[0],
          OmissionKind::unused);
  }
}

}  // namespace
}  // namespace compose

bool is_compose_file(const InputFile& file) {
  return std::ranges::any_of(file.documents, [](const Node& document) {
    const Node* included = document.find("include");
    return document.find("spring") == nullptr && document.find("kind") == nullptr &&
           (compose::services_in(document) != nullptr || compose::is_fragment(document) ||
            (included != nullptr && included->is_list()));
  });
}

void read_compose_files(const InputFiles& files, ImportedConfig& imported) {
  if (!files.empty()) compose::read_project(compose::load_project(files, imported), imported);
}

}  // namespace kafkasim::sim
