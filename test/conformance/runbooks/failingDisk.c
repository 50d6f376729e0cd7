/* Preloaded into a test's server. Its disk fails while its folder has a file "fail-write" or "fail-flush". */
#define _GNU_SOURCE
#include <errno.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

static int fails(int fd, const char *marker, int error) {
  struct stat file;
  if (fstat(fd, &file) != 0 || !S_ISREG(file.st_mode) || access(marker, F_OK) != 0) return 0;
  errno = error;
  return 1;
}

ssize_t write(int fd, const void *bytes, size_t count) {
  return fails(fd, "fail-write", ENOSPC) ? -1 : syscall(SYS_write, fd, bytes, count);
}

int fsync(int fd) {
  return fails(fd, "fail-flush", EIO) ? -1 : syscall(SYS_fsync, fd);
}

int fdatasync(int fd) {
  return fails(fd, "fail-flush", EIO) ? -1 : syscall(SYS_fdatasync, fd);
}
