/** Threaded stores that acknowledge a write before they apply it. The gap lies on the line that logs `gap`. */
export const EARLY_REPLIES = {
  'store.c': String.raw`#include <arpa/inet.h>
#include <pthread.h>
#include <stdio.h>
#include <string.h>
char keys[999][32], values[999][32];
void *serve(void *fd) {
  char line[99], key[32], value[32];
  for (FILE *in = fdopen((long)fd, "r"); fgets(line, 99, in);) {
    int i = 0, count = sscanf(line, "%s %s", key, value);
    while (*keys[i] && strcmp(keys[i], key)) i++;
    strcpy(keys[i], key);
    if (count == 2) dprintf((long)fd, "OK\n"), dprintf(1, "gap\n"), strcpy(values[i], value);
    else dprintf((long)fd, "%s\n", *values[i] ? values[i] : "not found");
  }
  return 0;
}
int main() {
  int server = socket(AF_INET, SOCK_STREAM, 0);
  bind(server, (void *)&(struct sockaddr_in){ AF_INET, htons(80) }, 16), listen(server, 9);
  for (pthread_t thread;; pthread_detach(thread)) pthread_create(&thread, 0, serve, (void *)(long)accept(server, 0, 0));
}`,
  'store.go': `package main
import ("bufio"; "fmt"; "net"; "strings"; "sync")
var values sync.Map
func serve(socket net.Conn) {
  defer socket.Close()
  for lines := bufio.NewScanner(socket); lines.Scan(); {
    words := strings.Fields(lines.Text())
    if len(words) == 2 { fmt.Fprintln(socket, "OK"); fmt.Println("gap"); values.Store(words[0], words[1]); continue }
    value, _ := values.LoadOrStore(words[0], "not found")
    fmt.Fprintln(socket, value)
  }
}
func main() {
  server, _ := net.Listen("tcp", ":80")
  for { socket, _ := server.Accept(); go serve(socket) }
}`,
  'store.rs': String.raw`use std::{collections::HashMap, io::*, net::*, sync::*};
fn serve(socket: TcpStream, values: &Mutex<HashMap<String, String>>) {
  for line in BufReader::new(&socket).lines().flatten() {
    if let Some((key, value)) = line.split_once(' ') {
      let _ = (&socket).write(b"OK\n"); println!("gap");
      values.lock().unwrap().insert(key.into(), value.into());
    } else {
      let value = values.lock().unwrap().get(&line).cloned().unwrap_or("not found".into());
      let _ = (&socket).write((value + "\n").as_bytes());
    }
  }
}
fn main() {
  let values: &Mutex<_> = Box::leak(Box::default());
  for socket in TcpListener::bind("0.0.0.0:80").unwrap().incoming().flatten() { std::thread::spawn(move || serve(socket, values)); }
}`,
  'store.py': String.raw`import socketserver
values = {}
class Handler(socketserver.StreamRequestHandler):
    def handle(self):
        for line in self.rfile:
            key, *value = line.split()
            if value: self.wfile.write(b'OK\n'); print("gap", flush=True); values[key] = value[0]
            else: self.wfile.write(values.get(key, b'not found') + b'\n')
socketserver.ThreadingTCPServer(('', 80), Handler).serve_forever()`,
  'Store.java': `import java.io.*;
import java.net.*;
public class Store extends Thread {
  static java.util.Map<String, String> values = new java.util.concurrent.ConcurrentHashMap<>();
  Socket socket;
  public void run() {
    try (var in = new BufferedReader(new InputStreamReader(socket.getInputStream()))) {
      var out = new PrintWriter(socket.getOutputStream(), true);
      for (String line; (line = in.readLine()) != null;) {
        var words = line.split(" ");
        if (words.length == 2) { out.println("OK"); System.out.println("gap"); values.put(words[0], words[1]); }
        else out.println(values.getOrDefault(line, "not found"));
      }
    } catch (IOException error) {}
  }
  public static void main(String[] words) throws IOException {
    for (var server = new ServerSocket(80);;) { var store = new Store(); store.socket = server.accept(); store.start(); }
  }
}`,
};
