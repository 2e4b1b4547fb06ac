"""A Django shop made of the snippets of docs/symptoms.md.

Usage: shop.py setup | serve. With VARIANT=broken, each `Broken:` comment replaces the next line.
"""

import json
import os
import re
import sys
from pathlib import Path

import django
from django.conf import settings
from django.core.servers.basehttp import run
from django.core.wsgi import get_wsgi_application
from django.db import connection, models, transaction
from django.db.models import F
from django.http import HttpResponse
from django.urls import path

PAGE = Path(__file__).resolve().parents[3] / "docs/symptoms.md"
KEYS = {"HOST": "HOST", "PORT": "PORT", "NAME": "NAME", "USER": "USER", "PASSWORD": "PASS"}

settings.configure(
    ALLOWED_HOSTS=["*"],
    DATABASES={
        "default": {
            "ENGINE": "django.db.backends.postgresql",
            **{key: os.environ[f"DB_{name}"] for key, name in KEYS.items()},
        }
    },
    ROOT_URLCONF=__name__,
    SECRET_KEY="test",
)
django.setup()


class Base(models.Model):
    class Meta:
        abstract = True
        app_label = "shop"


class Order(Base):
    state = models.TextField(default="open")


class Receipt(Base):
    order = models.ForeignKey(Order, models.CASCADE)


class Tag(Base):
    name = models.TextField(unique=True)


class Account(Base):
    cents = models.IntegerField(default=100)


names = {model.__name__: model for model in (Order, Receipt, Tag, Account)}
names |= {"F": F, "transaction": transaction}

# Celery takes a second to import, and only one symptom needs it.
if os.environ.get("WITH_CELERY"):
    from celery import Celery

    app = Celery(broker=os.environ["REDIS_URL"])

    @app.task(name="send_receipt")
    def send_receipt(order_id):
        Receipt.objects.create(order=Order.objects.get(pk=order_id))
        connection.close()

    names["send_receipt"] = send_receipt

for snippet in re.findall(r"```python\n(.*?)```", PAGE.read_text(), re.DOTALL):
    if os.environ["VARIANT"] == "broken":
        snippet = re.sub(r"# Broken: (.*)\n.*", r"\1", snippet)
    exec(snippet, names)  # noqa: S102 (the page is the program)


def call(request, name):
    """Calls a snippet with the arguments in the body. A falsy result but None is a refusal."""
    result = names[name](**json.loads(request.body or "{}"))
    return HttpResponse(status=200 if result or result is None else 409)


urlpatterns = [path("<name>", call)]

if sys.argv[1] == "setup":
    with connection.schema_editor() as editor:
        for model in (Order, Receipt, Tag, Account):
            editor.create_model(model)
    Order.objects.bulk_create([Order(), Order(state="paid")])
    Account.objects.bulk_create([Account(), Account()])
elif sys.argv[1] == "serve":
    run("127.0.0.1", int(os.environ["PORT"]), get_wsgi_application(), threading=True)
