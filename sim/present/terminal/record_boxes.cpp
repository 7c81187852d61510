#include "sim/present/terminal/record_boxes.hpp"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <utility>

#include "sim/common/text/number_format.hpp"

namespace kafkasim::sim {
namespace {

std::string box_text(const RecordBox& box) {
  constexpr std::size_t kMaxWord = 12;
  if (box.mark == "marker") return "<" + box.value + ">";
  const auto word = [](const std::string& text) { return cut_short(printable_line(text), kMaxWord); };
  return "[" + (box.key.empty() ? "" : word(box.key) + ":") + word(box.value) +
         (box.mark.empty() ? "" : " " + box.mark) + "]";
}

// Either cells by offset, or a note that points at one offset.
struct BoxRow {
  std::string label;
  std::map<std::int64_t, std::string> cells{};
  std::string note{};
  std::int64_t at = -1;
};

class PartitionDrawing {
 public:
  PartitionDrawing(const PartitionPicture& picture, const std::set<std::string>* terms)
      : picture_{picture}, terms_{terms} {
    rows_.push_back({knows("offset") ? "offset" : ""});
    for (const PartitionPicture::Replica& replica : picture.replicas) add_replica(replica);
    // The course draws the high watermark only where followers can hold it back.
    if (knows("high watermark") && (terms == nullptr || picture.replicas.size() > 1))
      point("", "high watermark", picture.high_watermark);
    for (const PartitionPicture::Group& group : picture.groups) add_group(group);
  }

  std::size_t label_width() const {
    std::size_t widest = 0;
    for (const BoxRow& row : rows_) widest = std::max(widest, width(row.label));
    return widest;
  }

  std::string text(std::size_t labels, std::size_t columns) const {
    const std::size_t space = columns > labels + 28 ? columns - labels - 8 : 20;
    const std::map<std::int64_t, std::size_t> starts = visible_columns(space);
    std::string text = "  " + heading() + "\n";
    for (const BoxRow& row : rows_) {
      std::string line = row.at < 0 ? cells_text(row, starts) : note_text(row, starts, space);
      if (line.empty() && (&row == &rows_.front())) continue;
      line = "    " + pad_right(row.label, labels) + "  " + (line.empty() ? "(empty)" : line);
      text += line.substr(0, line.find_last_not_of(' ') + 1) + "\n";
    }
    return text + outside_text(columns);
  }

 private:
  static constexpr std::int64_t kEnd = INT64_MAX;

  bool knows(const std::string& term) const { return terms_ == nullptr || terms_->contains(term); }

  void point(const std::string& label, const std::string& note, std::int64_t offset) {
    if (offset >= 0) rows_.push_back({printable_line(label), {}, note + " " + std::to_string(offset), offset});
  }

  void add_replica(const PartitionPicture::Replica& replica) {
    BoxRow row{"broker " + std::to_string(replica.broker) + (replica.state.empty() ? "" : " (" + replica.state + ")")};
    for (const RecordBox& box : *replica.records) {
      row.cells[box.offset] = box_text(box);
      if (knows("offset")) rows_.front().cells[box.offset] = " " + std::to_string(box.offset);
    }
    rows_.push_back(std::move(row));
  }

  void add_group(const PartitionPicture::Group& group) {
    BoxRow received{printable_line(group.name) + " received"}, processed{printable_line(group.name) + " processed"};
    bool unprocessed = false;
    for (const PartitionPicture::Received& record : group.received) {
      received.cells[record.record.offset] = " " + std::to_string(record.count) + "x";
      processed.cells[record.record.offset] = record.processed ? " yes" : " no";
      unprocessed = unprocessed || !record.processed;
    }
    if (!group.received.empty()) rows_.push_back(std::move(received));
    if (unprocessed && knows("at-least-once")) rows_.push_back(std::move(processed));
    if (knows("committed offset")) point(group.name, "committed", group.committed);
    if (knows("position")) point(group.member, "position", group.position);
  }

