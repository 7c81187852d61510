// Bugs with franz-go, each in a faulty and a correct version. Usage: PROGRAM NAME faulty|correct
// early_commit, late_start and relay are workers: they run until they are stopped.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

var (
	ctx    = context.Background()
	common = []kgo.Opt{
		kgo.SeedBrokers(strings.Split(os.Getenv("KAFKA_BOOTSTRAP_SERVERS"), ",")...),
		kgo.DefaultProduceTopic("orders"), kgo.MetadataMinAge(100 * time.Millisecond),
	}
	group = []kgo.Opt{
		kgo.ConsumerGroup("mail"), kgo.ConsumeTopics("orders"),
		kgo.SessionTimeout(2 * time.Second), kgo.HeartbeatInterval(300 * time.Millisecond),
	}
)

func connect(options ...kgo.Opt) *kgo.Client {
	return must(kgo.NewClient(slices.Concat(common, options)...))
}

func subscribe(options ...kgo.Opt) *kgo.Client {
	return connect(slices.Concat(group, options)...)
}

// choose returns the options of the correct or of the faulty version.
func choose(correct bool, ifCorrect kgo.Opt, ifFaulty ...kgo.Opt) []kgo.Opt {
	if correct {
		return []kgo.Opt{ifCorrect}
	}
	return ifFaulty
}

func send(client *kgo.Client, order string) error {
	return client.ProduceSync(ctx, kgo.StringRecord(order)).FirstErr()
}

func write(count int, options ...kgo.Opt) {
	client := connect(options...)
	defer client.Close()
	orders(count, func(order string) { check(send(client, order)) })
}

func weakAcks(correct bool) {
	write(60, choose(correct, kgo.RequiredAcks(kgo.AllISRAcks()),
		kgo.RequiredAcks(kgo.LeaderAck()), kgo.DisableIdempotentWrite())...)
}

func noIdempotence(correct bool) {
	write(60, choose(correct, kgo.RequiredAcks(kgo.AllISRAcks()), kgo.DisableIdempotentWrite())...)
}

// The library retries after its request timeout. The faulty version has no idempotence.
func shortTimeout(correct bool) {
	write(60, append(choose(correct, kgo.RequiredAcks(kgo.AllISRAcks()), kgo.DisableIdempotentWrite()),
		kgo.ProduceRequestTimeout(500*time.Millisecond), kgo.RequestTimeoutOverhead(time.Second))...)
}

func ignoredErrors(correct bool) {
	client := connect()
	orders(60, func(order string) {
		if correct {
			client.Produce(ctx, kgo.StringRecord(order), func(_ *kgo.Record, err error) { check(err) })
		} else {
			client.Produce(ctx, kgo.StringRecord(order), nil)
		}
	})
	check(client.Flush(ctx))
}

func noFlush(correct bool) {
	client := connect()
	check(send(client, "first order")) // waits for the producer id
	orders(200, func(order string) {
		client.Produce(ctx, kgo.StringRecord(order), func(_ *kgo.Record, err error) { check(err) })
	})
	if correct {
		check(client.Flush(ctx))
		client.Close()
	}
}

func earlyCommit(correct bool) {
	client := subscribe(append(choose(correct, kgo.AutoCommitMarks()), kgo.AutoCommitInterval(100*time.Millisecond))...)
	queue := make(chan *kgo.Record, 1000)
	go func() {
		for record := range queue {
			handle(record.Partition, record.Offset)
			if correct {
				client.MarkCommitRecords(record)
			}
		}
	}()
	for {
		client.PollFetches(ctx).EachRecord(func(record *kgo.Record) { queue <- record })
	}
}

// Heartbeats continue during a slow handler, so the bug needs a rebalance. A second member causes one.
func slowHandler(correct bool) {
	write(10)
	most := 10
	if correct {
		most = 1
	}
	running, stop := context.WithCancel(ctx)
	var members sync.WaitGroup
	var second sync.Once
	var handled sync.Map
	var member func()
	member = func() {
		client := subscribe(kgo.BlockRebalanceOnPoll(), kgo.RebalanceTimeout(2*time.Second), kgo.DisableAutoCommit())
		defer client.CloseAllowingRebalance()
		for running.Err() == nil {
			records := client.PollRecords(running, most).Records()
			second.Do(func() { members.Go(member) })
			for _, record := range records {
				if _, again := handled.Swap(record.Offset, true); !again {
					time.Sleep(350 * time.Millisecond)
				}
			}
			if client.CommitRecords(ctx, records...) == nil && contains(records, "order 9") {
				stop()
			}
			client.AllowRebalance()
		}
	}
	member()
	members.Wait()
}

func contains(records []*kgo.Record, value string) bool {
	return slices.ContainsFunc(records, func(record *kgo.Record) bool { return string(record.Value) == value })
}

func readUncommitted(correct bool) {
	producer := connect(kgo.TransactionalID("shop"))
	transaction := func(kind string, end kgo.TransactionEndTry) {
		check(producer.BeginTransaction())
		orders(10, func(order string) { check(send(producer, kind+order)) })
		check(producer.EndTransaction(ctx, end))
	}
	transaction("cancelled ", kgo.TryAbort)
	transaction("paid ", kgo.TryCommit)
	client := subscribe(choose(correct, kgo.FetchIsolationLevel(kgo.ReadCommitted()))...)
	defer client.Close()
	for !contains(client.PollFetches(ctx).Records(), "paid order 9") {
	}
	check(client.CommitUncommittedOffsets(ctx))
}

func lateStart(correct bool) {
	client := subscribe(append(choose(correct, kgo.ConsumeResetOffset(kgo.NewOffset().AtStart()),
		kgo.ConsumeResetOffset(kgo.NewOffset().AtEnd())), kgo.AutoCommitInterval(100*time.Millisecond))...)
	for {
		client.PollFetches(ctx).EachRecord(func(record *kgo.Record) { handle(record.Partition, record.Offset) })
	}
}

func relay(correct bool) {
	forward := func(producer *kgo.Client, records []*kgo.Record) {
		for _, record := range records {
			check(producer.ProduceSync(ctx, &kgo.Record{Topic: "invoices", Value: record.Value}).FirstErr())
		}
	}
	id, committed := kgo.TransactionalID("relay"), kgo.FetchIsolationLevel(kgo.ReadCommitted())
	if correct {
		session := must(kgo.NewGroupTransactSession(slices.Concat(common, group, []kgo.Opt{id, committed})...))
		for {
			records := session.PollRecords(ctx, 10).Records()
			check(session.Begin())
			forward(session.Client(), records)
			must(session.End(ctx, kgo.TryCommit))
		}
	}
	producer, consumer := connect(id), subscribe(committed, kgo.AutoCommitInterval(time.Second))
	for {
		records := consumer.PollRecords(ctx, 10).Records()
		check(producer.BeginTransaction())
		forward(producer, records)
		check(producer.EndTransaction(ctx, kgo.TryCommit))
	}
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
