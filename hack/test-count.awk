# Reads the output of several calls of gotestsum, and prints the total counts of their tests and subtests. Before the
# counts, it repeats the first lines of each failure, because CI systems often keep only the end of a log.
{ gsub(/\033\[[0-9;]*m/, "") } # On GitHub, gotestsum also prints colours into a pipe.

/^=== (FAIL: |Errors)/ { remaining = 8 }
/^$/ { remaining = 0 }
remaining > 0 { print; remaining-- }

# Such a line is "DONE 12 tests, 1 skipped, 2 failures in 3.4s". A failure can also be that of a whole package.
/^DONE [0-9]+ tests/ {
  tests += $2
  for (i = 4; i <= NF; i++) {
    if ($i ~ /^skipped/) skipped += $(i - 1)
    if ($i ~ /^failure/) failures += $(i - 1)
  }
}

END { printf "\nTotal: %d tests, %d skipped, %d failures\n", tests, skipped, failures }
