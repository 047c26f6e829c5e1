#!/bin/sh
# npm runs this before it packs a checkout, and twice in the temporary clone of a Git URL.
set -e
case $(pwd) in
  */_cacache/tmp/git-clone*)
    # This package stays on this machine, which builds the tracer at first use. Its users need no check of our types.
    make package workspaces= own-tracer= cross-tracers= warm-up= --old-file=dist/.sources
    node src/api/pack/replace-source-links.mjs
    ;;
  *) make package && node src/api/pack/check-tracer.mjs ;;
esac
