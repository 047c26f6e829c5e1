import re
from typing import Any

from . import ROUTES_PATH, WATCH_HEADER, before_call, report

PLACES = {"args": "query", "form": "form", "files": "file"}


def follow_requests(module: Any) -> None:
    from flask.globals import request
    from werkzeug.datastructures import EnvironHeaders, ImmutableMultiDict

    def notice_field(fields: dict, name: str) -> None:
        for attribute, place in PLACES.items():
            if request.__dict__.get(attribute) is fields and WATCH_HEADER in request.environ:
                report(place, path=[name])

    def notice_header(headers: Any, name: str, *_default: Any) -> None:
        if WATCH_HEADER in headers.environ and "HTTP_" + name.upper().replace("-", "_") not in headers.environ:
            report("header", path=[name.lower()])

    before_call(module.Flask, "wsgi_app", report_routes)
    for reader in ("__getitem__", "__contains__"):
        before_call(ImmutableMultiDict, reader, notice_field)
    for reader in ("__getitem__", "__contains__", "get"):
        before_call(EnvironHeaders, reader, notice_header)


def report_routes(application: Any, environ: dict, _start_response: Any) -> None:
    if environ["PATH_INFO"] == ROUTES_PATH:
        routes = [
            {"method": method, "path": re.sub(r"<(?:[^>]*:)?(\w+)>", r":\1", rule.rule)}
            for rule in application.url_map.iter_rules()
            for method in sorted(rule.methods or [])
            if rule.endpoint != "static"
        ]
        report("routes", routes=routes)


def follow_arguments(module: Any) -> None:
    """The parser of Flask-RESTful copies the body before it reads it."""

    def notice(argument: Any, request: Any, *_rest: Any) -> None:
        if WATCH_HEADER in request.environ and "json" in argument.location:
            kind = {int: "integer", float: "number", bool: "boolean"}.get(argument.type)
            field = {"type": kind, "enum": list(argument.choices or [])}
            required = [argument.name] if argument.required else []
            report("schema", path=[], schema={"properties": {argument.name: field}, "required": required})

    before_call(module.Argument, "parse", notice)
