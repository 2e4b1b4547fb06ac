# A shop that can sell its last unit twice. Usage: bundle exec ruby shop.rb setup|serve|buy|restock
require "logger"
require "action_controller"
require "active_record"
require "puma"
require "puma/configuration"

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

def restock
  Product.update_counters(1, stock: 10)
end

# There is no login, and so no CSRF token.
class ShopController < ActionController::Base
  around_action { |_, action| ActiveRecord::Base.connection_pool.with_connection { action.call } }

  rescue_from StandardError do |error|
    warn error.full_message(highlight: false)
    head :internal_server_error
  end

  def show
    render_page
  end

  def create_order
    buyer = params.fetch(:buyer, "1").to_s
    if !buyer.match?(/\A\d{1,9}\z/)
      render_page "The buyer must be a number of 1 to 9 digits.", status: :bad_request
    elsif buy(buyer.to_i)
      redirect_to "/", status: :see_other
    else
      render_page "The sneakers are sold out.", status: :conflict
    end
  end

  def create_delivery
    restock
    redirect_to "/", status: :see_other
  end

  private

  def render_page(error = nil, status: :ok)
    locals = { error: error, product: Product.find(1), orders: Order.order(:id).to_a }
    render inline: PAGE, locals: locals, status: status
  end
end

def serve
  routes = ActionDispatch::Routing::RouteSet.new
  routes.draw do
    get "/", to: "shop#show"
    post "/buy", to: "shop#create_order"
    post "/restock", to: "shop#create_delivery"
  end
  server = Puma::Server.new(routes)
  server.add_tcp_listener("127.0.0.1", Integer(ENV.fetch("PORT")))
  server.run.join
end

PAGE = <<~HTML
  <!doctype html>
  <html lang="en">
  <meta charset="utf-8">
  <meta name="viewport" content="width=device-width">
  <title>Rails shop</title>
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
    <h1>Rails shop</h1>
    <% if error %><p role="alert"><%= error %></p><% end %>
    <p>Sneakers in stock: <strong><%= product.stock %></strong></p>
    <form method="post" action="/buy">
      <label>Buyer number <input name="buyer" type="number" min="1" value="1" required></label>
      <button class="primary">Buy a pair</button>
    </form>
    <form method="post" action="/restock"><button>Restock 10 pairs</button></form>
    <h2>Orders</h2>
    <ul>
      <% orders.each do |order| %><li>Order <%= order.id %>, for buyer <%= order.buyer %></li><% end %>
      <% if orders.empty? %><li>No orders yet</li><% end %>
    </ul>
  </main>
  </html>
HTML

case ARGV
when ["setup"] then setup
when ["serve"] then serve
when ["restock"] then restock
when ["buy"] then buy(Integer(ENV.fetch("BUYER"))) || abort("sold out")
else abort "Usage: bundle exec ruby shop.rb setup|serve|buy|restock"
end
