# Serves routes such as 'POST /join'. A handler gets the JSON body, and returns the status.
import json, os
from http.server import BaseHTTPRequestHandler, HTTPServer, ThreadingHTTPServer

is_fixed = os.environ.get('FIXED') == 'true'

def serve(routes, has_threads=True):
    class Handler(BaseHTTPRequestHandler):
        def do_POST(self):
            body = json.loads(self.rfile.read(int(self.headers['content-length'])))
            self.send_response(routes['POST ' + self.path](body))
            self.send_header('content-length', '0')
            self.end_headers()
    (ThreadingHTTPServer if has_threads else HTTPServer)(('', int(os.environ['PORT'])), Handler).serve_forever()
