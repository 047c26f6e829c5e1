# Threads with a pool of connections to SQLite in WAL mode, and a counter under flock. Each lock covers too little.
import fcntl, queue, sqlite3
from contextlib import contextmanager, nullcontext
from serve import serve, is_fixed

pool = queue.SimpleQueue()
for _ in range(2):
    connection = sqlite3.connect('club.db', isolation_level=None, check_same_thread=False)
    connection.executescript('''PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL; CREATE TABLE IF NOT EXISTS names (name);
        CREATE TABLE IF NOT EXISTS teams (id INTEGER PRIMARY KEY); CREATE TABLE IF NOT EXISTS owners (team REFERENCES teams)''')
    pool.put(connection)

@contextmanager
def connect():
    db = pool.get()
    if is_fixed: db.execute('BEGIN IMMEDIATE')
    yield db
    db.commit()
    pool.put(db)

def add_name(body):
    with connect() as db:
        db.execute('SELECT * FROM teams').fetchall()
        if db.execute('SELECT * FROM names').fetchall(): return 409
        db.execute("INSERT INTO names VALUES ('ann')")
        return 201

def add_team(body):
    with connect() as db:
        db.execute('INSERT INTO owners VALUES (?)', [db.execute('INSERT INTO teams VALUES (NULL)').lastrowid])
        return 201

@contextmanager
def lock():
    with open('count.lock') as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        yield

def count(body):
    outer, inner = (lock, nullcontext) if is_fixed else (nullcontext, lock)
    with outer():
        with inner(), open('count.txt') as file: value = int(file.read() or 0)
        with inner(), open('count.txt', 'r+') as file: file.write(str(value + 1))
    return 200

def vote(body):
    with open('votes.txt', 'r+') as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        value = int(file.read() or 0)
        file.seek(0)
        file.write(str(value + 1))
        if is_fixed: file.flush()
        fcntl.flock(file, fcntl.LOCK_UN)
    return 200

for name in ('count.lock', 'count.txt', 'votes.txt'): open(name, 'a').close()
serve({'POST /names': add_name, 'POST /teams': add_team, 'POST /count': count, 'POST /votes': vote})
