name: an application that authenticates, and a rejected request
cluster: { first.broker: 0 }
topics: { t: {} }
outside:
  app: { security.protocol: SASL_SSL, sasl.mechanism: PLAIN, principal: checkout }
timeline:
  - { at: 0s, reject: Produce, error: NOT_ENOUGH_REPLICAS, count: 1 }
