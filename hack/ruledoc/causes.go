// SPDX-License-Identifier: Apache-2.0

package main

import "github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"

// causes explains each rule.
var causes = map[string]string{
	finding.MissingObject: "The spec names a ConfigMap or Secret that does not exist. `lint` sees only your files, " +
		"so it gives a warning if they lack a ConfigMap, or if Kustomize renames an object but not its reference.",
	finding.PathConflict:  "A path is both a file and a folder.",
	finding.Limit:         "The service exceeds a [limit](configuration-files.md#limits).",
	finding.KeyMismatch:   "The key of an `idcred` does not match its certificate.",
	finding.FileSyntax:    "A stylesheet, schema, WSDL, script, JSON or XML file is malformed.",
	finding.MissingImport: "Such a file imports a file that no input has.",
	finding.RemovedValue: "A file has the [marker](kubectl-datapower.md#what-import-and-export-leave-out) of a " +
		"secret or a file that `import` or `export` has removed. This rule also refuses a first installation. The " +
		"finding is doubtful for an AAA entry that 0.7.0 has removed.",
	finding.InvalidNumber: "A port is invalid, or a port, timeout, size or backend URL has a placeholder " +
		"such as `${PORT}`.",
	finding.ConflictMarker:      "Commands have a marker of a merge.",
	finding.ReplacedCertificate: "A second Secret replaces a file in use.",
	finding.InvalidValue: "A file of `certs` is empty. Any other key that is missing, empty or malformed makes the " +
		"service invalid.",
	finding.InvalidFile: "A package is malformed. Commands that are not text, and a damaged or unsafe archive, make " +
		"the service invalid. Empty configuration is only reported.",
	finding.UnclosedQuote:   "A line ends within quotes.",
	finding.MissingFile:     "A command names a file that no input has.",
	finding.UndefinedObject: "A handler, policy, XML manager or TLS object is used before it is defined.",
	finding.UnresolvedReference: "The domain lacks an action, rule, policy, key, certificate, password alias, load " +
		"balancer group, user agent, queue manager, access control list, or an object that a package uses.",
	finding.UnclosedObject:     "An object lacks `exit`.",
	finding.InvalidCertificate: "The file of a certificate or a key is damaged, or has other content.",
	finding.UnservedPort: "No command opens a target port of `spec.expose`. Ports 22, 5550, 5554 and 9090 are not " +
		"checked.",
	finding.CertificateDates: "A certificate without `ignore-expiration` has expired. The finding is doubtful if the " +
		"certificate expires soon, is not yet valid, or is [unused](rollout-rules.md#blocked-changes).",
	finding.EmptyCertificate: "The file of a certificate or a key in `local:` is empty.",
	finding.DuplicatePath: "Two inputs have different files for one path. The later file wins. An archive named " +
		"[`.override*.tgz`](configuration-files.md#replace-a-packed-file) causes no finding.",
	finding.SkippedFile: "An archive has a symbolic link, a device or a name with a control character.",
	finding.TopFolder:   "An archive's files would end up in `local:///local/`.",
	finding.ValueLength: "A passphrase has a wrong length, or an alias's password exceeds 127 characters. For a " +
		"peering, that makes the service invalid.",
	finding.Overridden: "A command contradicts the spec.",
	finding.DuplicatePort: "Two listeners have the same address and port. All domains and the management interfaces " +
		"share the gateway's ports. The finding is doubtful for an unused handler, a conditional command, a later " +
		"include, a host alias and a port below 1024.",
	finding.PeeringAddress: "A `gateway-peering` has no `local-address`.",
	finding.UnusualSpace:   "A command has a no-break space or another invisible character outside of quotes.",
	finding.UnusableAddress: "A listener has a fixed IP address, an undefined host alias, or a port below 1024 " +
		"without `runAsRoot`. Only the fixed address is certain, if the listener certainly opens and no annotation " +
		"of a CNI plugin may give the pod that address.",
	finding.UncheckedFile: "A file is past a limit of the checks. The finding is doubtful if no command reaches the " +
		"file, or if the check cannot judge the file's syntax.",
	finding.PollingHandler: "A gated service has a handler that fetches its own work, such as MQ, Kafka or a file " +
		"poller. The canary then takes real messages.",
}
