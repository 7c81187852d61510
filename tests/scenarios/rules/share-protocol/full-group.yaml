name: a member that exceeds group.share.max.size gets one exception and never joins
cluster: { config: { group.share.max.size: 1 } }
topics: { t: { partitions: 1 } }
consumers:
  s: { topics: [t], share: true, members: 2, process: manual }
timeline:
  - { poll: s/1, timeout: 1s }
  - { wait: 2s }
  - { poll: s/2, timeout: 1s, gets: GroupMaxSizeReachedException }
  - { poll: s/2, timeout: 1s, gets: ok }
expect:
  - members(s) == 1
