// POST /ID books a payment, and GET / lists them all.
const http = require('node:http')
const Redis = require('ioredis')

const redis = new Redis({ host: 'redis', keepAlive: 5000 })
redis.on('error', error => console.log('redis:', error.message))

http.createServer(async (request, response) => {
  try {
    const result = request.method === 'POST'
      ? await redis.rpush('payments', request.url.slice(1))
      : await redis.lrange('payments', 0, -1)
    response.end(JSON.stringify(result))
  } catch (error) {
    response.writeHead(503).end(error.message)
  }
}).listen(8000)
