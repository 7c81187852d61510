// Finds the symptom of a run that a subject of `why` stands for.
#pragma once

#include <optional>
#include <string>

#include "sim/advice/symptoms/subject.hpp"

namespace kafkasim::sim {

/// The symptom that the subject stands for. Returns nothing if the run does not have that symptom. An empty `client`
/// means any client. An empty subject stands for a failed expectation, or else for the first of Result::problems.
std::optional<Symptom> asked_symptom(const Result& result, const WhySubject& subject, const std::string& client);

/// The symptom that the name of a kind stands for. If the kind has not occurred, a related kind can answer, such as
/// `failed` for `lost`. `number` is 2 for the second outage or pause of the run, and 0 for the longest.
std::optional<Symptom> named_symptom(const Result& result, SymptomKind asked_kind, std::size_t number,
                                     const std::string& client);

/// The figure that `named` means for this client. The metrics `missing` and `twice` name figures of a pipeline. They
/// mean the corresponding figures of a group if the client is no pipeline.
Figure figure_for_client(const Result& result, Figure named, const std::string& client);

/// The symptom behind the highest value of a figure of the summary. If Result::problems does not list the figure, a
/// symptom of the same kind answers. Returns nothing if the value is 0, or if the figure measures no problem.
/// For the sum of a group's missing records, Symptom::figure is the most frequent reason.
std::optional<Symptom> figure_symptom(const Result& result, Figure figure, const std::string& client);

/// The symptom that stands for an entry of Result::problems. select() returns the finding of its largest part.
Symptom problem_symptom(const Result& result, const Problem& problem);

/// The client that is most affected by this kind of symptom. Empty if no client is affected.
std::string most_affected_client(const Result& result, SymptomKind kind);

}  // namespace kafkasim::sim
