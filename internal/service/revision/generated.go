package revision

import (
	"encoding/json"
	"errors"
	"fmt"
)

// generatedKey is the one key of the Secret with the copies of the generated Secrets.
const generatedKey = "generated-secrets.json"

// ErrNoCopies is returned for a Secret that [Packer.Generated] did not make.
var ErrNoCopies = errors.New("the Secret holds no copies of generated Secrets")

// GeneratedSecret is the copy of a generated Secret.
type GeneratedSecret struct {
	Name string            `json:"name"`
	Data map[string][]byte `json:"data"`
}

// Generated returns the Secret from which lost generated Secrets are restored. Pods do not mount it. It leaves out the
// copies that no longer fit, so the most important ones must come first.
func (p Packer) Generated(secrets []GeneratedSecret) (Object, error) {
	var copies []json.RawMessage
	size := 0
	for _, secret := range secrets {
		text, err := json.Marshal(secret)
		if err != nil {
			return Object{}, fmt.Errorf("encode Secret %s: %w", secret.Name, err)
		}
		if size+len(text) < maxObjectSize {
			copies, size = append(copies, text), size+len(text)+len(",")
		}
	}
	text, err := json.Marshal(copies)
	if err != nil {
		return Object{}, fmt.Errorf("encode the generated Secrets: %w", err)
	}
	return p.withRole(RoleGenerated, map[string][]byte{generatedKey: text}), nil
}

// GeneratedIn returns the copies in the data of a Secret that [Packer.Generated] made.
func GeneratedIn(data map[string][]byte) ([]GeneratedSecret, error) {
	var secrets []GeneratedSecret
	if json.Unmarshal(data[generatedKey], &secrets) != nil {
		return nil, ErrNoCopies // The decoder's error may quote a value.
	}
	return secrets, nil
}
