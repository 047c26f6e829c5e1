import java.util.Random;
import java.util.Scanner;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Threads that sleep for random times, and then answers to lines. */
public class Threads {
  public static void main(String[] arguments) throws Exception {
    var random = new Random();
    System.out.println("start " + System.currentTimeMillis() + " " + ProcessHandle.current().pid() + " " + UUID.randomUUID()
        + " " + Math.random() + " " + new Object().hashCode());
    var pool = Executors.newFixedThreadPool(4);
    for (int name = 0; name < 4; name++) {
      String label = "thread " + name;
      pool.submit(() -> {
        for (int step = 0; step < 3; step++) {
          Thread.sleep(random.nextInt(1000));
          System.out.println(label + " " + step + " " + System.nanoTime() + " " + random.nextInt());
        }
        return null;
      });
    }
    pool.shutdown();
    pool.awaitTermination(1, TimeUnit.MINUTES);
    var lines = new Scanner(System.in);
    while (lines.hasNextLine()) {
      String line = lines.nextLine();
      System.out.println("line " + line + " " + System.currentTimeMillis());
      if (line.equals("end")) break;
    }
  }
}
