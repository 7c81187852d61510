// Words the answer of `kafkasim why`, and lays it out for the terminal.
#pragma once

#include <string>
#include <vector>

#include "sim/advice/why/answer.hpp"

namespace kafkasim::sim {

/// Describes the outcome and the weakened guarantee of a remedy. Empty if the scenario is invalid with the change.
/// `figures` are further remarks.
Message outcome_message(const Remedy& remedy, SymptomKind kind, const std::vector<Message>& figures = {});
/// The measured costs and the general risks of a remedy that has an effect, as sentences.
std::vector<std::string> remedy_warnings(const Remedy& remedy);
/// The best remedy comes first, and those that weaken a guarantee come last.
std::vector<const Remedy*> in_order_of_use(const std::vector<Remedy>& remedies);

/// Gives the parts of the text in their order, each as soon as the answer has what it needs.
class AnswerText {
 public:
  /// `all` adds the small parts of a sum, the events, the whole history of a record, and the changes without effect.
  AnswerText(const Answer& answer, std::size_t columns, bool is_whole)
      : answer_{answer}, columns_{columns}, all_{is_whole} {}

  /// The harm and its causes. It needs no rerun.
  std::string harm() const;
  /// What the reruns without each fault show, and then the events and the record.
  std::string evidence() const;
  /// The results of some more changes.
  std::string changes(const std::vector<Remedy>& remedies);
  /// The changes without effect, and the notes.
  std::string end();

 private:
  std::string paragraph(const std::string& text, std::size_t indent) const;
  std::string timed_line(Instant at, const std::string& text) const;
  std::string events() const;
  std::string record() const;
  std::string heading();
  std::string change(const Remedy& remedy);
  std::string notes() const;

  const Answer& answer_;
  std::size_t columns_;
  bool all_;
  bool has_heading_ = false;
  std::size_t shown_ = 0, gains_ = 0, fixes_ = 0;  // the printed changes: all, those that help, and those that suffice
  std::size_t hidden_ = 0, further_gains_ = 0;     // the other changes: those without effect, and those that help
};

}  // namespace kafkasim::sim
