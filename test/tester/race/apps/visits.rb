# A lost update in Redis. The fix is one command.
require 'redis'
require 'webrick'

redis = Redis.new(host: 'redis')
server = WEBrick::HTTPServer.new(Port: ENV['PORT'], BindAddress: '0.0.0.0', AccessLog: [])
server.mount_proc('/visit') do
  ENV['FIXED'] == 'true' ? redis.incr('visits') : redis.set('visits', redis.get('visits').to_i + 1)
end
server.start
