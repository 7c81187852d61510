// The parts of `kafkasim explain` that `kafkasim list` also uses.
#pragma once

#include "sim/commands/cli/learn/definitions.hpp"
#include "sim/commands/cli/lessons.hpp"
#include "sim/present/terminal/terminal.hpp"

namespace kafkasim::sim {

/// A term also names the step of the course that defines it.
void print_definition(const Definition& definition, const Terminal& terminal);
/// The lessons that are relevant to the word. The most basic one comes first.
std::vector<Lesson> lessons_on(const Definition& definition);

}  // namespace kafkasim::sim
