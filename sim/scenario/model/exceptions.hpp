// What applications of Kafka's clients can be told: exceptions by class name, errors of the protocol.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace kafkasim::sim {

bool is_exception(std::string_view name);
std::vector<std::string> exception_names();

/// What `gets` may say: ok, an exception, an error code.
bool is_answer(std::string_view text);
std::vector<std::string> answer_names();

}  // namespace kafkasim::sim
