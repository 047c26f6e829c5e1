#!/bin/sh
# Usage: delete-products.sh NAME…. Deletes these products from a copy of the checkout, and tries what is left.
# A product is its folders in src and test, and the lines of src/entries that have its path, or its name in capitals.
set -eu
copy=$(mktemp -d)
trap 'rm -rf "$copy"' EXIT
git ls-files -z --cached --others --exclude-standard | xargs -0 cp -a --parents -t "$copy"
cp -a node_modules "$copy"
cd "$copy"
for name; do
  rm -r "src/$name" "test/$name"
  find src/entries -type f -exec sed -i -e "/$name\//d" -e "/$(echo "$name" | tr a-z A-Z)/d" {} +
done
touch node_modules/.package-lock.json
make dist/.page-types package
./Application testcases/read.conf
./Application sweep testcases/swarm/cas.yaml --seeds 20
[ $# -lt 3 ] || make test
