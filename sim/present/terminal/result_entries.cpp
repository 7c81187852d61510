#include "sim/present/terminal/result_entries.hpp"

#include <algorithm>
#include <cstdlib>

#include "core/base/stable_order.hpp"
#include "sim/common/text/number_format.hpp"

namespace kafkasim::sim {
namespace result_entry_rules {

// A problem of one variant, or one episode of a wait.
struct Harm {
  const Result* result;
  const Problem* problem;
  const ProblemPart* episode;  // null unless the problem is a wait

  const Message& statement() const { return episode != nullptr ? episode->statement : problem->statement; }
  std::int64_t amount() const { return episode != nullptr ? episode->amount : problem->total; }
};

// The same harm in several variants, the largest first.
using SharedHarm = std::vector<Harm>;

// The statement without its amount.
std::string subject_key(const Harm& harm) {
  return Message{harm.statement()}.set({"time", "-"}).set({"count", 2}).set({"from", kNever}).full_key();
}

// Several episodes of a wait are matched by their time.
bool is_same_harm(const Harm& a, const Harm& b) {
  if (a.result == b.result || a.problem->client != b.problem->client ||
      a.problem->of_start_up != b.problem->of_start_up || !a.statement().has_template_of(b.statement()))
    return false;
  if (a.problem->figure == Figure::none && a.statement().find("from") == nullptr)
    return a.statement().text() == b.statement().text();
  return a.episode == nullptr || b.episode == nullptr ||
         (a.problem->parts.size() + b.problem->parts.size() == 2 && a.problem->figure != Figure::none) ||
         shared_time(a.episode->span, b.episode->span) >= Duration{};
}

std::vector<SharedHarm> shared_harms(const std::vector<Result>& variants, bool with_all) {
  std::vector<SharedHarm> shared;
  const auto add = [&](const Harm& harm) {
    for (SharedHarm& known : shared)
      if (is_same_harm(known.back(), harm)) return known.push_back(harm);
    shared.push_back({harm});
  };
  for (const Result& result : variants)
    for (const Problem& problem : result.problems) {
      if (!with_all && !is_in_summary(variants, problem)) continue;
      if (!is_wait(problem) || problem.parts.empty()) add({&result, &problem, nullptr});
      for (const ProblemPart& episode : problem.parts)
        if (is_wait(problem)) add({&result, &problem, &episode});
    }
  for (SharedHarm& harms : shared)
    stable_order(harms, [](const Harm& a, const Harm& b) { return a.amount() > b.amount(); });
  const auto rank = [](const SharedHarm& harms) {
    std::int64_t worst = 0;
    for (const Harm& harm : harms) worst = std::max(worst, harm.problem->rank);
    return worst;
  };
  stable_order(shared, [&](const SharedHarm& a, const SharedHarm& b) { return rank(a) > rank(b); });
  return shared;
}

// The number of partitions of a wait, if they are not those of the other one.
Message other_partitions(const Harm& harm, const Harm& other) {
  const MessageArgument *own = harm.statement().find("partitions"), *known = other.statement().find("partitions");
  if (own == nullptr || own->messages.empty() || (known != nullptr && *own == *known)) return {};
  const MessageArgument *names = own->messages.front().find("partition"), *count = own->messages.front().find("count");
  if (names == nullptr && count == nullptr) return {};
  return {"problem.partition-count", {{"count", names != nullptr ? std::ssize(names->names) : count->number}}};
}

// Similar times become a range. Otherwise the worst variant has the sentence, and the others add their amounts.
VariantLine statement_of(const SharedHarm& harms) {
  const Harm &worst = harms.front(), &least = harms.back();
  const auto amount_of = [](const Harm& harm) {
    return is_time(harm.problem->kind) ? short_duration(Duration{harm.amount()}) : grouped(harm.amount());
  };
  Message statement = worst.statement();
  bool has_same_subject = true;
  for (const Harm& harm : harms) has_same_subject = has_same_subject && subject_key(harm) == subject_key(worst);
  // A wait of several partitions has "up to" before its time.
  const bool is_range = has_same_subject &&
                        (worst.problem->figure == Figure::outage || worst.problem->figure == Figure::pause) &&
                        statement.find("most") == nullptr && amount_of(worst) != amount_of(least) &&
                        2 * worst.amount() <= 3 * least.amount();
  if (is_range)
    statement.set({"time", Message{"problem.range", {{"least", amount_of(least)}, {"most", amount_of(worst)}}}});
  VariantLine line;
  std::vector<Message> others;
  for (const Harm& harm : harms)
    if (is_range || harm.statement().text() == worst.statement().text())
      line.variants.push_back(harm.result->variant);
    else
      others.push_back({"problem.in-variant",
                        {{"value", amount_of(harm)},
                         {"variant", harm.result->variant},
                         {"partitions", other_partitions(harm, worst)}}});
  if (!others.empty()) statement = {"problem.with-others", {{"statement", statement}, {"others", others}}};
  if (worst.problem->of_start_up && worst.problem->kind != SymptomKind::passed)
    statement = {"summary.during-start-up", {{"what", statement}}};
  line.text = statement.sentence();
  return line;
}

constexpr Duration kVariantShift = 300ms;  // other settings shift later events slightly

// Whether the sampled parts of two sentences differ only slightly. Such a sentence says "about" already.
bool has_close_parts(const Message& a, const Message& b) {
  const MessageArgument *own = a.find("parts"), *other = b.find("parts");
  if (own == nullptr || other == nullptr || own->messages.size() != other->messages.size()) return false;
  for (std::size_t i = 0; i < own->messages.size(); ++i) {
    const MessageArgument *time = own->messages[i].find("time"), *other_time = other->messages[i].find("time");
    if (time == nullptr || other_time == nullptr || std::abs(time->number - other_time->number) > time->number / 10 ||
        Message{other->messages[i]}.set(*time) != own->messages[i])
      return false;
  }
  return true;
}

// Returns whether `common` can stand for `own`, and gives it "about" before each time that they print differently.
bool merge_times(Message& common, const Message& first, Message own) {
  if (has_close_parts(first, own)) return true;
  Message merged = common;
  for (const MessageArgument& argument : first.arguments()) {
    const MessageArgument* time = own.find(argument.name);
    if (time == nullptr || argument.type != MessageArgument::Type::time || time->type != argument.type ||
        std::abs(time->number - argument.number) > kVariantShift.count())
      continue;
    if (const Instant at = kStart + Duration{argument.number};
        instant_text(at) != instant_text(kStart + Duration{time->number}))
      merged.set({argument.name, Message{"problem.about", {{"at", at}}}});
    own.set(argument);
  }
  if (own.text() != first.text()) return false;
  common = std::move(merged);
  return true;
}

// The lines of one variant. A history omits a setting in which the variants differ, so that they can share it. It keeps
// its count if another variant has the same records as a part.
std::vector<std::string> record_lines(const Harm& harm, const SharedHarm& harms, bool with_all) {
  Problem problem = *harm.problem;
  bool is_part_elsewhere = false;
  for (ProblemPart& part : problem.parts)
    for (const Harm& other : harms)
      for (const ProblemPart& other_part : other.problem->parts) {
        if (&other == &harm || other_part.causes.size() != part.causes.size()) continue;
        std::vector<ProblemCause> common = part.causes;
        bool is_same = true;
        for (std::size_t i = 0; i < common.size(); ++i)
          if (Message sentence = other_part.causes[i].sentence; common[i].sentence.full_key() != sentence.full_key())
            is_same = is_same && common[i].sentence.set({"aside", Message{}}).full_key() ==
                                     sentence.set({"aside", Message{}}).full_key();
        if (!is_same) continue;
        part.causes = std::move(common);
        is_part_elsewhere = is_part_elsewhere || (other_part.amount == part.amount && part.amount < other.amount());
      }
  return problem_details(problem, {.has_all_parts = with_all, .counts_each_part = is_part_elsewhere});
}

std::vector<VariantLine> causes_of(const SharedHarm& harms, bool with_all) {
  std::vector<VariantLine> lines;
  std::vector<std::pair<Message, Message>> sentences;  // by line: the first one and the common one, if it has any
  const auto add = [&](const Harm& harm, const std::string& text, const Message& sentence) {
    std::size_t i = 0;
    while (i < lines.size() && lines[i].text != text &&
           !(sentence && sentences[i].first && merge_times(sentences[i].second, sentences[i].first, sentence)))
      ++i;
    if (i == lines.size()) {
      lines.push_back({text});
      sentences.emplace_back(sentence, sentence);
    }
    if (sentences[i].second) lines[i].text = sentences[i].second.sentence();
    lines[i].variants.push_back(harm.result->variant);
  };
  for (const Harm& harm : harms)
    if (harm.episode == nullptr) {
      for (const std::string& line : record_lines(harm, harms, with_all)) add(harm, line, {});
    } else {
      for (const Message& sentence : episode_sentences(*harm.problem, *harm.episode))
        add(harm, sentence.sentence(), sentence);
    }
  // A cause needs no names if it holds for all variants that have the harm.
  for (VariantLine& line : lines)
    if (line.variants.size() >= harms.size()) line.variants.clear();
  stable_order(lines,
               [](const VariantLine& a, const VariantLine& b) { return a.variants.empty() && !b.variants.empty(); });
  return lines;
}

bool has_same_causes(const ResultEntry& a, const ResultEntry& b) {
  return a.has_cause && a.causes == b.causes && a.statement.variants == b.statement.variants;
}

}  // namespace result_entry_rules

std::vector<ResultEntry> result_entries(const std::vector<Result>& variants, bool with_all) {
  using namespace result_entry_rules;
  constexpr std::size_t kMostClients = 4;  // with the same kind of harm
  std::vector<ResultEntry> entries;
  std::vector<SharedHarm> shown;
  std::vector<std::string> more_clients;
  for (const SharedHarm& harms : shared_harms(variants, with_all)) {
    std::vector<std::string> clients;
    for (const SharedHarm& earlier : shown)
      if (const std::string& client = earlier.front().problem->client;
          earlier.front().statement().has_template_of(harms.front().statement()) &&
          client != harms.front().problem->client && !std::ranges::contains(clients, client))
        clients.push_back(client);
    if (const std::string& client = harms.front().problem->client; !with_all && clients.size() >= kMostClients) {
      if (!std::ranges::contains(more_clients, client)) more_clients.push_back(client);
      continue;
    }
    shown.push_back(harms);
    ResultEntry entry{statement_of(harms), causes_of(harms, with_all)};
    const std::vector<ProblemPart>& parts = harms.front().problem->parts;
    entry.has_cause =
        !parts.empty() && !(harms.front().episode != nullptr ? *harms.front().episode : parts[0]).causes.empty();
    // A harm follows an earlier one that has the same causes.
    auto place = entries.begin();
    while (place != entries.end() && !has_same_causes(*place, entry)) ++place;
    if (place != entries.end()) {
      ++place;
      entry.causes = {{say("problem.same-cause")}};
    }
    entries.insert(place, std::move(entry));
  }
  if (!more_clients.empty())
    entries.push_back({{say("problem.more-clients", {{"count", more_clients.size()}, {"clients", more_clients}})}});
  return entries;
}

}  // namespace kafkasim::sim
