// The HTML, CSS and JavaScript of the report, embedded in the program. embed.cmake generates the definition.
#pragma once

#include <string_view>

namespace kafkasim::sim::page {

struct Assets {
  std::string_view page;     // HTML with placeholders such as {{TITLE}}
  std::string_view style;    // CSS
  std::string_view d3;       // d3 with its licence
  std::string_view program;  // all JavaScript modules as one script
};
extern const Assets kAssets;

}  // namespace kafkasim::sim::page
