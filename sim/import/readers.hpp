// The reader of each format. A file goes to the first reader below whose predicate accepts it. Each reader is called
// once, with all of its files in the order of the command line, and also if it has no files.
//
// The release decides which settings are valid, and any file can name it. The import therefore runs all readers twice,
// each time with a new ImportedConfig. A reader throws OutputError for a file that it cannot use.
#pragma once

#include <string>
#include <vector>

#include "sim/import/imported_config.hpp"

namespace kafkasim::sim {

struct InputFile {
  std::string path, text;
  std::string name;             // the last part of the path
  std::string extension;        // in lower case, with the dot; ".env" also for .env and .env.local
  std::vector<Node> documents;  // empty unless the file is YAML or JSON
  bool has_byte_order_mark = false;
};
using InputFiles = std::vector<const InputFile*>;

/// Docker Compose files.
bool is_compose_file(const InputFile& file);
void read_compose_files(const InputFiles& files, ImportedConfig& imported);

/// Kubernetes resources and Helm values.
bool is_kubernetes_file(const InputFile& file);
void read_kubernetes_files(const InputFiles& files, ImportedConfig& imported);

/// The configuration of Spring Boot and Quarkus. This reader also reads `imported.environments`.
bool is_application_file(const InputFile& file);
void read_application_files(const InputFiles& files, ImportedConfig& imported);

/// The properties files of Kafka and librdkafka.
bool is_properties_file(const InputFile& file);
void read_properties_files(const InputFiles& files, ImportedConfig& imported);

/// Environment files and shell scripts.
bool is_shell_file(const InputFile& file);
void read_shell_files(const InputFiles& files, ImportedConfig& imported);

}  // namespace kafkasim::sim
