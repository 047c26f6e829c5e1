"""A fixed primary that sends its synced log to backups in the background. Every host serves reads, which may be stale.

Usage: store.py BUG OWN_ADDRESS PRIMARY,BACKUP,...
"""
import os
import socket
import sys
import time
from threading import Condition, Thread

bug, own_address, hosts = sys.argv[1:]
primary, *backups = hosts.split(",")
PORT, TIMEOUT_S, RETRY_S, LONG_OUTAGE_S, BATCH_SIZE = 8000, 1, 0.25, 20, 64
log = os.open("log", os.O_RDWR | os.O_CREAT | os.O_APPEND)
changed = Condition()
entries = []  # Each is a text KEY=VALUE.
values = {}


def apply(entry):
    entries.append(entry)
    key, value = entry.split("=", 1)
    values[key] = value


def recover():
    """Replays the log, and cuts it off at the first torn entry."""
    with open("log") as file:
        for entry in file.read().split("\0")[0].split("\n")[:-1]:
            apply(entry)
    os.ftruncate(log, sum(len(entry) + 1 for entry in entries))
    os.fsync(log)


def append(batch):
    data = "".join(entry + "\n" for entry in batch).encode()
    try:
        while data:
            data = data[os.write(log, data):]
        os.fsync(log)
    except OSError:
        os._exit(1)
    for entry in batch:
        apply(entry)
    changed.notify_all()


def handle(words):
    match words:
        case ["GET", key]:
            return values.get(key, "NOT_FOUND")
        case ["SET", key, value] if own_address == primary:
            append([f"{key}={value}"])
            return "OK"
        case ["APPEND", start, *batch]:
            known = 0 if bug == "retry-appended-twice" else len(entries) - int(start)
            if 0 <= known < len(batch):
                append(batch[known:])
            return len(entries)
    return "ERROR read only"


def read_line(connection):
    with connection.makefile() as file:
        line = file.readline()
    if not line.endswith("\n"):
        raise ConnectionError("the line is incomplete")
    return line


def serve(connection):
    with connection:
        try:
            words = read_line(connection).split()
            with changed:
                reply = handle(words)
            connection.sendall(f"{reply}\n".encode())
        except OSError:
            pass


def send_entries(backup, start, batch):
    """Returns the length of the backup's log. Only a bug ends the thread instead of trying again."""
    began = time.monotonic()
    while True:
        try:
            with socket.socket() as connection:
                connection.settimeout(TIMEOUT_S)
                connection.connect((backup, PORT))
                connection.sendall(f"APPEND {start} {' '.join(batch)}\n".encode())
                return int(read_line(connection))
        except OSError as error:
            if bug == "silent-backup-skipped" and not batch and isinstance(error, TimeoutError):
                sys.exit()
            if bug == "backup-given-up" and time.monotonic() - began > LONG_OUTAGE_S:
                sys.exit()
            time.sleep(RETRY_S)


def replicate(backup):
    length = send_entries(backup, 0, [])
    while True:
        with changed:
            batch = changed.wait_for(lambda: entries[length:length + BATCH_SIZE])
        length = send_entries(backup, length, batch)


recover()
server = socket.create_server(("", PORT))
if own_address == primary:
    for backup in backups:
        Thread(target=replicate, args=[backup]).start()
while True:
    Thread(target=serve, args=[server.accept()[0]]).start()
