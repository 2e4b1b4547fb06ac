"""Two baskets with the same products in opposite order."""

from django.core.management import call_command
from oscar.apps.basket.models import Basket
from oscar.apps.catalogue.models import Product, ProductClass
from oscar.apps.partner.models import Partner
from oscar.apps.partner.strategy import Default

call_command("migrate", run_syncdb=True, verbosity=0)
books = ProductClass.objects.create(name="Books", requires_shipping=False)
partner = Partner.objects.create(name="Warehouse")
products = [Product.objects.create(title=it, product_class=books) for it in ("Atlas", "Novel")]
for product in products:
    product.stockrecords.create(
        partner=partner, partner_sku=product.slug, price=10, num_in_stock=10
    )
for items in (products, products[::-1]):
    basket = Basket.objects.create()
    basket.strategy = Default()
    for product in items:
        basket.add_product(product)
