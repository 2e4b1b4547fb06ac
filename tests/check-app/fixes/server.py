"""Serves the handlers of rows.py, or with the argument `keys` those of keys.py.

The path has the name of a handler, and its arguments. It refuses by returning `False`.
"""

import importlib
import json
import os
import sys
import traceback
from http.server import BaseHTTPRequestHandler, HTTPServer

handlers = importlib.import_module("keys" if "keys" in sys.argv else "rows")


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        name, *arguments = self.path[1:].split("/")
        try:
            result = getattr(handlers, name)(*arguments)
        except Exception:  # noqa: BLE001 (as a framework does)
            traceback.print_exc()
            self.send_error(500)
            return
        body = json.dumps(result).encode()
        self.send_response(409 if result is False else 200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


if "setup" in sys.argv:
    handlers.setup()
else:
    HTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
