package main

import (
	"testing"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	auditv1 "k8s.io/apiserver/pkg/apis/audit/v1"
)

func TestWatchesAndOtherUsersAreNotCountedAndDryRunsAreNotWrites(t *testing.T) {
	event := func(name, verb, query string, code int32) auditv1.Event {
		e := auditv1.Event{Verb: verb, RequestURI: "/api/v1/services" + query}
		e.ObjectRef, e.ResponseStatus = &auditv1.ObjectReference{Resource: "services"}, &metav1.Status{Code: code}
		e.User.Username = name
		return e
	}
	assert.Equal(t, requests{all: 3, writes: 1, conflicts: 1, byLabel: map[string]int{
		"get services (200)": 1, "patch services, dry run (201)": 1, "patch services (409)": 1,
	}}, countRequests([]auditv1.Event{
		event(user, "get", "", 200), event(user, "watch", "", 200), event("admin", "patch", "", 200),
		event(user, "patch", "?dryRun=All", 201), event(user, "patch", "", 409),
	}))
}
