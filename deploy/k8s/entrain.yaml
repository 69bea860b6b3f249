# A cluster of three nodes. Build the image (deploy/Containerfile), and load it into the cluster, as with 'kind load docker-image entrain';
# or push it to your registry, and write its name after both keys "image". Then create certificates, token and secrets, in a
# folder outside the source tree. Nodes answer to the names in their certificates; replace "default" if you use another namespace.
#   secrets=~/.entrain/k8s service=entrain.default.svc
#   (umask 077 && mkdir -p "$secrets" && set -C && head -c 32 /dev/urandom | base64 | tr '+/' '-_' | tr -d '=' > "$secrets/token")
#   kubectl create secret generic entrain-token --from-file="$secrets/token"
#   for i in 0 1 2; do
#     names=entrain-$i.entrain,dns:entrain-$i.$service,dns:entrain-$i.$service.cluster.local
#     entrain certs "$secrets/certs" --node "$names,dns:entrain,dns:${service%.svc},dns:$service,dns:$service.cluster.local,dns:localhost"
#     kubectl create secret generic entrain-tls-$i --from-file="$secrets/certs/entrain-$i.entrain"
#   done
#   kubectl apply -f deploy/k8s/entrain.yaml
# Give a person a token, or withdraw it with --remove. Running pods see the change when Kubernetes refreshes their mounted secrets:
#   entrain access anna --people "$secrets/people" --save "$secrets/anna.token"
#   kubectl create secret generic entrain-people --from-file="$secrets/people" --dry-run=client -o yaml | kubectl apply -f -
# Clients in pods use https://entrain.default.svc:25580. Others run 'kubectl port-forward entrain-0 25580', and then:
#   entrain nodes --address https://localhost:25580 --ca "$secrets/certs/ca/ca.pem" --token "$secrets/anna.token"
# To update, write the new image after both keys "image", and replace all pods at once. Runs continue from their checkpoints:
#   kubectl apply -f deploy/k8s/entrain.yaml
#   kubectl delete pod -l app=entrain
# Fewer nodes: kubectl scale statefulset entrain --replicas=2
# After 'entrain drain', the pod stays without a node, and is not ready. To use it again: kubectl delete pod NAME
# To free a machine: kubectl drain MACHINE --ignore-daemonsets --delete-emptydir-data
apiVersion: v1
kind: Service
metadata:
  name: entrain
  labels: {app: entrain}
spec:
  # Publish the names of nodes before they are ready, because they must find each other to become ready.
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: entrain}
  ports:
    - {name: artery, port: 25520}
    - {name: data, port: 25530}
    - {name: api, port: 25580}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: entrain-runs
spec:
  # All nodes use the same directory.
  accessModes: [ReadWriteMany]
  resources:
    requests: {storage: 100Gi}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: entrain
  labels: {app: entrain}
spec:
  serviceName: entrain
  replicas: 3
  podManagementPolicy: Parallel
  # A rolling update would never end, because nodes of different releases refuse each other. The null removes the default of a
  # StatefulSet that exists already.
  updateStrategy: {type: OnDelete, rollingUpdate: null}
  selector:
    matchLabels: {app: entrain}
  template:
    metadata:
      labels: {app: entrain}
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "25580"
        prometheus.io/scheme: https
    spec:
      # Must be longer than --grace, which must be longer than a loop and a checkpoint.
      terminationGracePeriodSeconds: 180
      # The loss of one machine should not stop all nodes.
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: {matchLabels: {app: entrain}}
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      initContainers:
        # Copies the credentials of each pod, because mounted secrets are readable by the group, which nodes refuse.
        - name: credentials
          image: entrain
          imagePullPolicy: IfNotPresent
          command:
            - sh
            - -c
            - umask 077 && cp /secrets/tls-${HOSTNAME##*-}/* /credentials/ && cp /secrets/token/token /credentials/token
          securityContext: &confined
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: credentials, mountPath: /credentials}
            - {name: token, mountPath: /secrets/token}
            - {name: tls-0, mountPath: /secrets/tls-0}
            - {name: tls-1, mountPath: /secrets/tls-1}
            - {name: tls-2, mountPath: /secrets/tls-2}
      containers:
        - name: node
          image: entrain
          imagePullPolicy: IfNotPresent
          command: [bash, /opt/entrain/deploy/k8s/run-node.sh, /tmp/drained, entrain]
          args:
            - node
            - --root=/runs
            - --name=$(POD)
            - --host=$(POD).entrain
            - --join=entrain-0.entrain:25520,entrain-1.entrain:25520,entrain-2.entrain:25520
            - --tls=/credentials
            - --token=/credentials/token
            - --people=/people/people
            - --min-nodes=2
            - --grace=120s
          env:
            - name: POD
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            # A node that listens on all addresses of its pod need not wait until DNS knows its name.
            - name: ENTRAIN_JAVA_OPTS
              value: -XX:ActiveProcessorCount=4 -Dentrain.node.bind-host=0.0.0.0
          ports:
            - {name: artery, containerPort: 25520}
            - {name: data, containerPort: 25530}
            - {name: api, containerPort: 25580}
          # No CPU limit: all nodes wait for a throttled node in every time step. The node and its job share 80 % of the memory
          # limit as their heap. Keep the sum if you change them, because Kubernetes ends both when they exceed the limit.
          resources:
            requests: {cpu: "4", memory: 8Gi}
            limits: {memory: 8Gi}
          startupProbe:
            exec: &live
              command: [sh, -c, "test -e /tmp/drained || curl --silent --fail --insecure https://localhost:25580/health/live"]
            timeoutSeconds: 5
            periodSeconds: 5
            failureThreshold: 60
          livenessProbe:
            exec: *live
            timeoutSeconds: 5
            periodSeconds: 20
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /health/ready, port: api, scheme: HTTPS}
            periodSeconds: 10
          securityContext: *confined
          volumeMounts:
            - {name: runs, mountPath: /runs}
            - {name: credentials, mountPath: /credentials}
            - {name: people, mountPath: /people, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: runs
          persistentVolumeClaim: {claimName: entrain-runs}
        - name: credentials
          emptyDir: {medium: Memory}
        - name: tmp
          emptyDir: {}
        - name: token
          secret: {secretName: entrain-token}
        # This secret has only hashes of tokens, so nodes read it where it is mounted, and see its changes.
        - name: people
          secret: {secretName: entrain-people, optional: true}
        - name: tls-0
          secret: {secretName: entrain-tls-0}
        - name: tls-1
          secret: {secretName: entrain-tls-1}
        - name: tls-2
          secret: {secretName: entrain-tls-2}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: entrain
spec:
  # Two of three nodes are a majority and can continue.
  minAvailable: 2
  selector:
    matchLabels: {app: entrain}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: entrain
spec:
  podSelector:
    matchLabels: {app: entrain}
  policyTypes: [Ingress]
  ingress:
    # Messages and spikes: only from other nodes.
    - from:
        - podSelector:
            matchLabels: {app: entrain}
      ports:
        - {port: artery}
        - {port: data}
    # API and metrics: from anywhere, protected by the token.
    - ports:
        - {port: api}
