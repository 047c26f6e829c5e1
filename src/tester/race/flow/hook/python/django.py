import inspect
import re
from typing import Any, Iterator

from . import ROUTES_PATH, WATCH_HEADER, WatchedDict, before_call, report

METHODS = ("get", "post", "put", "patch", "delete")
PLACES = {"GET": "query", "_post": "form", "_files": "file", "headers": "header"}
# The fields of Django REST framework, as JSON Schema.
KEYWORDS = {
    "IntegerField": {"type": "integer"},
    "FloatField": {"type": "number"},
    "DecimalField": {"type": "number"},
    "PrimaryKeyRelatedField": {"type": "integer"},
    "BooleanField": {"type": "boolean"},
    "EmailField": {"format": "email"},
    "URLField": {"format": "uri"},
    "UUIDField": {"format": "uuid"},
    "DateField": {"format": "date"},
    "DateTimeField": {"format": "date-time"},
    "TimeField": {"example": "12:00"},
    "FileField": {"format": "binary"},
}
BOUNDS = {"minimum": "min_value", "maximum": "max_value", "minLength": "min_length", "maxLength": "max_length"}


def follow_requests(module: Any) -> None:
    from django.urls import get_resolver
    from django.utils import datastructures

    # Requests come one at a time.
    watched = []

    def begin(_handler: Any, request: Any) -> None:
        watched[:] = [request] if WATCH_HEADER in request.META else []
        if request.path_info == ROUTES_PATH:
            report("routes", routes=list(list_routes(get_resolver().url_patterns, "")))

    def notice(fields: Any, name: str) -> None:
        for attribute, place in PLACES.items():
            if watched and vars(watched[0]).get(attribute) is fields and name != "csrfmiddlewaretoken":
                report(place, path=[name.lower() if place == "header" else name])

    for name in ("get_response", "get_response_async"):
        before_call(module.BaseHandler, name, begin)
    for name in ("MultiValueDict", "CaseInsensitiveMapping"):
        before_call(getattr(datastructures, name, None), "__getitem__", notice)


def list_routes(patterns: list, prefix: str) -> Iterator[dict]:
    from django.contrib.admindocs.views import simplify_regex

    for entry in patterns:
        pattern = prefix + str(entry.pattern)
        if hasattr(entry, "url_patterns"):
            # These are Django's own pages for a browser.
            if entry.app_name not in ("admin", "rest_framework", "djdt"):
                yield from list_routes(entry.url_patterns, pattern)
        elif "format>" not in pattern:
            path = re.sub(r"<(?:[^>]*:)?(\w+)>", r":\1", simplify_regex(pattern))
            yield from ({"method": method, "path": path} for method in list_methods(entry.callback))


def list_methods(view: Any) -> list:
    owner = getattr(view, "cls", None) or getattr(view, "view_class", None)
    if owner is not None:
        known = getattr(view, "actions", None) or dir(owner)
        allowed = getattr(owner, "http_method_names", METHODS)
        return [method for method in METHODS if method in known and method in allowed]
    # A function declares no methods, but its text names those that it tells apart.
    try:
        text = inspect.getsource(view)
    except (OSError, TypeError):
        text = ""
    return [method for method in METHODS if method.upper() in text] or ["post" if ".body" in text else "get"]


def follow_serializers(module: Any) -> None:
    def describe(field: Any) -> dict:
        if isinstance(field, module.Serializer):
            fields = {name: one for name, one in field.fields.items() if not one.read_only}
            required = [name for name, one in fields.items() if one.required]
            return {"properties": {name: describe(one) for name, one in fields.items()}, "required": required}
        if isinstance(field, (module.ListSerializer, module.ListField, module.ManyRelatedField)):
            return {"items": describe(getattr(field, "child", None) or field.child_relation)}
        if isinstance(field, module.ChoiceField):
            return {"enum": list(field.choices)}
        kinds = [KEYWORDS[kind.__name__] for kind in type(field).__mro__ if kind.__name__ in KEYWORDS]
        bounds = {keyword: getattr(field, name, None) for keyword, name in BOUNDS.items()}
        return {**(kinds[0] if kinds else {}), **bounds}

    def notice(serializer: Any, data: Any) -> None:
        if isinstance(data, WatchedDict) and data.path is not None:
            report("schema", path=data.path, schema=describe(serializer))

    before_call(module.Serializer, "run_validation", notice)
