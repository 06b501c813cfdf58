# Nothing builds this file. Dependabot reads no ARG, so it follows the base image of the operator's Dockerfile here.
# When it proposes another image, set GO_IMAGE in that Dockerfile too. make test fails until both files agree.
FROM docker.io/library/golang:1.26
