"""Unchanged django-oscar, on PostgreSQL. Usage: shop.py setup [STOCK] | serve

The setup takes two customers to the last page of the checkout, each with one unit in the basket.
"""

import os
import sys
from decimal import Decimal
from importlib import import_module

import django
from django.conf import settings
from django.contrib.auth import get_user_model
from django.core.management import call_command
from django.core.servers.basehttp import run
from django.core.wsgi import get_wsgi_application
from django.test import Client
from oscar.core.loading import get_model


def create(model, **fields):
    return get_model(*model.split(".")).objects.create(**fields)


def create_product(stock):
    shoes = create("catalogue.ProductClass", name="Shoes")
    product = create("catalogue.Product", title="Sneakers", product_class=shoes)
    create(
        "partner.StockRecord",
        product=product,
        partner=create("partner.Partner", name="Warehouse"),
        partner_sku="sneakers",
        price=Decimal(100),
        num_in_stock=stock,
    )
    return product


def prepare_checkout(buyer, product):
    user = get_user_model().objects.create_user(f"buyer{buyer}", f"buyer{buyer}@example.com")
    browser = Client(SERVER_NAME="localhost")
    browser.force_login(user)
    browser.post(f"/basket/add/{product.pk}/", {"quantity": 1})
    address = {
        "first_name": "Buyer",
        "last_name": str(buyer),
        "line1": "1 Main Street",
        "line4": "Town",
        "postcode": "12345",
        "country": "US",
    }
    browser.post("/checkout/shipping-address/", address)
    # Oscar selects the only shipping method, and moves on.
    response = browser.get("/checkout/shipping-method/")
    assert response.get("Location") == "/checkout/payment-method/", response

    # buy.py knows the session by this key.
    sessions = import_module(settings.SESSION_ENGINE).SessionStore.get_model_class().objects
    sessions.filter(pk=browser.session.session_key).update(session_key=f"session-of-buyer{buyer}")


def setup(stock=1):
    call_command("migrate", verbosity=0, skip_checks=True)
    create(
        "address.Country",
        iso_3166_1_a2="US",
        printable_name="United States",
        is_shipping_country=True,
    )
    product = create_product(int(stock))
    for buyer in 1, 2:
        prepare_checkout(buyer, product)


# Importing the settings would write __pycache__ here.
sys.dont_write_bytecode = True
os.environ["DJANGO_SETTINGS_MODULE"] = "settings"
django.setup()

match sys.argv[1:]:
    case ["setup", *arguments]:
        setup(*arguments)
    case ["serve"]:
        run("127.0.0.1", int(os.environ["PORT"]), get_wsgi_application())
    case _:
        sys.exit(__doc__)
