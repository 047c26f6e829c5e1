#!/bin/sh
# npm runs this before it packs a checkout, and twice in the temporary clone of a Git URL.
set -e
case $(pwd) in
  */_cacache/tmp/git-clone*)
    # This package is installed on this machine, so it needs no tracer for another processor.
    make package cross-tracers=
    node src/api/pack/replace-source-links.mjs
    ;;
  *) make package ;;
esac
node src/api/pack/check-tracer.mjs
