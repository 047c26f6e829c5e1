#!/bin/sh
':' //; # `./Application` of a checkout: a shell script that has Node load it again, as a CommonJS module.
':' //; # A classic testcase opens no connection, so Node need not read extra certificates as it starts.
':' //; case $1 in *.conf) unset NODE_EXTRA_CA_CERTS ;; esac; exec node "$0" "$@"
require('./application.cjs');
