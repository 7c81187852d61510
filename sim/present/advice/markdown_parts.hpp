// The tables, lists and pictures of the Markdown pages of `review`.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "sim/advice/review/review_table.hpp"

namespace kafkasim::sim {

/// The cells are Markdown already. The columns from `first_number` on are aligned at their right end.
std::string markdown_grid(const std::vector<std::vector<std::string>>& rows, std::size_t first_number);

/// The items are plain text.
std::string markdown_list(const std::vector<std::string>& items);

std::string markdown_verdict(RowVerdict verdict);

/// The picture of the table at this relative path. It is empty if the path is.
std::string markdown_picture(const std::string& path);

}  // namespace kafkasim::sim
