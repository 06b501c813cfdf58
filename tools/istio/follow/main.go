// Command follow connects to istiod as an ingress gateway, and prints where the gateway would send GET requests.
// It reads a question as JSON from standard input, and writes the result as JSON. It never requests the URLs.
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"time"
)

// question is the input. The package test/lib/routing of the main module writes it.
type question struct {
	// Istiod is the address of istiod's plain xDS port.
	Istiod string
	// Namespace, Pod, IP and Labels identify the gateway's pod.
	Namespace, Pod, IP string
	Labels             map[string]any
	// Requests says for each URL how its request arrives at the pod.
	Requests map[string]arrival
	// Origins are tried against each CORS policy.
	Origins []string
}

// arrival is the connection from the load balancer to the pod.
type arrival struct {
	Port uint32
	TLS  bool
}

type result struct {
	// Answers has the cluster, the CORS policy and a rewritten path for each URL, or the reason why the request reaches
	// no cluster.
	Answers map[string]string
	// Destinations are the clusters of all routes.
	Destinations []string
}

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run() error {
	var q question
	if err := json.NewDecoder(os.Stdin).Decode(&q); err != nil {
		return fmt.Errorf("read the question: %w", err)
	}
	ctx, cancel := context.WithTimeout(context.Background(), 3*time.Minute)
	defer cancel()
	g, err := fetch(ctx, q)
	if err != nil {
		return fmt.Errorf("get the gateway's configuration from istiod at %s: %w", q.Istiod, err)
	}
	out := result{Answers: map[string]string{}, Destinations: g.destinations()}
	for address, at := range q.Requests {
		if out.Answers[address], err = g.follow(address, at, q.Origins); err != nil {
			return fmt.Errorf("follow %s: %w", address, err)
		}
	}
	return json.NewEncoder(os.Stdout).Encode(out)
}
