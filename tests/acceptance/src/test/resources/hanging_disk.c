/* Preloaded into a server. Every fsync blocks while the file named by HANGING_DISK exists, and takes
   0.3 s longer while the file named by SLOW_DISK exists. */
#define _GNU_SOURCE
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

static int is_on(const char *variable) {
    const char *marker = getenv(variable);
    return marker != NULL && access(marker, F_OK) == 0;
}

static void wait_for_disk(void) {
    while (is_on("HANGING_DISK")) {
        usleep(20000);
    }
    if (is_on("SLOW_DISK")) {
        usleep(300000);
    }
}

int fsync(int descriptor) {
    wait_for_disk();
    return syscall(SYS_fsync, descriptor);
}

int fdatasync(int descriptor) {
    wait_for_disk();
    return syscall(SYS_fdatasync, descriptor);
}
