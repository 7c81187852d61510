# error in line 3: must not be above 'group.consumer.max.session.timeout.ms'
name: unmodelled broker settings crossed
cluster: { config: { group.consumer.session.timeout.ms: 90000 } }
topics: { t: {} }
