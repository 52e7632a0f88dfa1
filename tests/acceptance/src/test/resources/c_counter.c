/* Counts with the C client and never retries: c_counter CONNECT_STRING MILLIS
 *
 * MILLIS is the session timeout. Repeats each line of its input after two more rounds, and ends after `finish`.
 * Exits with an error after a disconnect, and at the first unexpected result. */
#include <poll.h>
#include <semaphore.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <zookeeper/zookeeper.h>

#define PATH "/c-counter"
#define PAUSE_MILLIS 50

/* The main thread changes `rounds` only while no request is in flight. All callbacks run on one thread. */
static int rounds;
static int connects;
static int events;
static char child[64];
static sem_t done;

static void expect(const char *what, int actual, int expected) {
    if (actual != expected) {
        fprintf(stderr, "round %d: %s is %d instead of %d\n", rounds, what, actual, expected);
        exit(1);
    }
}

static void on_event(zhandle_t *zk, int type, int state, const char *path, void *context) {
    expect("the state", state, ZOO_CONNECTED_STATE);
    if (type == ZOO_SESSION_EVENT) {
        expect("the number of connections", ++connects, 1);
        sem_post(&done);
    } else {
        expect("the event", type, ZOO_CHANGED_EVENT);
        events++;
    }
}

static void on_read(int code, const struct Stat *stat, const void *context) {
    expect("the result of exists", code, ZOK);
    expect("the version", stat->version, rounds);
}

static void on_created(int code, const char *name, const void *context) {
    expect("the result of create", code, ZOK);
    expect("the sequence number", atoi(strrchr(name, '-') + 1), rounds);
}

static void on_changed(int code, const struct Stat *stat, const void *context) {
    expect("the result of set", code, ZOK);
    expect("the new version", stat->version, rounds + 1);
    expect("the number of events", events, rounds + 1);
}

static void on_deleted(int code, const void *context) {
    expect("the result of delete", code, ZOK);
    sem_post(&done);
}

static void run_round(zhandle_t *zk) {
    snprintf(child, sizeof child, PATH "/child-%010d", rounds);
    expect("exists", zoo_aexists(zk, PATH, 1, on_read, NULL), ZOK);
    expect("create",
           zoo_acreate(zk, PATH "/child-", "", 0, &ZOO_OPEN_ACL_UNSAFE, ZOO_EPHEMERAL | ZOO_SEQUENCE, on_created, NULL),
           ZOK);
    expect("set", zoo_aset(zk, PATH, "", 0, -1, on_changed, NULL), ZOK);
    expect("delete", zoo_adelete(zk, child, -1, on_deleted, NULL), ZOK);
    sem_wait(&done);
    rounds++;
}

int main(int argc, char **argv) {
    sem_init(&done, 0, 0);
    zoo_set_debug_level(ZOO_LOG_LEVEL_WARN);
    zhandle_t *zk = zookeeper_init(argv[1], on_event, atoi(argv[2]), NULL, NULL, 0);
    expect("the handle", zk != NULL, 1);
    sem_wait(&done);
    expect("the first create", zoo_create(zk, PATH, "", 0, &ZOO_OPEN_ACL_UNSAFE, 0, NULL, 0), ZOK);

    struct pollfd input = {.fd = 0, .events = POLLIN};
    char line[64] = "";
    while (strcmp(line, "finish\n") != 0) {
        run_round(zk);
        if (poll(&input, 1, PAUSE_MILLIS) > 0) {
            expect("the input", fgets(line, sizeof line, stdin) != NULL, 1);
            run_round(zk);
            run_round(zk);
            fputs(line, stdout);
            fflush(stdout);
        }
    }
    return zookeeper_close(zk) == ZOK ? 0 : 1;
}
