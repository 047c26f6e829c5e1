#!/bin/sh
# `./Application` of a checkout. It starts src/cli/start.ts, which decides what to load.

# Node reads extra certificates before any script, which takes a third as long as a classic run. A run needs none.
case $1 in *.conf) unset NODE_EXTRA_CA_CERTS ;; esac

self=$0
[ -L "$self" ] && self=$(readlink -f "$self")
exec node -- "${self%"${self##*/}"}dist/application.cjs" "$@"
