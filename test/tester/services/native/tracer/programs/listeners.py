"""Usage: listeners.py CASE. Listens on port 80, and prints the port of each peer that it accepts after a second."""
import os, select, socket, sys, time


def bind():
    server = socket.socket()
    server.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEPORT, 1)
    server.bind(('', 80))
    return server


def serve(server):
    server.setblocking(False)
    # A socket that stays readable with nobody to accept uses up these turns.
    for _ in range(10):
        select.select([server], [], [])
        try:
            os.write(1, b'%d\n' % server.accept()[1][1])
        except BlockingIOError:
            pass
    sys.exit('always readable')


case = sys.argv[1]
server = bind()
if case in ('same-port', 'first-closed', 'second-closed'):
    first, server = server, bind()
    first.listen()
server.listen()
if case == 'forked':
    os.fork()
    os.fork()
time.sleep(1)
if case in ('reopened', 'rebound'):
    server.close()
    if case == 'reopened':
        time.sleep(0.5)
    server = bind()
    server.listen()
if case == 'first-closed':
    first.close()
if case == 'second-closed':
    server.close()
    server = first
    time.sleep(0.1)
    # This fails if the socket is readable while no peer waits.
    server.setblocking(False)
    while len(select.select([server], [], [], 0)[0]) > 0:
        os.write(1, b'%d\n' % server.accept()[1][1])
if case == 'same-port':
    os.write(1, b'%d\n' % server.accept()[1][1])
    server = first
serve(server)
