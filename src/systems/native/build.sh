#!/bin/sh
# Usage: build.sh FILE [FLAG...]. Builds the tracer as a static executable, so that it runs on any Linux. Prefers musl (musl-gcc), which
# gives a smaller file than glibc and has a permissive license. The flags go to the compiler, in place of -s.
set -e
here=$(dirname "$0")
out=$1
shift
[ $# -gt 0 ] || set -- -s
flags='-std=gnu17 -D_GNU_SOURCE -O2 -Wall -Wextra -Werror'
system=/usr/include
compiler="cc $flags"
if command -v musl-gcc >/dev/null; then compiler="musl-gcc $flags -idirafter $system -idirafter $system/x86_64-linux-gnu"; fi
mkdir -p "$(dirname "$out")"
# Beside the result, so that moving it there is atomic.
temporary=$(mktemp -d "$out.XXXXXX")
trap 'rm -rf "$temporary"' EXIT
cc $flags -fPIC -ffreestanding -fno-stack-protector -fcf-protection=none -fno-asynchronous-unwind-tables \
  -nostdlib -shared -Wl,--hash-style=both,--build-id=none,-soname=linux-vdso.so.1 -T "$here/tracer/x86_64/vdso/layout.lds" \
  -o "$temporary/vdso.so" "$here/tracer/x86_64/vdso/clock.c"
cc $flags -fPIC -fno-stack-protector -nostdlib -shared -s -Wl,--build-id=none \
  -o "$temporary/random_device.so" "$here/tracer/x86_64/preload/random_device.c"
$compiler -static "$@" '-Wl,--defsym=data_start_address=ADDR(.data)' -DRANDOM_DEVICE="\"$temporary/random_device.so\"" \
  -DVDSO="\"$temporary/vdso.so\"" -o "$temporary/pace" "$here"/tracer/*.c "$here"/tracer/*/*.c
# Replace the file instead of writing into it, since the old tracer may still be running.
mv "$temporary/pace" "$out"
