// Package audit reads the audit logs of API servers.
package audit

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"os"

	auditv1 "k8s.io/apiserver/pkg/apis/audit/v1"
)

// Read returns the events that a log has from a byte on; each is a line of JSON. A last line without its end is still being written, and is
// left out. So the size of a log can be in the middle of a line, too: that line is the first.
func Read(path string, from int64) ([]auditv1.Event, error) {
	log, err := readFromLine(path, from)
	if err != nil {
		return nil, fmt.Errorf("read audit log: %w", err)
	}
	var events []auditv1.Event
	for line := range bytes.Lines(log) {
		if !bytes.HasSuffix(line, []byte("\n")) {
			break
		}
		var e auditv1.Event
		if err := json.Unmarshal(line, &e); err != nil {
			return nil, fmt.Errorf("read audit log: %w", err)
		}
		if e.ObjectRef == nil {
			e.ObjectRef = &auditv1.ObjectReference{}
		}
		events = append(events, e)
	}
	return events, nil
}

// readFromLine reads a file from the beginning of the line that contains an offset. Tests poll logs of many megabytes,
// so it avoids reading the earlier lines.
func readFromLine(path string, offset int64) ([]byte, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	for previous := make([]byte, 1); offset > 0; offset-- {
		if _, err := file.ReadAt(previous, offset-1); err != nil {
			return nil, err
		}
		if previous[0] == '\n' {
			break
		}
	}
	if _, err := file.Seek(offset, io.SeekStart); err != nil {
		return nil, err
	}
	return io.ReadAll(file)
}
