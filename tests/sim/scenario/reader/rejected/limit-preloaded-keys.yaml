# error in line 3: too many preloaded records with a key
name: preloaded keys
topics: { t: { partitions: 100, preload: { records: 1000000, batch: 1000, key: uniform(9) } } }
