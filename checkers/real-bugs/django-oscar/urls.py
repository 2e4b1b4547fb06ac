"""The API of a headless shop. Each view only calls Oscar."""

from django.contrib.auth.models import AnonymousUser
from django.http import JsonResponse
from django.urls import path
from oscar.apps.basket.models import Basket
from oscar.apps.catalogue.models import Product
from oscar.apps.catalogue.signals import product_viewed
from oscar.apps.checkout.calculators import OrderTotalCalculator
from oscar.apps.order.utils import OrderCreator
from oscar.apps.partner.strategy import Default
from oscar.apps.shipping.methods import NoShippingRequired


def view(request, slug):
    product = Product.objects.get(slug=slug)
    response = JsonResponse({"title": product.title})
    product_viewed.send(
        sender=view, product=product, user=AnonymousUser(), request=request, response=response
    )
    return response


def place_order(request, pk):
    basket = Basket.objects.get(pk=pk)
    basket.strategy = Default()
    method = NoShippingRequired()
    charge = method.calculate(basket)
    total = OrderTotalCalculator().calculate(basket, charge)
    order = OrderCreator().place_order(basket, total, method, charge)
    return JsonResponse({"order": order.number})


urlpatterns = [
    path("products/<slug>", view),
    path("baskets/<pk>/order", place_order),
]
