#!/bin/sh
':' //; # `./Application` of a checkout. It is both a shell script and a CommonJS module, so `node Application` works too.
':' //; # Node reads extra certificates before any script, which takes a third as long as a classic run. A run needs none.
':' //; case $1 in *.conf) unset NODE_EXTRA_CA_CERTS ;; esac; exec node -- "$0" "$@"
require('./application.cjs');
