/** What a snapshot holds, and the functions that the files of this folder share. */
#pragma once
#include "../fs/fs.h"
#include "../signals.h"
#include "../sockets.h"
#include "snapshot.h"

#include <sys/uio.h>

/** The unit in which the contents of files are saved. The pages of memory are multiples of it. */
enum { PAGE_BYTES = 4096 };

/** All lists are linked through `next`, and live in the storage of their snapshot. */
#define for_each(name, list) for (__auto_type name = (list); name != NULL; name = name->next)
#define append(list) \
  ({ \
    typeof(list) *end = &(list); \
    while (*end != NULL) end = &(*end)->next; \
    *end = keep(sizeof **end); \
  })

/** The bytes of a file. A page that holds only zeros is NULL. */
struct contents {
  size_t size;
  const char **pages;
};

/** A range of memory. Without `bytes` it is a hole, which reads as zeros. */
struct memory_part {
  struct memory_part *next;
  uint64_t start, size;
  char *bytes;
};

/** A name in the host's folder. */
struct entry {
  struct entry *next, *children;
  /** For a hard link: the entry that has the contents. Otherwise itself. */
  struct entry *owner;
  /** Links all owners. */
  struct entry *next_owner;
  /** The real path. Under `inodes` the last part follows the inode number of the owner. */
  char *path, *name;
  bool is_named_by_inode;
  struct stat status;
  /** The number that the program knows the file by, or 0. */
  uint64_t virtual_inode;
  struct contents contents;
  char *link_target;
  bool is_mapped_privately;
  /** The file that stands for it now, and its change time when it was last found right; 0 if that tells nothing. */
  ino_t inode;
  struct timespec change_time;
  bool is_missing, may_differ;
  /** Whether a restore has had to create it anew, so that the mappings of templates lead to another file. */
  bool was_replaced;
};

/** An open file description, which several descriptors may share; see open(2). */
struct open_file {
  struct open_file *next;
  enum { FOLDER_FILE, PROCESS_FILE, OTHER_FILE, PIPE, SOCKET, EVENT_COUNTER, EPOLL, INOTIFY } kind;
  /** The tracer's duplicate while it is being saved, and its new counterpart while it is being restored. */
  int fd;
  /** For an OTHER_FILE: what it is opened again through. */
  int reference;
  /** The target of its link in /proc, and its text in /proc/…/fdinfo. */
  const char *path, *info;
  struct stat status;
  uint64_t virtual_inode, new_inode;
  int flags, owner_signal;
  struct f_owner_ex owner;
  off_t offset;
  struct entry *entry;
  /** For a file without a name, unless it has an entry. */
  struct contents contents;
  /** What waits to be read from a pipe or socket. */
  struct queued_bytes {
    struct queued_bytes *next;
    struct iovec bytes;
  } *queue;
  int pipe_size;
  struct saved_socket *socket;
  struct epoll_item *items;
  struct file_watch *watches;
  int next_watch_number;
  struct file_lock *locks;
};

struct file_lock {
  struct file_lock *next;
  enum { WHOLE_FILE_LOCK, OPEN_FILE_LOCK, PROCESS_LOCK } kind;
  struct flock range;
};

struct descriptor {
  struct descriptor *next;
  int number;
  bool closes_on_exec;
  const char *path, *info;
  struct open_file *file;
  struct file_lock *locks;
};

struct pending_signal {
  struct pending_signal *next;
  siginfo_t info;
};

struct saved_thread {
  struct saved_thread *next;
  pid_t tid, new_tid;
  /** The kind of ptrace stop that it is in. */
  enum { AT_CALL_ENTRY, AT_CALL_EXIT, OUTSIDE_CALL } stop;
  struct registers registers;
  /** See `read_stopped_registers`. */
  int64_t restart_error;
  struct iovec extended_state;
  uint64_t signal_mask, clear_tid_address, robust_list, robust_list_size;
  stack_t signal_stack;
  char name[16];
  struct pending_signal *signals;
};

struct mapping {
  struct mapping *next;
  uint64_t start, size, offset, inode;
  int protection;
  bool is_shared, is_left_out_of_forks, is_wiped_in_forks;
  /** Whether a page that is not in memory holds zeros, and pages can be taken out. */
  bool has_holes;
  /** For a shared mapping of a file in the host's folder. */
  struct entry *entry;
  /** LOCK_SH or LOCK_EX if that file has a lock of flock(2) whose descriptors are all closed, so that a mapping holds it. */
  int lock;
  /** For other shared memory, in the first process that has it: its parts. */
  struct memory_part *parts;
};

