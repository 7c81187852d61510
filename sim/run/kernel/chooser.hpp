// The three ways to answer an open question: by seed, by script, by walking through all answers.
#pragma once

#include <array>
#include <boost/container/map.hpp>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

#include "core/base/choices.hpp"
#include "core/base/dense_map.hpp"
#include "core/base/fields.hpp"
#include "core/base/special_members.hpp"
#include "sim/run/kernel/random.hpp"

namespace kafkasim::sim {

inline constexpr std::size_t kChoiceKinds = static_cast<std::size_t>(Choice::count);

/// The name of a kind of choice, and of its streams.
std::string_view name_of(Choice what);

/// Runs: the luck of one asker. Each kind of choice has a stream of its own, seeded by the run's seed, the asker's name
/// and the kind's, so that neither other askers nor other kinds of question move an answer.
class SeededChooser final : public Choices {
 public:
  SPECIAL_MEMBERS(SeededChooser);

  explicit SeededChooser(std::uint64_t seed = 0, std::string_view stream_name = "");
  std::uint64_t below(Choice what, std::uint64_t bound) override { return stream_of(what).below(bound); }
  std::uint64_t word(Choice what) override { return stream_of(what).below_greatest(); }
  Choices& about(std::string_view subject) override;

  FIELDS(key_, streams_, about_)
  NOT_STATE(places_)                           // an index of streams_
  template <std::same_as<SeededChooser> Self>  // a template, so that only the tests that compare compile it
  friend bool operator==(const Self& a, const Self& b) {
    return a.key_ == b.key_ && a.streams_ == b.streams_ && a.about_ == b.about_;
  }

 private:
  Stream& stream_of(Choice what) {
    const std::uint8_t place = places_[static_cast<std::size_t>(what)];
    return place == 0 ? begin_stream(what) : streams_.nth(place - 1U)->second;
  }
  Stream& begin_stream(Choice what);

  std::uint64_t key_;
  std::array<std::uint8_t, kChoiceKinds> places_{};     // by kind: where its stream is, from 1; 0: it has none yet
  DenseMap<Choice, Stream> streams_;                    // made at the first question
  boost::container::map<std::uint64_t, SeededChooser> about_;  // by the subject's hash
};

/// Tests and replays: the listed answers of each kind in turn, then its default.
class ScriptedChooser final : public Choices {
 public:
  /// Appends an answer. It must lie below the bound it will be asked with.
  ScriptedChooser& then(Choice what, std::uint64_t answer);
  /// What is answered when a kind's list is used up (0 unless set); brought below the bound as the greatest answer.
  ScriptedChooser& otherwise(Choice what, std::uint64_t answer);
  std::uint64_t below(Choice what, std::uint64_t bound) override;
  /// Every listed answer was asked for.
  bool used_up() const;

  FIELDS(scripts_)
  friend bool operator==(const ScriptedChooser& a, const ScriptedChooser& b) { return a.scripts_ == b.scripts_; }

 private:
  struct Script {
    std::vector<std::uint64_t> answers{};
    std::size_t used = 0;
    std::uint64_t otherwise = 0;
    FIELDS(answers, used, otherwise)
    friend bool operator==(const Script&, const Script&) = default;
  };
  std::array<Script, kChoiceKinds> scripts_{};
};

/// Small scopes, exhaustively. The first run answers 0 everywhere; next_run() moves on to the next combination:
///
///     EnumeratingChooser chooser;
///     do { explore(chooser); } while (chooser.next_run());
///
/// A run must be a function of its answers: the same answers bring the same questions.
class EnumeratingChooser final : public Choices {
 public:
  std::uint64_t below(Choice what, std::uint64_t bound) override;
  /// Begins the run with the next combination of answers. False when all have been walked.
  bool next_run();
  /// Runs begun so far.
  std::uint64_t runs() const { return runs_; }

  /// Answers of the current run up to now.
  std::vector<std::uint64_t> answers() const;

  FIELDS(path_, asked_, runs_)
  friend bool operator==(const EnumeratingChooser& a, const EnumeratingChooser& b) {
    return a.path_ == b.path_ && a.asked_ == b.asked_ && a.runs_ == b.runs_;
  }

 private:
  struct Step {
    Choice what = Choice::count;
    std::uint64_t bound = 0;
    std::uint64_t answer = 0;
    FIELDS(what, bound, answer)
    friend bool operator==(const Step&, const Step&) = default;
  };
  std::vector<Step> path_;  // the digits of a number that counts, each with its own base
  std::size_t asked_ = 0;
  std::uint64_t runs_ = 1;
};

}  // namespace kafkasim::sim
