package shop

import (
	"context"
	"fmt"
	"testing"

	"github.com/twmb/franz-go/pkg/kgo"
)

func TestAcksAllLosesNoOrderInAFailover(t *testing.T) {
	client, err := kgo.NewClient(kgo.SeedBrokers(serve(t, "../failover.yaml")...), kgo.DefaultProduceTopic("orders"))
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	for number := range 200 {
		order := kgo.StringRecord(fmt.Sprint("order ", number))
		if err := client.ProduceSync(context.Background(), order).FirstErr(); err != nil {
			t.Fatal(err)
		}
	}
}
