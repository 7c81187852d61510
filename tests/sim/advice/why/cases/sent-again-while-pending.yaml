# why: duplicated
# fix: producers.app.resend.after=null | sometimes | at most 0
name: the application sends again while the producer waits for a new leader
start: warm
duration: 20s
topics: { events: {} }
producers: { app: { topic: events, rate: 20/s, resend.after: 2s } }
timeline:
  - { at: 5s, crash: leader of events-0 }
