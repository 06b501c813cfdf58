package gateway

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
)

// Final states of an asynchronous action. In every other state, such as "started", the client polls again.
const (
	stateCompleted           = "completed"
	stateProcessed           = "processed"
	stateProcessedWithErrors = "processed-with-errors"
	stateError               = "error"
)

// ActionResult is the result of a successful action.
type ActionResult struct {
	// Name is the action's name.
	Name string
	// Asynchronous is true when the gateway queued the action and the client polled its state.
	Asynchronous bool
	// Message is the gateway's text about a synchronous action, such as "Operation completed.", or the result of an
	// asynchronous one. It has at most 256 characters and may be empty.
	Message string
	// file is the file that an asynchronous action returned, in base64.
	file string
}

// File returns the file that an action created, such as the archive of an "Export". It returns [ErrMalformed] when
// there is none. [Options].MaxAnswerBytes limits the file in base64, which is a third larger.
func (r ActionResult) File() ([]byte, error) {
	if r.file == "" {
		return nil, fmt.Errorf("%w: the action %s returned no file", ErrMalformed, r.Name)
	}
	content, err := base64.StdEncoding.DecodeString(r.file)
	if err != nil {
		return nil, fmt.Errorf("%w: the file of the action %s is not in base64", ErrMalformed, r.Name)
	}
	return content, nil
}

