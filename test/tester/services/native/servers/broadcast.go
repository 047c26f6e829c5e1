// A node for Maelstrom's broadcast workload, as people write it: a goroutine for each request, a ticker of 100 ms
// for gossip, and context.WithTimeout around each call of a peer.
package main

import (
	"bufio"
	"context"
	"encoding/json"
	"math/rand"
	"os"
	"sync"
	"time"
)

type body struct {
	Type     string   `json:"type"`
	ID       int      `json:"msg_id,omitempty"`
	ReplyTo  int      `json:"in_reply_to,omitempty"`
	Nodes    []string `json:"node_ids,omitempty"`
	Message  *int     `json:"message,omitempty"`
	Messages *[]int   `json:"messages,omitempty"`
}

type message struct {
	Src  string `json:"src"`
	Dest string `json:"dest"`
	Body body   `json:"body"`
}

var (
	lock    sync.Mutex
	output  = json.NewEncoder(os.Stdout)
	seen    = map[int]bool{}
	waiting = map[int]chan bool{}
	lastID  int
)

// The order of a map is random, and so shows whether the runtime follows the seed.
func listSeen() *[]int {
	values := []int{}
	for value := range seen {
		values = append(values, value)
	}
	return &values
}

// Tries again after a random pause, as long as the peer does not answer in time.
func gossip(self, peer string) {
	for attempt := 0; attempt < 2; attempt++ {
		ctx, cancel := context.WithTimeout(context.Background(), 150*time.Millisecond)
		defer cancel()
		answered := make(chan bool, 1)
		lock.Lock()
		lastID++
		waiting[lastID] = answered
		output.Encode(message{self, peer, body{Type: "gossip", ID: lastID, Messages: listSeen()}})
		lock.Unlock()
		select {
		case <-answered:
			return
		case <-ctx.Done():
			time.Sleep(time.Duration(rand.Intn(50)) * time.Millisecond)
		}
	}
}

func gossipForever(self string, nodes []string) {
	for range time.NewTicker(100 * time.Millisecond).C {
		for _, peer := range nodes {
			if peer != self {
				go gossip(self, peer)
			}
		}
	}
}

func handle(request message) {
	lock.Lock()
	defer lock.Unlock()
	reply := body{Type: request.Body.Type + "_ok", ReplyTo: request.Body.ID}
	switch request.Body.Type {
	case "init":
		go gossipForever(request.Dest, request.Body.Nodes)
	case "broadcast":
		seen[*request.Body.Message] = true
	case "read":
		reply.Messages = listSeen()
	case "gossip":
		for _, value := range *request.Body.Messages {
			seen[value] = true
		}
	case "gossip_ok":
		select {
		case waiting[request.Body.ReplyTo] <- true:
		default:
		}
		return
	}
	output.Encode(message{request.Dest, request.Src, reply})
}

func main() {
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var request message
		if err := json.Unmarshal(lines.Bytes(), &request); err != nil {
			panic(err)
		}
		go handle(request)
	}
}
