#include "sim/present/advice/review_picture.hpp"

#include <algorithm>
#include <string>
#include <vector>

#include "sim/common/util/output_error.hpp"
#include "sim/present/advice/review_cells.hpp"

namespace kafkasim::sim {
namespace {

// Widths are in ems of the labels' font, and heights in lines of text.
constexpr std::size_t kMaxDrawnDesigns = 6;
constexpr double kGapBetweenCells = 1.2, kMaxBarWidth = 4, kMaxTextWidth = 17;
constexpr double kRowHeight = 1.35, kNoteHeight = 0.95, kVerdictHeight = 1.05, kSectionGap = 0.35;

int verdict_colour(DesignCell::Kind kind) {
  constexpr int kVerdictColours[] = {Hue::lost,     Hue::reordered, Palette::dark_orange,
                                     Hue::recovery, Palette::brown, Palette::dark_grey};
  return kVerdictColours[static_cast<std::size_t>(kind)];
}

class ReviewTable {
 public:
  explicit ReviewTable(const Review& review) : review_{review}, rows_{table_faults(review)} {
    for (const TableFault& row : rows_) {
      section_width_ = std::max(section_width_, kBoldWidth * text_width(row.fault->section) + kGapBetweenCells);
      label_width_ = std::max(label_width_, text_width(fitted(row.fault->short_label)) + kGapBetweenCells);
      std::vector<DesignCell>& cells = cells_.emplace_back();
      for (std::size_t design = 0; design < review.designs.size(); ++design) {
        const DesignCell& cell = cells.emplace_back(design_cell(review, row, design));
        longest_ = std::max(longest_, cell.recovery);
        widen_columns(cell.text, cell.recovery > Duration{} ? kMaxBarWidth : 0.8);
        widen_columns(cell.note, (cell.recovery > Duration{} ? kMaxBarWidth : 0) - 1);
      }
    }
    for (const DesignReview& reviewed : review.designs) {
      widen_columns(design_name(review, reviewed), 2);
      for (const DesignCell& line : column_verdicts(reviewed)) widen_columns(line.text, 0);
    }
  }

  double width() const { return column_left(review_.designs.size()); }

  /// `ems` is the width of the panel, which is at least width().
  Panel panel(double ems) {
    column_width_ = (ems - column_left(0)) / static_cast<double>(review_.designs.size());
    panel_ = {};
    y_ = 0;
    add_heads();
    for (std::size_t i = 0; i < rows_.size(); ++i) add_row(i, ems);
    panel_.framed = false;
    panel_.height = y_;
    panel_.rows = {{0, ""}};
    panel_.x = Axis{0, ems, false, {}};
    return panel_;
  }

 private:
  static std::string fitted(const std::string& text) { return elide_middle(text, kMaxTextWidth); }

  void widen_columns(const std::string& text, double extra) {
    column_width_ = std::max(column_width_, kBoldWidth * text_width(fitted(text)) + extra + kGapBetweenCells);
  }

  double column_left(std::size_t design) const {
    return section_width_ + label_width_ + column_width_ * static_cast<double>(design);
  }

  void add_label(double x, double y, const std::string& text, int colour, TextLabel::Style style) {
    if (!text.empty()) panel_.labels.push_back({x, y, fitted(text), colour, style});
  }

  void add_heads() {
    const double top = review_.designs.size() > 1 ? kRowHeight : 0;
    for (std::size_t design = 0; design < review_.designs.size(); ++design) {
      const DesignReview& reviewed = review_.designs[design];
      add_label(column_left(design), top / 2, design_name(review_, reviewed), Palette::black, TextLabel::Style::large);
      double y = top;
      for (const DesignCell& line : column_verdicts(reviewed)) {
        add_label(column_left(design), y + kVerdictHeight / 2, line.text, verdict_colour(line.kind),
                  TextLabel::Style::bold);
        y += kVerdictHeight;
      }
      y_ = std::max(y_, y);
    }
  }

