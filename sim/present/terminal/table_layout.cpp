#include "sim/present/terminal/table_layout.hpp"

#include <algorithm>
#include <utility>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/present/terminal/expectation_rows.hpp"
#include "sim/present/terminal/style.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kSectionWidth = 12, kCellGap = 2, kMinLabelWidth = 22, kMaxLabelWidth = 56, kMaxNarrowCell = 14;

// Where a heading breaks into two lines: after the separator that is nearest to its middle. It is 0 without one.
std::size_t heading_break(const std::string& heading) {
  std::size_t best = 0;
  for (std::size_t at = 1; at < heading.size(); ++at)
    if (std::string_view{"-_., ="}.contains(heading[at - 1]) &&
        std::max(at, heading.size() - at) < std::max(best, heading.size() - best))
      best = at;
  return best;
}

struct TableShape {
  bool has_section_column;
  bool wraps_headings;
  bool stacks_wide_cells;  // a line of `show` with a long list has a line for each column
};

class TableLayout {
 public:
  TableLayout(const PrintedTable& table, TableShape shape, const TextOptions& options)
      : table_{table},
        has_sections_{table.lines.back().section != TableSection::scenario},
        margin_{!has_sections_ ? 2 : 2 + (shape.has_section_column ? kSectionWidth : 2)},
        room_{options.columns},
        stacks_{shape.stacks_wide_cells},
        style_{options.coloured},
        widths_(table.columns.size()) {
    for (std::size_t i = 0; i < widths_.size(); ++i) {
      const std::size_t at = shape.wraps_headings ? heading_break(table.columns[i]) : 0;
      widths_[i] = std::max(width(table.columns[i].substr(0, at)), width(table.columns[i].substr(at)));
      for (const TableLine& line : table.lines)
        if (!is_stacked(line)) widths_[i] = std::max(widths_[i], width(line.cells[i]));
      const std::size_t widest = room_ - std::min(room_ / 2, margin_ + kMinLabelWidth + kCellGap);
      is_whole_ = is_whole_ && widths_[i] <= widest;
      widths_[i] = std::min(widths_[i], widest);
    }
    for (const TableLine& line : table.lines)
      if (!is_stacked(line)) left_ = std::max(left_, indent_of(line) + width(line.label));
  }

  /// Whether print() has needed only one block, and has cut no cell.
  bool is_whole() const { return is_whole_; }

  std::string print() {
    std::size_t blocks = 1;
    const auto block_size = [&] { return (widths_.size() + blocks - 1) / blocks; };
    const std::size_t min_left = std::min(left_, margin_ + kMinLabelWidth);
    while (block_size() > 1 && min_left + widest_block(block_size()) > room_) ++blocks;
    is_whole_ = is_whole_ && blocks == 1;
    left_ =
        std::min({std::max(left_, width(table_.title)), margin_ + kMaxLabelWidth, room_ - widest_block(block_size())});
    for (first_ = 0; first_ < widths_.size(); first_ = end_) {
      end_ = std::min(widths_.size(), first_ + block_size());
      print_heading();
      for (std::size_t i = 0; i < table_.lines.size(); ++i)
        print_row(table_.lines[i], has_sections_ && (i == 0 || table_.lines[i - 1].section != table_.lines[i].section));
    }
    for (const std::string& note : table_.notes) print_note(note, 2);
    return std::move(text_);
  }

 private:
  std::size_t indent_of(const TableLine& line) const { return margin_ + (line.kind == RowKind::part ? 2 : 0); }

  bool is_stacked(const TableLine& line) const {
    for (const std::string& text : line.cells)
      if (stacks_ && line.kind == RowKind::shown && width(text) > kMaxNarrowCell) return true;
    return false;
  }

  std::size_t width_of(std::size_t first, std::size_t end) const {
    std::size_t sum = 0;
    for (std::size_t i = first; i < std::min(end, widths_.size()); ++i) sum += kCellGap + widths_[i];
    return sum;
  }

  std::size_t widest_block(std::size_t size) const {
    std::size_t widest = 0;
    for (std::size_t i = 0; i < widths_.size(); i += size) widest = std::max(widest, width_of(i, i + size));
    return widest;
  }

  std::string cell(const std::string& text, std::size_t column) const {
    const std::string cut = cut_short(text, widths_[column]);
    return table_.aligns_left ? std::string(kCellGap, ' ') + cut : pad_left(cut, kCellGap + widths_[column]);
  }

  void print_line(std::string line, Colour colour = Colour::plain) {
    line.erase(line.find_last_not_of(' ') + 1);
    if (!line.empty()) text_ += style_(colour, line) + "\n";
  }

  void print_heading() {
    std::string title = first_ == 0 ? table_.title : say("summary.continued", {{"title", table_.title}}), upper, lower;
    for (std::size_t i = first_; i < end_; ++i) {
      const std::string& heading = table_.columns[i];
      const std::size_t at = width(heading) > widths_[i] ? heading_break(heading) : 0;
      upper += cell(heading.substr(0, at), i);
      lower += cell(heading.substr(at), i);
    }
    if (width(title) > left_) print_line(std::exchange(title, ""), Colour::bold);
    if (upper.find_first_not_of(' ') != std::string::npos)
      print_line(pad_right(std::exchange(title, ""), left_) + upper, Colour::bold);
    print_line(pad_right(title, left_) + lower, Colour::bold);
  }

