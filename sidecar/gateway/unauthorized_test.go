package gateway

import (
	"context"
	"encoding/json"
	"net/http"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// Gateways answer 401 to requests for an application domain that does not exist, as they do to a wrong password.
func TestADomainThatDoesNotExistIsNoWrongPassword(t *testing.T) {
	unauthorized := answer(http.StatusUnauthorized, `{"error":["Authentication failure."]}`)
	domains := answer(http.StatusOK, `{"_links":{"self":{"href":"/mgmt/domains/config/"}},`+
		`"domain":{"name":"default","href":"/mgmt/config/default/Domain/default"}}`)
	calls := []struct {
		name string
		do   func(context.Context, *Client, string) error
	}{
		{"its configuration", func(ctx context.Context, c *Client, domain string) error {
			_, err := c.PeeringTopologies(ctx, domain)
			return err
		}},
		{"its status", func(ctx context.Context, c *Client, domain string) error {
			_, err := c.PeeringStatus(ctx, domain)
			return err
		}},
		{"a change of its configuration", func(ctx context.Context, c *Client, domain string) error {
			return c.SetAdminState(ctx, domain, "gwd", Enabled)
		}},
		{"an action", func(ctx context.Context, c *Client, domain string) error {
			_, err := c.Action(ctx, domain, json.RawMessage(`{"SaveConfig":0}`))
			return err
		}},
	}
	tests := []struct {
		name, domain string
		list         http.HandlerFunc
		want, not    error
		lists        int
	}{
		{"the password is good", "gone", domains, ErrNotFound, ErrUnauthorized, 1},
		{"the password is wrong", "gone", unauthorized, ErrUnauthorized, ErrNotFound, 1},
		{"the list of domains fails", "gone", answer(http.StatusNotImplemented, ``), ErrUnauthorized, ErrNotFound, 1},
		{"the domain default always exists", "default", domains, ErrUnauthorized, ErrNotFound, 0},
	}
	for _, test := range tests {
		for _, call := range calls {
			t.Run(test.name+", "+call.name, func(t *testing.T) {
				lists := 0
				client := connect(t, func(w http.ResponseWriter, r *http.Request) {
					if r.URL.Path == "/mgmt/domains/config/" {
						lists++
						test.list(w, r)
						return
					}
					unauthorized(w, r)
				})
				err := call.do(t.Context(), client, test.domain)
				require.ErrorIs(t, err, test.want)
				require.NotErrorIs(t, err, test.not)
				assert.Equal(t, test.lists, lists, "each refused password may count towards a lockout")
				var answered *APIError
				require.ErrorAs(t, err, &answered)
				assert.Equal(t, http.StatusUnauthorized, answered.Status)
			})
		}
	}
}
