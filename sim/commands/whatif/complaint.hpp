// What the user asks about: a kind of harm, an expectation or one record. And the finding that answers it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "sim/record/result/result.hpp"

namespace kafkasim::sim {

/// "lost", "outage:2", "expectation:1", "3", "orders-0@42", "checkout#4711".
struct AskedFor {
  std::optional<SymptomKind> kind;
  std::size_t number = 0;       // outage:2 is the second of the run; 0: the longest
  std::size_t expectation = 0;  // from 1; 0: none
  std::string record;           // as written
};
struct ReadSubject {
  AskedFor asked;
  std::string problem;
};
ReadSubject read_subject(std::string_view text);

struct Complaint {
  SymptomKind kind = SymptomKind::lost;
  std::string of{};                          // a producer or a group
  std::size_t number = 0;                    // as above
  std::optional<std::size_t> expectation{};  // in Result::expectations; a fix must make it pass
  std::string expected{};                    // its text
  bool too_little = false;                   // it expects more of the harm than there was, so nothing is to be fixed
  bool unrelated = false;                    // it measures no harm
  std::optional<Finding::Scope> scope{};     // of lag and latency
  // The one outage or pause by which reruns are judged.
  std::string partition{};
  Instant from = kNever, to = kNever;
};

/// The finding that explains most of a complaint.
struct Selection {
  const Finding* finding = nullptr;    // null: there is none
  std::int64_t share = 0, of_all = 0;  // the records with its cause, and with any
};
Selection select(const Result& result, const Complaint& complaint);

/// The complaint's expectation in any run of the scenario. Null if it has none, or the timeline did not reach it.
const ExpectationResult* expectation_of(const Result& result, const Complaint& complaint);

/// How much of the harm the metrics show.
std::int64_t amount(const Result& result, const Complaint& complaint);

/// Whether the longest wait of a group's records is only the time until the group first started.
bool only_waits_for_its_start(const Result& result, const std::string& group, Duration longest);

/// Whether a lag is only what the group consumes between two commits.
bool keeps_up(const Result& result, std::string_view group, std::int64_t lag);

/// expectation_subject.cpp: the harm that an expectation measures, and whose it is.
Complaint about(const Result& result, std::size_t expectation);

/// A harm that the user names. Nothing if the client, or any client if `of` is empty, did not have it.
std::optional<Complaint> named_harm(const Result& result, SymptomKind asked_kind, std::size_t number,
                                    const std::string& of);

/// A failed expectation, or else the most serious harm. Nothing if all expectations pass and there is no harm.
std::optional<Complaint> worst(const Result& result, const std::string& of);

/// The client that had most of a harm. Empty if none had any.
std::string sufferer(const Result& result, SymptomKind kind);

}  // namespace kafkasim::sim
