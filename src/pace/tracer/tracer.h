/**
 * Shared declarations of the tracer, which runs a program in virtual time under ptrace(2). The tracer
 * intercepts the system calls that read clocks, get random bytes or synchronize threads, and runs one thread
 * at a time. README.md gives an overview.
 *
 * The simulator drives the tracer in steps: it sends an "order" (the current time, plus input), and the
 * tracer runs the program until all threads wait, then sends a reply with the output.
 */
#pragma once
#include <netinet/in.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

#include "registers.h"

typedef int64_t nanoseconds;
static const nanoseconds SECOND = 1000000000, MILLISECOND = 1000000, MICROSECOND = 1000, NEVER = INT64_MAX;

enum state {
  /** Executing until its next ptrace stop. */
  RUNNING,
  /** Stopped and runnable, waiting for the scheduler to pick it. */
  READY,
  /** Stopped in a system call that cannot return yet. */
  WAITING,
  /** A main thread that exited before its siblings. The kernel reports its exit only after theirs. */
  ENDED_EARLY,
};

struct thread {
  /** Real kernel ids. A `tid` of 0 marks an unused slot. */
  pid_t tid, process, parent;
  /** The virtual thread id that the program sees. */
  int virtual_id;
  enum state state;
  /** The registers at the entry of the latest intercepted system call. */
  struct registers call;
  /** Whether the current call may block in the kernel. If so, the tracer polls the thread until it stops. */
  bool may_block;
  /** Whether the thread blocked in the kernel and was sent PTRACE_INTERRUPT. */
  bool was_interrupted;
  /** The number of consecutive checks that found the thread asleep. */
  int asleep_check_count;
  /** The value of `progress_count` when the thread was last found blocked in the kernel. */
  uint64_t blocked_progress;
  /** Whether the current call is a retry, in which case the deadline in `wait` still applies. */
  bool is_retry;
  /** The number of consecutive polls that found nothing. Used to detect busy-waiting. */
  int idle_poll_count;
  /** The vfork(2) child that borrows this thread's memory until it exits or calls execve. */
  pid_t vfork_child;
  /** Where to write the virtual id before the thread first runs (CLONE_CHILD_SETTID), or 0. */
  uint64_t id_address;
  /** Cached descriptors of `/proc/…/stat` and of the process (pidfd_open(2)); 0 until opened. */
  int stat_fd, pidfd;
  /** What the thread is blocked on while its state is WAITING. */
  struct {
    /** At `deadline`, the call returns `timeout_result`. */
    nanoseconds deadline;
    int64_t timeout_result;
    /** The address of the futex, or 0. A wake applies only if its bitset overlaps `mask`. */
    uint64_t futex;
    uint32_t mask;
    /** Whether other processes may wake it (no FUTEX_PRIVATE_FLAG). */
    bool is_shared;
    /** The tracer's duplicate of the awaited descriptor, or 0, and the poll(2) events to wait for. */
    int file;
    short events;
    /** Whether to retry the call after any progress, because the tracer cannot tell when it will succeed. */
    bool should_retry;
    /** Whether the call reads standard input. */
    bool is_for_stdin;
    /** The value of `progress_count` at the latest attempt. */
    uint64_t seen_progress;
    /** Increases with each wait, so that futex waiters wake in FIFO order. */
    uint64_t sequence;
    /** A copy of the fd sets of `select`, which the kernel clears when nothing is ready. */
    uint8_t fd_sets[3][128];
  } wait;
};

struct stat;

/** A thread that polls this many times in a row without a result is treated as busy-waiting. */
enum { MAX_IDLE_POLLS = 32 };

enum { MAX_THREADS = 1024 };
extern struct thread threads[MAX_THREADS];
/** The number of slots of `threads` that have ever been used. Loops over all threads stop there. */
extern int thread_slot_count;
/** The thread that the scheduler picked last. */
extern struct thread *current_thread;
/** Counts events that may have unblocked a thread. A parked thread is rechecked only after it has changed. */
extern uint64_t progress_count;

/** How to resume a thread after a stop: run freely, run until its system call returns, or not at all. */
enum action { CONTINUE, STOP_AT_EXIT, STAY_STOPPED };
/** Handlers for the entry of a system call, and for its exit with `result`. */
typedef enum action enter_handler(struct thread *);
typedef enum action leave_handler(struct thread *, int64_t result);

