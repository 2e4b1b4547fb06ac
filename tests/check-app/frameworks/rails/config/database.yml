development:
  adapter: postgresql
  database: shop
