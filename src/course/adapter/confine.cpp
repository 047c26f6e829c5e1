// confine ROLE SCRATCH [READABLE...] -- COMMAND...
//
// Limits this process, confines it, and then runs the command in it. It needs no root. Landlock guards the files, and
// a seccomp filter all else: it refuses each system call that is not listed here, so a newer kernel opens no new gap.
// Only the first version of Landlock is used, and so the rules are the same since Linux 5.13.
//
// The role `tool` may start processes, `program` only threads, and `unconfined` gets only the limits.
// If it cannot confine, it runs nothing, and says why in the file SCRATCH.error, which no confined process can write.
#include <fcntl.h>
#include <sys/resource.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <string>
#include <vector>

namespace {

const char *scratch;

void require(bool hasWorked, const char *what) {
  if (hasWorked) return;
  const char *cause = strerror(errno);
  if (FILE *file = fopen((std::string(scratch) + ".error").c_str(), "w")) fprintf(file, "%s (%s)", what, cause);
  exit(1);
}

// A system may refuse a limit, as macOS does for memory. The deadline still ends the program there.
void setLimit(int resource, rlim_t value, rlim_t grace = 0) {
  const rlimit limit = {value, value + grace};
  setrlimit(resource, &limit);
}

void setLimit(int resource, const char *variable, rlim_t grace = 0) {
  if (const char *text = getenv(variable)) setLimit(resource, strtoull(text, nullptr, 10), grace);
}

}  // namespace

#if defined(__linux__) && (defined(__x86_64__) || defined(__aarch64__))
#include <linux/audit.h>
#include <linux/capability.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sched.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/sysinfo.h>

#include <cstddef>

namespace {

// From linux/landlock.h and landlock(7). The headers of a compiler may be older than the kernel.
const int CREATE_RULESET = 444, ADD_RULE = 445, RESTRICT_SELF = 446, PATH_BENEATH = 1;
const uint64_t EXECUTE = 1 << 0, WRITE_FILE = 1 << 1, READ_FILE = 1 << 2, READ_DIR = 1 << 3, REMOVE_DIR = 1 << 4,
               REMOVE_FILE = 1 << 5, MAKE_DIR = 1 << 7, MAKE_REG = 1 << 8, ALL_RIGHTS = (1 << 13) - 1;
// Without links and pipes, by which Orrery would read another file than dbg.log, or wait forever.
const uint64_t SCRATCH_RIGHTS = WRITE_FILE | READ_FILE | READ_DIR | REMOVE_DIR | REMOVE_FILE | MAKE_DIR | MAKE_REG;

// From close_range(2).
const int CLOSE_RANGE = 436, CLOSE_ON_EXEC = 1 << 2;
const int MAX_NEW_THREADS = 1024;

// These reach only the process itself, its open files, or paths that Landlock checks. `stat` and its kin are the
// exception: they tell whether any file exists, and its size.
const int HARMLESS_CALLS[] = {
    SYS_brk, SYS_mmap, SYS_munmap, SYS_mremap, SYS_mprotect, SYS_madvise, SYS_msync,
    SYS_read, SYS_readv, SYS_pread64, SYS_write, SYS_writev, SYS_pwrite64, SYS_lseek, SYS_ftruncate, SYS_fsync,
    SYS_fdatasync, SYS_close, SYS_dup, SYS_dup3, SYS_pipe2, SYS_ppoll, SYS_pselect6, SYS_getdents64,
    SYS_fstat, SYS_newfstatat, SYS_faccessat, SYS_readlinkat, SYS_getcwd, SYS_chdir, SYS_unlinkat, SYS_renameat,
    SYS_rt_sigaction, SYS_rt_sigprocmask, SYS_rt_sigreturn, SYS_rt_sigsuspend, SYS_sigaltstack, SYS_setitimer,
    SYS_clock_gettime, SYS_clock_getres, SYS_gettimeofday, SYS_times, SYS_nanosleep, SYS_clock_nanosleep,
    SYS_futex, SYS_set_robust_list, SYS_set_tid_address, SYS_sched_yield, SYS_sched_getaffinity, SYS_restart_syscall,
    SYS_getpid, SYS_getppid, SYS_gettid, SYS_getuid, SYS_geteuid, SYS_getgid, SYS_getegid, SYS_getpgid,
    SYS_getrlimit, SYS_getrusage, SYS_getrandom, SYS_uname, SYS_sysinfo,
    SYS_execve, SYS_wait4, SYS_exit, SYS_exit_group, RESTRICT_SELF,
#ifdef __x86_64__
    SYS_arch_prctl, SYS_dup2, SYS_pipe, SYS_poll, SYS_select, SYS_stat, SYS_lstat, SYS_access, SYS_readlink,
    SYS_unlink, SYS_rmdir, SYS_rename, SYS_alarm, SYS_pause, SYS_time, SYS_getpgrp,
#endif
};

// A program for seccomp(2). What it does not allow fails with ENOSYS, upon which the C library tries an older call.
class CallFilter {
  std::vector<sock_filter> code;

