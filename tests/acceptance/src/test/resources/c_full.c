/* Uses an ensemble that is at its memory limit: c_full CONNECT_STRING */
#include <semaphore.h>
#include <stdio.h>
#include <zookeeper/zookeeper.h>

static sem_t connected;
static char data[5000];

static void on_event(zhandle_t *zk, int type, int state, const char *path, void *context) {
    if (state == ZOO_CONNECTED_STATE) {
        sem_post(&connected);
    }
}

static void report(const char *step, int actual, int expected) {
    printf("%s: %s\n", actual == expected ? "done" : zerror(actual), step);
}

int main(int argc, char **argv) {
    zoo_op_t operations[2];
    zoo_op_result_t results[2];
    sem_init(&connected, 0, 0);
    zoo_set_debug_level(ZOO_LOG_LEVEL_ERROR);
    zhandle_t *zk = zookeeper_init(argv[1], on_event, 30000, NULL, NULL, 0);
    sem_wait(&connected);

    report("is refused", zoo_create(zk, "/more", data, sizeof data, &ZOO_OPEN_ACL_UNSAFE, 0, NULL, 0), ZBADARGUMENTS);
    zoo_check_op_init(&operations[0], "/", -1);
    zoo_create_op_init(&operations[1], "/more", data, sizeof data, &ZOO_OPEN_ACL_UNSAFE, 0, NULL, 0);
    report("is refused in a multi", zoo_multi(zk, 2, operations, results), ZBADARGUMENTS);
    report("goes on", zoo_create(zk, "/c", "", 0, &ZOO_OPEN_ACL_UNSAFE, ZOO_EPHEMERAL, NULL, 0), ZOK);
    return zookeeper_close(zk);
}
