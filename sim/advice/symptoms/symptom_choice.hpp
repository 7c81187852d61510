// Finds the symptom of a run that a subject of `why` stands for.
#pragma once

#include <optional>
#include <string>

#include "sim/advice/symptoms/subject.hpp"

namespace kafkasim::sim {

/// Returns nothing if the run does not have it. An empty `client` means any client. Without a subject, it is a failed
/// expectation, or else the first of Result::problems.
std::optional<Symptom> asked_symptom(const Result& result, const WhySubject& subject, const std::string& client);

/// The same for a kind of symptom. `number` is as in WhySubject.
std::optional<Symptom> named_symptom(const Result& result, SymptomKind asked_kind, std::size_t number,
                                     const std::string& client);

/// The symptom behind the figure's highest value, or else the closest one. Returns nothing if the value is 0, or if the
/// figure is no harm.
std::optional<Symptom> figure_symptom(const Result& result, Figure figure, const std::string& client);

/// The symptom that stands for an entry of Result::problems. select() returns the finding of its largest part.
Symptom problem_symptom(const Result& result, const Problem& problem);

/// The client that is most affected by this kind of symptom. Empty if no client is affected.
std::string most_affected_client(const Result& result, SymptomKind kind);

}  // namespace kafkasim::sim
