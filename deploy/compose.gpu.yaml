# The same nodes with one GPU each. Needs the NVIDIA Container Toolkit:
#   docker compose -f deploy/compose.yaml -f deploy/compose.gpu.yaml up -d --wait
# On a machine with fewer GPUs, remove the other nodes here; they use their processors. Podman also accepts --device nvidia.com/gpu=0.
services:
  node1:
    environment:
      ENTRAIN_JAVA_OPTS: -XX:MaxRAMPercentage=25 -Dentrain.node.heap-budget-percent=26 -Dentrain.node.gpus=1
    deploy:
      resources:
        reservations:
          devices:
            - {driver: nvidia, device_ids: ["0"], capabilities: [gpu]}
  node2:
    environment:
      ENTRAIN_JAVA_OPTS: -XX:MaxRAMPercentage=25 -Dentrain.node.heap-budget-percent=26 -Dentrain.node.gpus=1
    deploy:
      resources:
        reservations:
          devices:
            - {driver: nvidia, device_ids: ["1"], capabilities: [gpu]}
  node3:
    environment:
      ENTRAIN_JAVA_OPTS: -XX:MaxRAMPercentage=25 -Dentrain.node.heap-budget-percent=26 -Dentrain.node.gpus=1
    deploy:
      resources:
        reservations:
          devices:
            - {driver: nvidia, device_ids: ["2"], capabilities: [gpu]}
