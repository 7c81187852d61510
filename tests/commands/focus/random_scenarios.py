"""Long scenarios with few faults. Most use only steady features, so `--focus` leaves load out of them."""

import random

PRODUCER_SETTINGS = ["acks: all", "acks: 1", "acks: 0", "enable.idempotence: false", "linger.ms: 50",
                     "delivery.timeout.ms: 5000, request.timeout.ms: 2000"]
CONSUMER_SETTINGS = ["auto.offset.reset: earliest", "group.protocol: consumer", "session.timeout.ms: 10000",
                     "max.poll.interval.ms: 60000"]
FAULTS = ["crash: leader of t-0", "shutdown: leader of t-0", "freeze: leader of t-0", "freeze: followers of t-0",
          "isolate: leader of t-0", "isolate: leader of t-0, except: clients", "crash: coordinator of g",
          "crash: g/1", "freeze: g/1", "shutdown: g/1", "slow: g/1, process: {slow}us", "isolate: p",
          "crash: controller"]
# Keys of the producer and of the group with which the healthy time matters.
UNSTEADY = [("burst: 1200, ", ""), ("value.size: 100KB, ", ""), ("count: 3000, ", ""), ("", "commit: none, "),
            ("", "poll.every: 30s, "), ("", "start: 200s, ")]


def random_scenario(seed: int, load: int = 1) -> str:
    """`load` multiplies the rate, and divides the processing times."""
    draw = random.Random(seed)
    minutes = draw.choice([4, 7, 12])  # the defaults have periods of 5 and 9 minutes
    producer, group = draw.choice(UNSTEADY) if draw.random() < 0.2 else ("", "")
    group += draw.choice(["", "", "client: librdkafka, "])
    entries = [f"{{ at: {second}s, {draw.choice(FAULTS)}{draw.choice(['', ', for: 3s', ', for: 20s', ', for: 70s'])} }}"
               for second in sorted(draw.sample(range(60, 60 * minutes - 20), draw.randint(1, 2)))]
    rates = [f"{10 * load}/s", f"{13 * load}/s", f"poisson({10 * load}/s)"]
    return f"""name: random scenario {seed}
duration: {minutes}min
topics: {{ t: {{ partitions: {draw.choice([1, 3, 6])}, config: {{ min.insync.replicas: {draw.randint(1, 2)} }} }} }}
producers:
  p: {{ topic: t, rate: {draw.choice(rates)}, {draw.choice(["", "key: uniform(1000), "])}
       {producer}config: {{ {draw.choice(PRODUCER_SETTINGS)} }} }}
consumers:
  g: {{ topics: [t], members: {draw.randint(1, 3)}, process: {draw.choice([1000, 15000]) // load}us,
       {group}config: {{ {draw.choice(CONSUMER_SETTINGS)} }} }}
timeline: [{", ".join(entries).replace("{slow}", str(200_000 // load))}]
"""
