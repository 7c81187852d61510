# error in line 6: too many days
name: summed waits
topics: { t: {} }
timeline:
  - wait: 20000d
  - wait: 20000d
