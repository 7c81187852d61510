# fix: producers.web.config.max.in.flight.requests.per.connection=5 | sometimes | at most 0
name: One small request for each record, with acks=all
start: warm
duration: 5s
cluster: { network: { latency: 3ms } }
topics: { clicks: {} }
producers:
  web: { topic: clicks, client: librdkafka, rate: 1000/s, config: { linger.ms: 1, message.timeout.ms: 2000 } }