  void add_row(std::size_t index, double ems) {
    const ReviewFault& fault = *rows_[index].fault;
    if (index == 0 || rows_[index - 1].fault->section != fault.section) {
      y_ += kSectionGap;
      panel_.boxes.push_back({0, ems, y_ - kSectionGap / 2 + 0.03, y_ - kSectionGap / 2 - 0.03, Palette::grey});
      add_label(0, y_ + kRowHeight / 2, fault.section, Palette::black, TextLabel::Style::bold);
    }
    add_label(section_width_, y_ + kRowHeight / 2, fault.short_label, Palette::black, TextLabel::Style::plain);
    bool has_note = false;
    for (std::size_t design = 0; design < review_.designs.size(); ++design) {
      add_cell(cells_[index][design], column_left(design));
      has_note = has_note || !cells_[index][design].note.empty();
    }
    y_ += kRowHeight + (has_note ? kNoteHeight : 0);
  }

  void add_cell(const DesignCell& cell, double left) {
    using enum DesignCell::Kind;
    const double middle = y_ + kRowHeight / 2;
    if (cell.kind == missing || cell.kind == wrong) {
      const int colour = verdict_colour(cell.kind);
      const double right = left + kBoldWidth * text_width(fitted(cell.text)) + 0.8;
      panel_.boxes.push_back({left, right, middle + 0.57, middle - 0.57, colour});
      return add_label(left + 0.4, middle, cell.text, text_colour_on(colour), TextLabel::Style::bold);
    }
    if (cell.recovery > Duration{}) {
      const double share = static_cast<double>(cell.recovery.count()) / static_cast<double>(longest_.count());
      const double right = left + std::max(0.1, share * (kMaxBarWidth - 0.4));
      panel_.boxes.push_back(
          {left, right, middle + 0.3, middle - 0.3, cell.kind == late ? Palette::dark_orange : Palette::light_indigo});
      left = right + 0.4;
    }
    const bool is_marked = cell.kind == late || cell.kind == not_tested;
    add_label(left, middle, cell.text, cell.kind == recovered ? Palette::black : verdict_colour(cell.kind),
              is_marked ? TextLabel::Style::bold : TextLabel::Style::plain);
    add_label(left, middle + kNoteHeight + 0.1, cell.note, Palette::dark_grey, TextLabel::Style::plain);
  }

  const Review& review_;
  std::vector<TableFault> rows_;
  std::vector<std::vector<DesignCell>> cells_;  // by row and design
  double section_width_ = 0, label_width_ = 0, column_width_ = 0;
  Duration longest_{};
  Panel panel_;
  double y_ = 0;
};

void stretch(Panel& panel, double factor) {
  panel.height *= factor;
  for (TextLabel& label : panel.labels) label.y *= factor;
  for (Box& box : panel.boxes) {
    box.bottom *= factor;
    box.top *= factor;
  }
}

}  // namespace

void require_room_for_designs(const Review& review) {
  if (review.designs.size() > kMaxDrawnDesigns)
    throw OutputError{"-o: a picture has room for " + std::to_string(kMaxDrawnDesigns) +
                      " designs; select some with --variant, or use --table"};
}

Slide review_chart(Review review) {
  if (review.designs.size() > kMaxDrawnDesigns) review.designs.resize(kMaxDrawnDesigns);
  Slide chart;
  chart.heading = review_title(review);
  chart.subheading = "Harm to records, or else the time until the clients have caught up (" + review_method(review) +
                     (estimate_legend(review).empty() ? ")" : "; ~ marks an estimate)");
  ReviewTable table{review};
  const double needed = table.width();
  chart.panels = {table.panel(needed)};
  // The text shrinks until the table fits on a slide. With many rows, the picture becomes higher instead.
  constexpr double kZoomStep = 0.01, kLeastZoomForHeight = 0.85;
  chart.zoom = 1;
  while (label_width(chart) < needed || (spare_lines(chart) < 0 && chart.zoom > kLeastZoomForHeight))
    chart.zoom -= kZoomStep;
  // The rows share the remaining height.
  constexpr double kMaxStretch = 1.4;
  const double spare = std::max(0.0, spare_lines(chart) - 0.5);
  Panel& panel = chart.panels.front() = table.panel(label_width(chart));
  stretch(panel, std::min(kMaxStretch, 1 + spare / panel.height));
  return chart;
}

}  // namespace kafkasim::sim
