# A shop that can sell its last unit twice. Usage: bundle exec ruby shop.rb setup|buy|restock
require "active_record"

ActiveRecord::Base.establish_connection(
  adapter: ENV.fetch("DB_CONNECTION") == "mysql" ? "mysql2" : "postgresql",
  host: ENV.fetch("DB_HOST"),
  port: ENV.fetch("DB_PORT"),
  database: ENV.fetch("DB_DATABASE"),
  username: ENV.fetch("DB_USERNAME"),
  password: ENV.fetch("DB_PASSWORD")
)

class Product < ActiveRecord::Base
  has_many :orders
end

class Order < ActiveRecord::Base
  belongs_to :product
end

def setup
  ActiveRecord::Migration.create_table :products do |t|
    t.integer :stock, null: false
  end
  ActiveRecord::Migration.create_table :orders do |t|
    t.references :product, null: false, foreign_key: true
    t.integer :buyer, null: false
  end
  Product.create!(stock: 1)
end

def buy(buyer)
  Product.transaction do
    # FIX: product = Product.lock.find(1)
    product = Product.find(1)
    next false if product.stock < 1

    product.update!(stock: product.stock - 1)
    product.orders.create!(buyer: buyer)
    true
  end
end

case ARGV
when ["setup"] then setup
when ["restock"] then Product.update_counters(1, stock: 10)
when ["buy"] then buy(Integer(ENV.fetch("BUYER"))) || abort("sold out")
else abort "Usage: bundle exec ruby shop.rb setup|buy|restock"
end
