#include "sim/report/story.hpp"

#include <algorithm>
#include <limits>
#include <map>
#include <tuple>

#include "core/base/stable_order.hpp"
#include "sim/host/host.hpp"
#include "sim/record/chronicle.hpp"
#include "sim/report/story_causes.hpp"
#include "sim/report/story_parts.hpp"
#include "sim/scenario/scenario.hpp"
#include "sim/text/number_text.hpp"
#include "sim/view.hpp"

namespace kafkasim::sim {

namespace {

// What is known only by its time comes behind what an event of that instant did.
auto moment(const StoryLine& line) {
  return std::tuple{line.at, line.event == 0 ? std::numeric_limits<std::uint64_t>::max() : line.event, line.reacts};
}

// What happens again and again is told once: the first line says how often, and until when.
void fold_repeats(std::vector<StoryLine>& lines) {
  constexpr std::size_t kOften = 3, kOftenTold = 4;       // of what the timeline did or clients suffered
  std::map<std::string, std::vector<std::size_t>> alike;  // whatever the numbers in them
  for (std::size_t i = 0; i < lines.size(); ++i) {
    if (!lines[i].entry.empty()) continue;
    std::string key =
        std::string{name(lines[i].kind)} + (lines[i].weight < 80 ? "" : "!");  // a long one is no short one
    for (const char c : lines[i].text + " (" + lines[i].why)
      if ((c < '0' || c > '9') && c != ',' && c != '.') key += c;
    alike[key].push_back(i);
  }
  for (const auto& [key, all] : alike) {
    StoryLine& first = lines[all.front()];
    const bool decided = first.kind == StoryKind::election || first.kind == StoryKind::cut;
    if (all.size() < (decided ? kOften : kOftenTold)) continue;
    first.plain = first.text;
    first.text +=
        "; the like " + std::to_string(all.size() - 1) + " times more until " + instant_text(lines[all.back()].at);
    const bool one_reason =
        std::all_of(all.begin(), all.end(), [&](std::size_t i) { return lines[i].why == first.why; });
    if (!one_reason && !first.why_of_all.empty()) first.why = first.why_of_all;
    const auto taken_back = std::count_if(lines.begin(), lines.end(), [&](const StoryLine& line) {
      return !first.undo.empty() && (line.plain.empty() ? line.text : line.plain) == first.undo;
    });
    if (taken_back * 2 > std::ssize(all)) first.text += ", and back each time";
    for (std::size_t i = 1; i < all.size(); ++i) lines[all[i]].repeated = true;
  }
}

// A condition that came true needs no line of its own where another tells what made it true: that one takes its id.
void tell_waits(const Tale& tale, std::vector<StoryLine>& lines) {
  for (const Happening& one : tale.chronicle.all()) {
    const auto* turn = std::get_if<EntryTurn>(&one.what);
    if (turn == nullptr || turn->entry == EntryTurn::kNothing) continue;
    const Entry& entry = tale.view.scenario().timeline[turn->entry];
    if (entry.verb != Verb::wait || entry.wait_for || entry.id.empty()) continue;
    const auto made = std::find_if(lines.begin(), lines.end(), [&](const StoryLine& line) {
      return line.entry.empty() && !line.reacts && line.event != 0 && line.event <= one.event &&
             one.event <= line.last_event;
    });
    if (made != lines.end()) {
      made->entry = entry.id;
      made->weight = std::min(100, made->weight + 5);
      continue;
    }
    const auto began =
        std::find_if(tale.chronicle.all().begin(), tale.chronicle.all().end(), [&](const Happening& other) {
          return other.event == one.event && std::holds_alternative<RebalanceBegan>(other.what);
        });
    if (began != tale.chronicle.all().end()) {
      tell_rebalance(tale, *began, lines);
      lines.back().entry = entry.id;
      continue;
    }
    StoryLine line{one.at, StoryKind::action, "it holds now: " + entry.condition};
    line.weight = 30;
    line.entry = entry.id;
    line.event = line.last_event = one.event;
    lines.push_back(std::move(line));
  }
}

// A blow alone says little: where all that followed from it is left out, the heaviest of that stays as well. A few
// times: where much is struck, the blows have to do.
void keep_outcomes(const std::vector<Candidate>& all, std::vector<bool>& kept) {
  constexpr int kTelling = 80, kFew = 2;
  int more = 0;
  for (std::size_t i = 0; i < all.size() && more < kFew; ++i) {
    if (!kept[i] || all[i].weight < kDecisive) continue;
    std::size_t heaviest = i;
    bool told = false;
    for (std::size_t j = 0; j < all.size(); ++j) {
      if (all[j].excluded || std::find(all[j].causes.begin(), all[j].causes.end(), i) == all[j].causes.end()) continue;
      told = told || kept[j];
      if (heaviest == i || all[j].weight > all[heaviest].weight) heaviest = j;
    }
    if (told || heaviest == i || all[heaviest].weight < kTelling) continue;
    kept[heaviest] = true;
    ++more;
  }
}

}  // namespace

std::string_view name(StoryKind kind) {
  static constexpr std::string_view kNames[] = {"fault", "action", "election", "group", "cut", "bad", "good"};
  return kNames[static_cast<std::size_t>(kind)];
}

std::vector<StoryLine> tell(const View& view, const Verdict& verdict, const Chronicle& chronicle) {
  const Causes causes{view, chronicle};
  const Tale tale{view, verdict, chronicle, causes};
  std::vector<StoryLine> lines;
  tell_entries(tale, lines);
  tell_machines(tale, lines);
  tell_elections(tale, lines);
  tell_records(tale, lines);
  tell_transactions(tale, lines);
  tell_clients(tale, lines);
  tell_calls(tale, lines);
  tell_pace(tale, lines);
  tell_lag(tale, lines);
  tell_groups(tale, lines);
  tell_pauses(tale, lines);
  tell_readers(tale, lines);
  tell_retention(tale, lines);
  tell_work(tale, lines);
  tell_pipelines(tale, lines);
  tell_queues(tale, lines);
  tell_waits(tale, lines);
  name_instances(view, lines);
  stable_order(lines, [](const StoryLine& a, const StoryLine& b) { return moment(a) < moment(b); });
  fold_repeats(lines);
  if (!view.scenario().variant.empty())
    for (StoryLine& line : lines) line.variants = {view.scenario().variant};
  mark_lesser(lines, kUsualLength);
  return lines;
}

bool tells_of(const StoryLine& line, std::uint64_t event) {
  return event != 0 && (line.event == event || (line.event < event && event <= line.last_event));
}

std::size_t rows_of(const StoryLine& line) {
  constexpr std::size_t kRoom = 96;
  std::size_t columns = width(line.text);
  if (!line.why.empty()) columns += 4 + width(line.why);
  if (!line.entry.empty()) columns += 5 + width(line.entry);
  return 1 + columns / (kRoom + 1);
}

std::vector<bool> choose(const std::vector<Candidate>& all, std::size_t rows) {
  std::vector<std::size_t> order;
  std::size_t wanted = 0, used = 0;
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (all[i].excluded) continue;
    order.push_back(i);
    wanted += all[i].rows;
  }
  // Of equal weight the earlier ones stay: they explain the later ones.
  stable_order(order, [&](std::size_t a, std::size_t b) { return all[a].weight > all[b].weight; });
  std::vector<bool> kept(all.size(), false);
  for (const std::size_t i : order) {
    if (wanted > rows && used >= rows && all[i].weight < kDecisive) break;
    std::vector<std::size_t> open{i};
    while (!open.empty()) {
      const std::size_t next = open.back();
      open.pop_back();
      if (kept[next] || all[next].excluded) continue;
      kept[next] = true;
      used += all[next].rows;
      open.insert(open.end(), all[next].causes.begin(), all[next].causes.end());
      open.insert(open.end(), all[next].alike.begin(), all[next].alike.end());
    }
  }
  keep_outcomes(all, kept);
  return kept;
}

