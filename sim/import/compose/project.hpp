// Loads a Compose project: it merges files, follows `include` and `extends`, and replaces variables.
#pragma once

#include "sim/import/compose/text.hpp"
#include "sim/import/readers.hpp"

namespace kafkasim::sim::compose {

struct Service {
  std::string name;
  Container container;  // without `count`
  std::string replicas;
  Words profiles, hosts;
  std::string dockerfile;                                 // its path, if the service has `build`
  std::vector<std::pair<std::string, std::string>> gaps;  // the parts that are not read, each with the reason
};

struct Project {
  std::vector<Service> services;  // in the order of the files
  Variables variables;            // from the .env file
};

/// Returns the map of services, which is the document itself in version 1 of the format, or null.
const Node* services_in(const Node& document);

/// `files` is not empty. Several files are merged as by `docker compose -f A -f B`.
Project load_project(InputFiles files, ImportedConfig& imported);

}  // namespace kafkasim::sim::compose
