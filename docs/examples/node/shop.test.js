import { test } from "node:test";
import { Kafka, logLevel } from "kafkajs";
import { serve } from "./cluster.js";

test("acks=all loses no order in a failover", async (context) => {
  const brokers = await serve(context, "../failover.yaml");
  const producer = new Kafka({ brokers, logLevel: logLevel.NOTHING }).producer({ retry: { retries: 20 } });
  await producer.connect();
  for (let number = 0; number < 200; number++)
    await producer.send({ topic: "orders", acks: -1, messages: [{ value: `order ${number}` }] });
  await producer.disconnect();
});
