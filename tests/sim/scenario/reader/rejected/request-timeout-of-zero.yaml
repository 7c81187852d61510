# error in line 4: 'request.timeout.ms' must be at least 1
name: request timeout of zero
topics: { t: {} }
producers: { p: { topic: t, config: { request.timeout.ms: 0 } } }
