# A coupon is redeemed twice in MySQL. The fix is a row lock.
import pymysql
from serve import serve, is_fixed

def connect():
    return pymysql.connect(host='db', user='app', password='secret', database='app')

def redeem(body):
    with connect() as db, db.cursor() as sql:
        if not sql.execute('SELECT id FROM coupons WHERE NOT used' + (' FOR UPDATE' if is_fixed else '')): return 410
        sql.execute('UPDATE coupons SET used = true')
        sql.execute('INSERT INTO credits (amount) VALUES (10)')
        db.commit()
        return 200

with connect() as db, db.cursor() as sql:
    sql.execute('CREATE TABLE coupons AS SELECT 1 AS id, false AS used')
    sql.execute('CREATE TABLE credits (number int AUTO_INCREMENT PRIMARY KEY, amount int)')
serve({'POST /redeem': redeem})
