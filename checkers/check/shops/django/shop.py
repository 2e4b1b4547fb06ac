"""A shop that can sell its last unit twice. Usage: python shop.py setup|serve|buy|restock"""

import os
import re
import sys

import django
from django.conf import settings
from django.core.servers.basehttp import run
from django.core.wsgi import get_wsgi_application
from django.db import connection, models, transaction
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.template import Context, Engine
from django.urls import path
from django.views.decorators.http import require_POST

MYSQL = os.environ["DB_CONNECTION"] == "mysql"
if MYSQL:
    import pymysql  # type: ignore[import-untyped, unused-ignore]

    pymysql.install_as_MySQLdb()

settings.configure(
    DATABASES={
        "default": {
            "ENGINE": "django.db.backends.mysql" if MYSQL else "django.db.backends.postgresql",
            "HOST": os.environ["DB_HOST"],
            "PORT": os.environ["DB_PORT"],
            "NAME": os.environ["DB_DATABASE"],
            "USER": os.environ["DB_USERNAME"],
            "PASSWORD": os.environ["DB_PASSWORD"],
        }
    },
    LOGGING_CONFIG=None,  # Python's default prints each error with its stack trace.
    ROOT_URLCONF=__name__,
)
django.setup()


class Product(models.Model):
    stock: "models.IntegerField[int, int]" = models.IntegerField()

    class Meta:
        app_label = "shop"


class Order(models.Model):
    product: "models.ForeignKey[Product, Product]" = models.ForeignKey(Product, models.PROTECT)
    buyer: "models.IntegerField[int, int]" = models.IntegerField()

    class Meta:
        app_label = "shop"


def setup() -> None:
    with connection.schema_editor() as editor:
        editor.create_model(Product)
        editor.create_model(Order)
    Product.objects.create(stock=1)


@transaction.atomic
def buy(buyer: int) -> bool:
    # FIX: product = Product.objects.select_for_update().get(pk=1)
    product = Product.objects.get(pk=1)
    if product.stock < 1:
        return False
    product.stock -= 1
    product.save()
    Order.objects.create(product=product, buyer=buyer)
    return True


def restock() -> None:
    Product.objects.filter(pk=1).update(stock=models.F("stock") + 10)


def page(request: HttpRequest, error: str = "", status: int = 200) -> HttpResponse:
    product = Product.objects.get(pk=1)
    context = Context({"error": error, "product": product, "orders": Order.objects.order_by("pk")})
    return HttpResponse(PAGE.render(context), status=status)


# There is no login, and so no CSRF token.
@require_POST
def buy_view(request: HttpRequest) -> HttpResponse:
    buyer = request.POST.get("buyer", "1")
    if not re.fullmatch("[0-9]{1,9}", buyer):
        return page(request, "The buyer must be a number of 1 to 9 digits.", status=400)
    if not buy(int(buyer)):
        return page(request, "The sneakers are sold out.", status=409)
    return HttpResponseRedirect("/", status=303)


@require_POST
def restock_view(request: HttpRequest) -> HttpResponse:
    restock()
    return HttpResponseRedirect("/", status=303)


urlpatterns = [path("", page), path("buy", buy_view), path("restock", restock_view)]

PAGE = Engine().from_string("""<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>Django shop</title>
<link rel="icon" href="data:,">
<style>
  :root { color-scheme: light dark; font: 1rem/1.5 system-ui, sans-serif }
  main { max-width: 26rem; margin: 3rem auto; padding: 0 1rem }
  form { margin: 1rem 0 }
  input, button { font: inherit; padding: .4rem .8rem; border: 1px solid gray; border-radius: 6px }
  input { width: 5rem }
  .primary { background: #1d4ed8; border-color: #1d4ed8; color: white }
  [role=alert] { padding: .6rem 1rem; border-radius: 6px; background: #fee2e2; color: #991b1b }
</style>
<main>
  <h1>Django shop</h1>
  {% if error %}<p role="alert">{{ error }}</p>{% endif %}
  <p>Sneakers in stock: <strong>{{ product.stock }}</strong></p>
  <form method="post" action="/buy">
    <label>Buyer number <input name="buyer" type="number" min="1" value="1" required></label>
    <button class="primary">Buy a pair</button>
  </form>
  <form method="post" action="/restock"><button>Restock 10 pairs</button></form>
  <h2>Orders</h2>
  <ul>
    {% for order in orders %}<li>Order {{ order.pk }}, for buyer {{ order.buyer }}</li>
    {% empty %}<li>No orders yet</li>{% endfor %}
  </ul>
</main>
</html>""")

if sys.argv[1:] == ["setup"]:
    setup()
elif sys.argv[1:] == ["serve"]:
    run("127.0.0.1", int(os.environ["PORT"]), get_wsgi_application(), threading=True)
elif sys.argv[1:] == ["restock"]:
    restock()
elif sys.argv[1:] != ["buy"]:
    sys.exit(__doc__)
elif not buy(int(os.environ["BUYER"])):
    sys.exit("sold out")
