#include "sim/present/files/order_json.hpp"

#include <algorithm>
#include <cctype>

#include "sim/common/util/json_writer.hpp"
#include "sim/present/files/figure_lines.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {
namespace order_json {
namespace {

using Mark = OrderCell::Mark;

// The stage at which the order of the excerpt breaks first.
enum class Break : std::uint8_t { none, stored, delivered, processed };

constexpr std::pair<Cause, const char*> kCauses[] = {
    {Cause::several_in_flight_without_idempotence, "picture.cause.retry"},
    {Cause::retry_overtaken, "picture.cause.retry"},
    {Cause::retry_after_lost_answer, "picture.cause.second-copy"},
    {Cause::given_up_and_sent_again, "picture.cause.resent"},
    {Cause::sent_again_by_the_application, "picture.cause.resent"},
    {Cause::sent_again_while_pending, "picture.cause.resent"},
    {Cause::reported_failed_yet_stored, "picture.cause.resent"},
    {Cause::threads_without_order, "picture.cause.threads"},
    {Cause::tried_again_later, "picture.cause.retry-topic"},
    {Cause::key_moved_by_new_partitions, "picture.cause.new-partitions"},
    {Cause::share_no_order, "picture.cause.share-group"}};

bool has_break(const std::vector<OrderCell>& row) {
  return std::ranges::any_of(row, [](const OrderCell& cell) { return cell.breaks; });
}

// The cause that the analysis has found for all records of the client that are out of order, or else null.
const char* common_cause(const Result* result, const std::string& client) {
  const char* common = nullptr;
  for (std::size_t i = 0; result != nullptr && i < result->findings.size(); ++i) {
    const Finding& finding = result->findings[i];
    if (finding.kind != SymptomKind::reordered || !matches_client(finding.client, client)) continue;
    const auto* row =
        std::ranges::find_if(kCauses, [&](const auto& known) { return known.first == finding.explanation.cause; });
    if (row == std::end(kCauses) || (common != nullptr && std::string_view{common} != row->second)) return nullptr;
    common = row->second;
  }
  return common;
}

// A key of one letter is its own name. Longer keys have their initials if these differ, and otherwise A, B, C.
std::vector<std::string> key_letters(const std::vector<std::string>& keys) {
  std::vector<std::string> letters;
  for (const std::string& key : keys) {
    const auto first = static_cast<unsigned char>(key.empty() ? ' ' : key.front());
    const std::string initial(1, static_cast<char>(std::toupper(first)));
    if (std::isalpha(first) == 0 || std::isalpha(static_cast<unsigned char>(key.back())) == 0 ||
        std::ranges::contains(letters, initial))
      break;
    letters.push_back(initial);
  }
  if (letters.size() == keys.size()) return letters;
  letters.clear();
  for (std::size_t i = 0; i < keys.size(); ++i) letters.emplace_back(1, static_cast<char>('A' + i));
  return letters;
}

class OrderWriter {
 public:
  OrderWriter(JsonWriter& json, const OrderExcerpt& excerpt)
      : json_{json},
        excerpt_{excerpt},
        choice_{excerpt.choice},
        totals_{excerpt.totals},
        letters_{key_letters(choice_.keys)},
        break_{has_break(excerpt.stored)      ? Break::stored
               : has_break(excerpt.delivered) ? Break::delivered
               : has_break(excerpt.processed) ? Break::processed
                                              : Break::none} {}

