package chartvalues

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"sync"

	"github.com/go-logr/logr"

	"github.com/datapower-operator/datapower-operator/internal/config"
)

// MountPath is where the pods of the conversion webhook have the accepted values. They cannot use the API server.
const MountPath = "/etc/datapower-conversion/chart-values"

// Mounted returns a function for [config.Service.Follow] that reads the values in a folder, which need not exist.
func Mounted(
	folder string, service *config.Service, watchesFile string, getenv func(string) string, log logr.Logger,
) func() *config.Service {
	var mu sync.Mutex
	latest, loadedFrom := service, ""
	return func() *config.Service {
		mu.Lock()
		defer mu.Unlock()
		data, err := os.ReadFile(filepath.Join(folder, config.ServiceValuesKey))
		if string(data) == loadedFrom || err != nil && !errors.Is(err, fs.ErrNotExist) {
			return latest
		}
		loadedFrom = string(data)
		loaded, err := config.LoadWith(watchesFile, getenv, config.ChartValues{config.ServiceValuesKey: loadedFrom})
		if err != nil {
			log.Error(err, "keeping the previous chart values")
			return latest
		}
		latest = loaded.Service
		return latest
	}
}
