#!/bin/sh
# Usage: install.sh [WORKSPACE…]. Installs the packages of package.json and of these workspaces, as the lock file has them.
# It works in a copy, so the old node_modules stays if it fails.
set -e
folder=dist/install
trap 'rm -rf "$folder"' EXIT
rm -rf "$folder"
mkdir -p "$folder"
flags=
for workspace; do flags="$flags --workspaces --workspace=orrery-$workspace"; done
install_packages() { (cd "$folder" && npm ci $flags --ignore-scripts --no-audit --no-fund); }

node src/api/pack/copy-manifest.mjs "$folder" "$(npm config get registry)"
# A registry with unusual addresses takes the slow way.
install_packages || { cp package-lock.json "$folder" && install_packages; }
# The folder itself may be a mount point.
mkdir -p node_modules
rm -rf node_modules/* node_modules/.[!.]*
mv "$folder"/node_modules/* "$folder"/node_modules/.[!.]* node_modules
