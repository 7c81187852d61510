// Chooses the values of a topic that no file creates.
#pragma once

#include "sim/import/cluster_plan.hpp"

namespace kafkasim::sim {

/// Guesses the replicas and min.insync.replicas, so that the topic survives the loss of a broker if the cluster has
/// enough brokers. The topic keeps each default of the brokers that the files decide, even if it is harmful.
void guess_replication(ImportedTopic& topic, const ImportedConfig& imported, const ClusterPlan& plan);

/// Gives the topic a partition for each of so many consumers, unless the files decide the brokers' num.partitions.
void guess_partitions(ImportedTopic& topic, int consumers, const ImportedConfig& imported, const ClusterPlan& plan);

/// Adds replicas or lowers min.insync.replicas if the defaults of the brokers would reject each write with acks=all.
void make_writable(ImportedTopic& topic, ImportedConfig& imported, const ClusterPlan& plan);

}  // namespace kafkasim::sim
