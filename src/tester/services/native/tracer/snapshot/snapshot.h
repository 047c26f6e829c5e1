/** What the rest of the tracer knows of snapshots. README.md gives an overview. */
#pragma once
#include <signal.h>

#include "../tracer.h"

/* snapshot.c */
void prepare_for_snapshots(void);
void serve_snapshot_request(int command, int number);
bool has_snapshots(void);
void kill_run(void);

/* Translate what the state of the tracer held when it was saved. Only for the `renumber_…` functions below. */
pid_t get_restored_id(pid_t tid);
uint64_t get_restored_inode(uint64_t pipe_or_socket);
uint64_t get_restored_file_inode(uint64_t inode);

/* A module that keeps real ids or inode numbers replaces them after a restore. */
void renumber_ids(void);
void renumber_timers(void);
void renumber_signal_files(void);
void renumber_streams(void);
void renumber_unix_names(void);

/* file_watches.c */
void remember_watched_path(const char *real);

/* adopted.c */
before_handler before_wait;
bool has_adopted_child(const struct thread *parent);
void end_adopted_child(const struct thread *child, int status);
void restore_child_signal(siginfo_t *info);