/* threads.c */
/** Returns NULL for an unknown thread. A `tid` of 0 finds an unused slot. */
struct thread *find_thread(pid_t tid);
struct thread *add_thread(pid_t tid);
void remove_thread(struct thread *thread);
/** Makes the thread's current system call return `result`. At entry, this also skips the call. */
enum action finish_call(struct thread *thread, int64_t result);
/** Rewinds the thread so that it makes its current system call again when resumed. */
void repeat_call(struct thread *thread);
/** Blocks the thread in virtual time. Unless woken, its call returns `timeout_result` at `deadline`. */
enum action park(struct thread *thread, nanoseconds deadline, int64_t timeout_result);
/** Makes a parked thread runnable, with `result` as the return value of its call. */
void wake_thread(struct thread *thread, int64_t result);
/** Runs threads until all are blocked or the step is over. Returns when the program must run next, or NEVER. */
nanoseconds run_until_idle(void);

/* stops.c */
/** Whether any thread has run since the output was last read. */
extern bool has_any_thread_run;
/** Resumes a thread and handles ptrace stops until no thread is running. */
void run_thread(struct thread *thread);
/** Runs the new process up to its execve, and stops it before the program's first instruction. */
void await_start(struct thread *first);
/** Marks all threads of a dying process as running, so that the tracer waits for each of them to exit. */
void expect_process_exit(pid_t process);

/* calls.c */
struct call {
  enter_handler *enter;
  leave_handler *leave;
  /** Whether the call is intercepted only for programs with a simulated network. */
  bool needs_network;
};
enum { CALL_TABLE_SIZE = 512 };
extern const struct call calls[CALL_TABLE_SIZE];
/** Installs the seccomp(2) filter that reports calls to the tracer. Child processes inherit it. */
void install_filter(void);

/* clock.c */
/**
 * Shared with the program, whose `clock_gettime` reads and advances it without a system call (see
 * ../vdso/clock.c). `limit` ends the current step, and `epoch` is the wall-clock time at which `now` was 0.
 */
struct clock {
  nanoseconds now, limit, epoch;
};
extern struct clock *virtual_clock;
nanoseconds read_clock(int clock);
nanoseconds read_timespec(struct thread *thread, uint64_t address);
enter_handler get_clock, get_time_of_day, get_seconds, get_resource_usage, get_times, get_sysinfo;
enter_handler sleep_relative, sleep_on_clock, yield;
/** Writes the unslept time of an interrupted sleep to the `remaining` argument of the call. */
void write_remaining_time(struct thread *thread);
/** Briefly parks a busy-waiting thread, so that virtual time can advance. */
enum action park_briefly(struct thread *thread, int64_t timeout_result);

/* polls.c */
enter_handler enter_poll, enter_epoll;
leave_handler leave_poll;
bool is_ready(int file, short events);
/** Delays a call on a file until poll(2) reports one of `events`, so that it never blocks in the kernel. */
enum action wait_for_file(struct thread *thread, short events);
/** Duplicates a program's descriptor with pidfd_getfd(2). The caller closes it. Returns 0 on failure. */
int duplicate_descriptor(struct thread *thread, int descriptor);

/* futex.c */
enter_handler enter_futex;
/** Called when a thread exits: wakes the waiters whose futex word has changed. */
void wake_changed_futexes(pid_t process);

/* files.c */
/** Like fstat(2), for a descriptor of the program. Returns false if it is not open. */
bool stat_descriptor(struct thread *thread, int descriptor, struct stat *file);
/** Replaces the thread's call with an open(2) of one of the tracer's descriptors, through /proc. */
enum action open_for_program(struct thread *thread, int file, int flags);
enter_handler enter_read, enter_write, enter_writev, enter_receive, enter_send, enter_blocking;

/* machine.c */
/** Whether a file is a regular file in /proc or /sys, and so may expose the state of the real machine. */
bool is_machine_file(const struct stat *file);
enter_handler read_machine_file;

/* randomness.c */
enum stream { BYTES, SCHEDULE, IDS };
void seed_randomness(uint64_t seed);
/** Returns the next 64 random bits of a stream. */
uint64_t next_random(enum stream stream);
void fill_randomly(struct thread *thread, uint64_t address, uint64_t size);
enter_handler get_random;

