#include "tests/chaos/wait_property.hpp"

#include <algorithm>

#include "sim/common/text/number_format.hpp"
#include "sim/present/terminal/summary_text.hpp"
#include "sim/record/result/table/measurements.hpp"
#include "tests/chaos/properties.hpp"

namespace kafkasim::chaos {
namespace {

void require_of_wait(bool holds, const std::string& problem, ExplanationCheck& check) {
  check.compared.emplace_back("waits");
  if (!holds) check.problems.push_back(violation("waits", problem));
}

// Result has the longest outage and the longest pause of each client. The other waits can follow from those.
void longest_waits_are_printed(const sim::Result& result, ExplanationCheck& check) {
  const std::string text = sim::result_text({result}, {.columns = 1000, .all_figures = true});
  for (const sim::FigureValue& value : sim::figure_values(result)) {
    const sim::DeliveryFigures* group = find_figures(result.delivery, value.client);
    const Duration time{value.amount};
    if ((value.figure != sim::Figure::outage && value.figure != sim::Figure::pause) ||
        time < result.shortest_unusual_wait || (group != nullptr && group->is_scripted))
      continue;
    require_of_wait(text.contains(" " + sim::short_duration(time)), "Result lacks a wait of " + value.client, check);
  }
}

void causes_lie_in_the_run(const sim::Result& result, ExplanationCheck& check) {
  for (const sim::Problem& problem : result.problems)
    for (const sim::ProblemPart& part : problem.parts)
      for (const sim::ProblemCause& cause : part.causes)
        require_of_wait(cause.span.begin <= cause.span.end && cause.span.end <= kStart + result.simulated,
                        "the times of this cause are not in the run: " + cause.sentence.text(), check);
}

}  // namespace

void check_waits(const sim::Result& result, ExplanationCheck& check) {
  longest_waits_are_printed(result, check);
  causes_lie_in_the_run(result, check);
}

}  // namespace kafkasim::chaos