  void write(const Result* result) {
    is_shared_ = result != nullptr && find_figures(result->share_groups, excerpt_.group) != nullptr;
    const std::vector<FigureValue> totals = total_figures();
    std::vector<std::string> counts;
    for (const FigureValue& total : totals) counts.push_back(labelled_amount(total.figure, total.amount));
    const bool is_in_order = break_ == Break::none && totals_.reordered + late_at_group() == 0;
    const bool has_count = !is_in_order && totals_.reordered + late_at_group() > 0;
    const std::string headline = has_count     ? counts.front()
                                 : is_in_order ? say(keeps_all() ? "picture.order.all-kept"
                                                     : by_key()  ? "picture.order.keys-kept"
                                                                 : "picture.order.kept")
                                               : say("picture.order.only-delivered");
    if (has_count) counts.erase(counts.begin());
    json_.begin_object();
    json_.fields({{"producer", excerpt_.producer},
                  {"group", excerpt_.group},
                  {"in_order", is_in_order},
                  {"shows_break", break_ != Break::none},
                  {"harm", static_cast<int>(choice_.harm)},
                  {"headline", headline},
                  {"cause", cause(result, is_in_order)},
                  {"totals", counts},
                  {"cost", cost(result)},
                  {"note", note()},
                  {"first_record", choice_.records.front().number},
                  {"late", say(by_key() ? "picture.order.late-in-key" : "picture.order.late-in-partition")},
                  {"sequences", sequence_names()},
                  {"needs_processed", needs_processed()}});
    json_.key("figures").begin_object();
    for (const FigureValue& total : totals) json_.field(row_of(total.figure).name, total.amount);
    json_.end_object();
    std::vector<OrderCell> sent;
    for (std::size_t i = 0; i < choice_.records.size(); ++i) sent.push_back({i, i});
    json_.key("rows").begin_array();
    write_row("picture.row.sent", "picture.row.sent-by", sent);
    write_row("picture.row.stored", "picture.row.stored-by", excerpt_.stored);
    if (!excerpt_.group.empty()) write_row("picture.row.delivered", "picture.row.delivered-by", excerpt_.delivered);
    if (!excerpt_.processed.empty()) write_row("picture.row.processed", "picture.row.processed-by", excerpt_.processed);
    json_.end_array();
    json_.end_object();
  }

 private:
  bool by_key() const { return !choice_.keys.empty(); }
  bool keeps_all() const { return excerpt_.has_one_partition && !excerpt_.has_workers && !is_shared_; }
  std::int64_t late_at_group() const { return std::max(totals_.out_of_key_order, totals_.processed_out_of_order); }

  // The processing has a row if it can differ from the deliveries.
  bool needs_processed() const {
    const auto is_same = [](const OrderCell& a, const OrderCell& b) {
      return a.record == b.record && a.mark == b.mark;
    };
    const auto is_late = [](const OrderCell& cell) { return cell.mark == Mark::late; };
    const std::vector<OrderCell>&delivered = excerpt_.delivered, &processed = excerpt_.processed;
    return !processed.empty() &&
           (excerpt_.has_workers || ((has_break(processed) || std::ranges::any_of(delivered, is_late)) &&
                                     !std::ranges::equal(delivered, processed, is_same)));
  }

  // The count of the step that the excerpt shows is the first one.
  std::vector<FigureValue> total_figures() const {
    std::vector<FigureValue> totals;
    const auto add = [&](std::int64_t count, Figure figure) {
      if (count > 0) totals.push_back({.figure = figure, .amount = count});
    };
    const bool group_first = break_ == Break::delivered || break_ == Break::processed;
    for (const bool of_group : {group_first, !group_first}) {
      if (!of_group)
        add(totals_.reordered, Figure::reordered);
      else if (totals_.out_of_key_order > 0)
        add(totals_.out_of_key_order, Figure::out_of_key_order);
      else
        add(totals_.processed_out_of_order, Figure::processed_out_of_order);
    }
    if (excerpt_.group.empty() && totals_.reordered_by_key != totals_.reordered)
      add(totals_.reordered_by_key, Figure::reordered_by_key);
    if (late_at_group() == 0) add(totals_.split_keys, Figure::split_keys);
    add(totals_.duplicated, Figure::duplicated);
    add(totals_.lost, Figure::lost);
    add(totals_.failed, Figure::failed);
    add(totals_.redelivered, Figure::redelivered);
    return totals;
  }

  // The order can have a price: a group that keeps it can fall behind.
  std::string cost(const Result* result) const {
    constexpr std::int64_t kFewRecords = 50;
    const StartUpFigures* figures = result == nullptr ? nullptr : find_figures(result->start_ups, excerpt_.group);
    if (figures == nullptr || figures->time_to_processed.max < 1s || figures->peak_lag < kFewRecords) return "";
    return labelled_amount(Figure::max_time_to_processed, figures->time_to_processed.max.count()) + "; " +
           labelled_amount(Figure::peak_lag, figures->peak_lag);
  }

  // Whether a late record and the one that has overtaken it are in two partitions.
  bool has_split_key() const {
    for (const OrderCell& a : excerpt_.stored)
      for (const OrderCell& b : excerpt_.stored)
        if (by_key() && a.partition.topic.known() && b.partition.topic.known() && a.partition != b.partition &&
            choice_.records[a.record].sequence == choice_.records[b.record].sequence)
          return true;
    return false;
  }

