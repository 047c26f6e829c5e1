"""Like shop.mjs. In Django, a serializer declares the first body."""
import json
import sys
from wsgiref.simple_server import make_server


def is_order(body, id):
    return id == 71 and body and [line["quantity"] for line in body["lines"]][0] > 0


if sys.argv[1] == "flask":
    from flask import Flask, request

    app = Flask(__name__)

    @app.post("/shop/items")
    def create():
        return ({"id": 71}, 201) if request.form.get("title") else ("", 400)

    @app.put("/shop/items/<int:id>")
    def order(id):
        return "", 200 if is_order(request.json, id) else 400

else:
    from django.conf import settings
    from django.core.wsgi import get_wsgi_application

    settings.configure(ROOT_URLCONF=__name__, ALLOWED_HOSTS=["*"], SECRET_KEY="x")
    app = get_wsgi_application()
    from django.http import JsonResponse
    from django.urls import include, path
    from django.views import View
    from django.views.decorators.http import require_http_methods
    from rest_framework import serializers

    class Item(serializers.Serializer):
        grade = serializers.ChoiceField(["new", "used"])

    class Items(View):
        def post(self, request):
            return JsonResponse({"id": 71}, status=201 if Item(data=json.loads(request.body)).is_valid() else 400)

    @require_http_methods(["PUT"])
    def order(request, id):
        return JsonResponse({}, status=200 if is_order(json.loads(request.body), id) else 400)

    urlpatterns = [path("shop/", include([path("items", Items.as_view()), path("items/<int:id>", order)]))]

make_server("", 80, app).serve_forever()
