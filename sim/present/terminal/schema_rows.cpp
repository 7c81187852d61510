#include "sim/present/terminal/schema_rows.hpp"

#include <map>
#include <set>
#include <utility>

namespace kafkasim::sim {
namespace {

// A topic, and the version of the consumers. The version is 0 for producers.
using SchemaRow = std::pair<std::string, std::int64_t>;
// The versions of the records, for each variant.
using VersionsByVariant = std::vector<std::set<std::int64_t>>;

std::map<SchemaRow, VersionsByVariant> schema_uses(const std::vector<Result>& variants, const std::string& client) {
  std::map<SchemaRow, VersionsByVariant> uses;
  for (std::size_t i = 0; i < variants.size(); ++i)
    for (const SchemaUse& use : variants[i].schemas)
      if (matches_client(use.client, client))
        uses.try_emplace({use.topic, use.reader}, variants.size()).first->second[i].insert(use.version);
  return uses;
}

}  // namespace

void add_schema_rows(const std::vector<Result>& variants, const std::string& client, const Message& subject,
                     std::vector<MetricRow>& rows) {
  constexpr int kOnlyFirstVersion = 30;  // a weight
  const std::map<SchemaRow, VersionsByVariant> uses = schema_uses(variants, client);
  bool evolves = false;
  const std::size_t first = rows.size();
  for (const auto& [use, by_variant] : uses) {
    const auto& [topic, reader] = use;
    MetricRow row{
        subject,
        {reader == 0 ? "summary.row.schemas-written" : "summary.row.schemas-read", {{"topic", topic}, {"own", reader}}},
        {},
        kOnlyFirstVersion};
    for (const std::set<std::int64_t>& versions : by_variant) {
      std::string cell;
      for (const std::int64_t version : versions) {
        cell += (cell.empty() ? "v" : ", v") + std::to_string(version);
        evolves = evolves || version > 1 || reader > 1;
      }
      row.cells.push_back(cell.empty() ? "-" : cell);
    }
    rows.push_back(std::move(row));
  }
  for (std::size_t i = first; evolves && i < rows.size(); ++i) rows[i].weight = kAlwaysShown;
}

}  // namespace kafkasim::sim
