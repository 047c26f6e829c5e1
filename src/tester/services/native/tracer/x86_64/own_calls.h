/** The rows of ../call_table.c for the calls that x86-64 has and newer processors do not. */
  // Open files
  ALLOW(dup2), ALLOW(pipe), ALLOW(eventfd), ALLOW(getdents),
  // Paths
  ALLOW(open), ALLOW(creat), ALLOW(stat), ALLOW(lstat), ALLOW(access), ALLOW(rename), ALLOW(mkdir), ALLOW(rmdir),
  ALLOW(link), ALLOW(unlink), ALLOW(symlink), ALLOW(readlink), ALLOW(chmod), ALLOW(chown), ALLOW(lchown), ALLOW(utime),
  ALLOW(utimes), ALLOW(futimesat), ALLOW(mknod), ALLOW(inotify_init),
  // Waiting
  ALLOW(poll), ALLOW(select), ALLOW(epoll_create), ALLOW(epoll_wait), ALLOW(pause),
  // Clocks and timers
  ALLOW(time), ALLOW(alarm),
  // Signals
  ALLOW(signalfd),
  // Processes and threads
  ALLOW(fork), ALLOW(vfork), ALLOW(getpgrp), ALLOW(set_thread_area), ALLOW(get_thread_area), ALLOW(modify_ldt),
  ALLOW(arch_prctl),
  // These need privileges, or are forbidden in a default container.
  FORBID(iopl), FORBID(ioperm),
  // Obsolete, or never implemented.
  LACK(uselib), LACK(ustat), LACK(sysfs), LACK(_sysctl), LACK(create_module), LACK(get_kernel_syms), LACK(query_module),
  LACK(getpmsg), LACK(putpmsg), LACK(afs_syscall), LACK(tuxcall), LACK(security), LACK(epoll_ctl_old), LACK(epoll_wait_old),
  LACK(vserver),
  // Newer than Linux 5.0, so programs fall back to older calls.
  LACK(uretprobe, 335), LACK(uprobe, 336),
