"""Like keepers.cjs, on SQLite. The argument is its journal mode, or `late` to create the table at the first request."""
import sqlite3
import sys

from flask import Flask, request

app = Flask(__name__)
db = sqlite3.connect("club.db", isolation_level=None)


@app.before_request
def create_tables():
    db.execute("CREATE TABLE IF NOT EXISTS keepers (email text PRIMARY KEY, password text, role text)")
    db.execute("CREATE TABLE IF NOT EXISTS hives (id integer PRIMARY KEY)")


if sys.argv[1] != "late":
    db.execute(f"PRAGMA journal_mode = {sys.argv[1]}")
    create_tables()


def find(email):
    return db.execute("SELECT password, role FROM keepers WHERE email = ?", [email]).fetchone() or (None, None)


@app.post("/signup")
def sign_up():
    db.execute("INSERT INTO keepers VALUES (?, ?, 'user')", [request.json["email"], request.json["password"]])
    return ""


@app.post("/login")
def log_in():
    email, password = request.json["email"], request.json["password"]
    return {"token": f"token-of-{email}"} if find(email)[0] == password else ("", 401)


@app.post("/guests/removal")
def remove_guests():
    db.execute("DELETE FROM keepers WHERE role = 'guest'")
    return ""


@app.post("/hives")
def add_hive():
    if find(request.headers.get("x-access-token", "").removeprefix("token-of-"))[1] != "ADMIN":
        return "", 403
    db.execute("INSERT INTO hives DEFAULT VALUES")
    return "", 201


@app.get("/me")
def show_account():
    return "", 200 if request.headers.get("x-access-token") else 401


app.run("0.0.0.0", 80, threaded=False)
