# A Rails form: a redirect to the order after a success, and one to the cart after a refusal.
require 'logger'
require 'rails'
require 'action_controller/railtie'
require 'active_record'
require 'rack/handler/webrick'

class Shop < Rails::Application
  config.eager_load = false
  config.secret_key_base = 'test'
  config.logger = Logger.new($stderr, level: :error)
  config.hosts.clear
  routes.append { post 'buy/:variant', to: 'orders#create' }
end

class Product < ActiveRecord::Base; end
class Order < ActiveRecord::Base; end

class OrdersController < ActionController::Base
  rescue_from(ActiveRecord::StaleObjectError) { redirect_to '/cart', alert: 'The stock has changed.' }

  def create
    return redirect_to '/users/sign_in' unless params[:user]
    return redirect_to '/cart', alert: 'Enter an address.' unless params[:address]

    product = Product.find(1)
    if params[:variant] == 'checked'
      product.update!(stock: product.stock - 1)
    else
      Product.where(id: 1).update_all("stock = #{product.stock - 1}")
    end
    redirect_to "/orders/#{Order.create!(buyer: params[:user]).id}"
  ensure
    ActiveRecord::Base.clear_active_connections!
  end
end

Shop.initialize!
ActiveRecord::Base.establish_connection(ENV['DATABASE_URL'])
Rack::Handler::WEBrick.run(Shop, Host: '127.0.0.1', Port: ENV['PORT'], AccessLog: [])
