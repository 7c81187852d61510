#include "core/base/rules.hpp"

namespace kafkasim {

namespace {

#define KAFKASIM_RELEASE(...) \
  Release { __VA_ARGS__ }
constexpr NamedRule kNamedRules[] = {
#define RULE(name, area, since, ticket, before, after) \
  {#name, &Rules::name, RuleArea::area, KAFKASIM_RELEASE since, ticket, before, after},
#include "core/base/rules.inc"
#undef RULE
};
#undef KAFKASIM_RELEASE

/// A rule that a bug-fix release of an older series also has.
struct Backport {
  bool Rules::*member;
  Release since;
};

constexpr Backport kBackports[] = {{&Rules::follower_drops_newer_epochs, {3, 9, 1}},
                                   {&Rules::fixed_heartbeat_retry, {3, 9, 2}},
                                   {&Rules::cleaner_keeps_last_batch, {3, 9, 2}}};

}  // namespace

std::string release_name(Release release) {
  const std::string name = std::to_string(release.major_number) + "." + std::to_string(release.minor_number);
  return release.patch_number == 0 && release != Release{0, 10, 0} ? name
                                                                   : name + "." + std::to_string(release.patch_number);
}

std::span<const NamedRule> named_rules() { return kNamedRules; }

Rules rules_of(Release release) {
  Rules rules;
  rules.release = release;
  for (const NamedRule& rule : kNamedRules) rules.*rule.member = release >= rule.since;
  const Release series{release.major_number, release.minor_number};
  for (const Backport& backport : kBackports)
    if (series <= backport.since && backport.since <= release) rules.*backport.member = true;
  return rules;
}

}  // namespace kafkasim
