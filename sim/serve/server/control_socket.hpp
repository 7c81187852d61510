// The Unix socket over which `kafkasim tell` reaches `kafkasim serve`. It sends one line, and gets one answer.
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

namespace kafkasim::sim::wire {

/// The command of `serve` gets the path of the socket in this variable.
inline constexpr const char* kControlVariable = "KAFKASIM_SERVE";
/// An answer begins with one of these.
inline constexpr char kAnswerOk = '+', kAnswerError = '-';

/// A folder that only this user can use. It is created if it is missing. Throws OutputError.
std::filesystem::path control_folder();
/// The socket of the run whose first port this is.
std::filesystem::path control_path(std::int32_t first_port);
/// Returns that path after removing the socket of a run that has ended. If a run on another address has the same first
/// port, the path has the id of this process.
std::filesystem::path claim_control_path(std::int32_t first_port);

/// Sends a line to the run on that port, or else to the one in kControlVariable, or else to the only one. Returns its
/// answer. Throws OutputError.
std::string send_control_line(std::string_view line, std::optional<std::int32_t> first_port);

}  // namespace kafkasim::sim::wire
