"""probe.py TOPIC EXAMPLE: the same as Probe.java, with librdkafka."""
import select
import sys
import time

from confluent_kafka import Consumer

topic, example = sys.argv[1], {}
exec(sys.argv[2], example)
producer, consumer = example["producer"], Consumer(example["config"] | {"group.id": topic, "auto.offset.reset": "earliest"})
consumer.subscribe([topic])


def report(event: str, value: bytes) -> None:
    print(event, value.decode(), int(time.time() * 1000), flush=True)


while True:
    is_stopped = select.select([sys.stdin], [], [], 0)[0]
    for partition in range(0 if is_stopped else 6):
        value = f"{int(time.time() * 1000)} {partition}".encode()
        report("sent", value)
        producer.produce(topic, value, partition=partition, on_delivery=lambda error, record: report("failed" if error else "acknowledged", record.value()))
    for record in consumer.consume(10000, 0.2):
        if not record.error():
            report("read", record.value())
    producer.poll(0)
