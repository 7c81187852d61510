# why: skipped
# fix: consumers.traces.group=traces | sometimes | at most 0
name: two services use one group id
start: warm
duration: 10s
topics: { events: { partitions: 2 } }
producers: { web: { topic: events, rate: 20/s, partition: round_robin } }
consumers:
  errors: { topics: [events], client: librdkafka, group: shared }
  traces: { topics: [events], client: librdkafka, group: shared }
