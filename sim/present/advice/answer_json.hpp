// The answer of `kafkasim why` as JSON.
#pragma once

#include <optional>
#include <string>

#include "sim/advice/why/answer.hpp"
#include "sim/common/util/json_writer.hpp"

namespace kafkasim::sim {

std::string answer_json(const Answer& answer);
/// Writes the member `figure` of an answer.
void write_figure(JsonWriter& json, const std::optional<FigureValue>& figure);

}  // namespace kafkasim::sim
