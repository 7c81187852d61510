# Scrapes the metrics that brokers, controllers and kafka_exporter show to Prometheus, and evaluates the alert rules.
kafkasim_module(monitoring
  DEPENDS timeline
  SOURCES alerts.cpp scrape.cpp)
