// Bugs with sarama, each in a faulty and a correct version. Usage: PROGRAM NAME faulty|correct
// early_commit, late_start and relay are workers: they run until they are stopped.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"strings"
	"sync"
	"time"

	"github.com/IBM/sarama"
)

type (
	session = sarama.ConsumerGroupSession
	record  = sarama.ConsumerMessage
	// A handler returns false to end the session.
	handler func(session, *record) bool
)

var servers = strings.Split(os.Getenv("KAFKA_BOOTSTRAP_SERVERS"), ",")

func (handler) Setup(session) error   { return nil }
func (handler) Cleanup(session) error { return nil }
func (h handler) ConsumeClaim(s session, claim sarama.ConsumerGroupClaim) error {
	for r := range claim.Messages() {
		if !h(s, r) {
			break
		}
	}
	return nil
}

func safe() *sarama.Config {
	config := sarama.NewConfig()
	config.Producer.RequiredAcks = sarama.WaitForAll
	config.Producer.Idempotent = true
	config.Net.MaxOpenRequests = 1
	config.Producer.Return.Successes = true
	config.Consumer.Offsets.Initial = sarama.OffsetOldest
	config.Consumer.Offsets.AutoCommit.Interval = 100 * time.Millisecond
	config.Consumer.Group.Session.Timeout = 2 * time.Second
	config.Consumer.Group.Heartbeat.Interval = 300 * time.Millisecond
	return config
}

func message(topic, value string) *sarama.ProducerMessage {
	return &sarama.ProducerMessage{Topic: topic, Value: sarama.StringEncoder(value)}
}

func send(producer sarama.SyncProducer, topic, value string) error {
	_, _, err := producer.SendMessage(message(topic, value))
	return err
}

func write(config *sarama.Config, count int) {
	producer := must(sarama.NewSyncProducer(servers, config))
	orders(count, func(order string) { check(send(producer, "orders", order)) })
	check(producer.Close())
}

func consume(ctx context.Context, config *sarama.Config, h handler) {
	group := must(sarama.NewConsumerGroup(servers, "mail", config))
	defer group.Close()
	for ctx.Err() == nil {
		if err := group.Consume(ctx, []string{"orders"}, h); err != nil {
			log.Print(err)
			time.Sleep(100 * time.Millisecond)
		}
	}
}

func transactional(id string) sarama.SyncProducer {
	config := safe()
	config.Producer.Transaction.ID = id
	return must(sarama.NewSyncProducer(servers, config))
}

func weakAcks(correct bool) {
	config := safe()
	if !correct {
		config.Producer.RequiredAcks = sarama.WaitForLocal
		config.Producer.Idempotent = false
	}
	config.Producer.Retry.Max = 30
	write(config, 60)
}

func noIdempotence(correct bool) {
	config := safe()
	config.Producer.Idempotent = correct
	write(config, 60)
}

// The library retries after its request timeout. The faulty version has no idempotence.
func shortTimeout(correct bool) {
	config := safe()
	config.Producer.Idempotent = correct
	config.Net.ReadTimeout = time.Second
	config.Producer.Retry.Max = 30
	write(config, 60)
}

func ignoredErrors(correct bool) {
	producer := must(sarama.NewSyncProducer(servers, safe()))
	orders(60, func(order string) {
		if err := send(producer, "orders", order); correct {
			check(err)
		}
	})
	check(producer.Close())
}

func noFlush(correct bool) {
	config := safe()
	config.Producer.Return.Successes = false
	producer := must(sarama.NewAsyncProducer(servers, config))
	var reader sync.WaitGroup
	reader.Go(func() {
		for err := range producer.Errors() {
			log.Fatal(err)
		}
	})
	orders(200, func(order string) { producer.Input() <- message("orders", order) })
	if correct {
		producer.AsyncClose()
		reader.Wait()
	}
}

func earlyCommit(correct bool) {
	consume(context.Background(), safe(), func(s session, r *record) bool {
		if correct {
			handle(r.Partition, r.Offset)
		} else {
			time.AfterFunc(500*time.Millisecond, func() { handle(r.Partition, r.Offset) })
		}
		s.MarkMessage(r, "")
		return true
	})
}

// Heartbeats continue during a slow handler, so the bug needs a rebalance. A second member causes one.
func slowHandler(correct bool) {
	write(safe(), 10)
	config := safe()
	config.Consumer.Group.Rebalance.Timeout = 2 * time.Second
	ctx, stop := context.WithCancel(context.Background())
	var members sync.WaitGroup
	var second sync.Once
	var h handler
	h = func(s session, r *record) bool {
		second.Do(func() { members.Go(func() { consume(ctx, config, h) }) })
		time.Sleep(350 * time.Millisecond)
		s.MarkMessage(r, "")
		if string(r.Value) == "order 9" {
			stop()
		}
		return !correct || s.Context().Err() == nil
	}
	consume(ctx, config, h)
	members.Wait()
}

func readUncommitted(correct bool) {
	producer := transactional("shop")
	transaction := func(kind string, end func() error) {
		check(producer.BeginTxn())
		orders(10, func(order string) { check(send(producer, "orders", kind+order)) })
		check(end())
	}
	transaction("cancelled ", producer.AbortTxn)
	transaction("paid ", producer.CommitTxn)
	config := safe()
	if correct {
		config.Consumer.IsolationLevel = sarama.ReadCommitted
	}
	ctx, stop := context.WithCancel(context.Background())
	consume(ctx, config, func(s session, r *record) bool {
		s.MarkMessage(r, "")
		if string(r.Value) == "paid order 9" {
			stop()
		}
		return true
	})
}

func lateStart(correct bool) {
	config := safe()
	if !correct {
		config.Consumer.Offsets.Initial = sarama.OffsetNewest
	}
	consume(context.Background(), config, func(s session, r *record) bool {
		handle(r.Partition, r.Offset)
		s.MarkMessage(r, "")
		return true
	})
}

func relay(correct bool) {
	producer := transactional("relay")
	config := safe()
	config.Consumer.IsolationLevel = sarama.ReadCommitted
	config.Consumer.Offsets.AutoCommit.Enable = !correct
	var oneTransaction sync.Mutex // each partition has its own goroutine
	consume(context.Background(), config, func(s session, r *record) bool {
		oneTransaction.Lock()
		defer oneTransaction.Unlock()
		check(producer.BeginTxn())
		check(send(producer, "invoices", string(r.Value)))
		if correct {
			check(producer.AddMessageToTxn(r, "mail", nil))
		}
		check(producer.CommitTxn())
		if !correct {
			s.MarkMessage(r, "")
		}
		return s.Context().Err() == nil
	})
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

// orders calls send for each order.
func orders(count int, send func(order string)) {
	for number := range count {
		send(fmt.Sprint("order ", number))
		time.Sleep(5 * time.Millisecond)
	}
}

// handle processes a record and adds it to the witness file.
func handle(partition int32, offset int64) {
	time.Sleep(10 * time.Millisecond)
	witness := must(os.OpenFile(os.Getenv("KAFKASIM_WITNESS"), os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o644))
	must(fmt.Fprintf(witness, "orders-%d@%d\n", partition, offset))
	check(witness.Close())
}

func main() {
	map[string]func(bool){
		"weak_acks": weakAcks, "no_idempotence": noIdempotence, "short_timeout": shortTimeout,
		"ignored_errors": ignoredErrors, "no_flush": noFlush, "early_commit": earlyCommit, "late_start": lateStart,
		"slow_handler": slowHandler, "read_uncommitted": readUncommitted, "relay": relay,
	}[os.Args[1]](os.Args[2] == "correct")
}
