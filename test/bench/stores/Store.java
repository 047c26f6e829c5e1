import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HexFormat;
import java.util.concurrent.Executors;

/** The sharded store of store.py, on the JVM. Usage: Store HOST PEERS */
public class Store {
  static final Path DATA = Path.of("data");
  static final byte[] EMPTY = {};

  record Response(int status, byte[] body) {}

  public static void main(String[] args) throws IOException {
    Files.createDirectories(DATA);
    sync(Path.of("."));
    sync(DATA);
    var server = HttpServer.create(new InetSocketAddress(8000), 0);
    server.setExecutor(Executors.newCachedThreadPool());
    server.createContext("/", exchange -> serve(exchange, args[0], args[1].split(",")));
    server.start();
  }

  static void serve(HttpExchange exchange, String host, String[] peers) throws IOException {
    try (exchange) {
      String method = exchange.getRequestMethod(), path = exchange.getRequestURI().getRawPath();
      byte[] body = exchange.getRequestBody().readAllBytes();
      String owner = peers[Math.floorMod(path.hashCode(), peers.length)];
      Response response = owner.equals(host) ? apply(method, path, body) : forward(owner, method, path, body);
      exchange.sendResponseHeaders(response.status, response.body.length == 0 ? -1 : response.body.length);
      if (response.body.length > 0) exchange.getResponseBody().write(response.body);
    }
  }

  static synchronized Response apply(String method, String path, byte[] body) throws IOException {
    Path file = DATA.resolve(HexFormat.of().formatHex(path.getBytes())), draft = DATA.resolve("new");
    if (method.equals("PUT")) {
      sync(Files.write(draft, body));
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
      sync(DATA);
    }
    return Files.exists(file) ? new Response(200, Files.readAllBytes(file)) : new Response(404, EMPTY);
  }

  static Response forward(String owner, String method, String path, byte[] body) {
    try {
      var connection = (HttpURLConnection) URI.create("http://" + owner + ":8000" + path).toURL().openConnection();
      connection.setRequestMethod(method);
      connection.setConnectTimeout(1000);
      connection.setReadTimeout(1000);
      if (method.equals("PUT")) {
        connection.setDoOutput(true);
        // A streamed request is never sent twice.
        connection.setFixedLengthStreamingMode(body.length);
        connection.getOutputStream().write(body);
      }
      int status = connection.getResponseCode();
      return new Response(status, status == 200 ? connection.getInputStream().readAllBytes() : EMPTY);
    } catch (IOException error) {
      return new Response(504, EMPTY);
    }
  }

  static void sync(Path path) throws IOException {
    try (var channel = FileChannel.open(path)) {
      channel.force(true);
    }
  }
}
