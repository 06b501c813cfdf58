# Prints make help from the Makefiles. The comment "##@ Title" begins a group, and "target: ## Text" describes a target.
# The targets that the variable "first" names are printed before all groups, in that order.
BEGIN {
  FS = ":.*## "
  count = split(first, names, " ")
  for (i = 1; i <= count; i++) start[names[i]] = ""
}

/^##@/ { title = "\n" substr($0, 5) "\n" }

/^[a-z0-9A-Z_-]+:.*## / {
  line = sprintf("  %-19s %s\n", $1, $2)
  if ($1 in start) {
    start[$1] = line
    next
  }
  groups = groups title line
  title = ""
}

END {
  print "Start here"
  for (i = 1; i <= count; i++) printf "%s", start[names[i]]
  printf "%s", groups
}
