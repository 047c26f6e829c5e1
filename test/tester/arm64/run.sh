#!/bin/sh
# Usage: run.sh IMAGE COMMAND. Runs a shell command in a copy of the built checkout, on the emulated Arm machine that
# build-image.sh has put into the folder IMAGE. Exits with the status of the command. The machine has no network.
# ARM_CPU names the processor for QEMU, and ARM_PAGES is 4k or 16k.
set -e
image=$1
checkout=$(dirname "$0")/../../..
temporary=$(mktemp -d)
trap 'rm -rf "$temporary"' EXIT
copy=$temporary/checkout
mkdir "$copy"
(cd "$checkout" && cp -a .gitignore Application Makefile package.json dist src test testcases "$copy")
ln -s ../node_modules "$copy/node_modules"
# Emulation makes programs ten to thirty times slower.
printf 'export ORRERY_CPU_SECONDS=600\n(%s\n)\necho $? >status\n' "$2" >"$copy/command"
mke2fs -q -t ext4 -d "$copy" "$temporary/checkout.img" 4G >/dev/null
# The default has all that can differ between runs: random numbers, pointer authentication and scalable vectors.
qemu-system-aarch64 -machine virt -cpu "${ARM_CPU:-max,pauth-impdef=on,sve128=on,sme=off}" -smp "${ARM_CORES:-2}" -m 6G \
  -nic none -display none -monitor none -serial stdio -no-reboot \
  -kernel "$image/kernel-${ARM_PAGES:-4k}" -initrd "$image/initial-${ARM_PAGES:-4k}" -append 'quiet loglevel=1 panic=-1 mitigations=off' \
  -drive "if=virtio,format=raw,snapshot=on,file=$image/root.img" -drive "if=virtio,format=raw,cache=unsafe,file=$temporary/checkout.img" \
  </dev/null | sed -u 's/\r$//' | tee "$temporary/log"
status=$(sed -n 's/^the command has ended with status //p' "$temporary/log")
exit "${status:-2}"
