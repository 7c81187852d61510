name: A drawn value that is too large for 32 bits fails in send()
duration: 2s
topics: { t: {} }
producers: { p: { topic: t, rate: 10/s, count: 10, value.size: "pareto(2GB, 0.1)" } }
expect:
  - failed(p) == 10
