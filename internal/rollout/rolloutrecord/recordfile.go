// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/json"
	"encoding/json/jsontext"
	"errors"
	"fmt"
	"io"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/internal/service/revision"
	"github.com/datapower-operator/datapower-operator/internal/util/gzippool"
)

const (
	// RecordKey is the key of the record in its ConfigMap.
	RecordKey = "record.json.gz"
	// maxRecordSize limits a record after decompression, in bytes. The API server stores no service above 1.5 MiB,
	// and a record holds up to three specs and three pod templates.
	maxRecordSize = 16 << 20
	// maxListEntries limits the entries of all lists together. In memory, an empty container takes 400 bytes.
	maxListEntries = 300_000
)

var (
	errRecordTooLarge = errors.New("the record exceeds 16 MiB")
	errTooManyEntries = fmt.Errorf("the record's lists exceed %d entries", maxListEntries)
)

// Encode returns the record as it is stored under [RecordKey].
func (r Record) Encode() ([]byte, error) {
	var zipped bytes.Buffer
	zipper := gzippool.Get(&zipped)
	defer gzippool.Put(zipper)
	if err := errors.Join(json.NewEncoder(zipper).Encode(r), zipper.Close()); err != nil {
		return nil, fmt.Errorf("encode the rollout record: %w", err)
	}
	return zipped.Bytes(), nil
}

// DecodeRecord is the inverse of [Record.Encode]. It also converts the gaps of earlier releases.
func DecodeRecord(data []byte) (Record, error) {
	unzipped, err := gzip.NewReader(bytes.NewReader(data))
	if err != nil {
		return Record{}, fmt.Errorf("decompress the rollout record: %w", err)
	}
	var text json.RawMessage
	var record Record
	limited := &io.LimitedReader{R: unzipped, N: maxRecordSize}
	switch err = json.NewDecoder(limited).Decode(&text); {
	case limited.N <= 0:
		err = errRecordTooLarge
	case listEntriesIn(text) > maxListEntries:
		err = errTooManyEntries
	case err == nil:
		err = json.Unmarshal(text, &record)
	}
	if err != nil {
		return Record{}, fmt.Errorf("decode the rollout record: %w", err)
	}
	return editRevisions(record, migrateGaps), nil
}

// listEntriesIn counts the entries of all lists in a JSON text. The options accept what [json.Unmarshal] accepts.
func listEntriesIn(text []byte) (entries int64) {
	decoder := jsontext.NewDecoder(bytes.NewBuffer(text),
		jsontext.AllowDuplicateNames(true), jsontext.AllowInvalidUTF8(true))
	for {
		_, length := decoder.StackIndex(decoder.StackDepth())
		token, err := decoder.ReadToken()
		if err != nil {
			return entries
		}
		if token.Kind() == jsontext.KindEndArray {
			entries += length
		}
	}
}

// ErrNotSealed is returned for a record that the operator did not write.
var ErrNotSealed = errors.New("the rollout record has no valid seal")

// ReadRecord reads the record of a service. It checks the seal unless sealKey is empty. The error wraps the API
// server's NotFound if the operator has not written a record.
func ReadRecord(ctx context.Context, reader client.Reader, service client.ObjectKey, sealKey string) (Record, error) {
	stored := &corev1.ConfigMap{}
	key := client.ObjectKey{Namespace: service.Namespace, Name: revision.RecordName(service.Name)}
	if err := reader.Get(ctx, key, stored); err != nil {
		return Record{}, fmt.Errorf("read ConfigMap %s: %w", key, err)
	}
	if sealKey != "" && !IsSealed(stored, service.Name, sealKey) {
		return Record{}, ErrNotSealed
	}
	return DecodeRecord(stored.BinaryData[RecordKey])
}
