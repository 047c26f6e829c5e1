/**
 * Emulates io_setup(2) and its family, since the kernel's own requests would go on while the program is stopped.
 *
 * A request moves its bytes when it is submitted, and a write enters the undo log like any other. It also completes at once,
 * unless it must be durable: then its event comes when the simulator's disk has answered.
 *
 * As in Linux (fs/aio.c), a context is the address of a ring of events in the program's memory, which libaio and others read
 * without a system call. So the tracer keeps only the requests that wait for the disk.
 */
#include "async_io.h"

#include <linux/aio_abi.h>
#include <stdlib.h>
#include <sys/eventfd.h>
#include <sys/mman.h>

#include "fs.h"

/** The events follow. Those from `head` up to `tail` are unread, and one slot always stays free. */
struct ring {
  /** The virtual id of the process, so that the child of a fork cannot use its copy. */
  int owner;
  uint32_t slot_count, head, tail, magic, compatible_features, incompatible_features, header_size;
};
static const uint32_t RING_MAGIC = 0xa10a10a1;
/** The default of /proc/sys/fs/aio-max-nr, and the slots that fit into a page of 4 kB. */
enum { MAX_EVENTS = 65536, MIN_SLOTS = 127 };
enum { KNOWN_FLAGS = RWF_HIPRI | RWF_DSYNC | RWF_SYNC | RWF_NOWAIT | RWF_APPEND };

struct request {
  struct request *next;
  int sync_id, owner;
  uint64_t context;
  struct io_event event;
  /** The tracer's duplicate of the eventfd(2) that counts the completion, or NO_FD. */
  int counter;
};
static struct request *syncing_requests;

static uint64_t get_slot_offset(uint32_t slot) {
  return sizeof(struct ring) + slot * sizeof(struct io_event);
}

/** Returns false if the thread's process has no such context. */
static bool read_ring(const struct thread *thread, uint64_t context, struct ring *ring) {
  return read_memory(thread->tid, context, ring, sizeof *ring) && ring->magic == RING_MAGIC &&
         ring->owner == to_virtual_id(thread->pid) && ring->head < ring->slot_count && ring->tail < ring->slot_count;
}

static uint32_t count_syncing(uint64_t context, const struct ring *ring) {
  uint32_t count = 0;
  for (const struct request *request = syncing_requests; request != NULL; request = request->next)
    count += request->context == context && request->owner == ring->owner;
  return count;
}

/** Linux too has room for more events than the program has asked for. */
static uint32_t count_slots(const struct thread *thread) {
  return MIN_SLOTS + 2 * (uint32_t)thread->call.arg1;
}

/** io_setup(event count, context): maps the ring. */
enum action before_io_setup(struct thread *thread) {
  struct registers call = thread->call;
  uint64_t context;
  if (!read_memory(thread->tid, call.arg2, &context, sizeof context)) return finish_call(thread, -EFAULT);
  if (context != 0 || (int)call.arg1 <= 0) return finish_call(thread, -EINVAL);
  if ((int)call.arg1 > MAX_EVENTS) return finish_call(thread, -EAGAIN);
  call.number = SYS_mmap, call.arg1 = call.arg5 = call.arg6 = 0, call.arg2 = get_slot_offset(count_slots(thread));
  call.arg3 = PROT_READ | PROT_WRITE, call.arg4 = MAP_PRIVATE | MAP_ANONYMOUS;
  return run_modified_call(thread, &call);
}

enum action after_io_setup(struct thread *thread, int64_t context) {
  if (context < 0) return finish_call(thread, context);
  const struct ring ring = { .owner = to_virtual_id(thread->pid), .slot_count = count_slots(thread), .magic = RING_MAGIC,
                             .compatible_features = 1, .header_size = sizeof ring };
  write_memory(thread->tid, (uint64_t)context, &ring, sizeof ring);
  return finish_call(thread, write_memory(thread->tid, thread->call.arg2, &context, sizeof context) ? 0 : -EFAULT);
}

/** Moves events to the buffer of the thread's io_getevents, which holds `count` already. Returns the new count, or an error. */
static int64_t take_events(struct thread *thread, int64_t count) {
  const uint64_t context = thread->call.arg1;
  struct ring ring;
  struct io_event event;
  if (!read_ring(thread, context, &ring)) return -EINVAL;
  for (; count < (int64_t)thread->call.arg3 && ring.head != ring.tail; count++) {
    if (!read_memory(thread->tid, context + get_slot_offset(ring.head), &event, sizeof event) ||
        !write_memory(thread->tid, thread->call.arg4 + (uint64_t)count * sizeof event, &event, sizeof event))
      return -EFAULT;
    ring.head = (ring.head + 1) % ring.slot_count;
  }
  write_memory(thread->tid, context, &ring, sizeof ring);
  return count;
}

static bool needs_more_events(const struct thread *thread, int64_t count) {
  return count >= 0 && count < (int64_t)thread->call.arg2;
}

