# shellcheck shell=bash
# Sourced by zkServer.sh and the other scripts through /conf/zookeeper-env.sh, so that they work in each dialect.

if [ "$ZOOCFGDIR" = /conf ] && [ ! -e "/conf/${ZOOCFG:-zoo.cfg}" ]; then
  case ${0##*/}:$* in
    # The container was started without its entry point.
    zkServer.sh:start-foreground | zkServer.sh:start | zkServer.sh:start-foreground\ /conf/zoo.cfg)
      exec /opt/quorate/packaging/container/start zkServer.sh "$@"
      ;;
  esac
  if [ -e /opt/bitnami/zookeeper/conf/zoo.cfg ]; then
    ZOOCFGDIR=/opt/bitnami/zookeeper/conf
    if [ -r "$ZOOCFGDIR/zoo_jaas.conf" ]; then
      CLIENT_JVMFLAGS="-Djava.security.auth.login.config=$ZOOCFGDIR/zoo_jaas.conf ${CLIENT_JVMFLAGS:-}"
    fi
  elif [ -e /etc/kafka/zookeeper.properties ]; then
    ZOOCFGDIR=/etc/kafka
    ZOOCFG=zookeeper.properties
  fi
fi
