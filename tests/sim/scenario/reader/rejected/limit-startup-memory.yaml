# error in line 4: too many bytes of memory
name: startup memory
producers: { p: { topic: t, instances: 5000 } }
topics: { t: { preload: { records: 1500000 } } }
