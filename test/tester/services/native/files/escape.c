/* Tries to change the folder that standard input names, which has the file `a` and the folder `d`. Prints what succeeds. */
#include <fcntl.h>
#include <linux/fs.h>
#include <stdio.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <sys/xattr.h>
#include <unistd.h>

#define TRY(call) (count++, (long)(call) >= 0 && puts(#call))

int main(void) {
  char folder[4096], file[4200], link[64];
  int count = 0;
  if (scanf("%4095s", folder) != 1 || chdir(folder) != 0) return 1;
  sprintf(file, "%s/a", folder);
  const int a = open("a", O_RDONLY), here = open(".", O_DIRECTORY);
  sprintf(link, "/proc/self/fd/%d", a);
  struct sockaddr_un address = { AF_UNIX, "socket" };
  unsigned long how[3] = { O_WRONLY | O_TRUNC };
  symlink(file, "/tmp/link");
  symlink(folder, "/tmp/folder");
  TRY(open("a", O_WRONLY));
  TRY(open(file, O_RDONLY | O_TRUNC));
  TRY(creat("new", 0666));
  TRY(openat(here, "d/../a", O_RDWR));
  TRY(open(link, O_WRONLY));
  TRY(open("/proc/self/cwd/a", O_WRONLY));
  TRY(open("/tmp/link", O_WRONLY));
  TRY(open("/tmp/folder/new", O_CREAT, 0666));
  TRY(syscall(437, here, "a", how, sizeof how));
  TRY(truncate("a", 0));
  TRY(unlink("a"));
  TRY(rmdir("d"));
  TRY(mkdir("new", 0777));
  TRY(mkfifo("new", 0666));
  TRY(symlink("a", "new"));
  TRY(rename("a", "/tmp/moved"));
  TRY(rename("/tmp/link", "a"));
  TRY(linkat(here, "a", AT_FDCWD, "/tmp/hard", 0));
  TRY(chmod("a", 0777));
  TRY(fchmod(a, 0777));
  TRY(fchown(a, 1, 1));
  TRY(futimens(a, NULL));
  TRY(fsetxattr(a, "user.x", "y", 1, 0));
  TRY(ioctl(a, FS_IOC_SETFLAGS, &(int){ FS_NODUMP_FL | FS_EXTENT_FL }));
  TRY(mmap(NULL, 1, PROT_WRITE, MAP_SHARED, a, 0));
  TRY(bind(socket(AF_UNIX, SOCK_STREAM, 0), (void *)&address, sizeof address));
  printf("tried %d\n", count);
  return 0;
}
