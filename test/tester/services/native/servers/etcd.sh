# One member of the cluster MEMBERS.
exec etcd --name "$HOSTNAME" --initial-cluster "$MEMBERS" \
  --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls "http://$HOSTNAME:2379" \
  --listen-peer-urls http://0.0.0.0:2380 --initial-advertise-peer-urls "http://$HOSTNAME:2380"