  std::string heading() const {
    if (!knows("partition")) return "topic " + printable_line(picture_.name.substr(0, picture_.name.rfind('-')));
    std::string text = printable_line(picture_.name);
    if (!knows("leader") || (picture_.replicas.size() == 1 && picture_.leader >= 0)) return text;
    text += picture_.leader < 0 ? ": no leader" : ": leader is broker " + std::to_string(picture_.leader);
    for (std::size_t i = 0; knows("in-sync replicas") && i < picture_.isr.size(); ++i)
      text += (i == 0 ? ", ISR " : ",") + std::to_string(picture_.isr[i]);
    return text;
  }

  // Returns where each visible offset starts, and the end as kEnd. An offset that starts a gap has a negative key.
  std::map<std::int64_t, std::size_t> visible_columns(std::size_t space) const {
    std::map<std::int64_t, std::size_t> widths;
    std::vector<std::int64_t> marked;
    for (const BoxRow& row : rows_) {
      for (const auto& [offset, cell] : row.cells) {
        widths[offset] = std::max(widths[offset], width(cell) + 1);
        if (cell.starts_with('[') && cell.contains(' ')) marked.push_back(offset);
      }
      if (row.at >= 0 || !row.cells.empty()) marked.push_back(row.at >= 0 ? row.at : row.cells.rbegin()->first);
    }
    const auto distance = [&](std::int64_t offset) {
      std::int64_t nearest = kEnd;
      for (const std::int64_t mark : marked) nearest = std::min(nearest, std::abs(mark - offset));
      return nearest;
    };
    for (std::set<std::int64_t> hidden;;) {
      std::map<std::int64_t, std::size_t> starts;
      std::size_t x = 0;
      std::int64_t farthest = -1;
      bool in_gap = false;
      for (const auto& [offset, cell_width] : widths) {
        const bool hides = hidden.contains(offset);
        if (!hides || !in_gap) starts[hides ? -offset - 1 : offset] = std::exchange(x, x + (hides ? 4 : cell_width));
        if (!hides && (farthest < 0 || distance(offset) > distance(farthest))) farthest = offset;
        in_gap = hides;
      }
      starts[kEnd] = x;
      if (x <= space || hidden.size() + 1 >= widths.size()) return starts;
      hidden.insert(farthest);
    }
  }

  static std::string cells_text(const BoxRow& row, const std::map<std::int64_t, std::size_t>& starts) {
    std::map<std::size_t, std::string> placed;
    for (const auto& [key, x] : starts)
      if (const auto cell = row.cells.find(key < 0 ? -key - 1 : key); cell != row.cells.end())
        placed[x] = key < 0 ? "..." : cell->second;
    std::string line;
    for (const auto& [x, cell] : placed) line = pad_right(line, x) + cell;
    return line;
  }

  static std::string note_text(const BoxRow& row, const std::map<std::int64_t, std::size_t>& starts,
                               std::size_t space) {
    const std::size_t x = starts.lower_bound(row.at)->second + 1;
    if (x + 2 + row.note.size() > space + 2 && x > row.note.size()) return pad_left(row.note + " ^", x + 1);
    return std::string(x, ' ') + "^ " + row.note;
  }

  std::string outside_text(std::size_t columns) const {
    std::map<std::string, std::string> lines;
    for (const PartitionPicture::Outside& outside : picture_.outside) {
      const std::string producer = printable_line(outside.producer);
      lines[outside.state == "sending"  ? producer + " is still sending:"
            : outside.state == "failed" ? producer + " got an error for:"
                                        : "acknowledged to " + producer + ", but missing from the leader's log:"] +=
          " " + box_text(outside.record);
    }
    std::string text;
    for (const auto& [label, boxes] : lines)
      for (const std::string& line : wrap(label + boxes, columns - 4)) text += "    " + line + "\n";
    return text;
  }

  const PartitionPicture& picture_;
  const std::set<std::string>* terms_;
  std::vector<BoxRow> rows_;
};

}  // namespace

std::string record_boxes(const RecordPicture& picture, std::size_t columns, const std::set<std::string>* terms) {
  std::vector<PartitionDrawing> drawings;
  std::size_t labels = 0;
  for (const PartitionPicture& partition : picture.partitions)
    labels = std::max(labels, drawings.emplace_back(partition, terms).label_width());
  std::string text;
  for (const PartitionDrawing& drawing : drawings) text += drawing.text(labels, columns);
  return text;
}

}  // namespace kafkasim::sim
