require_relative 'shop'

run lambda { |env|
  Bonus.new.perform if env['PATH_INFO'] == '/bonus'
  Bonus.perform_async if env['PATH_INFO'] == '/job'
  [200, {}, []]
}
