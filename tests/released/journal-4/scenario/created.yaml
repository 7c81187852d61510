name: a topic that a client creates, and its failover
cluster: { config: { default.replication.factor: 3 } }
