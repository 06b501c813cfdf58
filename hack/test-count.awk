# Reads the output of several calls of gotestsum, and prints the total counts of their tests and subtests. Before the
# counts, it repeats the first lines of each failure, because CI systems often keep only the end of a log.
/^=== FAIL: / { remaining = 8 }
/^$/ { remaining = 0 }
remaining > 0 { print; remaining-- }

# Such a line is "DONE 12 tests, 1 skipped, 2 failures in 3.4s".
/^DONE [0-9]+ tests/ {
  total += $2
  for (i = 4; i <= NF; i++) {
    if ($i ~ /^skipped/) skipped += $(i - 1)
    if ($i ~ /^failure/) failed += $(i - 1)
  }
}

END { printf "\n%d passed, %d failed, %d skipped\n", total - failed - skipped, failed, skipped }
