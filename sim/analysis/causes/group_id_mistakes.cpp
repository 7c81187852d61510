#include "sim/analysis/causes/group_id_mistakes.hpp"

#include <algorithm>
#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include "sim/run/history/history.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

void find_missed_records(Analyzer& analyzer, const GroupSpec& group, const GroupHistory& history) {
  for (std::size_t i = 0; i < history.applications.size(); ++i) {
    const ApplicationDeliveries& own = history.applications[i];
    std::vector<std::string> others;
    for (std::size_t other = 0; other < history.applications.size(); ++other)
      if (const std::vector<HostIndex>& hosts = history.applications[other].members;
          std::ranges::find_first_of(hosts, own.receivers) != hosts.end())
        others.push_back(group.applications[other].name);
    const MessageArgument application{"application", group.applications[i].name};
    Finding finding{.kind = SymptomKind::skipped,
                    .client = group.name,
                    .symptom = {FindingType::missed, {{"group", group.name}, application}},
                    .amount = own.missed(),
                    .stamp = {own.first, 0},
                    .to = own.last,
                    .partitions = own.partitions,
                    .explanation = {.cause = Cause::shared_group_id},
                    .weight = 95};
    std::ranges::sort(finding.partitions);
    std::vector<std::string> members;
    for (const HostIndex member : own.members) members.push_back(analyzer.index.host_fact(member).name);
    Analyzer::cite(finding.explanation,
                   {"reason.other-application", {application, {"members", members}, {"others", others}}});
    analyzer.add(std::move(finding));
  }
}

void cite_new_group_id(const Analyzer& analyzer, HostIndex member, Instant at, Explanation& explanation) {
  Stamp started;
  for (const StartFact& start : analyzer.facts.starts)
    if (start.host == member && start.stamp.at <= at) started = start.stamp;
  explanation.cause = Cause::new_group_id;
  analyzer.cite(explanation, analyzer.index.outage_of(member, started.at - 1ns, started.at));
  Analyzer::cite(explanation, {StepKind::new_group_id,
                               {"position.new-group-id", {{"member", analyzer.index.name(member)}, {"at", started.at}}},
                               started,
                               {member}});
}

}  // namespace kafkasim::sim
