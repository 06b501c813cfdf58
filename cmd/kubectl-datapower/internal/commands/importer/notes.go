// SPDX-License-Identifier: Apache-2.0

package importer

// Headings of the report. Each heading says what the user has to do.
const (
	noteHardware = "Not imported: a container lacks these objects. " +
		"If your services need their routes or disks, provide those in the cluster"
	noteDomain = "Not imported: the inputs lack the configuration of these domains. If you need one, add its backup"
	noteKept   = "Check: these domain objects stay in the file. " +
		"Delete each object whose settings you do not need, because spec.domains creates the domain"
	noteDomainObject = "Not imported: spec.domains creates these domains. " +
		"If a domain needs other visible domains or permissions, add a domain command to default.cfg"
	noteUser = "Not imported: users that are disabled, restricted to domains, or of an access level that " +
		"spec.users lacks. Add those that you need to spec.users, with a group"
	noteManagement = "Check: the rollout gate checks no objects, because the operator cannot reach REST management. " +
		"Let rest-mgmt listen on 0.0.0.0 and port 5554"
	noteLogin = "Check: the operator cannot log in with these settings, so the rollout gate checks no objects. " +
		"Allow local users"
	noteAddress = "Check: a pod does not have the appliance's addresses. Listen on 0.0.0.0"
	noteClash   = "Check: these objects use the same port, and a pod has only one address. Give each its own port"
	noteSource  = "Check: these objects connect from an address of the appliance. Remove their local address"
	noteDNS     = "Check: these settings may keep the gateway from resolving the names of Services. " +
		"Remove them to use the cluster's DNS"
	notePeering = "Check: the addresses of pods change. Replace these objects by spec.peering"
	noteExec    = "Missing: the configuration executes these files, which are not part of the import. " +
		"Add them to dpApp.config without their passwords, or remove the commands that name them"
	notePorts   = "Ports that services listen on. Publish those that clients need with spec.expose"
	noteLowPort = "Check: a gateway in a pod is not root, and many clusters deny it ports below 1024. Use a higher one"
	noteSNMP    = "Missing: the SNMPv3 credentials of these users, which spec.users does not have. " +
		"Use spec.snmp for monitoring instead"
	noteUnsaved = "Missing: these objects were running but not saved. Save the domain, back up and import again"
	noteChanged = "Check: the saved commands lack the running value of these settings. " +
		"Save the domain, back up and import again, or edit the commands"
	noteEmpty  = "Check: the start-up file is missing or has no commands. Add commands, or remove the domain"
	noteServer = "These ConfigMaps are too large for client-side apply. " +
		"Use kubectl apply --server-side. An annotation tells Argo CD to do the same"
	notePackage = "Unproven: the gateway is configured to import these exports of objects at each start. " +
		"No real gateway has confirmed this method. Check that the objects are up before you send traffic"
	noteOtherPackage = "Check: the commands import these packages, whose objects this report does not cover. " +
		"Make sure that a pod can read them, and add the Secrets that they need"
	notePolicy = "Check: this deployment policy changes the objects, so addresses and ports may differ from this " +
		"report. If the policy is for another environment, import again with --deployment-policy none"
	noteReplaced = "Check: several inputs have these objects or files, and the named input wins. " +
		"If that is wrong, remove that input or change the order of the exports"
	noteFiles = "Missing: objects of an export read these files, which no input has. " +
		"Add them to the domain's folder local, and run import --repack"
	noteObjects = "Missing: objects of an export refer to these objects, which no input before it has. " +
		"Export again with referenced objects, or name their export first"
)
