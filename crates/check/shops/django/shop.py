"""A shop that can sell its last unit twice. Usage: python shop.py setup|buy|restock"""

import os
import sys

import django
from django.conf import settings
from django.db import connection, models, transaction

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
    }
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


if sys.argv[1:] == ["setup"]:
    setup()
elif sys.argv[1:] == ["restock"]:
    restock()
elif sys.argv[1:] != ["buy"]:
    sys.exit(__doc__)
elif not buy(int(os.environ["BUYER"])):
    sys.exit("sold out")