  // The values follow the last line of the label.
  void print_row(const TableLine& row, bool begins_section) {
    const std::size_t indent = indent_of(row);
    std::string margin = begins_section ? "  " + section_title(row.section) : "", line;
    if (margin_ < kSectionWidth) print_line(std::exchange(margin, ""));
    if (is_stacked(row)) {
      print_wrapped(row.label, pad_right(margin, indent));
      for (std::size_t i = first_; i < end_; ++i)
        print_wrapped(table_.columns[i] + (table_.columns[i].empty() ? "" : ": ") + row.cells[i],
                      std::string(indent + 2, ' '));
      return;
    }
    if (indent + width(row.label) <= left_) {
      line = pad_right(margin, indent) + row.label;
    } else {
      for (const std::string& part : wrap(row.label, std::max(left_, indent + 2) - indent - 1))
        print_line(std::exchange(line, pad_right(line.empty() ? margin : "", indent + (line.empty() ? 0 : 1)) + part));
    }
    line = pad_right(line, left_);
    for (std::size_t i = first_; i < end_; ++i) {
      const bool is_harm = row.kind == RowKind::problem ? !row.cells[i].starts_with('0') && row.cells[i] != "-"
                                                        : !row.failed.empty() && row.failed[i];
      line += style_(is_harm ? Colour::red : Colour::plain, cell(row.cells[i], i));
    }
    const std::string note = end_ == widths_.size() ? joined(row.notes, "; ") : "";
    const std::size_t used = left_ + (table_.aligns_left ? kCellGap + width(row.cells[0]) : width_of(first_, end_));
    const bool is_beside = !note.empty() && used + width(note) + 4 <= room_;
    print_line(line + style_(Colour::dim, !is_beside ? "" : (table_.aligns_left ? " (" : "  (") + note + ")"));
    if (!note.empty() && !is_beside) print_note(note, indent + 2);
  }

  void print_wrapped(const std::string& text, std::string margin, Colour colour = Colour::plain) {
    for (const std::string& line : wrap(text, room_ - width(margin))) {
      print_line(margin + line, colour);
      margin.assign(width(margin), ' ');
    }
  }

  void print_note(const std::string& note, std::size_t indent) {
    print_wrapped("(" + note + ")", std::string(indent, ' '), Colour::dim);
  }

  const PrintedTable& table_;
  bool has_sections_;
  std::size_t margin_, room_, left_ = 0;  // `left_` is the width of the margin and the labels
  bool stacks_, is_whole_ = true;
  std::size_t first_ = 0, end_ = 0;       // the columns of the current block
  Style style_;
  std::vector<std::size_t> widths_;
  std::string text_;
};

}  // namespace

std::string section_title(TableSection section) {
  static constexpr const char* kTitles[] = {
      "summary.section.scenario", "summary.section.durability", "summary.section.order", "summary.section.pauses",
      "summary.section.lag",      "summary.section.latency",    "summary.section.other",
      "summary.section.expectations"};
  return say(kTitles[static_cast<std::size_t>(section)]);
}

std::string layout_text(const PrintedTable& table, const TextOptions& options) {
  if (table.lines.empty())
    return Style{options.coloured}(Colour::bold, table.title) + "\n  " + say("summary.no-measurements") + "\n";
  static constexpr TableShape kShapes[] = {{true, false, false}, {true, true, false}, {false, false, false},
                                           {false, true, false}, {true, false, true}, {true, true, true},
                                           {false, false, true}, {false, true, true}};
  constexpr std::ptrdiff_t kCostOfBlocks = 100'000;
  std::string best;
  std::ptrdiff_t best_cost = 0;
  for (const TableShape shape : kShapes) {
    TableLayout layout{table, shape, options};
    std::string text = layout.print();
    const std::ptrdiff_t cost = std::ranges::count(text, '\n') + (layout.is_whole() ? 0 : kCostOfBlocks);
    if (!best.empty() && cost >= best_cost) continue;
    best = std::move(text);
    best_cost = cost;
  }
  return best;
}

std::string measurements_text(std::span<const Result> runs, std::size_t seeds, const TextOptions& options) {
  PrintedTable table = measurement_table(runs, seeds, options.all_figures ? TableRows::all : TableRows::standard);
  add_verdict_lines(table, runs, seeds, VerdictCells::text);
  return layout_text(table, options);
}

std::string table_text(const std::vector<Result>& variants, const TextOptions& options) {
  const TableRows rows = options.all_figures ? TableRows::all : options.lesson ? TableRows::lesson : TableRows::summary;
  PrintedTable table = measurement_table(variants, 1, rows);
  if (!options.lesson) add_verdict_lines(table, variants, 1, VerdictCells::text);  // those of a lesson test its answer
  return layout_text(table, options);
}

}  // namespace kafkasim::sim
