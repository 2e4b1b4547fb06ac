"""Everyday endpoints in Django, on PostgreSQL or MySQL. The path selects the view.

All are correct, except for the twins named `broken_…`.
"""

import json
import os
import sys
from urllib.request import urlopen

import django
import pymysql
from django.conf import settings
from django.core.cache import cache
from django.core.mail import send_mail
from django.core.management import call_command
from django.core.servers.basehttp import run
from django.core.wsgi import get_wsgi_application
from django.db import IntegrityError, connection, models, transaction
from django.db.models import F
from django.http import HttpResponse, JsonResponse
from django.urls import path
from django.utils import timezone

pymysql.install_as_MySQLdb()
ENGINE = {"pgsql": "postgresql", "mysql": "mysql"}[os.environ["DB_CONNECTION"]]
settings.configure(
    ALLOWED_HOSTS=["*"],
    CACHES={
        "default": {
            "BACKEND": "django.core.cache.backends.redis.RedisCache",
            "LOCATION": os.environ["REDIS_URL"],
        }
    },
    DATABASES={
        "default": {
            "ENGINE": f"django.db.backends.{ENGINE}",
            "HOST": os.environ["DB_HOST"],
            "PORT": os.environ["DB_PORT"],
            "NAME": os.environ["DB_DATABASE"],
            "USER": os.environ["DB_USERNAME"],
            "PASSWORD": os.environ["DB_PASSWORD"],
        }
    },
    EMAIL_HOST="127.0.0.1",
    EMAIL_PORT=int(os.environ["STUB_SMTP_PORT"]),
    INSTALLED_APPS=["django.contrib.sessions"],
    MIDDLEWARE=["django.contrib.sessions.middleware.SessionMiddleware"],
    ROOT_URLCONF=__name__,
    SECRET_KEY="test",
)
django.setup()


class Model(models.Model):
    class Meta:
        abstract = True
        app_label = "shop"


class Trial(Model):
    ended_at = models.DateTimeField(null=True)


class Audit(Model):
    text = models.TextField()


class Product(Model):
    sku = models.CharField(max_length=20, unique=True)
    price = models.IntegerField(default=30)
    views = models.IntegerField(default=0)
    listed = models.BooleanField(default=True)


class Like(Model):
    product = models.OneToOneField(Product, models.CASCADE)


class Order(Model):
    key = models.CharField(max_length=20, unique=True, null=True)
    price = models.IntegerField()


due = Trial.objects.filter(ended_at=None).order_by("id")
unclaimed = due.select_for_update(skip_locked=True)
mug = Product.objects.filter(sku="mug")
FEED = ["cap", "mug", "pen"]


def end(*ids):
    return Trial.objects.filter(id__in=ids).update(ended_at=timezone.now())


def batch_count(request):
    count = 0
    while True:
        with transaction.atomic():
            if not (trial := unclaimed.first()):
                return {"expired": count}
            count += end(trial.id)


def batch_ids(request):
    ids = []
    for trial in due.all():
        if due.filter(id=trial.id).update(ended_at=timezone.now()):
            Audit.objects.create(text=f"trial {trial.id} ended")
            ids.append(trial.id)
    return {"expired": ids}


def batch_chunks(request):
    count = 0
    while True:
        with transaction.atomic():
            if not (ids := list(unclaimed.values_list("id", flat=True)[:2])):
                return HttpResponse(f"Expired {count} trials" if count else "Nothing to do")
            count += end(*ids)


@transaction.atomic
def batch_transaction(request):
    count = 0
    while trial := unclaimed.first():
        count += end(trial.id)
    return {"expired": count}


def batch_mails(request):
    sent = []
    for trial in due.all():
        if due.filter(id=trial.id).update(ended_at=timezone.now()):
            sent.append(f"user{trial.id}@example.com")
            send_mail("Your trial has ended", "Subscribe now.", None, sent[-1:])
    return {"status": "sent" if sent else "idle", "to": sent}


def batch_summary(request):
    count = batch_count(request)["expired"]
    if count:
        mug.update(views=F("views") + count)
    return {"expired": count}


def batch_flag(request):
    return {"worked": batch_count(request)["expired"] > 0}


def batch_purge(request):
    return {"deleted": sum(trial.delete()[0] for trial in due.all())}


def import_rows(request):
    created = sum(Product.objects.get_or_create(sku=sku)[1] for sku in FEED)
    return {"created": created, "skipped": len(FEED) - created}


def import_bulk(request):
    Product.objects.bulk_create([Product(sku=sku) for sku in FEED], ignore_conflicts=True)
    return {"products": Product.objects.count()}


