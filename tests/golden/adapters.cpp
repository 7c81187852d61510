#include "tests/golden/adapter.hpp"

namespace kafkasim::golden {

const std::vector<Adapter>& adapters() {
  static const std::vector<Adapter> kAll = {
      assignor_sequences_adapter(), assignors_adapter(),  classic_group_adapter(),   compaction_adapter(),
      consumer_adapter(),           controller_adapter(), delayed_adapter(),         election_adapter(),
      epoch_cache_adapter(),        isr_hw_adapter(),     list_offsets_adapter(),    offsets_adapter(),
      placement_adapter(),          producer_adapter(),   producer_state_adapter(),  producer_transactions_adapter(),
      retention_adapter(),          truncation_adapter(), txn_coordinator_adapter(), consumer_group_adapter(),
      reconcile_adapter(),
  };
  return kAll;
}

}  // namespace kafkasim::golden