// operations returns the names of the actions that the gateway offers in a domain, sorted.
func (c *Client) operations(ctx context.Context, domain string) ([]string, error) {
	fields, err := c.get(ctx, resource("/mgmt/actionqueue", domain, "operations"), keyLinks)
	if err != nil {
		return nil, fmt.Errorf("listing the actions of domain %s: %w", domain, err)
	}
	var names []string
	err = eachField(fields[keyLinks], func(key string, _ json.RawMessage) error {
		if key != "self" && key != "doc" {
			names = append(names, key)
		}
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("listing the actions of domain %s: %w", domain, err)
	}
	slices.Sort(names)
	return names, nil
}

// Action runs an action in a domain and waits until it has finished. The body is a JSON object with the action's name
// as its only key, for example {"SaveConfig": 0}. It is sent byte for byte, because the order of keys matters to some
// actions.
//
// In addition to the errors of every call, Action returns [ErrUnsupported] when the gateway does not offer the action,
// [ErrActionFailed] when it failed, and [ErrActionPending] when it did not finish in time.
func (c *Client) Action(ctx context.Context, domain string, body json.RawMessage) (result ActionResult, err error) {
	defer c.observe("action", &err)()
	return c.action(ctx, domain, body)
}

func (c *Client) action(ctx context.Context, domain string, body json.RawMessage) (ActionResult, error) {
	name, err := actionName(body)
	if err != nil {
		return ActionResult{}, err
	}
	late := fmt.Errorf("%w: %s in domain %s", ErrActionPending, name, domain)
	bounded, cancel := context.WithTimeoutCause(ctx, c.options.ActionTimeout, late)
	defer cancel()
	result, err := c.run(bounded, domain, name, body)
	if err != nil && ctx.Err() == nil && bounded.Err() != nil {
		return ActionResult{}, late
	}
	if err != nil {
		return ActionResult{}, fmt.Errorf("action %s in domain %s: %w", name, domain, err)
	}
	return result, nil
}

// actionName returns the only key of an action's body.
func actionName(body json.RawMessage) (string, error) {
	var names []string
	err := eachField(body, func(key string, _ json.RawMessage) error {
		names = append(names, key)
		return nil
	})
	if err != nil || len(names) != 1 || names[0] == "" {
		return "", fmt.Errorf("%w: the body of an action must be a JSON object with its name as the only key", ErrOptions)
	}
	return names[0], nil
}

// run sends an action and waits for its result.
func (c *Client) run(ctx context.Context, domain, name string, body json.RawMessage) (ActionResult, error) {
	path := resource("/mgmt/actionqueue", domain)
	status, fields, err := c.request(ctx, c.changing, http.MethodPost, path, body, keyLinks, name)
	if err != nil {
		return ActionResult{}, c.explain(ctx, domain, name, err)
	}
	if status == http.StatusAccepted {
		return c.follow(ctx, name, fields[keyLinks])
	}
	return ActionResult{Name: name, Message: c.message(fields[name])}, nil
}

// explain adds ErrUnsupported when the gateway does not offer a refused action. The gateway itself only returns "Bad
// request."
func (c *Client) explain(ctx context.Context, domain, name string, cause error) error {
	var apiErr *APIError
	if !errors.As(cause, &apiErr) || apiErr.Status != http.StatusBadRequest {
		return cause
	}
	if offered, err := c.operations(ctx, domain); err == nil && !slices.Contains(offered, name) {
		return fmt.Errorf("%w: %w", ErrUnsupported, cause)
	}
	return cause
}

// follow polls the state of an accepted action until it has finished. An action that the queue no longer contains has
// finished.
func (c *Client) follow(ctx context.Context, name string, links json.RawMessage) (ActionResult, error) {
	path, err := location(links)
	if err != nil {
		return ActionResult{}, err
	}
	for {
		fields, err := c.get(ctx, path, keyStatus)
		if errors.Is(err, ErrNotFound) {
			return ActionResult{Name: name, Asynchronous: true}, nil
		}
		if err != nil {
			return ActionResult{}, ended(err)
		}
		var state text
		if value, found := fields[keyStatus]; found {
			if err := json.Unmarshal(value, &state); err != nil {
				return ActionResult{}, malformed(err)
			}
		}
		switch state {
		case stateCompleted, stateProcessed:
			return c.completed(name, fields[keyResult]), nil
		case stateProcessedWithErrors, stateError:
			return ActionResult{}, fmt.Errorf("%w: its final status is %q: %s", ErrActionFailed, state,
				c.message(fields[keyResult]))
		}
		select {
		case <-ctx.Done():
			return ActionResult{}, ctx.Err()
		case <-c.options.Clock.After(c.options.PollInterval):
		}
	}
}

// completed returns the result of an asynchronous action. A file in it is not part of the message.
func (c *Client) completed(name string, value json.RawMessage) ActionResult {
	var result struct {
		File string `json:"file"`
	}
	if json.Unmarshal(value, &result) == nil && result.File != "" {
		return ActionResult{Name: name, Asynchronous: true, file: result.File}
	}
	return ActionResult{Name: name, Asynchronous: true, Message: c.message(value)}
}

// ended adds ErrActionFailed to errors that are in the action's state, but not to those of the request.
func ended(err error) error {
	var apiErr *APIError
	if errors.As(err, &apiErr) && apiErr.Status == http.StatusOK {
		return fmt.Errorf("%w: %w", ErrActionFailed, err)
	}
	return err
}

// location returns the path of an accepted action's state. It ignores the host, so that no response can redirect the
// credentials.
func location(links json.RawMessage) (string, error) {
	var decoded struct {
		Location struct {
			Href text `json:"href"`
		} `json:"location"`
	}
	if len(links) == 0 || json.Unmarshal(links, &decoded) != nil {
		return "", fmt.Errorf("%w: the accepted action has no location", ErrMalformed)
	}
	parsed, err := url.Parse(string(decoded.Location.Href))
	if err != nil || !strings.HasPrefix(parsed.Path, "/mgmt/actionqueue/") {
		return "", fmt.Errorf("%w: the location of the accepted action is not in the action queue", ErrMalformed)
	}
	return parsed.EscapedPath(), nil
}

// message returns a short text of the strings in a value.
func (c *Client) message(value json.RawMessage) string {
	whole := strings.Join(textsIn(value), " ")
	return strings.Join(clean([]string{whole}, c.secrets...), "")
}
