"""Clicks "Place order" in Oscar's checkout as $BUYER, and exits 0 only if the order was placed."""

import os
import sys
from http.client import HTTPConnection

# Django accepts any token of this length that equals the cookie.
CSRF_TOKEN = "a" * 32

app = HTTPConnection("127.0.0.1", int(os.environ["PORT"]))
app.request(
    "POST",
    "/checkout/preview/",
    body=f"action=place_order&csrfmiddlewaretoken={CSRF_TOKEN}",
    headers={
        "Content-Type": "application/x-www-form-urlencoded",
        "Cookie": f"sessionid=session-of-buyer{os.environ['BUYER']}; csrftoken={CSRF_TOKEN}",
    },
)
response = app.getresponse()
response.read()
location = response.getheader("Location")
if location != "/checkout/thank-you/":
    sys.exit(f"no order placed: status {response.status}, redirect to {location}")
