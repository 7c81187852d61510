// Who asks: every asker has luck of its own, so that what is added to a scenario leaves the others' draws alone.
#pragma once

#include <boost/container/stable_vector.hpp>
#include <concepts>
#include <cstdint>
#include <map>
#include <string_view>

#include "core/base/choices.hpp"
#include "core/base/fields.hpp"
#include "core/base/special_members.hpp"
#include "sim/run/kernel/chooser.hpp"

namespace kafkasim::sim {

/// Somebody who asks: a host, one direction of a conversation, a disk, an entry of the timeline. Only its name decides
/// what it draws; the number is looked up once and kept with what it stands for.
using Asker = std::uint32_t;

class Luck {
 public:
  virtual ~Luck() = default;
  /// The asker of that name, the same one each time.
  virtual Asker asker(std::string_view name) = 0;
  virtual Choices& of(Asker asker) = 0;
};

/// Runs.
class SeededLuck final : public Luck {
 public:
  SPECIAL_MEMBERS(SeededLuck);

  explicit SeededLuck(std::uint64_t seed = 0);
  Asker asker(std::string_view name) override;
  /// Stays where it is while askers are added.
  SeededChooser& of(Asker asker) override { return choosers_[asker]; }

  FIELDS(seed_, numbers_, choosers_)
  template <std::same_as<SeededLuck> Self>  // a template, so that only the tests that compare compile it
  friend bool operator==(const Self& a, const Self& b) {
    return a.seed_ == b.seed_ && a.numbers_ == b.numbers_ && a.choosers_ == b.choosers_;
  }

 private:
  std::uint64_t seed_;
  std::map<std::uint64_t, Asker> numbers_;                   // by the name's hash
  boost::container::stable_vector<SeededChooser> choosers_;  // [asker]
};

}  // namespace kafkasim::sim
