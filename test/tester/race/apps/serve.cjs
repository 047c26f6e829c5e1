// Serves routes such as 'POST /join'. A handler gets the JSON body, the headers and the response, and returns the status, or that and a body.
exports.serve = (routes) =>
  require('node:http')
    .createServer(async (request, response) => {
      let text = '';
      for await (const chunk of request) text += chunk;
      let body;
      try {
        const result = await routes[`${request.method} ${request.url}`](
          JSON.parse(text || '{}'),
          request.headers,
          response,
        );
        [response.statusCode, body] = [result].flat();
      } catch (error) {
        console.log(error.message);
        response.statusCode = 500;
      }
      response.end(JSON.stringify(body));
    })
    .listen(process.env.PORT);

exports.isFixed = process.env.FIXED === 'true';
