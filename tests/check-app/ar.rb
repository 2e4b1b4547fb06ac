# Serves purchases through Active Record, correct and broken, on $PORT. cases.tsv says which are which, and schema.sh
# creates the tables.
require "active_record"
require "socket"

ActiveRecord::Base.establish_connection(
  adapter: ENV.fetch("DB_CONNECTION") == "mysql" ? "mysql2" : "postgresql",
  host: ENV.fetch("DB_HOST"),
  port: ENV.fetch("DB_PORT"),
  database: ENV.fetch("DB_DATABASE"),
  username: ENV.fetch("DB_USERNAME"),
  password: ENV.fetch("DB_PASSWORD")
)

class Product < ActiveRecord::Base
  # The table's lock_version column would turn this on.
  self.lock_optimistically = false
end

class VersionedProduct < ActiveRecord::Base
  self.table_name = "products"
end

class Order < ActiveRecord::Base
end

def place_order(buyer)
  Order.create!(product_id: 1, buyer: buyer)
  true
end

# docs/transactions.md shows these two.
def save(buyer)
  Product.transaction do
    product = Product.find(1)
    next false if product.stock < 1

    product.update!(stock: product.stock - 1)
    place_order(buyer)
  end
end

def for_update(buyer)
  Product.transaction do
    product = Product.lock.find(1)
    next false if product.stock < 1

    product.update!(stock: product.stock - 1)
    place_order(buyer)
  end
end

def conditional(buyer)
  Product.transaction do
    Product.where(id: 1, stock: 1..).update_all("stock = stock - 1") == 1 && place_order(buyer)
  end
end

def optimistic(buyer)
  VersionedProduct.transaction do
    product = VersionedProduct.find(1)
    next false if product.stock < 1

    product.update!(stock: product.stock - 1)
    place_order(buyer)
  end
end

# A variant takes the buyer's number, and returns whether it succeeded.
VARIANTS = %w[save for_update conditional optimistic].to_h { |name| [name, method(name)] }.freeze

def status_of(request)
  name, buyer = request.match(%r{\AGET /(\w+)\?buyer=(\d+) }).captures
  VARIANTS.fetch(name).call(Integer(buyer)) ? "200 OK" : "409 Conflict"
rescue ActiveRecord::StaleObjectError
  "409 Conflict"
rescue StandardError => e
  warn e.full_message
  "500 Internal Server Error"
end

# Ruby's standard library has no HTTP server.
Socket.tcp_server_loop("127.0.0.1", Integer(ENV.fetch("PORT"))) do |client|
  request = client.gets("\r\n\r\n")
  client.write("HTTP/1.0 #{status_of(request)}\r\nContent-Length: 0\r\n\r\n") if request
rescue SystemCallError => e
  warn e.message
ensure
  client.close
end
