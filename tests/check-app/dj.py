"""Purchases through Django's ORM, correct and broken. cases.tsv says which are which.

Usage: dj.py setup [STOCK] | serve [poll] [single] | VARIANT

`poll` adds a background thread that queries the database, and `single` serves on one thread.
"""

import hashlib
import os
import secrets
import sys
import threading
import time
import uuid

import django
from django.conf import settings
from django.core.servers.basehttp import run
from django.core.wsgi import get_wsgi_application
from django.db import connection, models, transaction
from django.db.models import F, Max
from django.http import HttpResponse
from django.urls import path

ENGINE = {"pgsql": "postgresql", "mysql": "mysql"}[os.environ["DB_CONNECTION"]]
if ENGINE == "mysql":
    import pymysql

    pymysql.install_as_MySQLdb()

settings.configure(
    ALLOWED_HOSTS=["*"],
    DATABASES={
        "default": {
            "ENGINE": f"django.db.backends.{ENGINE}",
            "HOST": os.environ["DB_HOST"],
            "PORT": os.environ["DB_PORT"],
            "NAME": os.environ["DB_DATABASE"],
            "USER": os.environ["DB_USERNAME"],
            "PASSWORD": os.environ["DB_PASSWORD"],
            "CONN_MAX_AGE": None,
        }
    },
    DEFAULT_AUTO_FIELD="django.db.models.BigAutoField",
    LOGGING={
        "version": 1,
        "disable_existing_loggers": False,
        "handlers": {"stderr": {"class": "logging.StreamHandler"}},
        "root": {"handlers": ["stderr"], "level": "ERROR"},
    },
    ROOT_URLCONF=__name__,
    SECRET_KEY="test",
    USE_TZ=True,
)
django.setup()


# Many columns differ between identical runs on purpose: the check has to learn that.


class Base(models.Model):
    class Meta:
        abstract = True
        app_label = "shop"


class Product(Base):
    stock = models.IntegerField()
    views = models.IntegerField(default=0)
    updated = models.DateTimeField(auto_now=True)


class Order(Base):
    product = models.ForeignKey(Product, models.CASCADE)
    buyer = models.IntegerField()
    number = models.CharField(max_length=20, null=True)
    token = models.UUIDField(default=uuid.uuid4)
    created = models.DateTimeField(auto_now_add=True)


class Payment(Base):
    order_ref = models.BigIntegerField()  # an undeclared foreign key
    epoch = models.IntegerField()


class Customer(Base):
    email = models.CharField(max_length=50)
    password = models.CharField(max_length=80)


class Member(Base):
    email = models.CharField(max_length=50, unique=True)
    password = models.CharField(max_length=80)


class Invoice(Base):
    number = models.IntegerField()


class Audit(Base):
    text = models.CharField(max_length=50)


class Job(Base):
    due = models.IntegerField()


def place_order(buyer):
    order = Order.objects.create(product_id=1, buyer=buyer)
    Order.objects.filter(pk=order.pk).update(number=f"ORD-{100000 + order.pk}")
    Payment.objects.create(order_ref=order.pk, epoch=int(time.time()))
    return True


def sell(product, buyer):
    """Writes back the stock that `product` was read with, minus one."""
    if product.stock < 1:
        return False
    product.stock -= 1
    product.save()
    return place_order(buyer)


def in_stock():
    return Product.objects.get(pk=1).stock > 0


def decrement():
    Product.objects.filter(pk=1).update(stock=F("stock") - 1)


def decrement_if_in_stock():
    return Product.objects.filter(pk=1, stock__gt=0).update(stock=F("stock") - 1) > 0


def sign_up(model):
    password = hashlib.sha256(secrets.token_bytes(8) + b"secret").hexdigest()
    model.objects.get_or_create(email="a@example.com", defaults={"password": password})
    return True


def redis_client():
    import redis  # slow to import, and most variants do not need it

    return redis.Redis.from_url(os.environ["REDIS_URL"])


def redis_lock(timeout=30):
    return redis_client().lock("product:1", timeout=timeout, sleep=0.05)


# A variant takes the buyer's number, and returns whether it succeeded.
VARIANTS = {}


def variant(function):
    VARIANTS[function.__name__] = function
    return function


# docs/transactions.md shows these two.
@variant
def save(buyer):
    with transaction.atomic():
        product = Product.objects.get(pk=1)
        if product.stock < 1:
            return False
        product.stock -= 1
        product.save()
        return place_order(buyer)


@variant
def for_update(buyer):
    with transaction.atomic():
        product = Product.objects.select_for_update().get(pk=1)
        if product.stock < 1:
            return False
        product.stock -= 1
        product.save()
        return place_order(buyer)


@variant
@transaction.atomic
def f_unconditional(buyer):
    if not in_stock():
        return False
    decrement()
    return place_order(buyer)


@variant
@transaction.atomic
def f_conditional(buyer):
    return decrement_if_in_stock() and place_order(buyer)


@variant
@transaction.atomic
def rowcount_ignored(buyer):
    if not in_stock():
        return False
    decrement_if_in_stock()
    return place_order(buyer)


