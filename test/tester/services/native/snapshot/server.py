import os, sqlite3, time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

database = sqlite3.connect("count.db", check_same_thread=False, isolation_level=None)
database.execute("PRAGMA journal_mode = WAL")
database.execute("CREATE TABLE IF NOT EXISTS visits (at)")


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        count = database.execute("INSERT INTO visits VALUES (?)", (time.time(),)).lastrowid
        self.send_response(200)
        self.end_headers()
        self.wfile.write(f"{count} {os.urandom(4).hex()} {time.time()}".encode())


ThreadingHTTPServer(("", 8080), Handler).serve_forever()
