"""Usage: thread-signals.py group|process ACTION. A second thread sends SIGUSR1 while the main thread sleeps."""
import ctypes, os, signal, sys, threading, time

libc = ctypes.CDLL(None)
start = time.monotonic()
target, action = sys.argv[1:]


# Python would run a handler of its own in the main thread, whichever thread got the signal.
@ctypes.CFUNCTYPE(None, ctypes.c_int)
def handle(_):
    os.write(1, f'handled by {threading.current_thread().name}\n'.encode())


def send():
    time.sleep(1)
    os.kill(0 if target == 'group' else os.getpid(), signal.SIGUSR1)


# The tracer starts this program in a session of its own, so no other process is in its group.
assert os.getsid(0) == os.getpid()
if action != 'default':
    libc.signal(signal.SIGUSR1, handle)
threading.Thread(target=send, name='sender').start()
if action == 'block':
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGUSR1])
libc.sleep(5)
print(f'woke at {time.monotonic() - start:.0f}')
