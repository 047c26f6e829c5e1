/**
 * Gives options to the runtimes of languages, whichever script or process starts them. They are put on the new stack
 * after execve (System V ABI, "Process Initialization"), so /proc/…/cmdline does not have them.
 *
 * Node and the JVM compile hot code in a background thread. Only one thread runs at a time, so that one would wait
 * until the hot code has ended in the interpreter. They are told to compile in the foreground.
 */
#include "runtimes.h"

#include <stdlib.h>
#include <sys/mman.h>

#include "fs/fs.h"

enum { MAX_OPTIONS = 7, WORD = sizeof(uint64_t), STACK_ALIGNMENT = 16 };

static const struct runtime {
  /** Of the executable, without a version at its end. */
  const char *name;
  /** The script that it is to load, or a marker. On a host without that file the entry does not apply. Must match ../runtime-hooks.ts. */
  const char *hook;
  const char *options[MAX_OPTIONS];
  /** A variable that lists paths, and the one that is put before the others. */
  const char *search_path, *first_path;
  /** The end of an option with which it could not read the hook. */
  const char *sandbox_option;
} runtimes[] = {
  { "node", "/run/orrery.cjs", { "--no-concurrent-recompilation", "--require=/run/orrery.cjs" }, NULL, NULL, "-permission" },
  // The JVM raises its thresholds while its compilers are busy, which they never are with -Xbatch. These are 20 times the
  // defaults. Java 8 lacks CompileThresholdScaling.
  { .name = "java", .hook = "/run/orrery-restarts",
    .options = { "-Xbatch", "-XX:Tier3InvocationThreshold=4000", "-XX:Tier3MinInvocationThreshold=2000", "-XX:Tier3CompileThreshold=40000",
                 "-XX:Tier4InvocationThreshold=100000", "-XX:Tier4MinInvocationThreshold=12000", "-XX:Tier4CompileThreshold=300000" } },
  { .name = "java", .options = { "-Xbatch" } },
  { .name = "ruby", .hook = "/run/origins.rb", .options = { "-r/run/origins.rb" } },
  { .name = "python", .hook = "/run/sitecustomize.py", .search_path = "PYTHONPATH=", .first_path = "/run" },
  { .name = "python" },
};

/** Maps a file that the thread has open, or its executable for NO_FD. The result is empty if that fails. */
struct iovec map_program_file(const struct thread *thread, int program_fd) {
  char path[64];
  sprintf(path, program_fd == NO_FD ? "/proc/%d/exe" : "/proc/%d/fd/%d", thread->tid, program_fd);
  const int fd = open(path, O_RDONLY | O_CLOEXEC);
  if (fd < 0) return (struct iovec){ 0 };
  struct stat status;
  const size_t size = fstat(fd, &status) == 0 ? (size_t)status.st_size : 0;
  void *bytes = mmap(NULL, size, PROT_READ, MAP_PRIVATE, fd, 0);
  close(fd);
  return bytes == MAP_FAILED ? (struct iovec){ 0 } : (struct iovec){ bytes, size };
}

bool has_text_in_executable(const struct thread *thread, const char *text) {
  const struct iovec file = map_program_file(thread, NO_FD);
  const bool is_found = file.iov_base != NULL && memmem(file.iov_base, file.iov_len, text, strlen(text)) != NULL;
  munmap(file.iov_base, file.iov_len);
  return is_found;
}

/**
 * The server of a cluster is often called `node` too. Node.js exports node::Start, or imports it from libnode. A
 * static build may have no symbols, but has the names of its variables.
 */
bool is_nodejs(const struct thread *thread) {
  return has_text_in_executable(thread, "_ZN4node5StartEiPPc") || has_text_in_executable(thread, "NODE_PENDING_DEPRECATION");
}

static const struct runtime *find_runtime(const struct thread *thread) {
  char link[64], path[PATH_MAX] = "", hook[PATH_MAX];
  sprintf(link, "/proc/%d/exe", thread->tid);
  const char *slash = readlink(link, path, sizeof path - 1) > 0 ? strrchr(path, '/') : NULL;
  for (size_t i = 0; slash != NULL && i < sizeof runtimes / sizeof *runtimes; i++) {
    const struct runtime *runtime = &runtimes[i];
    if (strncmp(slash + 1, runtime->name, strlen(runtime->name)) != 0) continue;
    const char *version = slash + 1 + strlen(runtime->name);
    // Debian and Ubuntu have called Node `nodejs`.
    if (strncmp(slash + 1, "nodejs", strlen("nodejs")) == 0) version += strlen("js");
    if (version[strspn(version, "-.0123456789")] != 0) continue;
    if (strcmp(runtime->name, "node") == 0 && !is_nodejs(thread)) return NULL;
    if (runtime->hook == NULL || (join_path(hook, host_folder, runtime->hook) && access(hook, R_OK) == 0)) return runtime;
  }
  return NULL;
}

