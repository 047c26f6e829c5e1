"""Prints what /proc says about a child during its life, without the ids and times that differ between machines."""
import os
import signal
import threading
import time


def read_stat(pid):
    fd = os.open(f"/proc/{pid}/stat", os.O_RDONLY)
    text = bytearray(1000)
    # The C library musl reads in this way.
    return [None, *text[:os.readv(fd, [bytearray(), text])].decode().split()]


def show(pid, state, threads):
    while (read_stat(pid)[3], read_stat(pid)[20]) != (state, threads):
        time.sleep(0.01)
    stat = read_stat(pid)
    status = dict(line.rstrip("\n").split(":\t") for line in open(f"/proc/{pid}/status") if ":\t" in line)
    names = {str(pid): "child", str(os.getpid()): "parent"}
    print(len(stat) - 1, [names.get(one) for one in (stat[1], *stat[4:7], status["PPid"])], stat[38], status["State"])
    return stat


def supervise():
    os.setsid()
    time.sleep(0.05)
    child = os.fork()
    if child == 0:
        os.setpgid(0, 0)
        threading.Thread(target=time.sleep, args=[60]).start()
        time.sleep(60)
    start = int(show(child, "S", "2")[22])
    boot = next(int(line.split()[1]) for line in open("/proc/stat") if line.startswith("btime"))
    print("starts later", start > int(read_stat("self")[22]))
    print("started now", [abs(boot + int(read_stat(pid)[22]) / 100 - time.time()) < 30 for pid in (child, os.getppid())])
    os.kill(child, signal.SIGSTOP)
    show(child, "T", "2")
    os.kill(child, signal.SIGKILL)
    zombie = show(child, "Z", "1")
    print("ended by", zombie[52], int(zombie[22]) == start, str(child) in os.listdir("/proc"))
    os.wait()
    print("remains", os.path.exists(f"/proc/{child}"))


if os.fork() == 0:
    supervise()
else:
    os.wait()
