# A consumer that was removed from its group wakes up and commits an old offset. Is the commit accepted?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: stale offset commit, generation id, commit fencing, assign vs subscribe, committed offset goes backwards
# keywords: CommitFailedException, ILLEGAL_GENERATION, UNKNOWN_MEMBER_ID, manual assignment, zombie commit
name: A commit from an old generation is rejected; with assign() the last commit wins
about: |
  Not if it uses subscribe(). The first consumer is frozen for a minute, and the second takes over its partition and
  commits offset 200. The first then commits 150 with an outdated generation and gets CommitFailedException. Consumers
  that use assign() are not group members and have no generation, so they are not fenced. The last commit wins, and the
  committed offset goes back to 150.
topics:
  orders: { assignment: [[1, 2, 3]], preload: { records: 200, spacing: 1s } }
consumers:
  billing: { topics: [orders], process: manual, commit: none, config: { auto.offset.reset: earliest, max.poll.records: 200 } }
  loose: { assign: [orders-0], members: 2, process: manual, config: { auto.offset.reset: earliest, max.poll.records: 200, auto.commit.interval.ms: 600000 } }
timeline:
  - { poll: billing/1, timeout: 10s }
  - { freeze: billing/1, for: 60s }
  - { join: billing }
  - { poll: billing/2, timeout: 55s }
  - { commit: billing/2, offsets: { orders-0: 200 }, gets: ok }
  - { wait: 20s }                                   # billing/1 has resumed by then
  - { commit: billing/1, offsets: { orders-0: 150 }, gets: CommitFailedException }
  - { poll: [loose/1, loose/2] }
  - { commit: loose/2, offsets: { orders-0: 200 }, gets: ok }
  - { commit: loose/1, offsets: { orders-0: 150 }, gets: ok }
expect:
  - committed(billing, orders-0) == 200
  - committed(loose, orders-0) == 150
  - redelivered(billing) == 200
labels: { billing: consumers that use subscribe(), loose: consumers that use assign() }
ask:
  - question: >-
      A consumer of group billing is frozen for a minute. Another takes over its partition and commits 200. The first
      resumes and commits 150. What is the committed offset?
    answers:
      - 150, the later commit: committed(billing, orders-0) == 150
      - 200, the earlier commit: committed(billing, orders-0) == 200
    overlooked: The commit carries an outdated group generation.
    next: What happens with assign() instead of subscribe()?
    next.answer: >-
      The late commit is accepted, and the committed offset goes back to 150. Consumers that use assign() are not group
      members and have no generation, so the coordinator cannot fence them.
show:
  - committed offset with subscribe(), after a commit of 200 and a late commit of 150: committed(billing, orders-0)
  - committed offset with assign(), after the same commits: committed(loose, orders-0)
plots: [values]
