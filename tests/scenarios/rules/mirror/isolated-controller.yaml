# The isolated controller fences all brokers, but no broker learns of it. The leader keeps serving every consumer, and
# the mirror is a consumer.
name: A mirror keeps fetching while the controller is isolated
duration: 40s
topics: { t: { assignment: [[1, 2]] } }
producers: { p: { topic: t, rate: 10/s, count: 250 } }
consumers: { g: { topics: [t], config: { auto.offset.reset: earliest } } }
mirror: { topics: [t], groups: [g] }
timeline:
  - { at: 5s, isolate: controller }
  - { at: 30s, crash: all brokers }
  - { at: 32s, fail_over: clients, offsets: earliest }
variants:
  all-brokers: {}
  only-the-replicas:
    timeline:
      - { at: 5s, cut: [broker 1, broker 2], from: controller }
      - { at: 30s, crash: all brokers }
      - { at: 32s, fail_over: clients, offsets: earliest }
expect:
  - acked(p) == 250
  - lost(p) == 0
  - redelivered(g) == 250
