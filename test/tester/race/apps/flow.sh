# Sends each argument, such as 'POST /join {"name":"ann"}', and fails unless all succeed.
set -e
for request in "$@"; do
  set -- $request
  curl --fail --silent --show-error -X "$1" "http://app:3000$2" ${3:+--data "$3"} ${4:+--header "$4"}
done
