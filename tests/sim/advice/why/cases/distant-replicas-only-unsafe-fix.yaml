# why: latency
# fix: producers.app.config.acks=1 | sometimes | at most 0.01
# fix: producers.app.config.linger.ms=25 | no_help | at most 0.05
name: Replicas 10 ms apart
duration: 20s
cluster: { network: { between.racks: +10ms }, racks: [a, b, c] }
topics: { events: {} }
producers: { app: { topic: events, rate: 100/s } }