void mark_lesser(std::vector<StoryLine>& lines, std::size_t rows) {
  std::vector<Candidate> all;
  for (const StoryLine& line : lines) {
    Candidate one{line.weight, rows_of(line), {}, {}, line.repeated};
    for (std::size_t i = 0; i < all.size() && line.cause != 0; ++i)
      if (tells_of(lines[i], line.cause)) one.causes.push_back(i);
    all.push_back(std::move(one));
  }
  const std::vector<bool> kept = choose(all, rows);
  for (std::size_t i = 0; i < lines.size(); ++i) lines[i].lesser = !kept[i];
}

std::string hosts_text(const View& view, const std::vector<std::uint16_t>& hosts) {
  // "brokers 2 and 3": names of one kind share their first word.
  std::vector<std::string> kinds, words;
  std::vector<std::vector<std::string>> numbers;
  for (const HostIndex index : hosts) {
    const std::string name = instance_name(view, index);
    const std::size_t blank = name.find(' ');
    const std::string kind = blank == std::string::npos ? "" : name.substr(0, blank);
    auto at = static_cast<std::size_t>(std::find(kinds.begin(), kinds.end(), kind) - kinds.begin());
    if (at == kinds.size()) {
      kinds.push_back(kind);
      numbers.emplace_back();
    }
    numbers[at].push_back(blank == std::string::npos ? name : name.substr(blank + 1));
  }
  for (std::size_t i = 0; i < kinds.size(); ++i) {
    if (kinds[i].empty())
      words.insert(words.end(), numbers[i].begin(), numbers[i].end());
    else
      words.push_back(kinds[i] + (numbers[i].size() > 1 ? "s " : " ") + joined(numbers[i]));
  }
  return joined(words);
}

std::string per_second_text(std::int64_t per_1000s) {
  if (per_1000s >= 100'000 || per_1000s % 1000 == 0) return grouped((per_1000s + 500) / 1000) + "/s";
  if (per_1000s >= 1000) return std::to_string(per_1000s / 1000) + "." + std::to_string(per_1000s / 100 % 10) + "/s";
  return std::to_string((per_1000s * 60 + 500) / 1000) + "/min";
}

std::string rate_text(const RateSpec& rate) {
  return rate.kind == RateSpec::Kind::even || rate.kind == RateSpec::Kind::poisson ? per_second_text(rate.per_1000s)
                                                                                   : "";
}

}  // namespace kafkasim::sim
