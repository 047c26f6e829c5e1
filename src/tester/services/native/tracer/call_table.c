/** Every system call, as allowed or refused. */
#include "call_policy.h"

#include <errno.h>
#include <sys/syscall.h>

// A call that older headers lack has its number spelled out, which from 424 on is the same on all processors. A test compares
// those numbers with the kernel's.
#define ROW(policy, error, name, number, ...) [number] = { name, policy, error }
#define ALLOW(name, ...) ROW(ALLOWED, 0, #name, ##__VA_ARGS__, __NR_##name)
#define PROBE(name, ...) ROW(REFUSED_QUIETLY, ENOSYS, #name, ##__VA_ARGS__, __NR_##name)
#define FORBID(name, ...) ROW(REFUSED, EPERM, #name, ##__VA_ARGS__, __NR_##name)
#define LACK(name, ...) ROW(REFUSED, ENOSYS, #name, ##__VA_ARGS__, __NR_##name)
#define UNSIMULATED(name, ...) ROW(NOT_SIMULATED, ENOSYS, #name, ##__VA_ARGS__, __NR_##name)

const struct call_policy policies[CALL_TABLE_SIZE] = {
  // Memory
  ALLOW(brk), ALLOW(mmap), ALLOW(mprotect), ALLOW(munmap), ALLOW(mremap), ALLOW(msync), ALLOW(mincore), ALLOW(madvise),
  ALLOW(mlock), ALLOW(mlock2), ALLOW(munlock), ALLOW(mlockall), ALLOW(munlockall), ALLOW(remap_file_pages), ALLOW(mbind),
  ALLOW(set_mempolicy), ALLOW(get_mempolicy), ALLOW(membarrier), ALLOW(pkey_mprotect), ALLOW(pkey_alloc), ALLOW(pkey_free),
  ALLOW(memfd_create), ALLOW(shmget), ALLOW(shmat), ALLOW(shmctl), ALLOW(shmdt),
  // Open files
  ALLOW(read), ALLOW(write), ALLOW(readv), ALLOW(writev), ALLOW(pread64), ALLOW(pwrite64), ALLOW(preadv), ALLOW(pwritev),
  ALLOW(preadv2), ALLOW(pwritev2), ALLOW(close), ALLOW(close_range, 436), ALLOW(lseek), ALLOW(ioctl), ALLOW(fcntl),
  ALLOW(flock), ALLOW(dup), ALLOW(dup3), ALLOW(pipe2), ALLOW(eventfd2), ALLOW(sendfile), ALLOW(splice), ALLOW(tee),
  ALLOW(vmsplice), ALLOW(copy_file_range), ALLOW(readahead), ALLOW(fadvise64), ALLOW(fallocate), ALLOW(ftruncate),
  ALLOW(fstat), ALLOW(fstatfs), ALLOW(fchdir), ALLOW(fchmod), ALLOW(fchown), ALLOW(getdents64), ALLOW(fsync),
  ALLOW(fdatasync), ALLOW(sync), ALLOW(syncfs), ALLOW(sync_file_range), ALLOW(fsetxattr), ALLOW(fgetxattr),
  ALLOW(flistxattr), ALLOW(fremovexattr), ALLOW(io_setup), ALLOW(io_destroy), ALLOW(io_submit), ALLOW(io_getevents),
  ALLOW(io_cancel),
  // Paths
  ALLOW(openat), ALLOW(newfstatat), ALLOW(statx), ALLOW(statfs), ALLOW(faccessat), ALLOW(faccessat2, 439), ALLOW(truncate),
  ALLOW(getcwd), ALLOW(chdir), ALLOW(renameat), ALLOW(renameat2), ALLOW(mkdirat), ALLOW(linkat), ALLOW(unlinkat),
  ALLOW(symlinkat), ALLOW(readlinkat), ALLOW(fchmodat), ALLOW(fchownat), ALLOW(umask), ALLOW(utimensat), ALLOW(mknodat),
  ALLOW(setxattr), ALLOW(lsetxattr), ALLOW(getxattr), ALLOW(lgetxattr), ALLOW(listxattr), ALLOW(llistxattr),
  ALLOW(removexattr), ALLOW(lremovexattr), ALLOW(inotify_init1), ALLOW(inotify_add_watch), ALLOW(inotify_rm_watch),
  // Sockets
  ALLOW(socket), ALLOW(socketpair), ALLOW(bind), ALLOW(listen), ALLOW(accept), ALLOW(accept4), ALLOW(connect),
  ALLOW(shutdown), ALLOW(sendto), ALLOW(recvfrom), ALLOW(sendmsg), ALLOW(recvmsg), ALLOW(sendmmsg), ALLOW(recvmmsg),
  ALLOW(getsockname), ALLOW(getpeername), ALLOW(setsockopt), ALLOW(getsockopt),
  // Waiting
  ALLOW(ppoll), ALLOW(pselect6), ALLOW(epoll_create1), ALLOW(epoll_ctl), ALLOW(epoll_pwait), ALLOW(epoll_pwait2, 441),
  ALLOW(futex), ALLOW(sched_yield), ALLOW(nanosleep), ALLOW(clock_nanosleep), ALLOW(restart_syscall),
  // Clocks and timers
  ALLOW(gettimeofday), ALLOW(clock_gettime), ALLOW(clock_getres), ALLOW(times), ALLOW(getrusage), ALLOW(getitimer),
  ALLOW(setitimer), ALLOW(timer_create), ALLOW(timer_settime), ALLOW(timer_gettime), ALLOW(timer_getoverrun),
  ALLOW(timer_delete), ALLOW(timerfd_create), ALLOW(timerfd_settime), ALLOW(timerfd_gettime),
  // Signals
  ALLOW(kill), ALLOW(tkill), ALLOW(tgkill), ALLOW(rt_sigaction), ALLOW(rt_sigprocmask), ALLOW(rt_sigreturn),
  ALLOW(rt_sigpending), ALLOW(rt_sigtimedwait), ALLOW(rt_sigqueueinfo), ALLOW(rt_tgsigqueueinfo), ALLOW(rt_sigsuspend),
  ALLOW(sigaltstack), ALLOW(signalfd4),
  // Processes and threads
  ALLOW(clone), ALLOW(execve), ALLOW(execveat), ALLOW(exit), ALLOW(exit_group), ALLOW(wait4), ALLOW(waitid), ALLOW(getpid),
  ALLOW(gettid), ALLOW(getppid), ALLOW(getpgid), ALLOW(setpgid), ALLOW(getsid), ALLOW(setsid), ALLOW(set_tid_address),
  ALLOW(set_robust_list), ALLOW(get_robust_list), ALLOW(prctl), ALLOW(personality), ALLOW(seccomp), ALLOW(getrlimit),
  ALLOW(setrlimit), ALLOW(prlimit64), ALLOW(getpriority), ALLOW(setpriority), ALLOW(ioprio_get), ALLOW(ioprio_set),
  ALLOW(sched_setparam), ALLOW(sched_getparam), ALLOW(sched_setscheduler), ALLOW(sched_getscheduler), ALLOW(sched_setattr),
  ALLOW(sched_getattr), ALLOW(sched_get_priority_max), ALLOW(sched_get_priority_min), ALLOW(sched_rr_get_interval),
  ALLOW(sched_setaffinity), ALLOW(sched_getaffinity),
  // The user and the machine
  ALLOW(getuid), ALLOW(geteuid), ALLOW(getgid), ALLOW(getegid), ALLOW(getresuid), ALLOW(getresgid), ALLOW(getgroups),
  ALLOW(setuid), ALLOW(setgid), ALLOW(setreuid), ALLOW(setregid), ALLOW(setresuid), ALLOW(setresgid), ALLOW(setfsuid),
  ALLOW(setfsgid), ALLOW(setgroups), ALLOW(capget), ALLOW(capset), ALLOW(uname), ALLOW(sysinfo), ALLOW(getcpu),
  ALLOW(getrandom),
  // The C library tries these in every process. A filter cannot read the arguments of clone3, and rseq
  // exposes the processor that a thread runs on.
  PROBE(clone3, 435), PROBE(rseq),
  // These need privileges, or are forbidden in a default container.
  FORBID(ptrace), FORBID(process_vm_readv), FORBID(process_vm_writev), FORBID(kcmp), FORBID(syslog), FORBID(vhangup),
  FORBID(pivot_root), FORBID(chroot), FORBID(acct), FORBID(adjtimex), FORBID(clock_adjtime), FORBID(settimeofday),
  FORBID(clock_settime), FORBID(mount), FORBID(umount2), FORBID(swapon), FORBID(swapoff), FORBID(reboot),
  FORBID(sethostname), FORBID(setdomainname), FORBID(init_module), FORBID(finit_module), FORBID(delete_module),
  FORBID(quotactl), FORBID(kexec_load), FORBID(kexec_file_load), FORBID(add_key), FORBID(request_key), FORBID(keyctl),
  FORBID(migrate_pages), FORBID(move_pages), FORBID(unshare), FORBID(setns), FORBID(perf_event_open), FORBID(fanotify_init),
  FORBID(fanotify_mark), FORBID(name_to_handle_at), FORBID(open_by_handle_at), FORBID(bpf), FORBID(userfaultfd),
  // Linux before 4.18 lacks it, so programs fall back to io_getevents.
  LACK(io_pgetevents),
  // Its requests would go on while the program is stopped. Kernels can be built without it.
  LACK(io_uring_setup, 425), LACK(io_uring_enter, 426), LACK(io_uring_register, 427),
  // Obsolete, or never implemented.
  LACK(nfsservctl), LACK(lookup_dcookie),
  // Newer than Linux 5.0, so programs fall back to older calls.
  LACK(pidfd_send_signal, 424), LACK(open_tree, 428), LACK(move_mount, 429), LACK(fsopen, 430), LACK(fsconfig, 431),
  LACK(fsmount, 432), LACK(fspick, 433), LACK(pidfd_open, 434), LACK(openat2, 437), LACK(pidfd_getfd, 438),
  LACK(process_madvise, 440), LACK(mount_setattr, 442), LACK(quotactl_fd, 443), LACK(landlock_create_ruleset, 444),
  LACK(landlock_add_rule, 445), LACK(landlock_restrict_self, 446), LACK(memfd_secret, 447), LACK(process_mrelease, 448),
  LACK(futex_waitv, 449), LACK(set_mempolicy_home_node, 450), LACK(cachestat, 451), LACK(fchmodat2, 452),
  LACK(map_shadow_stack, 453), LACK(futex_wake, 454), LACK(futex_wait, 455), LACK(futex_requeue, 456), LACK(statmount, 457),
  LACK(listmount, 458), LACK(lsm_get_self_attr, 459), LACK(lsm_set_self_attr, 460), LACK(lsm_list_modules, 461),
  LACK(mseal, 462), LACK(setxattrat, 463), LACK(getxattrat, 464), LACK(listxattrat, 465), LACK(removexattrat, 466),
  LACK(open_tree_attr, 467), LACK(file_getattr, 468), LACK(file_setattr, 469),
  // Their names belong to the whole machine, and they outlive the program.
  UNSIMULATED(semget), UNSIMULATED(semop), UNSIMULATED(semtimedop), UNSIMULATED(semctl), UNSIMULATED(msgget),
  UNSIMULATED(msgsnd), UNSIMULATED(msgrcv), UNSIMULATED(msgctl), UNSIMULATED(mq_open), UNSIMULATED(mq_unlink),
  UNSIMULATED(mq_timedsend), UNSIMULATED(mq_timedreceive), UNSIMULATED(mq_notify), UNSIMULATED(mq_getsetattr),
#include "own_calls.h"
};
