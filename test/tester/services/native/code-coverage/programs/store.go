package main

import (
	"os"
	"time"
)

type Log struct{}

func after_restart()           { println("restarted") }
func before_kill()             { println("waiting") }
func (log *Log) never_called() { println("never") }

func main() {
	if len(os.Args) > 5 {
		new(Log).never_called()
	}
	println("ready")
	time.Sleep(50 * time.Millisecond)
	if os.Mkdir("marker", 0o755) != nil {
		after_restart()
	} else {
		before_kill()
	}
	println(time.Now().UnixNano())
	time.Sleep(time.Minute)
}
