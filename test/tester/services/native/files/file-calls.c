/* Small programs that work on files. Each starts in a folder of its own with `a` ("abc"), `d/b` and the link `l` to `d`. */
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/inotify.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>
#include <utime.h>

static long R(long result) {
  printf(" %s", result < 0 ? strerror(errno) : "ok");
  return result;
}
static void N(long number) { printf(" %ld", number); }
static void cat(const char *path) {
  char bytes[64];
  int size = read(R(open(path, O_RDONLY)), bytes, sizeof bytes);
  for (int i = 0; i < size; i++) putchar(bytes[i] == 0 ? '0' : bytes[i]);
}
static void ls(const char *path) {
  struct dirent **entries;
  for (int count = scandir(path, &entries, NULL, alphasort), i = 0; i < count; i++) printf(" %s:%d", entries[i]->d_name, entries[i]->d_type);
}
static struct stat S(const char *path) {
  struct stat status = { 0 };
  R(lstat(path, &status));
  return status;
}
static void show_link(const char *path) {
  char target[256] = "";
  R(readlink(path, target, sizeof target));
  printf(" %s", strrchr(target, '/') ? strrchr(target, '/') : target);
}
static int W(const char *path) { return R(open(path, O_RDWR | O_CREAT, 0666)); }

#define CASE(name, ...) if (argc == 1) puts(#name); else if (chdir(#name) == 0) { printf(#name ":"); __VA_ARGS__; puts(""); chdir(start); }