  // Without a cause from the analysis, the sentence says only what the excerpt shows.
  std::string cause(const Result* result, bool is_in_order) const {
    if (is_in_order) {
      if (totals_.split_keys > 0) return say("picture.cause.split-but-kept");
      if (excerpt_.has_one_partition) return "";
      return say(by_key() ? "picture.cause.other-keys" : "picture.cause.other-partitions");
    }
    const auto is_copy = [](const OrderCell& cell) { return !cell.breaks || cell.mark == Mark::repeated; };
    if (break_ == Break::stored && std::ranges::all_of(excerpt_.stored, is_copy))
      return say("picture.cause.second-copy");
    if (const char* found =
            common_cause(result, break_ <= Break::stored && totals_.reordered > 0 ? excerpt_.producer : excerpt_.group))
      return say(found);
    if (break_ == Break::none) return say("picture.cause.elsewhere");
    if (break_ == Break::stored) return say("picture.cause.stored");
    if (has_split_key()) return say("picture.cause.split-key");
    if (break_ != Break::delivered) return say("picture.cause.processed");
    return say(totals_.reordered == 0 ? "picture.cause.delivered" : "picture.cause.elsewhere");
  }

  // Records without keys have their values if these are short. The others are numbered in the order of send(). The
  // numbers have no gaps, since a gap looks like a lost record.
  std::string label_of(std::size_t index) const {
    const OrderChoice::Record& record = choice_.records[index];
    constexpr std::size_t kLongestValue = 3;
    const auto is_short = [](const OrderChoice::Record& other) {
      return !other.value.empty() && other.value.size() <= kLongestValue;
    };
    if (!by_key() && std::ranges::all_of(choice_.records, is_short)) return record.value;
    if (!by_key()) return std::to_string(index + 1);
    std::size_t number = 0;
    for (std::size_t i = 0; i <= index; ++i) number += choice_.records[i].sequence == record.sequence ? 1 : 0;
    return letters_[record.sequence] + std::to_string(number);
  }

  std::string note() const {
    std::vector<Message> keys;
    for (std::size_t i = 0; i < letters_.size(); ++i)
      if (letters_[i] != choice_.keys[i])
        keys.push_back({"picture.order.key-is", {{"letter", letters_[i]}, {"key", "\"" + choice_.keys[i] + "\""}}});
    std::string text = keys.empty() ? "" : say("picture.order.keys", {{"keys", keys}});
    if (choice_.is_complete) return text;
    return say("picture.order.excerpt", {{"shown", choice_.records.size()},
                                         {"mark", totals_.omitted > 0 ? kEstimateMark : ""},
                                         {"sent", totals_.sent + totals_.omitted}}) +
           (text.empty() ? "" : " " + text);
  }

  // The legend needs no entry for a partition, because the picture names it.
  std::vector<std::string> sequence_names() const {
    std::vector<std::string> names;
    for (const std::string& letter : letters_) names.push_back(say("picture.order.key", {{"letter", letter}}));
    return names;
  }

  void write_row(const char* name, const char* by, const std::vector<OrderCell>& cells) {
    static constexpr const char* kMarks[] = {"", "late", "repeated", "lost", "failed"};
    json_.begin_object();
    json_.fields({{"name", say(name)}, {"by", say(by)}});
    json_.key("cells").begin_array();
    for (std::size_t i = 0; i < cells.size(); ++i) {
      const OrderCell& cell = cells[i];
      const std::string place = &cells != &excerpt_.stored            ? ""
                                : excerpt_.partition_names[i].empty() ? say("picture.order.not-stored")
                                                                      : excerpt_.partition_names[i];
      json_.record({{"label", label_of(cell.record)},
                    {"sequence", choice_.records[cell.record].sequence},
                    {"mark", kMarks[static_cast<std::size_t>(cell.mark)]},
                    {"from", cell.from},
                    {"breaks", cell.breaks},
                    {"place", place}});
    }
    json_.end_array();
    json_.end_object();
  }

  JsonWriter& json_;
  const OrderExcerpt& excerpt_;
  const OrderChoice& choice_;
  const OrderTotals& totals_;
  std::vector<std::string> letters_;
  Break break_;
  bool is_shared_ = false;  // the group is a share group
};

}  // namespace
}  // namespace order_json

void write_order_excerpt(JsonWriter& json, const OrderExcerpt& excerpt, const Result* result) {
  order_json::OrderWriter{json, excerpt}.write(result);
}

}  // namespace kafkasim::sim
