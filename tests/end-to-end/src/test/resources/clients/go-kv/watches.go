package main

import (
	"context"
	"fmt"
	"net/http/httptrace"
	"sync"

	"github.com/hashicorp/consul/api"
)

// holdBlockingQueries starts count blocking queries at once on an unused client, and then wakes them with one write.
// Over HTTP/1.1, each would need its own connection, and the agent allows far fewer per address.
func holdBlockingQueries(writer, unused *Store, count int) {
	exitOn(writer.Set("watched", []byte("old")))
	key := writer.prefix + "watched"
	_, meta, err := writer.client.KV().Get(key, nil)
	exitOn(err)

	var sent, done sync.WaitGroup
	sent.Add(count)
	done.Add(count)
	for i := 0; i < count; i++ {
		go func() {
			defer done.Done()
			var once sync.Once
			trace := &httptrace.ClientTrace{WroteRequest: func(httptrace.WroteRequestInfo) { once.Do(sent.Done) }}
			options := api.QueryOptions{WaitIndex: meta.LastIndex}
			pair, _, err := unused.client.KV().Get(key, options.WithContext(httptrace.WithClientTrace(context.Background(), trace)))
			exitOn(err)
			expect(string(pair.Value) == "new", "a blocking query returned %q", pair.Value)
		}()
	}
	sent.Wait()
	exitOn(unused.Set("watched", []byte("new")))
	done.Wait()
	fmt.Println(count, "blocking queries")
}
