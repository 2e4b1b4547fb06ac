# Each request enqueues a bonus. Run `kinds.py setup` first.
# Usage: ruby sidekiq_shop.rb serve, or sidekiq -r ./sidekiq_shop.rb
require 'pg'
require 'sidekiq'

Redis.silence_deprecations = true if Redis.respond_to?(:silence_deprecations=)

class Bonus
  include Sidekiq::Worker

  def perform(variant)
    db = PG.connect(ENV['DATABASE_URL'])
    n = db.exec("SELECT n FROM counters WHERE id = 1")[0]['n'].to_i
    db.exec("UPDATE counters SET n = #{variant == '/fixed' ? 'n' : n} + 50 WHERE id = 1")
  ensure
    db&.close
  end
end

if ARGV[0] == 'serve'
  require 'webrick'
  server = WEBrick::HTTPServer.new(Port: ENV['PORT'].to_i, BindAddress: '127.0.0.1', AccessLog: [])
  server.mount_proc('/') { |request| Bonus.perform_async(request.path) }
  server.start
end
