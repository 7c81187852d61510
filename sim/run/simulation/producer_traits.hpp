// What a producer can do in a run, as far as its scenario shows. A run records less about a producer that does less.
#pragma once

#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

bool may_have_keys(const Scenario& scenario, const ProducerSpec& producer);
/// Whether its application can pass a record to send() a second time.
bool may_resend(const Scenario& scenario, const ProducerSpec& producer);
/// Whether each of its keys has one partition, whose batches get the records in the order of their numbers.
bool keeps_keys_together(const Scenario& scenario, const ProducerSpec& producer);

}  // namespace kafkasim::sim
