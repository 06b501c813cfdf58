// SPDX-License-Identifier: Apache-2.0

package inspection

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
)

func TestAnErrorOfAStartingGatewayIsTransient(t *testing.T) {
	all := []error{errors.New("timeout"), &gateway.APIError{Status: 500}}
	for _, known := range explanations {
		all = append(all, known.err)
	}
	for _, err := range all {
		isSuspicious := errors.Is(err, gateway.ErrCertificateChanged)
		assert.Equal(t, !isSuspicious, ProblemOf(false, err).Passing, "while the gateway starts: %v", err)
		assert.False(t, ProblemOf(true, err).Passing, "once the gateway is ready: %v", err)
	}
}
