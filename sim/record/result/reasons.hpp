// Reads, shortens and edits the reasons of a finding or a key event, and writes them as sentences.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "sim/record/result/finding.hpp"

namespace kafkasim::sim {

/// A clause of a reason, and the step of a wait that contains it.
struct ReasonClause {
  const Message* clause = nullptr;
  const Message* step = nullptr;  // null if the clause stands alone
};

/// The clauses of `reasons` in their order, without the messages that only group them. They point into `reasons`.
std::vector<ReasonClause> reason_clauses(const std::vector<Message>& reasons);

/// One clause that joins the others with "and".
Message conjunction(const std::vector<Message>& parts);

/// Whether the clause names a fault.
bool names_fault(const Message& clause);

/// Whether the clause states something that lasts, and not an event or a constant fact.
bool is_state(const Message& clause);

/// One clause for each name of a clause that names several hosts or partitions.
std::vector<Message> single_clauses(const Message& clause);

/// Removes the single clauses that `unwanted` accepts. The cause becomes unknown if its own clause is among them.
void remove_clauses(Explanation& explanation, const std::function<bool(const Message&)>& unwanted);

/// The reason for the summary: the clause that states the cause, and then the faults or one more clause.
Message brief_reason(const Explanation& explanation);

/// A reason of one clause as it is, and any other as two sentences.
std::string reason_text(const Message& reason);

/// One sentence for each clause.
std::string reason_sentences(const std::vector<Message>& reasons);

}  // namespace kafkasim::sim
