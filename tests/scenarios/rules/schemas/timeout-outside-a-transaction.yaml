name: a registry timeout between transactions does not affect the next one
topics: { orders: { partitions: 1, schemas: {} } }
producers: { checkout: { topic: orders, config: { transactional.id: ledger } } }
timeline:
  - { at: 5s, freeze: registry }
  - { send: checkout, records: 1, gets: TimeoutException }
  - { thaw: registry }
  - { begin: checkout }
  - { send: checkout, records: 1, gets: ok }
  - { commit: checkout, gets: ok }
expect:
  - acked(checkout) == 1
