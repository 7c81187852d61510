#include "core/protocol/batch.hpp"

namespace kafkasim {

Batch marker_batch(const TransactionMarker& marker, ProducerEpoch epoch) {
  Batch batch;
  batch.set_records(1);
  batch.size_bytes = kMarkerBytes;
  batch.producer_id = marker.producer_id;
  batch.producer_epoch = epoch;
  batch.kind = Batch::Kind::control;
  batch.transactional = true;
  batch.contents = RecordContentsPtr{marker};
  return batch;
}

}  // namespace kafkasim
