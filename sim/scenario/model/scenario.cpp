#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

Scenario::Scenario() = default;
DEFINE_SPECIAL_MEMBERS(Scenario)

Entry::Entry() = default;
DEFINE_SPECIAL_MEMBERS(Entry)

ProducerSpec::ProducerSpec() = default;
DEFINE_SPECIAL_MEMBERS(ProducerSpec)

MemberSpec::MemberSpec() = default;
DEFINE_SPECIAL_MEMBERS(MemberSpec)

GroupSpec::GroupSpec() = default;
DEFINE_SPECIAL_MEMBERS(GroupSpec)

}  // namespace kafkasim::sim
