/** Which system calls a program may make; see call_policy.c. */
#pragma once
#include "tracer.h"

enum policy {
  /** Refused like a call that the kernel is too old for. */
  UNKNOWN,
  ALLOWED,
  /** Refused, and too common to be worth a line in the trace. */
  REFUSED_QUIETLY,
  /** Refused as some real machines do, so programs have to cope with it. */
  REFUSED,
  /** Refused although Linux would allow it, so the run says nothing about the program. */
  NOT_SIMULATED,
};

struct call_policy {
  const char *name;
  enum policy policy;
  int error;
};
/** By call number; see call_table.c. */
extern const struct call_policy policies[CALL_TABLE_SIZE];

bool is_allowed_call(uint64_t number);
const char *format_call(uint64_t number);
before_handler refuse_call;