/** io_getevents(context, minimum, maximum, events, timeout). A timeout or a signal returns the events so far. */
enum action emulate_io_getevents(struct thread *thread) {
  const struct registers *call = &thread->call;
  if ((int64_t)call->arg2 < 0 || (int64_t)call->arg2 > (int64_t)call->arg3) return finish_call(thread, -EINVAL);
  const int64_t count = take_events(thread, 0);
  const nanoseconds timeout = call->arg5 == 0 ? NEVER : read_timespec(thread, call->arg5);
  if (needs_more_events(thread, count) && timeout > 0)
    return park_until(thread, timeout == NEVER ? NEVER : virtual_clock->now + timeout, count);
  if (count == 0) return park_briefly(thread, 0);
  thread->idle_poll_count = 0;
  return finish_call(thread, count);
}

static bool awaits_events(const struct thread *thread, pid_t pid, uint64_t context) {
  return thread->pid == pid && thread->state == PARKED && !thread->may_block && !thread->is_spinning &&
         thread->call.number == SYS_io_getevents && thread->call.arg1 == context;
}

/** @param member any thread of the process that has made the request */
static void add_event(const struct thread *member, const struct request *request, struct ring ring) {
  write_memory(member->tid, request->context + get_slot_offset(ring.tail), &request->event, sizeof request->event);
  ring.tail = (ring.tail + 1) % ring.slot_count;
  write_memory(member->tid, request->context, &ring, sizeof ring);
  for_each_thread(waiter) {
    if (!awaits_events(waiter, member->pid, request->context)) continue;
    const int64_t count = waiter->wait.timeout_result = take_events(waiter, waiter->wait.timeout_result);
    if (!needs_more_events(waiter, count)) wake_thread(waiter, count);
  }
}

static void complete_request(const struct request *request) {
  const pid_t pid = to_real_id(request->owner);
  struct ring ring;
  // The process may have ended meanwhile, or its main thread alone.
  for_each_thread(member) {
    if (member->pid != pid || !read_ring(member, request->context, &ring)) continue;
    add_event(member, request, ring);
    break;
  }
  recheck_parked_threads();
  if (request->counter == NO_FD) return;
  eventfd_write(request->counter, 1);
  close(request->counter);
}

static void complete_when_durable(const struct request *request, struct file_range range) {
  // Other syncs have the virtual id of their thread, which is larger.
  enum { MAX_SYNC_ID = 1 << 22 };
  static int last_id;
  struct request *kept = malloc(sizeof *kept);
  if (kept == NULL) end_program("shortage", ENOMEM);
  *kept = *request;
  kept->sync_id = last_id = last_id % MAX_SYNC_ID + 1;
  kept->next = syncing_requests;
  syncing_requests = kept;
  ask_disk("sync", kept->sync_id, range);
}

/** Handles an answer of the simulator's disk. Returns false if it is not for an asynchronous request. */
bool finish_async_sync(int id, int error) {
  struct request **link = &syncing_requests;
  while (*link != NULL && (*link)->sync_id != id) link = &(*link)->next;
  struct request *request = *link;
  if (request == NULL) return false;
  *link = request->next;
  if (error != 0) request->event.res = -error;
  complete_request(request);
  free(request);
  return true;
}

/** By `aio_lio_opcode`: the system call that does the same. */
static const struct operation {
  enum { UNSUPPORTED, READS, WRITES, SYNCS } kind;
  uint64_t call;
} operations[] = {
  [IOCB_CMD_PREAD] = { READS, SYS_pread64 },    [IOCB_CMD_PREADV] = { READS, SYS_preadv },
  [IOCB_CMD_PWRITE] = { WRITES, SYS_pwrite64 }, [IOCB_CMD_PWRITEV] = { WRITES, SYS_pwritev },
  [IOCB_CMD_FSYNC] = { SYNCS, SYS_fsync },      [IOCB_CMD_FDSYNC] = { SYNCS, SYS_fdatasync },
};

/** Linux before 4.18 refuses it in the same way. */
static int refuse_poll(void) {
  static bool was_reported;
  if (!was_reported) add_notice("refused", EINVAL, "io_submit with IOCB_CMD_POLL");
  was_reported = true;
  return -EINVAL;
}

