# Dependabot cannot read an image from an ARG, so this file repeats the base image of the operator's Dockerfile.
# Nothing builds this file. When Dependabot changes the image here, copy the new image to GO_IMAGE in that Dockerfile.
# For a new Go version, also raise the go line of each go.mod. make test fails until both Dockerfiles and the root's
# go.mod agree.
FROM docker.io/library/golang:1.27
