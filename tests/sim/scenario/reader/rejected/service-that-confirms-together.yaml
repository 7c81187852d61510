# warning in line 5: 'confirm' has no effect
name: a service does not respond in batches
direct: { pay: {} }
producers: { p: { queue: pay, rate: 1/s } }
consumers: { w: { queue: pay, confirm: together } }
