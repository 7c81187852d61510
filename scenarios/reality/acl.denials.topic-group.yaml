# yaml-language-server: $schema=../scenario.schema.json
name: one DENY entry also blocks the operations that it does not name
about: |
  With allow.everyone.if.no.acl.found a resource without ACLs is open. Its first ACL ends that, so DENY READ also blocks
  producers. A denied send affects neither the producer nor its other topics. A denied consumer's poll() throws.
  Access returns when the ACL is deleted.
# The recorded brokers used StandardAuthorizer. Each recorded client started after its ACL was added.
cluster: { brokers: 3, controllers: 1, config: { auto.create.topics.enable: true, allow.everyone.if.no.acl.found: true } }
topics:
  w: { assignment: [[1, 2, 3]] }
  r: { assignment: [[1, 2, 3]] }
  d: { assignment: [[1, 2, 3]] }
  other: { assignment: [[1, 2, 3]] }
producers:
  p: { principal: ANONYMOUS, topics: [w, other], start: manual, config: { linger.ms: 0 } }
  plain: { principal: ANONYMOUS, topic: w, start: manual, config: { linger.ms: 0, enable.idempotence: false } }
  acks0: { principal: ANONYMOUS, topic: w, start: manual, config: { linger.ms: 0, acks: 0, enable.idempotence: false } }
  to-r: { principal: ANONYMOUS, topic: r, start: manual, config: { linger.ms: 0 } }
  to-d: { principal: ANONYMOUS, topic: d, start: manual, config: { linger.ms: 0 } }
  to-new: { principal: ANONYMOUS, topic: new, start: manual, config: { linger.ms: 0 } }
consumers:
  r-sub: { principal: ANONYMOUS, topics: [r], start: 5s }
  r-fix: { principal: ANONYMOUS, assign: [r-0], start: 5s }
  d-sub: { principal: ANONYMOUS, topics: [d], start: 5s }
  d-fix: { principal: ANONYMOUS, assign: [d-0], start: 5s }
  closed: { principal: ANONYMOUS, topics: [other], start: 5s }
  closed-fix: { principal: ANONYMOUS, assign: [other-0], start: 5s }
  later: { principal: ANONYMOUS, assign: [r-0], start: 30s, config: { auto.offset.reset: earliest } }
timeline:
  - { id: deny-w, acl: topic w, principal: ANONYMOUS, deny: [write] }
  - { id: deny-r, acl: topic r, principal: ANONYMOUS, deny: [read] }
  - { id: deny-d, acl: topic d, principal: ANONYMOUS, deny: [describe] }
  - { id: deny-g, acl: group closed, principal: ANONYMOUS, deny: [read] }
  - { acl: group closed-fix, principal: ANONYMOUS, deny: [read] }
  - { acl: topic new, principal: ANONYMOUS, deny: [create] }
  - { wait: 2s }
  - { start: [p, plain, acks0, to-r, to-d, to-new] }
  - { send: p, topic: w, values: [x], gets: TopicAuthorizationException }
  - { send: p, topic: w, values: [x], gets: TopicAuthorizationException }
  - { send: p, topic: other, values: [fine], gets: ok }
  - { send: plain, values: [x], gets: TopicAuthorizationException }
  - { send: acks0, values: [x], gets: TopicAuthorizationException }
  - { send: acks0, values: [x], gets: TopicAuthorizationException }
  - { send: to-r, values: [x], gets: TopicAuthorizationException }       # DENY READ stops writers too
  - { send: to-d, values: [x], gets: TopicAuthorizationException }
  - { send: to-new, values: [x], gets: TopicAuthorizationException }
  - { at: 20s, undo: deny-r }
  - { wait: 2s }
  - { send: to-r, values: [after], gets: ok }
expect:
  - producer_epoch(p) == 0
  - values(other-0) == [fine]
  - values(r-0) == [after]
  - log_end(w-0) == 0
  - log_end(d-0) == 0
  - exceptions(r-sub, TopicAuthorizationException) == 1
  - exceptions(r-fix, TopicAuthorizationException) == 1
  - exceptions(d-sub, TopicAuthorizationException) == 1
  - exceptions(d-fix, TopicAuthorizationException) == 1
  - exceptions(closed, GroupAuthorizationException) == 1
  - exceptions(closed-fix, GroupAuthorizationException) == 1
  - not alive(closed/1)
  - read(later) == [after]
