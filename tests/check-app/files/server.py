"""Each POST runs its body in a shell, and counts itself in the table that its path names."""

import os
import subprocess
from http.server import BaseHTTPRequestHandler, HTTPServer


class Handler(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        script = self.rfile.read(int(self.headers["Content-Length"])).decode()
        count = f"psql -Xqc 'UPDATE {self.path[1:]} SET n = n + 1'"
        result = subprocess.run(["sh", "-ec", f"{script}\n{count}"], check=False)
        self.send_response(500 if result.returncode else 204)
        self.send_header("Content-Length", "0")
        self.end_headers()


HTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
