"""Threads that sleep for random times, and then answers to lines."""
import os, random, sys, threading, time, uuid


def work(name):
    for step in range(3):
        time.sleep(random.random())
        print("thread", name, step, time.time(), time.monotonic(), random.random(), flush=True)


print("start", time.time(), os.getpid(), uuid.uuid4(), hash("text"), [id(object())], flush=True)
threads = [threading.Thread(target=work, args=(name,)) for name in range(4)]
for thread in threads:
    thread.start()
for thread in threads:
    thread.join()
print("set", {object() for _ in range(3)}, os.urandom(8).hex(), flush=True)
for line in sys.stdin:
    print("line", line.strip(), time.time(), flush=True)
    if line == "end\n":
        break
