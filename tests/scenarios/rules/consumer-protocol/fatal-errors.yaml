name: poll() throws a fatal heartbeat error once, and the member never joins
# AbstractHeartbeatRequestManager.handleFatalFailure.
# warning: group.consumer.assignors
# warning: group.coordinator.rebalance.protocols
topics: { t: { partitions: 2 } }
consumers:
  g:
    topics: [t]
    members: { 1: { start: 0s, config: { group.protocol: classic } }, 2: { start: 5s } }
    on.error: retry
    config: { group.protocol: consumer }
duration: 20s
variants:
  full: { cluster.config.group.consumer.max.size: 1 }
  assignor: { cluster.config.group.consumer.assignors: range, consumers.g.members.2.config.group.remote.assignor: uniform }
  disabled: { cluster.config.group.coordinator.rebalance.protocols: classic }
  no-migration: { cluster.config.group.consumer.migration.policy: disabled }
expect:
  - full: exceptions(g/2, GroupMaxSizeReachedException) == 1
  - assignor: exceptions(g/2, UnsupportedAssignorException) == 1
  - disabled: exceptions(g/2, UnsupportedVersionException) == 1
  - no-migration: exceptions(g/2, GroupIdNotFoundException) == 1
  - exceptions(g) == 1
  - members(g) == 1
  - count(assignment(g/1)) == 2
