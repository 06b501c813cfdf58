#!/usr/bin/env bash
# apidiff.sh COMMIT: fails if Go code that was written against that release no longer compiles.
set -euo pipefail
cd "$(dirname "$0")/.."
release=$1
apidiff=$PWD/bin/apidiff
module=$(go list -m)
if ! git cat-file -e "$release^{commit}" 2>/dev/null; then
  echo "this checkout lacks the release $release: run 'git fetch --unshallow'" >&2
  exit 1
fi
old=$(mktemp -d)
trap 'rm -rf "$old"' EXIT
git archive "$release" | tar -x -C "$old"
rm -r "$old/test" "$old/hack" "$old/cmd" # not part of the promise
released_module=$(go -C "$old" list -m)
if [ "$released_module" != "$module" ]; then
  # The module path may change only until a release has a tag.
  if [ -n "$(git tag --points-at "$release")" ]; then
    echo "The release $release has the module path $released_module, which users import. Restore that path." >&2
    exit 1
  fi
  grep -rlF "$released_module" "$old" | xargs perl -pi -e "s|\Q$released_module\E|$module|g"
fi
(cd "$old" && "$apidiff" -m -w api.data "$module")
# A constant may get a corrected value.
broken=$("$apidiff" -m -incompatible "$old/api.data" "$module" 2> >(grep -v '^Ignoring internal package' >&2) |
  sed -e '/: value changed from /d')
if [ -n "$broken" ]; then
  printf 'exported Go names of %s changed; keep each, marked as deprecated if need be:\n%s\n' "$release" "$broken" >&2
  exit 1
fi
echo "the exported Go names of $release are unchanged"
