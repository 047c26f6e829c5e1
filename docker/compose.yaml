# Five nodes, three copies of each key, and Prometheus that scrapes them. Clients and nodes need a token:
#   ORRERY_TOKEN=… ORRERY_READ_TOKEN=… docker compose -f docker/compose.yaml up --build
name: orrery

x-node: &node
  image: orrery
  # Built once, for n1.
  pull_policy: never
  environment: &environment
    ORRERY_TOKEN: ${ORRERY_TOKEN:?a word that clients and nodes must know}
    ORRERY_READ_TOKEN: ${ORRERY_READ_TOKEN:?a word for who may only read}
    ORRERY_REPLICAS: "3"
    ORRERY_EXPECT_NODES: "5"
    ORRERY_JOIN: n1:5001,n2:5001,n3:5001,n4:5001,n5:5001
  networks:
    - orrery
  # A node that has left the ring ends with status 0, and must not come back.
  restart: on-failure

services:
  n1:
    <<: *node
    build:
      context: ..
      dockerfile: docker/Dockerfile
    pull_policy: build
    environment:
      <<: *environment
      ORRERY_ADVERTISE: n1:5001
    volumes:
      - n1:/data
    ports:
      - "127.0.0.1:5001:5001"
  n2:
    <<: *node
    environment:
      <<: *environment
      ORRERY_ADVERTISE: n2:5001
    volumes:
      - n2:/data
    ports:
      - "127.0.0.1:5002:5001"
  n3:
    <<: *node
    environment:
      <<: *environment
      ORRERY_ADVERTISE: n3:5001
    volumes:
      - n3:/data
    ports:
      - "127.0.0.1:5003:5001"
  n4:
    <<: *node
    environment:
      <<: *environment
      ORRERY_ADVERTISE: n4:5001
    volumes:
      - n4:/data
    ports:
      - "127.0.0.1:5004:5001"
  n5:
    <<: *node
    environment:
      <<: *environment
      ORRERY_ADVERTISE: n5:5001
    volumes:
      - n5:/data
    ports:
      - "127.0.0.1:5005:5001"
  prometheus:
    image: prom/prometheus:v3.13.2
    configs:
      - source: prometheus
        target: /etc/prometheus/prometheus.yml
      - source: alerts
        target: /etc/prometheus/alerts.yml
    secrets:
      - read_token
    networks:
      - orrery
    ports:
      - "127.0.0.1:9090:9090"
    restart: unless-stopped

configs:
  prometheus:
    file: prometheus.yml
  alerts:
    file: ../docs/store/deploy/alerts.yml

secrets:
  read_token:
    environment: ORRERY_READ_TOKEN

networks:
  orrery:

volumes:
  n1:
  n2:
  n3:
  n4:
  n5:
