# The same cluster with one GPU for each node: kubectl apply -k deploy/k8s
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - entrain.yaml
patches:
  - target: {kind: StatefulSet, name: entrain}
    patch: |-
      - op: add
        path: /spec/template/spec/containers/0/resources/limits/nvidia.com~1gpu
        value: "1"
      - op: add
        path: /spec/template/spec/containers/0/args/-
        value: --gpus=1
      # The driver keeps compiled kernels here. The root file system is read-only, so each job would otherwise compile them again.
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: {name: CUDA_CACHE_PATH, value: /tmp/cuda}
      # Kubernetes restarts a node whose GPU fails.
      - op: add
        path: /spec/template/spec/containers/0/args/-
        value: --gpus-required
