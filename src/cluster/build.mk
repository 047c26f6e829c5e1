copy-files += cp src/cluster/server/grpc/*.proto dist/ &&