/* ids.c */
/** Assigns a virtual id to a new process or thread. */
int assign_virtual_id(pid_t tid);
/** Maps a real id to the virtual id that the program sees. Unknown ids map to themselves. */
int to_virtual_id(pid_t tid);
enter_handler get_process_id, get_thread_id, get_parent_id, get_affinity;
enter_handler translate_ids, enter_kill, stop_at_exit, enter_exit, enter_exit_group;
leave_handler leave_as_is, leave_with_id, leave_wait, leave_signal;
/** Maps a virtual id to the real id. Unknown ids map to themselves. */
pid_t to_real_id(int id);
/** Call these after sending a signal. They wake the parked thread that will receive it. */
void signal_process(pid_t process, int signal);
void signal_thread(pid_t tid, int signal);

/* timers.c */
struct timer {
  /** `number` is the id that timer_create(2) returns, and `clock` a CLOCK_… constant. */
  int number, clock;
  nanoseconds deadline, interval;
  /** Called with the number of expirations; NULL marks an unused slot. */
  void (*on_expiry)(struct timer *, uint64_t expirations);
  /** For a timer file: its pipe, and the inode that identifies it. */
  int pipe[2];
  uint64_t inode;
  /** For a signal timer: the receiver, the signal and its value. A `tid` of 0 means any thread. */
  pid_t process, tid;
  int signal;
  uint64_t value;
};
enum { MAX_TIMERS = 1024 };
struct timer *add_timer(void (*on_expiry)(struct timer *, uint64_t));
struct timer *find_timer(bool (*matches)(const struct timer *, uint64_t), uint64_t key);
/** Starts a timer that expires after `delay`, and then at each interval. A `delay` of 0 stops it. */
void set_timer(struct timer *timer, nanoseconds delay, nanoseconds interval);
nanoseconds time_left(const struct timer *timer);
/** Writes the timer's `itimerspec` to `address` in the program, unless `address` is 0. */
bool write_itimerspec(struct thread *thread, uint64_t address, const struct timer *timer);
/** Arms the timer from the `itimerspec` in the third argument of the thread's call. */
void arm_from_itimerspec(struct thread *thread, struct timer *timer, bool is_absolute);
nanoseconds next_timer(void);
void fire_timers(void);

/* timer_files.c, timer_signals.c */
enter_handler create_timer_file, set_timer_file, get_timer_file;
enter_handler set_alarm, set_interval, get_interval, create_timer, start_timer, get_timer, delete_timer;

/* image.c */
void create_clock(nanoseconds epoch);
/** Called after execve. Maps the virtual clock into the program, and seeds its AT_RANDOM bytes. */
void prepare_program(struct thread *thread);
/** Makes a stopped thread execute a system call. The call must be one that the filter lets through. */
int64_t inject_call(struct thread *thread, int number, uint64_t arg1, uint64_t arg2, uint64_t arg3, uint64_t arg4,
                    uint64_t arg5, uint64_t arg6);

/* memory.c */
bool read_memory(pid_t tid, uint64_t address, void *to, size_t size);
bool write_memory(pid_t tid, uint64_t address, const void *from, size_t size);
/** Reads a NUL-terminated string and returns its length, or `capacity` if it is too long or unreadable. */
size_t read_string(pid_t tid, uint64_t address, char *to, size_t capacity);
/** Returns an address for scratch data in the program: below the thread's stack and its red zone. */
uint64_t below_stack(const struct thread *thread);

/* limits.c */
struct limits {
  /** In bytes: the resident memory of all processes together, and the standard output of one step. */
  uint64_t memory, output;
  /** The real time that one step may take. */
  nanoseconds step;
};
extern struct limits limits;
/** Starts timing a step. From then on, SIGALRM periodically interrupts the tracer to check the limits. */
void begin_step(void);
void stop_limit_checks(void);
/** Kills the program if it has exceeded a limit, and exits if the simulator is gone. */
void check_limits(void);

/* streams.c */
struct buffer {
  char *bytes;
  size_t size, capacity;
};
/** Grows a buffer by `size` bytes, and returns a pointer to the new bytes. */
char *extend_buffer(struct buffer *buffer, size_t size);
/** Appends a record to the next reply. The caller must write `size` bytes to the returned address. */
char *add_record(const char *kind, int connection, int64_t number, size_t size);
/** Creates the pipes for the program's standard input and output. */
void create_streams(void);
/** Called in the child: connects its standard input and output to the pipes. */
void attach_streams(void);
void add_input(const char *bytes, size_t size);
/** Returns and clears the buffered order payload. Used when the payload is not standard input. */
char *take_input(size_t *size);
/** Writes as much buffered input as fits into the program's pipe. Returns whether anything was written. */
bool feed_input(void);
bool has_input(void);
/** Handles a read(2) of standard input: parks the thread until input is available. */
enter_handler read_input;
bool is_stdin(uint64_t inode);
bool is_stdout(uint64_t inode);
bool is_stderr(uint64_t inode);
/**
 * Drains the output pipe in mid-step, in case a thread is blocked writing to it. No-op if the pipe is
 * non-blocking, because the program could then observe the real time at which it was drained.
 */
