import com.sun.net.httpserver.HttpServer;
import java.io.FileOutputStream;
import java.io.File;
import java.net.InetSocketAddress;
import java.util.UUID;
import java.util.concurrent.Executors;

public class Server {
  public static void main(String[] arguments) throws Exception {
    FileOutputStream file = new FileOutputStream("count", true);
    HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
    server.setExecutor(Executors.newCachedThreadPool());
    server.createContext("/", exchange -> {
      file.write(0);
      file.getFD().sync();
      System.gc();
      byte[] body = (new File("count").length() + " " + UUID.randomUUID() + " " + System.nanoTime()).getBytes();
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
      exchange.close();
    });
    server.start();
  }
}
