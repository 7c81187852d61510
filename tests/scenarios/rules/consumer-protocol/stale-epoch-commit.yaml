name: commitSync() of a static member that exceeded max.poll.interval.ms fails, and the member keeps its partitions
# C-68, C-69: the member has sent epoch -2, so its commit has no epoch and gets STALE_MEMBER_EPOCH.
topics: { t: { partitions: 2, preload: { records: 100 } } }
consumers:
  g:
    topics: [t]
    static: true
    process: manual
    commit: none
    config: { group.protocol: consumer, auto.offset.reset: earliest, max.poll.interval.ms: 6000 }
timeline:
  - { poll: g/1, timeout: 5s }
  - { wait: 12s }
  - { expect: ["members(g) == 1", "member_epoch(g/1) == none"] }
  - { commit: g/1, gets: CommitFailedException }
  - { commit: g/1, async: true, gets: StaleMemberEpochException }
  - { poll: g/1, timeout: 5s }
  - { commit: g/1, gets: ok }
  - expect: ["group_epoch(g) == 2", "callbacks(g/1, lost) == 1", "count(assignment(g/1)) == 2"]
