#include "sim/present/terminal/summary_text.hpp"

#include <algorithm>
#include <initializer_list>
#include <map>

#include "core/base/stable_order.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/present/terminal/coverage_text.hpp"
#include "sim/present/terminal/style.hpp"
#include "sim/present/terminal/table_layout.hpp"
#include "sim/present/terminal/warnings_text.hpp"
#include "sim/record/result/coverage.hpp"
#include "sim/record/result/reasons.hpp"
#include "sim/record/result/start_up.hpp"
#include "sim/record/result/table/measurements.hpp"

namespace kafkasim::sim {
namespace {

std::string paragraph(const std::string& words, const TextOptions& options) {
  std::string text;
  for (const std::string& line : wrap(words, options.columns - 2)) text += "  " + line + "\n";
  return text;
}

std::string heading(const std::vector<Result>& variants, const TextOptions& options) {
  const Style style{options.coloured};
  // Variants can differ in their release and their mode.
  const Result& first = variants.front();
  std::vector<std::string> releases;
  Message mode = first.control_plane;
  for (const Result& result : variants) {
    if (std::find(releases.begin(), releases.end(), result.kafka) == releases.end()) releases.push_back(result.kafka);
    if (!(result.control_plane == first.control_plane)) mode = {};
  }
  const std::string right =
      say("summary.heading", {{"seed", std::to_string(first.seed)}, {"version", releases}, {"mode", mode}});
  std::string text;
  const std::vector<std::string> title = wrap(first.scenario, options.columns);
  for (const std::string& line : title) text += (text.empty() ? "" : "\n") + style(Colour::bold, line);
  // Beside a title that leaves room for it, else below.
  const std::size_t used = title.empty() ? 0 : width(title.back());
  const bool beside = title.size() < 2 && used + 2 + width(right) <= options.columns;
  if (!beside) text += '\n';
  text += std::string(options.columns - (beside ? used : 0) - std::min(options.columns, width(right)), ' ') +
          style(Colour::dim, right) + "\n";
  return text + paragraph(first.question, options) + (options.lesson ? "" : paragraph(first.about, options));
}

// Who is who: names alone say little to those who have not read the file.
std::string traits_text(const std::vector<Result>& variants, const TextOptions& options) {
  constexpr std::size_t kMost = 12, kWidestName = 24;
  std::vector<Trait> all;
  for (const Result& result : variants)
    for (const Trait& trait : result.traits)
      if (!result.variant.empty() && trait.of == result.variant) all.push_back(trait);
  for (const Trait& trait : variants.front().traits)  // of clients
    if (variants.front().variant.empty() || trait.of != variants.front().variant) all.push_back(trait);
  all.resize(std::min(all.size(), kMost));
  std::size_t left = 0;
  for (const Trait& trait : all) left = std::max(left, std::min(width(trait.of), kWidestName));
  std::string text;
  for (const Trait& trait : all) {
    const std::vector<std::string> lines = wrap(trait.text, options.columns - left - 5);
    for (std::size_t i = 0; i < lines.size(); ++i)
      text += "  " +
              Style{options.coloured}(Colour::cyan, pad_right(i == 0 ? cut_start(trait.of, kWidestName) : "", left)) +
              "   " + lines[i] + "\n";
  }
  return text;
}

// The same line in several variants stands once, with the values side by side.
struct TextLine {
  int number = 0;  // in the file
  std::vector<const ExpectationResult*> by_variant;
};

std::vector<std::pair<std::string, TextLine>> lines_of(const std::vector<Result>& variants) {
  std::vector<std::pair<std::string, TextLine>> lines;
  for (std::size_t v = 0; v < variants.size(); ++v) {
    std::map<std::string, int> seen;
    for (const ExpectationResult& one : variants[v].expectations) {
      const std::string key = one.place + "\n" + one.text + "\n" + std::to_string(seen[one.place + one.text]++);
      auto at = std::find_if(lines.begin(), lines.end(), [&](const auto& line) { return line.first == key; });
      if (at == lines.end())
        at = lines.insert(lines.end(),
                          {key, {one.line, std::vector<const ExpectationResult*>(variants.size(), nullptr)}});
      at->second.by_variant[v] = &one;
    }
  }
  stable_order(lines, [](const auto& a, const auto& b) { return a.second.number < b.second.number; });
  return lines;
}

constexpr std::size_t kStatusWidth = 8;  // "  FAIL  "

std::string expectations_text(const std::vector<Result>& variants, const TextOptions& options) {
  const Style style{options.coloured};
  const auto lines = lines_of(variants);
  std::size_t left = 0;
  const std::size_t most = options.columns > 60 ? options.columns - 36 : 24;
  const auto shown = [&](const TextLine& line) {
    const ExpectationResult* first = nullptr;
    std::string which;
    std::size_t present = 0;
    for (std::size_t v = 0; v < variants.size(); ++v)
      if (line.by_variant[v] != nullptr) {
        if (first == nullptr) first = line.by_variant[v];
        which += (which.empty() ? "" : ", ") + variants[v].variant;
        ++present;
      }
    return (present < variants.size() ? which + ": " : "") + first->text;
  };
  for (const auto& [key, line] : lines)
    if (const std::size_t columns = width(shown(line)); columns <= most) left = std::max(left, columns);
  std::string text;
  for (const auto& [key, line] : lines) {
    bool holds = true;
    std::vector<std::string> values;
    std::string place;
    for (const ExpectationResult* one : line.by_variant) {
      if (one == nullptr) continue;
      holds = holds && one->holds;
      values.push_back(one->value);
      place = one->place;
    }
    // Equal values of all variants stand once.
    if (std::all_of(values.begin(), values.end(), [&](const std::string& value) { return value == values.front(); }))
      values.resize(1);
    text += "  " + (holds ? style(Colour::green, "ok  ") : style(Colour::red, "FAIL")) + "  ";
    if (holds) place.clear();
    const std::size_t behind = holds ? 0 : 3 + width(place);
    std::size_t wanted = 3 * (values.size() - 1);
    for (const std::string& value : values) wanted += width(value);
    const std::string label = shown(line);
    // Values that have no room beside the line stand below it.
    const bool beside = width(label) <= left && kStatusWidth + left + 4 + wanted + behind <= options.columns;
    const std::size_t indent = beside ? kStatusWidth + left + 4 : kStatusWidth + 2;
    if (beside) {
      text += pad_right(label, left) + "    ";
    } else {
      for (const std::string& part : wrap(label, options.columns - kStatusWidth))
        text += part + "\n" + std::string(kStatusWidth, ' ');
      text += "  ";
    }
    const std::size_t room =
        std::max<std::size_t>(options.columns > indent + behind ? options.columns - indent - behind : 0, 12);
    std::size_t used = 0;
    for (std::size_t i = 0; i < values.size(); ++i) {
      const std::string value = cut_short(values[i], room);
      const bool next_line = i > 0 && used + 3 + width(value) > room;
      if (i > 0) text += style(Colour::dim, next_line ? " |" : " | ");
      if (next_line) text += "\n" + std::string(indent, ' ');
      used = (next_line || i == 0 ? 0 : used + 3) + width(value);
      text += style(holds ? Colour::plain : Colour::red, value);
    }
    if (!place.empty()) text += style(Colour::dim, "   " + place);
    text += '\n';
  }
  return text;
}

// The bottleneck and the thought experiments of each variant.
std::string load_text(const std::vector<Result>& variants, const TextOptions& options) {
  std::string text;
  for (const Result& result : variants) {
    Message bottleneck;
    if (result.bottleneck) bottleneck = {"summary.bottleneck", {{"what", result.bottleneck->message}}};
    for (Message line : {result.thought_experiments, bottleneck}) {
      if (!line) continue;
      if (variants.size() > 1) line.set({"variant", result.variant});
      for (std::size_t i = 0; const std::string& part : wrap(printable(line.text()), options.columns - 4))
        text += (i++ == 0 ? "  " : "    ") + part + "\n";
    }
  }
  return text;
}

std::string pending(const std::vector<Result>& variants, const TextOptions& options) {
  const Style style{options.coloured};
  std::string text;
  for (const Result& result : variants) {
    if (result.pending.empty() || (options.lesson && result.cut_off)) continue;
    constexpr std::size_t kShown = 3;
    std::vector<std::string> work = result.pending;
    work.resize(std::min(kShown, work.size()));
    Message line{result.cut_off ? "summary.pending-under-load" : "summary.pending",
                 {{"variant", variants.size() > 1 ? result.variant : ""}, {"work", std::move(work)}}};
    if (result.pending.size() > kShown) line.set({"more", result.pending.size() - kShown});
    for (const std::string& part : wrap(line.text(), options.columns - 2))
      text += "  " + style(Colour::yellow, part) + "\n";
  }
  return text;
}

struct ChecksVerdict {
  std::string text;
  Colour colour;

