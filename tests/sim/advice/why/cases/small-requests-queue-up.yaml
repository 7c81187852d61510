# fix: producers.web.config.linger.ms=100 | sometimes | at most 0
name: Many small requests with acks=all, and distant followers
start: warm
duration: 10s
cluster: { network: { latency: 10ms } }
topics: { clicks: {} }
producers:
  web: { topic: clicks, client: librdkafka, rate: 500/s, config: { message.timeout.ms: 3000 } }
