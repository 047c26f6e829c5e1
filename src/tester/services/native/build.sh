#!/bin/sh
# Usage: build.sh FILE [FLAG...]. Builds the tracer as a static executable, so that it runs on any Linux. Prefers musl (musl-gcc), which
# gives a smaller file than glibc and has a permissive license. The flags go to the compiler, in place of -s.
# With PROCESSOR=x86_64 or PROCESSOR=aarch64 it builds for that processor, with a cross compiler such as aarch64-linux-gnu-gcc.
# TRACER_CFLAGS adds flags to every compilation. If the compiler fails, the last line of the output says why.
set -e
sources=$(dirname "$0")/tracer
out=$1
shift
[ $# -gt 0 ] || set -- -s
processor=${PROCESSOR:-$(uname -m)}
# `char` is unsigned on some processors.
flags="-std=gnu17 -D_GNU_SOURCE -O2 -fsigned-char -Wall -Wextra $TRACER_CFLAGS"
system=/usr/include
if [ "$processor" = "$(uname -m)" ]; then cc=cc; else cc=$processor-linux-gnu-gcc; fi
compiler="$cc $flags"
if [ $cc = cc ] && command -v musl-gcc >/dev/null; then compiler="musl-gcc $flags -idirafter $system -idirafter $system/$processor-linux-gnu"; fi
mkdir -p "$(dirname "$out")"
# Beside the result, so that moving it there is atomic.
temporary=$(mktemp -d "$out.XXXXXX")
trap 'rm -rf "$temporary"' EXIT
fail() { echo "$1" >&2; exit 1; }
# These two checks fail at once, where the build would fail after many seconds.
echo 'int main(void) { return 0; }' >"$temporary/empty.c"
$compiler -static -o "$temporary/empty" "$temporary/empty.c" ||
  fail 'a static C library is missing (install libc6-dev on Debian, glibc-static on Fedora)'
$compiler -include linux/seccomp.h -fsyntax-only "$temporary/empty.c" ||
  fail "Linux's headers are missing (install linux-libc-dev on Debian, kernel-headers on Fedora)"
$cc $flags -I "$sources/$processor" -fPIC -ffreestanding -fno-stack-protector -fcf-protection=none -fno-asynchronous-unwind-tables \
  -nostdlib -shared -Wl,--hash-style=both,--build-id=none,-soname=linux-vdso.so.1 -L "$sources/$processor" -T "$sources/vdso/layout.lds" \
  -o "$temporary/vdso.so" "$sources/vdso/clock.c" || fail "$cc failed on its vDSO"
$compiler -I "$sources/$processor" -static "$@" -T "$sources/data_start.lds" \
  -DVDSO="\"$temporary/vdso.so\"" -o "$temporary/pace" \
  "$sources"/*.c "$sources"/fs/*.c "$sources"/snapshot/*.c "$sources/$processor"/*.c || fail "${compiler%% *} failed on its sources"
# Replace the file instead of writing into it, since the old tracer may still be running.
mv "$temporary/pace" "$out"
