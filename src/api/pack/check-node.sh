#!/bin/sh
# Fails unless this Node can run Vite, which needs a newer one than the built program does (`engines` in package.json).
# Under an older Node, npm silently leaves out Vite's native module, which is then still missing after an upgrade.
version=$(node --version 2>/dev/null)
case $version in
  '') found='there is no `node` in PATH' ;;
  v?.* | v1?.* | v20.?.* | v20.1[0-8].* | v21.* | v22.?.* | v22.1[01].*) found="this is $version" ;;
  *) exit 0 ;;
esac
echo "Building Orrery needs Node 20.19+, 22.12+ or 23+, but $found. Install a newer Node, and run make again." >&2
[ ! -d node_modules ] || echo 'If an older Node has installed node_modules, delete that folder too.' >&2
exit 1
