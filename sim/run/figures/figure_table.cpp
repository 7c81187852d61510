#include "sim/run/figures/figure_table.hpp"

#include <cctype>

#include "core/base/invariant.hpp"
#include "core/base/lookup.hpp"
#include "sim/common/text/number_format.hpp"

namespace kafkasim::sim {
namespace {

// People type a label with or without its commas and capitals.
std::string letters_and_digits(std::string_view text) {
  std::string kept;
  for (const char c : text)
    if (std::isalnum(static_cast<unsigned char>(c)) != 0)
      kept += static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  return kept;
}

}  // namespace

std::span<const FigureRow> figure_rows() { return figure_table::kRows; }

const FigureRow& row_of(Figure figure) {
  INVARIANT(figure != Figure::none, "the figure has a row");
  return figure_table::kRows[static_cast<std::size_t>(figure)];
}

std::string_view id_of(Figure figure) { return figure == Figure::none ? "" : row_of(figure).name; }

const FigureRow* figure_with_id(std::string_view id, ClientRole role) {
  return find_element(figure_table::kRows, [&](const FigureRow& row) { return row.name == id && row.has_role(role); });
}

const FigureRow* find_figure(std::string_view text) {
  const std::string letters = letters_and_digits(text.substr(0, text.find('(')));
  for (const std::string_view FigureRow::* word : {&FigureRow::label, &FigureRow::name})
    for (const FigureRow& row : figure_table::kRows)
      if (!letters.empty() && row.section != TableSection::scenario && row.kind != RowKind::note &&
          letters_and_digits(row.*word) == letters)
        return &row;
  return nullptr;
}

const FigureRow* figure_of_metric(std::string_view metric, ClientRole role) {
  const std::string word = " " + std::string{metric} + " ";
  const FigureRow* first = nullptr;
  for (const FigureRow& row : figure_table::kRows) {
    if (row.section == TableSection::scenario || row.kind == RowKind::note || metric.empty()) continue;
    if (row.name != metric && !(" " + std::string{row.related} + " ").contains(word)) continue;
    if (row.has_role(role) && role != ClientRole::none) return &row;
    if (first == nullptr) first = &row;
  }
  return first;
}

std::string figure_call(Figure figure, std::string_view client) {
  return std::string{row_of(figure).name} + "(" + std::string{client} + ")";
}

std::string figure_usage(const FigureRow& row) {
  using namespace figure_table;  // NOLINT(google-build-using-namespace): the sets of roles
  const auto has = [&row](ClientRoles roles) { return (row.roles & roles) != 0; };
  if (row.roles == kRecovering) return figure_call(row.figure, "CLIENT");
  return figure_call(row.figure, has(kRun)                   ? ""
                                 : has(kProducers)           ? "PRODUCER"
                                 : has(kGroups | kRealGroup) ? "GROUP"
                                 : has(kPipeline)            ? "PIPELINE"
                                 : has(figure_table::kQueue) ? "QUEUE"
                                                             : "APPLICATION");
}

std::string amount_text(Figure figure, std::int64_t amount) {
  const FigureRow& row = row_of(figure);
  return row.is_time() ? short_duration(Duration{amount}) : grouped(amount) + (row.kind == RowKind::share ? " %" : "");
}

Message client_message(ClientRole role, const std::string& client) {
  static constexpr std::string_view kIds[] = {"",
                                              "problem.of-producer",
                                              "problem.of-senders",
                                              "problem.of-application",
                                              "problem.of-group",
                                              "problem.of-share-group",
                                              "problem.of-group",
                                              "problem.of-receivers",
                                              "problem.of-pipeline",
                                              "problem.of-queue",
                                              "problem.of-producer"};
  return role == ClientRole::none ? Message{} : Message{kIds[static_cast<std::size_t>(role)], {{"name", client}}};
}

Message figure_message(const FigureValue& value) {
  return {"problem.figure",
          {{"label", row_of(value.figure).label},
           {"client", client_message(value.role, value.client)},
           {"amount", amount_text(value.figure, value.amount)}}};
}

std::string_view name(TableSection section) {
  static constexpr std::string_view kNames[] = {"scenario", "durability", "order", "pauses",
                                                "lag",      "latency",    "other", "expectations"};
  return kNames[static_cast<std::size_t>(section)];
}

std::string_view name(ClientRole role) {
  static constexpr std::string_view kNames[] = {"",         "producer",    "group_producers", "application",
                                                "group",    "share_group", "real_group",      "queue_consumer",
                                                "pipeline", "queue",       "producer"};
  return kNames[static_cast<std::size_t>(role)];
}

std::string_view name(Harm harm) {
  static constexpr std::string_view kNames[] = {"records_missing", "wrong_data", "repeated_work", "wait", "risk", ""};
  return kNames[static_cast<std::size_t>(harm)];
}

}  // namespace kafkasim::sim
