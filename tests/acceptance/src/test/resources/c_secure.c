/* Creates a znode that only its owner may read, and prints the owner's id:
 *
 *   c_secure PATIENCE_SECONDS SERVER tls TRUSTED,CERTIFICATE,KEY,PASSWORD
 *   c_secure PATIENCE_SECONDS SERVER sasl NAME FILE_WITH_PASSWORD
 */
#include "config.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <sasl/sasl.h>
#include <zookeeper.h>

#define TIMEOUT_MILLIS 10000
#define PATH "/own-in-c"

static void fail(const char *what, int code) {
    fprintf(stderr, "%s: %s\n", what, zerror(code));
    exit(1);
}

static void ignore(zhandle_t *zh, int type, int state, const char *path, void *context) {}

static zhandle_t *connect_with_password(const char *server, const char *name, const char *file) {
    zoo_sasl_params_t params = {
        .service = "zookeeper",
        .host = "zk-sasl-md5",
        .mechlist = "DIGEST-MD5",
        .callbacks = zoo_sasl_make_basic_callbacks(name, NULL, file),
    };
    if (sasl_client_init(NULL) != SASL_OK) {
        fprintf(stderr, "the SASL library does not start\n");
        exit(1);
    }
    return zookeeper_init_sasl(server, ignore, TIMEOUT_MILLIS, NULL, NULL, 0, NULL, &params);
}

static void await_connection(zhandle_t *zh, int seconds) {
    for (int i = 0; i < 100 * seconds && zoo_state(zh) != ZOO_CONNECTED_STATE; i++) {
        if (zoo_state(zh) == ZOO_AUTH_FAILED_STATE) {
            fail("refused", ZAUTHFAILED);
        }
        usleep(10000);
    }
    if (zoo_state(zh) != ZOO_CONNECTED_STATE) {
        fail("not connected", ZCONNECTIONLOSS);
    }
}

int main(int count, char **words) {
    zhandle_t *zh = NULL;
    if (count >= 5 && strcmp(words[3], "tls") == 0) {
        zh = zookeeper_init_ssl(words[2], words[4], ignore, TIMEOUT_MILLIS, NULL, NULL, 0);
    } else if (count >= 6 && strcmp(words[3], "sasl") == 0) {
        zh = connect_with_password(words[2], words[4], words[5]);
    }
    if (zh == NULL) {
        fprintf(stderr, "no handle\n");
        return 1;
    }
    await_connection(zh, atoi(words[1]));

    int code = zoo_create(zh, PATH, "mine", 4, &ZOO_CREATOR_ALL_ACL, 0, NULL, 0);
    if (code != ZOK) {
        fail("create", code);
    }
    char data[16];
    int length = sizeof data;
    code = zoo_get(zh, PATH, 0, data, &length, NULL);
    if (code != ZOK || length != 4 || memcmp(data, "mine", 4) != 0) {
        fail("get", code);
    }
    struct ACL_vector acl;
    struct Stat stat;
    code = zoo_get_acl(zh, PATH, &acl, &stat);
    if (code != ZOK) {
        fail("get the ACL", code);
    }
    for (int i = 0; i < acl.count; i++) {
        printf("%s %s\n", acl.data[i].id.scheme, acl.data[i].id.id);
    }
    zookeeper_close(zh);
    return 0;
}
