name: a failover between two writes
topics: { news: {} }
timeline: [{ when: log_end(news-0) == 20, shutdown: leader of news-0 }]
