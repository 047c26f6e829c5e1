/**
 * Fakes the files in proc(5) and sysfs(5) that report load, memory usage or kernel settings. Their real
 * content would differ between runs and machines. The numbers match those that clock.c reports for
 * getrusage(2) and sysinfo(2). A file of /proc that is neither faked nor known to be steady reads as empty.
 */
#include "fs/fs.h"
#include "proc_processes.h"
#include "sockets.h"

#include <errno.h>
#include <linux/magic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

#define CPU_FOLDER "/sys/devices/system/cpu/"

/** Kernel settings that servers check at startup, with values that trigger no warnings. */
static const struct {
  const char *path, *text;
} settings[] = {
  { "/proc/sys/vm/overcommit_memory", "1\n" },
  { "/proc/sys/kernel/random/entropy_avail", "256\n" },
  { "/proc/sys/net/core/somaxconn", "4096\n" },
  { "/sys/kernel/mm/transparent_hugepage/enabled", "always [madvise] never\n" },
  { "/sys/devices/system/clocksource/clocksource0/current_clocksource", CLOCK_SOURCE "\n" },
};

/** Files of /proc, and of its folder for each process, that always have the same text. */
static const struct {
  const char *name, *text;
} constants[] = {
  { "smaps", SMAPS },
  { "loadavg", "0.00 0.00 0.00 1/1 1\n" },
  { "cgroup", "0::/\n" },
  // For an empty attr/current, getpidcon(3) succeeds with NULL, on which `ss -p` and `netstat -p` crash.
  { "current", "unconfined\n" },
  { "mounts", "/dev/sda1 / ext4 rw,relatime 0 0\nproc /proc proc rw 0 0\ntmpfs /dev/shm tmpfs rw 0 0\n" },
  { "mountinfo", "1 1 0:1 / / rw,relatime - ext4 /dev/sda1 rw\n2 1 0:2 / /proc rw - proc proc rw\n"
                 "3 1 0:3 / /dev/shm rw - tmpfs tmpfs rw\n" },
};

/** Those that the kernel answers, since programs need them and the load of the machine does not change them. */
static const char *const steady_names[] = { "auxv", "cmdline", "comm", "coredump_filter", "environ", "filesystems", "limits",
                                            "maps", "mem", "oom_adj", "oom_score_adj", "version" };

/** Returns the device of the file system at `path`, or 0 if it has another type, as a plain folder in a chroot has. */
static dev_t find_device(const char *path, long type) {
  struct statfs system;
  struct stat root;
  return statfs(path, &system) == 0 && (long)system.f_type == type && stat(path, &root) == 0 ? root.st_dev : 0;
}

/** Whether a file is a regular file in /proc or /sys, and so may expose the state of the real machine. */
bool is_machine_file(const struct stat *status) {
  static dev_t proc_device, sys_device;
  if (proc_device == 0) {
    proc_device = find_device("/proc", PROC_SUPER_MAGIC);
    sys_device = find_device("/sys", SYSFS_MAGIC);
  }
  return (status->st_dev == proc_device || status->st_dev == sys_device) && S_ISREG(status->st_mode);
}

/** The name of the simulated host. The tracer has the environment of the program. */
const char *host_name(void) {
  const char *name = getenv("HOSTNAME");
  return name == NULL ? "localhost" : name;
}

struct uuid {
  uint64_t high, low;
};

static struct uuid draw_uuid(void) {
  const uint64_t high = next_random(BYTE_STREAM);
  return (struct uuid){ high, next_random(BYTE_STREAM) };
}

/** Formats a UUID of version 4 (RFC 9562). */
static int format_uuid(struct uuid uuid, char *text, size_t capacity) {
  return snprintf(text, capacity, "%08lx-%04lx-4%03lx-%04lx-%012lx\n", uuid.high >> 32, uuid.high >> 16 & 0xffff,
                  uuid.high & 0xfff, 0x8000 | uuid.low >> 50, uuid.low & 0xffffffffffff);
}

