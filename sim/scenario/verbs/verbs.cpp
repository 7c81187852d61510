#include "sim/scenario/verbs/verbs.hpp"

#include <array>
#include <cstddef>
#include <iterator>

#include "core/base/lookup.hpp"
#include "sim/scenario/model/all_verbs.hpp"

namespace kafkasim::sim {
namespace {

// Whether the verb has keys other than `for` and `gets`, or a value other than targets.
template <class Type>
constexpr bool has_parameters() {
  for (std::size_t i = 1; i < std::size(Type::kKeys); ++i)
    if (!Type::kKeys[i].path.ends_with("/for") && !Type::kKeys[i].path.ends_with("/gets")) return true;
  return Type::kKeys[0].kind != ValueKind::targets;
}

template <class Type>
void create_action(Entry& entry, [[maybe_unused]] ActionReader* in) {
  [[maybe_unused]] Type& action = entry.emplace<Type>();
  if constexpr (requires { action.read(*in); }) {
    if (in != nullptr) action.read(*in);
  } else {
    static_assert(!has_parameters<Type>(), "a verb with parameters needs read()");
  }
}

template <class... Verbs>
constexpr std::array<VerbReader, sizeof...(Verbs)> readers_of(VerbList<Verbs...> /*list*/) {
  return {VerbReader{&Verbs::kVerb, create_action<Verbs>}...};
}

constexpr auto kVerbReaders = readers_of(kAllVerbs);

}  // namespace

std::span<const VerbReader> verb_readers() { return kVerbReaders; }

const VerbReader* find_verb(std::string_view name) {
  return find_element(kVerbReaders, [&](const VerbReader& reader) { return reader.verb->name == name; });
}

}  // namespace kafkasim::sim
