// The section Measurements of the summary. The variants, or else the clients of one kind, are its columns.
#include <utility>

#include "sim/present/terminal/client_tables.hpp"
#include "sim/present/terminal/style.hpp"
#include "sim/present/terminal/table_layout.hpp"

namespace kafkasim::sim {

std::string table_text(const std::vector<Result>& variants, const TextOptions& options) {
  std::vector<SummaryTable> tables = summary_tables(variants, options.all_figures);
  if (variants.size() == 1) {
    tables = with_client_columns(tables, !options.all_figures);
  } else {
    if (!options.all_figures) tables = with_folded_clients(tables);
    std::vector<std::string> names;
    for (const Result& result : variants) names.push_back(result.variant);
    for (SummaryTable& table : tables) name_columns(table, names);
  }
  const std::string text = tables_text(std::move(tables), options);
  return Style{options.coloured}(Colour::bold, say("summary.measurements")) + "\n" +
         (text.empty() ? "  " + say("summary.no-measurements") + "\n" : text);
}

}  // namespace kafkasim::sim
