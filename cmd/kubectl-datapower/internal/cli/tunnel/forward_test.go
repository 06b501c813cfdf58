// SPDX-License-Identifier: Apache-2.0

package tunnel

import (
	"context"
	"io"
	"net"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/streaming/pkg/httpstream"

	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestAPortOfAPodIsReachedThroughTheAPIServer(t *testing.T) {
	forward := NewForward(APIServer(t, 100, func(_ httpstream.Connection, data httpstream.Stream) string {
		assert.Equal(t, "5554", data.Headers().Get(corev1.PortHeader))
		_, _ = io.Copy(data, data)
		return ""
	}))
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	tunnel, err := forward(ctx, "prod", "gw-0", 5554)
	require.NoError(t, err)
	connection, err := net.Dial("tcp", tunnel.Address)
	require.NoError(t, err)
	_, err = connection.Write([]byte("hello"))
	require.NoError(t, err)
	answer := make([]byte, 5)
	_, err = io.ReadFull(connection, answer)
	require.NoError(t, err)
	assert.Equal(t, "hello", string(answer))
	require.NoError(t, connection.Close())

	stop()
	assert.Eventually(t, func() bool {
		connection, err := net.Dial("tcp", tunnel.Address)
		if err == nil {
			_ = connection.Close()
		}
		return err != nil
	}, time.Minute, time.Millisecond, "the port is closed")

	_, err = forward(t.Context(), "prod", "gone-0", 5554)
	assert.ErrorContains(t, err, "forward port 5554 of pod gone-0")
}