/** A saved process never runs again. It is the template from which each run forks its own. */
struct process {
  struct process *next;
  pid_t pid, new_pid, group, session;
  /** Whether it is the first member of a group whose leader has ended. A restore founds that group anew, with this id. */
  bool founds_group;
  pid_t new_group;
  int virtual_session, parent_death_signal;
  /** The main thread comes first. */
  struct saved_thread *threads;
  struct pending_signal *signals;
  struct descriptor *descriptors;
  struct mapping *mappings;
  const char *working_folder;
  /** The only descriptor of the template, from which a fork receives its own, and the tracer's end of it. */
  int channel, tracer_channel;
  struct zombie {
    struct zombie *next;
    int id, status;
  } *zombies;
};

struct snapshot {
  struct snapshot *next;
  int number;
  struct storage_chunk *storage;
  /** An estimate of the memory that it takes, in bytes. */
  uint64_t size;
  /** The tracer's variables and heap. */
  struct memory_part *own_memory;
  struct clock clock;
  off_t error_file_size;
  struct entry *folder, *owners;
  struct process *processes;
  struct descriptor *own_descriptors;
  struct open_file *files;
};

/* snapshot.c */
/** The one that is being saved or restored. */
struct snapshot *get_snapshot(void);
__attribute__((format(printf, 2, 3))) _Noreturn void give_up(const char *remedy, const char *format, ...);
#define BE_READY_LATER "let `ready` wait until it is idle"
#define DO_WITHOUT "configure it to do without that, or accept slower runs with --no-snapshot"
#define CHECK_MACHINE "check ulimit -n and -u, free memory, and the room in TMPDIR"
#define RAISE_WATCH_LIMITS "turn off its file watcher, or raise the limits in /proc/sys/fs/inotify"
#define REPORT_IT "this is a bug in Orrery, so keep the scenario and the seed, and use --no-snapshot"
void require(bool has_succeeded, const char *action);

/* storage.c */
struct snapshot *create_snapshot(void);
void free_snapshot(struct snapshot *snapshot);
void *keep(size_t size);
void *keep_copy(const void *bytes, size_t size);
char *keep_text(const char *text);
__attribute__((format(printf, 1, 2))) char *read_text(const char *path_format, ...);
void save_memory(struct memory_part **parts, uint64_t start, const char *bytes, size_t size, bool may_have_holes);
struct contents save_contents(int fd);
bool restore_contents(int fd, struct contents contents);

/* remote_calls.c */
void enter_call(pid_t tid);
void enter_saved_call(pid_t tid, const struct registers *saved);
int64_t run_to_call_exit(pid_t tid, const struct registers *call);
void add_call_area(pid_t tid);
void remove_call_area(pid_t tid);
int wait_for_ptrace_stop(pid_t tid);
uint64_t add_data(const void *bytes, size_t size);
int list_call(bool may_fail, int number, const uint64_t arguments[6]);
#define add_call(number, ...) list_call(false, number, (uint64_t[6]){ __VA_ARGS__ })
#define add_optional_call(number, ...) list_call(true, number, (uint64_t[6]){ __VA_ARGS__ })
void run_calls(pid_t tid);
int64_t get_call_result(int index);
int take_descriptor(pid_t pid, int number);

/* folder.c */
void save_folder(void);
void restore_folder(void);
struct entry *find_entry(ino_t inode);

/* processes.c */
void inspect_processes(void);
void freeze_processes(void);
void fork_processes(void);
void start_processes(void);
void kill_templates(const struct snapshot *snapshot);

/* thread_states.c */
void inspect_thread(struct process *process, const struct thread *thread);
void freeze_thread(struct saved_thread *thread);
void ask_thread(struct saved_thread *thread);
void start_threads(struct process *process);

/* mappings.c */
void inspect_mappings(struct process *process);
void freeze_mappings(struct process *process);
void release_mapped_locks(void);
void add_rollback_calls(const struct process *process);
void add_mapping_calls(const struct process *process);

/* descriptor_tables.c */
int raise_fd(int fd);
void list_permanent_descriptors(void);
void close_run_descriptors(void);
struct descriptor *inspect_descriptors(pid_t pid);
void save_descriptors(pid_t pid, struct descriptor *descriptors);
void replace_descriptors_by_channel(struct process *process);
void add_descriptor_calls(const struct process *process);
void restore_own_descriptors(void);

/* open_files.c */
struct open_file *save_open_file(int fd, const struct descriptor *descriptor);
struct file_lock *parse_locks(const char *info, bool are_of_process);
void drain_open_files(void);
void create_open_files(void);
void close_open_files(void);

/* socket_pairs.c */
void save_sockets(void);
void create_sockets(void);

/* epolls.c */
void save_epoll(struct open_file *epoll);
void fill_epoll(const struct open_file *epoll);

/* file_watches.c */
bool watches_for_reads(void);
void save_watches(struct open_file *inotify);
int create_inotify(void);
void restore_watches(const struct open_file *inotify);

/* adopted.c */
void adopt_child(int id, int parent_id, int parent_death_signal);
void adopt_zombie(int id, int parent_id, int status);
