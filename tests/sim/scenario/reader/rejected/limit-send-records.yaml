# error in line 5: too many records in all 'send' entries
name: send records
topics: { t: {} }
producers: { p: { topic: t } }
timeline: [{ send: p, records: 1000000000 }]
