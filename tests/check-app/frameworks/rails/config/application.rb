require 'logger'
require 'rails'
require 'action_controller/railtie'
require 'active_record/railtie'
require 'sidekiq'

Redis.silence_deprecations = true if Redis.respond_to?(:silence_deprecations=)

class Shop < Rails::Application
  config.load_defaults 6.1
  config.api_only = true
  config.eager_load = false
  routes.append { post 'bonus/:variant', to: 'bonuses#create' }
end
