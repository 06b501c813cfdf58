package gateway

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestListenersLeaveOutConnections(t *testing.T) {
	client := connect(t, answer(http.StatusOK, `{"TCPTable":[
		{"localIP":"0.0.0.0","localPort":8080,"state":"listen",
		 "serviceDomain":"shop","serviceClass":"HTTPSourceProtocolHandler","serviceName":"web"},
		{"localIP":"10.0.0.1","localPort":8081,"state":"time-wait"},
		{"localIP":"::1","localPort":"5554","state":"listen"}]}`))
	listeners, err := client.Listeners(t.Context())
	require.NoError(t, err)
	assert.Equal(t, []Listener{
		{Address: "0.0.0.0", Port: 8080, Domain: "shop", Class: "HTTPSourceProtocolHandler", Name: "web"},
		{Address: "::1", Port: 5554},
	}, listeners)
}

func TestAnUnrecognisedTCPTableIsAnErrorAndNotAnEmptyList(t *testing.T) {
	for _, body := range []string{
		`{"result":"No status retrieved."}`,
		`{"TCPTable":{"LocalPort":5554,"State":"listen"}}`,
		`{"TCPTable":[{"localPort":5554,"state":"listen"},{"localPort":"http","state":"listen"}]}`,
		`{"TCPTable":{"localPort":65536,"state":"listen"}}`,
	} {
		_, err := connect(t, answer(http.StatusOK, body)).Listeners(t.Context())
		assert.ErrorIs(t, err, ErrMalformed, body)
	}
}
