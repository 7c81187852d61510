// The table of all APIs. message.hpp derives Request, Response and their properties from it.
//
// A row is API(name, key, handler):
// - name: Kafka's name. The structs <name>Request and <name>Response must be declared in a *_messages.hpp file.
// - key: Kafka's API key.
// - handler: the component that responds; see ApiHandler.
//
// Add new rows at the end. kafka_api_name() uses the first row with a key, so Fetch must precede MetadataFetch.
API(Produce, 0, broker)
API(Fetch, 1, broker)
API(ListOffsets, 2, broker)
API(OffsetForLeaderEpoch, 23, broker)
API(Metadata, 3, broker)
API(InitProducerId, 22, coordinator)  // without a transactional id, the broker responds itself
API(FindCoordinator, 10, broker)
API(JoinGroup, 11, coordinator)
API(SyncGroup, 14, coordinator)
API(Heartbeat, 12, coordinator)
API(LeaveGroup, 13, coordinator)
API(OffsetCommit, 8, coordinator)
API(OffsetFetch, 9, coordinator)
API(BrokerRegistration, 62, controller)
API(BrokerHeartbeat, 63, controller)
API(AlterPartition, 56, controller)
API(AllocateProducerIds, 67, controller)
API(MetadataFetch, 1, controller)  // in Kafka, this is a Fetch of the metadata log
API(ElectLeaders, 43, forwarded)
API(CreateTopics, 19, forwarded)
API(CreatePartitions, 37, forwarded)
API(IncrementalAlterConfigs, 44, forwarded)
API(ApiVersions, 18, broker)
API(AddPartitionsToTxn, 24, coordinator)
API(AddOffsetsToTxn, 25, coordinator)
API(EndTxn, 26, coordinator)
API(WriteTxnMarkers, 27, broker)
API(TxnOffsetCommit, 28, coordinator)  // Broker::on_request verifies the transaction, and bypasses the routing
API(DeleteRecords, 21, broker)
API(DeleteGroups, 42, coordinator)
API(AlterPartitionReassignments, 45, forwarded)
API(ShareGroupHeartbeat, 76, share)
API(ShareFetch, 78, share)
API(ShareAcknowledge, 79, share)
API(InitializeShareGroupState, 83, share)
API(ReadShareGroupState, 84, share)
API(WriteShareGroupState, 85, share)
API(ConsumerGroupHeartbeat, 68, coordinator)
API(DeleteTopics, 20, forwarded)
API(UnregisterBroker, 64, forwarded)
API(Vote, 52, controller)
API(BeginQuorumEpoch, 53, controller)
API(EndQuorumEpoch, 54, controller)
API(LeaderAndIsr, 4, zookeeper_mode)
API(StopReplica, 5, zookeeper_mode)
API(UpdateMetadata, 6, zookeeper_mode)
API(ControlledShutdown, 7, zookeeper_mode)
API(ZooKeeperPing, -1, zookeeper)  // the requests to ZooKeeper have no API key in Kafka
API(ZooKeeperOperation, -2, zookeeper)
API(UpdateFeatures, 57, forwarded)
