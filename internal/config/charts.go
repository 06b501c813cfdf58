package config

import (
	"fmt"
	"io/fs"
	"path/filepath"

	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chart/loader"
)

// chartOpener reads the chart at a path.
type chartOpener func(path string) (*chart.Chart, error)

// loadedChart is a chart whose defaults include the administrator's values.
type loadedChart struct {
	*chart.Chart
	// given are the administrator's values alone.
	given map[string]any
	// own are the chart's values without those of the administrator.
	own   map[string]any
	files []*loader.BufferedFile
}

// LoadChart returns the files of the chart in a folder or archive, with its values merged into values.yaml.
func LoadChart(path string, values ChartValues) ([]*loader.BufferedFile, error) {
	loaded, err := chartOpener(loader.Load).load(path, values)
	return loaded.files, err
}

func (open chartOpener) load(path string, values ChartValues) (loadedChart, error) {
	c, err := open(path)
	if err != nil {
		return loadedChart{}, fmt.Errorf("load chart %s: %w", path, err)
	}
	loaded := loadedChart{Chart: c, own: c.Values}
	if loaded.given, err = values.mergeInto(c); err != nil {
		return loadedChart{}, fmt.Errorf("%w in %s: %w", ErrMalformed, keyOf(c), err)
	}
	for _, f := range c.Raw {
		loaded.files = append(loaded.files, &loader.BufferedFile{Name: f.Name, Data: f.Data})
	}
	return loaded, nil
}

// chartsIn opens the chart folders of a file system.
func chartsIn(fsys fs.FS) chartOpener {
	return func(path string) (*chart.Chart, error) {
		folder, err := fs.Sub(fsys, filepath.ToSlash(path))
		if err != nil {
			return nil, err
		}
		var files []*loader.BufferedFile
		err = fs.WalkDir(folder, ".", func(name string, entry fs.DirEntry, err error) error {
			if err != nil || entry.IsDir() {
				return err
			}
			data, err := fs.ReadFile(folder, name)
			files = append(files, &loader.BufferedFile{Name: name, Data: data})
			return err
		})
		if err != nil {
			return nil, err
		}
		return loader.LoadFiles(files)
	}
}
