# The others wait, so that db1 is the first primary.
[ "$(hostname)" = db1 ] || sleep 3
PATH=$(pg_config --bindir):$PATH exec patroni patroni.yml