int main(int argc, char **argv) {
  char start[4096], text[4096];
  getcwd(start, sizeof start);
  umask(022);
  CASE(overwrite, write(W("a"), "X", 1), cat("a"))
  CASE(read_first, int fd = open("a", O_RDONLY | O_CLOEXEC), other = open("d/b", O_RDONLY); struct stat s; read(fd, text, 1), write(W("a"), "WXYZ", 4);
       printf(" %.*s", (int)read(fd, text, 9), text), fstat(fd, &s), N(s.st_size), N(fcntl(fd, F_GETFD)), N(W("n") - other), N(read(other, text, 9)))
  CASE(read_first_in_child, int fd = open("a", O_RDONLY), p[2], status; pipe(p); if (fork() == 0) read(p[0], text, 1), pread(fd, text, 1, 0), _exit(*text);
       usleep(1000), write(W("a"), "X", 1), write(p[1], "", 1), wait(&status), N(WEXITSTATUS(status)))
  CASE(read_first_then_replaced, int fd = open("a", O_RDONLY), p[2], status; pipe(p); if (fork() == 0) read(p[0], text, 1), read(fd, text, 1), _exit(*text);
       usleep(1000), chmod("a", 0600), write(W("n"), "X", 1), rename("n", "a"), write(p[1], "", 1), wait(&status), N(WEXITSTATUS(status)))
  CASE(locked_first, int fd = open("a", O_RDONLY); R(flock(fd, LOCK_EX)), R(flock(W("a"), LOCK_EX | LOCK_NB)))
  CASE(range_locked_first, int status; R(fcntl(open("a", O_RDONLY), F_SETLK, &(struct flock){ F_RDLCK }));
       if (fork() == 0) _exit(-fcntl(open("a", O_RDWR), F_SETLK, &(struct flock){ F_WRLCK })); wait(&status), N(WEXITSTATUS(status)))
  CASE(path_only, int fd = R(open("d", O_PATH | O_NOFOLLOW)); R(openat(fd, "b", O_RDWR)), R(open("a", O_PATH | O_WRONLY | O_TRUNC)), cat("a"))
  CASE(append, int fd = open("a", O_WRONLY | O_APPEND); write(fd, "d", 1), pwrite(fd, "e", 1, 0), cat("a"))
  CASE(truncate_on_open, R(open("a", O_WRONLY | O_TRUNC)), N(S("a").st_size))
  CASE(exclusive, R(open("a", O_CREAT | O_EXCL, 0600)), R(open("l", O_CREAT | O_EXCL, 0600)), R(open("n", O_CREAT | O_EXCL, 0600)))
  CASE(missing, R(open("x/y", O_CREAT, 0600)), R(open("a/y", O_RDONLY)), R(open("", O_RDONLY)), R(open("a/", O_RDONLY)), R(open("n/", O_CREAT, 0)))
  CASE(open_folder, R(open("d", O_WRONLY)), R(open("a", O_DIRECTORY)), R(open("l", O_NOFOLLOW)), R(open("l/", O_NOFOLLOW)))
  CASE(through_link, write(W("l/b"), "X", 1), cat("d/b"), W("l/../n"), ls("."))
  CASE(dangling_link, symlink("n", "m"), R(access("m", F_OK)), W("m"), ls("."), show_link("m"), show_link("a"))
  CASE(link_loop, symlink("y", "x"), symlink("x", "y"), R(open("x", O_RDONLY)))
  CASE(absolute_link, getcwd(text, 999), symlink(strcat(text, "/a"), "m"), write(W("m"), "X", 1), cat("a"))
  CASE(unlink_file, R(unlink("a")), R(unlink("a")), R(unlink("d")), R(unlink("l")), ls("."), W("a"), cat("a"))
  CASE(unlink_open, int fd = W("a"); struct stat s; unlink("a"), write(fd, "12345", 5), fstat(fd, &s), N(s.st_nlink), N(s.st_size), R(fsync(fd)))
  CASE(remove_folder, R(rmdir("d")), R(rmdir("a")), R(unlink("d/b")), R(rmdir("d")), R(mkdir("d", 0777)), ls("d"))
  CASE(make_folder, R(mkdir("d", 0777)), R(mkdir("x/y", 0777)), R(mkdir("x/", 0777)), N(S("x").st_mode), R(mkdir("/usr", 0777)))
  CASE(rename_file, R(rename("a", "d/b")), cat("d/b"), ls("."), R(rename("a", "b")))
  CASE(rename_folder, R(rename("d", "e")), R(chdir("e")), write(W("b"), "X", 1), cat("../e/b"), ls(".."))
  CASE(rename_errors, mkdir("e", 0777), R(rename("e", "d")), R(rename("a", "d")), R(rename("d", "a")), R(rename("d", "d/x")), R(rename("d", "e")))
  CASE(rename_no_replace, R(renameat2(AT_FDCWD, "a", AT_FDCWD, "d/b", RENAME_NOREPLACE)), R(rename("a", "a")), cat("a"))
  CASE(hard_link, R(link("a", "n")), write(W("n"), "X", 1), cat("a"), N(S("a").st_nlink), N(S("a").st_ino == S("n").st_ino), R(link("d", "e")))
  CASE(same_inode, ino_t a = S("a").st_ino, d = S("d").st_ino; W("a"), W("d/n"), rename("a", "m"), N(S("m").st_ino == a), N(S("d").st_ino == d), N(a == d))
  CASE(modes, R(chmod("a", 0600)), N(S("a").st_mode), R(fchmod(open("d/b", O_RDONLY), 0755)), N(S("d/b").st_mode), R(access("a", X_OK)))
  CASE(mask, umask(077), W("n"), mkdir("e", 0777), umask(022), N(S("n").st_mode), N(S("e").st_mode))
  CASE(times, struct utimbuf t = { 5, 1000 }; struct timespec u[2] = { { 1, 0 }, { 2000, 7 } }; utime("a", &t), futimens(W("n"), u), N(S("a").st_mtime), N(S("n").st_mtim.tv_nsec))
  CASE(owner, R(chown("a", getuid(), -1)), N(S("a").st_uid == getuid()), R(chown("x", -1, -1)))
  CASE(resize, R(truncate("a", 5)), cat("a"), R(ftruncate(W("a"), 1)), cat("a"), R(truncate("d", 0)), R(ftruncate(open("a", O_RDONLY), 0)))
  CASE(vectors, struct iovec v[] = { { "1", 1 }, { "23", 2 } }; int fd = W("a"); N(writev(fd, v, 2)), N(pwritev(fd, v, 2, 5)), cat("a"))
  CASE(syncs, int fd = open("a", O_WRONLY | O_DSYNC), p[2]; N(write(fd, "12", 2)), R(fdatasync(fd)), R(fsync(open(".", 0))), pipe(p), R(fsync(p[0])), R(fsync(999)))
  CASE(allocate, N(posix_fallocate(W("a"), 0, 10)), cat("a"))
  CASE(mapping, char *map = mmap(0, 3, PROT_WRITE, MAP_SHARED, W("a"), 0); *map = 'X'; R(msync(map, 3, MS_SYNC)), cat("a"))
  CASE(relative_to_folder, int d = open("d", O_DIRECTORY); R(mkdirat(d, "e", 0777)), R(renameat(d, "b", d, "e/c")), R(openat(d, "../a", 0)), R(openat(999, "a", 0)), ls("d/e"))
  CASE(delete_while_listing, int count = 0; for (int i = 0; i < 1500; i++) sprintf(text, "d/a-long-name-%d", i), close(creat(text, 0600));
       DIR *d = opendir("d"); for (struct dirent *e; (e = readdir(d));) count += unlinkat(dirfd(d), e->d_name, 0) == 0; N(count), R(rmdir("d")))
  CASE(list_again, DIR *d = opendir("d"); int count = 0; while (readdir(d)) count++; W("d/n"), rewinddir(d); while (readdir(d)) count++; N(count))
  CASE(working_folder, R(chdir("l")), printf(" %s", getcwd(text, 999) + strlen(start)), N(getcwd(text, 2) == NULL), R(chdir("b")), show_link("/proc/self/cwd"))
  CASE(own_process, sprintf(text, "/proc/%d/fd/%d", getpid(), W("a")), show_link(text), cat(text), show_link("/proc/self/exe"))
  CASE(script, int fd = open("s", O_WRONLY | O_CREAT, 0755); dprintf(fd, "#!/bin/sh\nprintf ' %%s' $0 $1"), close(fd), fflush(stdout), system("./s x"))
  CASE(lock, R(flock(W("a"), LOCK_EX)), R(flock(W("a"), LOCK_EX | LOCK_NB)))
  CASE(named_pipe, R(mkfifo("p", 0666)), N(S("p").st_mode); int fd = open("p", O_RDWR); write(fd, "x", 1), N(read(fd, text, 9)))
  CASE(watch, int fd = inotify_init(); R(inotify_add_watch(fd, "d", IN_CREATE)), W("d/n"), read(fd, text, 999), printf(" %s", ((struct inotify_event *)text)->name))
  CASE(watch_and_read, int fd = inotify_init1(IN_NONBLOCK); R(inotify_add_watch(fd, ".", IN_CREATE | IN_MODIFY | IN_ATTRIB)), cat("a"), cat("d/b"), R(read(fd, text, 999)))
  CASE(renamed_working_folder, chdir("d"), R(rename("../d", "../e")), cat("b"))
  CASE(socket_file, struct sockaddr_un a = { AF_UNIX, "s" }; int s = socket(AF_UNIX, SOCK_STREAM, 0), c = socket(AF_UNIX, SOCK_STREAM, 0);
       R(bind(s, (void *)&a, sizeof a)), R(bind(c, (void *)&a, sizeof a)), listen(s, 1), N(S("s").st_mode), R(connect(c, (void *)&a, sizeof a)), R(unlink("s")))
  return 0;
}
