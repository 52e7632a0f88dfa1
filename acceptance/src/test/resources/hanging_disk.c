/* Preloaded into a server: every flush waits while the file named by HANGING_DISK exists. */
#define _GNU_SOURCE
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

static void wait_for_disk(void) {
    const char *marker = getenv("HANGING_DISK");
    while (marker != NULL && access(marker, F_OK) == 0) {
        usleep(20000);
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
