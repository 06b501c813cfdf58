apiVersion: v2
name: demo
description: A chart whose objects come, go and fail, for the crash tests.
version: 0.1.0