  void add(uint16_t operation, uint32_t operand, uint8_t skipIfTrue = 0, uint8_t skipIfFalse = 0) {
    code.push_back({operation, skipIfTrue, skipIfFalse, operand});
  }
  void load(size_t offset) { add(BPF_LD | BPF_W | BPF_ABS, offset); }
  void skipUnless(uint32_t value, uint8_t count) { add(BPF_JMP | BPF_JEQ | BPF_K, value, 0, count); }

 public:
  // Another architecture, such as i386 on x86-64, numbers the calls differently.
  explicit CallFilter(uint32_t architecture) {
    load(offsetof(seccomp_data, arch));
    add(BPF_JMP | BPF_JEQ | BPF_K, architecture, 1, 0);
    add(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | ENOSYS);
    load(offsetof(seccomp_data, nr));
  }

  void allow(int call) {
    skipUnless(call, 1);
    add(BPF_RET | BPF_K, SECCOMP_RET_ALLOW);
  }

  // Looks at the low 32 bits of the argument, which are all that the kernel reads of those that are used here.
  void allowIf(int call, int argument, uint32_t value, uint32_t mask = ~0u) {
    skipUnless(call, 5);
    load(offsetof(seccomp_data, args) + argument * sizeof(uint64_t));
    add(BPF_ALU | BPF_AND | BPF_K, mask);
    skipUnless(value, 1);
    add(BPF_RET | BPF_K, SECCOMP_RET_ALLOW);
    load(offsetof(seccomp_data, nr));
  }

  // Landlock checks a truncation only if the file is also opened for writing.
  void allowOpen(int call, int argument) {
    allowIf(call, argument, 0, O_TRUNC);
    for (const int mode : {O_WRONLY, O_RDWR}) allowIf(call, argument, mode, O_ACCMODE);
  }

  bool install() {
    add(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | ENOSYS);
    const sock_fprog program = {(unsigned short)code.size(), code.data()};
    return prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program) == 0;
  }
};

bool filterCalls(bool isTool) {
#ifdef __x86_64__
  CallFilter filter(AUDIT_ARCH_X86_64);
#else
  CallFilter filter(AUDIT_ARCH_AARCH64);
#endif
  for (const int call : HARMLESS_CALLS) filter.allow(call);
  filter.allowOpen(SYS_openat, 2);
  // Orrery must be able to remove the folder.
  filter.allowIf(SYS_mkdirat, 2, S_IRWXU, S_IRWXU);
  for (const int call : {SYS_kill, SYS_tgkill}) filter.allowIf(call, 0, getpid());
  filter.allowIf(SYS_prlimit64, 0, 0);
  // Other commands lock files, or have the kernel signal another process.
  for (const int command : {F_DUPFD, F_DUPFD_CLOEXEC, F_GETFD, F_SETFD, F_GETFL}) filter.allowIf(SYS_fcntl, 1, command);
  filter.allowIf(SYS_clone, 0, CLONE_THREAD, CLONE_THREAD);
  if (isTool) filter.allowIf(SYS_clone, 0, 0, CLONE_NEWUSER);
#ifdef __x86_64__
  filter.allowOpen(SYS_open, 1);
  filter.allowIf(SYS_mkdir, 1, S_IRWXU, S_IRWXU);
  if (isTool)
    for (const int call : {SYS_fork, SYS_vfork}) filter.allow(call);
#endif
  return filter.install();
}

