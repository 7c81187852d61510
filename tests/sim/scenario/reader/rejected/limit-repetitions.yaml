# error in line 5: too many repetitions
name: repetitions
duration: 10s
topics: { t: {} }
timeline: [{ every: 1ns, note: hi }]
