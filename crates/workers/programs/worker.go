// go mod init worker; go mod tidy; go build worker.go; locklab check -- ./worker
// Compile first instead of using `go run`: the worker is started a few hundred times.
package main

import (
	"context"
	"crypto/rand"
	"fmt"
	"net/http"
	"os"
	"time"

	"github.com/redis/go-redis/v9"
)

const release = "if redis.call('GET', KEYS[1]) == ARGV[1] then redis.call('DEL', KEYS[1]) end"

func main() {
	ctx := context.Background()
	client := redis.NewClient(must(redis.ParseURL(os.Getenv("REDIS_URL"))))
	random := make([]byte, 16)
	must(rand.Read(random))
	token := fmt.Sprintf("%x", random)
	if must(client.SetNX(ctx, "stock", token, 2*time.Second).Result()) { // replace with your own lock
		defer client.Eval(ctx, release, []string{"stock"}, token)
		must(http.Get(os.Getenv("LOCKLAB") + "/read")).Body.Close() // stands for your work
		must(http.Get(os.Getenv("LOCKLAB") + "/write")).Body.Close()
	}
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
