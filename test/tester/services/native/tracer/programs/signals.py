"""Usage: signals.py CASE. Sends SIGUSR1 after a second; each receiver prints when its sleep of 5 seconds ended."""
import ctypes, os, signal, sys, threading, time

start = time.monotonic()
signal.signal(signal.SIGUSR1, lambda *_: None)


def sleep(name):
    # Unlike time.sleep, this returns after a signal.
    ctypes.CDLL(None).sleep(5)
    os.write(1, f'{name} {time.monotonic() - start:.0f}\n'.encode())


def fork(name, group):
    child = os.fork()
    if child == 0:
        sleep(name)
        os._exit(0)
    os.setpgid(child, group)
    return child


def start_thread():
    threading.Thread(target=sleep, args=['thread']).start()
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGUSR1])


# The tracer starts this program in a session of its own, so no other process is in its groups.
assert os.getsid(0) == os.getpid()
case = sys.argv[1]
if case == 'own-group':
    fork('member', os.getpid())
    fork('outsider', 0)
    start_thread()
    target = 0
elif case == 'own-process':
    fork('outsider', os.getpid())
    start_thread()
    target = os.getpid()
else:
    leader = fork('leader', 0)
    fork('member', leader)
    fork('outsider', os.getpid())
    if case == 'leaderless-group':
        os.kill(leader, signal.SIGTERM)
        os.waitpid(leader, 0)
    target = -leader
time.sleep(1)
os.kill(target, signal.SIGUSR1)
time.sleep(6)