/** Returns the length of the text, or -1 if `path` is no faked setting. The read begins at `offset`. */
static int format_kernel_setting(const char *path, off_t offset, char *text, size_t capacity) {
  static struct uuid boot_id, latest_uuid;
  if (strcmp(path, "/proc/sys/kernel/hostname") == 0) return snprintf(text, capacity, "%.64s\n", host_name());
  if (strcmp(path, "/proc/sys/kernel/random/boot_id") == 0) {
    if (boot_id.high == 0) boot_id = draw_uuid();
    return format_uuid(boot_id, text, capacity);
  }
  if (strcmp(path, "/proc/sys/kernel/random/uuid") == 0) {
    if (offset == 0) latest_uuid = draw_uuid();
    return format_uuid(latest_uuid, text, capacity);
  }
  if (strcmp(path, CPU_FOLDER "online") == 0 || strcmp(path, CPU_FOLDER "possible") == 0 || strcmp(path, CPU_FOLDER "present") == 0)
    return snprintf(text, capacity, processor_count == 1 ? "0\n" : "0-%d\n", processor_count - 1);
  for (size_t i = 0; i < sizeof settings / sizeof *settings; i++)
    if (strcmp(path, settings[i].path) == 0) return snprintf(text, capacity, "%s", settings[i].text);
  return -1;
}

/** See proc_stat(5). The start of a process counts from `btime`. */
static int format_machine_stat(char *text, size_t capacity) {
  int size = snprintf(text, capacity, "cpu  0 0 0 0 0 0 0 0 0 0\n");
  for (int i = 0; i < processor_count; i++) size += snprintf(text + size, capacity - size, "cpu%d 0 0 0 0 0 0 0 0 0 0\n", i);
  return size + snprintf(text + size, capacity - size,
                         "intr 0\nctxt 0\nbtime %ld\nprocesses 1\nprocs_running 1\nprocs_blocked 0\nsoftirq 0 0 0 0 0 0 0 0 0 0 0\n",
                         (read_clock(CLOCK_REALTIME) - read_clock(CLOCK_BOOTTIME)) / SECOND);
}

/** See proc_cpuinfo(5). */
static int format_processors(char *text, size_t capacity) {
  int size = 0;
  for (int i = 0; i < processor_count; i++) size += snprintf(text + size, capacity - size, CPUINFO(i));
  return size;
}

/**
 * Formats the fake content of a /proc file. Returns its length, or -1 if the file is not faked.
 * @param id the virtual id of the process or thread that the file describes, or 0 for a global file
 */
static int format_proc_file(const char *name, int id, char *text, size_t capacity) {
  if (strcmp(name, "stat") == 0) return id == 0 ? format_machine_stat(text, capacity) : format_process_stat(id, text, capacity);
  if (strcmp(name, "cpuinfo") == 0) return format_processors(text, capacity);
  const int resident_pages = RESIDENT_BYTES / getpagesize();
  if (strcmp(name, "statm") == 0)
    return snprintf(text, capacity, "%d %d 0 0 0 %d 0\n", MAPPED_BYTES / getpagesize(), resident_pages, resident_pages);
  const long hundredths = read_clock(CLOCK_BOOTTIME) / (SECOND / 100);
  if (strcmp(name, "uptime") == 0) return snprintf(text, capacity, "%ld.%02ld 0.00\n", hundredths / 100, hundredths % 100);
  const long total = MACHINE_MEMORY_BYTES / 1024;
  if (strcmp(name, "meminfo") == 0)
    return snprintf(text, capacity, "MemTotal: %lu kB\nMemFree: %lu kB\nMemAvailable: %lu kB\n", total, total / 2, total / 2);
  if (strcmp(name, "status") == 0) return format_process_status(id, text, capacity);
  for (size_t i = 0; i < sizeof constants / sizeof *constants; i++)
    if (strcmp(name, constants[i].name) == 0) return snprintf(text, capacity, "%s", constants[i].text);
  for (size_t i = 0; i < sizeof steady_names / sizeof *steady_names; i++)
    if (strcmp(name, steady_names[i]) == 0) return -1;
  return 0;
}

