# error in line 4: too many repetitions
name: repetitions without duration
topics: { t: {} }
timeline: [{ every: 1ms, note: hi }, { at: 1d, note: end }]
