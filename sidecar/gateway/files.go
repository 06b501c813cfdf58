package gateway

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"strings"
)

// File returns the content of a file in the gateway's file store. The name has the form "config:///api.cfg". Gateways do
// not return files of cert: and sharedcert:. [Options].MaxAnswerBytes limits the file in base64, which is a third larger.
func (c *Client) File(ctx context.Context, domain, name string) (content []byte, err error) {
	defer c.observe("file", &err)()
	fields, err := c.get(ctx, filePath(domain, name), "file")
	if err != nil {
		return nil, fmt.Errorf("reading %s of domain %s: %w", name, domain, err)
	}
	var encoded string
	if json.Unmarshal(fields["file"], &encoded) != nil {
		return nil, fmt.Errorf("%w: %s of domain %s is not a file", ErrMalformed, name, domain)
	}
	if content, err = base64.StdEncoding.DecodeString(encoded); err != nil {
		return nil, fmt.Errorf("%w: %s of domain %s is not in base64", ErrMalformed, name, domain)
	}
	return content, nil
}

// Folder returns the names of the files and folders in a folder of the file store, which has the form "local:///" or
// "local:///schemas", in the form that File and Folder expect.
func (c *Client) Folder(ctx context.Context, domain, name string) (files, folders []string, err error) {
	defer c.observe("folder", &err)()
	fields, err := c.get(ctx, filePath(domain, name), "filestore")
	if err != nil {
		return nil, nil, fmt.Errorf("listing %s of domain %s: %w", name, domain, err)
	}
	type entry struct {
		Name text `json:"name"`
	}
	var answer struct {
		Location struct {
			File      list[entry] `json:"file"`
			Directory list[entry] `json:"directory"`
		} `json:"location"`
	}
	if err := json.Unmarshal(fields["filestore"], &answer); err != nil {
		return nil, nil, fmt.Errorf("listing %s of domain %s: %w", name, domain, malformed(err))
	}
	place, inside, _ := strings.Cut(name, ":")
	base := place + ":///"
	if inside = strings.Trim(inside, "/"); inside != "" {
		base += inside + "/"
	}
	for _, file := range answer.Location.File {
		files = append(files, base+string(file.Name))
	}
	for _, folder := range answer.Location.Directory { // named as "local:/schemas"
		place, inside, _ := strings.Cut(string(folder.Name), ":")
		folders = append(folders, place+":///"+strings.Trim(inside, "/"))
	}
	return files, folders, nil
}

// filePath returns the resource of a file or folder such as "local:///schemas/a.xsd".
func filePath(domain, name string) string {
	place, inside, _ := strings.Cut(name, ":")
	parts := []string{domain, place}
	if inside = strings.Trim(inside, "/"); inside != "" {
		parts = append(parts, strings.Split(inside, "/")...)
	}
	return resource("/mgmt/filestore", parts...)
}
