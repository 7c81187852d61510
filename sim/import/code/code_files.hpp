// Imports the clients that Python, Go or JavaScript code configures with the names of librdkafka's settings.
#pragma once

#include <set>
#include <string_view>

#include "sim/import/readers.hpp"

namespace kafkasim::sim {

bool has_code_extension(std::string_view path);
/// Whether the file is code with the settings of a client. The files of other tools can have quoted settings, too.
bool is_code_file(const InputFile& file);
void read_code_files(const InputFiles& files, ImportedConfig& imported);

/// Returns the lines that read_code_files() uses or reports as the settings of a client.
std::set<int> lines_with_client_settings(const InputFile& file);

}  // namespace kafkasim::sim
