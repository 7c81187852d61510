#include "sim/advice/why/asked_client.hpp"

#include <algorithm>
#include <vector>

#include "sim/common/util/output_error.hpp"
#include "sim/record/result/symptom_kind.hpp"
#include "sim/scenario/literals/hints.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

// The user can copy a figure from the summary, which puts a client, the producers of a group, or a word such as "each"
// in the parentheses. The result is empty if the parentheses name no client.
std::string client_in_subject(const WhySubject& subject, const Result& result) {
  for (const std::string& client : clients_of(result))
    if (subject.client == client || subject.client == say("summary.client.group-producers", {{"name", client}}))
      return client;
  return "";
}

// A member of a group, such as "billing/2", gives its group "billing". An instance of a producer, such as "checkout/2",
// is returned unchanged.
std::string client_of_option(const std::string& given, const Result& result) {
  const std::vector<std::string> known = clients_of(result);
  const std::string base_name = without_instance(given);
  if (!std::ranges::contains(known, base_name))
    throw OutputError{"there is no producer or group '" + given + "'" + hint(given, known)};
  const bool is_group = find_figures(result.delivery, base_name) != nullptr;
  return is_group ? base_name : given;
}

}  // namespace

std::string resolve_asked_client(const Result& result, const WhySubject& subject, const std::string& option_value) {
  if (option_value.empty()) return client_in_subject(subject, result);
  return client_of_option(option_value, result);
}

}  // namespace kafkasim::sim
