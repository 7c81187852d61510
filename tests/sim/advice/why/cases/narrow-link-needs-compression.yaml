# fix: producers.web.config.compression.type=zstd | sometimes | at most 0.1
name: JSON records over a link that is too narrow
start: warm
duration: 20s
topics: { clicks: {} }
producers:
  web: { topic: clicks, rate: 200/s, value.size: 1KB }
timeline:
  - { at: 0s, degrade: web, bandwidth: 1Mbit/s }
