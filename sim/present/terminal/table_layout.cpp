#include "sim/present/terminal/table_layout.hpp"

#include <algorithm>
#include <utility>

#include "sim/common/text/number_format.hpp"
#include "sim/present/terminal/style.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMinLabelWidth = 28;  // the fixed rows of producers and groups fit, with their indent

// Joins each sequence of paired rows that has at most `longest` rows.
std::vector<MetricRow> with_paired_rows(const std::vector<MetricRow>& rows, std::size_t longest) {
  std::vector<MetricRow> lines;
  for (std::size_t first = 0, end = 0; first < rows.size(); first = end) {
    for (++end; end < rows.size() && rows[end].paired_label;) ++end;
    for (std::size_t i = first; i < end; ++i) {
      if (i == first || end - first > longest || rows[first].kind == RowKind::remark) {
        lines.push_back(rows[i]);
        continue;
      }
      MetricRow& line = lines.back();
      line.label = {"summary.row.pair", {{"first", line.label}, {"second", rows[i].paired_label}}};
      for (std::size_t column = 0; column < line.cells.size(); ++column)
        line.cells[column] += " / " + rows[i].cells[column];
    }
  }
  return lines;
}

// Where a heading breaks into two lines: after the separator that is nearest to its middle. It is 0 without one.
std::size_t heading_break(const std::string& heading) {
  std::size_t best = 0;
  for (std::size_t at = 1; at < heading.size(); ++at)
    if (std::string_view{"-_., ="}.find(heading[at - 1]) != std::string_view::npos &&
        std::max(at, heading.size() - at) < std::max(best, heading.size() - best))
      best = at;
  return best;
}

struct TableShape {
  std::size_t paired;  // the most rows on one line
  std::size_t gap;     // between columns
  bool wraps_headings;
};

// Tables that share the widths of their columns.
class TableLayout {
 public:
  TableLayout(std::vector<SummaryTable> tables, TableShape shape, const TextOptions& options)
      : tables_{std::move(tables)}, shape_{shape}, room_{options.columns}, style_{options.coloured} {
    for (SummaryTable& table : tables_) {
      table.rows = with_paired_rows(table.rows, shape.paired);
      measure(table);
    }
  }

  bool fits(std::size_t label) const { return label + width_of(0, widths_.size()) <= room_; }
  /// Paired rows are easy to read only if their labels do not wrap, and three values only in a single column.
  bool is_readable() const { return fits(min_label_) && (shape_.paired < 3 || widths_.size() == 1); }

  std::string print() {
    std::size_t blocks = 1;
    const auto block_size = [&] { return (widths_.size() + blocks - 1) / blocks; };
    while (block_size() > 1 && min_label_ + widest_block(block_size()) > room_) ++blocks;
    label_ = std::min(label_, room_ - widest_block(block_size()));
    for (const SummaryTable& table : tables_) {
      const std::size_t columns = std::max<std::size_t>(1, table.columns.size());
      for (std::size_t first = 0; first < columns; first += block_size()) {
        const std::size_t end = std::min(columns, first + block_size());
        print_heading(table, first, end);
        for (const MetricRow& row : table.rows)
          if (row.kind != RowKind::remark)
            print_row(row, indent_of(table, row), first, end);
          else if (end == columns)
            print_note(row.label);
      }
    }
    return std::move(text_);
  }

 private:
  static std::size_t indent_of(const SummaryTable& table, const MetricRow& row) {
    return !table.subject ? 2 : row.kind == RowKind::part ? 6 : 4;
  }

  void measure(const SummaryTable& table) {
    const auto widen = [&](std::size_t column, const std::string& text) {
      widths_.resize(std::max(widths_.size(), column + 1));
      widths_[column] = std::max(widths_[column], std::min(width(text), room_ / 2));
    };
    for (std::size_t i = 0; i < table.columns.size(); ++i) {
      const std::size_t at = shape_.wraps_headings ? heading_break(table.columns[i]) : 0;
      widen(i, table.columns[i].substr(0, at));
      widen(i, table.columns[i].substr(at));
    }
    for (const MetricRow& row : table.rows) {
      if (row.kind == RowKind::remark) continue;
      const std::size_t label = indent_of(table, row) + width(printable_line(row.label.text()));
      label_ = std::max(label_, label);
      min_label_ = std::max(min_label_, row.label.id() == "summary.row.pair" ? label : std::min(label, kMinLabelWidth));
      for (std::size_t i = 0; i < row.cells.size(); ++i) widen(i, row.cells[i]);
    }
  }

