// Answers each request with its number.
let count = 0
require('http').createServer((_, response) => response.end(String(++count))).listen(8000)
