# How do I find the bottleneck of a Kafka cluster?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: bottleneck, saturation, utilization, num.io.threads, num.network.threads, RequestHandlerAvgIdlePercent
# keywords: NetworkProcessorAvgIdlePercent, disk bound, network bound, low throughput, requests in flight
name: The bottleneck is the busiest resource, and if all are mostly idle, it is the requests in flight
about: |
  Compare the busy shares of the link, the disk, the network threads and the I/O threads. Four producers send as fast
  as they can, and each variant has another limit. A link of 1 Gbit/s carries 125 MB/s. A flush after each batch keeps
  the disk busy at about 165 MB/s. One network thread is saturated by TLS, and one I/O thread by about 1,400 MB/s. If
  the broker is 20 ms away, it is almost idle and receives only about 250 MB/s: the producers wait for responses.
start: warm
duration: 1s
settle: 0s
cluster: { brokers: 1, config: { offsets.topic.replication.factor: 1 } }
topics: { logs: {} }
producers:
  app: { topic: logs, instances: 4, rate: max, value.size: 10KB, config: { batch.size: 500000 } }
variants:
  slow-link: { cluster.network.bandwidth: 1Gbit/s }
  flush: { topics.logs.config.flush.messages: 1 }
  tls: { producers.app.config.security.protocol: SSL, cluster.config.num.network.threads: 1 }
  one-io-thread: { cluster.config.num.io.threads: 1, cluster.network.bandwidth: 100Gbit/s }
  far-away:
    cluster.network.clients: 20ms
    cluster.config.socket.receive.buffer.bytes: 8000000
    producers.app.config.send.buffer.bytes: 8000000
expect:
  - slow-link: bottleneck() == link
  - flush: bottleneck() == disk
  - tls: bottleneck() == network_thread
  - one-io-thread: bottleneck() == io_threads
  - far-away: [bottleneck() == requests_in_flight, produce_mb_per_s() between 230 and 260]
show:
  - link busy: link_busy(broker 1)
  - disk busy: disk_busy(broker 1)
  - network threads busy: network_threads_busy(broker 1)
  - I/O threads busy: io_threads_busy(broker 1)
  - received, MB/s: produce_mb_per_s()
plots: [values]
ask:
  - question: >-
      Four producers send as fast as they can to a broker that is 20 ms away. Their buffers are full. What limits their
      throughput?
    variant: far-away
    answers:
      - the broker's I/O threads: bottleneck() == io_threads
      - the bandwidth of the link: bottleneck() == link
      - the requests that each producer may have in flight: bottleneck() == requests_in_flight
    overlooked: A producer sends at most five requests to a broker in one round trip, however idle the broker is.
    next: Which settings put more bytes in flight?
    next.answer: >-
      A larger batch.size puts more bytes into each request, up to max.request.size and the topic's max.message.bytes.
      The socket buffers (send.buffer.bytes, socket.receive.buffer.bytes) must be large enough too.
      max.in.flight.requests.per.connection cannot exceed 5 with idempotence.
