# Processes that sleep for random times, and then answers to lines.
echo "start $(date +%s.%N) $$ $RANDOM"
for name in 0 1 2 3; do
  (sleep 0.$RANDOM; echo "process $name $BASHPID $(date +%s.%N)") &
done
wait
while read -r line; do
  echo "line $line $(date +%s.%N)"
  [ "$line" = end ] && break
done
