# docker build -t quorate -f Dockerfile .    beside an unpacked distribution with its own Java, in quorate/
FROM debian:stable-slim
COPY quorate /opt/quorate
# Writable by the group root, too: some platforms run containers as an arbitrary user of that group.
RUN useradd --uid 1000 --no-create-home --home-dir /data quorate \
 && install -d -o quorate -g root -m 770 /data /conf \
 && sed 's|^dataDir=.*|dataDir=/data|' /opt/quorate/conf/zoo_sample.cfg >/conf/zoo.cfg
# The rest of the memory is for buffers, threads and code.
ENV ZOOCFGDIR=/conf ZOO_LOG_DIR=/data/logs ZK_SERVER_HEAP=60% JMXDISABLE=true
VOLUME /data /conf
WORKDIR /data
# Numeric, so that runAsNonRoot can be verified.
USER 1000
EXPOSE 2181 2888 3888 8080 7000
HEALTHCHECK --start-period=30s CMD ["/opt/quorate/bin/zkServer.sh", "status"]
# TERM reaches the server itself.
ENTRYPOINT ["/opt/quorate/bin/zkServer.sh", "start-foreground"]
