package gateway

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync"
	"time"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
)

// container is what only a gateway in a real container has: a disk, and domains that take time to load.
type container struct {
	root string
	// loading has the names of the domains that do not serve yet.
	loading sync.Map
	// console is the log. A gateway of a fleet has one too.
	console console
}

// Boot puts the gateway on a disk and loads its default domain. Call it before the ports are opened. The function that it returns
// loads the application domains, which takes a given time in all.
func (c *container) Boot(loaded *config.Config, root string, log io.Writer) func(context.Context, time.Duration) {
	c.root = root
	c.console.stdout = log
	create := func(folders []string) {
		for _, folder := range folders {
			if err := os.MkdirAll(filepath.Join(root, folder), 0o770); err != nil {
				c.console.print(time.Now(), fmt.Sprint("[cli][error] : ", err))
			}
		}
	}
	finish := func(domain *config.Domain) {
		c.loading.Delete(domain.Name)
		create(domain.Folders)
		const format = "[0x8100003b][mgmt][notice] domain(%s): Domain configured successfully."
		c.console.print(time.Now(), fmt.Sprintf(format, domain.Name))
	}
	c.console.print(time.Now(), loaded.Log())
	finish(loaded.Domains[0])
	applications := loaded.Domains[1:]
	for _, domain := range applications {
		c.loading.Store(domain.Name, true)
	}
	return func(ctx context.Context, takes time.Duration) {
		for _, domain := range applications {
			create(domain.Folders[:max(0, len(domain.Folders)-1)]) // Only the last one comes after the slow commands.
			select {
			case <-time.After(takes / time.Duration(len(applications))):
				finish(domain)
			case <-ctx.Done():
				return
			}
		}
	}
}

// store writes a file to the disk, if there is one.
func (c *container) store(name string, content []byte) error {
	if c.root == "" {
		return nil
	}
	file := filepath.Join(c.root, name)
	return errors.Join(os.MkdirAll(filepath.Dir(file), 0o770), os.WriteFile(file, content, 0o660))
}

// refusals collects the commands that the gateways of a fleet refused, also of those that have ended.
type refusals struct {
	// first has the first gateway that logged each error.
	first sync.Map
}

func (r *refusals) noteRefusals(instance *Instance) {
	if instance.Files().FromPlan() {
		return // a released operator wrote these commands, and they are known to be wrong
	}
	for _, refused := range instance.Config().Errors {
		r.first.LoadOrStore(refused, instance.Name())
	}
}

// Refused returns the commands that any gateway has refused, as one error.
func (r *refusals) Refused() error {
	var all []error
	for refused, name := range r.first.Range {
		all = append(all, fmt.Errorf("%s: %s", name, refused))
	}
	return errors.Join(all...)
}
