/** Declarations for the files of a server. README.md gives an overview. */
#pragma once
#include "../tracer.h"
#include "../shortages.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

/** Starts the target of a placeholder, before the real path. Must match ../../host-folder.ts. */
#define PLACEHOLDER "/./././."

/** The user that a server sees itself as. Must match /etc/passwd in ../../host-folder.ts. */
enum { VIRTUAL_USER_ID = 1000 };

/** A resolved path. */
struct place {
  /** As the program sees it: absolute, and without links. */
  char path[PATH_MAX];
  /** Where the file is on the machine, or would be. */
  char real[PATH_MAX];
  bool exists;
  /** Whether the kernel would find something else under the name that the program gave. */
  bool is_translated;
  /** Whether the name ends in a slash. */
  bool must_be_folder;
  /** Whether it is a link in /proc to an open file that has no path in the view, such as a pipe. */
  bool is_descriptor;
};

/** The arguments of a call, numbered from 1. */
struct arguments {
  uint64_t a1, a2, a3, a4, a5;
};

/** Returns the result of a call that has just set errno, as the kernel does. */
static inline int64_t to_result(int64_t value) {
  if (value < 0) check_real_error(errno);
  return value < 0 ? -errno : value;
}

/* mounts.c */
void mount_view(const char *new_host_folder, const char *new_project);
extern const char *host_folder;
const char *skip_folder(const char *path, const char *folder);
bool is_writable(const char *path);
bool is_on_disk(const char *path);
bool is_installed(const char *path);
bool is_mount_point(const char *path);
bool leads_to_project(char *path);
bool is_in_project(const char *real);
bool is_moved(const char *real);
bool to_original(const char *path, char *real);
bool to_real(const char *path, char *real);
void to_view(char *path);
bool join_path(char *to, const char *start, const char *rest);

/* resolve.c */
int resolve_name(struct thread *thread, int folder, const char *name, int flags, struct place *place);
int resolve(struct thread *thread, int folder, uint64_t address, int flags, struct place *place);
int resolve_existing(struct thread *thread, int folder, uint64_t address, int flags, struct place *place);
int read_link(struct thread *thread, struct place *place, char *target);
bool read_real_link(const char *link, char *target);
void remove_last_name(char *path);
bool read_descriptor_path(struct thread *thread, int descriptor, char *real);
void read_proc_file(struct thread *thread, const char *name, char *text, size_t capacity);
void read_position(struct thread *thread, int descriptor, off_t *position, int *flags);

/* copy_up.c */
void add_placeholder(const char *original, const char *name, const char *folder);
int make_private(struct place *place);
int make_folder_private(struct place *place);
void make_tree_private(const char *real);

/* landlock.c */
void forbid_writes_elsewhere(void);

/* arguments.c */
struct arguments get_arguments(const struct thread *thread);
uint64_t pass_path(const char *real, size_t min_size);
enum action run_with_path(struct thread *thread, const char *real, size_t min_size);
enum action finish_lookup(struct thread *thread, int64_t result);

/* open.c, exec.c */
before_handler before_open, before_chdir, before_inotify_add_watch, emulate_getcwd, emulate_readlink, emulate_access;
after_handler after_open;
before_handler before_exec;
void hide_real_name(pid_t tid, uint64_t address);

/* status.c, listing.c */
uint64_t get_inode_number(const struct stat *status);
uint64_t find_inode_number(const struct stat *status);
void renumber_inode(const struct stat *status, uint64_t number);
void note_opening_for_reading(const struct stat *status);
bool was_opened_for_reading(const struct stat *status);
before_handler emulate_stat, emulate_statx, emulate_statfs, before_getdents;
after_handler after_getdents;

/* names.c, attributes.c */
before_handler emulate_mkdir, emulate_mknod, emulate_symlink, emulate_link, emulate_unlink, emulate_rename;
int64_t create_socket_file(struct thread *thread, const char *name);
int64_t find_socket_file(struct thread *thread, const char *name);
before_handler emulate_chmod, emulate_chown, emulate_utimes, refuse_as_unsupported, refuse_as_missing;

/* writes.c */
extern bool is_disk_full;
before_handler before_file_write, before_splice, emulate_truncate, before_fallocate, emulate_sync;
after_handler after_write, after_mmap;
int prepare_async_write(struct thread *thread, const struct registers *call, int call_flags, ino_t *to_sync);
int find_synced_inode(struct thread *thread, int descriptor, ino_t *inode);
void finish_sync(int thread_id, int error);

/* undo_log.c */
void format_kept_path(const struct stat *status, char *path);
bool keep_inode(const char *real, struct stat *status);
bool is_kept(const struct stat *status);
void log_name(const char *kind, const struct place *place, const struct stat *status);
void log_creation(const struct place *place);
void log_rename(const struct place *from, const struct place *to, const struct stat *moved, const struct stat *replaced);
void log_write(const struct stat *status, off_t offset, off_t length);
void log_resize(const struct stat *status, off_t size);
void set_pending_time(void);
