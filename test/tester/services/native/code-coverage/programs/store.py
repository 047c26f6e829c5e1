import os
import sys
import time


def after_restart():
    print("restarted", time.time_ns(), id([]), flush=True)


def before_kill():
    os.mkdir("marker")
    time.sleep(100)


def before_exit():
    sys.exit()


def before_error():
    raise RuntimeError("on purpose")


def before_signal():
    os.kill(os.getpid(), 15)


class Log:
    @staticmethod
    def never_called():
        print("never")


for end in before_error, before_exit, before_signal:
    if os.fork() == 0:
        end()
    os.wait()
print("ready", flush=True)
time.sleep(0.05)
after_restart() if os.path.exists("marker") else before_kill()
time.sleep(100)
