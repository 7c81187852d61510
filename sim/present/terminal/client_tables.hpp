// Joins the tables of the clients of one kind.
#pragma once

#include <vector>

#include "sim/present/terminal/metric_rows.hpp"

namespace kafkasim::sim {

/// More clients of one kind than this are folded.
inline constexpr std::size_t kMaxSeparateClients = 6;

/// For several runs. Many clients become one table with their total counts and their highest times.
std::vector<SummaryTable> with_folded_clients(const std::vector<SummaryTable>& tables);
/// For one run. The clients become columns. With `fold`, many clients have only the total and the worst one.
std::vector<SummaryTable> with_client_columns(const std::vector<SummaryTable>& tables, bool fold);

/// Sets the headings of the columns. A remark that applies only to some of them gets their names.
void name_columns(SummaryTable& table, const std::vector<std::string>& names);

}  // namespace kafkasim::sim
