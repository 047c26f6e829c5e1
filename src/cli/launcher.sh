#!/bin/sh
':' //; # `./Application` of a checkout: a shell script that has Node load it again, as a CommonJS module.
':' //; for arg in "${@:-}"; do case $arg in *.conf) [ -f "$arg" ] ;; *) false ;; esac || exec node -- "$0" "$@"; done
':' //; # Classic testcases open no connection, so Node need not read extra certificates. They are also over
':' //; # while V8 is still compiling, so it inlines less.
':' //; unset NODE_EXTRA_CA_CERTS; exec node --max-inlined-bytecode-size-cumulative=200 -- "$0" "$@"
require('./application.cjs');
