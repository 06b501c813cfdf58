package main

import (
	"errors"
	"fmt"
	"net/http"
	"path"
	"strings"

	auditv1 "k8s.io/apiserver/pkg/apis/audit/v1"
)

var errLogRotated = errors.New("the API server has rotated its audit log, so the requests cannot be counted")

// requests counts the requests of the measured program, except for watches.
type requests struct {
	all int
	// writes does not include dry runs.
	writes    int
	conflicts int
	// byLabel has keys such as "patch statefulsets, dry run (201)".
	byLabel map[string]int
}

func countRequests(events []auditv1.Event) requests {
	counted := requests{byLabel: map[string]int{}}
	for _, event := range events {
		if event.User.Username != user || event.Verb == "watch" {
			continue
		}
		counted.all++
		label := event.Verb + " " + path.Join(event.ObjectRef.Resource, event.ObjectRef.Subresource)
		if strings.Contains(event.RequestURI, "dryRun=") {
			label += ", dry run"
		} else if event.Verb != "get" && event.Verb != "list" {
			counted.writes++
		}
		if status := event.ResponseStatus; status != nil {
			label += fmt.Sprintf(" (%d)", status.Code)
			if status.Code == http.StatusConflict {
				counted.conflicts++
			}
		}
		counted.byLabel[label]++
	}
	return counted
}
