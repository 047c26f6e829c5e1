"""Reports the stack of a thread that is about to write to a connection, when the tracer asks; see README.md."""
import os
import sys

# Must match ../tracer/origins.c.
REPORT_STACK, ASK_ALL_THREADS, STACK_SIGNAL = 0x7FFFFFF2, 0x7FFFFFF3, 61
SIG_IGN = 1
# The frames below a loop have started the loop, not the statement.
LOOPS = ("/asyncio/events.py", "/asyncio/runners.py", "/socketserver.py", "/twisted/internet/base.py")


def install():
    import atexit
    import ctypes

    # Calls through PyDLL keep the interpreter's lock, so they give no other thread a turn.
    libc = ctypes.PyDLL(None)
    libc.write.argtypes = [ctypes.c_int, ctypes.c_char_p, ctypes.c_size_t]
    libc.signal.argtypes = [ctypes.c_int, ctypes.c_void_p]

    # A handler of the module `signal` would run later, and in the main thread.
    @ctypes.CFUNCTYPE(None, ctypes.c_int)
    def report_stack(_signal):
        lines, frame = [], sys._getframe().f_back
        # The `write` of socketserver is called by a handler, and is no part of the loop.
        while frame is not None and (frame.f_code.co_name == "write" or not frame.f_code.co_filename.endswith(LOOPS)):
            lines.append("%s:%s\n" % (frame.f_code.co_filename, frame.f_lineno))
            frame = frame.f_back
        text = "".join(lines).encode("utf-8", "replace")
        libc.write(REPORT_STACK, text, len(text))

    # The handler must outlive this module, and must not run while the interpreter is taken down.
    ctypes.pythonapi.Py_IncRef(ctypes.py_object(report_stack))
    atexit.register(libc.signal, STACK_SIGNAL, SIG_IGN)
    libc.signal(STACK_SIGNAL, report_stack)
    libc.write(ASK_ALL_THREADS, b"", 0)


def restore_search_path():
    folder, _, others = os.environ.pop("PYTHONPATH").partition(":")
    sys.path.remove(folder)
    if others:
        os.environ["PYTHONPATH"] = others


if os.path.isdir("/run/orrery_flow"):
    import orrery_flow  # See tester/race/flow/hook.
restore_search_path()
try:
    install()
except (ImportError, OSError):
    pass  # This Python was built without ctypes, and its statements get no lines.

# The module that this one has hidden. `site` ignores the error if there is none.
del sys.modules["sitecustomize"]
import sitecustomize
