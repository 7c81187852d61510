// Bugs with kafka-go, each in a faulty and a correct version. Usage: PROGRAM NAME faulty|correct
// early_commit and late_start are workers: they run until they are stopped.
// The Writer has no idempotence and no transactions, and a slow handler does not remove a Reader from its group.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"strings"
	"time"

	"github.com/segmentio/kafka-go"
)

var (
	ctx     = context.Background()
	servers = strings.Split(os.Getenv("KAFKA_BOOTSTRAP_SERVERS"), ",")
)

func safe() *kafka.Writer {
	return &kafka.Writer{
		Addr: kafka.TCP(servers...), Topic: "orders", BatchTimeout: time.Millisecond,
		RequiredAcks: kafka.RequireAll, MaxAttempts: 1,
	}
}

func send(writer *kafka.Writer, order string) error {
	return writer.WriteMessages(ctx, kafka.Message{Value: []byte(order)})
}

func write(writer *kafka.Writer) {
	orders(60, func(order string) { check(send(writer, order)) })
	check(writer.Close())
}

func subscribe(start int64) *kafka.Reader {
	return kafka.NewReader(kafka.ReaderConfig{
		Brokers: servers, GroupID: "mail", Topic: "orders", StartOffset: start, MaxWait: 200 * time.Millisecond,
		SessionTimeout: 2 * time.Second, HeartbeatInterval: 300 * time.Millisecond,
	})
}

func process(reader *kafka.Reader) {
	for {
		message := must(reader.FetchMessage(ctx))
		handle(message.Partition, message.Offset)
		if err := reader.CommitMessages(ctx, message); err != nil {
			log.Print(err) // after a rebalance, the record is delivered again
		}
	}
}

func weakAcks(correct bool) {
	writer := safe()
	if !correct {
		writer.RequiredAcks = kafka.RequireOne
	}
	write(writer)
}

func noIdempotence(correct bool) {
	writer := safe()
	if !correct {
		writer.MaxAttempts = 10
	}
	write(writer)
}

// The faulty version lets the library retry after its request timeout.
func shortTimeout(correct bool) {
	writer := safe()
	writer.WriteTimeout = time.Second
	if !correct {
		writer.MaxAttempts = 10
	}
	write(writer)
}

func ignoredErrors(correct bool) {
	writer := safe()
	writer.Async = true
	if correct {
		writer.Completion = func(_ []kafka.Message, err error) { check(err) }
	}
	write(writer)
}

func noFlush(correct bool) {
	writer := safe()
	writer.Async = true
	writer.MaxAttempts = 10
	writer.Completion = func(_ []kafka.Message, err error) { check(err) }
	orders(200, func(order string) { check(send(writer, order)) })
	if correct {
		check(writer.Close())
	}
}

func earlyCommit(correct bool) {
	reader := subscribe(kafka.FirstOffset)
	if correct {
		process(reader)
	}
	for {
		message := must(reader.ReadMessage(ctx))
		handle(message.Partition, message.Offset)
	}
}

func lateStart(correct bool) {
	if correct {
		process(subscribe(kafka.FirstOffset))
	}
	process(subscribe(kafka.LastOffset))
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
func handle(partition int, offset int64) {
	time.Sleep(10 * time.Millisecond)
	witness := must(os.OpenFile(os.Getenv("KAFKASIM_WITNESS"), os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o644))
	must(fmt.Fprintf(witness, "orders-%d@%d\n", partition, offset))
	check(witness.Close())
}

func main() {
	map[string]func(bool){
		"weak_acks": weakAcks, "no_idempotence": noIdempotence, "short_timeout": shortTimeout,
		"ignored_errors": ignoredErrors, "no_flush": noFlush, "early_commit": earlyCommit, "late_start": lateStart,
	}[os.Args[1]](os.Args[2] == "correct")
}