/** The lists at the top of a stack, while they are copied. New strings go below the old lists, and the new lists below those. */
struct stack {
  pid_t tid;
  uint64_t next_word, top;
  struct buffer words;
  bool is_unusable;
};

static uint64_t read_word(struct stack *stack) {
  uint64_t word = 0;
  if (!read_memory(stack->tid, stack->next_word, &word, WORD)) stack->is_unusable = true;
  stack->next_word += WORD;
  return word;
}

static uint64_t add_word(struct stack *stack, uint64_t word) {
  memcpy(extend_buffer(&stack->words, WORD), &word, WORD);
  return word;
}

static uint64_t push(struct stack *stack, const void *bytes, size_t size) {
  stack->top = (stack->top - size) & -(uint64_t)STACK_ALIGNMENT;
  if (!write_memory(stack->tid, stack->top, bytes, size)) stack->is_unusable = true;
  return stack->top;
}

static uint64_t push_text(struct stack *stack, const char *text) {
  return push(stack, text, strlen(text) + 1);
}

/** Returns a string of the program in a buffer that the next call reuses. Longer ones than 128 KiB read as empty. */
static const char *read_argument(const struct stack *stack, uint64_t address) {
  static char text[32 * 4096];
  return read_string(stack->tid, address, text, sizeof text) < sizeof text ? text : "";
}

static void check_for_sandbox(struct stack *stack, const struct runtime *runtime, const char *text) {
  const char *found = runtime->sandbox_option == NULL ? NULL : strstr(text, runtime->sandbox_option);
  if (found != NULL && strcspn(found, " ") == strlen(runtime->sandbox_option)) stack->is_unusable = true;
}

static void copy_arguments(struct stack *stack, const struct runtime *runtime) {
  const uint64_t count = read_word(stack), name = read_word(stack);
  uint64_t options[MAX_OPTIONS] = { 0 }, option_count = 0;
  for (int i = MAX_OPTIONS - 1; i >= 0; i--)
    if (runtime->options[i] != NULL) options[i] = push_text(stack, runtime->options[i]), option_count++;
  add_word(stack, count + option_count);
  // A process that sets its title overwrites all from its first argument to its last, so those must lie in order.
  add_word(stack, count > 1 ? name : push_text(stack, read_argument(stack, name)));
  for (uint64_t i = 0; i < option_count; i++) add_word(stack, options[i]);
  for (uint64_t word; (word = add_word(stack, read_word(stack))) != 0;) check_for_sandbox(stack, runtime, read_argument(stack, word));
}

bool is_unbuffered_by_default; // Set by the start request.

/** Orrery sets the variable for the sake of its own log. In a file, it would hide a missing flush. */
static bool drops_unbuffered(struct thread *thread, const struct runtime *runtime) {
  struct stat output;
  return is_unbuffered_by_default && strcmp(runtime->name, "python") == 0 && stat_descriptor(thread, STDOUT_FILENO, &output) &&
         S_ISREG(output.st_mode);
}

static void copy_environment(struct stack *stack, const struct runtime *runtime, const char *dropped) {
  const char *name = runtime->search_path;
  uint64_t folders = 0;
  for (uint64_t word; (word = read_word(stack)) != 0;) {
    const char *variable = read_argument(stack, word);
    check_for_sandbox(stack, runtime, variable);
    if (name != NULL && strncmp(variable, name, strlen(name)) == 0) folders = word + strlen(name);
    else if (dropped == NULL || strcmp(variable, dropped) != 0) add_word(stack, word);
  }
  if (name != NULL) {
    const char *others = folders == 0 ? "" : read_argument(stack, folders);
    char *variable = NULL;
    if (asprintf(&variable, "%s%s%s%s", name, runtime->first_path, others[0] == 0 ? "" : ":", others) < 0) stack->is_unusable = true;
    else add_word(stack, push_text(stack, variable)), free(variable);
  }
  add_word(stack, 0);
}

/** Call this when a server's execve has returned. */
void configure_runtime(struct thread *thread) {
  const struct runtime *runtime = find_runtime(thread);
  struct registers registers;
  if (runtime == NULL || !read_registers(thread->tid, &registers)) return;
  const char *dropped = drops_unbuffered(thread, runtime) ? "PYTHONUNBUFFERED=1" : NULL;
  if (runtime->options[0] == NULL && runtime->search_path == NULL && dropped == NULL) return;
  struct stack stack = { .tid = thread->tid, .next_word = registers.stack_pointer, .top = registers.stack_pointer };
  copy_arguments(&stack, runtime);
  copy_environment(&stack, runtime, dropped);
  // The auxiliary vector has pairs of a type and a value, and ends with the type 0.
  for (uint64_t type = 1; type != 0; add_word(&stack, read_word(&stack))) type = add_word(&stack, read_word(&stack));
  registers.stack_pointer = push(&stack, stack.words.bytes, stack.words.size);
  if (!stack.is_unusable) write_registers(thread->tid, &registers);
  free(stack.words.bytes);
}
