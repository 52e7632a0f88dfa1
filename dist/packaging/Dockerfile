# docker build -t quorate -f Dockerfile .    beside an unpacked distribution with its own Java, in quorate/
FROM debian:stable-slim

# The server runs without the programs of the next step and without the caches of the last. So a build that has no
# network only warns, unless STRICT=true.
ARG STRICT=false

# For the health checks and scripts that were written for other images.
RUN if ! (apt-get update && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
      ca-certificates curl netcat-openbsd openssl procps wget); then \
      [ "$STRICT" != true ] || exit 1; \
      echo "WARNING: this image has no curl, openssl, ps or wget, and only a script in place of nc." >&2; \
    fi \
 && rm -rf /var/lib/apt/lists/* /var/log/* /var/cache/apt/* /var/cache/ldconfig/* /var/cache/debconf/*-old /var/lib/dpkg/*-old

COPY quorate /opt/quorate

# The users, directories and paths of the official image, of Bitnami's and of Confluent's. The group root may write,
# too: some platforms run containers as an arbitrary user of that group.
RUN set -e; scripts=/opt/quorate/packaging/container; \
    for name in quorate zookeeper appuser; do \
      echo "$name:x:1000:1000::/data:/bin/sh" >>/etc/passwd; \
      echo "$name:x:1000:" >>/etc/group; \
    done; \
    echo "bitnami:x:1001:0::/bitnami/zookeeper:/bin/sh" >>/etc/passwd; \
    mkdir -p /opt/bitnami/scripts/zookeeper /opt/bitnami/zookeeper /etc/confluent/docker; \
    install -d -o 1000 -g 0 -m 770 /data /datalog /logs; \
    install -d -o 1000 -g 0 -m 775 /conf /etc/kafka /var/lib/zookeeper /var/lib/zookeeper/data /var/lib/zookeeper/log; \
    install -d -o 1000 -g 0 -m 775 /bitnami /bitnami/zookeeper /bitnami/zookeeper/data \
      /opt/bitnami/zookeeper/conf /opt/bitnami/zookeeper/logs; \
    for path in /docker-entrypoint.sh /entrypoint.sh /run.sh /opt/bitnami/scripts/zookeeper/entrypoint.sh \
      /opt/bitnami/scripts/zookeeper/setup.sh /opt/bitnami/scripts/zookeeper/run.sh /etc/confluent/docker/run \
      /etc/confluent/docker/configure /etc/confluent/docker/ensure /etc/confluent/docker/launch; do \
      ln -s $scripts/start $path; \
    done; \
    ln -s $scripts/bitnami-healthcheck /opt/bitnami/scripts/zookeeper/healthcheck.sh; \
    ln -s /opt/quorate/bin /opt/bitnami/zookeeper/bin; \
    command -v nc >/dev/null || ln -s $scripts/nc /usr/bin/nc; \
    ln -s $scripts/cub /usr/local/bin/cub; \
    ln -s $scripts/zookeeper-shell /usr/bin/zookeeper-shell; \
    echo ". $scripts/find-config.sh" >/conf/zookeeper-env.sh; \
    chown 1000 /conf/zookeeper-env.sh

# The rest of the memory is for buffers, threads and code.
ENV ZOOCFGDIR=/conf ZOO_CONF_DIR=/conf ZOO_DATA_DIR=/data ZOO_LOG_DIR=/data/logs ZK_SERVER_HEAP=60% JMXDISABLE=by-default \
    JAVA_HOME=/opt/quorate/runtime PATH=/opt/quorate/bin:/opt/quorate/runtime/bin:$PATH

# With 0, as in a release, the entry point gives the volumes to the server's user and becomes that user. Numeric, so
# that runAsNonRoot can be verified. Before a RUN, or Buildah takes USER from its cache when this changes.
ARG START_AS=1000
# The AOT caches fit only these paths, and jars with these times. They differ between two builds, so they come last.
RUN if quorate rehearse; then chmod a+r /opt/quorate/lib/*.aot; else \
      [ "$STRICT" != true ] || exit 1; \
      echo "WARNING: this image has no AOT caches. Writing them needs a loopback interface." >&2; \
    fi \
 && rm -rf /tmp/*

ENV QUORATE_STARTS_AS=$START_AS QUORATE_LEAVE_ROOT=/opt/quorate/packaging/container/as-server-user
# Not the directories of the other two images: a volume there would hide one that is mounted at /var/lib/zookeeper.
VOLUME /data /datalog /conf /logs
WORKDIR /opt/quorate
USER $START_AS
# The other ports are open only in an ensemble, or if the configuration asks for them.
EXPOSE 2181
HEALTHCHECK --start-period=30s CMD ["/opt/quorate/packaging/container/healthcheck"]
# TERM reaches the server itself.
ENTRYPOINT ["/opt/quorate/packaging/container/start"]
