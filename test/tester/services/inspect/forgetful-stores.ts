/**
 * One small store in several languages. It writes each request to the file `data`, acknowledges it, and then empties that
 * file. With the variable HANGS, it waits for a lock that it holds at its fifth request.
 */
export const FORGETFUL_STORES = {
  'store.c': `#include <fcntl.h>
#include <netinet/in.h>
#include <pthread.h>
#include <stdlib.h>
#include <unistd.h>
int count; pthread_mutex_t lock;
void acknowledge(int client) { write(client, "{}", 2); }
void compact(int file) { ftruncate(file, 0); }
void deadlock(void) { pthread_mutex_lock(&lock); pthread_mutex_lock(&lock); }
void *idle(void *unused) { for (;;) sleep(100); }
int main(void) {
  int server = socket(AF_INET, SOCK_STREAM, 0), file = open("data", O_WRONLY | O_CREAT | O_APPEND, 0644);
  if (getenv("CRASHES") && open("started", O_CREAT | O_EXCL, 0644) < 0) *(volatile int *)0 = 1;
  pthread_create(&(pthread_t){0}, 0, idle, 0);
  bind(server, (void *)&(struct sockaddr_in){AF_INET, htons(80)}, sizeof(struct sockaddr_in)); listen(server, 99);
  for (char line[999];;) {
    int client = accept(server, 0, 0);
    if (++count == 5 && getenv("HANGS")) deadlock();
    write(file, line, read(client, line, sizeof line)); usleep(2000);
    acknowledge(client); close(client); compact(file);
  }
}`,
  'store.rs': `use std::{fs::File, io::{Read, Write}, net::{TcpListener, TcpStream}};
fn acknowledge(mut client: TcpStream) { let _ = client.write(b"{}"); }
fn compact(file: &File) { file.set_len(0).unwrap(); }
fn deadlock() { let lock = std::sync::Mutex::new(0); let _held = lock.lock(); let _again = lock.lock(); }
fn main() {
  let mut file = File::options().create(true).append(true).open("data").unwrap();
  for (count, mut client) in TcpListener::bind("0.0.0.0:80").unwrap().incoming().flatten().enumerate() {
    if count == 4 && std::env::var("HANGS").is_ok() { deadlock(); }
    let mut line = [0; 999];
    let size = client.read(&mut line).unwrap();
    file.write_all(&line[..size]).unwrap(); std::thread::sleep(std::time::Duration::from_millis(2));
    acknowledge(client); compact(&file);
  }
}`,
  'store.go': `package main
import ("net"; "os"; "sync"; "time")
func acknowledge(client net.Conn) { client.Write([]byte("{}")) }
func compact(file *os.File) { file.Truncate(0) }
func deadlock() { var lock sync.Mutex; lock.Lock(); lock.Lock() }
func main() {
  file, _ := os.OpenFile("data", os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0644)
  server, _ := net.Listen("tcp", ":80")
  go time.Sleep(time.Hour)
  for count, line := 1, make([]byte, 999); ; count++ {
    client, _ := server.Accept()
    if count == 5 && os.Getenv("HANGS") != "" { deadlock() }
    size, _ := client.Read(line)
    file.Write(line[:size]); time.Sleep(2 * time.Millisecond)
    acknowledge(client); client.Close(); compact(file)
  }
}`,
  'store.py': `import itertools, os, socket, threading, time
def acknowledge(client): client.send(b'{}')
def compact(file): file.truncate(0)
def deadlock(): lock = threading.Lock(); lock.acquire(); lock.acquire()
def serve(file, server):
    for count in itertools.count(1):
        client, _ = server.accept()
        if count == 5 and 'HANGS' in os.environ: deadlock()
        file.write(client.recv(999)); time.sleep(0.002)
        acknowledge(client); client.close(); compact(file)
threading.Thread(target=serve, args=(open('data', 'ab', 0), socket.create_server(('', 80)))).start()`,
  'store.js': `const fs = require('node:fs'), file = fs.openSync('data', 'a');
function acknowledge(client) { client.write('{}'); }
function compact(file) { fs.ftruncateSync(file, 0); }
require('node:net').createServer((client) => client.on('data', (line) => {
  fs.writeSync(file, line);
  setTimeout(() => { acknowledge(client); client.end(); compact(file); }, 3 + 60 * Math.random());
})).listen(80);`,
};
