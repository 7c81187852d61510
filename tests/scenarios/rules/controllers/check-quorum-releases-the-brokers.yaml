# KAFKA-15489 (3.7): a leader without a majority resigns. Before, the brokers stayed with it and were fenced.
name: brokers leave a leader that is cut off from the other voters only with check-quorum
duration: 30s
cluster: { controllers: 3 }
topics: { t: {} }
timeline:
  - { at: 2s, cut: controller 101, from: [controller 102, controller 103], for: 25s }
variants:
  with-check-quorum: { kafka: "3.7" }
  without-check-quorum: { kafka: "3.6" }
expect:
  - with-check-quorum: [fenced(broker 1) never]
  - without-check-quorum: [fenced(broker 1) at 26s]
