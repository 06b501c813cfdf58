package revision

import "fmt"

// The limits for the Secrets and ConfigMaps of one service together, as they are stored.
const (
	// MaxInputSize is in bytes.
	MaxInputSize    = 32 << 20
	MaxInputObjects = 10_000
	// MaxInputKeys includes unused keys. In memory, a short key takes far more than its bytes.
	MaxInputKeys = 200_000
)

// InputSize is the size of some Secrets and ConfigMaps, as they are stored.
type InputSize struct{ Objects, Keys, Bytes int }

// Add adds another size.
func (s *InputSize) Add(other InputSize) {
	s.Objects, s.Keys, s.Bytes = s.Objects+other.Objects, s.Keys+other.Keys, s.Bytes+other.Bytes
}

// Check returns an error if the size exceeds a limit.
func (s InputSize) Check() error {
	const subject = "the Secrets and ConfigMaps of the service exceed"
	switch {
	case s.Bytes > MaxInputSize:
		return fmt.Errorf("%s %d MiB: put large files into spec.image, or distribute the domains over several services",
			subject, MaxInputSize>>20)
	case s.Keys > MaxInputKeys:
		return fmt.Errorf("%s %d keys: remove keys, or pack local files into archives", subject, MaxInputKeys)
	case s.Objects > MaxInputObjects:
		return fmt.Errorf("%s %d objects: combine some of them", subject, MaxInputObjects)
	}
	return nil
}
