# error in line 7: the anomaly G1c is not detected
name: anomaly that is not detected
duration: 5s
topics: { t: { partitions: 2 } }
producers: { p: { topic: t, rate: 10/s } }
expect:
  - anomalies(G1c) == 0
