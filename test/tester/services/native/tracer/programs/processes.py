"""Processes that a program starts, waits for, and stops."""
import multiprocessing, os, subprocess, sys, time


def work(queue, number):
    time.sleep(number / 10)
    queue.put(number)


if __name__ == "__main__":
    begin = time.monotonic()

    def show(*words):
        print(*words, round(time.monotonic() - begin, 1), flush=True)

    show("output", subprocess.check_output("sleep 1; echo done", shell=True))
    queue = multiprocessing.Queue()
    workers = [multiprocessing.Process(target=work, args=(queue, number)) for number in (3, 1, 2)]
    for worker in workers:
        worker.start()
    show("queue", [queue.get() for _ in workers])
    child = subprocess.Popen(["sleep", "100"])
    time.sleep(0.5)
    child.terminate()
    show("terminated", child.wait())
    child = subprocess.Popen(["cat"], stdin=subprocess.PIPE, stdout=subprocess.PIPE)
    show("pipe", len(child.communicate(b"x" * 300000)[0]))
    try:
        subprocess.run(["sleep", "100"], timeout=2)
    except subprocess.TimeoutExpired:
        show("timeout")
    os.kill(os.getpid(), 9)
