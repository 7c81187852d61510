// Splits an error message of the form "PROBLEM; ADVICE". A reader proposes a replacement by ending the message with
// "did you mean 'X'?" or "write X". This is the only code that depends on these forms.
#pragma once

#include <string>
#include <string_view>

namespace kafkasim::sim {

struct MessageParts {
  std::string problem;           // the message without any advice
  std::string subject;           // the first text in quotes in the problem
  std::string proposal;          // X; empty if the advice is prose or has a placeholder
  std::string without_proposal;  // the message without the clause that has X
  bool is_guess = false;         // X comes from "did you mean"
};
MessageParts parts_of_message(std::string_view message);

}  // namespace kafkasim::sim
