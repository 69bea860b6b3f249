# Three nodes in containers on one machine. Create certificates and token first:
#   entrain certs deploy/certs --node node1,dns:localhost --node node2 --node node3
#   head -c 32 /dev/urandom | base64 | tr '+/' '-_' | tr -d '=' > deploy/token && chmod 0600 deploy/token
#   (umask 077; mkdir deploy/client; cp deploy/token deploy/certs/ca/ca.pem deploy/client)
#   sudo chown -R 10001 deploy/certs deploy/token
#   docker compose -f deploy/compose.yaml up -d --wait
# Clients: entrain nodes --address https://localhost:25580 --ca deploy/client/ca.pem --token deploy/client/token
x-node: &node
  image: entrain
  pull_policy: never
  # A node that leaves on request ends with 0 and is not restarted.
  restart: on-failure
  # Must be longer than --grace, which must be longer than a loop and a checkpoint.
  stop_grace_period: 120s
  # Three nodes and their jobs share the memory of this machine.
  environment:
    ENTRAIN_JAVA_OPTS: -XX:MaxRAMPercentage=13
  read_only: true
  # The library for GPUs is loaded from /tmp.
  tmpfs: ["/tmp:exec", /home/entrain]
  volumes:
    - runs:/runs
    - ./certs:/certs:ro
  secrets: [token]
  healthcheck:
    test: ["CMD-SHELL", "curl --silent --fail --insecure https://localhost:25580/health/ready"]
    interval: 10s
    start_period: 60s

services:
  node1:
    <<: *node
    # Only one service builds the image, because builds of the same tag at the same time can fail.
    build:
      context: ..
      dockerfile: deploy/Containerfile
    hostname: node1
    command:
      - node
      - --root=/runs
      - --host=node1
      - --name=node1
      - --join=node1:25520,node2:25520,node3:25520
      - --tls=/certs/node1
      - --token=/run/secrets/token
      - --min-nodes=2
      - --grace=90s
    ports: ["127.0.0.1:25580:25580"]
  node2:
    <<: *node
    hostname: node2
    command:
      - node
      - --root=/runs
      - --host=node2
      - --name=node2
      - --join=node1:25520,node2:25520,node3:25520
      - --tls=/certs/node2
      - --token=/run/secrets/token
      - --min-nodes=2
      - --grace=90s
  node3:
    <<: *node
    hostname: node3
    command:
      - node
      - --root=/runs
      - --host=node3
      - --name=node3
      - --join=node1:25520,node2:25520,node3:25520
      - --tls=/certs/node3
      - --token=/run/secrets/token
      - --min-nodes=2
      - --grace=90s

volumes:
  runs:

secrets:
  token:
    file: ./token
