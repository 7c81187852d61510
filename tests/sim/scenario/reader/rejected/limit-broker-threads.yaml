# error in line 4: too many threads
name: broker threads
topics: { t: {} }
timeline: [{ restart: broker 1, config: { num.io.threads: 2000000000 } }]
