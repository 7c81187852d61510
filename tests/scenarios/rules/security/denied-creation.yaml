name: without Create on the cluster, an automatic creation needs Create on the topic
cluster: { config: { auto.create.topics.enable: true } }
topics: { other: {} }
producers: { creator: { topic: fresh } }
timeline:
  - { acl: topic fresh, deny: [create] }
  - { send: creator, records: 1, gets: TopicAuthorizationException }
expect:
  - acked(creator) == 0
