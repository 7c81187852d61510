# fix: consumers={ app: { topics: [alarms] }, app-busy: { topics: [reports], client: librdkafka, process: 5ms } } | sometimes | at most 0.1
name: A quiet topic waits behind the backlog of another topic
start: warm
duration: 20s
topics: { reports: { partitions: 2 }, alarms: { partitions: 2 } }
producers:
  nightly: { topic: reports, rate: 2000/s, count: 2000, partition: round_robin }
  sensor: { topic: alarms, rate: 10/s, partition: round_robin }
consumers:
  app: { topics: [reports, alarms], client: librdkafka, process: 5ms }
