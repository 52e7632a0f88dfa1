/* The build configuration of ZooKeeper's C client for Linux and macOS, with TLS and SASL. */
#define HAVE_ARPA_INET_H 1
#define HAVE_CYRUS_SASL_H 1
#define HAVE_NETDB_H 1
#define HAVE_NETINET_IN_H 1
#define HAVE_OPENSSL_H 1
#define HAVE_POLL 1
#define HAVE_SYS_SOCKET_H 1
#define HAVE_SYS_TIME_H 1
#define HAVE_SYS_UTSNAME_H 1
#define HAVE_UNISTD_H 1

#define PACKAGE_STRING "zookeeper C client"
