"""Reports what a handler looks for in a request, and patches each framework once it is imported; see ../README.md."""
import base64
import contextlib
import functools
import importlib.machinery
import json
import linecache
import os
import sys
from typing import Any, Callable

# Must match ../report.ts.
REPORT_MARK, ROUTES_PATH, WATCH_HEADER, BODY_END = b"@orrery-flow ", "/.orrery/routes", "HTTP_X_ORRERY_WATCH", " \t \t"
ITEM, ALL_KEYS = "[]", "*"
LINES_BEFORE, LINES_AFTER, LINE_LENGTH = 10, 60, 200

# For each module, the file and the function that patch it.
PATCHES = {
    "flask.app": ("flask", "follow_requests"),
    "flask_restful.reqparse": ("flask", "follow_arguments"),
    "flask_restx.reqparse": ("flask", "follow_arguments"),
    "django.core.handlers.base": ("django", "follow_requests"),
    "rest_framework.serializers": ("django", "follow_serializers"),
}


def report(kind: str, **fields: Any) -> None:
    text = json.dumps({"kind": kind, **fields}, default=str)
    os.write(2, b"\n" + REPORT_MARK + base64.b64encode(text.encode()) + b"\n")


def before_call(owner: type, name: str, listen: Callable) -> None:
    """Calls `listen` with the positional arguments of each call of a method, if this version has that method."""
    original = getattr(owner, name, None)

    @functools.wraps(original)
    def method(*args: Any, **options: Any) -> Any:
        try:
            listen(*args)
        except Exception:
            pass  # This version of the library is built differently. The application must work all the same.
        return original(*args, **options)

    if original:
        setattr(owner, name, method)


class WatchedDict(dict):
    path = None


class WatchedList(list):
    path = None


def notice(value: Any, key: Any, *_default: Any) -> None:
    if value.path is not None and isinstance(key, str) and (key == ITEM or not dict.__contains__(value, key)):
        report("body", path=[*value.path, key])


def report_copy(value: Any) -> None:
    caller = sys._getframe(2)
    file, index = caller.f_code.co_filename, caller.f_lineno - 1
    if value.path is not None and "/lib/python" not in file and file != __file__:
        lines = [line.rstrip()[:LINE_LENGTH] for line in linecache.getlines(file)]
        source = {"before": lines[:index][-LINES_BEFORE:], "after": lines[index:][:LINES_AFTER]}
        report("copy", place="body", path=value.path, source=source)


for reader in ("get", "pop", "__getitem__", "__contains__"):
    before_call(WatchedDict, reader, notice)
for lister in ("keys", "items", "__iter__"):
    before_call(WatchedDict, lister, lambda value: notice(value, ALL_KEYS))
# `dict(body)` and `{**body}` call `keys`. These wrappers are the outermost, so their caller is the application.
for copier in ("keys", "copy"):
    before_call(WatchedDict, copier, report_copy)
before_call(WatchedList, "__iter__", lambda value: notice(value, ITEM))


def watch(value: Any, path: list) -> Any:
    if isinstance(value, dict):
        watched = WatchedDict((key, watch(member, [*path, key])) for key, member in value.items())
    elif isinstance(value, list):
        watched = WatchedList(watch(item, [*path, ITEM]) for item in value)
    else:
        return value
    watched.path = path
    return watched


def decode(decoder: json.JSONDecoder, s: str, *args: Any, **options: Any) -> Any:
    value = plain_decode(decoder, s, *args, **options)
    return watch(value, []) if s.endswith(BODY_END) else value


class Patcher:
    """A finder that leaves the finding to the usual one."""

    def find_spec(self, name: str, path: Any, _target: Any = None) -> Any:
        spec = importlib.machinery.PathFinder.find_spec(name, path) if name in PATCHES else None
        if spec is None:
            return None
        execute, (file, function) = spec.loader.exec_module, PATCHES[name]

        def execute_and_patch(module: Any) -> None:
            execute(module)
            with contextlib.suppress(ImportError, AttributeError):
                getattr(importlib.import_module("." + file, __name__), function)(module)

        spec.loader.exec_module = execute_and_patch
        return spec


plain_decode, json.JSONDecoder.decode = json.JSONDecoder.decode, decode
sys.meta_path.insert(0, Patcher())
