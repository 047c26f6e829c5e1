/** Linux's native asynchronous I/O; see async_io.c. */
#pragma once
#include "../tracer.h"

before_handler before_io_setup, before_io_destroy, emulate_io_submit, emulate_io_getevents, emulate_io_cancel;
after_handler after_io_setup;
bool finish_async_sync(int id, int error);