  /// Whether an expectation has failed or is not judged, or a run has a warning.
  bool needs_attention() const { return colour != Colour::green; }
};

ChecksVerdict checks_verdict(const std::vector<Result>& variants) {
  constexpr std::size_t kMaxCheckWidth = 60;
  std::size_t held = 0, failed = 0;
  std::string first_failure;
  for (const auto& [key, line] : lines_of(variants)) {
    const auto failure = std::find_if(line.by_variant.begin(), line.by_variant.end(),
                                      [](const ExpectationResult* one) { return one != nullptr && !one->holds; });
    if (failure == line.by_variant.end())
      ++held;
    else if (failed++ == 0)
      first_failure = cut_short((*failure)->text, kMaxCheckWidth);
  }
  const bool has_unjudged =
      std::any_of(variants.begin(), variants.end(), [](const Result& result) { return result.has_unjudged(); });
  const bool is_partial =
      std::any_of(variants.begin(), variants.end(), [](const Result& result) { return result.is_partial(); });
  const std::size_t warnings = shown_warnings(variants).size();
  std::string verdict = say(is_partial                           ? "summary.checks.partial"
                            : held + failed == 0 && has_unjudged ? "summary.checks.none-judged"
                            : held + failed == 0                 ? "summary.checks.none"
                            : failed == 0 && has_unjudged        ? "summary.checks.some-judged"
                            : failed == 0                        ? "summary.checks.passed"
                                                                 : "summary.checks.failed",
                            {{"failed", failed}, {"count", held + failed}, {"check", first_failure}});
  if (warnings > 0) verdict += ", " + say("warning.count", {{"count", warnings}});
  const bool is_open = is_partial || has_unjudged || warnings > 0;
  return {verdict, failed > 0 ? Colour::red : is_open ? Colour::yellow : Colour::green};
}

// The fingerprints and the size of the runs. A verdict that needs attention is below the table instead.
std::string totals_text(const std::vector<Result>& variants, const ChecksVerdict& verdict, const TextOptions& options) {
  const Style style{options.coloured};
  std::string prints, text;
  std::uint64_t events = 0;
  Duration simulated{}, skipped{};
  for (const Result& result : variants) {
    prints += (prints.empty() ? "" : " ") + result.fingerprint.substr(0, 8);
    events += result.events;
    simulated = std::max(simulated, result.simulated);
    skipped = std::max(skipped, result.skipped);
  }
  Message totals{"summary.totals",
                 {{"count", variants.size()}, {"list", prints}, {"time", simulated}, {"events", events}}};
  if (variants.size() > 1) totals.set({"runs", variants.size()});
  if (skipped >= 1min) totals.set({"skipped", Duration{skipped / 1min * 1min}});
  const std::string run = totals.text();
  if (!verdict.needs_attention()) {
    text = "  " + style(verdict.colour, verdict.text);
    if (2 + width(verdict.text) + 3 + width(run) <= options.columns)
      return text + "   " + style(Colour::dim, run) + "\n";
    text += '\n';
  }
  for (const std::string& part : wrap(run, options.columns - 2)) text += "  " + style(Colour::dim, part) + "\n";
  return text;
}

// The harms of real applications, even if no expectation asks for them.
std::string outside_problems(const Result& result) {
  std::string text;
  for (const Measurement& row : measurements_of(result))
    if ((row.role == ClientRole::application || row.role == ClientRole::real_group) &&
        row.type->kind == RowKind::problem && row.value.number > 0)
      text +=
          "  " + say("summary.quiet.problem", {{"of", row.client}, {"what", row.label()}, {"count", row.value.number}});
  return text;
}

void join_lines(std::string& text) {
  std::replace(text.begin(), text.end(), '\n', ' ');
  text = printable(text);
}

void join_lines(Message& message) {
  std::vector<MessageArgument> arguments = message.arguments();
  for (MessageArgument& argument : arguments) {
    for (std::string& name : argument.names) join_lines(name);
    for (Message& part : argument.messages) join_lines(part);
    message.set(std::move(argument));
  }
}

// A scenario's texts are somebody's: none of them may steer the terminal.
Result shown_safely(Result result) {
  const auto safe = [](std::initializer_list<std::string*> texts) {
    for (std::string* text : texts) *text = printable(*text);
  };
  safe({&result.scenario, &result.question, &result.about, &result.variant});
  result.file = printable_line(result.file);
  for (ExpectationResult& one : result.expectations) {
    if (one.measured.is_number()) one.value += unit_suffix(one.dimension);
    join_lines(one.text);
    join_lines(one.value);
    safe({&one.place});
  }
  for (ShownValue& one : result.shown) {
    join_lines(one.label);
    join_lines(one.value);
  }
  for (StoryLine& one : result.story) {
    add_start_up_label(result, one);
    for (StoryClause& event : one.events) join_lines(event.message);
    for (StoryClause& reason : one.reasons) join_lines(reason.message);
  }
  for (Trait& one : result.traits) {
    join_lines(one.of);
    join_lines(one.text);
  }
  for (std::string& one : result.pending) join_lines(one);
  return result;
}

std::string after_empty_line(std::string text) { return text.empty() ? text : "\n" + std::move(text); }

// A lesson shows the assignment only if that is its subject.
bool shows_assignment(const Result& result, const TextOptions& options) {
  const auto is_about_it = [](const ExpectationResult& check) {
    return check.text.find("assignment(") != std::string::npos;
  };
  return !options.lesson || options.all_figures ||
         (result.shown.empty() && std::any_of(result.expectations.begin(), result.expectations.end(), is_about_it));
}

}  // namespace

std::string cut_start(const std::string& name, std::size_t columns) {
  if (width(name) <= columns) return name;
  std::size_t begin = name.size();
  for (std::size_t kept = 3; kept < columns;)
    kept += (static_cast<unsigned char>(name[--begin]) & 0xC0) != 0x80 ? 1 : 0;
  return "..." + name.substr(begin);
}

std::string warm_start_text(const std::vector<Result>& results, const TextOptions& options) {
  for (const Result& result : results)
    if (const Message hint = warm_start_hint(result)) return paragraph(hint.text(), options);
  return "";
}

std::string attention_text(const std::string& verdict, Colour colour, const TextOptions& options) {
  std::string text;
  for (const std::string& line : wrap(say("summary.checks.see-above", {{"verdict", verdict}}), options.columns - 2))
    text += "  " + Style{options.coloured}(colour, line) + "\n";
  return text;
}

std::string commands_text(const Message& label, const std::vector<SuggestedCommand>& commands,
                          const TextOptions& options) {
  std::string text, before = label.text() + " ";
  const std::size_t indent = width(before);
  for (const SuggestedCommand& command : commands)
    for (const std::string& row : command_rows(command, options.columns - 2 - indent)) {
      text += "  " + Style{options.coloured}(Colour::dim, before + row) + "\n";
      before.assign(indent, ' ');
    }
  return text;
}

std::string finding_paragraph(const Finding& finding, std::size_t indent, std::size_t columns) {
  std::string text;
  const auto add = [&](const std::string& words, std::size_t margin) {
    for (const std::string& line : wrap(printable(words), columns - margin))
      text += std::string(margin, ' ') + line + "\n";
  };
  add(finding.symptom.text(), indent);
  if (const Message reason = brief_reason(finding.explanation)) add("(" + reason_text(reason) + ")", indent + 2);
  return text;
}

std::string summary_text(const std::vector<Result>& results, const TextOptions& options) {
  std::vector<Result> variants;
  for (const Result& result : results) variants.push_back(shown_safely(result));
  const ChecksVerdict verdict = checks_verdict(variants);
  std::string text = heading(variants, options);
  for (const std::string& part :
       {traits_text(variants, options), story_text(variants, options), alerts_text(variants, options),
        shows_assignment(variants.front(), options) ? assignment_table_text(variants, options) : "",
        load_text(variants, options), charts_text(variants, options), result_text(variants, options),
        options.lesson ? "" : expectations_text(variants, options), warnings_text(shown_warnings(variants), options),
        coverage_text(variants, options),
        pending(variants, options) + warm_start_text(variants, options) + totals_text(variants, verdict, options)})
    text += after_empty_line(part);
  const std::string last_lines =
      (verdict.needs_attention() ? attention_text(verdict.text, verdict.colour, options) : "") +
      commands_text({"summary.next"}, options.next, options);
  const std::string answer =
      options.lesson ? paragraph(say("summary.answer", {{"text", variants.front().about}}), options) : "";
  if (!options.lesson || options.rows == 0 || options.all_figures)
    return text + after_empty_line(answer) + after_empty_line(table_text(variants, options)) + last_lines;
  // The question at the top has scrolled away. The shell's prompt takes the last row.
  const std::string conclusion = paragraph(variants.front().question, options) + answer;
  const std::string table = table_text(variants, options), screen = conclusion + table + last_lines;
  const bool has_spare_row =
      static_cast<std::size_t>(std::count(screen.begin(), screen.end(), '\n')) + 1 != options.rows;
  return text + "\n" + conclusion + (has_spare_row ? "\n" : "") + table + last_lines;
}

std::string quiet_text(const Result& raw, const TextOptions& options) {
  const Result result = shown_safely(raw);
  const Style style{options.coloured};
  const bool is_open = result.is_partial() || (result.holds() && result.has_unjudged());
  std::string text = (is_open          ? style(Colour::yellow, "PART")
                      : result.holds() ? style(Colour::green, "ok  ")
                                       : style(Colour::red, "FAIL")) +
                     "  " + result.file + (result.variant.empty() ? "" : " [" + result.variant + "]") + "  " +
                     say("summary.seed", {{"seed", std::to_string(result.seed)}}) + "  " +
                     result.fingerprint.substr(0, 8) +
                     (result.outside ? style(Colour::red, outside_problems(result)) : "") + "\n";
  for (const ExpectationResult& one : result.expectations)
    if (!one.holds)
      text += "      " + one.place + (one.place.empty() ? "" : ": ") + one.text + "   " +
              style(Colour::red, one.value) + "\n";
  return text + coverage_text({result}, options);
}

std::string run_expectations_text(Result result, const TextOptions& options) {
  return expectations_text({shown_safely(std::move(result))}, options);
}

}  // namespace kafkasim::sim
