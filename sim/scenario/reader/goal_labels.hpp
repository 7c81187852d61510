// The labels that the items of `expect` have in an exercise.
#pragma once

#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

/// Whether the item is `LABEL: CONDITIONS`. A label is any key except `any` and the name of a variant.
bool is_labelled_goal(const Node& root, const Node& item);

/// Replaces each labelled item by its conditions, if the scenario has the key `exercise`.
void remove_goal_labels(Node& root);

}  // namespace kafkasim::sim
