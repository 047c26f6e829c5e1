// Goroutines that sleep for random times, and then answers to lines.
package main

import (
	"bufio"
	"crypto/rand"
	"fmt"
	mathrand "math/rand"
	"os"
	"sync"
	"time"
)

func main() {
	key := make([]byte, 8)
	rand.Read(key)
	fmt.Println("start", time.Now().UnixNano(), os.Getpid(), key, mathrand.Int63())
	var all sync.WaitGroup
	var lock sync.Mutex
	steps := map[int]int{}
	for name := 0; name < 4; name++ {
		all.Add(1)
		go func(name int) {
			defer all.Done()
			for step := 0; step < 3; step++ {
				time.Sleep(time.Duration(mathrand.Intn(1000)) * time.Millisecond)
				lock.Lock()
				steps[name]++
				fmt.Println("thread", name, step, time.Now().UnixNano())
				lock.Unlock()
			}
		}(name)
	}
	all.Wait()
	for name := range steps {
		fmt.Println("map", name)
	}
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		fmt.Println("line", lines.Text(), time.Now().UnixNano())
		if lines.Text() == "end" {
			break
		}
	}
}
