# Three nodes of Orrery on Kubernetes. Tokens come from a secret, and the image from your registry:
#   kubectl create secret generic orrery --from-literal=token=… --from-literal=read-token=…
#   kubectl apply -f docs/store/deploy/kubernetes.yaml
# Clients use http://orrery-clients:5001.

# The names of the pods. Nodes that start together need them before they are ready.
apiVersion: v1
kind: Service
metadata:
  name: orrery
  labels: { app: orrery }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app: orrery }
  ports:
    - { name: orrery, port: 5001 }
---
# Nodes that are ready, for clients.
apiVersion: v1
kind: Service
metadata:
  name: orrery-clients
  labels: { app: orrery }
spec:
  selector: { app: orrery }
  ports:
    - { name: orrery, port: 5001 }
---
# With three replicas of each key, one node may be away.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: orrery
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app: orrery }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: orrery
  labels: { app: orrery }
spec:
  serviceName: orrery
  replicas: 3
  # A new cluster is ready only when all its nodes have joined. Updates still go one by one.
  podManagementPolicy: Parallel
  minReadySeconds: 10
  selector:
    matchLabels: { app: orrery }
  template:
    metadata:
      labels: { app: orrery }
    spec:
      terminationGracePeriodSeconds: 15
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      # Two pods on one machine would be lost together.
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: { app: orrery }
      containers:
        - name: node
          image: orrery
          env:
            - name: POD
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            - name: ORRERY_ADVERTISE
              value: $(POD).orrery:5001
            - name: ORRERY_JOIN
              value: orrery-0.orrery:5001,orrery-1.orrery:5001,orrery-2.orrery:5001
            - name: ORRERY_REPLICAS
              value: "3"
            - name: ORRERY_EXPECT_NODES
              value: "3"
            # Set it to "true" once all pods are ready.
            - name: ORRERY_JOIN_ONLY
              value: "false"
            - name: ORRERY_TOKEN
              valueFrom: { secretKeyRef: { name: orrery, key: token } }
            - name: ORRERY_READ_TOKEN
              valueFrom: { secretKeyRef: { name: orrery, key: read-token } }
            # By default, data may take half of this size. ORRERY_MAX_MEMORY sets another limit.
            - name: NODE_OPTIONS
              value: --max-old-space-size=1536
          ports:
            - { name: orrery, containerPort: 5001 }
          # Reading a large log takes a while, and until then nobody listens.
          startupProbe:
            httpGet: { path: /health, port: orrery }
            periodSeconds: 5
            failureThreshold: 120
          livenessProbe:
            httpGet: { path: /health, port: orrery }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 3
          readinessProbe:
            httpGet: { path: /ready, port: orrery }
            periodSeconds: 5
            timeoutSeconds: 3
          resources:
            requests: { cpu: 500m, memory: 2Gi }
            limits: { memory: 2Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /data }
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 10Gi }
