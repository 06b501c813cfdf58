package gateway

import (
	"context"
	"fmt"
)

// Status providers of the whole gateway.
const (
	providerFirmware   = "FirmwareVersion3"
	providerCryptoMode = "CryptoModeStatus"
)

// Firmware is what a gateway reports about its firmware, in its own spelling.
type Firmware struct{ Version, Build, BuildDate string }

// Firmware returns the gateway's firmware.
func (c *Client) Firmware(ctx context.Context) (firmware Firmware, err error) {
	defer c.observe("firmware", &err)()
	rows, err := c.table(ctx, "status", DefaultDomain, providerFirmware)
	if err != nil {
		return firmware, err
	}
	if len(rows) == 0 {
		return firmware, fmt.Errorf("%w: %s has no row", ErrMalformed, providerFirmware)
	}
	return Firmware{rows[0].Text("Version"), rows[0].Text("Build"), rows[0].Text("BuildDate")}, nil
}

// CryptoModeStatus returns the crypto mode in effect, as a list with one entry for each row. The modes that are only
// requested, TargetMode and PendingTargetMode, are left out.
func (c *Client) CryptoModeStatus(ctx context.Context) (texts []string, err error) {
	defer c.observe("crypto-mode", &err)()
	rows, err := c.table(ctx, "status", DefaultDomain, providerCryptoMode)
	for _, row := range rows {
		texts = append(texts, row.Text("ActualMode"))
	}
	return texts, err
}
