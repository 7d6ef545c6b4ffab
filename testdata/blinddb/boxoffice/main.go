// Boxoffice sells the seats of a charity concert from Redis. An order holds a
// seat during its payment, and a worker prints a ticket for each sale. Visitors
// can also donate. Any number of instances can share the Redis server.
package main

import (
	"context"
	"crypto/rand"
	"errors"
	"flag"
	"fmt"
	"log"
	"net/http"
	"os"
	"strconv"
	"time"

	"github.com/redis/go-redis/v9"

	"example.com/blinddb/internal/bug"
	"example.com/blinddb/internal/web"
)

const (
	seats          = 40
	holdTime       = 600 * time.Millisecond
	paymentTime    = 200 * time.Millisecond
	redisTimeout   = 400 * time.Millisecond
	requestTimeout = 2500 * time.Millisecond
	pollInterval   = 250 * time.Millisecond
)

var holdScript = redis.NewScript(`
for n = 1, tonumber(ARGV[2]) do
	local seat = 'A' .. n
	if redis.call('HEXISTS', 'sold', seat) == 0 and redis.call('SET', 'hold:' .. seat, ARGV[1], 'NX', 'PX', ARGV[3]) then
		return seat
	end
end`)

const (
	skipIfSold = `if redis.call('HGET', 'sold', ARGV[2]) == ARGV[1] then return 1 end `
	recordSale = `redis.call('HSET', 'sold', ARGV[2], ARGV[1])
redis.call('XADD', 'sales', '*', 'order', ARGV[1], 'seat', ARGV[2])
return 1`
)

var donateScript = redis.NewScript(`
if redis.call('SET', KEYS[2], 1, 'NX', 'EX', 86400) then
	return redis.call('INCRBY', KEYS[1], ARGV[1])
end
return redis.call('GET', KEYS[1])`)

type office struct{ rdb *redis.Client }

func main() {
	addr := flag.String("redis", "", "address of Redis")
	flag.Parse()
	host, err := os.Hostname()
	if err != nil {
		log.Fatal(err)
	}
	options := redis.Options{Addr: *addr, DialTimeout: redisTimeout, ReadTimeout: redisTimeout, ContextTimeoutEnabled: true}
	workerOptions := options
	workerOptions.MaxRetries = -1 // the worker has its own retry loop
	p := &printer{rdb: redis.NewClient(&workerOptions), name: host}
	go p.run(context.Background())

	o := &office{redis.NewClient(&options)}
	web.Handle("POST /orders/{id}", requestTimeout, o.postOrder)
	web.Handle("GET /tickets", requestTimeout, o.getTickets)
	web.Handle("POST /donations", requestTimeout, o.postDonation)
	web.Handle("GET /donations", requestTimeout, o.getDonations)
	log.Printf("box office %s is open", host)
	log.Fatal(http.ListenAndServe(":80", nil))
}

// postOrder sells the best free seat, and returns it.
func (o *office) postOrder(ctx context.Context, r *http.Request) (string, error) {
	order := r.PathValue("id")
	seat, err := holdScript.Run(ctx, o.rdb, nil, order, seats, holdTime.Milliseconds()).Text()
	if err != nil {
		return "", fmt.Errorf("%w: no seat: %w", web.ErrRejected, err)
	}
	log.Printf("holding seat %s for order %s", seat, order)
	time.Sleep(paymentTime)
	return seat, o.confirmSale(ctx, order, seat)
}

// confirmSale turns a hold into a sale, and queues its ticket.
func (o *office) confirmSale(ctx context.Context, order, seat string) error {
	checkHold := `if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end `
	if bug.On("boxoffice-1") {
		checkHold = `if redis.call('EXISTS', KEYS[1]) == 0 then return 0 end `
	}
	sold, err := o.rdb.Eval(ctx, skipIfSold+checkHold+recordSale, []string{"hold:" + seat}, order, seat).Bool()
	if err != nil {
		return fmt.Errorf("confirm seat %s: %w", seat, err)
	}
	if !sold {
		return fmt.Errorf("the hold on seat %s has expired", seat)
	}
	log.Printf("sold seat %s to order %s", seat, order)
	return nil
}

func (o *office) getTickets(ctx context.Context, _ *http.Request) ([]string, error) {
	return o.rdb.HKeys(ctx, "tickets").Result()
}

func (o *office) postDonation(ctx context.Context, r *http.Request) (int64, error) {
	amount, err := strconv.ParseInt(r.FormValue("amount"), 10, 32)
	if err != nil || amount <= 0 {
		return 0, fmt.Errorf("%w: invalid amount", web.ErrRejected)
	}
	total, err := o.addDonation(ctx, amount)
	if err != nil {
		return 0, err
	}
	log.Printf("received a donation of %d, total %d", amount, total)
	return total, nil
}

func (o *office) addDonation(ctx context.Context, amount int64) (int64, error) {
	if bug.On("boxoffice-2") {
		return o.rdb.IncrBy(ctx, "donations", amount).Result()
	}
	return donateScript.Run(ctx, o.rdb, []string{"donations", "donation:" + rand.Text()}, amount).Int64()
}

func (o *office) getDonations(ctx context.Context, _ *http.Request) (int64, error) {
	total, err := o.rdb.Get(ctx, "donations").Int64()
	if errors.Is(err, redis.Nil) {
		return 0, nil
	}
	return total, err
}

// A printer is a consumer of the stream of sales.
type printer struct {
	rdb      *redis.Client
	name     string
	caughtUp bool
}

func (p *printer) run(ctx context.Context) {
	for range time.Tick(pollInterval) {
		err := p.printBatch(ctx)
		if redis.HasErrorPrefix(err, "NOGROUP") {
			err = p.rdb.XGroupCreateMkStream(ctx, "sales", "printers", "0").Err()
		}
		if err != nil && !redis.HasErrorPrefix(err, "BUSYGROUP") {
			log.Printf("printer: %v", err)
		}
	}
}

func (p *printer) printBatch(ctx context.Context) error {
	sales, err := p.nextSales(ctx)
	if err != nil {
		return err
	}
	for _, sale := range sales {
		if err := p.printTicket(ctx, sale); err != nil {
			p.caughtUp = false
			return fmt.Errorf("sale %s: %w", sale.ID, err)
		}
	}
	return nil
}

// nextSales returns this printer's unfinished sales, or else new ones.
func (p *printer) nextSales(ctx context.Context) ([]redis.XMessage, error) {
	if !p.caughtUp || !bug.On("boxoffice-3") {
		if pending, err := p.read(ctx, "0"); err != nil || len(pending) > 0 {
			return pending, err
		}
		p.caughtUp = true
	}
	return p.read(ctx, ">")
}

func (p *printer) read(ctx context.Context, from string) ([]redis.XMessage, error) {
	args := &redis.XReadGroupArgs{Group: "printers", Consumer: p.name, Streams: []string{"sales", from}, Count: 10, Block: -1}
	streams, err := p.rdb.XReadGroup(ctx, args).Result()
	if errors.Is(err, redis.Nil) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	return streams[0].Messages, nil
}

func (p *printer) printTicket(ctx context.Context, sale redis.XMessage) error {
	order, seat := sale.Values["order"], sale.Values["seat"]
	if err := p.rdb.HSet(ctx, "tickets", order, seat).Err(); err != nil {
		return err
	}
	log.Printf("printed the ticket for order %s, seat %s", order, seat)
	return p.rdb.XAck(ctx, "sales", "printers", sale.ID).Err()
}