/** Like `format_proc_file`. The control groups, and the statistics of disks and of memory, change with the load. */
static int format_sys_file(const char *path, char *text, size_t capacity) {
  const long total = MACHINE_MEMORY_BYTES / 1024;
  if (strstr(path, "/meminfo") != NULL) return snprintf(text, capacity, "Node 0 MemTotal: %ld kB\nNode 0 MemFree: %ld kB\n", total, total / 2);
  return skip_folder(path, "/sys/fs/cgroup") != NULL || strstr(path, "stat") != NULL ? 0 : -1;
}

/** Formats the fake content of the file behind a descriptor. Returns its length, or -1 if it is not faked. */
static int format_machine_file(struct thread *thread, int descriptor, off_t offset, char *text, size_t capacity) {
  char link[64], path[256];
  snprintf(link, sizeof link, "/proc/%d/fd/%d", thread->tid, descriptor);
  ssize_t length = readlink(link, path, sizeof path - 1);
  path[length > 0 ? length : 0] = 0;
  int size = format_kernel_setting(path, offset, text, capacity);
  if (size >= 0 || skip_folder(path, "/proc/sys") != NULL || strstr(path, "/fdinfo/") != NULL) return size;
  if (skip_folder(path, "/proc") == NULL) return format_sys_file(path, text, capacity);
  const char *net = strstr(path, "/net/");
  if (net != NULL) return format_net_file(net + strlen("/net/"), text, capacity);
  // The path is /proc/NAME, /proc/PID/NAME or /proc/PID/task/TID/NAME.
  int real_id = 0;
  const char *task = strstr(path, "/task/"), *name = strrchr(path, '/') + 1;
  if (sscanf(path, "/proc/%d", &real_id) == 1 && task != NULL) sscanf(task, "/task/%d", &real_id);
  return format_proc_file(name, real_id == 0 ? 0 : to_virtual_id(real_id), text, capacity);
}

/** Returns the buffer of a read. Of the parts of a readv(2), with which musl reads, a short read fills only the first. */
static struct iovec find_buffer(struct thread *thread) {
  const struct registers *call = &thread->call;
  if (call->number != SYS_readv) return (struct iovec){ (void *)call->arg2, call->arg3 };
  struct iovec part = { 0 };
  for (uint64_t i = 0; i < call->arg3 && i < IOV_MAX && part.iov_len == 0; i++)
    read_memory(thread->tid, call->arg2 + i * sizeof part, &part, sizeof part);
  return part;
}

/** read(file, buffer, size), readv or pread(file, buffer, size, offset) on a file in /proc or /sys. */
enum action read_machine_file(struct thread *thread) {
  const int descriptor = (int)thread->call.arg1;
  const struct iovec part = find_buffer(thread);
  const uint64_t buffer = (uint64_t)part.iov_base, requested_size = part.iov_len;
  const bool has_offset = thread->call.number == SYS_pread64;
  int tracer_fd = duplicate_descriptor(thread, descriptor);
  if (tracer_fd == NO_FD) return CONTINUE;
  // The offset of the real file keeps the position in the fake text between reads.
  const off_t offset = has_offset ? (off_t)thread->call.arg4 : lseek(tracer_fd, 0, SEEK_CUR);
  char text[1024 + socket_slot_count * SOCKET_ROW_BYTES];
  const int text_size = offset < 0 ? -1 : format_machine_file(thread, descriptor, offset, text, sizeof text);
  size_t remaining = offset < text_size ? text_size - offset : 0;
  size_t size = remaining < requested_size ? remaining : requested_size;
  if (text_size >= 0 && !has_offset) lseek(tracer_fd, offset + (off_t)size, SEEK_SET);
  close(tracer_fd);
  // How many reads the kernel's text takes depends on the machine, as with the real paths in `maps`.
  if (text_size < 0 && !thread->is_retry) virtual_clock->now -= CALL_TIME;
  if (text_size < 0) return CONTINUE;
  bool was_written = write_memory(thread->tid, buffer, text + offset, size) || size == 0;
  return finish_call(thread, was_written ? (int64_t)size : -EFAULT);
}
