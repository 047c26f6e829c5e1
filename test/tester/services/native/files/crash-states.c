/*
 * Usage: crash-states PATTERN. Prints what a power failure has left of the file `f`, and then writes the pattern again.
 * `o` stands for old and durable bytes, `N` for new ones, and `0` for zeros.
 */
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <unistd.h>

enum { PAGE = 4096, FAR = 4 << 20 };
static _Alignas(PAGE) char bytes[4 * PAGE];

static int put(int fd, char letter, int size, off_t offset) {
  pwrite(fd, memset(bytes, letter, size), size, offset);
  return fd;
}

static int make(const char *name, char letter, int size) {
  unlink(name);
  return put(open(name, O_RDWR | O_CREAT, 0644), letter, size, 0);
}

static char *map(int fd, int protection) {
  return mmap(NULL, FAR + PAGE, protection, MAP_SHARED, fd, 0);
}

#define PATTERN(name, ...) if (strcmp(argv[1], name) == 0) { __VA_ARGS__; }

int main(int argc, char **argv) {
  const off_t shown = strstr(argv[1], "elsewhere") ? FAR : 0;
  const int size = pread(open("f", O_RDONLY), bytes, sizeof bytes, shown);
  for (int i = 0; i < size; i++)
    if (i == 0 || bytes[i] != bytes[i - 1]) putchar(bytes[i] ?: '0');
  if (size >= 0) puts(size == 0 ? "empty" : ""), fflush(stdout);

  const int fd = make("f", 'o', strstr(argv[1], "append") ? 100 : PAGE), other = make("g", 'o', 100), next = make("t", 'N', PAGE);
  if (shown > 0) put(fd, 'o', PAGE, shown);
  mkdir("d", 0755), unlink("d/g"), unlink("u"), sync();
  char *m;
  PATTERN("append", put(fd, 'N', 100, 100))
  PATTERN("long-append", put(fd, 'N', 12000, 100))
  PATTERN("append-sync-other", put(fd, 'N', 100, 100), fsync(make("d/g", 'N', 100)))
  PATTERN("new-block", put(fd, 'N', 100, PAGE))
  PATTERN("msync-elsewhere", m = map(fd, PROT_WRITE), memset(m + FAR, 'N', PAGE), *m = 'N', msync(m, PAGE, MS_SYNC))
  PATTERN("msync-also-elsewhere", m = map(fd, PROT_WRITE), memset(m + FAR, 'N', PAGE), mprotect(m, PAGE, 0), msync(m, FAR + 1, MS_SYNC))
  PATTERN("msync-unaligned", m = memset(map(fd, PROT_WRITE), 'N', PAGE), msync(m + 64, 64, MS_SYNC))
  PATTERN("mprotect", m = map(fd, PROT_READ), mprotect(m, PAGE, PROT_WRITE), memset(m, 'N', PAGE))
  PATTERN("sparse-map", ftruncate(fd, 64L << 30), fsync(fd), memset(map(fd, PROT_WRITE), 'N', PAGE))
  PATTERN("dsync-elsewhere", put(fd, 'N', PAGE, FAR), put(open("f", O_RDWR | O_DSYNC), 'N', 100, 0))
  PATTERN("dsync-one-page", fsync(put(fd, 'o', 3 * PAGE, 0)), put(fd, 'N', 3 * PAGE, 0), put(open("f", O_RDWR | O_DSYNC), 'D', 1, 5000))
  PATTERN("rename-unsynced", close(make("u", 'N', PAGE)), rename("u", "f"))
  PATTERN("rewrite", close(put(open("f", O_WRONLY | O_TRUNC), 'N', PAGE, 0)))
  PATTERN("rename-fdatasync", rename("t", "f"), fdatasync(put(next, 'N', 100, 0)))
  PATTERN("rename-grow-fdatasync", rename("t", "f"), fdatasync(put(next, 'N', 100, PAGE)))
  PATTERN("rename-fill-fdatasync", fallocate(next, 0, 0, 2 * PAGE), sync(), rename("t", "f"), fdatasync(put(next, 'N', PAGE, PAGE)))
  PATTERN("rename-osync", rename("t", "f"), put(open("f", O_RDWR | O_SYNC), 'N', 100, 0))
  PATTERN("rename-sync-other", rename("t", "f"), fsync(put(other, 'N', 100, 100)))
  PATTERN("rename-sync-new", rename("t", "f"), fsync(make("d/g", 'N', 100)))
  PATTERN("direct", fcntl(fd, F_SETFL, O_DIRECT), put(fd, 'N', PAGE, 0))
  PATTERN("sync-file-range", sync_file_range(put(fd, 'N', PAGE, 0), 0, 0, 7))
  PATTERN("sendfile", sendfile(fd, next, NULL, FAR))
  PATTERN("copy-dsync", copy_file_range(next, NULL, open("f", O_RDWR | O_DSYNC), NULL, FAR, 0))
  PATTERN("splice", int ends[2]; pipe(ends); if (fork() == 0) usleep(5000), write(ends[1], bytes, PAGE); else splice(ends[0], NULL, fd, NULL, FAR, 0))
  pause();
}