  std::size_t width_of(std::size_t first, std::size_t end) const {
    std::size_t sum = 0;
    for (std::size_t i = first; i < std::min(end, widths_.size()); ++i) sum += shape_.gap + widths_[i];
    return sum;
  }

  std::size_t widest_block(std::size_t size) const {
    std::size_t widest = 0;
    for (std::size_t i = 0; i < widths_.size(); i += size) widest = std::max(widest, width_of(i, i + size));
    return widest;
  }

  std::string cell(const std::string& text, std::size_t column) const {
    return pad_left(cut_short(text, widths_[column]), shape_.gap + widths_[column]);
  }

  void print_line(std::string line, Colour colour = Colour::plain) {
    line.erase(line.find_last_not_of(' ') + 1);
    if (!line.empty()) text_ += style_(colour, line) + "\n";
  }

  void print_heading(const SummaryTable& table, std::size_t first, std::size_t end) {
    const Message subject =
        first == 0 ? table.subject : Message{"summary.subject.continued", {{"subject", table.subject}}};
    std::string left = "  " + cut_short(printable_line(subject.text()), room_ - 2), upper, lower;
    for (std::size_t i = first; i < std::min(end, table.columns.size()); ++i) {
      const std::string& heading = table.columns[i];
      const std::size_t at = width(heading) > widths_[i] ? heading_break(heading) : 0;
      upper += cell(heading.substr(0, at), i);
      lower += cell(heading.substr(at), i);
    }
    if (!text_.empty() && widths_.size() > 1) text_ += '\n';
    if (width(left) > label_) print_line(std::exchange(left, ""), Colour::bold);
    print_line(std::string(label_, ' ') + upper, Colour::bold);
    print_line(pad_right(left, label_) + lower, Colour::bold);
  }

  // The values follow the last line of the label.
  void print_row(const MetricRow& row, std::size_t indent, std::size_t first, std::size_t end) {
    const std::string label = printable_line(row.label.text());
    std::string line = std::string(indent, ' ') + label;
    if (width(line) > label_) {
      line.clear();
      for (const std::string& part : wrap(label, label_ - indent - 1))
        print_line(std::exchange(line, std::string(indent + (line.empty() ? 0 : 1), ' ') + part));
    }
    line = pad_right(line, label_);
    for (std::size_t i = first; i < end; ++i) {
      const bool is_harm = row.kind == RowKind::problem && row.cells[i].find_first_not_of("0-/ ") != std::string::npos;
      line += style_(is_harm ? Colour::red : Colour::plain, cell(row.cells[i], i));
    }
    const std::string note = row.note && first == 0 ? "  (" + row.note.text() + ")" : "";
    const bool is_beside = label_ + width_of(first, end) + width(note) <= room_;
    print_line(line + style_(Colour::dim, is_beside ? note : ""));
    if (!is_beside) print_note(row.note);
  }

  void print_note(const Message& note) {
    for (const std::string& line : wrap("(" + note.text() + ")", room_ - 6)) print_line("      " + line, Colour::dim);
  }

  std::vector<SummaryTable> tables_;
  TableShape shape_;
  std::size_t room_, label_ = 0, min_label_ = 0;
  Style style_;
  std::vector<std::size_t> widths_{0};
  std::string text_;
};

TableLayout best_table_layout(const std::vector<SummaryTable>& tables, const TextOptions& options) {
  static constexpr TableShape kShapes[] = {{3, 3, false}, {2, 4, false}, {1, 3, false}, {1, 2, false}};
  for (const TableShape shape : kShapes)
    if (TableLayout layout{tables, shape, options}; layout.is_readable()) return layout;
  return {tables, {1, 2, true}, options};
}

}  // namespace

std::string tables_text(std::vector<SummaryTable> tables, const TextOptions& options) {
  const auto is_value = [](const MetricRow& row) { return row.kind != RowKind::remark; };
  for (SummaryTable& table : tables) std::erase_if(table.rows, [](const MetricRow& row) { return !row.visible; });
  std::erase_if(
      tables, [&](const SummaryTable& table) { return std::none_of(table.rows.begin(), table.rows.end(), is_value); });
  // Adjacent tables with the same number of columns share a layout, except for `show`, whose texts have any length.
  std::string text;
  for (auto first = tables.begin(), end = first; first != tables.end(); first = end) {
    for (++end; end != tables.end() && first->subject && end->columns.size() == first->columns.size();) ++end;
    text += (text.empty() ? "" : "\n") + best_table_layout({first, end}, options).print();
  }
  return text;
}

}  // namespace kafkasim::sim
