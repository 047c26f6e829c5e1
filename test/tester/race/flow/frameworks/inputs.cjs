// Each route takes its input in another way, and hardly says what is wrong.
const { plainToInstance } = require('class-transformer');
const { IsIn, validateSync } = require('class-validator');
const express = require('express');
const Joi = require('joi');
const multer = require('multer');

class Paint {}
IsIn(['red', 'blue'])(Paint.prototype, 'shade');
const accept =
  (isValid, message = '') =>
  (request, response) =>
    isValid(request) ? response.end() : response.status(400).send(message);
const hasAisle = ({ aisle }) => aisle !== undefined;
const schema = Joi.object({ size: Joi.number().min(37).required() });

express()
  .post(
    '/form',
    express.urlencoded(),
    accept(({ body }) => body?.title),
  )
  .use(express.json())
  .post(
    '/joi',
    accept(({ body }) => !schema.validate(body).error),
  )
  .post(
    '/class',
    accept(({ body }) => validateSync(plainToInstance(Paint, body)).length === 0),
  )
  .post(
    '/upload',
    multer().single('scan'),
    accept(({ file }) => file),
  )
  .post(
    '/header',
    accept((request) => request.get('Idempotency-Key'), 'no idempotency key'),
  )
  .post(
    '/query',
    accept(({ query }) => query.shelf, 'which shelf?'),
  )
  .post(
    '/optional',
    accept(({ body }) => structuredClone(body).bio !== null),
  )
  .post(
    '/joi-query',
    accept(({ query }) => !schema.validate(query).error),
  )
  .post(
    '/copied-query',
    accept(({ query }) => hasAisle({ ...query }), 'aisle is required'),
  )
  .post(
    '/copied-part',
    accept(({ body }) => hasAisle({ ...body.place }), 'aisle is required'),
  )
  .post(
    '/copy',
    accept(({ body }) => {
      const pond = {
        owner: 1,
        ...body,
      };
      return typeof pond.depth === 'string';
    }),
  )
  .listen(80);
