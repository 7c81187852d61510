# When do I use Kafka, and when RabbitMQ, SQS or Redis Streams?
# yaml-language-server: $schema=../scenario.schema.json
name: Kafka beside other systems
about: >-
  A consumer group assigns the partition to one member, so one worker does all jobs. Since Kafka 4.2, a share group
  gives Kafka the behaviour of a queue: its members share a partition and acknowledge single records.
step:
  idea: >-
    A job is a task that is independent of other tasks, and a worker is a consumer that does jobs. The queues RabbitMQ
    and Amazon SQS give each job to any free worker. They track each message separately and delete it afterwards. Redis
    Streams is a log like Kafka's, but in memory.
  interview: >-
    I choose Kafka for high throughput, order per key, replay and many independent consumers. For independent jobs, a
    queue is simpler: RabbitMQ can route messages to queues by rules, and Amazon operates SQS for me. Redis Streams
    suits small amounts of data. Share groups add job queues to Kafka, without order.
  try: with a share group
  tried: >-
    Here each worker takes one record at a time (max.poll.records=1 and share.acquire.mode=record_limit). All three take
    jobs from the one partition, so the jobs can finish in any order.
ask:
  - question: >-
      One partition gets six jobs of 1 s each. The consumer group "workers" has three members. How many of them process
      jobs?
    until: now
    variant: original
    answers:
      - one: delivered(workers/1) == 6
      - three: delivered(workers/1) between 1 and 4
variants:
  original:
    consumers.workers: { commit: sync }
  changed:
    consumers.workers: { share: true, config: { max.poll.records: 1, share.acquire.mode: record_limit } }
expect:
  - original:
      - delivered(workers/1) == 6
  - changed:
      - delivered(workers/1) > 0
      - delivered(workers/2) > 0
      - delivered(workers/3) > 0
show:
  - jobs of worker 1: delivered(workers/1)
  - jobs of worker 2: delivered(workers/2)
  - jobs of worker 3: delivered(workers/3)
start: warm
settle: 0s
topics: { jobs: { assignment: [[1]] } }
producers: { shop: { topic: jobs } }
consumers:
  workers: { topics: [jobs], members: 3, process: 1s }
timeline:
  - wait: 1s
  - { id: now, send: shop, values: [a, b, c, d, e, f] }
  - wait: 10s
