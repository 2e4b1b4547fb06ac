"""A new customer fills a basket, signs up, checks out, reviews the product, and edits the account."""

import os
from http.client import HTTPConnection
from http.cookies import SimpleCookie
from urllib.parse import urlencode

# Django accepts any token of this length that equals the cookie.
CSRF_TOKEN = "a" * 32
EMAIL = "customer@example.com"
PASSWORD = "correct-horse-9"
NAME = {"first_name": "New", "last_name": "Customer"}
ADDRESS = NAME | {"line1": "1 Main Street", "line4": "Town", "postcode": "12345", "country": "US"}

cookies = SimpleCookie()


def send(method, path, fields=None):
    """Oscar redirects after every success."""
    cookies["csrftoken"] = CSRF_TOKEN
    headers = {
        "Content-Type": "application/x-www-form-urlencoded",
        "Cookie": "; ".join(f"{name}={cookie.coded_value}" for name, cookie in cookies.items()),
        "X-CSRFToken": CSRF_TOKEN,
    }
    app = HTTPConnection(os.environ["APP_URL"].removeprefix("http://"))
    app.request(method, path, urlencode(fields or {}), headers)
    response = app.getresponse()
    response.read()
    assert response.status == 302, (path, response.status)
    for cookie in response.headers.get_all("Set-Cookie", []):
        cookies.load(cookie)
    return response.getheader("Location")


send("POST", "/basket/add/1/", {"quantity": 1})
registration = {"email": EMAIL, "password1": PASSWORD, "password2": PASSWORD}
registration = {f"registration-{name}": value for name, value in registration.items()}
send("POST", "/accounts/login/", registration | {"registration_submit": "Register"})
send("POST", "/accounts/wishlists/add/1/")
send("POST", "/basket/add/1/", {"quantity": 1})
send("POST", "/checkout/shipping-address/", ADDRESS)
send("GET", "/checkout/shipping-method/")
assert send("POST", "/checkout/preview/", {"action": "place_order"}) == "/checkout/thank-you/"
send(
    "POST", "/catalogue/sneakers_1/reviews/add/", {"title": "Good", "score": 5, "body": "They fit."}
)
send("POST", "/accounts/profile/edit/", NAME | {"email": EMAIL})
send("POST", "/accounts/addresses/add/", ADDRESS | {"line1": "2 Office Park"})
send("POST", "/accounts/addresses/2/default_for_shipping/")
send("POST", "/accounts/addresses/2/delete/")
