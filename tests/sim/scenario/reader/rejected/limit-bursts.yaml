# error in line 4: too many records in one burst
name: bursts
topics: { t: {} }
producers: { p: { topic: t, instances: 10, rate: 1/s, burst: 1000000 } }
