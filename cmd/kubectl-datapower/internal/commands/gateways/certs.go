// SPDX-License-Identifier: Apache-2.0

package gateways

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/prometheus/common/model"
	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
)

// ErrExpiring is returned by certs --within when certificates end soon, or may do.
var ErrExpiring = errors.New("certificates need attention")

// CertificateView is a certificate object that some gateways have.
type CertificateView struct {
	Domain string `json:"domain"`
	Name   string `json:"name"`
	// Ends is nil when the gateway could not read the certificate. Problem then says why.
	Ends        *metav1.Time `json:"ends,omitempty"`
	Subject     string       `json:"subject,omitempty"`
	Issuer      string       `json:"issuer,omitempty"`
	Fingerprint string       `json:"sha256,omitempty"`
	Gateways    []string     `json:"gateways"`
	Problem     string       `json:"problem,omitempty"`
}

// CertificateScreen is the output of certs as JSON.
type CertificateScreen struct {
	Certificates []CertificateView     `json:"certificates"`
	Unanswered   map[string]Unanswered `json:"unanswered,omitempty"` // by gateway
}

func NewCerts(o cli.Options) *cobra.Command {
	var output cli.Format
	var within string
	const short = "Show when the certificates of all domains expire"
	cmd := o.Command("certs NAME", short, func(ctx context.Context, c cli.Clients, name string) error {
		soon, err := model.ParseDuration(cmp.Or(within, "0"))
		if err := errors.Join(output.Check(), err); err != nil {
			return fmt.Errorf("%w: %w", cli.ErrUsage, err)
		}
		found, err := Find(ctx, c, name)
		if err != nil {
			return err
		}
		replies := AskAll(ctx, found, certificatesOf)
		screen, now := certificateScreen(replies), o.Clock.Now()
		if within != "" {
			screen.Certificates = slices.DeleteFunc(screen.Certificates, func(c CertificateView) bool {
				return c.Ends != nil && c.Ends.After(now.Add(time.Duration(soon)))
			})
		}
		if output == "json" {
			err = cli.WriteJSON(o.Out, screen)
		} else {
			writeCertificates(o.Out, screen, now, within)
		}
		if within != "" && len(screen.Certificates)+len(screen.Unanswered) > 0 {
			return errors.Join(err, fmt.Errorf("%w: some expire within %s, or could not be read", ErrExpiring, within))
		}
		return errors.Join(err, anyResponse(replies))
	})
	cmd.Flags().StringVar(&within,
		"within", "", "show only certificates that expire within this time, such as 30d; exit with 1 if there are any")
	output.Bind(cmd)
	return cmd
}

// certificatesOf asks a gateway for all its certificates.
func certificatesOf(ctx context.Context, from *gateway.Client) ([]CertificateView, error) {
	domains, err := from.Domains(ctx)
	if err != nil {
		return nil, err
	}
	var found []CertificateView
	for _, domain := range domains {
		names, err := from.Certificates(ctx, domain)
		if err != nil {
			return nil, err
		}
		for _, name := range names {
			view := CertificateView{Domain: domain, Name: cli.OneLine(name)}
			certificate, err := from.ViewCertificate(ctx, domain, name)
			var answered *gateway.APIError
			switch {
			case errors.As(err, &answered): // the object may have no file
				view.Problem = cli.OneLine(answered.Error())
			case err != nil:
				return nil, err
			default:
				view.Ends, view.Fingerprint = &metav1.Time{Time: certificate.NotAfter}, gateway.Fingerprint(certificate)
				view.Subject = cli.OneLine(certificate.Subject.String())
				view.Issuer = cli.OneLine(certificate.Issuer.String())
			}
			found = append(found, view)
		}
	}
	return found, nil
}

// certificateScreen merges what several gateways have, and sorts it by the end.
func certificateScreen(replies []Reply[[]CertificateView]) CertificateScreen {
	screen := CertificateScreen{Certificates: []CertificateView{}, Unanswered: map[string]Unanswered{}}
	for _, r := range replies {
		if r.Problem != nil {
			screen.Unanswered[r.Gateway] = *r.Problem
		}
		for _, one := range r.Answer {
			at := slices.IndexFunc(screen.Certificates, func(c CertificateView) bool {
				return c.Domain == one.Domain && c.Name == one.Name && c.Fingerprint == one.Fingerprint
			})
			if at < 0 {
				at = len(screen.Certificates)
				screen.Certificates = append(screen.Certificates, one)
			}
			screen.Certificates[at].Gateways = append(screen.Certificates[at].Gateways, r.Gateway)
		}
	}
	slices.SortStableFunc(screen.Certificates, func(a, b CertificateView) int {
		return cmp.Or(endOf(a).Compare(endOf(b)), cmp.Compare(a.Domain, b.Domain), cmp.Compare(a.Name, b.Name))
	})
	return screen
}

// endOf puts certificates that could not be read first.
func endOf(c CertificateView) time.Time { return ptr.Deref(c.Ends, metav1.Time{}).Time }

func writeCertificates(w io.Writer, screen CertificateScreen, now time.Time, within string) {
	switch {
	case len(screen.Certificates) == 0 && len(screen.Unanswered) == 0 && within != "":
		fmt.Fprintf(w, "No certificate ends within %s.\n", within)
	case len(screen.Certificates) == 0 && len(screen.Unanswered) == 0:
		fmt.Fprintln(w, "No certificates.\nThe list has only certificate objects, not other files in cert:.")
	case len(screen.Certificates) > 0:
		cli.Table(w, "ENDS\tIN\tDOMAIN\tCERTIFICATE\tSUBJECT\tGATEWAYS", func(row func(...any)) {
			for _, c := range screen.Certificates {
				date, left := "unknown", "-"
				if c.Ends != nil {
					date, left = c.Ends.UTC().Format(time.DateOnly), "expired"
					if c.Ends.After(now) {
						left = duration.HumanDuration(c.Ends.Sub(now))
					}
				}
				row(date, left, c.Domain, c.Name, cmp.Or(c.Subject, c.Problem), strings.Join(c.Gateways, ", "))
			}
		})
	}
	for _, name := range slices.Sorted(maps.Keys(screen.Unanswered)) {
		why := screen.Unanswered[name]
		WriteProblem(w, name, &why)
	}
}
