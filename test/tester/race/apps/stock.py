# A lost update in SQLite, around a slow call. The fix takes the write lock first.
import sqlite3, time
from contextlib import closing
from serve import serve, is_fixed

def sell(body):
    with closing(sqlite3.connect('shop.db', isolation_level=None)) as db:
        if is_fixed: db.execute('BEGIN IMMEDIATE')
        (count,), = db.execute('SELECT count FROM stock').fetchall()
        time.sleep(0.02)
        db.execute('UPDATE stock SET count = ?', [count - 1])
        db.commit()
        return 200

sqlite3.connect('shop.db').execute('CREATE TABLE stock AS SELECT 1 AS id, 10 AS count').connection.close()
serve({'POST /sell': sell})
