// Variables that stand for values in the files of other tools.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace kafkasim::sim {

/// Names and values as a file or an environment has them.
using Variables = std::map<std::string, std::string, std::less<>>;

/// As shells and docker-compose write them: `$X`, `${X}`, `${X:-default}`, one inside another too; `$$` is a '$'.
/// nullopt: the value of one is not known here.
std::optional<std::string> fill_shell_variables(std::string_view text, const Variables& known = {});

/// Spring's `${name:default}`; `known` are the properties of the application, which may hold such ones, too.
std::optional<std::string> fill_placeholders(std::string_view text, const Variables& known);

/// NAME=VALUE lines as docker reads them: comments, quotes, `export`.
Variables parse_env_file(std::string_view text);

}  // namespace kafkasim::sim
