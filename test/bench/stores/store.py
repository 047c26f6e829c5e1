"""A sharded store: each key has one owner, to which the other hosts forward. Usage: store.py [--unsynced-id] HOST PEERS"""
import http.client
import http.server
import json
import os
import sys
import threading
import zlib

host, peers = sys.argv[-2], sys.argv[-1].split(',')
lock = threading.Lock()


def sync(path):
    descriptor = os.open(path, os.O_RDONLY)
    os.fsync(descriptor)
    os.close(descriptor)


def save(name, content):
    with open('data/new', 'wb') as file:
        file.write(content)
    sync('data/new')
    os.rename('data/new', f'data/{name}')
    sync('data')


def check_identity():
    """A power failure can leave this file empty, and the server then never starts again."""
    if os.path.exists('data/id.json'):
        with open('data/id.json') as file:
            assert json.load(file) == host
    with open('data/id.json', 'w') as file:
        sync('data/id.json')
        sync('data')
        json.dump(host, file)


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = 'HTTP/1.1'
    wbufsize = -1

    def serve(self):
        body = self.rfile.read(int(self.headers.get('Content-Length', 0)))
        owner = peers[zlib.crc32(self.path.encode()) % len(peers)]
        status, body = self.apply(body) if owner == host else self.forward(owner, body)
        self.send_response_only(status)
        self.send_header('Content-Length', len(body))
        self.end_headers()
        self.wfile.write(body)

    do_GET = do_PUT = serve

    def apply(self, body):
        name = self.path.encode().hex()
        with lock:
            if self.command == 'PUT':
                save(name, body)
            if not os.path.exists(f'data/{name}'):
                return 404, b''
            with open(f'data/{name}', 'rb') as file:
                return 200, file.read()

    def forward(self, owner, body):
        connection = http.client.HTTPConnection(owner, 8000, timeout=1)
        try:
            connection.request(self.command, self.path, body)
            response = connection.getresponse()
            return response.status, response.read()
        except (OSError, http.client.HTTPException):
            return 504, b''
        finally:
            connection.close()


os.makedirs('data', exist_ok=True)
sync('.')
sync('data')
if '--unsynced-id' in sys.argv:
    check_identity()
server = http.server.ThreadingHTTPServer(('', 8000), Handler)
server.handle_error = lambda *_: None
server.serve_forever()
