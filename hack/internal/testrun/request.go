package main

import (
	"fmt"
	"slices"
	"strings"
)

// request is a parsed command line.
type request struct {
	tier tier
	// part is the name of a part of the slow tier. It is empty for a whole tier.
	part            string
	patterns, flags []string
}

var errUsage = fmt.Errorf("usage: testrun TIER [PACKAGE...] [flags of go test], with a TIER of %s or slow/PART", tiers)

func parseRequest(args []string) (request, error) {
	if len(args) == 0 {
		return request{}, errUsage
	}
	r := request{tier: tier(args[0]), patterns: args[1:]}
	if name, isPart := strings.CutPrefix(args[0], "slow/"); isPart {
		if err := checkPart(name); err != nil {
			return request{}, err
		}
		r.tier, r.part = slow, name
	}
	if !slices.Contains(tiers, r.tier) {
		return request{}, errUsage
	}
	isFlag := func(arg string) bool { return strings.HasPrefix(arg, "-") }
	if i := slices.IndexFunc(r.patterns, isFlag); i >= 0 {
		r.flags = r.patterns[i:]
		r.patterns = r.patterns[:i]
	}
	if len(r.patterns) == 0 {
		r.patterns = []string{"./..."}
	}
	return r, nil
}
