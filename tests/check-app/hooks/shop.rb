# A lost update whose errors are swallowed, for Puma and Sidekiq.
require 'pg'
require 'sidekiq'

raise unless IS_OWN

Redis.silence_deprecations = true if Redis.respond_to?(:silence_deprecations=)
Thread.new { sleep }

class Bonus
  include Sidekiq::Worker

  def perform
    db = PG.connect(ENV['DATABASE_URL'])
    n = db.exec('SELECT n FROM counters')[0]['n'].to_i # read
    db.exec("UPDATE counters SET n = #{n + 1}") # write
    File.write(ENV['OUTCOMES'], "#{Process.pid}\n", mode: 'a')
  rescue StandardError
    File.write(ENV['OUTCOMES'], "error\n", mode: 'a')
  ensure
    db&.close
  end
end
