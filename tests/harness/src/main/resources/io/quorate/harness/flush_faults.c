/* Every fsync of a server blocks while the file named by HANGING_DISK exists, and takes a millisecond
   longer for each byte in the file named by SLOW_DISK. This is a library to preload or, with -DLAUNCHER, a program
   that runs its arguments. The launcher also works for servers that do not use the C library, such as Go's. */
#define _GNU_SOURCE
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

/* -1 if the file does not exist. */
static long size_of(const char *variable) {
    const char *marker = getenv(variable);
    struct stat file;
    return marker != NULL && stat(marker, &file) == 0 ? file.st_size : -1;
}

static void wait_for_disk(void) {
    while (size_of("HANGING_DISK") >= 0) {
        usleep(20000);
    }
    long millis = size_of("SLOW_DISK");
    if (millis > 0) {
        usleep(millis * 1000);
    }
}

#ifndef LAUNCHER

int fsync(int descriptor) {
    wait_for_disk();
    return syscall(SYS_fsync, descriptor);
}

int fdatasync(int descriptor) {
    wait_for_disk();
    return syscall(SYS_fdatasync, descriptor);
}

#else

#include <errno.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <signal.h>
#include <stddef.h>
#include <stdio.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>

static void fail(const char *what) {
    perror(what);
    exit(1);
}

/* From now on, each flush of this process waits for a reply on the returned descriptor. */
static int intercept_flushes(void) {
    struct sock_filter rules[] = {
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_fsync, 2, 0),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_fdatasync, 1, 0),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_USER_NOTIF),
    };
    struct sock_fprog filter = {.len = sizeof rules / sizeof *rules, .filter = rules};
    if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0) {
        fail("prctl");
    }
    int listener = syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_NEW_LISTENER, &filter);
    if (listener < 0) {
        fail("cannot intercept flushes, which needs seccomp and Linux 5.5");
    }
    return listener;
}

/* ENOENT means that a signal has interrupted the flush. */
static void release_flushes(int listener) {
    for (;;) {
        struct seccomp_notif flush = {0};
        if (ioctl(listener, SECCOMP_IOCTL_NOTIF_RECV, &flush) == 0) {
            wait_for_disk();
            struct seccomp_notif_resp reply = {.id = flush.id, .flags = SECCOMP_USER_NOTIF_FLAG_CONTINUE};
            if (ioctl(listener, SECCOMP_IOCTL_NOTIF_SEND, &reply) != 0 && errno != ENOENT) {
                fail("cannot release a flush, which needs Linux 5.5");
            }
        } else if (errno != EINTR && errno != ENOENT) {
            fail("cannot receive a flush");
        }
    }
}

/* The server keeps this process id, so that signals reach it. The child ends with it. */
int main(int count, char **arguments) {
    if (count < 2) {
        fprintf(stderr, "usage: %s PROGRAM [ARGUMENT]...\n", arguments[0]);
        return 2;
    }
    int listener = intercept_flushes();
    pid_t server = getpid();
    pid_t child = fork();
    if (child < 0) {
        fail("fork");
    }
    if (child == 0) {
        if (prctl(PR_SET_PDEATHSIG, SIGKILL) == 0 && getppid() == server) {
            release_flushes(listener);
        }
        return 1;
    }
    execvp(arguments[1], arguments + 1);
    fail(arguments[1]);
}

#endif
