package gateway

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestFirmware(t *testing.T) {
	client := connect(t, answer(http.StatusOK, `{"FirmwareVersion3":{"Version":"IDG.10.6.0.1","Build":371234,"BuildDate":"2026/11/20 00:00:00","Serial":"0"}}`))
	firmware, err := client.Firmware(t.Context())
	require.NoError(t, err)
	assert.Equal(t, Firmware{"IDG.10.6.0.1", "371234", "2026/11/20 00:00:00"}, firmware)

	_, err = connect(t, answer(http.StatusOK, `{"result":"No status retrieved."}`)).Firmware(t.Context())
	assert.ErrorIs(t, err, ErrMalformed)
}

func TestTheCryptoModeIsTheOneInEffect(t *testing.T) {
	client := connect(t, answer(http.StatusOK, `{"CryptoModeStatus":
		{"TargetMode":"fips-140-2-l1","ActualMode":"permissive","PendingTargetMode":"fips-140-2-l1"}}`))
	texts, err := client.CryptoModeStatus(t.Context())
	require.NoError(t, err)
	assert.Equal(t, []string{"permissive"}, texts)

	_, err = connect(t, answer(http.StatusNotFound, `{"error":["Resource not found."]}`)).CryptoModeStatus(t.Context())
	assert.ErrorIs(t, err, ErrNotFound, "older firmware")
}
