# gem install redis; locklab check -- ruby worker.rb
require "net/http"
require "redis"
require "securerandom"

redis = Redis.new(url: ENV.fetch("REDIS_URL"))
token = SecureRandom.hex
if redis.set("stock", token, nx: true, px: 2000) # replace with your own lock
  begin
    Net::HTTP.get(URI("#{ENV.fetch("LOCKLAB")}/read")) # stands for your work
    Net::HTTP.get(URI("#{ENV.fetch("LOCKLAB")}/write"))
  ensure
    release = "if redis.call('GET', KEYS[1]) == ARGV[1] then redis.call('DEL', KEYS[1]) end"
    redis.eval(release, keys: ["stock"], argv: [token])
  end
end
