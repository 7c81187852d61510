#include "sim/present/terminal/table_cells.hpp"

#include <cstdlib>
#include <map>

#include "core/base/invariant.hpp"
#include "core/base/stable_order.hpp"
#include "sim/common/text/csv.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/median.hpp"

namespace kafkasim::sim {
namespace {

// "9.8 s" and "12.4 s" give "9.8 to 12.4 s".
std::string seed_range_text(std::string min, const std::string& max) {
  if (min == max) return min;
  const std::size_t blank = min.find(' ');
  if (blank != std::string::npos && max.find(' ') == max.rfind(' ') && max.ends_with(min.substr(blank)))
    min.erase(blank);
  return say("summary.seeds.range", {{"min", min}, {"max", max}});
}

}  // namespace

std::string text_of_cell(const TableCell& cell) {
  const Value& value = cell.value;
  const std::string text = !cell.own_text.empty()                ? cell.own_text
                           : value.is_none()                     ? "-"
                           : value.kind == Value::Kind::duration ? short_duration(Duration{value.number})
                           : value.kind == Value::Kind::integer  ? grouped(value.number)
                                                                 : to_text(value);
  return (cell.is_estimate ? kEstimateMark : "") + text;
}

std::string plain_text_of_cell(const TableCell& cell) {
  const Value& value = cell.value;
  if (value.is_not_recovered()) return kCsvInfinity;
  if (!value.is_number()) return value.is_none() ? "" : text_of_cell(cell);
  if (value.kind != Value::Kind::duration && value.divisor == 1) return std::to_string(value.number);
  std::string text = value.kind == Value::Kind::duration
                         ? millis_text(Duration{value.number})
                         : std::to_string(static_cast<double>(value.number) / static_cast<double>(value.divisor));
  text.erase(text.find_last_not_of('0') + 1);
  if (text.ends_with('.')) text.pop_back();
  return text;
}

const char* plain_unit(Dimension dimension) {
  return dimension == Dimension::duration ? "ms"
         : dimension == Dimension::size   ? "bytes"
         : dimension == Dimension::share  ? "%"
         : dimension == Dimension::rate   ? "records/s"
                                          : "";
}

// A fraction of 100 or more is rounded to a whole number.
TableCell shown_cell(const ShownValue& shown) {
  const Value& value = shown.measured;
  const char* const unit = value.is_number() ? unit_suffix(shown.dimension) : "";
  if (value.kind == Value::Kind::integer && value.divisor > 1 && std::abs(value.number / value.divisor) >= 100)
    return {value, grouped((value.number + value.divisor / 2) / value.divisor) + unit};
  return {value, printable_line((is_count(shown.value) ? grouped(std::stoll(shown.value)) : shown.value) + unit)};
}

VariantColumns::VariantColumns(std::span<const Result> runs, std::size_t seeds) : runs_{runs}, seeds_{seeds} {
  INVARIANT(seeds > 0 && runs.size() % seeds == 0, "each variant has all seeds");
}

std::string VariantColumns::variant_name(std::size_t variant) const {
  return printable_line(runs_[variant * seeds_].variant);
}

std::vector<std::string> VariantColumns::headings() const {
  if (runs_.size() == 1) return {""};
  if (variants() == 1) return {say("summary.seeds.min"), say("summary.seeds.median"), say("summary.seeds.max")};
  std::vector<std::string> names;
  for (std::size_t variant = 0; variant < variants(); ++variant) names.push_back(variant_name(variant));
  return names;
}

std::vector<std::string> VariantColumns::data_headings() const {
  std::vector<std::string> names;
  for (std::size_t variant = 0; variant < variants(); ++variant) {
    const std::string name = variants() > 1 ? variant_name(variant) : "";
    if (seeds_ == 1) names.push_back(name);
    for (const char* statistic : {"min", "median", "max"})
      if (seeds_ > 1) names.push_back(name + (name.empty() ? "" : " ") + statistic);
  }
  return names;
}

ReducedCells VariantColumns::reduce(RowKind kind, const std::vector<TableCell>& cells) const {
  if (seeds_ == 1) return {cells};
  ReducedCells reduced;
  for (std::size_t variant = 0; variant < variants(); ++variant)
    reduce_seeds(kind, std::span{cells}.subspan(variant * seeds_, seeds_), variant, reduced);
  return reduced;
}

// Words and lists have no order, so their most common value stands for all seeds.
void VariantColumns::reduce_seeds(RowKind kind, std::span<const TableCell> cells, std::size_t variant,
                                  ReducedCells& reduced) const {
  Message note;
  const auto note_if_some = [&](std::size_t count, const Message& what) {
    if (count > 0 && count < seeds_)
      note = {"summary.seeds.some", {{"what", what}, {"count", count}, {"seeds", seeds_}}};
  };
  std::vector<std::size_t> numbers;
  std::size_t affected = 0;
  for (std::size_t i = 0; i < seeds_; ++i) {
    if (cells[i].value.is_number()) numbers.push_back(i);
    affected += cells[i].value.number >= (kind == RowKind::time ? Duration{1s}.count() : 1) ? 1 : 0;
  }
  if (numbers.empty()) {
    std::map<std::string, std::size_t> frequency;
    std::size_t most_common = 0;
    for (std::size_t i = 0; i < seeds_; ++i)
      if (const std::size_t count = ++frequency[text_of_cell(cells[i])];
          count > frequency[text_of_cell(cells[most_common])])
        most_common = i;
    note_if_some(frequency[text_of_cell(cells[most_common])], {});
    reduced.cells.resize(reduced.cells.size() + 3, cells[most_common]);
  } else {
    bool comparable = false;
    stable_order(numbers,
                 [&](std::size_t a, std::size_t b) { return less(cells[a].value, cells[b].value, comparable); });
    for (const std::size_t seed : {numbers.front(), median_of_sorted(numbers), numbers.back()})
      reduced.cells.push_back(cells[seed]);
    if (kind == RowKind::problem || kind == RowKind::count) note_if_some(affected, {});
    if (kind == RowKind::problem && note) note.set({"worst", std::to_string(runs_[numbers.back()].seed)});
    if (kind == RowKind::time) note_if_some(affected, {"summary.seeds.long-wait"});
    note_if_some(numbers.size(), {"summary.seeds.measured"});
  }
  if (note && variants() > 1) note.set({"column", variant_name(variant)});
  if (note) reduced.notes.push_back(note.text());
}

std::vector<std::string> VariantColumns::texts(const ReducedCells& reduced) const {
  const bool are_ranges = seeds_ > 1 && variants() > 1;
  std::vector<std::string> texts;
  for (std::size_t i = 0; i < reduced.cells.size(); i += are_ranges ? 3 : 1) {
    const std::string text = text_of_cell(reduced.cells[i]);
    texts.push_back(are_ranges ? seed_range_text(text, text_of_cell(reduced.cells[i + 2])) : text);
  }
  return texts;
}

}  // namespace kafkasim::sim
