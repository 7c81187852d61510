# A sentence must not say that the crashed broker kept its role after the deletion.
name: a topic is deleted while its leader or its follower is down
start: warm
duration: 25s
topics: { t: { assignment: [[1, 2, 3]] } }
producers: { p: { topic: t, rate: 20/s } }
timeline:
  - { id: fault, at: 5s, crash: broker 1, for: 14s }
  - { at: 11s, delete_topic: t }
variants:
  its-leader: {}
  its-follower: { timeline.fault.crash: broker 3 }
  no-new-topic: { cluster.config.auto.create.topics.enable: false }
