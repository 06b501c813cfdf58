// SPDX-License-Identifier: Apache-2.0

package script

import (
	"encoding/gob"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/syntax"
	"github.com/datapower-operator/datapower-operator/internal/util/headroom"
)

// Reader checks the scripts of one service in a worker process, which it starts for the first script. The zero value is
// ready. Call Close after the last script.
type Reader struct {
	worker    *exec.Cmd
	input     io.Closer
	requests  *gob.Encoder
	responses *gob.Decoder
	release   func()
	err       error
}

// Read implements [syntax.ScriptReader]. After a failure of the worker, Read checks nothing, and Close returns the
// error.
func (r *Reader) Read(text string, budget int) syntax.Result {
	var answer response
	if r.err == nil && r.worker == nil {
		r.err = r.start(budget)
	}
	if r.err == nil {
		r.err = errors.Join(r.requests.Encode(request{text, budget}), r.responses.Decode(&answer))
	}
	if answer.IsStillParsing {
		r.stop()
	}
	return answer.Result
}

// Close ends the worker. If Close returns an error, the results of Read are incomplete.
func (r *Reader) Close() error {
	if r.stop(); r.err != nil {
		return fmt.Errorf("run the process that checks scripts: %w", r.err)
	}
	return nil
}

// start starts a worker. The worker shares the memory of the container, so this process collects more garbage
// meanwhile.
func (r *Reader) start(budget int) error {
	program, err := os.Executable()
	if err != nil {
		return err
	}
	worker := exec.Command(program)
	memory := int64(min(budget, maxMemory/memoryPerBudget))*memoryPerBudget + spareMemory
	// The worker gets none of our variables, because it needs no credentials.
	worker.Env = []string{workerVariable + "=1", "GOMAXPROCS=1", "GOGC=200", fmt.Sprint("GOMEMLIMIT=", memory)}
	input, inputErr := worker.StdinPipe()
	output, outputErr := worker.StdoutPipe()
	if err = errors.Join(inputErr, outputErr); err == nil {
		err = worker.Start()
	}
	if err == nil {
		r.worker, r.input, r.requests, r.responses = worker, input, gob.NewEncoder(input), gob.NewDecoder(output)
		r.release = headroom.Reserve(memory)
	}
	return err
}

// stop closes the input of the worker, which then exits.
func (r *Reader) stop() {
	if r.worker != nil {
		r.err, r.worker = errors.Join(r.err, r.input.Close(), r.worker.Wait()), nil
		r.release()
	}
}