def import_updates(request):
    results = [Product.objects.update_or_create(sku=sku, defaults={"price": 9}) for sku in FEED]
    return {product.sku: "created" if created else "updated" for product, created in results}


def upsert(request):
    product, created = Product.objects.update_or_create(sku="cap", defaults={"price": 9})
    return JsonResponse({"sku": product.sku}, status=201 if created else 200)


def toggle_flag(request):
    with transaction.atomic():
        mug.update(listed=~F("listed"))
        return {"listed": mug.get().listed}


@transaction.atomic
def toggle_like(request):
    like, created = Like.objects.get_or_create(product=mug.select_for_update().get())
    if not created:
        like.delete()
    return {"liked": created}


def cache_order(request):
    price = cache.get("price")
    cached = price is not None
    if not cached:
        price = mug.get().price
        cache.set("price", price, 600)
    Order.objects.create(price=price)
    return {"price": price, "cached": cached}


def cache_report(request):
    if report := cache.get("report"):
        return {**report, "source": "cache"}
    report = {"products": Product.objects.count(), "trials": due.count()}
    cache.set("report", report, 600)
    return {**report, "source": "database"}


def cache_get_or_set(request):
    price = cache.get_or_set("price", lambda: mug.get().price, 600)
    return {"order": Order.objects.create(price=price).id}


def cache_rates(request):
    rates = cache.get("rates")
    cached = rates is not None
    if not cached:
        rates = json.load(urlopen(f"{os.environ['STUB_URL']}/rates"))
        cache.set("rates", rates, 600)
    Order.objects.create(price=mug.get().price * rates["eur"])
    return {"cached": cached}


def cache_empty_search(request):
    found = cache.get("search:hat")
    cached = found is not None
    if not cached:
        found = list(Product.objects.filter(sku__contains="hat").values("sku"))
        cache.set("search:hat", found, 600)
    return {"results": found, "cached": cached}


def cache_gross(request):
    gross = cache.get("gross")
    cached = gross is not None
    if not cached:
        gross = mug.get().price * 6 // 5
        cache.set("gross", gross, 600)
    return {"gross": gross, "cached": cached}


def cache_gross_order(request):
    Order.objects.create(price=cache_gross(request)["gross"])
    return HttpResponse(status=201)


def counter_views(request):
    product, _ = Product.objects.get_or_create(sku="cap")
    product.views = F("views") + 1
    product.save(update_fields=["views"])
    return HttpResponse(status=204)


def counter_quota(request):
    return {"allowed": bool(mug.filter(views__lt=1).update(views=F("views") + 1))}


def session_start(request):
    request.session["name"] = request.POST["name"]
    return {"welcome": request.POST["name"]}


def session_theme(request):
    request.session["theme"] = "dark"
    return {"theme": "dark"}


def idempotent_order(request):
    try:
        with transaction.atomic():
            order = Order.objects.create(key="checkout-1", price=mug.get().price)
            Audit.objects.create(text="ordered")
    except IntegrityError:
        return {"order": Order.objects.get(key="checkout-1").id, "replayed": True}
    return {"order": order.id, "replayed": False}


def idempotent_webhook(request):
    if not cache.add("event:1", True, 600):
        return HttpResponse("duplicate")
    Order.objects.create(price=mug.get().price)
    return HttpResponse("processed")


def broken_batch(request):
    return {"expired": sum(end(trial.id) for trial in due.all())}


def broken_row_count(request):
    trials = list(due.all())
    for trial in trials:
        due.filter(id=trial.id).update(ended_at=timezone.now())
    return {"expired": len(trials)}


def broken_booking(request):
    """It promises all three rows, but may have got only one."""
    return {"booked_all": batch_count(request)["expired"] > 0}


def broken_guard(request):
    """The hit skips a read here too, but the key does not hold its result."""
    if cache.get("used"):
        return {"admitted": False}
    mug.get()
    cache.set("used", 1, 600)
    return {"admitted": True}


def broken_guard_record(request):
    """The key holds the result of the read, but the second request does not get it."""
    if cache.get("refunded"):
        return {"error": "already refunded"}
    amount = mug.get().price
    cache.set("refunded", amount, 600)
    return {"refund": amount}


def dispatch(request, name):
    reply = globals()[name](request)
    return JsonResponse(reply) if isinstance(reply, dict) else reply


urlpatterns = [path("<name>", dispatch)]

if sys.argv[1:] == ["setup"]:
    call_command("migrate", verbosity=0)
    with connection.schema_editor() as editor:
        for model in Model.__subclasses__():
            editor.create_model(model)
    Trial.objects.bulk_create(Trial() for _ in range(3))
    Product.objects.create(sku="mug")
else:
    run("127.0.0.1", int(os.environ["PORT"]), get_wsgi_application(), threading=True)
