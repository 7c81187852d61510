// Steps of a pipeline's loop: what it makes of its records, and when output and offsets count (see PipelineSpec).
// INVARIANT of the loop: it stands in Step::processing while it waits for the producer in its process, or in its
// rebalance listener, and whatever it waits for wakes it.
#pragma once

#include "sim/run/world/world.hpp"

namespace kafkasim::sim {

// --- asked by the loop of every consumer: false for those that are no pipeline ---------------------------------------

/// Before poll(): initTransactions() has not returned, or a transaction that is old enough, or has nothing more to
/// come, ends first.
bool waits_before_poll(World& world, ConsumerDriver& driver);
/// Before partitions are given up their offsets are committed, and so the transaction ends.
bool waits_before_rebalance(World& world, ConsumerDriver& driver);
/// Before the next record: the thread stands in send(), or has a transaction to end.
bool waits_for_producer(const World& world, const ConsumerDriver& driver);

// --- the pipeline's own ----------------------------------------------------------------------------------------------

/// A record is worked through: its output is handed over.
void produce(World& world, ConsumerDriver& driver, const RecordInHand& record);
/// Its thread has nothing in hand: a call of the producer, the next record or the next poll.
void pipeline_goes_on(World& world, ConsumerDriver& driver);
/// The answer to an output.
void output_answered(ConsumerDriver& driver, std::int64_t number, ErrorCode error);
/// What a call of the loop on its producer came to.
void producer_returned(World& world, ProducerDriver& sender, Verb call, ErrorCode error);
/// The producer has started, or a send() that blocked has returned.
void producer_ready(World& world, const ProducerDriver& sender);

}  // namespace kafkasim::sim
