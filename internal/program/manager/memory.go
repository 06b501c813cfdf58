package manager

import (
	"sync"

	"github.com/KimMachineGun/automemlimit/memlimit"
	ctrl "sigs.k8s.io/controller-runtime"
)

// limitMemory makes the garbage collector work harder before the container's memory limit is reached. GOMEMLIMIT in the
// environment has priority.
var limitMemory = sync.OnceFunc(func() {
	if _, err := memlimit.Set(); err != nil {
		ctrl.Log.Info("the garbage collector does not know the container's memory limit", "reason", err.Error())
	}
})
