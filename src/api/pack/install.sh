#!/bin/sh
# Usage: install.sh all|build. Installs the packages of the lock file: all, or those that build and run the program.
# npm cannot leave out single packages, so it works on a copy of package.json. The old node_modules stays if it fails.
set -e
folder=dist/install
trap 'rm -rf "$folder"' EXIT
rm -rf "$folder"
mkdir -p "$folder"
[ ! -f .npmrc ] || cp .npmrc "$folder"
install_packages() { (cd "$folder" && npm ci --ignore-scripts --no-audit --no-fund); }

node src/api/pack/copy-manifest.mjs "$folder" "$1" "$(npm config get registry)"
# A registry with unusual addresses takes the slow way.
install_packages || { cp package-lock.json "$folder" && install_packages; }
# The folder itself may be a mount point.
mkdir -p node_modules
rm -rf node_modules/* node_modules/.[!.]*
mv "$folder"/node_modules/* "$folder"/node_modules/.[!.]* node_modules
