# Generated from the Helm chart.
# Only one server may be evicted at a time, so that a quorum remains.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: quorate
  labels:
    app.kubernetes.io/name: quorate
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: quorate
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: quorate
  labels:
    app.kubernetes.io/name: quorate
spec:
  serviceName: quorate-servers
  replicas: 3
  # The pod's ordinal is the server id.
  ordinals:
    start: 1
  # No server is ready without a quorum, so all start at once. Updates are still rolling.
  podManagementPolicy: Parallel
  minReadySeconds: 30
  selector:
    matchLabels:
      app.kubernetes.io/name: quorate
  template:
    metadata:
      annotations:
        checksum/config: 9ce18b7a1af8e0d67cfb62b5abce2849d7ce073fb444269631061770d2b69025
      labels:
        app.kubernetes.io/name: quorate
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      volumes:
        - name: configuration
          configMap:
            name: quorate
        - name: quorum-secret
          secret:
            secretName: "quorate-quorum"
            items: [{key: token, path: token}]
      # A server stops within seconds, unless the quorum needs it: then it serves until the missing one is back.
      terminationGracePeriodSeconds: 86400
      affinity:
        podAntiAffinity:
          # Two servers on one machine would fail together.
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: quorate
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: topology.kubernetes.io/zone
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: quorate
      containers:
        - name: server
          image: "quorate:latest"
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          volumeMounts:
            - name: configuration
              mountPath: /conf
              readOnly: true
            - name: quorum-secret
              mountPath: /quorum
              readOnly: true
            - name: data
              mountPath: /data
            # Not an emptyDir, with which `kubectl drain` refuses to evict the pod.
            - name: data
              mountPath: /tmp
              subPath: tmp
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 500m
              memory: 1Gi
          workingDir: /data
          # Not the image's entry point, which imitates other images.
          command:
            - bash
            - -c
            - |
              if [ -d data/version-2 ] && [ ! -d version-2 ]; then
                echo "This volume has the data of another chart, in data/version-2. See docs/kubernetes.md." >&2
                exit 2
              fi
              # Data without this file are from servers that do not log in yet, and that a required login would shut out.
              if [ -d version-2 ] && [ ! -e loginIsRequired ]; then mode=accept; else mode=require; fi
              mode=${SECRET_MODE:-$mode}
              if [ "$mode" != require ]; then
                echo "Warning: this server admits servers that do not log in. See Upgrade in docs/kubernetes.md." >&2
                rm -f loginIsRequired
              elif [ ! -e loginIsRequired ]; then
                touch loginIsRequired && sync loginIsRequired . || exit 2
              fi
              flags+=("-Dzookeeper.quorum.auth.secretMode=$mode")
              # Without effect, unless the members on the volume have client addresses.
              flags+=("-Dzookeeper.advertisedClientHost=$(hostname -f)")
              flags+=(-Dzookeeper.joinAs=participant)
              # /tmp is on the data volume. A collection must not wait for it to write the JVM's counters or a GC log.
              flags+=(-XX:+PerfDisableSharedMem -Xlog:async)
              export SERVER_JVMFLAGS="${flags[*]} $SERVER_JVMFLAGS" USER=quorate
              unset QUORATE_SERVER_OPTIONS
              exec /opt/quorate/bin/zkServer.sh start-foreground /conf/zoo.cfg
          env:
            - name: ZOO_MY_ID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: "ZOO_LOG_DIR"
              value: "/data/logs"
          ports:
            - name: admin
              containerPort: 8080
            - name: client
              containerPort: 2181
            - name: election
              containerPort: 3888
            - name: metrics
              containerPort: 7000
            - name: quorum
              containerPort: 2888
          # The admin server starts after the data are loaded, which may take minutes.
          livenessProbe:
            failureThreshold: 6
            httpGet:
              path: /live
              port: admin
            periodSeconds: 10
            terminationGracePeriodSeconds: 30
            timeoutSeconds: 10
          readinessProbe:
            exec:
              command:
              - bash
              - -c
              - |-
                # Not httpGet, whose events lack the reply's body. The body says why the server waits.
                exec 3<>/dev/tcp/127.0.0.1/8080 || exit
                printf 'GET /ready HTTP/1.0\r\n\r\n' >&3
                read -rd '' reply <&3
                [[ $reply = HTTP/1.?' 200'* ]] || { echo "${reply#*$'\r\n\r\n'}"; exit 1; }
            initialDelaySeconds: 30
            periodSeconds: 2
            timeoutSeconds: 5
          startupProbe:
            failureThreshold: 300
            httpGet:
              path: /live
              port: admin
            periodSeconds: 2
            terminationGracePeriodSeconds: 30
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes:
        - ReadWriteOnce
        resources:
          requests:
            storage: 10Gi
