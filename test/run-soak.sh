#!/bin/sh
# run-soak.sh FIRST_SEED TARGET…: makes each target, even after a failure, and ends with a table of the results.
first=$1 table= status=0
shift
case $first in '' | *[!0-9]* | 0?*) echo "FIRST_SEED is '$first'; allowed: a whole number" >&2; exit 64 ;; esac
trap 'exit 130' INT TERM
for target; do
  printf '\nmake %s FIRST_SEED=%s\n' "$target" "$first"
  started=$(date +%s) verdict=passed
  make "$target" FIRST_SEED="$first" || verdict=FAILED status=1
  table=$(printf '%s\n  %s %6d s  %s' "$table" "$verdict" $(($(date +%s) - started)) "$target")
done
printf '\nmake soak FIRST_SEED=%s%s\n' "$first" "$table"
exit $status