void unblock_output(void);
/** Drains the output pipe. Returns true if it was so full that a writer may have been waiting. */
bool empty_output_pipe(void);
void add_output(pid_t tid, uint64_t address, uint64_t size);
/** Replies to the latest order with a kind, a detail, and the program's output since the last reply. */
void send_reply(const char *kind, int64_t detail);

/* sockets.c */
enter_handler enter_socket, enter_bind, enter_listen, enter_accept, enter_connect;
enter_handler get_own_address, get_peer_address, get_option, set_option;
leave_handler leave_socket, leave_accept;

/* names.c */
/** Creates the virtual /etc/hosts, with the content `hosts`, and the virtual /etc/passwd. */
void create_names(const char *hosts);
enter_handler enter_open, enter_unlink, enter_chmod, bind_local, connect_local;
leave_handler leave_bind;

/* segments.c */
enter_handler create_segment;
leave_handler leave_attach;

/* users.c */
/** The content of the virtual /etc/passwd. */
extern const char PASSWD_FILE[];
enter_handler get_user;
leave_handler leave_stat;

/* signal_files.c */
enter_handler create_signal_file;
/** Delivers a signal to a process's signalfd. Returns false if no signalfd accepts the signal. */
bool put_into_signal_file(pid_t process, int signal);

/* connections.c */
enum stage { UNUSED, NEW, LISTENING, ARRIVED, CONNECTING, OPEN, FAILED };
/** A socket of the program, or an incoming connection that it has not accepted yet (ARRIVED). */
struct socket {
  enum stage stage;
  /** Identifies the connection in orders and replies. */
  int id;
  /** The program's end of the socket pair: its inode, and the process and descriptor that first held it. */
  uint64_t inode;
  pid_t process;
  int descriptor;
  /** The tracer's end of the socket pair, or 0. */
  int tracer_end;
  struct sockaddr_in local, remote;
  /** The pending error (SO_ERROR), cleared when the program reads it. */
  int error;
  /** Received bytes that do not fit into the socket pair yet. */
  struct buffer input;
  /** Whether the simulator was told that `input` is backed up. */
  bool is_full;
  /** Whether to signal end of file to the program once `input` is empty. */
  bool is_eof_pending;
  /** Whether the program has shut down its writing side. */
  bool has_output_ended;
  /** How many more bytes may be sent before the simulator acknowledges some. */
  int64_t send_window;
};
/** The program's simulated IPv4 address in network byte order, or 0 if it has no network. */
extern uint32_t own_address;
bool has_network(void);
struct socket *add_socket(void);
struct socket *find_socket_by_inode(uint64_t inode);
/** Returns the socket that listens on a port, or NULL. */
struct socket *find_server(int port);
/** Returns the oldest connection that `server` has not accepted yet, or NULL. */
struct socket *find_arrived(const struct socket *server);
int allocate_port(void);
int take_error(struct socket *socket);
void request_connection(struct socket *socket, struct sockaddr_in peer);
/** Applies the network records in the payload of an order. */
void apply_records(char *bytes, size_t size);
/** Moves pending data between the socket pairs and the simulator. Returns whether any was moved. */
bool transfer_socket_data(void);

/* orders.c */
/** Switches to new pipes for reading orders and writing replies, closing the previous ones. */
void use_pipes(int from, int to);
/** Moves the simulator's ends of the pipes to well-known descriptors, where it opens them through /proc. */
void publish_pipes(int orders_end, int replies_end);
void close_published_pipes(void);
/** Blocks until an order arrives and buffers its payload. Returns false if the simulator closed the pipe. */
bool read_order(nanoseconds *now);
/** Whether the simulator has closed its end of the order pipe. */
bool is_simulator_gone(void);
void write_reply(const char *from, size_t count);

/* processor.c */
/** The id of the simulator's process. */
extern pid_t simulator_pid;
/** Pins the tracer and all threads to the CPU that the simulator runs on. */
void pin_to_simulator_cpu(void);

/* program.c */
_Noreturn void trace_program(char *request, size_t size);
/** Replies with the reason why the program ended, then exits, which kills the program. */
_Noreturn void end_program(const char *reason, int64_t detail);
