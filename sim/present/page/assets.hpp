// The page's own sources inside the program: embed.cmake writes their definition when it is built.
#pragma once

#include <string_view>

namespace kafkasim::sim::page {

struct Assets {
  std::string_view page;     // HTML with marks: {{TITLE}}
  std::string_view style;    // CSS
  std::string_view d3;       // d3 with its licence; empty if the build found none
  std::string_view program;  // the modules as one script
};
extern const Assets kAssets;

}  // namespace kafkasim::sim::page
