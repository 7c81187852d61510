// The playground of `kafkasim report --serve`. The WebAssembly build has no native program, so sim/web/wasm/pack.py
// writes the same data there. A test compares the two.
#pragma once

#include <string>

namespace kafkasim::sim {

class JsonWriter;

/// Adds the fields to a page's data that make it the playground. Runs in that data become its free play.
void write_playground_data(JsonWriter& json, const std::string& exercise = "");

/// The page with the shipped lessons, the course and the answers. Throws OutputError if one of their files is missing.
/// With the file of an exercise, the playground starts with that exercise.
std::string playground_html(const std::string& exercise = "");

}  // namespace kafkasim::sim
