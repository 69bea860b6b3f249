# Three nodes in containers on one machine. Create certificates and token first, in a folder outside the source tree. The file deploy/.env
# tells Compose that folder, and gives each node a third of the processors.
#   secrets=~/.entrain/compose
#   (umask 077 && mkdir -p "$secrets" && set -C && head -c 32 /dev/urandom | base64 | tr '+/' '-_' | tr -d '=' > "$secrets/token")
#   entrain certs "$secrets/certs" --node node1,dns:localhost --node node2,dns:localhost --node node3,dns:localhost
#   sudo chown -R 10001 "$secrets"/certs/node? "$secrets/token"
#   printf 'ENTRAIN_SECRETS=%s\nENTRAIN_NODE_THREADS=%d\n' "$secrets" $(($(nproc) > 3 ? $(nproc) / 3 : 1)) > deploy/.env
#   docker compose -f deploy/compose.yaml up -d --wait
# Give each person a token. With --all, it also controls the runs of others; --remove withdraws it. All nodes see the change at once:
#   (umask 077 && docker compose -f deploy/compose.yaml exec -T node1 entrain access anna --people /people/people > "$secrets/anna.token")
# Clients name all nodes, so that one may be down:
#   export ENTRAIN_ADDRESS=https://localhost:25580,https://localhost:25581,https://localhost:25582
#   entrain nodes --ca "$secrets/certs/ca/ca.pem" --token "$secrets/anna.token"
# To update, replace all nodes at once. Runs continue from their checkpoints:
#   docker compose -f deploy/compose.yaml stop && docker compose -f deploy/compose.yaml up -d --build --wait
x-node: &node
  image: entrain
  pull_policy: never
  # Nodes return after a failure or a reboot. The script keeps a drained node out until a reboot or 'docker compose restart NAME'.
  restart: unless-stopped
  entrypoint: [bash, /opt/entrain/deploy/k8s/run-node.sh, /tmp/drained, entrain]
  # Must be longer than --grace, which must be longer than a loop and a checkpoint.
  stop_grace_period: 120s
  # Three nodes and their jobs share the memory of this machine.
  environment:
    ENTRAIN_JAVA_OPTS: -XX:MaxRAMPercentage=25 -Dentrain.node.heap-budget-percent=26
  read_only: true
  # The library for GPUs is loaded from /tmp.
  tmpfs: ["/tmp:exec", /home/entrain]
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
      - --people=/people/people
      - --threads=${ENTRAIN_NODE_THREADS:-0}
      - --min-nodes=2
      - --grace=90s
    volumes: ["runs:/runs", "people:/people", "${ENTRAIN_SECRETS:-.}/certs/node1:/certs/node1:ro"]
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
      - --people=/people/people
      - --threads=${ENTRAIN_NODE_THREADS:-0}
      - --min-nodes=2
      - --grace=90s
    volumes: ["runs:/runs", "people:/people", "${ENTRAIN_SECRETS:-.}/certs/node2:/certs/node2:ro"]
    ports: ["127.0.0.1:25581:25580"]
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
      - --people=/people/people
      - --threads=${ENTRAIN_NODE_THREADS:-0}
      - --min-nodes=2
      - --grace=90s
    volumes: ["runs:/runs", "people:/people", "${ENTRAIN_SECRETS:-.}/certs/node3:/certs/node3:ro"]
    ports: ["127.0.0.1:25582:25580"]

volumes:
  runs:
  people:

secrets:
  token:
    file: ${ENTRAIN_SECRETS:-.}/token
