#!/bin/sh
# npm runs this before it packs a checkout, or the temporary clone of a Git URL.
set -e
make package
node src/api/pack/check-tracer.mjs
case $(pwd) in */_cacache/tmp/git-clone*) node src/api/pack/replace-source-links.mjs ;; esac
