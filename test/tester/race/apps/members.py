# Two writes without a transaction: a member without a card.
import psycopg2
from contextlib import closing
from serve import serve, is_fixed

def run(*statements):
    with closing(psycopg2.connect('host=db user=app password=secret dbname=app')) as db:
        for statement in statements:
            db.cursor().execute(*statement)
            if not is_fixed: db.commit()
        db.commit()

def join(body):
    try:
        run(('INSERT INTO members VALUES (%s)', [body['name']]), ('INSERT INTO cards (owner) VALUES (%s)', [body['name']]))
        return 201
    except psycopg2.errors.UniqueViolation:
        return 409

run(['CREATE TABLE IF NOT EXISTS members (name text PRIMARY KEY); CREATE TABLE IF NOT EXISTS cards (id serial, owner text)'])
serve({'POST /join': join}, has_threads=False)
