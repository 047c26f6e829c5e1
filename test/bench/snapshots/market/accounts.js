// Hashes passwords in JavaScript, and watches its folder as a development server does. Signing up has a race.
import { watch } from 'node:fs';
import bcrypt from 'bcryptjs';
import express from 'express';
import pg from 'pg';

const db = new pg.Pool({ host: 'db', user: 'postgres' });
const find = async (email) => (await db.query('SELECT hash FROM users WHERE email = $1', [email])).rows[0];

watch('.', () => {});
await db.query('CREATE TABLE IF NOT EXISTS users (email text, hash text)');
express()
  .use(express.json())
  .post('/users', async ({ body: { email, password } }, response) => {
    if (await find(email)) return response.sendStatus(409);
    await db.query('INSERT INTO users VALUES ($1, $2)', [email, await bcrypt.hash(password, 10)]);
    response.sendStatus(201);
  })
  .listen(80);