void allowPath(int ruleset, const char *path, uint64_t rights) {
  struct __attribute__((packed)) {
    uint64_t rights;
    int32_t fd;
  } rule = {rights, open(path, O_PATH | O_CLOEXEC)};
  if (rule.fd < 0 && (errno == ENOENT || errno == ENOTDIR || errno == EACCES)) return;
  struct stat status;
  require(rule.fd >= 0 && fstat(rule.fd, &status) == 0, path);
  if (!S_ISDIR(status.st_mode)) rule.rights &= EXECUTE | WRITE_FILE | READ_FILE;
  require(syscall(ADD_RULE, ruleset, PATH_BENEATH, &rule, 0) == 0, path);
  close(rule.fd);
}

// Root could raise its limits. It keeps only the right to open files of other users, such as a mounted submission.
bool dropCapabilities() {
  __user_cap_header_struct header = {_LINUX_CAPABILITY_VERSION_3, 0};
  __user_cap_data_struct now[2] = {}, kept[2] = {};
  if (syscall(SYS_capget, &header, now) < 0) return false;
  kept[0].permitted = kept[0].effective = now[0].effective & 1 << CAP_DAC_OVERRIDE;
  return syscall(SYS_capset, &header, kept) == 0;
}

void confine(bool isTool, char **readable, char **end) {
  const int ruleset = syscall(CREATE_RULESET, &ALL_RIGHTS, sizeof ALL_RIGHTS, 0);
  require(ruleset >= 0, "Landlock is not available");
  for (; readable < end; readable++) allowPath(ruleset, *readable, EXECUTE | READ_FILE | READ_DIR);
  allowPath(ruleset, "/dev/null", READ_FILE | WRITE_FILE);
  allowPath(ruleset, scratch, SCRATCH_RIGHTS);
  // Landlock does not guard files that are already open, such as those that the user's shell has passed on.
  require(syscall(CLOSE_RANGE, 3, ~0u, CLOSE_ON_EXEC) == 0, "open files cannot be closed");
  // This limit counts all threads of the user.
  struct sysinfo system;
  if (sysinfo(&system) == 0) setLimit(RLIMIT_NPROC, system.procs + MAX_NEW_THREADS);
  require(prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 && dropCapabilities(), "privileges cannot be dropped");
  require(prctl(PR_SET_PDEATHSIG, SIGKILL) == 0, "a process cannot be tied to its parent");
  require(filterCalls(isTool), "seccomp is not available");
  // This comes last, since `require` cannot write its file afterwards.
  require(syscall(RESTRICT_SELF, ruleset, 0) == 0, "Landlock refuses the rules");
}

}  // namespace
#else
static void confine(bool, char **, char **) {
  errno = ENOSYS;
  require(false, "that needs Linux on x86-64 or arm64");
}
#endif

int main(int, char **words) {
  const std::string role = words[1];
  scratch = words[2];
  char **end = words + 3;
  while (strcmp(*end, "--") != 0) end++;
  setLimit(RLIMIT_AS, "ORRERY_MEMORY_BYTES");
  // The grace lets guard.cpp report where the program was.
  setLimit(RLIMIT_CPU, "ORRERY_CPU_SECONDS", 5);
  setLimit(RLIMIT_FSIZE, "ORRERY_FILE_BYTES");
  setLimit(RLIMIT_CORE, "ORRERY_CORE_BYTES");
  if (role != "unconfined") confine(role == "tool", words + 3, end);
  execvp(end[1], end + 1);
  perror(end[1]);
  return 127;
}
