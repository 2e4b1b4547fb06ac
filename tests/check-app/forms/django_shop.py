"""A Django form: a redirect after a success, and the form again, with 200, after a refusal."""

import os

import django
from django import forms
from django.conf import settings
from django.core.servers.basehttp import run
from django.core.wsgi import get_wsgi_application
from django.db import models
from django.http import HttpResponse
from django.shortcuts import redirect
from django.urls import path

KEYS = {"HOST": "HOST", "PORT": "PORT", "NAME": "NAME", "USER": "USER", "PASSWORD": "PASS"}
DATABASE = {key: os.environ[f"DB_{name}"] for key, name in KEYS.items()}

settings.configure(
    ALLOWED_HOSTS=["*"],
    DATABASES={"default": {"ENGINE": "django.db.backends.postgresql", **DATABASE}},
    INSTALLED_APPS=["django.contrib.sessions"],
    MIDDLEWARE=["django.contrib.sessions.middleware.SessionMiddleware"],
    ROOT_URLCONF=__name__,
    SECRET_KEY="test",
)
django.setup()


class Product(models.Model):
    stock = models.IntegerField()

    class Meta:
        app_label = "shop"
        db_table = "products"


class Order(models.Model):
    buyer = models.IntegerField()

    class Meta:
        app_label = "shop"
        db_table = "orders"


class Checkout(forms.Form):
    address = forms.CharField()


def buy(request, variant):
    if "user" not in request.POST:
        request.session["next"] = request.path
        return redirect("/accounts/login/")
    form = Checkout(request.POST)
    if form.is_valid():
        stock = Product.objects.get(pk=1).stock
        guard = {"stock": stock} if variant == "checked" else {}
        if Product.objects.filter(pk=1, **guard).update(stock=stock - 1):
            return redirect(f"/orders/{Order.objects.create(buyer=request.POST['user']).pk}/")
        form.add_error(None, "The stock has changed.")
    return HttpResponse(form.errors.as_text())


urlpatterns = [path("buy/<variant>", buy)]
run("127.0.0.1", int(os.environ["PORT"]), get_wsgi_application(), threading=True)
