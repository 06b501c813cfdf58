// Package gzippool reuses gzip writers: a new one allocates a megabyte, far more than most of what the operator compresses.
package gzippool

import (
	"compress/gzip"
	"io"
	"sync"
)

// Level is the lowest level at which large texts are no larger than in earlier releases. Higher levels are slower.
const Level = 6

var pool = sync.Pool{New: func() any {
	w, _ := gzip.NewWriterLevel(nil, Level) // It fails only for an invalid level.
	return w
}}

// Get returns a writer that behaves as gzip.NewWriterLevel(to, Level).
func Get(to io.Writer) *gzip.Writer {
	w := pool.Get().(*gzip.Writer)
	w.Reset(to)
	return w
}

// Put ends the use of a writer.
func Put(w *gzip.Writer) {
	w.Reset(nil) // the pool must not keep the output alive
	pool.Put(w)
}
