package gateway

import (
	"errors"
	"fmt"
	"net/http"
	"strings"
	"unicode"
)

// Reasons why a call fails. Errors of this package wrap at most one of them, with these exceptions: an [APIError]
// matches the reason of its status, ErrRefused comes with ErrUnreachable, and ErrCertificateChanged with
// ErrCertificate. No error contains the user's password.
var (
	// ErrOptions is returned for invalid [Options].
	ErrOptions = errors.New("invalid options of the gateway client")
	// ErrUnreachable is returned without a complete HTTP response: the connection was refused or broken, or timed out.
	ErrUnreachable = errors.New("the gateway cannot be reached")
	// ErrRefused is returned when nothing listens at the gateway's address, for example when its REST management interface
	// is disabled. A proxy returns the same for a gateway that it cannot reach.
	ErrRefused = errors.New("nothing listens on the port")
	// ErrCertificate is returned when the client does not trust the gateway's certificate.
	ErrCertificate = errors.New("the gateway's certificate is not trusted")
	// ErrCertificateChanged is returned when the certificate does not match [TLSOptions].Fingerprint.
	ErrCertificateChanged = errors.New("the certificate has changed")
	// ErrUnauthorized is returned when the gateway rejects the user name or password (status 401 or 403).
	ErrUnauthorized = errors.New("the gateway refuses the credentials")
	// ErrNotFound is returned when the resource does not exist or the user may not see it. The gateway returns 404 for
	// both, and 401 when the whole domain does not exist.
	ErrNotFound = errors.New("the resource does not exist on the gateway, or this user may not read it")
	// ErrUnsupported is returned when the gateway does not offer an action, or a resource does not have a method (status
	// 405 or 501).
	ErrUnsupported = errors.New("the gateway does not support this request")
	// ErrAnswerTooLarge is returned when a response exceeds [Options].MaxAnswerBytes or has more rows than a gateway can
	// have.
	ErrAnswerTooLarge = errors.New("the gateway's response is too large")
	// ErrMalformed is returned when a response does not have the documented form.
	ErrMalformed = errors.New("the gateway's response is malformed")
	// ErrActionFailed is returned when an accepted action failed. The error also wraps an [APIError].
	ErrActionFailed = errors.New("the gateway's action failed")
	// ErrActionPending is returned when an action did not finish within [Options].ActionTimeout. Its result is unknown.
	ErrActionPending = errors.New("the gateway's action did not finish in time")
)

const (
	// maxMessages and maxMessageRunes limit the gateway's texts in an error, because such errors appear in conditions and
	// events.
	maxMessages     = 8
	maxMessageRunes = 256
)

// APIError is an error that the gateway returned.
type APIError struct {
	// Status is the HTTP status. It is 200 when a successful response contains error texts.
	Status int
	// Messages are the gateway's texts in order: at most eight, each truncated to 256 characters, without control
	// characters. Empty when the response had none.
	Messages []string
	// CredentialsAccepted is true when the gateway returned 401 although it accepts the credentials elsewhere: the
	// application domain does not exist.
	CredentialsAccepted bool
}

// Error returns the status and the gateway's texts.
func (e *APIError) Error() string {
	text := fmt.Sprintf("the gateway responded with status %d", e.Status)
	if name := http.StatusText(e.Status); name != "" {
		text += " " + name
	}
	if len(e.Messages) > 0 {
		text += ": " + strings.Join(e.Messages, " ")
	}
	if e.CredentialsAccepted {
		text += " (the credentials are valid: the domain does not exist, or is hidden from this user)"
	}
	return text
}

// Is reports whether target is the reason for the status.
func (e *APIError) Is(target error) bool {
	switch target {
	case ErrUnauthorized:
		return !e.CredentialsAccepted && (e.Status == http.StatusUnauthorized || e.Status == http.StatusForbidden)
	case ErrNotFound:
		return e.CredentialsAccepted || e.Status == http.StatusNotFound
	case ErrUnsupported:
		return e.Status == http.StatusMethodNotAllowed || e.Status == http.StatusNotImplemented
	}
	return false
}

// clean prepares the gateway's texts for an error: few, short, printable, and without the given secrets.
func clean(texts []string, secrets ...string) []string {
	var cleaned []string
	for _, text := range texts {
		if len(cleaned) == maxMessages {
			break
		}
		for _, secret := range secrets {
			if secret != "" {
				text = strings.ReplaceAll(text, secret, "[redacted]")
			}
		}
		text = strings.TrimSpace(strings.Map(printable, text))
		if runes := []rune(text); len(runes) > maxMessageRunes {
			text = string(runes[:maxMessageRunes-1]) + "…"
		}
		if text != "" {
			cleaned = append(cleaned, text)
		}
	}
	return cleaned
}

// printable replaces unprintable characters by spaces.
func printable(r rune) rune {
	if unicode.IsPrint(r) {
		return r
	}
	return ' '
}

// IsHidden reports whether a gateway lacks a resource or hides it from the user.
func IsHidden(err error) bool { return errors.Is(err, ErrNotFound) || errors.Is(err, ErrUnsupported) }