/** Returns the error for which io_submit rejects a request, or 0. */
static int check_request(struct thread *thread, const struct iocb *block, struct stat *status) {
  char path[PATH_MAX];
  off_t position;
  int flags;
  if (!stat_descriptor(thread, (int)block->aio_fildes, status)) return -EBADF;
  if (block->aio_flags & IOCB_FLAG_RESFD) {
    if (!read_descriptor_path(thread, (int)block->aio_resfd, path)) return -EBADF;
    if (strcmp(path, "anon_inode:[eventfd]") != 0) return -EINVAL;
  }
  if (block->aio_lio_opcode == IOCB_CMD_POLL) return refuse_poll();
  if (block->aio_lio_opcode >= sizeof operations / sizeof *operations) return -EINVAL;
  const struct operation operation = operations[block->aio_lio_opcode];
  if (operation.kind == UNSUPPORTED || block->aio_reserved2 != 0 || block->aio_offset < 0 || (int64_t)block->aio_nbytes < 0) return -EINVAL;
  if (S_ISDIR(status->st_mode)) return operation.kind == SYNCS ? 0 : -EINVAL;
  if (operation.kind == SYNCS) return S_ISREG(status->st_mode) ? 0 : -EINVAL;
  if (!S_ISREG(status->st_mode) || is_machine_file(status)) {
    add_notice("not-simulated", EINVAL, "io_submit on a special file");
    return -EINVAL;
  }
  read_position(thread, (int)block->aio_fildes, &position, &flags);
  if ((flags & O_ACCMODE) == (operation.kind == WRITES ? O_RDONLY : O_WRONLY)) return -EBADF;
  return block->aio_rw_flags & ~KNOWN_FLAGS ? -EOPNOTSUPP : 0;
}

/** Moves the bytes of a valid request, and returns its result. Sets in `*range` what must be durable before it completes. */
static int64_t execute_request(struct thread *thread, const struct iocb *block, const struct stat *status, struct file_range *range) {
  const struct operation operation = operations[block->aio_lio_opcode];
  if (operation.kind == SYNCS) return has_network() ? find_synced_file(thread, operation.call, (int)block->aio_fildes, range) : 0;
  const bool appends = operation.kind == WRITES && block->aio_rw_flags & RWF_APPEND;
  const struct registers call = { .number = operation.call, .arg1 = block->aio_fildes, .arg2 = block->aio_buf, .arg3 = block->aio_nbytes,
                                  .arg4 = (uint64_t)(appends ? status->st_size : block->aio_offset) };
  const int error = operation.kind == WRITES ? prepare_async_write(thread, &call, block->aio_rw_flags, range) : 0;
  if (error != 0) return error;
  const int64_t result = make_extra_call(thread, &call);
  if (result < 0) check_real_error((int)-result);
  return result;
}

/** Submits the `struct iocb` whose address is stored at `entry`. Returns 0, or a negated errno. */
static int submit_request(struct thread *thread, uint64_t context, uint64_t entry) {
  uint64_t address;
  struct iocb block;
  struct ring ring;
  struct stat status;
  if (!read_ring(thread, context, &ring)) return -EINVAL;
  if (!read_memory(thread->tid, entry, &address, sizeof address) || !read_memory(thread->tid, address, &block, sizeof block)) return -EFAULT;
  const uint32_t unread_count = (ring.tail + ring.slot_count - ring.head) % ring.slot_count;
  if (unread_count + count_syncing(context, &ring) + 1 >= ring.slot_count) return -EAGAIN;
  const int error = check_request(thread, &block, &status);
  if (error != 0) return error;
  struct request request = { .owner = ring.owner, .context = context, .event = { .data = block.aio_data, .obj = address } };
  if (block.aio_flags & IOCB_FLAG_RESFD) request.counter = duplicate_descriptor(thread, (int)block.aio_resfd);
  struct file_range range = { 0 };
  request.event.res = execute_request(thread, &block, &status, &range);
  if (range.to_sync != 0 && request.event.res >= 0) complete_when_durable(&request, range);
  else complete_request(&request);
  return 0;
}

/** io_submit(context, count, requests): returns the error of a request only if that is the first. */
enum action emulate_io_submit(struct thread *thread) {
  const struct registers *call = &thread->call;
  struct ring ring;
  if ((int64_t)call->arg2 < 0 || !read_ring(thread, call->arg1, &ring)) return finish_call(thread, -EINVAL);
  uint64_t count = 0;
  int error = 0;
  while (count < call->arg2 && !is_halted && (error = submit_request(thread, call->arg1, call->arg3 + count * sizeof(uint64_t))) == 0) count++;
  return finish_call(thread, count > 0 ? (int64_t)count : error);
}

/** io_cancel(context, request, event): Linux cannot cancel a request on a regular file either. */
enum action emulate_io_cancel(struct thread *thread) {
  return finish_call(thread, -EINVAL);
}

/** io_destroy(context): waits for the requests, and unmaps the ring. */
enum action before_io_destroy(struct thread *thread) {
  struct registers call = thread->call;
  struct ring ring;
  if (!read_ring(thread, call.arg1, &ring)) return finish_call(thread, -EINVAL);
  if (count_syncing(call.arg1, &ring) > 0) {
    park_and_retry(thread);
    thread->wait.is_for_disk = true;
    return STAY_STOPPED;
  }
  for_each_thread(waiter)
    if (awaits_events(waiter, thread->pid, call.arg1)) wake_thread(waiter, waiter->wait.timeout_result ?: -EINVAL);
  call.number = SYS_munmap, call.arg2 = get_slot_offset(ring.slot_count);
  return run_modified_call(thread, &call);
}
