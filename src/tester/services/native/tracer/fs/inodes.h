/** What a host knows about its files beyond what the real ones show; see inodes.c. */
#pragma once
#include <stdbool.h>
#include <stdint.h>
#include <sys/stat.h>

enum { BLOCK_BYTES = 4096 };

/** What has happened to a block. SKIPPED: the file has grown past it without a write. FREED erases the earlier marks. */
enum block_mark { SKIPPED = 1, RESERVED = 2, WRITTEN = 4, FREED = 8 };

enum lifetime { TRANSIENT, LASTING };

uint64_t get_inode_number(const struct stat *status, enum lifetime lifetime);
uint64_t find_inode_number(const struct stat *status);
void renumber_inode(const struct stat *status, uint64_t number);
void mark_blocks(const struct stat *status, enum block_mark mark, off_t start, off_t end);
unsigned get_block_marks(const struct stat *status, off_t offset);
void record_late_copy(const struct stat *copy);
void outdate_original(const struct stat *copy);
uint64_t take_outdated_number(void);
void expire_inode_table(void);
