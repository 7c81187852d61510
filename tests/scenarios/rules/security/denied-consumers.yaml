name: poll() of each kind of consumer reports a denied topic or group, and the consumer recovers if it keeps polling
duration: 40s
topics: { t: { partitions: 2 }, u: { partitions: 1 } }
producers: { p: { topics: [t, u], rate: 10/s } }
consumers:
  classic: { topics: [t], principal: app, config: { auto.offset.reset: earliest } }
  next: { topics: [t], principal: app, config: { group.protocol: consumer, auto.offset.reset: earliest } }
  retrying: { topics: [t], principal: app, on.error: retry, poll.every: 100ms, config: { auto.offset.reset: earliest } }
  native: { topics: [t], principal: app, client: librdkafka, on.error: retry, config: { auto.offset.reset: earliest } }
  other: { topics: [t], config: { auto.offset.reset: earliest } }
  no-join: { topics: [u], start: 12s }
  no-heartbeat: { topics: [u], start: 12s, config: { group.protocol: consumer } }
  no-lookup: { topics: [u], start: 12s }
  no-share: { topics: [u], start: 12s, share: true }
timeline:
  - { at: 10s, acl: topic t, principal: app, deny: [read], for: 5s }
  - { at: 10s, acl: group no-join, deny: [read] }
  - { at: 10s, acl: group no-heartbeat, deny: [read] }
  - { at: 10s, acl: group no-lookup, deny: [all] }
  - { at: 10s, acl: group no-share, deny: [read] }
expect:
  - exceptions(classic, TopicAuthorizationException) >= 1
  - exceptions(next, TopicAuthorizationException) >= 1
  - not alive(classic/1)
  - not alive(next/1)
  - exceptions(retrying, TopicAuthorizationException) > 10
  - exceptions(native, TOPIC_AUTHORIZATION_FAILED) == 1
  - unread(retrying) == 0
  - unread(native) == 0
  - unread(other) == 0
  - exceptions(other, TopicAuthorizationException) == 0
  - exceptions(no-join, GroupAuthorizationException) == 1
  - exceptions(no-heartbeat, GroupAuthorizationException) == 1
  - exceptions(no-lookup, GroupAuthorizationException) == 1
  - exceptions(no-share, GroupAuthorizationException) == 1
