# Usage: dqlite.sh OWN_ADDRESS FIRST_ADDRESS
[ "$1" = "$2" ] || join="--join $2:9000"
exec dqlite-demo --dir data --api "$1:8000" --db "$1:9000" $join
