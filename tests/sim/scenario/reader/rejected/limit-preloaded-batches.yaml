# error in line 3: too many preloaded batches
name: preloaded batches
topics: { t: { partitions: 100, preload: { records: 1000000 } } }