@variant
@transaction.atomic
def for_update_stale(buyer):
    """Locks the row, but uses the value from before."""
    product = Product.objects.get(pk=1)
    Product.objects.select_for_update().get(pk=1)
    return sell(product, buyer)


@variant
def get_or_create(buyer):
    return sign_up(Customer)


@variant
def get_or_create_unique(buyer):
    return sign_up(Member)


@variant
@transaction.atomic
def invoice_max(buyer):
    last = Invoice.objects.aggregate(n=Max("number"))["n"] or 0
    Invoice.objects.create(number=last + 1)
    return True


@variant
@transaction.atomic
def order_then_take(buyer):
    """Correct, but its rollback leaves gaps in the sequences."""
    place_order(buyer)
    if decrement_if_in_stock():
        return True
    transaction.set_rollback(True)
    return False


MUTEX = threading.Lock()


@variant
def mutex(buyer):
    """Correct in one process only."""
    with MUTEX:
        return save(buyer)


@variant
def no_transaction(buyer):
    """Has no race, but a crash loses a unit."""
    return decrement_if_in_stock() and place_order(buyer)


@variant
def audited(buyer):
    """Correct, but the loser of a race writes a row that no serial run has."""
    if not in_stock():
        return False
    if f_conditional(buyer):
        return True
    Audit.objects.create(text="lost the race")
    return False


@variant
def view_counter(buyer):
    """Sells correctly, but can lose a page view."""
    views = Product.objects.get(pk=1).views
    Product.objects.filter(pk=1).update(views=views + 1)
    return f_conditional(buyer)


@variant
def never_checks(buyer):
    """Oversells even without concurrency."""
    decrement()
    return place_order(buyer)


@variant
def insert_recheck(buyer):
    """Never oversells, but both buyers can back out."""
    order = Order.objects.create(product_id=1, buyer=buyer)
    if Order.objects.count() <= 1:
        return True
    order.delete()
    return False


@variant
def take_recheck(buyer):
    """Writes a claim and reads it back. Both buyers can read their own."""
    if Product.objects.get(pk=1).views != 0:
        return False
    Product.objects.filter(pk=1).update(views=buyer)
    return Product.objects.get(pk=1).views == buyer and place_order(buyer)


@variant
@transaction.atomic
def redis_inside(buyer):
    """Releases the lock before COMMIT."""
    with redis_lock():
        return sell(Product.objects.get(pk=1), buyer)


@variant
def redis_outside(buyer):
    with redis_lock():
        return save(buyer)


@variant
def redis_blpop(buyer):
    client = redis_client()
    while not client.set("lock", buyer, nx=True, ex=30):
        client.blpop("signal", 3)
    try:
        return save(buyer)
    finally:
        client.delete("lock")
        client.lpush("signal", 1)


@variant
def redis_pubsub(buyer):
    """Waits for the lock as Redisson does."""
    client = redis_client()
    with client.pubsub(ignore_subscribe_messages=True) as releases:
        releases.subscribe("released")
        releases.get_message(timeout=1)
        while not client.set("lock", buyer, nx=True, ex=30):
            releases.get_message(timeout=20)
    try:
        return save(buyer)
    finally:
        client.delete("lock")
        client.publish("released", 1)


@variant
def exists_then_set(buyer):
    """A broken lock, which takes two pauses to expose."""
    client = redis_client()
    if client.exists("lock"):
        return False
    client.set("lock", buyer, ex=30)
    try:
        return save(buyer)
    finally:
        client.delete("lock")


@variant
def short_lease(buyer):
    """Correct, but one buyer's retries outlast the lease of the paused one."""
    lock = redis_lock(timeout=2)
    lock.acquire(sleep=1)
    try:
        return save(buyer)
    finally:
        if lock.owned():
            lock.release()


SOLD_OUT = threading.Event()


@variant
def cached(buyer):
    """Has a race, and caches "sold out" in memory, which survives a restore of the database."""
    if SOLD_OUT.is_set():
        return False
    if save(buyer):
        return True
    SOLD_OUT.set()
    return False


def purchase(request, name):
    succeeded = VARIANTS[name](int(request.GET["buyer"]))
    return HttpResponse(status=200 if succeeded else 409)


urlpatterns = [path("<name>", purchase)]


def poll():
    while True:
        Job.objects.filter(due__lt=time.time()).exists()
        time.sleep(0.02)


def setup(stock=1):
    with connection.schema_editor() as editor:
        for model in Base.__subclasses__():
            editor.create_model(model)
    Product.objects.create(stock=int(stock))


def serve(*options):
    if "poll" in options:
        threading.Thread(target=poll, daemon=True).start()
    port = int(os.environ["PORT"])
    run("127.0.0.1", port, get_wsgi_application(), threading="single" not in options)


match sys.argv[1:]:
    case ["setup", *arguments]:
        setup(*arguments)
    case ["serve", *arguments]:
        serve(*arguments)
    case [name] if name in VARIANTS:
        sys.exit(0 if VARIANTS[name](int(os.environ["BUYER"])) else 1)
    case _:
        sys.exit(__doc__)
