// Package guides has only tests. They check the commands and the links of the documents. The examples are applied to a
// cluster in test/weekly/guides/manual.
package guides
