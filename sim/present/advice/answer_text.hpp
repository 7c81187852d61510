// Lays out the answer of `kafkasim why` for the terminal.
#pragma once

#include <string>
#include <vector>

#include "sim/advice/why/answer.hpp"

namespace kafkasim::sim {

/// Gives the parts of the text in their order, each as soon as the answer has what it needs.
class AnswerText {
 public:
  /// `is_whole` adds the small parts of a sum, the events, the whole history of a record, and the changes without
  /// effect.
  AnswerText(std::size_t columns, bool is_whole) : columns_{columns}, all_{is_whole} {}

  /// The harm and its causes. It needs no rerun.
  std::string harm(const Answer& answer) const;
  /// What the reruns without each fault show, and then the events and the record.
  std::string evidence(const Answer& answer) const;
  /// The results of some more changes.
  std::string changes(const Answer& answer, const std::vector<Remedy>& remedies);
  /// The changes without effect, and the notes.
  std::string end(const Answer& answer);

 private:
  std::string paragraph(const std::string& text, std::size_t indent) const;
  std::string timed_line(Instant at, const std::string& text) const;
  std::string events(const Answer& answer) const;
  std::string record(const Answer& answer) const;
  std::string heading();
  std::string change(const Answer& answer, const Remedy& remedy);
  std::string notes(const Answer& answer) const;

  std::size_t columns_;
  bool all_;
  bool has_heading_ = false;
  std::size_t shown_ = 0, gains_ = 0, fixes_ = 0;  // the printed changes: all, those that help, and those that suffice
  std::size_t hidden_ = 0, further_gains_ = 0;     // the other changes: those without effect, and those that help
};

}  // namespace kafkasim::sim
