#!/bin/sh
# Usage: pack.sh FOLDER. Packs a built checkout into the folder, and prints the name of the file.
# Only an installation from Git or from a folder needs the script `prepare`. npm warns of it in a file, so it is left out.
set -e
destination=$(cd "$1" && pwd)
scripts=$(cd "$(dirname "$0")" && pwd)
temporary=$(mktemp -d)
trap 'rm -rf "$temporary"' EXIT
npm pack --ignore-scripts --silent --pack-destination "$temporary" >/dev/null
tar -xzf "$temporary"/*.tgz -C "$temporary"
cd "$temporary/package"
node "$scripts/replace-source-links.mjs"
npm pkg delete scripts workspaces
npm pack --silent --pack-destination "$destination"
